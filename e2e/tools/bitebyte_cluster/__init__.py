"""A real multi-node Kubernetes cluster on one Linux host, for the end-to-end tests.

`python -m bitebyte_cluster up` installs the required programs and starts each machine as a set
of namespaces that can be killed, frozen and partitioned. See README.md in this folder. This
package does not depend on BiteByte.
"""
