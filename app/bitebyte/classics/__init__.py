"""The built-in library of classic drinks, shared by bar set-up and the demo.

Start with `library`, which loads the data files. The other modules are pure: they identify bottles
and foods, and work out what a shelf can make.
"""
