"""Gives the value of a workbook's merged cell to each entry that it spans.

A cell is never copied sideways, because one that spans columns is a title or a heading. Copying it
down waits until the columns are mapped, because a header, a recipe line or a count must not double.
"""

from typing import Final

from bitebyte.files.tables.column_mapping import TableMapping
from bitebyte.files.tables.formula_escaping import unescape_cell

_NAMES: Final = frozenset({"product", "ingredient", "brand", "size", "barcode", "contents_of"})
_SUMS: Final = frozenset({"stock", "total", "gross_total"})


def fill_merged_cells(mapping: TableMapping) -> list[int]:
    """Fills the rows and the columns' values in place. Returns the numbers of the entries that
    share a count or a total with the one above, and so do not get it."""
    rows, sums = mapping.rows, _SUMS if mapping.layout.is_menu else _SUMS | {"amount"}
    naming = [column for column in mapping.columns if column.field in _NAMES | sums]
    positions = {row.number: at for at, row in enumerate(rows)}
    placed, sharing = set[tuple[int, int]](), set[int]()
    for at in (at for at, row in enumerate(rows) if row.marks):
        # A drink, size, recipe line or count, unlike a row that only continues one's remarks.
        is_entry = any(column.values[at] for column in naming)
        for column, marks in mapping.marked_cells(at):
            first_row, text = marks.merged or (0, "")
            if first_row <= mapping.source.header_row:
                continue
            first = positions.get(first_row)
            if first is None and (first_row, column.number) not in placed:
                placed.add((first_row, column.number))  # Its own row is hidden.
            elif column.field == "product" or not is_entry:
                continue  # The rows below a drink's name are its own already.
            elif column.field in sums:
                if text:
                    sharing.add(rows[at].number)
                continue
            value = unescape_cell(text).strip() if first is None else column.values[first]
            column.values[at], rows[at] = value, rows[at].with_cell(column.number - 1, value)
    return sorted(sharing)
