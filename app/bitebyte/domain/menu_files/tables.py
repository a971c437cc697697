"""Menus as tables: CSV (RFC 4180) and all that `sheets` reads; one row for each recipe line.

    section,product,description,price,ingredient,amount,unit,optional

Only `product` and `price` must be there; what has no column stays as it is on the menu. Columns
for details, garnish and substitutes may follow (`details_text`), and all may be called as people
call them (`menu_columns`). The first four columns may stay empty (or repeat) after the first row of
a product; a product without a recipe has one row without an ingredient. A section holds until the
next one. `amount` and `unit` may hold a measure as recipe collections spell it, in either of the
two or across both (`measures`).

Cells are escaped for spreadsheets (`spreadsheet`).
"""

import csv
import io
import json
import re
from collections.abc import Iterable, Mapping
from typing import Final

import msgspec

from bitebyte.domain.goods.ingredient import Ingredient
from bitebyte.domain.kernel.limits import MENU_FILE_BYTES_MAX, MENU_FILE_ROWS_MAX, SUBSTITUTES_MAX
from bitebyte.domain.kernel.names import fold
from bitebyte.domain.measures.units import QuantityError, find_unit
from bitebyte.domain.menu.choices import NO_CHOICES, BarChoices, Groups, with_ingredients
from bitebyte.domain.menu.layout import menu_sections
from bitebyte.domain.menu.product import Product
from bitebyte.domain.menu.product_details import DetailsChange
from bitebyte.domain.menu_files.choices_text import write_choices
from bitebyte.domain.menu_files.columns import COLUMNS, FLAGS, MENU, MORE_COLUMNS, TOTALS
from bitebyte.domain.menu_files.details_text import (
    DETAIL_COLUMNS,
    DetailsError,
    read_cells,
    write_cells,
)
from bitebyte.domain.menu_files.file_kinds import STOCKTAKE
from bitebyte.domain.menu_files.json_text import Unreadable, load_json
from bitebyte.domain.menu_files.lines import PendingLine, ReadOptions
from bitebyte.domain.menu_files.reader import MIB, MenuReader, ParsedMenu
from bitebyte.domain.menu_files.sheet_text import read_text
from bitebyte.domain.menu_files.sheet_workbook import holds_cells
from bitebyte.domain.menu_files.sheet_workbook import read_cells as read_workbook_cells
from bitebyte.domain.menu_files.sheets import Row as SheetRow
from bitebyte.domain.menu_files.sheets import SheetError, Table, find_table
from bitebyte.domain.menu_files.spreadsheet import escape_cell, unescape_cell
from bitebyte.domain.menu_files.stocktake_columns import is_stocktake
from bitebyte.domain.menu_files.upload import ImportProduct
from bitebyte.domain.money.currencies import PriceError, format_price, names_currency, read_price
from bitebyte.domain.money.typed_numbers import decimal_sign_of, without_exponent
from bitebyte.domain.people.bar import Bar

SECTION: Final = "Drinks"
"""Of new products in a file that has no sections."""

_BLANK: Final = {str(column): "" for column in COLUMNS}
_OF_RECIPE: Final = ("ingredient", "amount", "unit", "optional")
_NAMES: Final = frozenset({"section", "product", "ingredient"})
_SHARE: Final = re.compile(r"0\.[0-9]+")
_OR: Final = " or "
_POINT_OF_THOUSANDS: Final = re.compile(r"(?<=^[1-9])\.(?=[0-9]{3}$)")
_SPLIT: Final = re.compile(r"(?<!\\);")

Row = dict[str, str]

NO_OPTIONS: Final = ReadOptions()


class _OpenProduct(msgspec.Struct, gc=False):
    """The product whose recipe lines are being read; unusable parts are None."""

    row: int
    section: str | None
    name: str | None
    description: str | None
    price_minor: int | None
    cells: Row
    lines: list[PendingLine]
    details: DetailsChange | None


class _Context(msgspec.Struct, frozen=True):
    """What holds for the whole file."""

    currency: str
    decimal_sign: str
    columns: frozenset[str]
    today: Mapping[str, ImportProduct]


def parse_csv(data: bytes, *, currency: str, options: ReadOptions = NO_OPTIONS) -> ParsedMenu:
    """Reads a whole table, at most 2 MiB and 5,000 rows; prices are of `currency`.

    Never raises for what is in the file: every fault is in `errors`, with its row (counted from 1
    with blank ones, as spreadsheets count) and column.
    """
    reader = MenuReader(options)
    table = _find_table(reader, data, options)
    if table is None:
        return reader.finish()
    rows = _read_rows(reader, table)
    context = _Context(
        currency,
        decimal_sign_of(cells["price"] for _, cells in rows),
        table.header.found,
        options.products,
    )
    section = ""
    product: _OpenProduct | None = None
    for sheet_row, row in rows:
        reader.row = sheet_row.number
        if row["section"].strip() and not any(
            row[name].strip() for name in row if name != "section"
        ):
            section = row["section"]  # a heading across the table
            continue
        if _starts_product(row, product):
            _close(reader, product)
            section = row["section"] = row["section"].strip() or section
            product = _open(reader, row, context)
        elif product is None:
            reader.fault("product", "must not be empty in the first row of a product")
            continue
        else:
            _check_repeated(reader, row, product)
        _check_row(reader, sheet_row, table.header.columns)
        line = _recipe_line(reader, row)
        if line is not None:
            product.lines.append(line)
    _close(reader, product)
    return reader.finish()


def _find_table(reader: MenuReader, data: bytes, options: ReadOptions) -> Table | None:
    """The table in the file; None if there is none, which is noted."""
    if len(data) > MENU_FILE_BYTES_MAX and not holds_cells(data):
        reader.fault("", f"the file is larger than {MENU_FILE_BYTES_MAX // MIB} MiB")
        return None
    try:
        sheets = (
            read_workbook_cells(data)
            if holds_cells(data)
            else read_text(data, encoding=options.encoding, usual=options.code_page)
        )
        table = find_table(sheets, MENU)
    except SheetError as error:
        reader.fault("", str(error), row=error.row)
        return None
    if table is None:
        is_empty = not data.strip(b"\xef\xbb\xbf\xff\xfe \t\r\n\0")
        reader.fault("", "the file is empty" if is_empty else _no_header())
        return None
    header = table.header
    reader.row = reader.header_row = header.row
    missing = MENU.needed - header.found
    if missing and is_stocktake(header.titles):
        reader.fault("", str(STOCKTAKE))
        return None
    if len(header.found & {"ingredient", "amount"}) == 1:
        missing |= {"ingredient", "amount"} - header.found
    for name in sorted(missing):
        reader.fault(name, "the column is missing")
    for name in header.repeated:
        reader.fault(name, "the column is there more than once")
    if missing or header.repeated:
        return None
    reader.notes.extend(table.notes)
    return table


def _no_header() -> str:
    return f"there is no header row; expected the columns {', '.join(COLUMNS)}"


def _read_rows(reader: MenuReader, table: Table) -> list[tuple[SheetRow, Row]]:
    """The rows below the header by column name, as far as the file can be read."""
    header = table.header
    unit = _unit_of(header.remarks.get("amount", ""))
    sign = header.remarks.get("price", "")
    sign = sign if names_currency(sign) else ""
    rows: list[tuple[SheetRow, Row]] = []
    try:
        for row in table.rows():
            reader.row = row.number
            if len(rows) == MENU_FILE_ROWS_MAX:
                reader.fault_of_file(f"the file has more than {MENU_FILE_ROWS_MAX} rows")
                break
            cells = _BLANK | {
                name: unescape_cell(cell)
                for name, cell in zip(header.columns, row.cells, strict=False)
                if name
            }
            if unit and cells["amount"].strip() and not cells["unit"].strip():
                cells["unit"] = unit
            if sign and cells["price"].strip() and cells["price"].strip()[-1].isdecimal():
                cells["price"] += f" {sign}"
            cells["amount"] = without_exponent(cells["amount"])
            rows.append((row, cells))
    except SheetError as error:
        reader.row = error.row
        reader.fault_of_file(str(error))
    if len(rows) > 1 and _adds_up(rows[-1][1]):
        reader.notes.append(f"row {rows.pop()[0].number} is a total, not a drink")
    if table.sheet.name:
        _read_shares([cells for _, cells in rows if cells.get("abv", "").strip(" 0")])
    if decimal_sign_of(cells["amount"] for _, cells in rows) == ",":
        for _, cells in rows:
            cells["amount"] = _POINT_OF_THOUSANDS.sub("", cells["amount"])
    return rows


def _adds_up(cells: Row) -> bool:
    first = next((cell for cell in cells.values() if cell.strip()), "")
    return fold(first).strip(" :") in TOTALS and not cells["ingredient"].strip()


def _read_shares(rows: list[Row]) -> None:
    """A workbook keeps 24 % as 0.24, and does not tell it from 0.24 %. Where every drink has less
    than 1, parts of a hundred are meant; that 0.4 alone is 40 % is not certain, so it is asked."""
    if not all(_SHARE.fullmatch(row["abv"]) for row in rows):
        return
    is_certain = any(len(row["abv"].rstrip("0")) > len("0.4") for row in rows)
    for row in rows:
        decimals = row["abv"].removeprefix("0.").ljust(3, "0")
        percent = f"{int(decimals[:2])}.{decimals[2:]}".rstrip("0").rstrip(".")
        row["abv"] = percent if is_certain else f"{row['abv']}{_OR}{percent}"


def _check_row(reader: MenuReader, row: SheetRow, columns: tuple[str, ...]) -> None:
    if any(cell.strip() for cell in row.cells[len(columns) :]):
        reader.fault("", f"the row has more cells than the {len(columns)} of the header")
    for column in row.dates:
        if columns[column : column + 1] and columns[column] in _NAMES:
            reader.fault(
                columns[column],
                "was converted to a date by the spreadsheet: format the cell as text and type "
                "the name again",
            )


def _unit_of(remark: str) -> str:
    try:
        return find_unit(remark).code if remark else ""
    except QuantityError:
        return ""


def _starts_product(row: Row, product: _OpenProduct | None) -> bool:
    name = row["product"]
    if not name.strip():
        return False
    return product is None or fold(name) != fold(product.cells["product"])


def _open(reader: MenuReader, row: Row, context: _Context) -> _OpenProduct:
    reader.begin_product(row["product"])
    today = context.today.get(fold(row["product"]))
    if "section" not in context.columns:
        row["section"] = SECTION if today is None else today.section
    if "description" not in context.columns and today is not None:
        row["description"] = today.description
    price_minor = None
    try:
        price_minor = read_price(row["price"], context.currency, decimal_sign=context.decimal_sign)
    except PriceError as error:
        reader.fault("price", str(error))
    details = None
    if _OR in row.get("abv", ""):
        reader.fault(
            "abv", f"could be {row['abv']} percent: format the column as text and write it"
        )
        row["abv"] = ""
    try:
        details = read_cells({name: row[name] for name in DETAIL_COLUMNS if name in row})
    except DetailsError as error:
        reader.fault(error.field, str(error))
    _read_choices(reader, row.get("choices", "").strip(), context.currency)
    return _OpenProduct(
        row=reader.row,
        section=reader.section("section", row["section"]),
        name=reader.product_name("product", row["product"]),
        description=reader.description("description", row["description"]),
        price_minor=price_minor,
        cells=row,
        lines=[]
        if today is None or "ingredient" in context.columns
        else _lines_of_today(reader, today),
        details=details,
    )


def _read_choices(reader: MenuReader, cell: str, currency: str) -> None:
    """A list as JSON has it. Other words under that heading are somebody's own remarks."""
    if cell.startswith("["):
        try:
            reader.choices(load_json(cell), currency)
        except Unreadable as error:
            reader.fault("choices", str(error))
    elif cell:
        reader.overlook("choices")


def _lines_of_today(reader: MenuReader, today: ImportProduct) -> list[PendingLine]:
    """A price list leaves recipes as they are."""
    return [
        reader.recipe_line(
            line.ingredient,
            line.amount,
            line.unit,
            is_optional=line.is_optional,
            is_garnish=line.is_garnish,
            substitutes=line.substitutes,
        )
        for line in today.lines
    ]


def _check_repeated(reader: MenuReader, row: Row, product: _OpenProduct) -> None:
    """Product columns below the first row are empty or say the same again."""
    for column in ("section", "description", "price", *DETAIL_COLUMNS):
        cell = row.get(column, "").strip()
        if cell and cell != product.cells.get(column, "").strip():
            reader.fault(
                column,
                f"must be empty or the same as in row {product.row}, where the product began",
            )


def _recipe_line(reader: MenuReader, row: Row) -> PendingLine | None:
    if not any(row[column].strip() for column in _OF_RECIPE):
        return None
    is_optional = FLAGS.get(row["optional"].strip().casefold())
    if is_optional is None:
        reader.fault("optional", "must be `yes`, `no` or empty")
    is_garnish = None
    if "garnish" in row:
        is_garnish = FLAGS.get(row["garnish"].strip().casefold())
        if is_garnish is None:
            reader.fault("garnish", "must be `yes`, `no` or empty")
    substitutes = None
    if "substitutes" in row:
        names = _SPLIT.split(row["substitutes"])
        substitutes = [name.replace("\\;", ";") for name in names if name.strip()]
        if len(substitutes) > SUBSTITUTES_MAX:
            reader.fault("substitutes", f"must be at most {SUBSTITUTES_MAX}, split by semicolons")
            substitutes = []
    return reader.recipe_line(
        row["ingredient"],
        row["amount"],
        row["unit"],
        is_optional=bool(is_optional),
        is_garnish=is_garnish,
        substitutes=substitutes,
    )


def _close(reader: MenuReader, product: _OpenProduct | None) -> None:
    if product is None:
        return
    section, name, description = product.section, product.name, product.description
    if section is None or name is None or description is None or product.price_minor is None:
        return
    reader.product(
        product.row,
        section,
        name,
        description,
        product.price_minor,
        product.lines,
        product.details,
    )


def to_csv(
    bar: Bar,
    products: Iterable[Product],
    ingredients: Iterable[Ingredient],
    choices: BarChoices = NO_CHOICES,
) -> str:
    """The menu as people see it; `ingredients` are at least those of the recipes."""
    file = io.StringIO(newline="")
    csv.writer(file).writerows(to_rows(bar, products, ingredients, choices))
    return file.getvalue()


def to_rows(
    bar: Bar,
    products: Iterable[Product],
    ingredients: Iterable[Ingredient],
    choices: BarChoices = NO_CHOICES,
) -> list[list[str]]:
    """The same as cells, with the header."""
    names = {ingredient.id: ingredient.name for ingredient in ingredients}
    rows = [
        row
        for section, listed in menu_sections(products)
        for product in listed
        for row in _product_rows(section, product, bar.currency, names, choices.of(product.id))
    ]
    used = {column for row in rows for column, cell in row.items() if cell}
    columns = (*COLUMNS, *(column for column in MORE_COLUMNS if column in used))
    return [
        list(columns),
        *([escape_cell(row.get(column, "")) for column in columns] for row in rows),
    ]


def _product_rows(
    section: str, product: Product, currency: str, names: dict[str, str], groups: Groups
) -> list[Row]:
    """One row for each recipe line, at least one; the product itself in the first."""
    rows = [
        {
            "ingredient": names[line.ingredient_id],
            "amount": line.amount,
            "unit": line.unit,
            "optional": "yes" * line.is_optional,
            "garnish": "yes" * line.is_garnish,
            "substitutes": "; ".join(
                names[substitute_id].replace(";", "\\;") for substitute_id in line.substitute_ids
            ),
        }
        for line in product.recipe
    ] or [Row()]
    rows[0] |= {
        "section": section,
        "product": product.name,
        "description": product.description,
        "price": format_price(product.price_minor, currency),
        **write_cells(product.details),
    }
    if groups:
        written = write_choices(with_ingredients(groups, names.__getitem__))
        rows[0]["choices"] = json.dumps(written, ensure_ascii=False)
    return rows
