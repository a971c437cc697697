"""Tests that importers ask about an unknown column if it could affect what guests get."""

import json
from typing import Any

import pytest

from bitebyte.domain.inventory.barcodes import read_barcode, stored_forms
from bitebyte.domain.menu.menu_import import ImportProduct
from bitebyte.files.menus.format_detection import choose_parser
from bitebyte.files.menus.parsed_menu import ParsedMenu
from bitebyte.files.menus.recipe_lines import CurrentMenu, ReadOptions
from bitebyte.files.stock.amounts import StockItem
from bitebyte.files.stock.stock_table import read_stock_file
from bitebyte.files.tables.column_mapping import MappingOverrides


def read(content: Any, **options: Any) -> ParsedMenu:
    data = (content if isinstance(content, str) else json.dumps(content)).encode()
    return choose_parser(data)(data, currency="EUR", options=ReadOptions(**options))


def counted(text: str, *names: str) -> dict[str, int]:
    shelf = [StockItem(name, name, "ml", "ul", barcodes=("0042100005264",)) for name in names]
    file = read_stock_file(text.encode(), "stocktake", shelf, MappingOverrides())
    assert (file.errors, file.mapping.questions) == ((), [])
    return {line.item.name: line.quantity.base for line in file.lines}


@pytest.mark.parametrize("amount", ["n/a", "N.A.", "k. A.", "tbd", "?", "-", "ask Sam"])
@pytest.mark.parametrize("unit", ["ml", "dash"])
def test_placeholder_text_is_refused_as_an_amount(amount: str, unit: str) -> None:
    (sour,) = read(f"name,price,ingredient,amount,unit\nSour,9,Gin,{amount},{unit}").products
    assert (sour.lines, sour.unfinished_lines[0].text) == ((), f"{amount} {unit} Gin")


@pytest.mark.parametrize(
    ("key", "on", "off"),
    [("is_active", True, False), ("isHidden", False, True), ("status", "active", "draft")],
)
def test_a_drink_that_is_not_for_sale_is_skipped_or_hidden(key: str, on: Any, off: Any) -> None:
    rows = [("Pils", on), ("Ale", off), ("Stout", off)]
    drinks = [{"name": name, "price": "4", key: flag} for name, flag in rows]
    table = f"name,price,{key}\n" + "".join(f"{name},4,{flag}\n" for name, flag in rows)
    recipes = [one | {"ingredients": ["330 ml beer"]} for one in drinks]
    today = {"stout": ImportProduct("Beer", "Stout", "", 500, ())}
    for content in (table, drinks, recipes):
        products = read(content, menu=CurrentMenu(today)).products
        assert [(one.name, one.hides) for one in products] == [("Pils", False), ("Stout", True)]


@pytest.mark.parametrize(
    ("header", "cell", "field"),
    [("Live", "FALSE", "available"), ("Status", "paused", "available"),
     ("Allergen list", "nuts", "allergens"), ("Brand", "Acme", "brand")],
)  # fmt: skip
def test_unknown_relevant_column_raises_a_question(header: str, cell: str, field: str) -> None:
    table = f"name,price,{header}\nPils,4,{cell}"
    assert [error.column for error in read(table).errors] == [field]
    assert read(table, stated=MappingOverrides(("#3=ignore",))).products


def test_question_about_a_yes_no_column_quotes_a_value_and_names_the_field() -> None:
    (error,) = read("name,price,Live\nPils,4,FALSE").errors
    assert "(FALSE) be read as `available`" in error.message


@pytest.mark.parametrize("first", [0, 1])
@pytest.mark.parametrize("path", ["ingredients/{}/{}", "ingredients[{}].{}", "Ingredient {} {}"])
def test_numbered_columns_are_paired_by_their_numbers(path: str, first: int) -> None:
    fields = [(0, "name"), (0, "amount"), (1, "unit"), (1, "ingredient"), (1, "amount")]
    header = ",".join(path.format(first + n, field) for n, field in [*fields, (1, "optional")])
    (drink,) = read(f"name,price,{header}\nPink Gin,9,Gin,5 cl,ml,Bitters,2,true").products
    lines = [(one.ingredient, one.quantity_base, one.is_optional) for one in drink.lines]
    assert lines == [("Gin", 50_000, False), ("Bitters", 2_000, True)]


def test_ingredients_without_amounts_are_kept_in_the_description() -> None:
    drink = {"name": "Negroni", "price": "9", "ingredients": ["Gin", "Campari"]}
    for content in ([drink], {"name": "Cocktails", "products": [drink]}):
        (product,) = read(content).products
        assert (product.description, product.lines) == ("Gin, Campari", ())


@pytest.mark.parametrize(("abv", "permille"), [("32.94", 329), ("32.9512345678", 330)])
def test_abv_is_rounded_to_permille(abv: str, permille: int) -> None:
    drink = {"name": "Negroni", "price": "9", "abv": float(abv)}
    recipe = drink | {"ingredients": ["30 ml gin"]}
    for content in (f"name,price,abv\nNegroni,9,{abv}", drink, recipe):
        details = read(content).products[0].details
        assert details is not None
        assert details.abv_permille == permille


def test_brand_and_item_columns_are_joined_into_one_name() -> None:
    sheet = "Brand,Item,Count,Unit\nAcme,Gin,1,l\n,Gin,2,l\nCampari,,3,l\nBols,Bols Blue,4,l"
    found = counted(sheet, "Gin", "Acme Gin", "Campari", "Bols Blue")
    assert list(found.items()) == [
        (name, litres * 1_000_000)
        for litres, name in enumerate(("Acme Gin", "Gin", "Campari", "Bols Blue"), start=1)
    ]


@pytest.mark.parametrize("header", ["Bottle Volume (ml)", "bottle_size_ml", "Can volume in ml"])
def test_unit_in_a_size_column_header_is_applied(header: str) -> None:
    assert counted(f"Item,{header},Count\nGin,750,2", "Gin") == {"Gin": 1_500_000}


@pytest.mark.parametrize(
    ("upc_e", "upc_a"),
    [("04252614", "042100005264"), ("01234531", "012300000451"), ("01234565", "012345000065")],
)
def test_a_upc_e_equals_its_upc_a(upc_e: str, upc_a: str) -> None:
    assert read_barcode(upc_e) == read_barcode(upc_a) == f"0{upc_a}"
    assert upc_e in stored_forms(f"0{upc_a}")


def test_barcode_without_its_leading_zero_is_matched() -> None:
    assert counted("Barcode,Count,Unit\n4252614,1,l", "Cola") == {"Cola": 1_000_000}


def test_a_size_may_be_grouped_with_a_narrow_space() -> None:
    assert counted("Item,Size (ml),Count\nGin,1\u202f000,2", "Gin") == {"Gin": 2_000_000}
