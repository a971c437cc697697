"""Tests that an import keeps the text that a label needs. In the texts, ` / ` separates lines."""

import json
from typing import Any

import menu_samples
import pytest

from bitebyte.classics.mentions import MentionMatcher
from bitebyte.domain.menu.menu_import import ImportProduct
from bitebyte.domain.menu.product_details import METHOD_LENGTH_MAX
from bitebyte.files.menus.format_detection import choose_parser
from bitebyte.files.menus.pasted_recipes import read_pasted
from bitebyte.files.menus.recipe_lines import CurrentMenu, ReadOptions

UNLISTED = MentionMatcher((), {}, {}).unlisted_foods
LINES = "- 150 ml cola / - 20 ml rum syrup / - 1 egg white"
LEMO = f"# Lemo / {LINES} /  / Stir. / "


def drinks(text: str | bytes, **menu: Any) -> tuple[ImportProduct, ...]:
    data = text.replace(" / ", "\n").encode() if isinstance(text, str) else text
    read = ReadOptions(menu=CurrentMenu(unlisted_foods=UNLISTED, **menu))
    return choose_parser(data)(data, currency="EUR", options=read).products


def methods(text: str | bytes, **options: Any) -> list[str | None]:
    return [drink.details and drink.details.method for drink in drinks(text, **options)]


@pytest.mark.parametrize(
    ("text", "added"),
    [
        (f"{LEMO} / Note: contains nuts", "contains nuts"),
        (f"{LEMO} / Tip: top with rum", "top with rum"),
        (f"{LEMO} / ## Notes / Lovely. Add some cream.", "Add some cream."),
        (f"{LEMO} / Source: Sam, who adds Prosecco", "Sam, who adds Prosecco"),
        (f"{LEMO} / Glass: coupe rimmed with pistachios", "coupe rimmed with pistachios"),
        (f"{LEMO} / ABV: 5%", "ABV: 5%"),
        (f"--- / notes: has nuts / --- / {LEMO}", "has nuts"),
        (LEMO.replace("Lemo", "Lemo / Contains Nuts"), "Contains Nuts"),
        (LEMO.replace("Lemo", "Lemo Recipe with Almonds"), "Lemo Recipe with Almonds"),
        (LEMO.replace("cola", "cola (or Prosecco)"), "Cola (or Prosecco)"),
        (f"--- / alcohol: / - none / --- / {LEMO}", ""),
        (f"{LEMO} / Note: the egg white makes it frothy, and it has no nuts", ""),
        (f"{LEMO} / Source: Milk & Honey / Adapted from Liquor.com / https://a.example/rum", ""),
        (f"Gin Cocktails / {LEMO} / [Eggnog](a.md) / Keyword: rum / Related recipes / Gin", ""),
    ],
)
def test_other_text_joins_the_method_if_it_names_a_further_food(text: str, added: str):
    expected = f"Stir.\n{added}".strip()
    assert methods(text) == [expected]
    assert methods(menu_samples.archive({"a.md": text.replace(" / ", "\n").encode()})) == [expected]
    (pasted,) = read_pasted(text.replace(" / ", "\n"), unlisted_foods=UNLISTED).recipes
    assert pasted.method == expected


@pytest.mark.parametrize(
    "text",
    [
        json.dumps(
            {"name": "Lemo", "ingredients": ["20 cl cola"], "notes": [{"text": "Has nuts"}]}
        ),
        "Name,Price,Description,Notes / Lemo,3,Fresh,Has nuts",
        "Name,Price,Description / Lemo,3,Fresh / ,,Has nuts",
        "Name,Price,Description,Notes / Lemo,3,Fresh, / Quay,4,Dry, / Lemo,3,Fresh,Has nuts",
    ],
)
def test_a_note_is_added_once_to_the_method_that_the_drink_has(text: str):
    assert methods(text, methods={"lemo": "Stir."})[:1] == ["Stir.\nHas nuts"]
    assert methods(text, methods={"lemo": "Stir.\nHas nuts"})[:1] == [None]


def test_text_above_several_recipes_counts_for_each():
    text = (
        f"All may contain nuts. /  / # Sours / ## Lemo / {LINES} / ## Zombie / Ask for gin."
        f" / # Fizzes / These have Prosecco. / ## Quay / {LINES}"
    )
    assert methods(text) == ["All may contain nuts.", "All may contain nuts.\nThese have Prosecco."]


def test_the_note_of_a_duplicate_counts():
    assert methods(f"{LEMO} / {LEMO} / Note: has nuts") == ["Stir.\nhas nuts"]


def test_a_full_method_ends_with_the_foods_that_it_has_no_room_for():
    (method,) = methods(LEMO + "Stir it once more. / Stir again. / " * 70 + "Add gin. / Tip: nuts")
    assert method is not None
    assert (len(method) <= METHOD_LENGTH_MAX, method.splitlines()[-1]) == (True, "(gin, nuts)")


@pytest.mark.parametrize(
    "text",
    [
        "--- / title: Lemo / abv: 5 / tags: [a, b] / allergens: [milk, Eier]"
        " / ingredients: [200 ml cola] / ---",
        "--- / abv: 5% / tags: / - a / - b / allergens: /   - milk /   - eggs / ---"
        " / # Lemo / ## Ingredients / - 200 ml cola",
    ],
)
def test_front_matter_gives_the_abv_allergens_and_tags(text: str):
    (drink,) = drinks(text)
    assert (details := drink.details) is not None
    assert (details.abv_permille, details.tags, details.method) == (50, ("a", "b"), None)
    assert (set(details.allergens or ()), len(drink.lines)) == ({"milk", "eggs"}, 1)


def test_an_unknown_allergen_in_front_matter_holds_the_drink_back():
    assert drinks(f"--- / allergens: [kiwi] / --- / {LEMO}") == ()


def test_markdown_with_one_ingredient_is_a_recipe():
    text = "--- / title: Lemo / --- / ## Ingredients / - 200 ml cola / ## Steps / 1. Pour."
    assert ([drink.name for drink in drinks(text)], methods(text)) == (["Lemo"], ["Pour."])
