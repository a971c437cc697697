"""Builds the manifests of the Kubernetes objects that a BarCluster owns. Pure.

Start with `owned`, which lists them all. A manifest contains only the fields that the operator
owns, as server-side apply requires.
"""
