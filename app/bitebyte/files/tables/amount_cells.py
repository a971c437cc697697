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
from bitebyte.files.tables.merged_cells import fill_merged_cells, rows_under_merged_sums
from bitebyte.files.tables.sheets import Row, Sheet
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


def apply_format_units(mapping: TableMapping, sheet: Sheet, rows: list[Row]) -> None:
    """Makes the values of a workbook's columns say what its owner sees in them."""
    fill_merged_cells(mapping, sheet, rows)
    _round_calculations(mapping, sheet, rows)
    if not sheet.has_formats and not mapping.layout.is_menu:
        _restore_percentages(mapping)
    _append_suffixes(mapping, sheet, rows)


def _round_calculations(mapping: TableMapping, sheet: Sheet, rows: list[Row]) -> None:
    """Rounds a menu's calculated prices as shown, and amounts only as far as they are stored."""
    prices = {"price", "surcharge"} if mapping.layout.is_menu else set[str]()
    for column in (one for one in mapping.columns if one.field in {"amount", *prices}):
        for at, row in enumerate(rows):
            if (cell := (row.number - 1, column.number - 1)) not in sheet.calculated:
                continue
            places = sheet.calculated[cell] if column.field in prices else _AMOUNT_PLACES_MAX
            number = _DECIMAL.fullmatch(column.values[at])
            if number and places is not None and places < len(number[1]):
                rounded = Decimal(number[0]).quantize(Decimal(10) ** -places, ROUND_HALF_UP)
                # As in every other cell, a fourth decimal rules out a thousands separator.
                column.values[at] = f"{rounded:f}0" if places == 3 else f"{rounded:f}"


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


def _append_suffixes(mapping: TableMapping, sheet: Sheet, rows: list[Row]) -> None:
    """Appends the unit or currency in a cell's format to its value, unless the table has it."""
    suffixes = {(row + 1, column + 1): text for row, column, text in sheet.suffixes}
    units = mapping.of("unit")
    for column in (one for one in mapping.columns if suffixes and one.field in _AMOUNTS):
        for at, row in enumerate(rows):
            suffix = suffixes.get((row.number, column.number), "")
            if column.values[at][-1:].isnumeric() and mapping.read_unit(
                words_of(suffix), "quantity"
            ):
                known = ("piece", column.unit, *(one.values[at] for one in units))
                if kind_of(suffix) not in map(kind_of, known):
                    column.values[at] += f" {suffix}"
    if mapping.layout.is_menu:
        return  # A menu often has its template's currency format, which only gets a warning.
    currencies = mapping.of("currency")
    for column in (one for one in mapping.columns if suffixes and one.field in _MONEY):
        for at, row in enumerate(rows):
            suffix = suffixes.get((row.number, column.number), "")
            is_stated = column.unit or any(one.values[at] for one in currencies)
            if column.values[at][-1:].isdecimal() and names_currency(suffix) and not is_stated:
                column.values[at] += f" {suffix}"


def price_formats(mapping: TableMapping, sheet: Sheet) -> set[str]:
    """Returns the signs in the number formats of a menu's prices."""
    is_menu = mapping.layout.is_menu
    prices = {column.number - 1 for column in mapping.of("price") if is_menu and not column.unit}
    return {text for _, index, text in sheet.suffixes if index in prices}


def list_rows(numbers: list[int]) -> str:
    more = f" and {len(numbers) - _LISTED_ROWS_MAX} more" if len(numbers) > _LISTED_ROWS_MAX else ""
    return ", ".join(map(str, numbers[:_LISTED_ROWS_MAX])) + more


def unsaved_amount_notes(mapping: TableMapping, sheet: Sheet, rows: list[Row]) -> Iterator[str]:
    """Yields notes on the cells that a workbook shows, but that were read as empty."""
    if numbers := rows_under_merged_sums(mapping, sheet, rows):
        yield (
            "a count or total that is merged over several rows was read once, in the first, and"
            f" not in these rows: {list_rows(numbers)}"
        )
    if not sheet.errors:
        return
    read = [column for column in mapping.columns if column.field]
    counts = () if mapping.layout.is_menu else mapping.free("count", "received")
    indexes = {column.number - 1 for column in (*read, *counts)}
    names = {column.number - 1 for column in read if column.field in _NAMES}
    # A row of nothing but formulas looks blank.
    blank = {row.number for row in sheet.read() if row.is_blank and not row.is_hidden}
    data = {row.number for row in rows}.difference(dict(formula_errors(mapping, sheet, rows)))
    lost = [
        (row + 1, text)
        for row, index, text in sheet.errors
        if (row + 1 in data and index in indexes)
        or (row + 1 in blank and index in names and row >= mapping.source.header_row)
    ]
    if numbers := sorted({number for number, text in lost if text == _UNSAVED}):
        yield (
            "a formula with no saved result was read as empty (open the file in a spreadsheet,"
            f" recalculate and save it), in these rows: {list_rows(numbers)}"
        )
    if numbers := sorted({number for number, text in lost if text != _UNSAVED}):
        yield f"a formula error was read as empty, in these rows: {list_rows(numbers)}"


def formula_errors(
    mapping: TableMapping, sheet: Sheet, rows: list[Row]
) -> Iterator[tuple[int, str]]:
    """Yields a row number and message for each error in an amount, or in a factor of one."""
    columns, amounts = dict(enumerate(mapping.columns)), mapping.of("amount")
    # A count of nothing but errors looks empty, so the book stock may have been mapped instead.
    is_chosen = mapping.layout.is_menu or any(one.is_stated for one in amounts)
    counts = () if is_chosen else mapping.free("count", "received")
    lost = {one.number for one in counts if one.heading.is_leading and not one.filled}
    positions = {row.number - 1: at for at, row in enumerate(rows)}
    for row, index, text in sheet.errors:
        column, at = columns.get(index), positions.get(row)
        if column is None or at is None:
            continue
        has_amount = any(one.values[at] for one in amounts)
        if text == _UNSAVED and not has_amount:
            continue  # Like an empty cell, it gives no wrong amount.
        is_factor = column.field in _FACTORS and has_amount
        if column.field == "amount" or is_factor or column.number in lost:
            error = f"the formula error `{printable(text[:20])}`: correct or clear the cell"
            if text == _UNSAVED:
                error = "a formula with no saved result: open the file in a spreadsheet and save it"
            yield row + 1, f"{column.quoted} has {error}"


def unit_changes(
    mapping: TableMapping, rows: list[Row], repeats: list[int]
) -> Iterator[tuple[int, str]]:
    """Yields a row number and message for each bare number under a later header with another unit.
    `repeats` are the ascending numbers of rows that repeat the first header, restoring its unit."""
    units = mapping.of("unit")
    for column in (one for one in mapping.columns if one.field in _AMOUNTS):
        first = {kind_of(column.unit), _header_unit(mapping, column, column.header)}
        header_row, title = 0, ""
        for at, (row, cell) in enumerate(zip(rows, column.values, strict=True)):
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
