"""Gives the value of a workbook's merged cell to each entry that it spans.

A cell is never copied sideways, because one that spans columns is a title or a heading. Copying it
down waits until the columns are mapped, because a header, a recipe line or a count must not double.
"""

from collections import defaultdict
from collections.abc import Iterator
from typing import Final, NamedTuple

from msgspec.structs import replace

from bitebyte.files.tables.column_mapping import Column, TableMapping
from bitebyte.files.tables.formula_escaping import unescape_cell
from bitebyte.files.tables.sheets import Row, Sheet

_NAMES: Final = frozenset({"product", "ingredient", "brand", "size", "barcode", "contents_of"})
_SUMS: Final = frozenset({"stock", "total", "gross_total"})


class _Covered(NamedTuple):
    column: Column
    first_row: int
    text: str


def fill_merged_cells(mapping: TableMapping, sheet: Sheet, rows: list[Row]) -> None:
    """Fills `rows` and the columns' values in place."""
    positions = {row.number: at for at, row in enumerate(rows)}
    once, placed = _sums(mapping) | {"product"}, set[tuple[int, int]]()
    for at, cells in _covered_cells(mapping, sheet, rows):
        is_entry = _is_entry(mapping, at)
        for column, first_row, text in cells:
            first = positions.get(first_row)
            if first is None and (first_row, column.number) not in placed:
                placed.add((first_row, column.number))  # Its own row is hidden.
            elif column.field in once or not is_entry:
                continue  # The rows below a drink's name are its own already.
            value = unescape_cell(text).strip() if first is None else column.values[first]
            column.values[at] = value
            padded = [*rows[at].cells, *[""] * (column.number - len(rows[at].cells))]
            padded[column.number - 1] = value
            rows[at] = replace(rows[at], cells=tuple(padded))


def rows_under_merged_sums(mapping: TableMapping, sheet: Sheet, rows: list[Row]) -> list[int]:
    """Returns the numbers of the entries that share a count or a total with the one above."""
    sums = _sums(mapping)
    return [
        rows[at].number
        for at, cells in _covered_cells(mapping, sheet, rows)
        if _is_entry(mapping, at)
        and any(
            text and column.field in sums and not column.values[at] for column, _, text in cells
        )
    ]


def _sums(mapping: TableMapping) -> frozenset[str]:
    return _SUMS if mapping.layout.is_menu else _SUMS | {"amount"}


def _is_entry(mapping: TableMapping, at: int) -> bool:
    """Tells a drink, size, recipe line or count from a row that only continues one's remarks."""
    fields = _NAMES | _sums(mapping)
    return any(column.values[at] for column in mapping.columns if column.field in fields)


def _covered_cells(
    mapping: TableMapping, sheet: Sheet, rows: list[Row]
) -> Iterator[tuple[int, list[_Covered]]]:
    """Yields the position of each row that cells from below the header extend to, and the cells."""
    columns = {column.number - 1: column for column in mapping.columns}
    covered = defaultdict[int, list[_Covered]](list)
    for row, index, top, text in sheet.merged:
        if index in columns and top >= mapping.source.header_row:
            covered[row + 1].append(_Covered(columns[index], top + 1, text))
    return ((at, covered[row.number]) for at, row in enumerate(rows) if row.number in covered)
