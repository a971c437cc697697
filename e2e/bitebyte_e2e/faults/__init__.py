"""Injects process, disk and network faults into a running cluster."""
