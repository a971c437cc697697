"""Generates a function for one struct type, as `dataclasses` does for `__init__`.

Every member visits some 400 fields for each order. `row.name` costs a fraction of
`getattr(row, name)` in a loop over the names.
"""

from collections.abc import Callable, Iterable, Mapping
from typing import Any


def generate_function(
    name: str, lines: Iterable[str], names: Mapping[str, object]
) -> Callable[[Any], Any]:
    """Returns a function of one argument, `struct`, whose body is `lines` and whose globals are
    `names`. Build the lines only from type definitions, never from data."""
    source = "\n    ".join(["def generated(struct):", *lines])
    scope: dict[str, Any] = dict(names)
    exec(compile(source, f"<{name}>", "exec"), scope)
    return scope["generated"]
