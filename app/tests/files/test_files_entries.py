"""Tests that every row, line or JSON object of a file is imported, a heading, or left out."""

import io
import json
import random
from contextlib import suppress

import pytest
from xlsxwriter import Workbook

from bitebyte.domain.inventory.ingredient_details import parse_conversion
from bitebyte.domain.menu.menu_import import UNPRICED, ImportProduct
from bitebyte.files.menus.format_detection import choose_parser
from bitebyte.files.menus.recipe_lines import CurrentMenu, ReadOptions
from bitebyte.files.stock.amounts import StockItem
from bitebyte.files.stock.bottle_list import read_bottle_list
from bitebyte.files.stock.stock_table import read_stock_file
from bitebyte.files.tables.column_mapping import MappingOverrides
from bitebyte.files.tables.sheets import SheetError
from bitebyte.service.file_io.workbooks import plain_cells

BOTTLE = parse_conversion("1", "bottle", "700", "ml", base_unit="ul")
SHELF = [StockItem(name, name, "ml", "ul", (BOTTLE,), "bottle") for name in ("Gin", "Rum")]
PILS, LATTE = {"name": "Pils", "price": 4}, {"name": "Latte", "price": 3.5}
SOUR = {"name": "Sour", "ingredients": ["50 ml gin"]}


def as_file(content):
    if isinstance(content, bytes):
        return content
    return (
        content.replace("⏎", "\n") if isinstance(content, str) else json.dumps(content)
    ).encode()


def menu(content, **options):
    data = as_file(content)
    return choose_parser(data)(data, currency="EUR", options=ReadOptions(**options))


def drinks(content):
    parsed = menu(content)
    assert parsed.errors == ()
    return [(drink.section, drink.name, drink.price_minor) for drink in parsed.products]


def bottles(content):
    listed = read_bottle_list(as_file(content))
    return [(bottle.name, bottle.count) for bottle in listed.bottles], left_out(
        shelf_report(listed)
    )


def shelf_report(listed):
    return listed.ledger.close((bottle.row,) for bottle in listed.bottles)


def left_out(report):
    return [(entry.text, entry.reason) for entry in report.left_out]


def test_a_drink_without_a_recipe_is_imported_beside_one_that_has_it():
    assert [name for _, name, _ in drinks([PILS, LATTE | {"ingredients": ["milk"]}])] == [
        "Pils",
        "Latte",
    ]
    parsed = menu({"cocktails": [SOUR], "glasses": [{"name": "Coupe"}], "beer": [PILS]})
    assert [drink.name for drink in parsed.products] == ["Sour", "Pils"]
    assert left_out(parsed.entries) == [("Coupe", "unread")]


@pytest.mark.parametrize(
    "document",
    [
        [PILS | {"category": "Beer"}, LATTE | {"category": "Coffee"}],
        [PILS | {"category": "Beer", "recipe": []}, LATTE | {"category": "Coffee"}],
        {"sections": [{"name": "Beer", "items": [PILS]}, {"title": "Coffee", "items": [LATTE]}]},
        {
            "name": "Our bar",
            "menu": [
                {"category": "Beer", "menuItems": [PILS]},
                {"name": "Coffee", "cups": [LATTE]},
            ],
        },
        {"data": {"Beer": [PILS], "Coffee": [LATTE]}, "meta": {"page": 1}},
        {"Beer": {"Pils": {"price": 4}}, "Coffee": {"Latte": {"price": "3.50"}}},
        {
            "Beer": [PILS | {"tags": [{"id": 7, "name": "cold"}]}],
            "Coffee": [LATTE | {"ingredients": ["milk"]}],
        },
        [{"name": "Beer", "price": 5, "items": [PILS]}, {"name": "Coffee", "items": [LATTE]}],
        "Section,Name,Price⏎Beer,Pils,4⏎Section,Name,Price,Contains egg⏎Coffee,Latte,3.50,no",
        "Section,Name,Price,⏎Beer,Pils,4,⏎Section,Name,Price,Allergens⏎Coffee,Latte,3.50,milk",
        "Our list,Name,Price⏎Beer,,⏎,Pils,4⏎Coffee,,⏎,Latte,3.50",
        "Section,Name,Price⏎Beer,Pils,4⏎Price,Item,Section⏎3.50,Latte,Coffee",
    ],
)
def test_sections_are_read_however_the_file_nests_them(document):
    assert drinks(document) == [("Beer", "Pils", 400), ("Coffee", "Latte", 350)]


def test_a_key_that_an_object_lacks_changes_nothing():
    today = {"latte": ImportProduct("Coffee", "Latte", "Hot", 300, ())}
    first = PILS | {"category": "Beer", "description": "Cold", "allergens": ["gluten"]}
    _, latte = menu([first, LATTE], menu=CurrentMenu(today)).products
    assert (latte.section, latte.description, latte.details) == ("Coffee", "Hot", None)


def test_a_programs_json_list_is_imported_although_a_person_would_be_asked():
    parsed = menu([PILS | {"title": "Pilsner", "qty": "two", "selling_price": 5}])
    assert [(drink.name, drink.price_minor) for drink in parsed.products] == [("Pils", 400)]
    assert any(question.urgency == "needs_confirmation" for question in parsed.mapping.questions)


def test_nested_sizes_are_one_drinks_choices():
    sizes = [{"name": "Glass", "price": 5}, {"name": "Bottle", "price": 20}]
    parsed = menu([{"name": "Rioja", "variants": sizes}, PILS])
    assert [drink.name for drink in parsed.products] == ["Rioja", "Pils"]
    (group,) = parsed.choices[0].groups
    assert [option.name for option in group.options] == ["Glass", "Bottle"]


@pytest.mark.parametrize("drink", [PILS, PILS | SOUR])
def test_a_documents_currency_applies_to_its_prices(drink):
    assert "EUR" in menu({"currency": "USD", "items": [drink]}).errors[0].message


def test_a_recipes_unread_fields_are_named_and_its_allergens_hold_it_back():
    assert "`price_cents`" in menu([SOUR | {"id": 1, "price_cents": 900}]).notes[0]
    for content in ([SOUR | {"contains_egg": True}], "## Sour⏎- 50 ml gin⏎Allergens: eggs"):
        assert left_out(menu(content).entries)[0] == ("Sour", "incomplete")


def test_a_text_recipe_keeps_a_leading_point_and_is_divided_by_the_yield_in_its_name():
    (drink,) = menu("Punch (serves 2)⏎2 oz gin, .5 oz Campari").products
    assert (drink.name, [line.quantity_base for line in drink.lines]) == ("Punch", [30_000, 7_500])


def test_a_price_below_the_next_heading_is_not_the_recipes():
    parsed = menu("## Sour⏎- 2 oz gin⏎## Pils⏎Price: 4")
    assert [(drink.name, drink.price_minor) for drink in parsed.products] == [("Sour", UNPRICED)]
    assert ("## Pils", "unread") in left_out(parsed.entries)


def test_decimal_commas_separate_no_cells_and_a_code_like_name_is_a_drink():
    parsed = menu("Pils 0,3 l 3,50 €⏎Cola 0,2 l 2,50 €")
    assert parsed.mapping is None or len(parsed.mapping.columns) == 1
    assert menu("Abbey⏎Adonis⏎B-52⏎Bamboo⏎Bijou⏎Bramble").mapping is not None


def test_descriptions_become_names_only_with_a_question():
    (question,) = menu("Description,Price⏎Crisp and light,4⏎Dark and sweet,5").mapping.questions
    assert (question.field, question.urgency) == ("product", "needs_confirmation")


def test_the_totals_count_drinks_rather_than_rows_and_exclude_what_is_no_drink():
    parsed = menu(
        "Printed on Monday,,,⏎Second edition,,,⏎Name,Price,Ingredient,Amount⏎"
        "Sour,9,Gin,50 ml⏎,,Lemon juice,25 ml⏎Pils,4,,⏎Stout,5,,⏎"
        "Fizz,x,Gin,50 ml⏎,,Soda water,90 ml⏎Ale,y,,⏎Total,18,,",
        leaves_out_faulty=True,
    )
    assert {"error", "total", "above_header"} <= {entry.reason for entry in parsed.entries.left_out}
    assert (parsed.entries.items, parsed.entries.items_left_out) == (3, 2)


def test_a_sheet_with_only_a_header_is_not_chosen_and_hidden_rows_are_left_out():
    data = io.BytesIO()
    with Workbook(data, {"in_memory": True}) as book:
        full, empty = book.add_worksheet("Full"), book.add_worksheet("Template")
        for at, row in enumerate([("Name", "Price"), ("Pils", 4), ("Stout", 5)]):
            full.write_row(at, 0, row)
        full.set_row(2, options={"hidden": True})
        empty.write_row(0, 0, ["Section", "Name", "Description", "Price"])
    parsed = menu(plain_cells(data.getvalue()))
    assert [drink.name for drink in parsed.products] == ["Pils"]
    assert left_out(parsed.entries) == [("Stout, 5", "hidden"), ("Template", "other_sheet")]


@pytest.mark.parametrize(
    ("content", "listed", "skipped"),
    [
        ({"Gin": ["Tanqueray"]}, [("Tanqueray", None)], []),
        ({"bottles": [{"name": "Campari", "qty": 2}]}, [("Campari", 2)], []),
        (
            {"Gin": ["Beefeater"], "Missing": ["Rye"]},
            [("Beefeater", None)],
            [("Rye, Missing", "not_in_stock")],
        ),
        ("Quay (The Original) 70cl⏎(1 l) Rum", [("Quay (The Original)", None), ("Rum", None)], []),
        (
            "- [x] Gin⏎- [ ] Rye⏎- ~~Rum~~",
            [("Gin", None)],
            [("- [ ] Rye", "not_in_stock"), ("- ~~Rum~~", "not_in_stock")],
        ),
        ("- [ ] Gin⏎- [ ] Wine (red, dry)", [("Gin", None), ("Wine (red, dry)", None)], []),
        (
            "Gin⏎## Notably missing⏎### Whiskey⏎Rye⏎## Mixers⏎Cola",
            [("Gin", None), ("Cola", None)],
            [("Rye", "not_in_stock")],
        ),
        ("Shopping list⏎Gin⏎Shopping list⏎Rye", [("Gin", None)], [("Rye", "not_in_stock")]),
        (
            "Notes, kept for the next party⏎- Gin⏎- Rum",
            [("Gin", None), ("Rum", None)],
            [("Notes, kept for the next party", "remark")],
        ),
        ({"Gin": True, "Vodka": False}, [("Gin", 1), ("Vodka", 0)], []),
        ("[x] Campari", [("Campari", None)], []),
        ("Name,Status⏎Gin,In stock⏎Cognac,Out of stock", [("Gin", 1), ("Cognac", 0)], []),
        ("name,status⏎Gin,in_stock⏎Cognac,out", [("Gin", 1), ("Cognac", 0)], []),
        (
            "Name,Type,In stock⏎Gin,Spirit,no⏎Name,In stock⏎Tonic,yes",
            [("Gin", 0), ("Tonic", 1)],
            [],
        ),
        (
            "Name,In stock⏎Gin,no⏎Name,Count⏎Tonic,6⏎Cola,",
            [("Gin", 0), ("Tonic", 6), ("Cola", None)],
            [],
        ),
        (
            "This is what we have, more or less.⏎- Gin⏎## Missing⏎- Rye",
            [("Gin", None)],
            [("This is what we have, more or less.", "remark"), ("- Rye", "not_in_stock")],
        ),
        ("We Are Rum⏎a bottle of dry vermouth", [("We Are Rum", None), ("dry vermouth", 1)], []),
    ],
)
def test_a_shelf_list_has_only_the_bottles_that_are_there(content, listed, skipped):
    assert bottles(content) == (listed, skipped)


@pytest.mark.parametrize("header", ["UofM", "Packaged as"])
def test_a_size_in_a_column_of_units_is_used_or_asked_about(header):
    data = as_file(f"Item,{header},Count⏎Gin,Bottle (1 L),1")
    file = read_stock_file(data, "stocktake", SHELF, MappingOverrides())
    assert file.mapping.is_blocked or [line.quantity.base for line in file.lines] == [1_000_000]


HEADERS = ["Name,Price,Notes", "Item,Qty,Room", "Name,Price,Active", "Drink,Ingredient,Amount"]
NAMES = ["Gin", "Rum", "Pils", "Sour", "Total", "Missing", "Name", "This is all we have", "", ""]
CELLS = ["", "", "2", "0", "4.50", "no", "yes", "Cellar", "Price", "Gin", "50 ml", "?"]


def assert_accounted(report, numbers, file):
    skipped = {row for entry in report.left_out for row in entry.rows}
    assert sorted([*report.imported, *report.headings, *skipped]) == numbers, file


@pytest.mark.parametrize("seed", range(2))
def test_each_row_of_a_random_table_has_exactly_one_place(seed):
    chance, read = random.Random(seed), 0
    for _ in range(100):
        rows = [
            ",".join([chance.choice(NAMES), *chance.choices(CELLS, k=2)])
            for _ in range(chance.randrange(1, 7))
        ]
        rows.insert(chance.randrange(2), chance.choice(HEADERS))
        data = "\n".join(rows).encode()
        numbers = [at + 1 for at, row in enumerate(rows) if row.strip(",")]
        parsed = menu(data, leaves_out_faulty=True)
        if parsed.products:
            read += 1
            assert_accounted(parsed.entries, numbers, data)
            assert parsed.entries.items == len(parsed.products), data
        for kind in ("stocktake", "delivery"):
            with suppress(SheetError):
                file = read_stock_file(data, kind, SHELF, MappingOverrides(), currency="EUR")
                if not file.mapping.is_blocked:
                    assert_accounted(file.entries, numbers, data)
        with suppress(SheetError):
            if (listed := read_bottle_list(data)).bottles:
                assert_accounted(shelf_report(listed), numbers, data)
    assert read > 20


def test_each_named_object_of_random_json_is_imported_or_listed():
    chance = random.Random(0)
    extras = [{}, {"price": 4}, {"price": "x"}, {"ingredients": ["50 ml gin"]}, {"active": False}]
    for _ in range(100):
        names = [f"Drink {letter}" for letter in "ABCDEF"[: chance.randrange(2, 7)]]
        items = [{"name": name} | chance.choice(extras) for name in names]
        first, rest = items[:1], items[1:]
        document = chance.choice(
            [items, {"Beer": first, "Wine": rest}, [{"title": "Beer", "items": first}, *rest]]
        )
        parsed = menu(document, leaves_out_faulty=True)
        places = [drink.name for drink in parsed.products]
        places += [entry.text.partition(",")[0] for entry in parsed.entries.left_out]
        assert sorted(places) == names, document
