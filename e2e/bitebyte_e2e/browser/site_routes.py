"""Lists the routes of the site's router, so that new pages are tested automatically."""

import re
from collections.abc import Mapping
from pathlib import Path

_ROUTE = re.compile(r'\b(atRoot|withNext|forStaff|forOwners)\(\s*"([^"]+)"')
ROUTES_MIN = 30
"""Finding fewer routes than this means that `_ROUTE` no longer matches the router's source."""


def every_route(site_dir: Path, known: Mapping[str, str]) -> list[str]:
    """Returns the path of every page, with parameters such as `$bar` filled in from `known`.

    `site_dir` is the built site, next to its source. Raises KeyError if `known` lacks a
    parameter.
    """
    routes = route_patterns(site_dir)
    return [re.sub(r"\$(\w+)", lambda name: known[name[1]], route) for route in routes]


def route_patterns(site_dir: Path) -> list[str]:
    """Returns every route as the router declares it, such as `/work/$bar/stock`."""
    router = site_dir.parent / "src/app/router.tsx"
    routes = [
        ("/work/$bar" if declared_with in {"forStaff", "forOwners"} else "") + path
        for declared_with, path in _ROUTE.findall(router.read_text())
    ]
    assert len(routes) >= ROUTES_MIN, f"only {len(routes)} routes in {router}"
    return routes
