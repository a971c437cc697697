"""Normalises the rows of a mapped menu table and groups them by drink.

A table may have a row or a column per recipe line, and a row or a price column per size. This
module converts all of these shapes to `MenuRow`.
"""

import math
import re
from collections.abc import Iterator, Mapping
from itertools import islice, pairwise, zip_longest
from typing import Final

import msgspec
from msgspec.structs import replace

from bitebyte.domain.kernel.limits import (
    DESCRIPTION_LENGTH_MAX,
    MENU_FILE_LINES_MAX,
    RECIPE_LINES_MAX,
    SECTION_LENGTH_MAX,
)
from bitebyte.domain.kernel.names import fold
from bitebyte.domain.menu.menu_import import ImportProduct
from bitebyte.domain.menu.product_details import TAG_LENGTH_MAX, TAGS_MAX
from bitebyte.files.entry_ledger import Reason
from bitebyte.files.menus.details_text import DETAIL_COLUMNS
from bitebyte.files.menus.flag_columns import allergen_scope, marked_allergens
from bitebyte.files.menus.parsed_menu import names_note
from bitebyte.files.menus.recipe_columns import (
    ingredient_in_header,
    marks_ingredients,
    split_steps,
    takes_column_unit,
)
from bitebyte.files.menus.recipe_lines import is_never_stocked
from bitebyte.files.menus.table_fields import LINE_FLAGS, LISTS
from bitebyte.files.money.decimal_numbers import AmbiguousNumber
from bitebyte.files.tables.cell_kinds import PLACEHOLDERS, has_number, is_prose
from bitebyte.files.tables.column_mapping import Column
from bitebyte.files.tables.columns import CONTENTS_COLUMNS, FLAGS, NONE, means_on_sale
from bitebyte.files.tables.corrections import list_items
from bitebyte.files.tables.headers import kind_of, with_brand
from bitebyte.files.tables.mapped_table import MappedTable
from bitebyte.files.tables.sheets import SheetError
from bitebyte.files.tables.typed_cells import either_reading, without_grouping
from bitebyte.files.text.plain_text import plain_text
from bitebyte.measures.draft_line import DraftLine
from bitebyte.measures.ingredient_text import split_ingredient, split_list

_NAMES: Final = frozenset({"section", "product", "ingredient"})
_OF_A_DRINK: Final = ("section", "product", "description")
_OF_THE_FIRST_ROW: Final = frozenset({*_OF_A_DRINK, *DETAIL_COLUMNS, "servings", "menu_status"})
_DECIMAL: Final = re.compile(r"[0-9]{0,6}[.,]?[0-9]{1,6}")
_LETTER: Final = re.compile(r"[^\W\d_]")
_TOKEN: Final = re.compile(r"\([A-Z0-9]{20,}\)")
"""Matches the id that Square appends to a category name."""
_SMALL_UNIT: Final = re.compile(r"\b(?:ml|mg|g|gr|gram|milli)|毫升|克", re.IGNORECASE)
_SCALE_UNITS: Final = frozenset({"ml", "cl", "dl", "l", "oz", "g", "kg"})
_NO_PRICE: Final = PLACEHOLDERS | {""}
_NO_SIZE: Final = frozenset({"default title", "default"})


class MenuRow(msgspec.Struct):
    number: int
    cells: dict[str, str]
    """The cells by field, for the fields that the table has."""
    size: str
    prices: list[tuple[Column, str]]
    """The non-empty price cells. If there are several price columns, each belongs to a size."""
    lines: list[DraftLine]
    is_on_sale: bool | None
    """None if the row does not specify it."""
    faults: list[tuple[str, str]]
    allergen_scope: tuple[str, ...] | None = None
    """The only allergens that the row says anything about, unless it declares all."""
    notes: tuple[str, ...] = ()
    """The free text that no field takes: in a further column of notes, or in a row of its own."""

    def get(self, field: str) -> str:
        return self.cells.get(field, "")

    @property
    def is_heading(self) -> bool:
        """Whether the row has at most a section, like a heading or a web shop's extra photo row."""
        return not self.faults and not any(v for k, v in self.cells.items() if k != "section")


def read_drinks(
    table: MappedTable, notes: list[str], today: Mapping[str, ImportProduct] | None = None
) -> list[list[MenuRow]]:
    """Groups the rows by drink; the first of each should name it. Raises SheetError."""
    rows = _without_remarks(list(_Rows(table).read()), table)
    mapping, ledger = table.mapping, table.ledger
    _turn_names_into_sections(table, rows, notes)
    has_sizes = bool(mapping.of("size"))
    renamed = _tell_namesakes_apart(rows, today or {})
    notes += names_note("drinks with the same name were named after their sections", renamed)
    drinks: list[list[MenuRow]] = []
    by_name: dict[str, list[MenuRow]] = {}
    drink: list[MenuRow] = []
    section = ""
    for row in rows:
        if row.is_heading:
            _add_notes(drink, () if row.get("section") else row.notes)
            if row.get("section") and not table.is_json:
                ledger.heading(row.number)
            section = row.get("section") or section
            continue
        name = fold(row.get("product"))
        if reason := _reason_to_skip(row, drink, by_name.get(name, [])):
            ledger.leave_out((row.number,), reason)
            _keep_notes(row, reason, by_name.get(name, drink))
            section = row.get("section") or section
            continue
        if drink and (_is_stray(row, drink) or (table.is_json and _is_nameless(row))):
            drinks.append([row])
            section = row.get("section") or section
            continue
        if row.get("parent"):  # WooCommerce calls a variation `Pils - 0.5 l`.
            parent = name if name in by_name else name.rpartition(" - ")[0]
            drink, name = by_name.get(parent, drink), ""
            row.cells |= dict.fromkeys(row.cells.keys() & _OF_A_DRINK, "")
        if name and has_sizes and row.size and name in by_name:
            drink = by_name[name]
        elif not drink or (name and not _continues(row, drink[0])):
            drinks.append(drink := [])
            by_name[name] = drink
            if "section" in row.cells and not mapping.is_export:
                section = row.cells["section"] = row.get("section") or section
        drink.append(row)
    return drinks


def _keep_notes(row: MenuRow, reason: Reason, drink: list[MenuRow]) -> None:
    """A remark is about the drink above it, and a duplicate's notes are about its namesake."""
    texts = (row.get("description"), row.get("method")) if reason == "remark" else ()
    _add_notes(drink, (*row.notes, *texts))


def _add_notes(drink: list[MenuRow], notes: tuple[str, ...]) -> None:
    """Gives a drink the notes of a row that is left out."""
    for row in drink[-1:]:
        row.notes = (*row.notes, *notes)[-RECIPE_LINES_MAX:]


def _turn_names_into_sections(table: MappedTable, rows: list[MenuRow], notes: list[str]) -> None:
    """Rewrites the rows that are headings in the column of names, and adds a note on them."""
    if headings := _headings_among_names(table, rows):
        names = [row.get("product") for row in headings]
        notes += names_note("rows with only a name were read as sections", names)
        for row in rows[rows.index(headings[0]) :]:
            row.cells["section"] = ""
        for row in headings:
            row.cells = {"section": row.get("product")}


def _continues(row: MenuRow, first: MenuRow) -> bool:
    """Returns whether a named row belongs to the drink that begins in `first`. A promotion repeats
    a priced drink's name, but has no price, size or recipe."""
    is_promotion = bool(row.prices) != bool(first.prices) and not any(
        either.size or either.get("surcharge") or (either.lines and not either.prices)
        for either in (row, first)
    )
    differs = any(
        fold(row.get(field)) not in {"", fold(first.get(field))}
        for field in ("section", "description")
    )
    return fold(row.get("product")) == fold(first.get("product")) and not (is_promotion and differs)


def _is_nameless(row: MenuRow) -> bool:
    return not (row.get("product") or row.get("parent"))


def _is_stray(row: MenuRow, drink: list[MenuRow]) -> bool:
    """Detects a row without a name that cannot be part of the drink above it, because it has no
    recipe line or size and contradicts that drink. Its errors must be its own."""
    if not _is_nameless(row) or row.lines or row.size:
        return False
    if not drink or row.faults:
        return True
    is_priced = drink[0].prices or drink[-1].prices
    return any(
        cell not in {"", drink[0].get(field), drink[-1].get(field)}
        for field, cell in row.cells.items()
        if field in _OF_THE_FIRST_ROW or (field == "price" and (is_priced or not has_number(cell)))
    )


def _reason_to_skip(row: MenuRow, drink: list[MenuRow], namesake: list[MenuRow]) -> Reason | None:
    """Says what the row is if it adds nothing to the menu."""
    if row.faults:
        return None
    if row.get("product"):
        is_copy = (
            len(namesake) == 1
            and namesake is not drink
            and msgspec.structs.replace(row, number=namesake[0].number, notes=namesake[0].notes)
            == namesake[0]
        )
        return "duplicate" if is_copy else None
    if _is_stray(row, drink) and not has_number(row.get("price")) and not row.get("allergens"):
        return "remark"
    if len(row.lines) != 1 or row.lines[0].ingredient or len(drink) > RECIPE_LINES_MAX:
        return None
    amounts = [_number(line.amount) for above in drink for line in above.lines]
    is_total = len(amounts) > 1 and math.isclose(sum(amounts), _number(row.lines[0].amount) or -1)
    return "total" if is_total else None


def _number(amount: str) -> float:
    found = _DECIMAL.match(amount)
    return float(found[0].replace(",", ".")) if found else 0


def _without_remarks(rows: list[MenuRow], table: MappedTable) -> list[MenuRow]:
    """Drops sentences that stand alone in the column of sections, or of names in a price list. As
    a heading, one would rename or invalidate the section of every drink below it."""
    is_priced = any(row.prices for row in rows)
    has_headings = is_priced and not (table.mapping.is_export or table.is_json)
    fields = ({"section"}, {"product"}) if has_headings else ({"section"},)
    remarks = set[int]()
    is_below_heading = False
    for row in rows:
        is_alone = not row.prices and {key for key, cell in row.cells.items() if cell} in fields
        text = row.get("section") or row.get("product")
        if is_alone and (len(text) > SECTION_LENGTH_MAX or (is_below_heading and is_prose(text))):
            remarks.add(row.number)
            table.ledger.leave_out((row.number,), "remark")
        is_below_heading = is_alone
    return [row for row in rows if row.number not in remarks]


def _tell_namesakes_apart(rows: list[MenuRow], today: Mapping[str, ImportProduct]) -> list[str]:
    """Adds the section to a name that is priced in several sections, because a bar's names are
    unique. A drink that is already in its section keeps the name it has. Returns the new names."""
    places: dict[str, list[tuple[str, MenuRow]]] = {}
    section = ""
    for row in rows:
        section = row.get("section") or section
        if row.get("product") and section and not row.get("parent"):
            above = places.setdefault(fold(row.get("product")), [])
            is_size = above and row.size and not row.get("section")  # It may be listed apart.
            above.append((above[-1][0] if is_size else section, row))
    renamed: dict[str, None] = {}
    for plain, namesakes in places.items():
        priced = {fold(at) for at, row in namesakes if row.prices and row.is_on_sale is not False}
        home = fold(today[plain].section) if plain in today else ""
        for section, row in namesakes:
            name = f"{row.get('product')} ({section})"
            is_known = fold(name) in today and fold(name) not in places
            if fold(section) != home and (is_known or len(priced) > 1):
                row.cells["product"], renamed[name] = name, None
    return list(renamed)


def _headings_among_names(table: MappedTable, rows: list[MenuRow]) -> list[MenuRow]:
    """Finds section headings: rows with only a name, directly above another name. They count only
    if the table starts with one or each follows a blank row; otherwise they are unpriced drinks.
    If the first ones are in capitals, the others must be too."""
    if table.mapping.of("section") or table.mapping.is_export or table.is_json:
        return []
    with_formulas = {row.number for row in table.rows if any(x.error for x in row.marks.values())}
    headings = [
        row
        for row, below in pairwise(rows)
        if [field for field, cell in row.cells.items() if cell] == ["product"]
        and row.number not in with_formulas
        and fold(below.get("product")) not in {"", fold(row.get("product"))}
    ]
    first = next((row.number for row in rows if row.prices or row.lines), 0)
    if {row.get("product").isupper() for row in headings if row.number < first} == {True}:
        headings = [row for row in headings if row.get("product").isupper()]
    are_apart = {row.number for row in rows}.isdisjoint(row.number - 1 for row in headings)
    return headings if first and (are_apart or headings[:1] == rows[:1]) else []


class _Rows:
    def __init__(self, table: MappedTable) -> None:
        self._table = table
        mapping = self._mapping = table.mapping
        self._mapped = [
            one for one in mapping.columns if one.field not in {"", "allergen", *CONTENTS_COLUMNS}
        ]
        self._of = {field.name: mapping.of(field.name) for field in mapping.layout.fields}
        self._notes = [
            column
            for column in mapping.of("")
            if column.heading.meaning in {"note", "description"} and not column.is_stated
        ]
        self._components = self._names_by_code()
        self._slots = _line_columns(*(self._of[name] for name in ("ingredient", "amount", "unit")))
        self._are_marks = marks_ingredients(mapping)
        self._line_flags = {
            (column.field, column.heading.slot): column
            for name in LINE_FLAGS
            for column in self._of[name]
            if column.heading.is_numbered
        }

    def read(self) -> Iterator[MenuRow]:
        count = 0
        for at, row in enumerate(self._table.rows):
            faults = [("", ragged)] if (ragged := self._table.ragged(at)) else []
            cells: dict[str, str] = {}
            for column in self._mapped:
                if column.field != "product" and not self._table.has_cell(column, at):
                    continue
                before, text = cells.get(column.field), self._text(column, at)
                if column.field in LISTS and before and text:
                    cells[column.field] = f"{before}; {text}"
                elif (column.field, column.heading.slot) not in self._line_flags:
                    cells[column.field] = before or text
                if column.field in _NAMES and row.marks_at(column.number - 1).is_date:
                    faults.append((column.field, _DATE))
            scope = None
            if flags := [one for one in self._of["allergen"] if one.values[at].strip()]:
                listed = list_items(cells.get("allergens", ""))
                scope = None if listed else allergen_scope(flags)
                listed += marked_allergens(flags, at)
                cells["allergens"] = "; ".join(dict.fromkeys(listed)) or NONE
            if cells.get("brand") and not self._of["ingredient"]:
                cells["product"] = with_brand(cells["brand"], cells["product"])
            prices = [(one, one.values[at]) for one in self._of["price"]]
            prices = [price for price in prices if price[1].casefold() not in _NO_PRICE]
            lines = list(self._lines(at, cells, faults))
            count += max(len(lines), len(prices))
            if count > MENU_FILE_LINES_MAX:
                raise SheetError(
                    row.number,
                    f"the file has more than {MENU_FILE_LINES_MAX} recipe lines or sizes",
                )
            is_on_sale = self._is_on_sale(at, faults)
            notes = tuple(filter(None, (column.values[at] for column in self._notes)))
            yield MenuRow(
                row.number, cells, self._size(at), prices, lines, is_on_sale, faults, scope, notes
            )

    def _text(self, column: Column, at: int) -> str:
        value = column.values[at]
        if column.field == "tags" and len(value) > TAG_LENGTH_MAX and ";" not in value:
            value = value.replace(",", ";")
        if not self._mapping.is_export:
            return value
        if column.field == "description":
            return plain_text(value, DESCRIPTION_LENGTH_MAX)
        if column.field == "tags":
            tags = (plain_text(tag, TAG_LENGTH_MAX) for tag in re.split("[,;]", value))
            return "; ".join(list(dict.fromkeys(filter(None, tags)))[:TAGS_MAX])
        if column.field == "section":  # `Drinks > Beer, Specials`
            first = value.split(", ")[0] if column.heading.meaning == "sections" else value
            return _TOKEN.sub("", first.rpartition(">")[2]).strip()
        return value

    def _size(self, at: int) -> str:
        units = [one.values[at] for one in self._of["unit"] if not self._of["ingredient"]]
        return " / ".join(
            value if _LETTER.search(value) else f"{value} {one.unit or ''.join(units)}".strip()
            for one in self._of["size"]
            if (value := re.sub(r"[\t\r\n]+", " ", one.values[at]))
            and value.casefold() not in _NO_SIZE
        )

    def _is_on_sale(self, at: int, faults: list[tuple[str, str]]) -> bool | None:
        """An item is on sale if it is not archived and each flag is set for some location."""
        kinds: dict[tuple[str, ...], bool] = {}
        for column in (*self._of["archived"], *self._of["available"]):
            is_on = means_on_sale(column.field, column.values[at])
            if is_on is None:
                faults.append((column.field, f"must be `yes`, `no` or empty in {column.quoted}"))
            elif column.values[at]:
                name = (column.field, *(column.heading.name or (column.header,)))
                kinds[name] = kinds.get(name, False) or is_on
        return all(kinds.values()) if kinds else None

    def _names_by_code(self) -> dict[str, str] | None:
        """Maps SKUs to names, because Loyverse lists a composite item's parts by SKU."""
        if all(one.heading.meaning != "component code" for one in self._of["ingredient"]):
            return None
        names: dict[str, str] = {}
        name = ""
        for codes in self._mapping.free("sku")[:1]:
            for products in self._of["product"]:
                for at, code in enumerate(codes.values):
                    name = products.values[at] or name
                    names[code] = f"{name} {self._size(at)}".strip()
        return names

    def _lines(
        self, at: int, cells: dict[str, str], faults: list[tuple[str, str]]
    ) -> Iterator[DraftLine]:
        if self._of["amount"]:
            yield from self._measured_lines(at, cells, faults)
        else:
            for column in self._of["ingredient"]:
                listed, steps = split_steps(column, column.values[at])
                if steps:
                    cells["method"] = "\n".join((*steps, cells.get("method", ""))).strip()
                yield from _listed_lines(listed, column.unit)

    def _measured_lines(
        self, at: int, cells: dict[str, str], faults: list[tuple[str, str]]
    ) -> Iterator[DraftLine]:
        """Reads the row's recipe lines in a table that has columns for amounts."""
        ingredients, units = self._of["ingredient"], self._of["unit"]
        shared = units[0] if len(units) == 1 and not units[0].heading.is_numbered else None
        for of_name, of_amount, of_unit in self._slots:
            name, amount = (one.values[at] if one else "" for one in (of_name, of_amount))
            if name.casefold() in PLACEHOLDERS and not has_number(amount):
                continue
            if of_name and not of_amount and not of_unit and not of_name.heading.is_numbered:
                yield from _listed_lines(name, of_name.unit)
                continue
            if of_amount and not units and (paired := _paired_lines(name, amount, of_amount.unit)):
                yield from paired
                continue
            brand = (cells.get("brand", ""), name) if name and len(ingredients) == 1 else ("", "")
            if brand[1]:
                name = with_brand(*brand)
            if not ingredients and of_amount is not None:
                name = ingredient_in_header(of_amount) or of_amount.header
                if not amount.strip("0.,-") or FLAGS.get(amount.casefold()) is False:
                    continue
                amount = "" if self._are_marks else amount
            unit = one.values[at] if (one := of_unit or shared) else ""
            if not (name or amount or (len(ingredients) == 1 and (unit or cells.get("optional")))):
                continue
            if self._components is not None:
                if name not in self._components:
                    faults.append(("ingredient", "is the SKU of no item in the file"))
                    continue
                name = self._components[name]
                unit = unit or (of_amount and of_amount.unit) or "piece"
            if (measure := self._measure(of_amount, amount, unit, faults)) is None:
                continue
            amount, unit = measure
            slot = None if of_name is None else of_name.heading.slot
            optional, garnish = (self._flag(field, slot, at, faults) for field in LINE_FLAGS)
            yield DraftLine(name, amount, unit, bool(optional), garnish, brand=brand)

    def _measure(
        self, column: Column | None, amount: str, unit: str, faults: list[tuple[str, str]]
    ) -> tuple[str, str] | None:
        """Returns a line's amount and unit, which may come from the amount's `column`. Returns None
        after adding a fault."""
        if column is None:
            return amount, unit
        if amount and not unit and not _LETTER.search(amount):
            unit = column.unit
        elif not _LETTER.search(amount) and _contradict(unit, column.unit):
            clash = f"is `{unit[:20]}` in the row, but {column.unit} in {column.quoted}"
            faults.append(("unit", clash))
            return None
        try:
            return self._amount(column, amount, unit), unit
        except AmbiguousNumber as either:
            self._mapping.ask_decimal_sign(column, amount)
            faults.append(("amount", either_reading(either)))
            return None

    def _flag(
        self, field: str, slot: int | None, at: int, faults: list[tuple[str, str]]
    ) -> bool | None:
        """Reads a flag of a numbered line. Returns None if the line has no such column."""
        column = self._line_flags.get((field, slot))
        flag = None if column is None else FLAGS.get(column.values[at].casefold())
        if column is not None and flag is None:
            faults.append((field, f"must be `yes`, `no` or empty in {column.quoted}"))
        return flag

    def _amount(self, column: Column, amount: str, unit: str) -> str:
        """Removes thousands separators. No recipe takes thousands of ounces or litres, so `1.125
        oz` is ambiguous only in a file that uses decimal commas. Raises AmbiguousNumber."""
        sign = self._table.decimal_sign(column)
        if self._table.stated.decimal is not None or _SMALL_UNIT.search(f"{amount} {unit}"):
            return without_grouping(amount, sign)
        try:
            return without_grouping(amount)
        except AmbiguousNumber:
            own = "." if "." in amount else ","
            if sign not in {"", own}:
                raise
            return without_grouping(amount, own)


_DATE: Final = (
    "was converted to a date by the spreadsheet: format the cell as text and type the name again"
)


def _line_columns(*fields: list[Column]) -> list[tuple[Column | None, ...]]:
    """Groups the columns of each recipe line: by their numbers if all have one, else by order."""
    by_slot = [{one.heading.slot: one for one in columns} for columns in fields]
    slots = {slot for columns in by_slot for slot in columns if slot is not None}
    if any(None in one for one in by_slot[:2]) or list(map(len, by_slot)) != list(map(len, fields)):
        names, amounts, units = fields
        after = {column.number - 1: column for column in amounts}
        if (
            len(names) > len(amounts)
            and not units
            and after.keys() <= {one.number for one in names}
        ):
            return [(name, after.get(name.number), None) for name in names]
        return list(zip_longest(*fields))
    return [
        tuple(columns.get(slot) or columns.get(None) for columns in by_slot)
        for slot in sorted(slots)
    ]


def _paired_lines(names: str, amounts: str, unit: str) -> list[DraftLine]:
    """Pairs a list of ingredients with an equally long list of amounts, or returns []."""
    listed = list(islice(split_list(amounts), RECIPE_LINES_MAX + 1))
    if len(listed) < 2 and not amounts.startswith("["):
        return []
    named = list(islice(split_list(names), RECIPE_LINES_MAX + 1))
    return [
        DraftLine(
            name.strip(), amount.strip(), "" if _LETTER.search(amount) else unit, is_garnish=None
        )
        for name, amount in zip(named, listed, strict=False)
        if len(named) == len(listed)
    ]


def _listed_lines(cell: str, unit: str) -> Iterator[DraftLine]:
    """Splits a cell that lists several lines: `50 ml gin, 20 ml lime juice`."""
    for text in islice(split_list(cell), RECIPE_LINES_MAX + 1):
        found = split_ingredient(text)
        if found.amount or not (
            is_never_stocked(found.ingredient) or text.strip().casefold() in PLACEHOLDERS
        ):
            own = unit if unit and takes_column_unit(text, found.amount, found.ingredient) else ""
            yield replace(found, unit=own, is_garnish=None, text=text)


def _contradict(unit: str, other: str) -> bool:
    """Returns whether two volume or weight units conflict. A dash in a `cl` column does not."""
    return len({kind_of(unit), kind_of(other)} & _SCALE_UNITS) == 2
