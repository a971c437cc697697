"""A real Kubernetes of several nodes on one Linux machine, for the end-to-end tests.

`python -m bitebyte_cluster up` installs the programs that it needs and starts machines as sets of
namespaces that can be killed, frozen and cut off. README.md beside this file tells how it works.
Nothing here knows BiteByte.
"""
