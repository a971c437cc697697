"""Tables as people save them: text of any kind or a workbook, in; rows of cells with their numbers,
out.

One file may hold several tables: sheets of a workbook, or one text cut at different signs. That
which has the columns that are looked for is taken, wherever its header stands. Menus, stocktakes
and the command line all read through here.
"""

from collections.abc import Callable, Iterator, Mapping
from itertools import islice
from typing import Final

import msgspec

from bitebyte.domain.kernel.names import fold

HEADER_WITHIN_ROWS: Final = 50
"""How far down a header is looked for, below titles and notes."""

_NAMED_MAX: Final = 10
"""Columns that a message lists."""


class Row(msgspec.Struct, frozen=True, gc=False):
    """A row of a table, counted from 1 as spreadsheets count."""

    number: int
    cells: tuple[str, ...]
    dates: frozenset[int] = frozenset()
    """Which cells are dates, counted from 0. A spreadsheet makes them of `1/2` and `5.4`."""

    @property
    def is_blank(self) -> bool:
        """Whether nothing but spaces, or the line below a Markdown header, is in it."""
        return not any(cell.strip(" \t\r\n\u00a0-:") for cell in self.cells)


class SheetError(ValueError):
    """The file cannot be read on from a row. The message says why and what to do."""

    def __init__(self, row: int, message: str) -> None:
        self.row = row
        super().__init__(message)


class Sheet(msgspec.Struct, frozen=True):
    """A table that a file may hold."""

    read: Callable[[], Iterator[Row]]
    """Its rows from the top, each time it is called. Raises SheetError on the way."""
    notes: tuple[str, ...] = ()
    """How it was read, for people."""
    name: str = ""


class Columns(msgspec.Struct, frozen=True):
    """What a kind of table has."""

    names: Mapping[str, str]
    """Columns by everything that people call them, folded."""
    needed: frozenset[str]

    def find(self, title: str) -> tuple[str, str]:
        """The column of that title and what stands behind it, as in `Price (EUR)`; empty if there
        is none."""
        words = fold(title.replace("_", " ").replace("\uff08", "(").replace("\uff09", ")"))
        words = words.strip("*#:. ")
        if words in self.names:
            return self.names[words], ""
        name, _, rest = words.replace("[", "(").replace(" in ", " (").partition("(")
        if not rest:
            name, _, rest = words.rpartition(" ")
        return self.names.get(name.strip(), ""), rest.strip(" )]")


class Header(msgspec.Struct, frozen=True):
    """Where a table begins and what its columns are."""

    row: int
    columns: tuple[str, ...]
    """By place; empty for those that nobody knows."""
    titles: tuple[str, ...]
    remarks: Mapping[str, str]
    """What stands behind the name of a column: `ml` of `Amount (ml)`."""

    @property
    def found(self) -> frozenset[str]:
        """The columns that are there."""
        return frozenset(filter(None, self.columns))

    @property
    def repeated(self) -> tuple[str, ...]:
        """Columns that are there more than once."""
        return tuple(sorted(name for name in self.found if self.columns.count(name) > 1))

    @property
    def unknown(self) -> tuple[str, ...]:
        """Titles of columns that nobody knows."""
        pairs = zip(self.columns, self.titles, strict=True)
        return tuple(title for column, title in pairs if title and not column)


class Table(msgspec.Struct, frozen=True):
    """The sheet that was looked for."""

    header: Header
    sheet: Sheet
    notes: tuple[str, ...]

    def rows(self) -> Iterator[Row]:
        """The rows below the header that are not blank, nor the header again. Raises SheetError."""
        for row in self.sheet.read():
            if row.number > self.header.row and not row.is_blank and not self._repeats(row):
                yield row

    def _repeats(self, row: Row) -> bool:
        return tuple(" ".join(cell.split()) for cell in row.cells) == self.header.titles


def find_table(sheets: tuple[Sheet, ...], columns: Columns) -> Table | None:
    """The sheet with most of the columns, the first of equally good ones. None: no sheet has any.

    Raises SheetError if the file cannot be read as far as that.
    """
    best: tuple[Header, Sheet] | None = None
    faults: list[SheetError] = []
    for sheet in sheets:
        try:
            for row in islice(sheet.read(), HEADER_WITHIN_ROWS):
                header = _header(row, columns)
                if header.found and (
                    best is None or _worth(header, columns) > _worth(best[0], columns)
                ):
                    best = header, sheet
        except SheetError as error:
            faults.append(error)
    if best is None:
        if faults and len(faults) == len(sheets):
            raise faults[0]
        return None
    header, sheet = best
    notes = list(sheet.notes)
    if sheet.name and len(sheets) > 1:
        notes.append(f"of the workbook's {len(sheets)} sheets, “{sheet.name}” was read")
    if header.unknown:
        titles = ", ".join(f"“{title}”" for title in header.unknown[:_NAMED_MAX])
        notes.append(f"unknown columns were ignored: {titles}")
    return Table(header, sheet, tuple(notes))


def _worth(header: Header, columns: Columns) -> tuple[int, int]:
    return len(header.found & columns.needed), len(header.found)


def _header(row: Row, columns: Columns) -> Header:
    titles = tuple(" ".join(cell.split()) for cell in row.cells)
    found = [columns.find(title) for title in titles]
    # Where `product` and `name` both stand, the column's own name counts.
    own = {name for (name, _), title in zip(found, titles, strict=True) if fold(title) == name}
    names = [
        "" if name in own and fold(title) != name else name
        for (name, _), title in zip(found, titles, strict=True)
    ]
    return Header(
        row.number,
        tuple(names),
        titles,
        {name: remark for name, (_, remark) in zip(names, found, strict=True) if name and remark},
    )
