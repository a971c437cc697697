"""Typed definitions of the dashboards and alerts. `make dashboards` generates their files."""
