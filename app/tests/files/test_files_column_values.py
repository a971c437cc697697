"""Tests that columns are judged by their values, and that a table stays a table."""

import json

import pytest

from bitebyte.domain.menu.menu_import import UNPRICED
from bitebyte.files.menus.parsed_menu import ParsedMenu
from bitebyte.files.menus.recipe_lines import ReadOptions
from bitebyte.files.menus.table_menu import parse_csv
from bitebyte.files.stock.amounts import StockItem
from bitebyte.files.stock.bottle_list import read_bottle_list
from bitebyte.files.stock.stock_table import StockFile, read_stock_file
from bitebyte.files.tables.column_mapping import MappingOverrides, Question
from bitebyte.files.tables.sheets import SheetError
from bitebyte.files.tables.workbook_cells import MARK

CHOICES_MAX = 5


def menu(text: str, *columns: str, header_row: int | None = None) -> ParsedMenu:
    stated = MappingOverrides(columns, header_row=header_row)
    options = ReadOptions(stated=stated, leaves_out_faulty=True)
    return parse_csv(text.replace("⏎", "\n").encode(), currency="EUR", options=options)


def required(parsed: ParsedMenu) -> list[Question]:
    assert parsed.mapping is not None
    return [asked for asked in parsed.mapping.questions if asked.urgency != "optional"]


def as_suggested(text: str) -> ParsedMenu:
    columns: list[str] = []
    for _ in range(CHOICES_MAX):
        for asked in required(menu(text, *columns))[:1]:
            assert "ignore" in [answer.field for answer in asked.answers]
            columns += asked.answers[0].stated.columns
    parsed = menu(text, *columns)
    assert (required(parsed), parsed.errors, parsed.left_out) == ([], (), ())
    return parsed


def prices(parsed: ParsedMenu) -> dict[str, int]:
    return {drink.name: drink.price_minor for drink in parsed.products}


@pytest.mark.parametrize(
    "text",
    [
        "Lp,Juoma,Eurot⏎1,Pils,4⏎2,Stout,6⏎3,Cider,5",
        "1,Draught,Pils,4⏎2,Draught,Stout,6⏎3,Bottled,Cider,5",
        "Brew,Description,Price⏎Pils,Crisp and very cold.,4⏎Stout,Dark as the night.,6⏎Cider,,5",
        "Name,Calories,Rate,Vegan⏎Pils,140,4,yes⏎Stout,210,6,no⏎Cider,180,5,yes",
        "Name,Price⏎Pils,400⏎Stout,600⏎Cider,500",
        "Name,Price,Alcohol,Served⏎Pils,4,Beer,cold⏎Stout,6,Beer,cool⏎Cider,5,Apple,cold",
        "Name,Price⏎Pils,4⏎Stout,6⏎Cider,5⏎Pils,4",
    ],
)
def test_first_suggestions_find_names_and_prices(text: str) -> None:
    assert prices(as_suggested(text)) == {"Pils": 400, "Stout": 600, "Cider": 500}


@pytest.mark.parametrize(
    "text",
    [
        "Item,Single,Double,Recipe⏎Rum,4.00,7.00,25 ml Rum⏎Tea,2.00,3.00,3 g Tea",
        "Item,Price,Pint,Half,Recipe⏎Rum,,7.00,4.00,1 pint Rum⏎Tea,2.00,,,3 g Tea",
    ],
)
def test_prices_of_sizes_are_suggested_beside_a_recipe_or_a_plain_price(text: str) -> None:
    assert prices(as_suggested(text)) == {"Rum": 400, "Tea": 200}


@pytest.mark.parametrize("text", ["Name,Lp⏎Pils,1⏎Stout,2⏎Cider,3", "Pils⏎Stout⏎Cider"])
def test_only_a_name_is_required_and_row_numbers_are_no_price(text: str) -> None:
    assert prices(as_suggested(text)) == dict.fromkeys(("Pils", "Stout", "Cider"), UNPRICED)


def test_high_prices_are_read_as_written_until_the_user_says_cents() -> None:
    text = "Name,Price⏎Krug,400⏎Cristal,600"
    confirmed = menu(text, *required(menu(text))[0].answers[1].stated.columns)
    assert prices(menu(text)) == prices(confirmed) == {"Krug": 40_000, "Cristal": 60_000}
    assert required(confirmed) == []


@pytest.mark.parametrize(
    "text",
    [
        "Name,Glass Price,Bottle Price⏎Rioja,8,30⏎Cava,7,",
        "Name,Glass Price (€),Bottle Price (cents)⏎Rioja,8,3000⏎Cava,7,",
        "Name,Glass,Bottle⏎Rioja,€8,€30⏎Cava,€7,n/a",
        "Name,Price (Glass/Bottle)⏎Rioja,8/30⏎Cava,7",
        "Name,Poured as,Price⏎Rioja,Glass,8⏎Rioja,Bottle,30⏎Cava,Glass,7",
    ],
)
def test_several_prices_for_one_drink_are_sizes(text: str) -> None:
    parsed = as_suggested(text)
    assert prices(parsed) == {"Rioja": 800, "Cava": 700}
    sizes = [(size.name, size.price_minor) for size in parsed.choices[0].groups[0].options]
    assert sizes == [("Glass", 0), ("Bottle", 2_200)]


def test_one_choice_makes_a_column_a_size_or_an_allergen() -> None:
    text = "Name,Price,Iso,Maito,all_1_gluten,nut_free⏎Flip,8,12,x,TRUE,TRUE"
    parsed = menu(text, "#3=size_price:Large", "#4=allergen:milk", "#6=ignore")
    (drink,) = parsed.products
    assert drink.details is not None
    assert set(drink.details.allergens or ()) == {"milk", "gluten"}
    sizes = [(size.name, size.price_minor) for size in parsed.choices[0].groups[0].options]
    assert sizes == [("Regular", 0), ("Large", 400)]
    assert [asked.numbers for asked in required(menu(text))] == [(4, 6)]


@pytest.mark.parametrize(
    "text",
    [
        "Drink,Gin,Rum,Lime juice⏎Gimlet,2,,1⏎Neat,,2,",
        "Gimlet,2 oz gin,1 oz lime juice⏎Neat,2 oz rum",
        "Gimlet,Gin,60,ml⏎Gimlet,Lime juice,30,ml⏎Neat,Rum,60,ml",
        "Name,Alcohol,Alcohol amount,Mixer,Mixer amount⏎Gimlet,Gin,6,Lime juice,3",
        "Name,Ingredients,Measures⏎Gimlet,Gin|Lime juice,6 cl|3 cl",
        "Name,Ingredients,Method⏎Gimlet,6 cl gin,Shake.⏎,3 cl lime juice,Strain.",
        "Name,Ingredients⏎Gimlet,Gin:60,Lime juice:30",
        "Name,Ingredient,Type,Pour⏎Gimlet,Gin,Spirit,60⏎,Lime juice,Mixer,30⏎,,,90",
    ],
)
def test_first_suggestions_find_a_recipe(text: str) -> None:
    drink = as_suggested(text).products[0]
    lines = [(line.ingredient, line.quantity_base) for line in drink.lines]
    assert (drink.name, lines) == ("Gimlet", [("Gin", 60_000), ("Lime juice", 30_000)])


def test_a_description_is_offered_as_a_recipe_only_if_it_has_several_measures() -> None:
    assert required(menu("Name,Description⏎Pils,Pale and very dry 330ml")) == []
    assert (
        len(as_suggested("Name,Description⏎Gimlet,6 cl gin; 3 cl cordial").products[0].lines) == 2
    )


def test_an_allergen_named_in_a_cell_is_declared_too() -> None:
    details = menu("Name,Price,Milk⏎Latte,3,soy").products[0].details
    assert details is not None
    assert "soybeans" in (details.allergens or ())


def test_a_yes_no_stock_column_hides_drinks_only_once_confirmed() -> None:
    text = "Name,Price,In stock⏎Pils,4,yes⏎Rioja,6,no"
    assert list(prices(menu(text))) == ["Pils", "Rioja"]
    assert list(prices(as_suggested(text))) == ["Pils"]


def test_a_column_that_mostly_fails_is_one_question() -> None:
    text = "Name,Price⏎Pils,cheap⏎Stout,dear⏎Cider,5"
    (asked,) = required(menu(text))
    assert (asked.kind, asked.value, len(menu(text).errors)) == ("unreadable", "cheap", 1)
    assert [answer.field for answer in asked.answers] == ["ignore", "price"]
    assert prices(menu(text, "#2=price")) == {"Cider": 500}


@pytest.mark.parametrize(
    "row",
    [
        "Beer,,All brewed here,",
        "Beer,,,9",
        ",,,,extra",
        "Brewed here. " * 9 + ",,,",
        ',,"So" good,',
    ],
)
def test_a_faulty_row_never_takes_its_neighbours(row: str) -> None:
    parsed = menu(f"Section,Name,Description,Price⏎Beer,Pils,Crisp,4⏎{row}⏎,Stout,,6")
    assert prices(parsed) == {"Pils": 400, "Stout": 600}
    assert parsed.notes or parsed.left_out


def test_the_user_can_choose_the_header_row() -> None:
    assert list(prices(menu("Drink,Note⏎Pils,Crisp", "#1=product", header_row=0))) == [
        "Drink",
        "Pils",
    ]
    assert prices(menu("Name,Price⏎Item,Price⏎Pils,4", header_row=2)) == {"Pils": 400}
    assert "`header_row` must be" in menu("Name,Price⏎Pils,4", header_row=9).errors[0].message


@pytest.mark.parametrize(
    ("text", "counts"),
    [
        ("Particular,Category,Current Stock⏎Tanqueray,Gin,5", {"Tanqueray": 5}),
        ("Pullo,Laji,Qty⏎Tanqueray,Gin,5", {"Tanqueray": 5}),
        ("Tanqueray,Gin,5⏎Beefeater,Gin,2", {"Tanqueray": 5, "Beefeater": 2}),
        ("name,inStock⏎Tanqueray,true⏎Campari,false", {"Tanqueray": 1, "Campari": 0}),
        ("Liquor⏎Tanqueray⏎Campari", {"Tanqueray": None, "Campari": None}),
        ("Name,Alcohol,Qty⏎Tanqueray,Gin,5", {"Tanqueray": 5}),
        ("Brand,Type,Qty⏎Bols,Gin,1⏎Bols,Vodka,2", {"Bols Gin": 1, "Bols Vodka": 2}),
    ],
)
def test_a_shelf_table_stays_a_table(text: str, counts: dict[str, int | None]) -> None:
    listed = read_bottle_list(text.replace("⏎", "\n").encode())
    assert ({bottle.name: bottle.count for bottle in listed.bottles}, listed.errors) == (counts, ())


def test_sizes_without_a_unit_are_one_question() -> None:
    data = b"Name,Size\nTanqueray,750\nCampari,1000"
    mapping = read_bottle_list(data).mapping
    assert mapping is not None
    (asked,) = mapping.questions
    bottles = read_bottle_list(data, stated=asked.answers[0].stated).bottles
    assert [bottle.size_base for bottle in bottles] == [750_000, 1_000_000]


def count_workbook(first: str, sheet: int | None = None) -> StockFile:
    sheets = {
        first: [["Pullo", "Category", "Current Stock"], ["Tanqueray", "Gin", "5 l"]],
        "Purchases": [["Item", "Category", "Quantity"], ["Tanqueray", "Gin", "12 l"]],
    }
    cells = json.dumps([{"name": name, "rows": rows} for name, rows in sheets.items()])
    shelf = [StockItem("gin", "Tanqueray", "ml", "ul")]
    return read_stock_file(MARK + cells.encode(), "stocktake", shelf, MappingOverrides(sheet=sheet))


def test_an_unknown_header_does_not_switch_to_another_sheet() -> None:
    assert count_workbook("Inventory").lines[0].typed == "5 l"
    assert count_workbook("Inventory", sheet=2).lines[0].typed == "12 l"
    unnamed = count_workbook("Sheet1")
    (asked,) = unnamed.mapping.questions
    assert (unnamed.lines, [answer.stated.sheet for answer in asked.answers]) == ((), [1, 2])
    assert count_workbook("Sheet1", sheet=1).lines[0].typed == "5 l"


def test_a_workbook_without_sheets_is_no_shelf_list() -> None:
    with pytest.raises(SheetError, match="no bottles"):
        read_bottle_list(MARK + b"[]")


def test_column_of_allergens_is_not_suggested_as_the_section() -> None:
    parsed = menu(
        "Juoma,Contains⏎Flip,eggs⏎Fizz,eggs⏎Nog,milk⏎Sour,eggs", "#1=product", header_row=1
    )
    assert parsed.mapping is not None
    assert [asked.field for asked in parsed.mapping.questions] == ["allergens"]


@pytest.mark.parametrize(
    "text",
    [
        "Name,Price,Kuva⏎Sour,9,🍋⏎Colada,8,🍍",
        "Name,Price,Ingredients,Sija⏎Sour,9,Gin|Lemon,10⏎Colada,8,Rum|Pineapple,20",
    ],
)
def test_symbols_are_no_allergens_and_one_number_is_no_amount_of_a_list(text: str) -> None:
    assert required(menu(text)) == []


@pytest.mark.parametrize("first", ["REDS,,⏎Barolo,,40", "Barolo,,40"])
def test_size_is_a_header_although_the_next_row_has_no_price_for_it(first: str) -> None:
    parsed = as_suggested(f"Wine,175ml,Bottle⏎{first}⏎Rioja,7,28⏎Merlot,6,24")
    assert prices(parsed) == {"Barolo": 4_000, "Rioja": 700, "Merlot": 600}


def test_sentences_under_an_unknown_header_are_not_dropped_without_asking() -> None:
    text = "Name,Price,Pitch⏎Pils,4,Crisp and very cold.⏎Stout,6,Dark as the night."
    assert as_suggested(text).products[0].description == "Crisp and very cold."
    assert prices(menu(text)) == {"Pils": 400, "Stout": 600}


@pytest.mark.parametrize(
    "text",
    [
        "Name,Price,Pitch⏎Pils,4,Crisp lager⏎Stout,6,Dark and dry",
        "Name,Price,Pitch,SKU,Barcode⏎Pils,4,Crisp and cold.,1,⏎Stout,6,Dark as the night.,2,",
    ],
)
def test_phrases_under_an_unknown_header_are_offered_as_the_description(text: str) -> None:
    mapping = menu(text).mapping
    assert mapping is not None
    assert [(asked.field, asked.numbers) for asked in mapping.questions] == [("description", (3,))]


@pytest.mark.parametrize(
    "text",
    [
        "name,price,price_per_unit⏎Pils,4,1.33/100ml⏎Pils,6,1.20/100ml",
        "name,price,price_per_unit⏎Pils,4,8⏎Pils,6,7",
        "name,price,price_per_litre⏎Pils,4,8⏎Stout,6,12",
        "Name,Preis,Preis pro 100 ml⏎Pils,4,0.8⏎Stout,6,1.2",
    ],
)
def test_unit_price_is_not_suggested_as_a_size(text: str) -> None:
    assert required(menu(text)) == []


@pytest.mark.parametrize("header", ["Qty,Unit", "Count,Measure", "Count,Sold as", "4,l"])
def test_units_are_not_taken_as_the_names_of_bottles(header: str) -> None:
    listed = read_bottle_list(f"{header}\n2,bottles\n3,cans\n1,kg".encode())
    assert listed.mapping is not None
    assert listed.bottles == ()
    assert ("missing", "ingredient") in [(ask.kind, ask.field) for ask in listed.mapping.questions]
