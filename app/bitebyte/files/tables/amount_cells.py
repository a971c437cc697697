"""Checks amounts against their context: number formats, formula errors and later header rows.

This runs after the columns are mapped, so a column that is not imported has no effect.
"""

import re
from bisect import bisect
from collections.abc import Iterator
from decimal import ROUND_HALF_UP, Decimal
from typing import Final

from bitebyte.files.money.prices import names_currency
from bitebyte.files.tables.column_mapping import Column, TableMapping, new_column
from bitebyte.files.tables.headers import (
    CONTAINERS,
    RATES,
    kind_of,
    read_heading,
    without,
    words_of,
)
from bitebyte.files.tables.merged_cells import fill_merged_cells
from bitebyte.files.tables.sheets import CellMarks, Row, Sheet
from bitebyte.files.text.printable import printable

_AMOUNTS: Final = frozenset({"amount", "size", "stock"})
_MONEY: Final = frozenset({"price", "total", "gross_total"})
_FACTORS: Final = frozenset({"unit", "size", "per_case"})
_NAMES: Final = frozenset({"ingredient", "product"})
_SHARE: Final = re.compile(r"0(?:\.[0-9]+)?|1")
_DECIMAL: Final = re.compile(r"[0-9]{1,15}\.([0-9]{1,12})[0-9]*")
_AMOUNT_PLACES_MAX: Final = 6
"""Amounts are parsed in millionths."""
_UNSAVED: Final = "#"
"""The error of a formula with no saved result."""
_LISTED_ROWS_MAX: Final = 20
"""More row numbers would make a note unreadable."""


def show_as_in_workbook(mapping: TableMapping, sheet: Sheet) -> list[str]:
    """Makes the values of a workbook's columns say what its owner sees in them. Returns notes on
    the cells that it shows, but that are read as empty."""
    sharing = fill_merged_cells(mapping)
    for at in range(len(mapping.rows)):
        for column, marks in mapping.marked_cells(at):
            if marks.is_calculated:
                column.values[at] = _rounded(mapping, column.field, column.values[at], marks)
            if marks.suffix and _lacks_suffix(mapping, column, at, marks.suffix):
                column.values[at] += f" {marks.suffix}"
    if not sheet.has_formats and not mapping.layout.is_menu:
        _restore_percentages(mapping)
    lost = [] if sheet.delimiter else list(_ignored_errors(mapping, sheet))
    rows_by_note = {
        "a count or total that is merged over several rows was read once, in the first, and not": (
            sharing
        ),
        "a formula with no saved result was read as empty (open the file in a spreadsheet,"
        " recalculate and save it),": [number for number, error in lost if error == _UNSAVED],
        "a formula error was read as empty,": [
            number for number, error in lost if error != _UNSAVED
        ],
    }
    return [
        f"{note} in these rows: {_list_rows(sorted(set(numbers)))}"
        for note, numbers in rows_by_note.items()
        if numbers
    ]


def _rounded(mapping: TableMapping, field: str, cell: str, marks: CellMarks) -> str:
    """Rounds a menu's calculated prices as shown, and amounts only as far as they are stored."""
    is_price = mapping.layout.is_menu and field in {"price", "surcharge"}
    places = marks.places if is_price else _AMOUNT_PLACES_MAX if field == "amount" else None
    number = _DECIMAL.fullmatch(cell)
    if not number or places is None or places >= len(number[1]):
        return cell
    rounded = Decimal(cell).quantize(Decimal(10) ** -places, ROUND_HALF_UP)
    # As in every other cell, a fourth decimal rules out a thousands separator.
    return f"{rounded:f}0" if places == 3 else f"{rounded:f}"


def _restore_percentages(mapping: TableMapping) -> None:
    """Takes the numbers up to 1 in a column of percentages for shares, as a spreadsheet stores
    them. A 1 is 100% only in a column that has no larger number."""
    for column in (*mapping.of("discount"), *mapping.of("amount")):
        words = words_of(column.header)
        if column.field == "discount" or "%" in words or without(words, RATES) != words:
            numbers = [cell for cell in column.filled if cell[0].isdecimal()]
            has_only_shares = all(map(_SHARE.fullmatch, numbers))
            column.values = [
                f"{Decimal(cell).scaleb(2):.4f}%"
                if _SHARE.fullmatch(cell) and (has_only_shares or cell != "1")
                else cell
                for cell in column.values
            ]


def _lacks_suffix(mapping: TableMapping, column: Column, at: int, suffix: str) -> bool:
    """Returns whether a number's unit or currency is only in its cell's format."""
    if not column.values[at][-1:].isnumeric():
        return False
    if column.field in _AMOUNTS:
        known = ("piece", column.unit, *(one.values[at] for one in mapping.of("unit")))
        is_unit = bool(mapping.read_unit(words_of(suffix), "quantity"))
        return is_unit and kind_of(suffix) not in map(kind_of, known)
    # A menu often has its template's currency format, which only gets a warning.
    if column.field not in _MONEY or mapping.layout.is_menu or column.unit:
        return False
    return names_currency(suffix) and not any(one.values[at] for one in mapping.of("currency"))


def _list_rows(numbers: list[int]) -> str:
    more = f" and {len(numbers) - _LISTED_ROWS_MAX} more" if len(numbers) > _LISTED_ROWS_MAX else ""
    return ", ".join(map(str, numbers[:_LISTED_ROWS_MAX])) + more


def _ignored_errors(mapping: TableMapping, sheet: Sheet) -> Iterator[tuple[int, str]]:
    """Yields the row number and text of each error that matters, but does not refuse its row."""
    counts = () if mapping.layout.is_menu else mapping.free("count", "received")
    refused = dict(formula_errors(mapping))
    for at, row in enumerate(mapping.rows):
        for column, marks in mapping.marked_cells(at) if row.number not in refused else ():
            if marks.error and (column.field or column in counts):
                yield row.number, marks.error
    names = [column.number - 1 for column in mapping.columns if column.field in _NAMES]
    for row in sheet.read():  # A row of nothing but formulas looks blank.
        if row.is_blank and not row.is_hidden and row.number > mapping.source.header_row:
            yield from ((row.number, error) for at in names if (error := row.marks_at(at).error))


def formula_errors(mapping: TableMapping) -> Iterator[tuple[int, str]]:
    """Yields a row number and message for each error in an amount, or in a factor of one."""
    amounts = mapping.of("amount")
    # A count of nothing but errors looks empty, so the book stock may have been mapped instead.
    is_chosen = mapping.layout.is_menu or any(one.is_stated for one in amounts)
    counts = () if is_chosen else mapping.free("count", "received")
    lost = [one for one in counts if one.heading.is_leading and not one.filled]
    for at, row in enumerate(mapping.rows):
        for column, marks in mapping.marked_cells(at):
            has_amount = any(one.values[at] for one in amounts)
            if not marks.error or (marks.error == _UNSAVED and not has_amount):
                continue  # Like an empty cell, it gives no wrong amount.
            is_factor = column.field in _FACTORS and has_amount
            if column.field == "amount" or is_factor or column in lost:
                yield row.number, f"{column.quoted} has {_describe(marks.error)}"


def _describe(error: str) -> str:
    if error == _UNSAVED:
        return "a formula with no saved result: open the file in a spreadsheet and save it"
    return f"the formula error `{printable(error[:20])}`: correct or clear the cell"


def unit_changes(mapping: TableMapping, repeats: list[int]) -> Iterator[tuple[int, str]]:
    """Yields a row number and message for each bare number under a later header with another unit.
    `repeats` are the ascending numbers of rows that repeat the first header, restoring its unit."""
    units = mapping.of("unit")
    for column in (one for one in mapping.columns if one.field in _AMOUNTS):
        first = {kind_of(column.unit), _header_unit(mapping, column, column.header)}
        header_row, title = 0, ""
        for at, (row, cell) in enumerate(zip(mapping.rows, column.values, strict=True)):
            if _is_header(mapping, row, cell):
                header_row = row.number
                title = "" if _header_unit(mapping, column, cell) in first else printable(cell)
            elif (
                title
                and cell[-1:].isnumeric()
                and bisect(repeats, header_row) == bisect(repeats, row.number)
                and not any(one.values[at] for one in units)
            ):
                change = f"row {header_row} changes {column.quoted} to “{title}”"
                yield row.number, f"{change}: write the unit after this row's number"


def _header_unit(mapping: TableMapping, column: Column, header: str) -> str:
    other = new_column(column.number, header, [])
    mapping.assign(other, column.field)
    return kind_of(other.unit)


def _is_header(mapping: TableMapping, row: Row, cell: str) -> bool:
    """Returns whether `cell`, in a column of amounts, is a header and not a word such as `dash`."""
    if not cell[:1].isalpha() or not (heading := read_heading(cell)).meaning:
        return False
    if any(one[:1].isdecimal() for one in row.cells):
        return False
    if any(one.meaning in _NAMES and not one.label for one in map(read_heading, row.cells)):
        return True
    is_menu = mapping.layout.is_menu
    if is_menu or cell.casefold() in CONTAINERS.values():
        return False
    return bool(mapping.read_unit(heading.qualifier, "quantity"))  # `Cellar,Litres`
