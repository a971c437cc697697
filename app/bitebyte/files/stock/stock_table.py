"""Parses stocktake and delivery tables into ingredients, quantities and costs.

Rows without an amount are skipped, so a sheet may be partly filled in. Nothing is stored here: the
client submits the resulting lines as counts or as a delivery.
"""

import re
from collections.abc import Callable, Collection, Sequence
from contextlib import suppress
from fractions import Fraction
from functools import partial
from itertools import islice
from typing import Final, Literal

import msgspec

from bitebyte.classics.typed_name import name_key
from bitebyte.domain.inventory.barcodes import BarcodeError, read_barcode
from bitebyte.domain.inventory.ingredient_details import spelled_unit
from bitebyte.domain.inventory.pack_counts import count_precision
from bitebyte.domain.inventory.stocktake import STOCKTAKE_LINES_MAX
from bitebyte.domain.kernel.currencies import format_price
from bitebyte.domain.kernel.limits import NAME_LENGTH_MAX
from bitebyte.domain.kernel.units import (
    KNOWN_UNITS,
    Quantity,
    QuantityError,
    format_amount,
    parse_quantity,
)
from bitebyte.domain.menu.menu_import import ImportRowError
from bitebyte.files.entry_ledger import EntryReport
from bitebyte.files.menus.format_detection import choose_parser
from bitebyte.files.menus.json_menu import is_menu_document
from bitebyte.files.menus.text_menu import parse_text
from bitebyte.files.money.prices import PriceError
from bitebyte.files.stock.amounts import (
    Packing,
    QuantityBreakdown,
    StockItem,
    is_fixed,
    is_keg_size,
    names_keg,
    require_unit_system,
    single_unit,
    without_packing,
    work_out,
)
from bitebyte.files.stock.costs import RowCosts
from bitebyte.files.stock.plausibility import Doubt
from bitebyte.files.stock.row_amounts import SHARES, TEXT_LENGTH_MAX, RowAmounts
from bitebyte.files.stock.sheet_names import are_rooms
from bitebyte.files.stock.table_fields import (
    DELIVERY,
    STOCKTAKE,
    ask_about_tax,
    is_menu,
    mentions_absence,
    names_undelivered,
    names_waste,
    place_of,
    undelivered_mark,
)
from bitebyte.files.tables.column_mapping import (
    Column,
    Layout,
    MappingError,
    MappingOverrides,
    TableMapping,
    TableRefused,
)
from bitebyte.files.tables.columns import TOTALS
from bitebyte.files.tables.headers import with_brand
from bitebyte.files.tables.json_reader import is_json
from bitebyte.files.tables.mapped_table import MappedTable, read_table
from bitebyte.files.tables.sheets import Row, SheetError
from bitebyte.files.tables.typed_cells import bounded_price
from bitebyte.files.text.code_pages import CodePage
from bitebyte.files.text.file_kinds import MENU, recognise
from bitebyte.files.text.printable import printable
from bitebyte.measures.characters import plain_characters

StockFileKind = Literal["stocktake", "delivery"]

_DRAUGHT_CONTAINER: Final = re.compile(r" (?:keg|cask|bib|pin|firkin|kilderkin)$", re.IGNORECASE)
"""Matches the container after a size on an invoice, as in `Pils 50L Keg`."""
_COLON_LEVEL: Final = 7
"""The level of a heading that ends in a colon, below Markdown's six."""


class StockLine(msgspec.Struct, frozen=True):
    """The parsed quantity and cost of one ingredient."""

    row: int
    item: StockItem
    typed: str
    quantity: Quantity
    """Converting its amount and unit again gives the same quantity."""
    cost_minor: int | None = None
    """The total cost of the line."""
    parts: tuple[QuantityBreakdown, ...] = ()
    """The calculations that add up to `quantity`."""
    later_rows: tuple[int, ...] = ()
    """The other rows of the same ingredient, which were added to this line."""

    @property
    def unit_cost_minor(self) -> int | None:
        """The cost of one case or bottle, if all parts count the same thing."""
        kinds = {(part.unit, part.per_case, part.size) for part in self.parts}
        if not self.cost_minor or len(kinds) != 1 or is_fixed(self.parts[0].unit):
            return None
        return round(self.cost_minor / sum(part.count for part in self.parts))

    @property
    def precision_base(self) -> int:
        """The precision of the line as a count, which is that of its most precise part. A part that
        is measured, or counted in pieces, makes it exact."""
        return min(
            (
                count_precision(part.count, part.quantity.base / part.count) if part.size else 0
                for part in self.parts
                if part.count
            ),
            default=0,
        )

    def working(self, currency: str) -> str:
        """Formats the calculation: `2 cases × 24 × 330 ml = 15.84 l, 18.00 a case`."""
        terms, result = " + ".join(map(str, self.parts)), _readable(self.quantity.base, self.item)
        text = (terms or result) if terms in {"", result, f"{result}s"} else f"{terms} = {result}"
        each = self.unit_cost_minor
        return f"{text}, {format_price(each, currency)} a {self.parts[0].unit}" if each else text


class StockFile(msgspec.Struct, frozen=True):
    """A parsed stock file. It has no lines while a blocking question is unanswered."""

    mapping: TableMapping
    lines: tuple[StockLine, ...]
    errors: tuple[ImportRowError, ...]
    notes: tuple[str, ...]
    doubts: tuple[tuple[StockLine, Doubt], ...] = ()
    """Rows that failed a cross-check. They also appear in `errors` until they are confirmed."""
    names: tuple[str, ...] = ()
    """The ingredient names that were looked up for rows with an amount."""
    entries: EntryReport = EntryReport()


def read_stock_file(
    data: bytes,
    kind: StockFileKind,
    shelf: Sequence[StockItem],
    stated: MappingOverrides,
    *,
    currency: str = "",
    encoding: CodePage | None = None,
    usual: str = "cp1252",
    charges_tax: bool = False,
    confirmed_rows: Collection[int] = (),
    is_imperial: bool = False,
    resolve: Callable[[str], str] | None = None,
) -> StockFile:
    """Parses delimited text or a workbook's cells. A delivery requires the bar's `currency`. Raises
    SheetError if the file is not a stock table. `resolve` returns the id of the ingredient that an
    unknown name certainly means, or ""."""
    layout = STOCKTAKE if kind == "stocktake" else DELIVERY
    units = {spelled_unit(one.unit) for item in shelf for one in item.conversions}
    table = read_stock_table(data, layout, stated, encoding, usual, units)
    if table is None or (
        len(table.mapping.columns) == 1 and not (table.header_row or stated.sheet)
    ):
        raise SheetError(1, "there is no header row; expected the columns ingredient, amount, unit")
    if table.error is not None:
        raise table.error
    if is_menu(table.mapping):
        raise TableRefused(table.header_row, str(MENU), table.mapping)
    table = msgspec.structs.replace(table, notes=(*table.currency_notes(currency), *table.notes))
    if charges_tax:
        ask_about_tax(table.mapping)
    costs = RowCosts(table, 0, currency, charges_tax)
    if is_imperial:
        shelf = [msgspec.structs.replace(item, is_imperial=True) for item in shelf]
    return _Reader(table, shelf, costs, confirmed_rows, resolve, is_imperial=is_imperial).read()


def read_stock_table(
    data: bytes,
    layout: Layout,
    stated: MappingOverrides,
    encoding: CodePage | None,
    usual: str,
    units: Collection[str] = (),
) -> MappedTable | None:
    """Like `read_table`, but refuses other kinds of file. Raises SheetError."""
    is_a_menu = is_menu_document(data) if is_json(data) else choose_parser(data) is not parse_text
    other = recognise(data) or (MENU if is_a_menu else None)
    if other is not None:
        raise SheetError(1, str(other))
    try:
        known = {*SHARES, *units}
        return read_table(data, layout, stated, encoding=encoding, usual=usual, units=known)
    except MappingError as error:
        raise SheetError(1, str(error)) from None


class Rooms:
    """Tells where each row was counted. Raises SheetError if another sheet has part of a count."""

    def __init__(self, table: MappedTable) -> None:
        self._mapping, name = table.mapping, table.sheet.name
        above = islice(table.sheet.read(), 1 if table.header_row > 1 else 0)
        self._title = " ".join(cell for row in above for cell in row.cells)
        self.heading, self._absent_level = "", 0
        self._rows, self._ledger = table.rows, table.ledger
        self._names_absent = names_undelivered if table.mapping.layout is DELIVERY else names_waste
        for other in table.unread if table.mapping.layout is STOCKTAKE else ():
            if are_rooms(name, other.name) and any(map(self._has_count, other.read())):
                message = (
                    f"sheets “{name}” and “{other.name}” have the same columns, but only one can be"
                    f" read. To add them up, move the rows of “{other.name}” to “{name}”, below a"
                    " row with only the room's name. To import only one, choose that sheet"
                )
                raise TableRefused(table.header_row, printable(message), table.mapping)

    def _has_count(self, row: Row) -> bool:
        cells = dict(enumerate(row.cells, start=1))
        return any(
            re.search("[1-9¼½¾]", cells.get(one.number, ""))
            for one in self._mapping.of("amount")
            if cells.get(one.number) != one.header
        )

    def begin(self, at: int) -> None:
        """Starts the part below the heading in row `at`. In Markdown, it belongs to a higher one.
        The file's title only counts if it says nothing but that the goods are absent."""
        self.heading = heading = " ".join(self._rows[at].cells).strip()
        level = len(heading) - len(heading.lstrip("#")) or _COLON_LEVEL * heading.endswith(":")
        if not 0 < self._absent_level < level:
            is_absent = mentions_absence(heading) if at else names_waste(heading)
            self._absent_level = level if is_absent and self._mapping.layout is not DELIVERY else 0

    def of(self, at: int) -> tuple[str, ...]:
        """Raises QuantityError if the whole file is about goods that are not in the bar."""
        if self._names_absent(self._title):
            fix = "remove that title if the goods are in the bar"
            raise QuantityError("amount", f"is listed under `{self._title.strip()[:40]}`: {fix}")
        return self.heading, *place_of(self._mapping, at)

    def skip_if_absent(self, at: int) -> bool:
        """Returns whether the row is under a heading such as `To order`, and if so lists it."""
        places = () if self._mapping.layout is DELIVERY else place_of(self._mapping, at)
        if is_absent := bool(self._absent_level) or any(
            map(self._names_absent, (self.heading, *places))
        ):
            self._ledger.leave_out((self._rows[at].number,), "not_in_stock")
        return is_absent


class _Reader:
    def __init__(
        self,
        table: MappedTable,
        shelf: Sequence[StockItem],
        costs: RowCosts,
        confirmed: Collection[int],
        resolve: Callable[[str], str] | None,
        *,
        is_imperial: bool,
    ) -> None:
        self._table, self._costs, self._confirmed = table, costs, confirmed
        self._resolve = resolve
        self._is_delivery = table.mapping.layout is DELIVERY
        self._row_amounts = RowAmounts(table, is_imperial=is_imperial)
        usable = [item for item in shelf if item.is_counted or self._is_delivery]
        self._by_name = {name_key(name): item for item in usable for name in item.aliases}
        self._by_name |= {name_key(item.name): item for item in usable}
        self._by_id = {item.id: item for item in usable}
        self._by_barcode = {read_barcode(code): item for item in usable for code in item.barcodes}
        self._lines: dict[tuple[str, bool], StockLine] = {}
        self._errors: list[ImportRowError] = []
        self._doubts: list[tuple[StockLine, Doubt]] = []
        self._names: dict[str, None] = {}
        self._notes = list(table.notes)
        self._rooms = Rooms(table)
        self._counted: dict[object, int] = {}

    def read(self) -> StockFile:
        for at, row in enumerate(() if self._table.mapping.is_blocked else self._table.rows):
            if fault := self._table.ragged(at):
                self._errors.append(ImportRowError(row.number, "", fault))
            else:
                self._read_row(at, row.number)
            if len(self._lines) > STOCKTAKE_LINES_MAX:
                most = f"a file can have at most {STOCKTAKE_LINES_MAX:,} ingredients"
                raise SheetError(row.number, most)
        if self._errors and not self._by_name:
            self._notes.append(
                "to add bottles that the bar does not have yet, use Add a list on the shelf"
            )
        lines, errors, ledger = tuple(self._lines.values()), tuple(self._errors), self._table.ledger
        for error in errors:
            ledger.leave_out((error.row,), "error")
        entries = ledger.close((line.row, *line.later_rows) for line in lines)
        entries = EntryReport() if self._table.mapping.is_blocked else entries
        notes = (*self._notes, *entries.notes())
        doubts, names = tuple(self._doubts), tuple(self._names)
        return StockFile(self._table.mapping, lines, errors, notes, doubts, names, entries)

    def _read_row(self, at: int, number: int) -> None:
        table = self._table
        name = with_brand(*(table.cell(one, at) for one in ("brand", "ingredient")))
        name = " ".join(plain_characters(name[:TEXT_LENGTH_MAX]).split())
        columns = self._row_amounts.filled(at)
        if columns and self._rooms.skip_if_absent(at):
            return
        item = self._find(name, at, has_amount=bool(columns))
        if item is None and _is_subtotal(name):
            table.ledger.leave_out((number,), "total")
            return
        if not columns:
            cells = table.rows[at].cells
            if item is None:
                self._rooms.begin(at)
            if item is None and not table.is_json and sum(map(bool, map(str.strip, cells))) == 1:
                table.ledger.heading(number)
            else:
                table.ledger.leave_out((number,), "no_amount", name)
            if any(table.cell(field, at).strip("0.,-– ") for field in ("total", "gross_total")):
                self._notes.append(f"row {number}: {name!r} has a total but no amount")
            return
        column = "ingredient"
        if item is None:
            said = (name or table.cell("barcode", at))[:NAME_LENGTH_MAX]
            verb = "stocks" if self._is_delivery else "counts"
            message = f"{said!r} is not an ingredient that this bar {verb}"
            message = message if said else "has an amount, but no ingredient"
        else:
            try:
                column, message = "amount", self._take(at, item, name, columns)
            except QuantityError as error:
                column, message = error.field, f"{item.name}: {error.field} {error}"
            except PriceError as error:
                column, message = "price", f"{item.name}: price {error}"
        if message:
            self._errors.append(ImportRowError(number, column, printable(message)))

    def _find(self, name: str, at: int, *, has_amount: bool) -> StockItem | None:
        """Finds an ingredient by name or alias, with or without a size, or else by barcode, or
        else as the same product under another name."""
        written = name
        bare = without_packing(name)
        forms = (name, bare, _DRAUGHT_CONTAINER.sub("", bare) if bare != name else bare)
        name = next((form for form in forms if name_key(form) in self._by_name), bare)
        item = self._by_name.get(name_key(name))
        if item is None:
            code = self._table.cell("barcode", at)
            if len(code) in {7, 11}:  # A spreadsheet drops a UPC's leading zero.
                code = "0" + code
            with suppress(BarcodeError, KeyError):
                return self._by_barcode[read_barcode(code)]
        if has_amount and 0 < len(name) <= NAME_LENGTH_MAX and (item or not _is_subtotal(name)):
            if not item and self._resolve and (item := self._by_id.get(self._resolve(written))):
                number = self._table.rows[at].number
                self._notes.append(printable(f"row {number}: {name!r} is read as {item.name}"))
                return item
            self._names[printable(name)] = None
        return item

    def _take(self, at: int, item: StockItem, name: str, columns: list[Column]) -> str:
        """Adds the row and returns "", or returns the question that must be confirmed first."""
        table, number = self._table, self._table.rows[at].number
        name = "" if name_key(name) == name_key(item.name) else name  # Its own name gives no size.
        if item.name[-1].isdecimal() and name.casefold().startswith(f"{item.name.casefold()} "):
            name = name[len(item.name) :]  # Nor does the 3 of `Havana Club 3 1/2 l`.
        before = name.casefold().removesuffix(f" {item.name.casefold()}")
        if is_keg_size(before) and names_keg(single_unit(item)):
            name = before  # `Pin Marsh Bitter` is a small cask, but `Firkin Gin` is a bottle.
        if self._costs.currency != "USD" and not item.is_imperial:
            cells = self._row_amounts.size_texts(at, name, single_unit(item))
            cells += [text for one in columns for text in (one.unit or one.header, one.values[at])]
            require_unit_system(item, ",".join(cell[:TEXT_LENGTH_MAX] for cell in cells))
        convert = partial(self._convert, item)
        parts, row_unit, packing = self._row_amounts.read(at, name, single_unit(item), convert)
        quantity = _sum([part.quantity for part in parts])
        if self._is_delivery and not quantity.base:
            table.ledger.leave_out((number,), "no_amount", item.name)
            return ""
        if self._is_delivery and (mark := undelivered_mark(table.mapping, at)):
            fix = "skip the row, or clear that cell if it arrived"
            raise QuantityError("amount", f"is marked `{mark[:40]}`: {fix}")
        room = self._rooms.of(at)
        cost = msgspec.structs.replace(self._costs, at=at).read(item, parts, packing)
        typed = " + ".join(f"{one.values[at]} {one.unit or row_unit}".strip() for one in columns)
        size = table.cell("size", at)
        typed = printable(f"{typed} ({size})" if size else typed)[:TEXT_LENGTH_MAX]
        line = StockLine(number, item, typed, quantity, cost.minor, tuple(parts))
        if cost.note:
            self._notes.append(f"row {number}: {item.name} {cost.note}")
        usual = item.usual.doubt(quantity.base, cost.minor, is_count=not self._is_delivery)
        sizes = tuple((part.unit, part.size) for part in parts)
        first = self._counted.setdefault((item.id, room, sizes), number)
        repeated = None if self._is_delivery or first == number else Doubt("repeated", first)
        doubt = cost.doubt or repeated or usual
        if doubt is not None and number not in self._confirmed:
            self._doubts.append((line, doubt))
            return describe_doubt(line, doubt, self._costs.currency)
        self._add(line)
        return ""

    def _convert(
        self, item: StockItem, count: Fraction, unit: str, packing: Packing
    ) -> QuantityBreakdown:
        has_no_pack = item.pack_unit is None and item.base_unit != "mpc" and packing.size is None
        if self._is_delivery and not unit and has_no_pack:
            raise QuantityError("unit", "is missing, and the ingredient has no pack size")
        return work_out(item, count, unit, packing)

    def _add(self, line: StockLine) -> None:
        """Merges an ingredient's rows into one line. Rows without a cost are merged separately, so
        that they do not lower its unit cost."""
        key = (line.item.id, line.cost_minor is None)
        if (before := self._lines.get(key)) is not None:
            cost = (before.cost_minor or 0) + (line.cost_minor or 0)
            line = StockLine(
                before.row,
                line.item,
                f"{before.typed} + {line.typed}"[:TEXT_LENGTH_MAX],
                _sum([before.quantity, line.quantity]),
                bounded_price(cost, self._costs.currency) or None,
                before.parts + line.parts,
                (*before.later_rows, line.row),
            )
        self._lines[key] = line


def _is_subtotal(name: str) -> bool:
    """Detects labels such as `Total spirits` or `Spirits total`."""
    words = name_key(name).replace(":", " ").split()
    return not TOTALS.isdisjoint(words[:1] + words[-1:])


def describe_doubt(line: StockLine, doubt: Doubt, currency: str) -> str:
    if doubt.kind == "repeated":
        return f"{line.item.name} was counted in a row above. Confirm the row to add it"
    if doubt.kind == "amount":
        reason = f"the usual amount is about {_readable(doubt.expected, line.item)}"
    else:
        paid, other = (
            format_price(one or 0, currency) for one in (line.cost_minor, doubt.expected)
        )
        source = "that much usually costs" if doubt.kind == "cost" else "the row's figures give"
        reason = f"the total is {paid}, but {source} {other}"
    return f"{line.item.name}: is {line.working(currency)} right? Check or confirm it: {reason}"


def readable_unit(base: int, item: StockItem) -> str:
    """Returns the ingredient's stock unit, or litres or kilograms for large amounts."""
    larger = {"ml": "l", "cl": "l", "g": "kg"}.get(item.unit)
    return larger if larger and base >= 1_000_000 else item.unit


def _readable(base: int, item: StockItem) -> str:
    unit = readable_unit(base, item)
    return f"{format_amount(base, unit)} {unit}"


def _sum(quantities: list[Quantity]) -> Quantity:
    """Adds the quantities. Raises QuantityError if the sum is too large."""
    if len(quantities) == 1:
        return quantities[0]
    unit = KNOWN_UNITS[quantities[0].base_unit]
    base = sum(quantity.base for quantity in quantities)
    return parse_quantity(format_amount(base, unit), unit, allows_zero=True)
