"""The errors in an uploaded file's rows, each with the item and the cell that it is about."""

from collections.abc import Iterable, Sequence
from typing import Final, TypedDict

from bitebyte.domain.kernel.limits import NAME_LENGTH_MAX
from bitebyte.domain.menu.menu_import import ImportRowError
from bitebyte.files.menus.recipe_lines import LineReading
from bitebyte.files.tables.column_mapping import Column, TableMapping
from bitebyte.files.tables.sheets import Row
from bitebyte.files.text.printable import printable

_CELL_LENGTH_MAX: Final = 200
"""Enough to recognise a cell, whose whole text is in the table's rows."""
_FALLBACKS: Final = {"unit": ("amount", "ingredient"), "amount": ("ingredient",)}
"""The fields whose cells hold a value that has no column of its own."""


class ImportErrorAnswer(TypedDict):
    """An error in one row. The header of a CSV is row 1. The response to a table's upload also has
    the drink or bottle (`item`), and the text and column of the `cell`."""

    row: int
    column: str
    message: str
    item: str | None
    cell: str | None
    column_number: int | None


def error_answers(
    errors: Sequence[ImportRowError],
    mapping: TableMapping | None,
    groups: Iterable[Sequence[int]] = (),
    lines: Sequence[LineReading] = (),
) -> list[ImportErrorAnswer]:
    """`groups` has the row numbers of each item that is named only in the first of its rows. The
    refused text of one of the `lines` tells a field's columns apart."""
    rows = {row.number: row for row in mapping.rows} if mapping and errors else {}
    first_rows = {number: group[0] for group in groups for number in group}
    refused = {(line.row, line.reason): line.typed for line in lines if line.reason}

    def answer(error: ImportRowError) -> ImportErrorAnswer:
        item, suspects = "", {}
        if mapping and (row := rows.get(error.row)):
            first = rows.get(first_rows.get(row.number, 0), row)
            names = _cells(first, mapping.of(mapping.layout.needed[0]))
            item = next(iter(names.values()), "")[:NAME_LENGTH_MAX]
            suspects = _suspects(mapping, row, error, refused.get((error.row, error.message), ""))
        text = " | ".join(filter(None, suspects.values()))[:_CELL_LENGTH_MAX]
        return {
            "row": error.row,
            "column": error.column,
            "message": error.message,
            "item": printable(item) or None,
            "cell": printable(text) if suspects else None,
            "column_number": next(iter(suspects)).number if len(suspects) == 1 else None,
        }

    return list(map(answer, errors))


def _suspects(
    mapping: TableMapping, row: Row, error: ImportRowError, typed: str
) -> dict[Column, str]:
    """Returns the cells that the error may be about. There are none if it is about the row."""
    fields = (error.column, *_FALLBACKS.get(error.column, ())) if error.column else ()
    cells = _cells(row, next(filter(None, map(mapping.of, fields)), ()))
    return (
        {column: cell for column, cell in cells.items() if f"“{column.header}”" in error.message}
        or {column: cell for column, cell in cells.items() if typed and typed in cell}
        or {column: cell for column, cell in cells.items() if cell}
        or cells
    )


def _cells(row: Row, columns: Iterable[Column]) -> dict[Column, str]:
    return {column: " ".join(row.cell(column.number - 1).split()) for column in columns}
