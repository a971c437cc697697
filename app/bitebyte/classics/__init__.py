"""The built-in library of classic drinks, shared by bar set-up and the demo.

`library` reads the data files beside it. The rest is pure: `brands` tells the kind of a bottle from
its name, `shelf` works out what can be made, and `menu_file` writes drinks for the menu import.
"""
