"""Tests recipes in plain text. The texts imitate pages, messages and notes, and were written for
these tests. In them, ` / ` separates lines."""

from typing import Any

import msgspec
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from bitebyte.files.menus.format_detection import choose_parser
from bitebyte.files.menus.parsed_menu import ParsedMenu
from bitebyte.files.menus.pasted_recipes import read_pasted
from bitebyte.files.menus.recipe_lines import ReadOptions
from bitebyte.files.menus.recipe_text import read_recipe_text
from bitebyte.files.menus.table_menu import parse_csv
from bitebyte.files.menus.text_lines import TEXT_LINES_MAX
from bitebyte.files.menus.text_menu import parse_text
from bitebyte.files.tables.column_mapping import MappingOverrides

GIN_LIME = ("2 oz gin", "1 oz lime")
HARBOUR = {"name": "Harbour", "lines": GIN_LIME}

TEXTS: dict[str, tuple[str, list[dict[str, Any]], list[str]]] = {
    "note": (
        "Harbour / Mint leaves / 2 oz gin / Top with soda /  / stir, strain"
        " / garnish with a cherry",
        [{"name": "Harbour", "lines": ("Mint leaves", "2 oz gin", "Top with soda"),
          "method": "stir, strain", "garnish": "a cherry"}],
        [],
    ),
    "message": (
        "try this one 🍸 / Harbour: 2 oz gin and 1 oz lime. Shake, garnish with mint and enjoy",
        [HARBOUR | {"method": "Shake, garnish with mint and enjoy", "garnish": "mint"}],
        ["try this one 🍸"],
    ),
    "page": (
        "Jump to Recipe / Harbour / 4.8 from 23 votes / Serves 2 / Ingredients / 1x2x / ▢ / 2 oz"
        " / gin / ▢ / 1 oz / lime / For the syrup: / 1 cup sugar / Instructions / Shake with ice."
        " / Notes / 2 oz mezcal works too / https://example.org/harbour",
        [HARBOUR | {"method": "Shake with ice.\nFor the syrup:\n1 cup sugar",
                    "servings": ("Serves 2",), "unread_keys": ("For the syrup",),
                    "source": "https://example.org/harbour"}],
        ["Jump to Recipe", "4.8 from 23 votes", "1x2x", "Notes", "2 oz mezcal works too"],
    ),
    "markdown": (
        "# Sours / ## Harbour - €9 / A sharp drink for a warm evening. / ### Why it works"
        " / Balance. / ### Ingredients / * **2 oz** [gin](gin.md) / * 1 oz lime / ### Method"
        " / 1. Shake. / 2. Wait. / **Glass:** Coupe / # To try / - Zombie",
        [HARBOUR | {"section": "Sours", "price": "€9", "method": "Shake.\nWait.", "glass": "Coupe",
                    "description": "A sharp drink for a warm evening."}],
        ["### Why it works", "Balance.", "# To try", "- Zombie"],
    ),
    "tools between the list and the steps": (
        "# Harbour / ## Requirements / - 2 oz gin / - 1 oz lime / - Sea salt, to rim the glass"
        " / ## Tools Needed / - Mixing glass / - Jigger (for measuring) / ## Instructions / Stir.",
        [HARBOUR | {"lines": (*GIN_LIME, "Sea salt, to rim the glass"), "method": "Stir."}],
        ["## Tools Needed", "- Mixing glass", "- Jigger (for measuring)"],
    ),
    "author above the title, and numbered versions": (
        "--- / author: Dock Bar / title: Harbour / --- / ## Number 1 / - 2 oz gin / - 1 oz lime"
        " / ## Number 2 / - 2 oz rum / - 1 oz lime",
        [HARBOUR | {"name": "Harbour (Number 1)", "source": "Dock Bar"},
         {"name": "Harbour (Number 2)", "lines": ("2 oz rum", "1 oz lime"), "source": "Dock Bar"}],
        ["author: Dock Bar"],
    ),
    "a cut with a number": (
        "Harbour / 2 oz gin / 2 limes, each cut into 6 wedges",
        [HARBOUR | {"lines": ("2 oz gin", "2 limes")}],
        [],
    ),
    "front matter and a table": (
        '--- / layout: post / title: "Harbour" / --- / | Ingredient | Amount | / |---|---|'
        " / | gin | 2 oz | / | lime | 1 oz |",
        [HARBOUR],
        ["layout: post"],
    ),
    "no blank lines": (
        "SOURS / Harbour / 2 oz gin / 1 oz lime / Quay / 2 oz gin / 1 oz lime / Nutmeg",
        [HARBOUR | {"section": "SOURS"},
         {"name": "Quay", "lines": (*GIN_LIME, "sprinkle Nutmeg"), "section": "SOURS"}],
        [],
    ),
    "names that look like lines or steps": (
        "Twist of Fate / 2 oz gin /  / Gin Tonic / 2 oz gin /  / Stir Crazy / 2 oz gin",
        [{"name": name, "lines": ("2 oz gin",)}
         for name in ("Twist of Fate", "Gin Tonic", "Stir Crazy")],
        [],
    ),
    "a blank line after every line": (
        "Harbour /  / 2 oz gin /  / Egg white /  / 1 oz lime",
        [{"name": "Harbour", "lines": ("2 oz gin", "1 Egg white", "1 oz lime")}],
        [],
    ),
    "counted ingredients": (
        "Harbour / 2 oz gin / 1 egg white / 2 cardamom pods / 1 oz lime / 1 olive / 3 lychees",
        [{"name": "Harbour", "lines": ("2 oz gin", "1 egg white", "2 cardamom pods", "1 oz lime",
                                       "1 olive", "3 lychees")}],
        [],
    ),
    "recipe card": (
        "Harbour / Course Drinks / - 2 oz gin / - Salt for the glass",
        [{"name": "Harbour", "lines": ("2 oz gin", "Salt for the glass")}],
        ["Course Drinks"],
    ),
    "a part under its own heading": (
        "## Harbour / 2 oz gin / 1 oz lime / ### Foam / 1 oz aquafaba",
        [HARBOUR | {"method": "Foam\n1 oz aquafaba", "unread_keys": ("Foam",)}],
        [],
    ),
    "no names": (
        "2 oz gin / 1 oz lime / Shake /  / 2 oz rum",
        [{"lines": GIN_LIME, "method": "Shake"}, {"lines": ("2 oz rum",)}],
        [],
    ),
    "amounts below their names": (
        "Harbour / gin / 2 oz / lime / 1 oz", [HARBOUR], [],
    ),
    "german": (
        "Hafen / Zutaten für 2 Personen / 4,5 cl Gin / Eiswürfel / Alles auf Eis rühren."
        " / Deko: Minze",
        [{"name": "Hafen", "lines": ("4,5 cl Gin", "Eiswürfel"), "servings": ("für 2 Personen",),
          "method": "Alles auf Eis rühren.", "garnish": "Minze"}],
        [],
    ),
    "french": (
        "Port / Ingrédients : / 4 cl de rhum / Eau gazeuse / Préparation / Versez le rhum.",
        [{"name": "Port", "lines": ("4 cl de rhum", "Eau gazeuse"), "method": "Versez le rhum."}],
        [],
    ),
    "spanish": (
        "Puerto / 50 ml de ron / Agita con hielo. / Decora con menta.",
        [{"name": "Puerto", "lines": ("50 ml de ron",), "method": "Agita con hielo.",
          "garnish": "menta"}],
        [],
    ),
    "chinese": (
        "港口 / 材料： / 金酒 45毫升 / 做法： / 1、杯中加满冰块。 / 装饰：青柠角",
        [{"name": "港口", "lines": ("金酒 45毫升",), "method": "杯中加满冰块。",
          "garnish": "青柠角"}],
        [],
    ),
    "too long for its field": (
        f"Harbour / 2 oz gin / 1 oz lime / Glass: {'x' * 81}", [HARBOUR], [f"Glass: {'x' * 81}"],
    ),
    "only a link": ("https://example.org/harbour", [], ["https://example.org/harbour"]),
}  # fmt: skip


def text_of(short: str) -> str:
    return short.replace(" / ", "\n")


def upload(short: str, **options: Any) -> ParsedMenu:
    data = text_of(short).encode()
    assert choose_parser(data) is parse_text  # Otherwise a shelf list would be refused as a menu.
    return parse_text(data, currency="EUR", options=ReadOptions(**options))


@pytest.mark.parametrize(("text", "recipes", "unplaced"), TEXTS.values(), ids=TEXTS)
def test_text_is_read_as_recipes(text: str, recipes: list[dict[str, Any]], unplaced: list[str]):
    read = read_recipe_text(text_of(text))
    fields = map(msgspec.structs.asdict, read.recipes)
    ignored = {"remarks", "rows", "is_on_sale", "is_written_out"}
    assert [{k: v for k, v in one.items() if v and k not in ignored} for one in fields] == recipes
    assert [read.written[number] for number in read.unplaced] == unplaced


LINES = sorted({line for text, _, _ in TEXTS.values() for line in text.split(" / ")})


@settings(max_examples=60)
@given(st.lists(st.sampled_from(LINES) | st.text(max_size=12), max_size=20))
def test_every_line_of_any_text_has_exactly_one_place(lines: list[str]):
    text = "\n".join(lines)
    read = read_recipe_text(text)
    in_recipes = [row for recipe in read.recipes for row in recipe.rows]
    assert sorted([*in_recipes, *read.headings, *read.unplaced]) == list(read.written)
    assert "".join("".join(read.written.values()).split()) == "".join(text.split())
    assert len(read_pasted(text).recipes) == len(read.recipes)


def test_pasted_amounts_make_one_drink_and_the_rest_stays_visible():
    pasted = read_pasted(
        text_of(
            "# Sours / ## Harbour / Serves 4 / - 6 oz gin / - 2 parts rum / - Top with soda / - Ice"
            " / - 1 oz syrup 1 egg white / - a lime / --- / ## Quay / Makes 1 jug / - 6 oz gin"
            " / - lime wheel and cherry, for garnish"
        ),
    )
    harbour, quay = pasted.recipes
    amounts = [line.amount for line in harbour.lines]
    assert amounts == ["1.5 oz", "0.5 part", "Top with", "0.25 piece"]
    assert harbour.unplaced == ("Ice", "1 oz syrup 1 egg white")
    assert (quay.lines[0].amount, quay.unplaced) == ("6 oz", ("Makes 1 jug",))
    assert [line.ingredient for line in quay.lines if line.is_garnish] == ["Lime wheel", "Cherry"]
    assert pasted.unplaced == ("# Sours",)


def test_file_of_recipes_imports_and_accounts_for_each_line():
    harbour = "## Harbour / - 2 oz gin"
    parsed = upload(f"[Home](a.md) / # Sours / {harbour} / {harbour} / ## Zombie / Ask Sam for it.")
    (drink,) = parsed.products
    assert (drink.section, drink.name, drink.lines[0].quantity_base) == ("Sours", "Harbour", 60_000)
    entries = parsed.entries
    assert (entries.headings, entries.imported) == ((2,), (3, 4))
    assert [(entry.rows, entry.reason) for entry in entries.left_out] == [
        ((1,), "remark"),
        ((5, 6), "duplicate"),
        ((7,), "unread"),
        ((8,), "remark"),
    ]


@pytest.mark.parametrize(
    "text",
    [
        "Cocktails / Harbour / 2 oz gin / 1 oz lime",
        "Harbour / Gin 50 ml / Lime juice 20 ml",
        "Harbour / Ingredients / 1 bottle wine / 1 l soda",
        "Harbour: 2 oz gin, 1 oz lime",
    ],
)
def test_file_is_recognised_as_recipes(text: str):
    assert [drink.name for drink in upload(text).products] == ["Harbour"]


@pytest.mark.parametrize(
    "text",
    [
        "Name / Harbour / Espresso 30 ml / Gin 40 ml",
        "Whisky / Talisker 4 cl / Rye 4 cl",
        "Spirits / 2 cl Korn / 2 cl Gin",
        "At the bar / 2 cl Korn 2.00 / 4 cl Gin €5",
        "## Gin / - 2 bottles Tanqueray / - 700 ml Campari",
        "Harbour / Quay / Gin Tonic",
        'Foo,Bar / Harbour,"Shaken / Sharp / 2 oz gin / 1 oz lime"',
        "# Menu / | Name | Ingredient | Amount | / |---|---|---| / | Harbour | gin | 2 oz |",
        "Harbour\t\t / \t2 oz\tgin / \t1 oz\tlime",
    ],
)
def test_table_or_list_is_not_taken_for_recipes(text: str):
    parsed, table = upload(text), parse_csv(text_of(text).encode(), currency="EUR")
    assert repr(parsed.mapping and parsed.mapping.columns) == repr(
        table.mapping and table.mapping.columns
    )
    # A mapping is equal only to itself.
    assert msgspec.structs.replace(parsed, mapping=table.mapping) == table


@pytest.mark.parametrize("file_name", ["menu.csv", ""])
def test_comments_above_a_header_are_no_headings(file_name: str):
    rows = 'Name,Price,Ingredients / Harbour,9,"2 oz gin, 1 oz lime" / Quay,8,"2 oz rum, 1 oz lime"'
    parsed = upload(f"# Exported: 2024-08-09 / # Source: till / {rows}", file_name=file_name)
    assert [(x.name, len(x.lines)) for x in parsed.products] == [("Harbour", 2), ("Quay", 2)]


def test_stated_columns_make_any_text_a_table():
    stated = MappingOverrides(("#1=product",), header_row=0)
    assert len(upload("Harbour / 2 oz gin", stated=stated).products) == 2


def test_file_with_too_many_lines_is_refused():
    (error,) = upload("## Harbour / - 2 oz gin" + f" / {'-' * 50}" * TEXT_LINES_MAX).errors
    assert "split the file" in error.message
