"""The demo's menu and stock files are consistent, so every drink can be ordered from the start."""

import csv
import io
import json
from collections import defaultdict
from decimal import Decimal

import msgspec

from bitebyte.classics.library import library
from bitebyte.demo.bar_loader import CURRENCY
from bitebyte.demo.choices import CHOICE_NAMES, CHOICES
from bitebyte.demo.menu import menu_document, text_translations
from bitebyte.demo.sized_drinks import SIZED_DRINKS, SIZED_NAMES
from bitebyte.demo.stock_file import StockItem, priced_classics, stock_items
from bitebyte.domain.kernel.units import parse_quantity
from bitebyte.files.menus.json_menu import parse_json
from bitebyte.files.menus.table_menu import parse_csv
from bitebyte.files.tables.csv_writer import write_csv

SERVINGS_MIN = 20
PEACH = "White peach purée"
LANGUAGES = ("zh-CN", "de", "es", "fr")


def menu_csv() -> bytes:
    """Returns the English menu in the CSV upload format."""
    rows: list[tuple[object, ...]] = [
        ("section", "product", "description", "price", "ingredient", "amount", "unit", "optional")
    ]
    for classic, price in priced_classics():
        head = (classic.section, classic.name, classic.description, price)
        for line in classic.recipe:
            optional = "yes" if line.is_optional else ""
            rows.append((*head, line.kind.name, line.quantity.amount, line.quantity.unit, optional))
            head = ("", "", "", "")
    return write_csv(rows, bom=False).encode()


def menu_rows() -> list[dict[str, str]]:
    """Returns the menu's recipe lines, with product and section filled in on each."""
    rows: list[dict[str, str]] = []
    product, section = "", ""
    for row in csv.DictReader(io.StringIO(menu_csv().decode("utf-8"))):
        product, section = row["product"] or product, row["section"] or section
        rows.append({**row, "product": product, "section": section})
    return rows


def stock_by_name() -> dict[str, StockItem]:
    return {item.ingredient: item for item in stock_items()}


def test_demo_menu_passes_import_validation() -> None:
    parsed = parse_csv(menu_csv(), currency=CURRENCY)
    assert parsed.error_count == 0, parsed.errors
    assert len(parsed.products) == len({row["product"] for row in menu_rows()})
    assert sum(len(product.lines) for product in parsed.products) == len(menu_rows())
    optional = [line for product in parsed.products for line in product.lines if line.is_optional]
    assert len(optional) == sum(row["optional"] == "yes" for row in menu_rows()) > 0


def test_translated_demo_menu_has_the_products_of_the_csv_and_two_in_sizes() -> None:
    document = json.dumps(menu_document(CURRENCY)).encode()
    translated = parse_json(document, currency=CURRENCY)
    assert translated.errors == ()
    plain = parse_csv(menu_csv(), currency=CURRENCY)
    sized = [one.product for one in translated.choices if one.groups[0].is_size]
    assert sized == ["Draught Lager", "House Red"]
    assert [msgspec.structs.replace(one, details=None) for one in translated.products[:-2]] == [
        msgspec.structs.replace(one, details=None) for one in plain.products
    ]


def test_demo_translations_cover_exactly_the_menus_texts_in_every_language() -> None:
    words, rows = library(), menu_rows()
    drinks = {row["product"] for row in rows}
    texts = {row["section"] for row in rows} | {row["ingredient"] for row in rows}
    glasses = {library().classics[drink].glass for drink in drinks}
    texts |= {text for drink in SIZED_DRINKS for text in (drink.ingredient, drink.glass)}
    for drink in drinks:
        descriptions = words.descriptions[drink]
        assert tuple(descriptions) == LANGUAGES, drink
        assert all(10 <= len(text) <= 130 for text in descriptions.values()), drink
        assert all(text.endswith((".", "。")) for text in descriptions.values()), drink
    assert all("zh-CN" in words.names[name] for name in drinks | texts | glasses), (
        "Chinese menus print all names in Chinese"
    )
    items = text_translations()["items"]
    assert isinstance(items, list)
    assert {item["text"] for item in items} == texts | glasses | {*CHOICE_NAMES, *SIZED_NAMES}
    groups = [group for of_drink in CHOICES.values() for group in of_drink]
    chosen = {one["name"] for group in groups for one in (group, *group["options"])}
    assert chosen - texts == CHOICE_NAMES.keys()


def test_demo_drink_and_ingredient_names_are_unique_in_every_language() -> None:
    names = library().names
    for column in ("product", "ingredient"):
        own = {row[column] for row in menu_rows()}
        for language in LANGUAGES:
            said = [names[name].get(language, name) for name in own]
            assert len({*said}) == len(said), (column, language)


def test_demo_menu_has_a_realistic_size_and_alcohol_free_drinks() -> None:
    products = {row["product"] for row in menu_rows()}
    sections = {row["section"] for row in menu_rows()}
    dry = {row["product"] for row in menu_rows() if row["section"] == "Without Alcohol"}
    assert 55 <= len(products) <= 75
    assert 6 <= len(sections) <= 8
    assert len(dry) >= 5


def test_every_demo_product_has_a_unique_name_and_description_and_a_plausible_price() -> None:
    heads = [
        row for row in csv.DictReader(io.StringIO(menu_csv().decode("utf-8"))) if row["product"]
    ]
    names = [head["product"] for head in heads]
    assert len(set(names)) == len(names)
    assert len({head["description"] for head in heads}) == len(heads)
    for head in heads:
        assert 20 <= len(head["description"]) <= 120, head["product"]
        assert head["description"].endswith("."), head["product"]
        price = Decimal(head["price"])
        assert Decimal(5) <= price <= Decimal(15), head["product"]
        assert price.as_tuple().exponent == -2, head["product"]


def test_no_product_names_an_ingredient_twice_or_only_optional_ones() -> None:
    lines: dict[str, list[dict[str, str]]] = defaultdict(list)
    for row in menu_rows():
        lines[row["product"]].append(row)
    for product, rows in lines.items():
        names = [row["ingredient"] for row in rows]
        assert len(set(names)) == len(names), product
        assert any(row["optional"] == "" for row in rows), product
        assert {row["optional"] for row in rows} <= {"", "yes"}, product


def test_exactly_the_ingredients_of_the_menu_are_stocked() -> None:
    used = {row["ingredient"] for row in menu_rows()} | {one.ingredient for one in SIZED_DRINKS}
    items = stock_items()
    assert {item.ingredient for item in items} == used
    assert len(items) == len(used)


def test_recipes_and_stock_measure_an_ingredient_in_the_same_dimension() -> None:
    stock = stock_by_name()
    for row in menu_rows():
        needed = parse_quantity(row["amount"], row["unit"])
        kept = parse_quantity("1", stock[row["ingredient"]].unit)
        assert needed.base_unit == kept.base_unit, f"{row['product']}: {row['ingredient']}"


def test_the_stock_serves_every_drink_but_the_bellini_twenty_times() -> None:
    stock = stock_by_name()
    for row in menu_rows():
        item = stock[row["ingredient"]]
        if item.tracking != "exact" or item.ingredient == PEACH:
            continue
        needed = parse_quantity(row["amount"], row["unit"]).base * SERVINGS_MIN
        assert parse_quantity(item.stock, item.unit).base >= needed, (
            f"{row['product']}: {row['ingredient']}"
        )


def test_only_exact_ingredients_have_a_stock() -> None:
    for item in stock_items():
        if item.tracking == "exact":
            assert parse_quantity(item.stock, item.unit).base > 0, item.ingredient
        else:
            assert item.tracking in ("ample", "binary"), item.ingredient
            assert (item.stock, item.threshold) == ("", ""), item.ingredient
