"""Tests files whose most literal reading gives the wrong stock, allergens or strength."""

import io
import json
import zipfile
from typing import Any

import pytest
from xlsxwriter import Workbook

from bitebyte.classics.brands import is_example_of
from bitebyte.domain.menu.menu_import import ImportProduct
from bitebyte.files.menus.format_detection import choose_parser
from bitebyte.files.menus.parsed_menu import ParsedMenu
from bitebyte.files.menus.recipe_lines import CurrentMenu, ReadOptions
from bitebyte.files.menus.shelf import Shelf
from bitebyte.files.stock.amounts import StockItem
from bitebyte.files.stock.bottle_list import read_bottle_list
from bitebyte.files.stock.stock_table import StockFile, StockFileKind, read_stock_file
from bitebyte.files.tables.column_mapping import MappingOverrides
from bitebyte.files.tables.sheets import SheetError
from bitebyte.files.tables.workbook_cells import MARK
from bitebyte.measures.ingredient_text import split_ingredient
from bitebyte.service.file_io.workbooks import plain_cells


class EmptyShelf(Shelf):
    is_example = staticmethod(is_example_of)


def menu(content: Any, *columns: str) -> ParsedMenu:
    data = (content if isinstance(content, str) else json.dumps(content)).encode()
    options = ReadOptions(EmptyShelf(), stated=MappingOverrides(columns))
    return choose_parser(data)(data, currency="EUR", options=options)


def poured(line: Any) -> int | None:
    (read,) = menu({"@type": "Recipe", "name": "Sour", "recipeIngredient": [line]}).lines
    return read.quantity and read.quantity.base


def stock(text: str, kind: StockFileKind = "delivery") -> StockFile:
    shelf = [StockItem("gin", "Gin", "ml", "ul")]
    return read_stock_file(text.encode(), kind, shelf, MappingOverrides(), currency="EUR")


@pytest.mark.parametrize(
    ("text", "name", "is_optional"),
    [
        ("milk (almond), chilled", "Milk (almond)", False),
        ("milk (almond, optional)", "Milk (almond)", True),
        ("gin, non-alcoholic", "Gin, non-alcoholic", False),
        ("Bier (alkoholfrei)", "Bier (alkoholfrei)", False),
        ("rum (63%)", "Rum (63%)", False),
        ("rum (151)", "Rum (151)", False),
        ("cream (Baileys)", "Cream (Baileys)", False),
        ("gin, Nutella-washed", "Gin, Nutella-washed", False),
        ("sour mix (with egg)", "Sour mix (with egg)", False),
        ("lime juice (from about 2 limes), strained", "Lime juice", False),
        ("milk (or oat milk)", "Milk", False),
        ("tonic (lime optional)", "Tonic", False),
        ("tonic (not optional)", "Tonic", False),
        ("tonic (totally optional)", "Tonic", True),
    ],
)
def test_remark_is_kept_if_it_changes_the_ingredient(
    text: str, name: str, is_optional: bool
) -> None:
    found = split_ingredient(f"50 ml {text}")
    assert (found.ingredient, found.is_optional) == (name, is_optional)


@pytest.mark.parametrize(("brand", "name"), [("Bacardi", "Rum"), ("Malibu", "Rum (Malibu)")])
def test_brand_in_a_remark_is_dropped_only_if_it_is_of_the_same_kind(brand: str, name: str) -> None:
    text = f"50 ml rum ({brand})"
    for content in (
        f'name,price,ingredients\nSour,4,"{text}, 20 ml lime juice"',
        {"name": "Sour", "recipeIngredient": [text]},
        {"name": "Sour", "recipeIngredient": [{"amount": "50 ml", "food": "Rum", "note": brand}]},
    ):
        assert menu(content).lines[0].ingredient == name


def test_mixed_number_without_its_space_is_refused() -> None:
    assert poured("11/2 oz gin") is None
    assert poured("3/2 oz gin") == 45_000
    assert stock("Item,Qty,Size\nGin,11/2,70cl").errors


def test_amount_in_brackets_replaces_a_measure_without_a_number() -> None:
    assert poured("fat oz (1⅛ oz) butter syrup") == 33_750
    assert poured("splash (1/2 oz) soda") == 15_000
    assert poured("two cans (12 oz) cola") == 720_000


def test_count_before_a_container_size_is_not_a_thousands_digit() -> None:
    assert poured("2 330 ml cans cola") == 660_000
    assert poured("2 12-ounce cans cola") == 720_000
    assert poured("1 500 ml cola") == 1_500_000


@pytest.mark.parametrize(("code", "base"), [("CLT", 20_000), ("XYZ", None), ("G26", None)])
def test_schema_org_unit_code_is_read_or_refused(code: str, base: int | None) -> None:
    assert poured({"name": "Orgeat", "value": 2, "unitCode": code}) == base


@pytest.mark.parametrize("header", ["May contain", "Spuren", "Warning"])
@pytest.mark.parametrize("of_a_till", ["", ",SKU,Barcode"])
def test_second_column_of_allergens_is_asked_about_and_added(header: str, of_a_till: str) -> None:
    table = f"name,price,allergens,{header}{of_a_till}\nPils,4,gluten,nuts"
    assert [error.column for error in menu(table).errors] == ["allergens"]
    details = menu(table, "#4=allergens").products[0].details
    assert details is not None
    assert details.allergens == ("gluten", "nuts")


def test_abv_that_may_be_a_fraction_is_refused() -> None:
    for content in (
        "name;price;abv\nPils;4;0,049",
        [{"name": "Pils", "price": "4", "abv": "0.049"}],
    ):
        assert "or 4.9 percent" in menu(content).errors[0].message
    assert read_bottle_list(b"Name,ABV\nGin,0.43").errors
    for rows in ("Free,4,0.5", "Free,4,0.05%", "Free,4,0.05\nPils,4,4.9"):
        assert not menu(f"name,price,abv\n{rows}").errors


def test_bottle_list_reads_a_workbooks_percent_cells() -> None:
    rows = [["Name", "ABV"], ["Gin", "0.43"], ["Rum", "0.4"], ["Tonic", "0"]]
    data = MARK + json.dumps([{"name": "Shelf", "rows": rows}]).encode()
    assert [one.abv_permille for one in read_bottle_list(data).bottles] == [430, 400, 0]


@pytest.mark.parametrize("cells", ["1-;15,00", "1,00 -;15,00", "1;15,00-", "1;15,00- €"])
def test_trailing_minus_is_not_received_as_a_delivery(cells: str) -> None:
    file = stock(f"Item;Size;Qty;Total\nGin;70cl;{cells}\nGin;70cl;2;30,-")
    assert "negative" in file.errors[0].message
    assert [line.cost_minor for line in file.lines] == [3_000]


@pytest.mark.parametrize("status", ["Out of stock", "Cancelled", "nicht lieferbar"])
def test_row_marked_as_undelivered_is_not_received(status: str) -> None:
    file = stock(f"Item,Qty,Size,Status\nGin,6,70cl,{status}\nGin,1,70cl,Delivered")
    assert [error.row for error in file.errors] == [2]
    assert [line.quantity.base for line in file.lines] == [700_000]
    assert not stock(f"Item,Delivered,Size,Status\nGin,4,70cl,{status}").errors


@pytest.mark.parametrize(("header", "doubts"), [("Counted by", 1), ("Month", 1), ("Room", 0)])
def test_only_a_location_makes_repeated_counts_add_up(header: str, doubts: int) -> None:
    file = stock(f"Item,Count,{header}\nGin,2 l,May\nGin,1 l,June", "stocktake")
    assert len(file.doubts) == doubts


def test_json_drink_is_held_back_if_its_allergens_would_be_lost() -> None:
    drink = {"name": "Sour", "price": "4"}
    recipe = drink | {"ingredients": ["50 ml gin"]}
    assert not menu(recipe | {"allergens": ["nuts"]}).products
    assert not menu([drink | {"may_contain": "nuts"}]).products
    assert menu(recipe | {"allergens": [], "contains_alcohol": "yes"}).products
    assert menu([drink | {"allergens": ["nuts"]}]).products


def test_json_price_list_keeps_a_drinks_section_and_description() -> None:
    data = b'[{"name": "Pils", "price": "5"}]'
    options = ReadOptions(
        menu=CurrentMenu({"pils": ImportProduct("Beer", "Pils", "Cold", 400, ())})
    )
    (drink,) = choose_parser(data)(data, currency="EUR", options=options).products
    assert (drink.section, drink.description, drink.price_minor) == ("Beer", "Cold", 500)


@pytest.mark.parametrize(
    ("key", "value"),
    [("optional", {"Egg white": "1"}), ("foam", ["1 egg"]), ("garnish", ["Nuts"]), ("unit", "oz")],
)
def test_recipe_with_an_unread_part_needs_confirming(key: str, value: Any) -> None:
    sour = {"name": "Sour", "ingredients": {"Lime": "1"}, "steps": ["Shake"], "foam": []}
    assert not menu([sour]).incomplete
    assert f"`{key}`" in str(menu([{**sour, key: value}]).incomplete)


@pytest.mark.parametrize(
    ("note", "name"), [("almond", "Milk (almond)"), ("cold", "Milk"), ("or oat milk", "Milk")]
)
def test_note_field_is_read_like_a_remark(note: str, name: str) -> None:
    line = {"quantity": 50, "unit": {"name": "ml"}, "food": {"name": "Milk"}, "note": note}
    (read,) = menu({"name": "Flip", "recipeIngredient": [line]}).lines
    assert read.ingredient == name


@pytest.mark.parametrize(
    "rest",
    ["Optional: 1 olive", "(optional: 1 olive)", "Garnish: olive", "Optional garnish: olive"],
)
def test_label_inside_a_line_starts_another_ingredient(rest: str) -> None:
    table = f"name,price,ingredients\nMartini,9,50 ml gin {rest}"
    recipe = {"@type": "Recipe", "name": "Martini", "recipeIngredient": [f"50 ml gin {rest}"]}
    for content in (table, recipe):
        lines = [(line.ingredient, line.is_optional) for line in menu(content).lines]
        assert lines == [("Gin", False), ("Olive", True)]


@pytest.mark.parametrize(
    "more",
    [
        {"ratings": {"average": 4, "total_votes": 2}},
        {"flavours": ["sour", "a classic"]},
        {"created_by": {"id": 1, "name": "Ada"}},
        {"times": ["5 minutes"]},
        {"garnish": {"name": "Olive"}},
        {"units": "metric"},
    ],
)
def test_field_without_recipe_lines_needs_no_confirming(more: dict[str, Any]) -> None:
    assert not menu([{"name": "Sour", "ingredients": {"Gin": "50 ml"}, **more}]).incomplete


@pytest.mark.parametrize("note", ["3.5%", "whole milk", "shake hard", "feel free to use oat milk"])
def test_descriptive_note_keeps_the_ingredient(note: str) -> None:
    line = {"quantity": 50, "unit": "ml", "food": "Milk", "note": note}
    assert menu({"name": "Flip", "recipeIngredient": [line]}).lines[0].ingredient == "Milk"


@pytest.mark.parametrize(
    ("line", "is_asked"),
    [
        ("1 oz simple syrup 1 egg white", True),
        ("2 oz gin, 1 egg", True),
        ("2 oz gin and an egg white", True),
        ("2 oz gin 20ml cream", True),
        ("2 oz rum 8 mint leaves", True),
        ("1 oz each gin and cream", True),
        ("1 oz each of gin, rum, cream", True),
        ("2 oz gin (plus 1 oz for float)", True),
        ("2 oz gin (chilled, + 1 oz to float)", True),
        ("2 oz gin (plus more to taste)", False),
        ("1 each lime, washed and halved", False),
        ("1 oz syrup (1 cup sugar + 1 cup water)", False),
        ("2 oz Havana Club 3 Años", False),
        ("2 oz Plantation 3 Stars rum", False),
        ("2 oz Pimm's No. 1 Cup liqueur", False),
        ("1 oz aquafaba, or 1 egg white", False),
        ("1 oz syrup (1 cup sugar and 1 cup water)", False),
        ("1 oz syrup, 2 parts sugar to 1 part water", False),
        ("30 ml lime juice, 1 lime", False),
        ("10 ml cream, chilled, optional: for richness", False),
        ("4 oz cola 12 oz can", False),
        ("1 lime, cut into 8 thin wedges", False),
        ("2 oz gin, plus 1 lime wheel for garnish", False),
    ],
)
def test_line_with_two_ingredients_needs_confirming(line: str, *, is_asked: bool) -> None:
    recipe = {"@type": "Recipe", "name": "Sour", "recipeIngredient": [line]}
    assert bool(menu(recipe).incomplete) == is_asked
    if "," not in line:
        assert bool(menu(f"name,price,ingredients\nSour,9,{line}").incomplete) == is_asked


def workbook(**sheets: list[list[str]]) -> str:
    cells = [{"name": name, "rows": rows} for name, rows in sheets.items()]
    return MARK.decode() + json.dumps(cells)


@pytest.mark.parametrize(("other", "ml"), [("0.5", 1_000), ("50", 10)])
def test_workbook_stores_a_hundred_percent_as_one(other: str, ml: int) -> None:
    header = ["Item", "Size", "Full bottles", "Open (%)"]
    rows = [header, ["Gin", "1 l", "0", "1"], ["Rum", "1 l", "0", other]]
    assert stock(workbook(Bar=rows), "stocktake").lines[0].quantity.base == ml * 1_000


def test_unread_sheet_with_the_same_columns_is_named() -> None:
    rows = [["Item", "Count"], ["Gin", "1 l"]]
    notes = str(stock(workbook(Bar=rows, Cellar=rows, Help=[["Read me"]])).notes)
    assert "“Cellar”" in notes
    assert "“Help”" not in notes


@pytest.mark.parametrize(
    ("text", "litres"),
    [
        ("Credit note 17\nItem,Qty\nGin,2 l", 0),
        ("Type,Item,Qty\nInvoice,Gin,6 l\nCredit note,Gin,2 l", 6),
    ],
)
def test_returned_goods_are_not_received(text: str, litres: int) -> None:
    file = stock(text)
    assert sum(line.quantity.base for line in file.lines) == litres * 1_000_000
    assert len(file.errors) == 1


def outcome(file: StockFile) -> tuple[int, list[int]]:
    """Returns the millilitres that were read, and the rows with errors."""
    return sum(one.quantity.base for one in file.lines) // 1_000, [one.row for one in file.errors]


def test_xlsx_amounts_keep_their_formula_errors_and_format_units() -> None:
    data = io.BytesIO()
    with Workbook(data, {"in_memory": True}) as book:
        sheet = book.add_worksheet()
        sheet.write_row(1, 1, ["Item", "Qty", "Size", "Note"])
        for row, code in enumerate(["0", '0.0 "l"', r"#,##0\ \c\l;-0", '0 "left"'], start=2):
            sheet.write_row(row, 1, ["Gin", 3, "70 cl"], book.add_format({"num_format": code}))
        for row, column in ((2, 2), (3, 4)):
            sheet.write_formula(row, column, "=#REF!", None, "#REF!")
    file = stock(plain_cells(data.getvalue()).decode())
    assert outcome(file) == (3_000 + 30 + 2_100, [3])
    assert "#REF!" in file.errors[0].message


def test_count_formula_without_a_saved_result_is_empty_with_a_note() -> None:
    data = io.BytesIO()
    with Workbook(data, {"in_memory": True}) as book:
        sheet = book.add_worksheet()
        sheet.write_column(0, 0, ["Item", "Gin"])
        sheet.write_string(0, 1, "Count")
        sheet.write_formula(1, 1, "=1+2", None, "")
    cells = plain_cells(data.getvalue())
    for file in (stock(cells.decode(), "stocktake"), read_bottle_list(cells)):
        assert file.errors == ()
        assert any("no saved result" in note for note in file.notes)


def test_ods_amounts_keep_their_formula_errors_and_format_units() -> None:
    text, number = 'office:value-type="string"', 'office:value-type="float" office:value="3"'
    error = f'table:formula="of:=#REF!" {text} office:string-value=""'
    rows = "".join(
        f'<table:table-row table:number-rows-repeated="{times}">'
        f"<table:table-cell {text}><text:p>{name}</text:p></table:table-cell>"
        f"<table:table-cell {kind}><text:p>{shown}</text:p></table:table-cell></table:table-row>"
        for times, name, kind, shown in [
            (1, "Item", text, "Qty"),
            (2, "Gin", number, "3,0 l"),
            (1, "Gin", error, "#REF!"),
        ]
    )
    spaces = " ".join(
        f'xmlns:{one}="urn:oasis:names:tc:opendocument:xmlns:{one}:1.0"'
        for one in ("office", "table", "text")
    )
    data = io.BytesIO()
    with zipfile.ZipFile(data, "w") as book:
        book.writestr("mimetype", "application/vnd.oasis.opendocument.spreadsheet")
        book.writestr("META-INF/manifest.xml", "<manifest/>")
        book.writestr("content.xml", f'<table:table {spaces} table:name="Bar">{rows}</table:table>')
    assert outcome(stock(plain_cells(data.getvalue()).decode())) == (6_000, [4])


@pytest.mark.parametrize("header", ["Item,Qty (cl)", "Item,Qty", "Cellar,Bottles"])
def test_rows_under_a_second_header_do_not_get_the_first_unit(header: str) -> None:
    text = f"Item,Qty (l)\nGin,1\n{header}\nGin,50\nGin,5 cl\nItem,Qty (l)\nGin,2"
    assert outcome(stock(text)) == (3_050, [3, 4])


@pytest.mark.parametrize("heading", ["Waste", "Breakage & spills:"])
def test_waste_is_not_counted_as_a_room(heading: str) -> None:
    text = f"Item,Count\nGin,2 l\n{heading},\nGin,1 l\nCellar,\nGin,3 l"
    assert outcome(stock(text, "stocktake")) == (5_000, [])


COUNT = [["Item", "Count"], ["Gin", "2 l"]]


@pytest.mark.parametrize("names", ["Bar,Cellar", "Bar 1,Bar 2", "Bar May,Cellar May"])
def test_stocktake_with_a_sheet_per_room_is_refused_until_merged(names: str) -> None:
    one, other = names.split(",")
    with pytest.raises(SheetError, match="move the rows"):
        stock(workbook(**{one: COUNT, other: COUNT}), "stocktake")
    merged = workbook(**{one: [*COUNT, [other], COUNT[1]], other: COUNT[:1]})
    assert outcome(stock(merged, "stocktake")) == (4_000, [])


@pytest.mark.parametrize(
    "names", ["June,May", "31.12,30.11", "KW 2,KW 1", "二月,一月", "Total,Bar"]
)
def test_stocktake_ignores_sheets_that_are_not_rooms(names: str) -> None:
    file = stock(workbook(**dict.fromkeys(names.split(","), COUNT)), "stocktake")
    assert outcome(file) == (2_000, [])


@pytest.mark.parametrize(
    ("header", "cells", "cost"),
    [
        ("Net unit price", "10", 2_000),
        ("Net unit price,Total", "10,20", 2_000),
        ("Net unit price,Total", "10,18", 1_800),
        ("Unit price excl. VAT", "10", 1_800),
    ],
)
def test_discount_is_applied_once(header: str, cells: str, cost: int) -> None:
    (line,) = stock(f"Item,Qty,Discount %,{header}\nGin,2 l,10,{cells}").lines
    assert line.cost_minor == cost


def test_count_of_only_formula_errors_is_not_replaced_by_the_book_stock() -> None:
    rows = [["Item", "Stock (l)", "Count"], ["Gin", "4"]]
    cells = [{"name": "Bar", "rows": rows, "marks": {1: {2: {"error": "#REF!"}}}}]
    assert outcome(stock(MARK.decode() + json.dumps(cells), "stocktake")) == (0, [2])


def test_unpriced_drink_between_headings_in_capitals_is_no_section() -> None:
    drinks = menu("Item,Price\nBEERS,\nPils,4\nStout,\nIPA,5\nWINES,\nRioja,6").products
    assert [drink.section for drink in drinks] == ["BEERS", "BEERS", "BEERS", "WINES"]


def test_dash_means_that_a_size_has_no_price() -> None:
    read = menu("Name,Price (glass),Price (bottle)\nBarolo,-,60")
    assert (read.errors, read.products[0].price_minor) == ((), 6_000)


def test_allergen_matrix_is_not_suggested_as_availability() -> None:
    read = menu("Name,Price,Gluten,Dairy,Eggs\nCake,4,x,x,x\nTea,2,,,")
    assert [drink.details and set(drink.details.allergens or ()) for drink in read.products] == [
        {"eggs", "gluten", "milk"},
        None,
    ]


def test_not_applicable_is_not_read_as_two_allergen_codes() -> None:
    read = menu("Name,Price,Allergens\nBun,4,A/N\nTea,2,n/a", "#3~a=gluten", "#3~n=sesame")
    assert [error.row for error in read.errors] == [3]


@pytest.mark.parametrize(
    ("first", "second", "base"), [("15,ml", "1,piece", 30_000), ("1,piece", "15,ml", 500)]
)
def test_exported_fruit_can_be_both_squeezed_and_used_whole(
    first: str, second: str, base: int
) -> None:
    header = "product,price,ingredient,amount,unit,ingredient_kind"
    read = menu(f"{header}\nSour,9,Limes,{first},Lime\nSmash,9,Limes,{second},Lime")
    assert (read.errors, read.products[1].lines[0].quantity_base) == ((), base)


@pytest.mark.parametrize("label", ["Not delivered", "Back order", "Refused", "Empties", "Returns"])
def test_undelivered_goods_are_not_received(label: str) -> None:
    file = stock(f"Item,Qty\nGin,2 l\n{label},\nGin,1 l\nCrate,1\nSpirits,\nGin,4 l")
    assert outcome(file) == (6_000, [])
    assert file.notes == ("left out as not in stock: Gin, 1 l (row 4); Crate, 1 (row 5)",)
    assert outcome(stock(f"Item,Qty,Status\nGin,2 l,\nGin,1 l,{label}")) == (2_000, [3])


@pytest.mark.parametrize("heading", ["To order", "Wish list:"])
def test_goods_still_to_be_bought_are_not_counted(heading: str) -> None:
    assert outcome(stock(f"Item,Count\nGin,2 l\n{heading},\nGin,1 l", "stocktake")) == (2_000, [])
    listed = read_bottle_list(f"Gin\n{heading}\nRum".encode())
    assert ([bottle.name for bottle in listed.bottles], listed.errors) == (["Gin"], ())
    assert listed.notes == ("left out as not in stock: Rum (row 3)",)


def test_proof_is_twice_the_abv() -> None:
    (gin,) = menu("Name,Price,Proof\nGin,4,90", "Proof=abv").products
    assert gin.details is not None
    assert gin.details.abv_permille == 450


def test_shelf_list_reads_one_of_several_sheets_and_names_the_other() -> None:
    data = io.BytesIO()
    with Workbook(data, {"in_memory": True}) as book:
        for title, name in (("Spirits", "Gin"), ("Mixers", "Cola")):
            sheet = book.add_worksheet(title)
            sheet.write_row(0, 0, ["Name", "Count"])
            sheet.write_row(1, 0, [name, 2])
    listed = read_bottle_list(plain_cells(data.getvalue()))
    assert [bottle.name for bottle in listed.bottles] == ["Gin"]
    assert "“Mixers” has the same columns but was not read" in str(listed.notes)


@pytest.mark.parametrize(
    ("line", "amount", "name"),
    [
        ("2 T honey", "2 T", "Honey"),
        ("1 t. grenadine", "1 t.", "Grenadine"),
        ("1 egg, beaten", "1", "Egg"),
        ("1 egg (white only)", "1", "Egg (white only)"),
        ("2 egg whites, whipped", "2", "Egg whites"),
        ("1 cup (packed) sugar", "1 cup", "Sugar"),
        ("30 ml gin (sloe)", "30 ml", "Gin (sloe)"),
        ("30 ml cream, Irish", "30 ml", "Cream, Irish"),
        ("30 ml syrup (orgeat)", "30 ml", "Syrup (orgeat)"),
        ("30 ml vermouth (dry)", "30 ml", "Vermouth (dry)"),
        ("30 ml gin, dry shaken", "30 ml", "Gin"),
    ],
)
def test_recipe_line_keeps_its_measure_and_ingredient(line: str, amount: str, name: str) -> None:
    found = split_ingredient(line)
    assert (found.amount, found.ingredient) == (amount, name)


@pytest.mark.parametrize(
    ("header", "cell", "allergen"),
    [
        ("Nuts", "almond", "nuts"),
        ("Nuts", "?", "nuts"),
        ("Soya", "x", "soybeans"),
        ("Ei", "x", "eggs"),
    ],
)
def test_column_named_after_an_allergen_adds_it(header: str, cell: str, allergen: str) -> None:
    details = menu(f"Name,Price,Allergens,{header}\nFlip,8,milk,{cell}").products[0].details
    assert details is not None
    assert set(details.allergens or ()) == {"milk", allergen}


@pytest.mark.parametrize(
    ("title", "warns"),
    [("Prices in USD", True), ("Menu ($)", True), ("€, or pay in USD", False), ("TOP 10", False)],
)
def test_another_currency_in_a_title_gives_a_warning(title: str, warns: bool) -> None:
    assert ("read as EUR" in str(menu(f"{title}\nproduct,price\nSour,12").notes)) == warns
    assert ("read as EUR" in str(stock(f"{title}\nItem,Qty,Total\nGin,1 l,12").notes)) == warns


@pytest.mark.parametrize(
    "fields",
    [
        {"price_minor": 900},
        {"price": 9, "ingredients": ["5 cl gin"]},
        {"products": [{"name": "Sour", "price": 9}]},
    ],
)
def test_json_drink_or_section_must_be_in_the_bars_currency(fields: dict[str, Any]) -> None:
    assert not menu([{"name": "Sour", "currency": "€", **fields}]).errors
    assert "EUR" in menu([{"name": "Sour", "currency": "USD", **fields}]).errors[0].message
