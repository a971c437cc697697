"""Finds the item and the cell that an error in a table is about."""

from collections.abc import Iterable, Sequence
from typing import Final

import msgspec

from bitebyte.domain.kernel.limits import NAME_LENGTH_MAX
from bitebyte.domain.menu.menu_import import ImportRowError
from bitebyte.files.tables.column_mapping import MappedColumn, MappingReport
from bitebyte.files.text.printable import printable

_CELL_LENGTH_MAX: Final = 200
"""Enough to recognise a cell, whose whole text is in the table's rows."""
_FALLBACKS: Final = {"unit": ("amount", "ingredient"), "amount": ("ingredient",)}
"""The fields whose cells hold a value that has no column of its own."""


class ErrorCell(msgspec.Struct, frozen=True):
    item: str | None = None
    cell: str | None = None
    column_number: int | None = None
    """None if the error is about the whole row or several of its cells."""


class ErrorCells:
    """`groups` has the row numbers of each item that is named only in the first of its rows."""

    def __init__(self, mapping: MappingReport, groups: Iterable[Sequence[int]] = ()) -> None:
        self._rows = {row.number: row.cells for row in mapping.rows}
        self._first_rows = {number: group[0] for group in groups for number in group}
        self._name = "product" if "product" in mapping.fields else "ingredient"
        self._columns: dict[str, list[MappedColumn]] = {}
        for column in mapping.columns:
            if column.field:
                self._columns.setdefault(column.field, []).append(column)

    def find(self, error: ImportRowError, typed: str = "") -> ErrorCell:
        """`typed` is the refused text, if known, which tells a field's columns apart."""
        if error.row not in self._rows:
            return ErrorCell()
        names = self._cells(self._name, self._first_rows.get(error.row, error.row))
        item = next(iter(names.values()), "")[:NAME_LENGTH_MAX]
        fields = (error.column, *_FALLBACKS.get(error.column, ()))
        cells = self._cells(next((f for f in fields if f in self._columns), ""), error.row)
        suspects = (
            [column for column in cells if f"“{column.header}”" in error.message]
            or [column for column, cell in cells.items() if typed and typed in cell]
            or [column for column, cell in cells.items() if cell]
            or list(cells)
        )
        text = " | ".join(filter(None, map(cells.get, suspects)))[:_CELL_LENGTH_MAX]
        number = suspects[0].number if len(suspects) == 1 else None
        return ErrorCell(printable(item) or None, printable(text) if suspects else None, number)

    def _cells(self, field: str, row: int) -> dict[MappedColumn, str]:
        cells = self._rows.get(row, ())
        return {
            column: " ".join("".join(cells[column.number - 1 : column.number]).split())
            for column in self._columns.get(field, ())
        }
