"""The table in a file, with its columns mapped: for menus, stocktakes and deliveries alike."""

import re
from collections.abc import Iterable, Iterator
from itertools import islice, pairwise
from typing import Final

import msgspec

from bitebyte.domain.kernel.limits import MENU_FILE_ROWS_MAX
from bitebyte.domain.menu_files.code_pages import CodePage
from bitebyte.domain.menu_files.headers import (
    MONEY_SCALES,
    UNIT_WORDS,
    Words,
    read_heading,
    words_of,
)
from bitebyte.domain.menu_files.mapping import (
    COLUMNS_MAX,
    Column,
    Layout,
    Mapping,
    Stated,
    map_columns,
    named_headers,
    new_column,
)
from bitebyte.domain.menu_files.printable import printable
from bitebyte.domain.menu_files.sheet_text import read_text
from bitebyte.domain.menu_files.sheet_workbook import holds_cells, read_cells
from bitebyte.domain.menu_files.sheets import Row, Sheet, SheetError
from bitebyte.domain.menu_files.spreadsheet import unescape_cell
from bitebyte.domain.money.currencies import names_currency
from bitebyte.domain.money.typed_numbers import decimal_sign_of

HEADER_WITHIN_ROWS: Final = 50
"""How far down a header is looked for, below titles and notes."""
_NAMED_MAX: Final = 10
"""Columns that a note lists."""

_NUMBER: Final = re.compile(r"[0-9][0-9.,]*")
_DECIMALS: Final = re.compile(r"[0-9]{1,3}")
_WORDS_ONLY: Final = frozenset({"description", "note", "unit", "section", "sections", "glass"})
_NO_UNIT: Final = frozenset({(), ("text",), ("name",), ("%",)})
_SIGNS: Final = {"point": ".", "comma": ","}


class MappedTable(msgspec.Struct, frozen=True):
    """Rows below a header, and what their cells are."""

    mapping: Mapping
    header_row: int
    rows: list[Row]
    """In the order of each column's `values`; without blank ones and repeats of the header."""
    sheet: Sheet
    notes: tuple[str, ...]
    stated: Stated
    error: SheetError | None
    """Why the file could not be read to its end."""

    def decimal_sign(self, column: Column) -> str:
        """As stated; or as the column shows it, or else the other numbers of the file."""
        if self.stated.decimal is not None:
            return _SIGNS[self.stated.decimal]
        numeric = (
            one
            for one in self.mapping.columns
            if one.heading.meaning in {"cost", "value", "expected"}
            or (one.field and self.mapping.layout.field(one.field).holds in {"money", "quantity"})
        )
        return decimal_sign_of(column.filled) or decimal_sign_of(
            value for one in numeric for value in one.filled
        )

    def ragged(self, at: int) -> str:
        """What is wrong with the cells of a row as a whole, or nothing."""
        columns, cells = self.mapping.columns, self.rows[at].cells
        extra = next((cell.strip() for cell in cells[len(columns) :] if cell.strip()), "")
        hint = ""
        if self.sheet.delimiter == ",":
            hint = ". If a number has a decimal comma, put it in quotes or write a point"
            for left, right in pairwise(columns):
                if (
                    left.field in {"price", "amount", "stock", "total"}
                    and right.heading.meaning in _WORDS_ONLY
                    and not right.is_stated
                    and left.values[at].isdecimal()
                    and _DECIMALS.fullmatch(right.values[at])
                ):
                    return (
                        f"{right.quoted} has the bare number `{right.values[at]}`, which may be the"
                        f" decimals of {left.quoted}{hint}"
                    )
        if not extra:
            return ""
        return (
            f"the row has more cells than the {len(columns)} of the header: the extra cell is"
            f" `{printable(extra[:40])}`{hint}"
        )


def read_table(
    data: bytes,
    layout: Layout,
    stated: Stated,
    *,
    encoding: CodePage | None,
    usual: str,
    units: Iterable[str] = (),
) -> MappedTable | None:
    """Of text, or the cells of a workbook: the sheet whose header fits the layout best. None if no
    sheet has a header. Raises SheetError and MappingError."""
    sheets = (
        read_cells(data) if holds_cells(data) else read_text(data, encoding=encoding, usual=usual)
    )
    found = _find_header(sheets, layout, named_headers(stated))
    if found is None:
        if not data.strip(b"\xef\xbb\xbf\xff\xfe \t\r\n\0"):
            raise SheetError(1, "the file is empty")
        return None
    header, sheet = found
    titles = _titles(header)
    if any(titles[COLUMNS_MAX:]):
        raise SheetError(header.number, f"a table can have at most {COLUMNS_MAX} columns")
    titles = titles[:COLUMNS_MAX]
    rows, error = _rows_below(sheet, header)
    notes = list(sheet.notes)
    if sheet.name and len(sheets) > 1:
        notes.append(f"of the workbook's {len(sheets)} sheets, “{sheet.name}” was read")
    below: tuple[str, ...] = ()
    if rows and _names_units(rows[0], titles):
        notes.append(f"row {rows[0].number} was read as the units of the columns")
        below = rows.pop(0).cells
    columns = [
        new_column(
            at + 1,
            title,
            [unescape_cell(row.cells[at]).strip() if at < len(row.cells) else "" for row in rows],
            below[at].strip(" ()[]") if at < len(below) and _is_unit(below[at]) else "",
        )
        for at, title in enumerate(titles)
    ]
    mapping = map_columns(layout, columns, stated, units)
    notes += _notes_on_ignored(mapping)
    return MappedTable(mapping, header.number, rows, sheet, tuple(notes), stated, error)


def _titles(row: Row) -> tuple[str, ...]:
    return tuple(" ".join(cell.split()) for cell in row.cells)


def _find_header(
    sheets: tuple[Sheet, ...], layout: Layout, named: frozenset[Words]
) -> tuple[Row, Sheet] | None:
    """The first of equally good ones. Raises SheetError if no sheet can be read that far."""
    best: tuple[tuple[int, ...], Row, Sheet] | None = None
    faults: list[SheetError] = []
    for sheet in sheets:
        try:
            for row in islice(sheet.read(), HEADER_WITHIN_ROWS):
                worth = _worth(_titles(row)[:COLUMNS_MAX], layout, named)
                if any(worth) and (best is None or worth > best[0]):
                    best = worth, row, sheet
        except SheetError as error:
            faults.append(error)
    if best is None and faults and len(faults) == len(sheets):
        raise faults[0]
    return None if best is None else best[1:]


def _worth(titles: tuple[str, ...], layout: Layout, named: frozenset[Words]) -> tuple[int, ...]:
    """How much a row looks like the header. Words that nobody knows may be one, too."""
    filled = [title for title in titles if title]
    headings = [read_heading(title) for title in filled]
    meanings = {one.meaning for one in headings if one.is_leading} - {"other"}
    stated = sum(words_of(title) in named for title in filled) if named else 0
    if len(meanings) + stated < 2 and any(map(_NUMBER.fullmatch, filled)):
        return ()
    needed = sum(
        any(meanings.intersection(tier.split("|")) for tier in layout.field(name).meanings)
        for name in layout.needed
    )
    return int(len(filled) > 1), stated, needed, len(meanings)


def _rows_below(sheet: Sheet, header: Row) -> tuple[list[Row], SheetError | None]:
    titles = _titles(header)
    rows: list[Row] = []
    try:
        for row in sheet.read():
            if row.number <= header.number or row.is_blank or _titles(row) == titles:
                continue
            if len(rows) == MENU_FILE_ROWS_MAX:
                raise SheetError(row.number, f"the file has more than {MENU_FILE_ROWS_MAX} rows")
            rows.append(row)
    except SheetError as error:
        return rows, error
    return rows, None


def _is_unit(cell: str) -> bool:
    words = tuple(word for word in words_of(cell) if word not in {"in", "en"})
    return bool(words) and (
        words in UNIT_WORDS or words in MONEY_SCALES or names_currency("".join(words))
    )


def _names_units(row: Row, titles: tuple[str, ...]) -> bool:
    """Whether it is `,EUR,,ml`: only units, and none under a header that stands for words."""
    said = [
        (cell, read_heading(title).meaning)
        for cell, title in zip(row.cells, titles, strict=False)
        if words_of(cell) not in _NO_UNIT
    ]
    worded = _WORDS_ONLY | {"product", "ingredient", "type"}
    return bool(said) and all(_is_unit(cell) and meaning not in worded for cell, meaning in said)


def _notes_on_ignored(mapping: Mapping) -> Iterator[str]:
    ignored = [one for one in mapping.columns if not one.field and not one.is_stated]
    unknown = [one for one in ignored if not one.heading.meaning and (one.header or one.filled)]
    unused = [one for one in ignored if one.heading.meaning and one.filled]
    for kind, columns in (("unknown", unknown), ("unused", unused)):
        if columns:
            more = f" and {len(columns) - _NAMED_MAX} more" * (len(columns) > _NAMED_MAX)
            quoted = ", ".join(one.quoted for one in columns[:_NAMED_MAX])
            yield f"{kind} columns were ignored: {quoted}{more}"
