"""The paths that alerts and panels link to. The chart prefixes them with the addresses of the
user's own manual and Grafana."""

from typing import Final

RUNBOOKS_URL: Final = "docs/runbooks"
"""In this repository; a page for each alert, by its name."""

DASHBOARDS_URL: Final = "/d"
"""In Grafana; then comes the uid of a board."""
