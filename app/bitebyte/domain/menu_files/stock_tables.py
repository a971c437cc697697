"""Stocktakes and deliveries as tables: which ingredient, how much, and at what cost.

Only rows with an amount are read, so a sheet may be filled in by halves. Nothing is stored: the
lines are what a client then records as counts or as a delivery.
"""

import re
from collections.abc import Sequence
from contextlib import suppress
from fractions import Fraction
from typing import Final, Literal

import msgspec

from bitebyte.domain.goods.barcodes import BarcodeError, parse_barcode
from bitebyte.domain.goods.ingredient_details import spelled_unit
from bitebyte.domain.kernel.limits import NAME_LENGTH_MAX
from bitebyte.domain.kernel.names import fold
from bitebyte.domain.measures.units import (
    KNOWN_UNITS,
    Quantity,
    QuantityError,
    divide_half_up,
    format_amount,
    parse_quantity,
)
from bitebyte.domain.menu_files.code_pages import CODE_PAGES, CodePage
from bitebyte.domain.menu_files.columns import TOTALS
from bitebyte.domain.menu_files.file_kinds import MENU, recognise
from bitebyte.domain.menu_files.mapped_table import MappedTable, read_table
from bitebyte.domain.menu_files.mapping import Column, Mapping, MappingError, Stated
from bitebyte.domain.menu_files.printable import printable
from bitebyte.domain.menu_files.reading import TABLE, choose_format
from bitebyte.domain.menu_files.sheets import SheetError
from bitebyte.domain.menu_files.stock_amounts import (
    Packing,
    StockItem,
    is_fixed,
    kind_of,
    quantity_of,
    read_size,
    split_amount,
    split_multiple,
)
from bitebyte.domain.menu_files.stock_layouts import DELIVERY, STOCKTAKE, is_menu, priced_per
from bitebyte.domain.menu_files.typed_cells import bounded_price, either_reading, read_money
from bitebyte.domain.menu_files.upload import ImportRowError
from bitebyte.domain.money.currencies import PriceError
from bitebyte.domain.money.typed_numbers import AmbiguousNumber
from bitebyte.domain.stocktakes.stocktake import STOCKTAKE_LINES_MAX

StockFileKind = Literal["stocktake", "delivery"]

_NAMES_MAX: Final = 50
"""Names by which the code page of a sheet is told: more do not change it."""
_SIZE_IN_NAME: Final = re.compile(
    r"[ ,(]+((?:[0-9]{1,3} ?x ?)?[0-9][0-9.,]{0,8} ?(?:ml|cl|l|ltr|g|kg))\)?$", re.IGNORECASE
)


class StockLine(msgspec.Struct, frozen=True):
    """What the file says of one ingredient."""

    row: int
    item: StockItem
    typed: str
    quantity: Quantity
    """Its amount and unit convert to the same quantity again."""
    cost_minor: int | None = None
    """Of the whole line."""


class StockFile(msgspec.Struct, frozen=True):
    """A file as it was read. It has no lines while a question blocks it."""

    mapping: Mapping
    lines: tuple[StockLine, ...]
    errors: tuple[ImportRowError, ...]
    notes: tuple[str, ...]


def read_stock_file(
    data: bytes,
    kind: StockFileKind,
    shelf: Sequence[StockItem],
    stated: Stated,
    *,
    currency: str = "",
    encoding: CodePage | None = None,
) -> StockFile:
    """Of text, or the cells of a workbook. A delivery needs the bar's `currency`. Raises SheetError
    for what is no such table at all."""
    other = recognise(data) or (None if choose_format(data) is TABLE else MENU)
    if other is not None:
        raise SheetError(1, str(other))
    try:
        table = read_table(
            data,
            STOCKTAKE if kind == "stocktake" else DELIVERY,
            stated,
            encoding=encoding,
            usual=_usual_code_page(data, shelf),
            units={spelled_unit(one.unit) for item in shelf for one in item.conversions},
        )
    except MappingError as error:
        raise SheetError(1, str(error)) from None
    if table is None:
        raise SheetError(1, "there is no header row; expected the columns ingredient, amount, unit")
    if table.error is not None:
        raise table.error
    if is_menu(table.mapping):
        raise SheetError(table.header_row, str(MENU))
    reader = _Reader(table, kind, shelf, currency)
    if not table.mapping.is_blocked:
        for at in range(len(table.rows)):
            reader.read(at)
    return StockFile(table.mapping, tuple(reader.lines.values()), tuple(reader.errors), table.notes)


def _usual_code_page(data: bytes, shelf: Sequence[StockItem]) -> str:
    """The codec in which most names of the shelf stand in the file."""
    names = [one.name for one in shelf if not one.name.isascii()][:_NAMES_MAX]

    def found(codec: str) -> int:
        return sum(name.encode(codec, "replace") in data for name in names)

    return max(CODE_PAGES.values(), key=found)


class _Reader:
    def __init__(
        self, table: MappedTable, kind: StockFileKind, shelf: Sequence[StockItem], currency: str
    ) -> None:
        self._table = table
        self._is_delivery = kind == "delivery"
        self._currency = currency
        mapped = [column for column in table.mapping.columns if column.field]
        self._columns = {column.field: column for column in mapped}
        self._amounts = table.mapping.of("amount")
        self._signs = {column.number: table.decimal_sign(column) for column in mapped}
        usable = [item for item in shelf if item.is_counted or self._is_delivery]
        self._by_name = {fold(item.name): item for item in usable}
        self._by_barcode = {code: item for item in usable for code in item.barcodes}
        self.lines: dict[str, StockLine] = {}
        self.errors: list[ImportRowError] = []

    def _cell(self, field: str, at: int) -> str:
        column = self._columns.get(field)
        return "" if column is None else column.values[at]

    def read(self, at: int) -> None:
        number = self._table.rows[at].number
        parts = [column for column in self._amounts if column.values[at]]
        name = self._cell("ingredient", at)
        item, size = self._find(name, at)
        if item is None and fold(name).strip(" :") in TOTALS:
            return
        if len(self.lines) == STOCKTAKE_LINES_MAX and parts:
            raise SheetError(number, f"a file can have at most {STOCKTAKE_LINES_MAX:,} ingredients")
        column, message = "", self._table.ragged(at)
        if message or not parts:
            pass
        elif item is None:
            column = "ingredient"
            verb = "stocks" if self._is_delivery else "counts"
            said = name or self._cell("barcode", at)
            message = (
                f"{said[:NAME_LENGTH_MAX]!r} is not an ingredient that this bar {verb}"
                if said
                else "has an amount, but no ingredient"
            )
        elif item.id in self.lines and not (self._is_delivery or size):
            column, message = "ingredient", f"{item.name} was counted in a row above"
        else:
            try:
                self._add(self._line(at, item, parts, size))
            except QuantityError as error:
                column, message = error.field, f"{item.name}: {error.field} {error}"
            except PriceError as error:
                column, message = "price", f"{item.name}: price {error}"
        if message:
            self.errors.append(ImportRowError(number, column, printable(message)))

    def _find(self, name: str, at: int) -> tuple[StockItem | None, str]:
        """The ingredient, and the size that the row gives: suppliers write `Gin 0,7 l`."""
        size = self._cell("size", at)
        item = self._by_name.get(fold(name))
        sized = _SIZE_IN_NAME.search(name) if len(name) <= NAME_LENGTH_MAX else None
        if item is None and sized is not None:
            item, size = self._by_name.get(fold(name[: sized.start()])), size or sized[1]
        if item is None and "barcode" in self._columns:
            with suppress(BarcodeError):
                item = self._by_barcode.get(parse_barcode(self._cell("barcode", at)))
        return item, size

    def _line(self, at: int, item: StockItem, parts: list[Column], size: str) -> StockLine:
        row_unit = self._cell("unit", at).strip(" .")
        quantities: list[Quantity] = []
        count = Fraction()
        column = self._columns.get("size", parts[0])
        try:
            packing, row_unit = self._packing(at, size, row_unit)
            for column in parts:
                count, quantity = self._part(item, column, at, row_unit, packing)
                quantities.append(quantity)
        except AmbiguousNumber as either:
            self._table.mapping.ask_decimal_sign(column, column.values[at])
            raise QuantityError("amount", either_reading(either)) from None
        quantity = _sum(quantities)
        typed = " + ".join(f"{one.values[at]} {one.unit or row_unit}".strip() for one in parts)
        return StockLine(
            self._table.rows[at].number,
            item,
            printable(f"{typed} ({size})" if size else typed)[: 2 * NAME_LENGTH_MAX],
            quantity,
            self._cost(at, item, count if len(parts) == 1 else None, quantity, packing),
        )

    def _packing(self, at: int, size: str, row_unit: str) -> tuple[Packing, str]:
        """And the row's unit, unless it is that of the size."""
        packing = Packing()
        if size:
            column = self._columns.get("size")
            unit = column.unit if column else ""
            if not unit and size[-1].isdecimal() and is_fixed(row_unit):
                unit, row_unit = row_unit, ""
            packing = read_size(size, unit, self._signs[(column or self._amounts[0]).number])
        per_case = self._cell("per_case", at)
        if per_case and not (per_case.isdecimal() and 0 < int(per_case[:9]) <= 1_000):
            raise QuantityError("per_case", "must be a whole number from 1 to 1000")
        if per_case:
            packing = msgspec.structs.replace(packing, per_case=int(per_case[:9]))
        return packing, row_unit

    def _part(
        self, item: StockItem, column: Column, at: int, row_unit: str, packing: Packing
    ) -> tuple[Fraction, Quantity]:
        times, cell = split_multiple(column.values[at])
        count, unit = split_amount(cell, self._signs[column.number])
        is_alone = len(self._amounts) == 1
        if (
            not unit
            and is_alone
            and row_unit
            and kind_of(column.unit or row_unit) != kind_of(row_unit)
        ):
            raise QuantityError(
                "unit", f"is `{row_unit[:20]}` in the row, but {column.unit} in {column.quoted}"
            )
        unit = unit or column.unit or row_unit
        if column.heading.name == ("tenths",):
            count /= 10
        has_no_pack = item.pack_unit is None and item.base_unit != "mpc" and packing.size is None
        if self._is_delivery and not unit and has_no_pack:
            raise QuantityError("unit", "is missing, and the ingredient has no pack size")
        quantity = quantity_of(item, count * (times or 1), unit, packing)
        return Fraction(times) or count, quantity

    def _cost(
        self, at: int, item: StockItem, count: Fraction | None, quantity: Quantity, packing: Packing
    ) -> int | None:
        field = "total" if self._cell("total", at) else "price"
        if not self._cell(field, at):
            return None
        column = self._columns[field]
        unit = column.unit or self._cell("currency", at)
        minor = read_money(column.values[at], unit, self._currency, self._signs[column.number])
        if field == "total":
            return minor
        if per := priced_per(self._table.mapping, column):
            count = Fraction(quantity.base, quantity_of(item, Fraction(1), per, packing).base or 1)
        if count is None:
            raise PriceError("must be a line total where the amount has several columns")
        if discount := self._cell("discount", at).strip("0.,% "):
            discount = self._cell("discount", at)
            if "%" not in discount + self._columns["discount"].header:
                raise PriceError("must be a line total, or its discount a percentage such as `5%`")
            with_sign = "," if "," in discount else "."
            count *= max(Fraction(), 1 - split_amount(discount, with_sign)[0] / 100)
        cost = count * minor
        return bounded_price(divide_half_up(cost.numerator, cost.denominator), self._currency)

    def _add(self, line: StockLine) -> None:
        """Rows of one ingredient, in bottles of two sizes for example, are one line."""
        if self._is_delivery and not line.quantity.base:
            return
        before = self.lines.get(line.item.id)
        if before is not None:
            costs = (before.cost_minor, line.cost_minor)
            if (costs[0] is None) != (costs[1] is None):
                raise PriceError(f"must be given both here and in row {before.row}, or in neither")
            total = bounded_price((costs[0] or 0) + (costs[1] or 0), self._currency)
            line = StockLine(
                before.row,
                line.item,
                f"{before.typed} + {line.typed}"[: 2 * NAME_LENGTH_MAX],
                _sum([before.quantity, line.quantity]),
                None if costs[0] is None else total,
            )
        self.lines[line.item.id] = line


def _sum(quantities: list[Quantity]) -> Quantity:
    """Raises QuantityError if it is too much."""
    if len(quantities) == 1:
        return quantities[0]
    unit = KNOWN_UNITS[quantities[0].base_unit]
    base = sum(quantity.base for quantity in quantities)
    return parse_quantity(format_amount(base, unit), unit, allows_zero=True)
