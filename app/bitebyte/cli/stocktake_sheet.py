"""The sheet of a stocktake: a table to print or fill in, and what was written into it.

    ingredient,expected,amount,unit
    Gin,2.4,,bottle

Only rows with an amount are counted, so a sheet may be filled in by halves. It may come back from
any program (`domain.sheets`). Amounts are numbers as people write them, of any unit that the bar
converts for the ingredient, `2.4` of a `bottle` included.
"""

import csv
import io
import re
from collections.abc import Iterable, Sequence
from typing import Final

import msgspec

from bitebyte.domain.goods.ingredient_details import UnitConversion, convert_kept, fold_unit
from bitebyte.domain.kernel.names import fold
from bitebyte.domain.measures.numbers import NumberError, read_number
from bitebyte.domain.measures.reading import format_amount_of
from bitebyte.domain.measures.text import tokenize
from bitebyte.domain.measures.units import (
    UNITS,
    QuantityError,
    divide_half_up,
    format_amount,
    parse_millionths,
)
from bitebyte.domain.menu_files.code_pages import CODE_PAGES, CodePage
from bitebyte.domain.menu_files.columns import TOTALS
from bitebyte.domain.menu_files.file_kinds import MENU, recognise
from bitebyte.domain.menu_files.reading import TABLE, choose_format
from bitebyte.domain.menu_files.sheet_text import read_text
from bitebyte.domain.menu_files.sheet_workbook import holds_cells, read_cells
from bitebyte.domain.menu_files.sheets import SheetError, Table, find_table
from bitebyte.domain.menu_files.spreadsheet import escape_cell, unescape_cell
from bitebyte.domain.menu_files.stocktake_columns import COLUMNS, STOCKTAKE, is_menu
from bitebyte.domain.money.typed_numbers import (
    AmbiguousNumber,
    NotANumber,
    decimal_sign_of,
    plain_characters,
    read_decimal,
    without_exponent,
)
from bitebyte.domain.stocktakes.stocktake import STOCKTAKE_LINES_MAX

_TYPED: Final = re.compile(r"(?P<amount>[0-9][0-9.,' ]*+(?:/ ?[0-9]+)?)(?P<unit>[^0-9]*)")
_BLANK: Final = {str(column): "" for column in COLUMNS}
_TENTHS: Final = 10
_NAMES_MAX: Final = 50
"""Names by which the code page of a sheet is told: more do not change it."""


class Measured(msgspec.Struct, frozen=True):
    """A quantity, as the API tells it."""

    amount: str
    unit: str
    base: int
    base_unit: str


class Conversion(msgspec.Struct, frozen=True):
    """What a bar says that one of something holds."""

    amount: str
    unit: str
    equals: Measured


class Stock(msgspec.Struct, frozen=True):
    """What the books say."""

    on_hand: Measured


class Pack(msgspec.Struct, frozen=True):
    """In what it is bought."""

    unit: str
    holds: Measured


class Shelved(msgspec.Struct, frozen=True):
    """An ingredient of `GET /bars/{bar}/ingredients`."""

    id: str
    name: str
    unit: str
    tracking: str
    stock: Stock
    conversions: tuple[Conversion, ...] = ()
    pack: Pack | None = None

    @property
    def counting_unit(self) -> str:
        """What people count it in: packs, if the bar says what one holds."""
        return self.unit if self.pack is None else self.pack.unit

    @property
    def expected(self) -> str:
        """What the books say in `counting_unit`; packs to a tenth, as they are counted."""
        on_hand = self.stock.on_hand.base
        if self.pack is None:
            return format_amount(on_hand, self.unit)
        tenths = divide_half_up(_TENTHS * on_hand, self.pack.holds.base)
        return f"{tenths // _TENTHS}.{tenths % _TENTHS}"


class Count(msgspec.Struct, frozen=True):
    """What somebody saw of one ingredient."""

    ingredient: Shelved
    amount: str
    unit: str
    base: int
    """The same in base units of the ingredient."""

    @property
    def is_as_expected(self) -> bool:
        """Whether the books say the same."""
        return self.base == self.ingredient.stock.on_hand.base

    @property
    def difference(self) -> str:
        """By how much the books are off, for people: `-150 ml`."""
        delta = self.base - self.ingredient.stock.on_hand.base
        sign = "+" if delta > 0 else ""
        return f"{sign}{format_amount(delta, self.ingredient.unit)} {self.ingredient.unit}"


def write_sheet(shelf: Iterable[Shelved]) -> str:
    """An empty sheet: a row for everything that is counted."""
    file = io.StringIO(newline="")
    writer = csv.writer(file)
    writer.writerow(COLUMNS)
    for one in shelf:
        writer.writerow((escape_cell(one.name), one.expected, "", one.counting_unit))
    return file.getvalue()


def read_sheet(
    data: bytes, shelf: Sequence[Shelved], *, encoding: CodePage | None = None
) -> tuple[tuple[Count, ...], tuple[str, ...]]:
    """The counts, and every row that cannot be used with the reason. Names are compared without
    case. `data` is text, or the cells of a workbook (`service.workbooks`). Raises SheetError for
    what is no sheet at all."""
    table = _table(data, encoding, usual=_usual_code_page(data, shelf))
    columns = table.header.columns
    rows = [
        (row.number, _BLANK | dict(zip(columns, map(unescape_cell, row.cells), strict=False)))
        for row in table.rows()
    ]
    decimal_sign = decimal_sign_of(row["amount"] for _, row in rows)
    unit = _unit_of_all(table.header.remarks.get("amount", ""), shelf)
    by_name = {fold(one.name): one for one in shelf}
    counts, faults = dict[str, Count](), list[str]()
    for number, row in rows:
        if not row["amount"].strip():
            continue
        if len(counts) == STOCKTAKE_LINES_MAX:
            raise SheetError(number, f"a stocktake has at most {STOCKTAKE_LINES_MAX:,} ingredients")
        name = row["ingredient"].strip()
        found = by_name.get(fold(name))
        if found is None and fold(name).strip(" :") in TOTALS:
            continue
        if not name:
            faults.append(f"row {number}: has an amount, but no ingredient")
        elif found is None:
            faults.append(f"row {number}: {name!r} is not an ingredient that this bar counts")
        elif found.id in counts:
            faults.append(f"row {number}: {found.name} was counted in a row above")
        else:
            try:
                counts[found.id] = read_count(
                    found,
                    row["amount"],
                    row["unit"].strip(" .") or unit,
                    decimal_sign=decimal_sign,
                )
            except QuantityError as error:
                faults.append(f"row {number}, {found.name}: {error.field} {error}")
    return tuple(counts.values()), tuple(faults)


def _unit_of_all(remark: str, shelf: Iterable[Shelved]) -> str:
    """The unit that stands in the header, as in `On hand (bottles)`; nothing for other remarks."""
    try:
        unit = fold_unit(remark)
    except QuantityError:
        return ""
    known = {conversion.unit for item in shelf for conversion in item.conversions}
    return unit if unit in UNITS or unit in known else ""


def _usual_code_page(data: bytes, shelf: Iterable[Shelved]) -> str:
    """The codec in which most names of the shelf stand in the file."""
    names = [one.name for one in shelf if not one.name.isascii()][:_NAMES_MAX]

    def found(codec: str) -> int:
        return sum(name.encode(codec, "replace") in data for name in names)

    return max(CODE_PAGES.values(), key=found)


def _table(data: bytes, encoding: CodePage | None, *, usual: str) -> Table:
    kind = recognise(data) or (None if choose_format(data) is TABLE else MENU)
    if kind is not None:
        raise SheetError(1, str(kind))
    sheets = (
        read_cells(data) if holds_cells(data) else read_text(data, encoding=encoding, usual=usual)
    )
    table = find_table(sheets, STOCKTAKE)
    if table is not None and is_menu(table.header.titles):
        raise SheetError(table.header.row, str(MENU))
    missing = STOCKTAKE.needed - (table.header.found if table else frozenset[str]())
    if table is None and not data.strip(b"\xef\xbb\xbf\xff\xfe \t\r\n\0"):
        raise SheetError(1, "the file is empty")
    if table is None or missing:
        raise SheetError(
            1, f"has no column {' and '.join(sorted(missing))}; a sheet has {', '.join(COLUMNS)}"
        )
    if table.header.repeated:
        raise SheetError(
            table.header.row, f"has more than one column for {table.header.repeated[0]}"
        )
    return table


def read_count(
    ingredient: Shelved, amount: str, unit: str = "", *, decimal_sign: str = ""
) -> Count:
    """What a person wrote: `2,5`, `2 1/2`, `250 ml`. A unit beside the amount goes before that of
    the row, which the sheet had printed there. Raises QuantityError."""
    typed = _TYPED.fullmatch(plain_characters(without_exponent(amount)).replace("½", " 1/2"))
    if typed is None:
        return parse_count(ingredient, amount.strip(), unit.strip())
    number = typed["amount"].strip()
    try:
        if "/" in number:
            found = read_number(tokenize(number), 0)
            number = format_amount_of(found.value) if found else number
        else:
            number = read_decimal(number, decimal_sign=decimal_sign)
    except AmbiguousNumber as either:
        raise QuantityError(
            "amount", f"{number} could be {either.decimal} or {either.whole}: write one of them"
        ) from None
    except (NotANumber, NumberError):
        pass  # `parse_count` says what is allowed
    return parse_count(ingredient, number, typed["unit"].strip(" .") or unit.strip())


def parse_count(ingredient: Shelved, amount: str, unit: str) -> Count:
    """What was typed, as the bar understands it; without a unit, in `counting_unit`.

    Raises QuantityError.
    """
    unit = unit or ingredient.counting_unit
    quantity = convert_kept(
        amount,
        unit,
        base_unit=ingredient.stock.on_hand.base_unit,
        conversions=[
            UnitConversion(
                conversion.unit,
                conversion.amount,
                conversion.equals.amount,
                conversion.equals.unit,
                parse_millionths(conversion.amount),
                conversion.equals.base,
            )
            for conversion in ingredient.conversions
        ],
        allows_zero=True,
    )
    return Count(ingredient, amount, unit, quantity.base)
