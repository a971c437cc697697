"""Tests menu tables with no header, with headings or totals, and with existing products."""

from typing import Any

import pytest
from msgspec.structs import replace

from bitebyte.domain.menu.choices import ChoiceGroup, Option, RecipeChange
from bitebyte.domain.menu.menu_import import UNPRICED
from bitebyte.files.menus.parsed_menu import ParsedMenu
from bitebyte.files.menus.recipe_lines import CurrentMenu, ReadOptions
from bitebyte.files.menus.shelf import Shelf, Stock
from bitebyte.files.menus.table_menu import parse_csv
from bitebyte.files.tables.column_mapping import MappingOverrides
from bitebyte.measures.regional_sizes import IMPERIAL_SIZES


def read(text: str, **options: Any) -> ParsedMenu:
    data = text.replace("⏎", "\n").encode()
    parsed = parse_csv(data, currency="EUR", options=ReadOptions(**options))
    assert parsed.errors == ()
    return parsed


def amounts(parsed: ParsedMenu) -> dict[str, int]:
    return {line.ingredient: line.quantity_base for line in parsed.products[0].lines}


@pytest.mark.parametrize(
    ("recipe", "method"),
    [
        ("30 ml gin, 20 ml Campari", None),
        ("30 ml gin⏎20 ml Campari", None),
        ("30 ml gin⏎20 ml Campari⏎Stir for 30 seconds.⏎Strain.", "Stir for 30 seconds.\nStrain."),
    ],
)
def test_column_of_whole_recipes_needs_no_question(recipe: str, method: str | None) -> None:
    parsed = read(f'# Exported today⏎Name,Recipe⏎Harbour,"{recipe}"⏎Shot,40 ml vodka')
    assert parsed.mapping is not None
    assert parsed.mapping.questions == []
    assert amounts(parsed) == {"Gin": 30_000, "Campari": 20_000}
    harbour = parsed.products[0]
    assert (harbour.unfinished_lines, harbour.details and harbour.details.method) == ((), method)


@pytest.mark.parametrize(
    "text",
    [
        "Cocktail of the day,9⏎Pils,4.50",
        "Our drinks⏎Cocktail of the day;9,00 €⏎Pils;4,50 €",
        "No,Name,Price⏎1,Cocktail of the day,9⏎Subtotal,,9⏎2,Pils,4.50⏎Total incl. VAT,,13.50",
        "Group,Name,Price⏎Mixed,Cocktail of the day,9⏎Mixed total,,9⏎Beer,Pils,4.50",
        "COCKTAILS⏎Name,Price⏎Cocktail of the day,9⏎⏎BEER⏎Name,Price⏎Pils,4.50",
        "Name,Notes,Price⏎Cocktail of the day,,9⏎Pils,,4.50⏎,Total:,13.50",
        "Name,Price⏎Cocktail of the day,9⏎Pils,4.50 €⏎Pils,４.５０\u00a0€",
    ],
)
def test_titles_totals_and_repeated_headers_are_not_read_as_drinks(text: str) -> None:
    found = [(one.name, one.price_minor) for one in read(text).products]
    assert found == [("Cocktail of the day", 900), ("Pils", 450)]


@pytest.mark.parametrize("header", ["Name,Price⏎", ""])
def test_a_row_with_only_a_name_is_a_section(header: str) -> None:
    parsed = read(header + "Cocktails,⏎Negroni,9⏎Beer⏎Pils,4⏎Ale,5")
    found = [(one.section, one.name) for one in parsed.products]
    assert found == [("Cocktails", "Negroni"), ("Beer", "Pils"), ("Beer", "Ale")]


@pytest.mark.parametrize(
    "other",
    [
        "Stock⏎Item,On hand⏎Gin,5",
        "⏎Inventory⏎Item,Category,Unit,Cost⏎Gin,Spirits,bottle,14",
        "⏎Ingredient,Price⏎Gin,14",
        "⏎Staff,Hourly rate⏎Ann,12",
        "⏎Opening hours⏎Day,Hours⏎Monday,12-23",
    ],
)
def test_a_table_of_something_else_is_left_out_up_to_the_next_header(other: str) -> None:
    parsed = read(f"Name,Price⏎Pils,4⏎{other}⏎⏎Name,Price⏎Ale,5")
    assert [(one.section, one.name) for one in parsed.products] == [
        ("Drinks", "Pils"),
        ("Drinks", "Ale"),
    ]
    assert len(parsed.entries.left_out) == 2


@pytest.mark.parametrize("row", ["Tap water,Free", "Stout,Sold out", "Oysters,Market price"])
def test_a_word_for_a_price_begins_no_other_table(row: str) -> None:
    text = f"Name,Price\nPils,4\nMild,4\n\nMore\n{row}\nAle,5"
    assert parse_csv(text.encode(), currency="EUR").products[-1].name == "Ale"


@pytest.mark.parametrize("flag", ["Disponibles para la venta", "Tersedia untuk dijual"])
def test_loyverse_says_in_any_language_what_a_store_sells(flag: str) -> None:
    parsed = read(f"Handle,REF,Nombre,{flag} [Bar],Precio [Bar]⏎a,1,Caña,Y,2⏎b,2,Vermut,N,3")
    assert [one.name for one in parsed.products] == ["Caña"]


@pytest.mark.parametrize(
    ("prices", "cells"), [("Price (pint),Price (half)", ",3"), ("Price (half)", "3")]
)
def test_a_drink_with_only_a_half_price_is_sold_as_a_half(prices: str, cells: str) -> None:
    stated = MappingOverrides(() if "," in prices else ("Price (half)=price",))
    text = f"Name,{prices},Ingredient,Amount⏎Stout,{cells},Stout,568 ml"
    parsed = read(text, stated=stated, shelf=Shelf(sizes=IMPERIAL_SIZES))
    (size,) = parsed.choices[0].groups[0].options
    assert (size.name, size.amount and size.amount.base) == ("half", 284_000)
    assert parsed.products[0].price_minor == 300


def test_sizes_under_two_spellings_of_a_section_are_one_drink() -> None:
    parsed = read("Section,Name,Size,Price⏎Wine,Rioja,175 ml,6⏎wine,Rioja,250 ml,8")
    assert [(one.section, one.name) for one in parsed.products] == [("Wine", "Rioja")]
    assert len(parsed.choices[0].groups[0].options) == 2


def test_drink_with_an_empty_price_is_unpriced_and_not_a_section() -> None:
    found = [(one.name, one.price_minor) for one in read("Name,Price⏎Pils,4⏎Ale,⏎Cola,2").products]
    assert found == [("Pils", 400), ("Ale", UNPRICED), ("Cola", 200)]


def test_drinks_above_the_first_section_get_the_default_one() -> None:
    parsed = read("Section,Item,Price⏎,Pie,12⏎Mains,Roast,14")
    assert [one.section for one in parsed.products] == ["Drinks", "Mains"]


@pytest.mark.parametrize("remark", [",All served with chips,", ",,ask our staff"])
def test_a_remark_is_skipped_with_a_note_and_the_dish_above_it_is_kept(remark: str) -> None:
    parsed = read(f"Item,Description,Price⏎Pie,Hot,12⏎{remark}⏎Roast,,14")
    assert [(one.name, one.description) for one in parsed.products] == [
        ("Pie", "Hot"),
        ("Roast", ""),
    ]
    assert parsed.notes == (f"left out as a remark: {remark.strip(',')} (row 3)",)


@pytest.mark.parametrize(
    ("text", "description"),
    [
        ("name,Price small,Price large⏎Latte,2,3⏎Cake,2.70,", ""),
        ("name,variant,price⏎Cake,cake-slice,2.70", ""),
        ("name,size,price⏎Pils,0.5 l,4", "0.5 l"),
        ("name,Price (glass),Price (bottle)⏎Rioja,5,20⏎Barolo,,60", "bottle"),
    ],
)
def test_an_only_size_is_described_if_it_is_an_amount(text: str, description: str) -> None:
    assert read(text).products[-1].description == description


@pytest.mark.parametrize("between", ["", ",Tea,2⏎"])
def test_one_name_in_two_sections_is_two_drinks(between: str) -> None:
    parsed = read(f"Category,Name,Price⏎Hot,Latte,3⏎{between}Iced,Latte,3.50")
    found = [(one.name, one.price_minor) for one in parsed.products if one.name != "Tea"]
    assert found == [("Latte (Hot)", 300), ("Latte (Iced)", 350)]


def test_each_unknown_status_is_asked_about_once() -> None:
    text = "Name,Price,Status⏎Pils,4,Live⏎Ale,5,live⏎Stout,5,Paused"
    asked = parse_csv(text.replace("⏎", "\n").encode(), currency="EUR").mapping
    assert asked is not None
    live, paused = asked.questions
    assert [(one.value, one.blocks) for one in (live, paused)] == [("live", True), ("Paused", True)]
    answers = live.answers[0].stated.columns + paused.answers[1].stated.columns
    parsed = read(text, stated=MappingOverrides(answers))
    assert [one.name for one in parsed.products] == ["Pils", "Ale"]


def test_a_refused_value_can_be_corrected_without_editing_the_file() -> None:
    text = "Name,Price⏎Pils,4.5O"
    assert read(text, stated=MappingOverrides(("#2:4.5O=4.50",))).products[0].price_minor == 450
    beyond = ReadOptions(stated=MappingOverrides(("#3:4.5O=4.50",)))
    (error,) = parse_csv(b"Name,Price\nPils,4.5O", currency="EUR", options=beyond).errors
    assert error.message == "`#3` must be one of the file's 2 columns"


@pytest.mark.parametrize(
    "header",
    [
        "strDrink,strCategory,strGlass,strIngredient1,strMeasure1,strIngredient2,strMeasure2",
        "drink,category,glass,ingredient-1,measurement-1,ingredient-2,measurement-2",
    ],
)
def test_recipe_row_containing_the_word_cocktail_is_not_a_header(header: str) -> None:
    parsed = read(header + "⏎Gimlet,Cocktail,Cocktail glass,Gin,2 oz,Cordial,1/2 oz")
    assert amounts(parsed) == {"Gin": 60_000, "Cordial": 15_000}


def test_ounces_of_a_solid_are_read_as_weight() -> None:
    parsed = read("Drink,Ingredient,Amount⏎Punch,Sugar,2 oz", shelf=Shelf([Stock("sugar", "g")]))
    assert amounts(parsed) == {"Sugar": 56_699}


MORE = (RecipeChange("scale", "", percent=200),)
PILS_MENU = CurrentMenu(
    products={"pils": read("Name,Price,Ingredient,Amount⏎Pils,3,Pils,25 cl").products[0]},
    choices={
        "pils": (
            ChoiceGroup(
                "Size", 1, 1, (Option("0.25 l", 0, True), Option("0.5 l", 150, False, MORE))
            ),
        )
    },
)


@pytest.mark.parametrize(
    ("text", "prices"),
    [
        ("Name,Size,Price⏎Pils,0.5 l,5", [300, 500]),
        ("Name;Size;Price⏎Pils;0,25l;3,20", [320, 450]),
        ("Name,Size,Price,Ingredient,Amount⏎Pils,0.5 l,5,Pils,50 cl", [300, 500]),
        ("Name,Size,Price⏎Pils,1 l,8", [300, 450, 800]),
    ],
)
def test_a_price_for_one_size_keeps_the_others(text: str, prices: list[int]) -> None:
    parsed = read(text, menu=PILS_MENU)
    ((group,),) = (named.groups for named in parsed.choices)
    assert [parsed.products[0].price_minor + one.price_minor for one in group.options] == prices
    assert (amounts(parsed), group.options[1].amount.base) == ({"Pils": 250_000}, 500_000)


@pytest.mark.parametrize(
    ("before", "rows", "after"),
    [
        ("0,5 l", "Pils;0,3 l;3,20⏎Pils;0,5 l;4,80", ""),
        ("Crisp\nPint", "Pils;Half;3,20⏎Pils;Pint;4,80", "Crisp"),
        ("500ml", "Pils;Small;3,20⏎Pils;Large;4,80", ""),
        ("0,5 l", "Pils;0,3 l;3,20", "0,3 l"),
        ("0,5 l", "Pils;0,5 l;5", "0,5 l"),
        ("0,5 l", "Pils;Regular;5", "0,5 l"),
        ("0,5 l", "Pils;Cold;5⏎Pils;Warm;5", "0,5 l"),
        ("3 hops", "Pils;0,3 l;3,20⏎Pils;0,5 l;4,80", "3 hops"),
    ],
)
def test_a_described_size_gives_way_to_other_sizes(before: str, rows: str, after: str) -> None:
    today = {"pils": replace(PILS_MENU.products["pils"], description=before)}
    (pils,) = read(f"Name;Size;Price⏎{rows}", menu=CurrentMenu(today)).products
    assert (pils.description, "description" in pils.kept) == (after, after == before)


@pytest.mark.parametrize(("cell", "permille"), [("12%", 120), ("12,5 %", 125), ("50", None)])
def test_vol_is_the_abv_only_if_it_holds_percentages(cell: str, permille: int | None) -> None:
    details = read(f"Name;Preis;Vol.⏎Riesling;5;{cell}").products[0].details
    assert (details and details.abv_permille) == permille


def test_a_new_size_of_an_existing_drink_pours_the_amount_in_its_name() -> None:
    ((group,),) = (
        named.groups for named in read("Name,Size,Price⏎Pils,1 l,8", menu=PILS_MENU).choices
    )
    assert [one.amount.base for one in group.options] == [250_000, 500_000, 1_000_000]


def test_archived_size_is_removed_from_an_existing_drink() -> None:
    parsed = read("Name,Size,Price,Archived⏎Pils,0.25 l,3,N⏎Pils,0.5 l,5,Y", menu=PILS_MENU)
    assert parsed.choices[0].groups == ()


def test_a_first_size_without_a_price_is_left_out_with_a_note() -> None:
    parsed = parse_csv(b'Name,Size,Price\nPils,Small,\nPils,"Extra\nlarge",4.50', currency="EUR")
    assert [drink.price_minor for drink in parsed.products] == [450]
    assert parsed.notes == ("sizes without a price were left out: Pils Small",)


@pytest.mark.parametrize(
    "rows", ["Verfügbarkeit\nA,3,verfügbar\nB,4,nein", "Disponibilidad\nA,3,sí\nB,4,agotado"]
)
def test_availability_column_leaves_out_what_is_not_for_sale(rows: str) -> None:
    read = parse_csv(f"Name,Price,{rows}".encode(), currency="EUR")
    assert [drink.name for drink in read.products] == ["A"]


def test_of_two_recipe_columns_the_one_with_amounts_counts() -> None:
    table = b'Name,Ingredients,Recipe\nQuay,"rum, lime","50 ml rum, 20 ml lime juice"'
    (drink,) = parse_csv(table, currency="EUR").products
    assert [line.quantity_base for line in drink.lines] == [50_000, 20_000]
