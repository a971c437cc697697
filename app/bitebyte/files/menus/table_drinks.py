"""Reads each drink's rows in a menu table as a draft."""

import re
from collections.abc import Iterator
from typing import Final

from msgspec.structs import replace

from bitebyte.domain.kernel.limits import DESCRIPTION_LENGTH_MAX, PRICE_MINOR_MAX, SUBSTITUTES_MAX
from bitebyte.domain.kernel.names import fold
from bitebyte.domain.menu.menu_import import UNPRICED
from bitebyte.domain.menu.product_details import DetailsChange
from bitebyte.files.menus.catalogue import STATUS
from bitebyte.files.menus.details_text import DETAIL_COLUMNS, read_cells
from bitebyte.files.menus.draft_drink import DraftDrink, left_out, take_draft
from bitebyte.files.menus.external_recipes import report_second_ingredient
from bitebyte.files.menus.json_normalisation import SECTION_WITHOUT_A_NAME
from bitebyte.files.menus.menu_builder import MenuBuilder
from bitebyte.files.menus.price_columns import OPEN_PRICES, named_prices, split_prices
from bitebyte.files.menus.remarks import remarks_in
from bitebyte.files.menus.sizes import GROUP, DraftSizes, Size
from bitebyte.files.menus.table_rows import MenuRow
from bitebyte.files.money.decimal_numbers import AmbiguousNumber
from bitebyte.files.money.prices import PriceError
from bitebyte.files.tables.column_mapping import Column
from bitebyte.files.tables.columns import FLAGS
from bitebyte.files.tables.headers import kind_of, words_of
from bitebyte.files.tables.mapped_table import MappedTable
from bitebyte.files.tables.typed_cells import read_money, without_grouping
from bitebyte.files.text.lenient_json import Unreadable, load_json
from bitebyte.files.text.plain_text import plain_text
from bitebyte.measures.characters import plain_characters
from bitebyte.measures.draft_line import DraftLine

SECTION: Final = "Drinks"
"""The section for new products when the file has no sections."""

_SPLIT: Final = re.compile(r"(?<!\\);")
_PIECES: Final = frozenset({"", "piece", "bottle", "can"})
_CONTINUED: Final = {"method": "\n", "garnish_text": ", "}
"""The texts that may go on beside a recipe's further lines, and what joins their parts."""
_COUNT: Final = re.compile(r"(-?)([0-9]{1,9})(?:[.,]0+)?")


class DrinkReader:
    def __init__(self, reader: MenuBuilder, table: MappedTable, currency: str) -> None:
        self._reader = reader
        self._mapping = mapping = table.mapping
        self._currency = currency
        self._new_section = SECTION_WITHOUT_A_NAME if table.is_json else SECTION
        self._sign = table.decimal_sign
        self._has_recipes = bool(mapping.of("ingredient") or mapping.of("amount"))
        self._surcharges = mapping.of("surcharge")
        sizes = [one for one in mapping.of("size") if one.heading.meaning == "size"]
        self._group = sizes[0].header.partition("(")[0].strip() if sizes else GROUP

    def read(self, rows: list[MenuRow]) -> None:
        """Parses one drink's rows, and records the product or its errors."""
        reader, first = self._reader, rows[0]
        title = first.get("product")
        named_sizes = [row.size for row in rows]
        rows = self._on_sale(title, rows)
        if not rows:
            return
        reader.row, numbers = first.number, [row.number for row in rows]
        if not title:
            reader.begin_product(rows=numbers)
            for row in rows:
                reader.fault("product", _NAMELESS, row=row.number)
            return
        reader.begin_product(title, numbers)
        details = self._details(rows)
        choices = _read_choices(reader, first.get("choices"))
        sizes = self._sizes(first, rows)
        reader.row = first.number
        servings = reader.servings("servings", first.get("servings"))
        sized = {number for size in sizes for number in size.line_rows}
        lines = [x for row in rows if row.number in sized for x in self._lines(row, servings)]
        reader.row = first.number
        is_export, description = self._mapping.is_export, first.get("description")
        notes = (plain_text(note, DESCRIPTION_LENGTH_MAX) for row in rows for note in row.notes)
        drink = DraftDrink(
            name=title,
            section=first.get("section") or self._new_section,
            description=description,
            lines=lines,
            left_out=left_out(
                section=not first.get("section"),
                description=not description and (is_export or "description" not in first.cells),
                lines=is_export or not self._has_recipes,
            ),
            details=details,
            remarks=list(remarks_in("\n".join(notes))),
            choices=choices,
            sizes=DraftSizes(first.get("size_name") or self._group, sizes, named_sizes),
            status=first.get(STATUS),
        )
        take_draft(reader, drink, self._currency)

    def _on_sale(self, title: str, rows: list[MenuRow]) -> list[MenuRow]:
        """Filters out rows that are off sale. A row with no status inherits the previous row's, and
        sizes are off sale if their parent row is."""
        is_parent_off = rows[0].is_on_sale is False and not rows[0].prices
        kept: list[MenuRow] = []
        is_on_sale = True
        for row in rows:
            if row.is_on_sale is not None:
                is_on_sale = row.is_on_sale
            elif row.get("product") and row.size:
                is_on_sale = True
            if is_on_sale and not is_parent_off:
                kept.append(row)
        if not kept:
            self._reader.off_sale(title, [row.number for row in rows])
        elif len(kept) < len(rows):
            numbers = {row.number for row in kept}
            for row in (row for row in rows if row.number not in numbers):
                self._reader.ledger.leave_out((row.number,), "off_sale", f"{title} {row.size}")
        return kept

    def _details(self, rows: list[MenuRow]) -> DetailsChange | None:
        cells = {name: rows[0].cells[name] for name in DETAIL_COLUMNS if name in rows[0].cells}
        for name in cells.keys() & _CONTINUED:
            cells[name] = _CONTINUED[name].join(
                dict.fromkeys(row.get(name) for row in rows if row.get(name))
            )
        with self._reader.reporting():
            return read_cells(cells, rows[0].allergen_scope)
        return None

    def _sizes(self, first: MenuRow, rows: list[MenuRow]) -> list[Size]:
        """Returns the drink's priced sizes, of which there is at least one."""
        reader = self._reader
        sizes: dict[str, Size] = {}
        size: Size | None = None
        for row in rows:
            reader.row = row.number
            for field, message in row.faults:
                reader.fault(field, message)
            if row is not first:
                self._check_repeated(row, first)
            is_parent = row is first and len(rows) > 1 and not row.prices and not row.lines
            lists_sizes = not row.size or re.search(r"[,;|](?![0-9])", row.size) or self._surcharges
            is_parent = is_parent and (lists_sizes or rows[1].get("parent"))
            if is_parent and rows[1].size and rows[1].prices:
                continue
            if self._surcharges and row is first and len(rows) > 1 and not rows[1].prices:
                continue  # Wix lists the item's base price above its variants.
            columns = list(_sized_prices(row))
            for label, column, cell in columns:
                self._price(
                    sizes.setdefault(fold(label), Size(label, row.number)), row, column, cell
                )
            if columns:
                size = size or next(iter(sizes.values()))
            elif size is None or row.size:
                size = sizes.setdefault(fold(row.size), Size(row.size, row.number))
            for column, cell in () if columns else row.prices:
                self._price(size, row, column, cell)
            if self._surcharges and not size.price and first.prices:
                self._add_surcharge(size, row, first)
            if row.get("stock") and not size.has_stock:
                size.has_stock, size.pieces = True, self._pieces(row.get("stock"))
            size.line_rows.append(row.number)
        return self._priced(first.get("product"), list(sizes.values()))

    def _price(self, size: Size, row: MenuRow, column: Column, cell: str) -> None:
        if size.price:
            if cell != size.price:
                self._reader.fault("price", f"{_same_as(size.row)}. {_SIZES_HINT}")
            return
        size.price = cell
        if words_of(cell) in OPEN_PRICES:
            size.price = ""
            return
        unit = (
            f"{column.unit} {row.get('currency')}".strip() if _takes(column, row) else column.unit
        )
        try:
            size.price_minor = read_money(cell, unit, self._currency, self._sign(column))
        except PriceError as error:
            self._reader.fault("price", str(error))
            if "could be" in str(error):
                self._mapping.ask_decimal_sign(column, cell)

    def _add_surcharge(self, size: Size, row: MenuRow, first: MenuRow) -> None:
        extra = Size("", row.number)
        cell = row.get("surcharge") or "0"
        self._price(size, first, *first.prices[0])
        self._price(extra, row, self._surcharges[0], cell.lstrip("+-"))
        if size.price_minor is not None and extra.price_minor is not None:
            size.price_minor += -extra.price_minor if cell.startswith("-") else extra.price_minor
            if not 0 <= size.price_minor <= PRICE_MINOR_MAX:
                size.price_minor = None
                self._reader.fault("surcharge", "must leave a valid price")

    def _priced(self, title: str, sizes: list[Size]) -> list[Size]:
        """Leaves out the sizes that lack a price, unless all do."""
        priced = [size for size in sizes if size.price]
        for size in (one for one in sizes if not one.price):
            if not priced:
                # Do not copy the current price: that would put a hidden drink back on sale.
                size.price_minor = UNPRICED
            elif self._has_recipes:  # The other sizes may rely on its recipe.
                self._reader.row = size.row
                with self._reader.reporting("price"):
                    read_money("", "", self._currency, "")
            else:
                name = f"{title} {size.name}".strip()
                self._reader.remark("sizes without a price were left out", name)
        return sizes if self._has_recipes else priced or sizes

    def _check_repeated(self, row: MenuRow, first: MenuRow) -> None:
        """Checks that product cells in a later row are empty or repeat the first row."""
        for field in ("section", "description", "servings", STATUS, *DETAIL_COLUMNS):
            may_differ = field in _CONTINUED and row.lines and not row.get("product")
            if fold(row.get(field)) not in {"", fold(first.get(field))} and not may_differ:
                self._reader.fault(field, _same_as(first.number))

    def _lines(self, row: MenuRow, servings: int) -> list[DraftLine]:
        if not row.lines:
            return []
        reader = self._reader
        reader.row = row.number
        flags = {name: FLAGS.get(row.get(name).casefold()) for name in ("optional", "garnish")}
        for name, flag in flags.items():
            if flag is None:
                reader.fault(name, "must be `yes`, `no` or empty")
        substitutes = kind = None
        if "ingredient_kind" in row.cells and len(row.lines) == 1:
            kind = reader.kind("ingredient_kind", row.get("ingredient_kind"))
        if "substitutes" in row.cells:
            names = _SPLIT.split(row.get("substitutes"))
            substitutes = [name.replace("\\;", ";") for name in names if name.strip()]
            if len(substitutes) > SUBSTITUTES_MAX:
                reader.fault(
                    "substitutes", f"must be at most {SUBSTITUTES_MAX}, split by semicolons"
                )
                substitutes = []
        for line in (one for one in row.lines if one.text):
            report_second_ingredient(reader, line.text)
        return [
            replace(
                line,
                is_optional=line.is_optional or bool(flags["optional"]),
                is_garnish=flags["garnish"] if "garnish" in row.cells else line.is_garnish,
                substitutes=None if substitutes is None else tuple(substitutes),
                kind=kind,
                servings=servings,
                written=row.cells.get("ingredient_as_written") if len(row.lines) == 1 else None,
                row=row.number,
            )
            for line in row.lines
        ]

    def _pieces(self, cell: str) -> int | None:
        """Reads a stock level. Returns None unless it is a whole number of pieces."""
        (column, *_) = self._mapping.of("stock")
        try:
            count = _COUNT.fullmatch(without_grouping(plain_characters(cell), self._sign(column)))
        except AmbiguousNumber:
            self._mapping.ask_decimal_sign(column, cell)
            return None
        if count is None or kind_of(column.unit) not in _PIECES:
            return None
        return 0 if count[1] else int(count[2])


_NAMELESS: Final = "must not be empty in the first row of a product"
_SIZES_HINT: Final = "If these rows are sizes, map the column that tells them apart to `size`"


def _sized_prices(row: MenuRow) -> Iterator[tuple[str, Column, str]]:
    """Yields the size, column and text of each price that is for one size. The sizes in `8/30` are
    named by a size cell or header such as `Glass/Bottle`, or else numbered."""
    for column, cell in row.prices:
        if named := named_prices(cell):
            yield from ((f"{row.size} {name}".strip(), column, price) for name, price in named)
            continue
        if not column.size:
            continue
        prices = split_prices(cell)
        if len(prices) == 1:
            yield f"{row.size} {column.size}".strip(), column, cell
            continue
        prefix = column.size if len(row.prices) > 1 else row.size or GROUP
        numbered = [f"{prefix} {number + 1}" for number in range(len(prices))]
        listed = (text.split("/") for text in (row.size, column.size))
        names = next((names for names in listed if len(names) == len(prices)), numbered)
        yield from (
            (name.strip(), column, price) for name, price in zip(names, prices, strict=True)
        )


def _same_as(row: int) -> str:
    return f"must be empty or the same as in row {row}, where the product began"


def _takes(column: Column, row: MenuRow) -> bool:
    """Returns whether the row's currency applies, which it does unless the header names one."""
    return bool(row.get("currency")) and column.unit in {"", "cents", "minor", "thousands"}


def _read_choices(reader: MenuBuilder, cell: str) -> object:
    """Parses a `choices` cell that holds a JSON list. Any other text is ignored with a note."""
    if cell.startswith("["):
        try:
            return load_json(cell)
        except Unreadable as error:
            reader.fault("choices", str(error))
    elif cell:
        reader.overlook("choices")
    return None
