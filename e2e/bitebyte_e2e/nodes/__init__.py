"""Starts and stops real nodes: as a cluster, the demo, an installed package or containers."""
