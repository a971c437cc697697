"""Finds the items of a list in one cell, as a person typed it or a program printed it."""

import re
from collections.abc import Iterator
from typing import Final

_BREAK: Final = re.compile(r"<br ?/?>|[•▢]|(?<!\d) \* |^\* ", re.IGNORECASE)
_TYPED_ITEM: Final = re.compile(r"(?:\([^()\n]*\)|(?<=[0-9]),(?=[0-9])|[^\n;|,，、；])+")
"""A comma in brackets or in a number does not end an item."""
_QUOTED: Final = re.compile(r"""(?<![^\s:,\[({])(?:'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*")""")
_GROUP: Final = re.compile(r"\[[^\[\]]*\]|\{[^{}]*\}|\([^()]*\)")
_PRINTED_ITEM: Final = re.compile(rf"(?:{_QUOTED.pattern}|{_GROUP.pattern}|[^\n;,])+")
_ESCAPE: Final = re.compile(r"""\\(['"/])""")


def cell_items(cell: str) -> Iterator[tuple[str, bool]]:
    """Yields each item, and whether only a typed comma separates it from the one before."""
    if cell[:1] + cell[-1:] in {"[]", "{}"}:
        for item in _printed_items(cell):
            yield _joined(item) if _GROUP.fullmatch(item) else _unquoted(item), False
        return
    text = _BREAK.sub("\n", cell)
    for found in _TYPED_ITEM.finditer(text):
        yield found[0], text.endswith(",", 0, found.start())


def _printed_items(group: str) -> Iterator[str]:
    return (found[0].strip() for found in _PRINTED_ITEM.finditer(group[1:-1]))


def _joined(group: str) -> str:
    """Joins the values of `['2 oz', 'Gin']` or `{'name': 'Gin', 'amount': '2 oz'}`."""
    values = map(_unquoted, _printed_items(group))
    if group.startswith("{") and "," in group:
        values = (value.rpartition(":")[2].strip() for value in values)
    return " ".join(values)


def _unquoted(text: str) -> str:
    return _QUOTED.sub(lambda found: _ESCAPE.sub(r"\1", found[0][1:-1]), text)
