"""The rows and sheets that both the CSV and workbook readers produce.

One file may yield several candidates: a workbook's sheets, or a text split by different delimiters.
`mapped_table` chooses among them.
"""

from collections.abc import Callable, Iterator

import msgspec


class Row(msgspec.Struct, frozen=True, gc=False):
    """A table row. `number` is 1-based, as in spreadsheets."""

    number: int
    cells: tuple[str, ...]
    dates: frozenset[int] = frozenset()
    """The 0-based indexes of date cells. Spreadsheets turn `1/2` and `5.4` into dates."""
    is_hidden: bool = False
    """Whether the workbook's owner hid the row, or a filter does."""

    def cell(self, at: int) -> str:
        """Returns the cell at this 0-based index. A row may end before the table's last column."""
        return self.cells[at] if at < len(self.cells) else ""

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
    errors: tuple[tuple[int, int, str], ...] = ()
    """The 0-based row and column, and the text, of formula errors. Their cells read as empty.
    The text is `#` for a formula that was saved without its result."""
    suffixes: tuple[tuple[int, int, str], ...] = ()
    """The 0-based row and column, and the text, of format suffixes such as the `l` of `0.0 "l"`."""
    calculated: dict[tuple[int, int], int | None] = msgspec.field(
        default_factory=dict[tuple[int, int], int | None]
    )
    """The 0-based row and column of formulas whose result has decimals, and how many of them the
    format shows, if that is fixed. The cells have every digit."""
    merged: tuple[tuple[int, int, int, str], ...] = ()
    """The 0-based row and column of cells that a merged cell extends down to, with its first row
    and its text. They read as empty until the columns are known (`merged_cells`)."""
    has_formats: bool = True
    """False for an xls file, in which 40% reads as `0.4`. Elsewhere it reads as `40%`."""
