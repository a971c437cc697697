"""Tests how a garnish text changes a drink's label. The expected values are model-labelled."""

import pytest
from msgspec.structs import replace

from bitebyte.classics.garnishes import GarnishMatcher, ingredient_name
from bitebyte.domain.inventory.contents import IngredientContents
from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.menu.product import Product, RecipeLine
from bitebyte.domain.menu.product_details import ProductDetails
from bitebyte.read_models.drink_labels import label_of

Declared = dict[str, tuple[str, ...] | None]
NUTS = ("nuts",)
JAR = Ingredient("", "", "", "piece", "mpc", "ample", 0, 0, None, None, None, False, None, 0)


def label(garnish: str, stock: Declared, poured: str = "Gin") -> tuple[tuple[str, ...], bool]:
    """Returns the allergens, and whether they are incomplete. Each name is also its id."""
    stock = {"Gin": (), **stock}
    contents = {name: IngredientContents(name, "", None, said) for name, said in stock.items()}
    ingredients = [replace(JAR, id=name, name=name) for name in stock]
    recipe = (RecipeLine(poured, "1", "piece", 1_000),)
    drink = Product(
        id="",
        bar_id="",
        name="Sour",
        section="",
        position=0,
        description="",
        price_minor=0,
        recipe=recipe,
        recipe_version=1,
        status="active",
        created_at_ms=0,
        details=ProductDetails(garnish=garnish),
    )
    found = label_of(
        drink, recipe, contents, read_garnish=GarnishMatcher(ingredients, contents).read
    )
    return found.allergens, found.is_incomplete


@pytest.mark.parametrize(
    "garnish",
    [
        *("", "None", "No garnish", "N/A", "-", "Half a lime", "1/2 lime", "½ lemon"),
        *("Cucumber slice", "2 lime wedges and a sprig of mint", "Lemon wedge or twist"),
        *("Freshly grated nutmeg", "3 coffee beans", "Ginger", "Pineapple leaves", "Halbe Limette"),
        *("3 granos de café", "Quartier de citron"),
        "Orange peel (expressed and dropped or perched on rim)",
    ],
)
def test_plain_garnish_needs_no_declaration(garnish: str) -> None:
    assert label(garnish, {"Mint": None, "Lemon juice": ("sulphites",)}) == ((), False)


@pytest.mark.parametrize(
    "garnish",
    [
        *("Toasted almonds", "Orange biscuit", "Mint 🥜", "🥜", "Lime and peanuts", "Cheese straw"),
        *("Half and half", "Ice cream", "Candied ginger", "Celery salt rim", "Blue cheese olive"),
        *("Maraschino cherry", "Dried apple", "Lemon cream", "杏仁片", "Mint chocolate", "?"),
    ],
)
def test_any_other_garnish_is_undeclared_until_the_bar_declares_that_name(garnish: str) -> None:
    stock: Declared = {"Olive": (), "Cream": (), "Orange": ()}
    assert label(garnish, stock) == ((), True)
    asked = GarnishMatcher((), {}).read(garnish)[-1].name
    assert label(garnish, {**stock, asked: NUTS}) == (NUTS, False)


@pytest.mark.parametrize(
    ("garnish", "stock", "expected"),
    [
        ("Selleriestange", {}, (("celery",), False)),
        ("Celery stick, 🥜", {}, (("celery",), True)),
        ("Maraschinokirsche", {"Luxardo Maraschino cherries": NUTS}, (NUTS, False)),
        ("Maraschino cherry", {"Maraschino cherry": NUTS, "Cocktail cherry": None}, (NUTS, True)),
        ("3 green olives on a pick", {"Olives": NUTS}, (NUTS, False)),
        ("Half a lime", {"Limes": ("sulphites",)}, (("sulphites",), False)),
        ("Fruit & nut mix", {"Fruit and nut mix": NUTS}, (NUTS, False)),
    ],
)
def test_garnish_adds_its_allergens(garnish: str, stock: Declared, expected: object) -> None:
    assert label(garnish, stock) == expected


def test_garnish_is_the_brand_that_the_recipe_names() -> None:
    stock: Declared = {"Cocktail cherry": NUTS, "Maraschino cherry": None}
    assert label("Maraschino cherry", stock, poured="Cocktail cherry") == (NUTS, False)


@pytest.mark.parametrize(
    ("garnish", "name"),
    [
        ("Angostura bitters on top", "Angostura bitters"),
        ("Top with Champagne", "Champagne"),
        ("Dash of Peychaud's bitters", "Peychaud's bitters"),
        ("Maraschino cherry for garnish", "Maraschino cherry"),
        ("Luxardo cherry on a pick", "Luxardo cherry"),
        ("Half and half", "Half and half"),
        ("7 Up", "7 Up"),
    ],
)
def test_an_answered_garnish_is_named_without_how_it_is_served(garnish: str, name: str) -> None:
    assert ingredient_name(garnish) == name
