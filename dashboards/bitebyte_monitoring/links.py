"""The paths that alerts and panels link to. The chart prefixes them with the addresses of the
user's own manual and Grafana."""

from typing import Final

RUNBOOKS_URL: Final = "docs/runbooks"
"""This folder has one page per alert, named after it."""

DASHBOARDS_URL: Final = "/d"
"""Grafana's path prefix, which a dashboard's uid follows."""
