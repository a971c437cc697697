"""The `kubectl bar` plugin, which inspects and administers BiteByte clusters. Start with `main`.

It reads a BarCluster's status and submits requests to the operator. It never connects to a member
directly, and never judges whether a step is safe.
"""
