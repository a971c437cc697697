"""The rows and sheets that both the CSV and workbook readers produce.

One file may yield several candidates: a workbook's sheets, or a text split by different delimiters.
`mapped_table` chooses among them.
"""

from collections.abc import Callable, Iterator

import msgspec


class CellMarks(msgspec.Struct, frozen=True, gc=False):
    """The facts about a workbook's cell that its text does not show."""

    is_date: bool = False
    """Spreadsheets turn `1/2` and `5.4` into dates."""
    error: str = ""
    """A formula's error, or `#` if it was saved without its result. The cell reads as empty."""
    suffix: str = ""
    """The unit or currency in the number format, such as the `l` of `0.0 "l"`."""
    is_calculated: bool = False
    """Whether it is a formula whose result has decimals. The cell has every digit."""
    places: int | None = None
    """How many of those decimals the format shows, if that is fixed."""
    merged: tuple[int, str] | None = None
    """The first row's number and the text of a merged cell that extends down to this one. It reads
    as empty until the columns are known (`merged_cells`)."""


class Row(msgspec.Struct, frozen=True, gc=False):
    """A table row. `number` is 1-based, as in spreadsheets."""

    number: int
    cells: tuple[str, ...]
    marks: dict[int, CellMarks] = {}
    """By the cell's 0-based index."""
    is_hidden: bool = False
    """Whether the workbook's owner hid the row, or a filter does."""

    def cell(self, at: int) -> str:
        """Returns the cell at this 0-based index. A row may end before the table's last column."""
        return self.cells[at] if at < len(self.cells) else ""

    def with_cell(self, at: int, text: str) -> Row:
        cells = (*map(self.cell, range(at)), text, *self.cells[at + 1 :])
        return msgspec.structs.replace(self, cells=cells)

    def marks_at(self, at: int) -> CellMarks:
        return self.marks.get(at) or CellMarks()

    @property
    def is_blank(self) -> bool:
        """Whether the row is only whitespace, or the separator below a Markdown header."""
        return not any(cell.strip(" \t\r\n\u00a0-:") for cell in self.cells)


class SheetError(ValueError):
    """The file is unreadable from `row` onwards. The message says why and what to do."""

    def __init__(self, row: int, message: str) -> None:
        self.row = row
        super().__init__(message)


class Sheet(msgspec.Struct, frozen=True):
    """A candidate table in a file."""

    read: Callable[[], Iterator[Row]]
    """Returns a new iterator over the rows on each call. Iteration may raise SheetError."""
    notes: tuple[str, ...] = ()
    """Notes for the user on how the file was decoded."""
    name: str = ""
    delimiter: str = ""
    """Empty for a workbook."""
    has_formats: bool = True
    """False for an xls file, in which 40% reads as `0.4`. Elsewhere it reads as `40%`."""
