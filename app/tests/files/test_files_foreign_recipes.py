import io
import json
import zipfile
from typing import Any

import pytest
from bar_scene import BarScene

from bitebyte.domain.commands import AnyCommand
from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.menu.import_commands import (
    CommitMenuImport,
    CommitRecipes,
    CreateMenuImport,
    commit_kind,
)
from bitebyte.domain.menu.menu_import import UNPRICED, ImportProduct, MenuImport
from bitebyte.domain.menu.product import Product
from bitebyte.domain.menu.product_commands import UpdateProduct
from bitebyte.files.menus.format_detection import choose_parser
from bitebyte.files.menus.json_menu import parse_json
from bitebyte.files.menus.parsed_menu import ParsedMenu
from bitebyte.files.menus.recipe_lines import CurrentMenu, ReadOptions
from bitebyte.measures.ingredient_text import split_ingredient

# Written for these tests, in the form of https://schema.org/Recipe.
DAIQUIRI = {
    "@context": "https://schema.org",
    "@type": ["Recipe", "NewsArticle"],
    "name": "Daiquiri &amp; friends",
    "description": "<p>Rum, lime,\n sugar.</p>",
    "recipeCategory": ["Sours"],
    "keywords": "classic, short",
    "recipeIngredient": [
        "60 ml (2 oz) white rum",
        "Juice of half a lime",
        "2 dashes Angostura bitters",
        "Ice",
        "Lime wheel, for garnish",
    ],
}
DAIQUIRI_LINES = [
    ("White rum", 60_000, False),
    ("Lime juice", 15_000, False),
    ("Angostura bitters", 1_800, False),
    ("Lime wheel", 1_000, True),
]

# In the form of Bar Assistant's recipe schema (cocktail-02.schema.json) and of its data pack.
NEGRONI: dict[str, Any] = {
    "_id": "negroni",
    "name": "Negroni",
    "instructions": "1. Stir with ice\n2. Strain into a glass",
    "garnish": "Orange peel",
    "abv": 24.55,
    "tags": ["Bitter", "Classic"],
    "glass": "Rocks",
    "method": "Stir",
    "ingredients": [
        {"_id": "gin", "amount": 30, "units": "ml", "optional": False, "sort": 1},
        {"_id": "campari", "amount": 22.5, "amount_max": 30, "units": "ml", "sort": 2},
        {"_id": "vermouth", "amount": 30, "units": "ml", "substitutes": [{"_id": "port"}]},
    ],
}
NAMES = {"gin": "Gin", "campari": "Campari", "vermouth": "Sweet vermouth", "port": "Port"}
SCHEMA = {"recipe": NEGRONI, "ingredients": [{"_id": i, "name": n} for i, n in NAMES.items()]}
PACKED = NEGRONI | {
    "ingredients": [line | {"name": NAMES[line["_id"]]} for line in NEGRONI["ingredients"]]
}
NEGRONI_LINES = [
    ("Gin", 30_000, False),
    ("Campari", 30_000, False),
    ("Sweet vermouth", 30_000, False),
    ("Orange peel", 1_000, True),
]

# In the format of TheCocktailDB's API responses.
COCKTAILDB = {
    "drinks": [
        {
            "idDrink": "1",
            "strDrink": "Gimlet",
            "strCategory": "Ordinary Drink",
            "strAlcoholic": "Alcoholic",
            "strGlass": "Coupe",
            "strInstructions": "Shake with ice.",
            "strTags": "IBA,Sour",
            "strIngredient1": "Gin",
            "strIngredient2": "Lime juice",
            "strIngredient3": None,
            "strMeasure1": "2 oz ",
            "strMeasure2": "Juice of 1 ",
            "strMeasure3": None,
        }
    ]
}


def read(content: Any, **options: Any) -> ParsedMenu:
    data = content if isinstance(content, bytes) else json.dumps(content).encode()
    return choose_parser(data)(data, currency="EUR", options=ReadOptions(**options))


def lines(parsed: ParsedMenu) -> list[tuple[str, int, bool]]:
    assert parsed.errors == ()
    (product,) = parsed.products
    return [(line.ingredient, line.quantity_base, line.is_optional) for line in product.lines]


def page(body: str) -> bytes:
    return f"\ufeff<!DOCTYPE html><html><head><title>Bar</title>{body}</html>".encode()


def script(document: Any) -> str:
    return f"<script type='application/ld+json'>{json.dumps(document)}</script>"


def pack(files: dict[str, Any]) -> bytes:
    content = io.BytesIO()
    with zipfile.ZipFile(content, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, document in files.items():
            archive.writestr(name, json.dumps(document))
    return content.getvalue()


@pytest.mark.parametrize(
    "content",
    [
        DAIQUIRI,
        [DAIQUIRI],
        {"@context": "https://schema.org", "@graph": [{"@type": "WebSite", "name": "A"}, DAIQUIRI]},
        {"@type": "WebPage", "mainEntity": DAIQUIRI | {"@type": "http://schema.org/Recipe"}},
        page(script({"@type": "Organization", "name": "B"}) + script({"@graph": [DAIQUIRI]})),
        page("<script type='application/ld+json'>{broken</script>" + script(DAIQUIRI) * 2),
        json.dumps(DAIQUIRI).encode("utf-16"),
    ],
)
def test_schema_org_recipe_is_found_in_each_json_ld_layout(content: Any) -> None:
    parsed = read(content)
    assert lines(parsed) == DAIQUIRI_LINES
    drink = parsed.products[0]
    assert (drink.name, drink.section, drink.description, drink.price_minor) == (
        "Daiquiri & friends",
        "Sours",
        "Rum, lime,\nsugar.",
        UNPRICED,
    )
    assert drink.details is not None
    assert drink.details.tags == ("classic", "short")
    (ice,) = (line for line in parsed.lines if line.quantity is None)
    assert (ice.ingredient, ice.reason[:18]) == ("Ice", "no amount is given")


def test_microdata_recipe_is_read_from_a_page() -> None:
    parsed = read(
        page(
            '<body><div itemscope itemtype="https://schema.org/Recipe">'
            '<h1 itemprop="name">Gimlet</h1>'
            '<img itemprop="image" src="a.jpg"><div itemprop="author" itemscope'
            ' itemtype="https://schema.org/Person"><b itemprop="name">Ada</b></div>'
            '<ul><li itemprop="recipeIngredient">60 ml <b>gin</b></li>'
            '<li itemprop="recipeIngredient">20 ml lime juice</ul><meta itemprop="recipeCategory"'
            ' content="Sours"></div><p>More</p>'
        )
    )
    assert lines(parsed) == [("Gin", 60_000, False), ("Lime juice", 20_000, False)]
    assert (parsed.products[0].name, parsed.products[0].section) == ("Gimlet", "Sours")


@pytest.mark.parametrize(
    "content",
    [
        SCHEMA,
        PACKED,
        [PACKED],
        pack({"cocktails/negroni/data.json": PACKED, "ingredients/gin/data.json": {"name": "Gin"}}),
        pack({"_meta.json": {"type": "schema"}, "cocktails/negroni/recipe.json": SCHEMA}),
    ],
)
def test_bar_assistant_recipe_is_imported_with_substitutes_and_details(content: Any) -> None:
    parsed = read(content)
    assert lines(parsed) == NEGRONI_LINES
    drink = parsed.products[0]
    assert drink.lines[2].substitutes == ("Port",)
    details = drink.details
    assert details is not None
    assert (details.glass, details.method, details.abv_permille, details.tags) == (
        "Rocks",
        f"Stir\n{NEGRONI['instructions']}",
        246,
        ("Bitter", "Classic"),
    )


@pytest.mark.parametrize(
    ("content", "abv_permille"),
    [
        ({**PACKED, "abv": 0}, None),
        ({**PACKED, "abv": 0.04}, None),
        ({**PACKED, "abv": "0-5 %"}, 50),
        ({"drinks": [{**COCKTAILDB["drinks"][0], "strAlcoholic": "Non alcoholic"}]}, None),
    ],
)
def test_another_programs_recipe_never_makes_a_drink_alcohol_free(
    content: Any, abv_permille: int | None
) -> None:
    details = read(content).products[0].details
    assert details is not None
    assert details.abv_permille == abv_permille


def test_thecocktaildb_drink_is_imported() -> None:
    parsed = read(COCKTAILDB)
    assert lines(parsed) == [("Gin", 60_000, False), ("Lime juice", 30_000, False)]
    assert parsed.products[0].section == "Ordinary Drink"
    assert parsed.products[0].details is not None
    assert parsed.products[0].details.method == "Shake with ice."


def test_import_keeps_the_price_and_section_of_an_existing_drink() -> None:
    today = {"negroni": ImportProduct("Short", "Negroni", "Ours.", 1_100, ())}
    (drink,) = read(PACKED, menu=CurrentMenu(today)).products
    assert (drink.section, drink.description, drink.price_minor) == ("Short", "Ours.", 1_100)


@pytest.mark.parametrize(
    ("line", "amount", "ingredient"),
    [
        ("1 ½ oz gin", "1 ½ oz", "Gin"),
        ("⅙ oz gin", "⅙ oz", "Gin"),
        ("3—4 oz gin", "3—4 oz", "Gin"),
        ("¾ oz. fresh lime juice (about 1 lime)", "¾ oz.", "Lime juice"),
        ("1½ ounces (45ml) bourbon", "1½ ounces (45 ml)", "Bourbon"),
        ("2 oz/60 ml Campari", "2 oz / 60 ml", "Campari"),
        ("1 egg white", "1", "Egg white"),
        ("8-10 mint leaves", "8-10", "Mint leaves"),
        ("1 (12 oz) can ginger beer", "1 (12 oz) can", "Ginger beer"),
        ("1 oz 151-proof rum", "1 oz", "151-proof rum"),
        ("juice of 2 oranges", "Juice of 2", "Orange juice"),
        ("Soda water, to top", "top up", "Soda water"),
        ("6 mint leaves, plus 1 sprig for garnish", "6", "Mint leaves"),
        ("2 x 25 ml gin", "2 x 25 ml", "Gin"),
        ("El Dorado 12", "", "El Dorado 12"),
        ("El Dorado 12: 2 oz", "2 oz", "El Dorado 12"),
        ("Four Roses 2 oz", "2 oz", "Four Roses"),
        ("Soda zum Auffüllen", "top up", "Soda"),
        ("2 EL Zucker", "2 EL", "Zucker"),
        ("dashes of bitters", "dashes", "Bitters"),
        ("freshly ground pepper", "", "Freshly ground pepper"),
        ("", "", ""),
    ],
)
def test_recipe_line_is_split_into_amount_and_ingredient(
    line: str, amount: str, ingredient: str
) -> None:
    found = split_ingredient(line)
    assert (found.amount, found.ingredient) == (amount, ingredient)


def upload_and_commit_command(scene: BarScene, content: Any) -> AnyCommand:
    parsed = read(content)
    upload = scene.command(
        CreateMenuImport,
        products=parsed.products,
        ingredients=parsed.ingredients,
        errors=parsed.errors,
    )
    menu_import = scene.accepted(upload).answer
    assert isinstance(menu_import, MenuImport)
    return scene.command(commit_kind(menu_import), import_id=upload.id)


def test_a_drink_without_a_price_is_not_sold_until_it_has_one() -> None:
    scene = BarScene()
    scene.accepted(upload_and_commit_command(scene, PACKED))
    (negroni,) = (row for row in scene.state.rows.values() if isinstance(row, Product))
    assert negroni.status == "unpriced"
    shown = scene.command(UpdateProduct, product_id=negroni.id, status="active")
    assert scene.refused(shown).errors[0].pointer == "/price_minor"
    for change in ({"status": "hidden"}, {"description": "Bitter."}):
        kept = scene.accept(UpdateProduct, product_id=negroni.id, **change).answer
        assert kept is not None
        assert kept.status == "unpriced"
    priced = scene.command(UpdateProduct, product_id=negroni.id, price_minor=900)
    product = scene.accepted(priced).answer
    assert product is not None
    assert (product.status, product.price_minor) == ("active", 900)
    scene.accepted(upload_and_commit_command(scene, PACKED))
    again = scene.state.rows[negroni.key]
    assert isinstance(again, Product)
    assert (again.status, again.price_minor) == ("active", 900)


def test_archived_unpriced_drink_needs_a_price_to_be_reactivated() -> None:
    scene = BarScene()
    scene.accepted(upload_and_commit_command(scene, PACKED))
    (negroni,) = (row for row in scene.state.rows.values() if isinstance(row, Product))
    away = scene.command(UpdateProduct, product_id=negroni.id, status="archived")
    assert scene.accepted(away).answer.status == "unpriced_archived"
    back = scene.command(UpdateProduct, product_id=negroni.id, status="active")
    assert scene.refused(back).errors[0].pointer == "/price_minor"
    priced = scene.command(UpdateProduct, product_id=negroni.id, status="active", price_minor=900)
    assert scene.accepted(priced).answer.status == "active"


def test_release_1_commit_command_refuses_unpriced_drinks() -> None:
    scene = BarScene()
    command = upload_and_commit_command(scene, PACKED)
    assert isinstance(command, CommitRecipes)
    old = CommitMenuImport(
        id=command.id,
        at_ms=command.at_ms,
        actor_id=command.actor_id,
        bar_id=command.bar_id,
        import_id=command.import_id,
    )
    assert scene.refused(old).code == "import_has_errors"
    assert not [row for row in scene.state.rows.values() if isinstance(row, Ingredient)]


def test_recipe_without_a_name_is_refused_with_the_reason() -> None:
    (fault,) = read({"@type": "Recipe", "recipeIngredient": ["3 cl gin"]}).errors
    assert "a recipe without a `name`" in fault.message


def test_html_character_references_are_decoded_exactly_once() -> None:
    name, once = "Gin &amp;amp co", "Gin &amp co"
    parts = {"name": name, "amount": 30, "units": "ml"}
    as_text = lines(read(DAIQUIRI | {"recipeIngredient": [f"30 ml {name}"]}))
    in_parts = lines(read(NEGRONI | {"ingredients": [parts], "garnish": f"{name} peel"}))
    assert [line[0] for line in as_text + in_parts] == [once, once, f"{once} peel"]


def test_a_cocktaildb_measure_without_an_ingredient_makes_the_recipe_incomplete() -> None:
    parsed = parse_json(b'{"strDrink": "Neat", "strMeasure1": "2 oz"}', currency="EUR")
    assert [drink.reasons for drink in parsed.incomplete] == [("a line names no ingredient",)]


@pytest.mark.parametrize(
    ("garnish", "tracked", "on_ticket"),
    [
        ("orange peel; cherry", ["Orange peel", "Cherry"], None),
        (
            "orange slice, 2 cherries and a mint sprig",
            ["Orange slice", "Cherries", "Mint sprig"],
            None,
        ),
        ("lime wheel, thinly sliced", ["Lime wheel"], None),
        ("lemon and lime wheels", [], "lemon and lime wheels"),
        ("None", [], None),
    ],
)
def test_each_garnish_gets_a_line_unless_they_cannot_be_told_apart(
    garnish: str, tracked: list[str], on_ticket: str | None
):
    (drink,) = read(PACKED | {"garnish": garnish}).products
    assert [line.ingredient for line in drink.lines if line.is_garnish] == tracked
    assert drink.details.garnish == on_ticket


def test_garnish_that_is_too_long_for_a_recipe_line_is_kept_for_the_label():
    garnish = "A few toasted almonds, crushed and sprinkled on top"
    (drink,) = read(NEGRONI | {"garnish": garnish}).products
    assert drink.details.garnish == garnish


STEPS = ["Shake the juice and the syrup hard with plenty of ice, and strain.", "Top with Prosecco."]
HOW_TO = [{"@type": "HowToStep", "name": "Step", "text": step} for step in STEPS]


@pytest.mark.parametrize(
    "content",
    [
        DAIQUIRI | {"recipeInstructions": HOW_TO},
        DAIQUIRI | {"recipeInstructions": [{"name": "The drink", "itemListElement": HOW_TO}]},
        {"name": "Fizz", "ingredients": ["30 ml lemon juice"], "directions": STEPS},
        COCKTAILDB["drinks"][0] | {"strInstructions": "\r\n".join(STEPS)},
    ],
)
def test_steps_become_the_method_because_the_label_depends_on_them(content: Any) -> None:
    (product,) = read(content).products
    assert product.details.method == "\n".join(STEPS)


@pytest.mark.parametrize("header", ["Instructions", "Directions"])
def test_a_tables_steps_become_the_method_without_a_question(header: str) -> None:
    table = f"Name,Ingredients,{header}\nSunny,100 ml orange juice,Top with Prosecco.\n"
    (product,) = read(table.encode()).products
    assert product.details.method == "Top with Prosecco."
