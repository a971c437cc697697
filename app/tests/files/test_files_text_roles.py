"""Tests the roles of a text's lines, and the user's corrections. ` / ` separates lines."""

from typing import get_args

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from bitebyte.classics.library import library
from bitebyte.files.menus.pasted_recipes import PastedText, read_pasted
from bitebyte.files.menus.recipe_foods import ends_in_food
from bitebyte.files.menus.recipe_text import read_recipe_text
from bitebyte.files.menus.text_words import Role

PAGE = (
    "Print / # Sours / ## Harbour / Serves 2 / Ingredients / 4 oz / gin / Stir in the honey."
    " / Glass: coupe / Quay: 2 oz rum, 1 oz lime. Shake. / For the syrup: / 1 cup sugar"
)


def paste(text: str, roles: dict[int, Role] | None = None) -> PastedText:
    return read_pasted(text.replace(" / ", "\n"), roles=roles or {})


def drinks(pasted: PastedText) -> list[str]:
    return [
        f"{x.name}: {', '.join(f'{line.amount} {line.ingredient}'.strip() for line in x.lines)}"
        for x in pasted.recipes
    ]


def test_each_written_line_has_a_role_and_a_recipe():
    assert [(line.role, line.recipe) for line in paste(PAGE).lines] == [
        *[("ignored", 0), ("ignored", 0), ("name", 0), ("servings", 0), ("ignored", 0)],
        *[("ingredient", 0), ("ingredient", 0), ("step", 0), ("glass", 0)],
        *[("ingredient", 1), ("step", 1), ("step", 1)],
    ]


@pytest.mark.parametrize(
    ("text", "roles", "expected"),
    [
        ("Harbour / 2 oz gin / 1 oz rum", {3: "ignored"}, ["Harbour: 2 oz Gin"]),
        ("Menu / Harbour / 2 oz gin", {1: "name"}, ["Menu: 2 oz Gin"]),
        ("2 oz gin / Stir. / Harbour", {3: "name"}, ["Harbour: 2 oz Gin"]),
        ("A / 2 oz gin / Cola / 1 oz rum", {3: "name"}, ["A: 2 oz Gin", "Cola: 1 oz Rum"]),
        ("A / 2 oz gin /  / Then / 1 oz rum", {4: "ignored"}, ["A: 2 oz Gin, 1 oz Rum"]),
        ("A / 2 oz gin / Stir in the honey.", {3: "ingredient"}, ["A: 2 oz Gin, Honey"]),
        ("A / 2 oz gin / Fill with soda and stir.", {3: "step"}, ["A: 2 oz Gin"]),
        ("A / 2 oz gin / Notes / 1 oz Zorp", {4: "ingredient"}, ["A: 2 oz Gin, 1 oz Zorp"]),
        ("A / Makes 2 / 2 oz gin", {2: "ignored"}, ["A: 2 oz Gin"]),
        ("A: 2 oz gin, 1 oz rum. Stir.", {1: "ingredient"}, ["A: 2 oz Gin, 1 oz Rum"]),
        ("A / 2 oz gin / 1 oz rum <!-- ignored -->", {}, ["A: 2 oz Gin"]),
    ],
)
def test_recipe_follows_the_stated_roles(text: str, roles: dict[int, Role], expected: list[str]):
    assert drinks(paste(text, roles)) == expected


def test_step_that_gives_a_line_stays_in_the_method():
    step = "Fill with soda water and stir."
    assert paste(f"Harbour / 2 oz gin / {step}").recipes[0].method == step


@pytest.mark.parametrize(
    ("text", "lacking"),
    [
        ("Stir in the honey.", ["honey"]),
        ("Shake the whiskey and lime for 20 seconds, and strain into a wine glass.", []),
        ("Ice / Stir. / Garnish with a cherry. / Print / 4.8 from 23 votes", []),
        ("Stir. / Notes / My aunt drank Campari.", []),
        ("Stir. / Notes / 1 oz Campari", ["1 oz Campari"]),
        ("Stir. If you like, add 1 oz cola.", ["1 oz cola"]),
        ("1 oz syrup 1 egg white", ["1 oz syrup 1 egg white"]),
    ],
)
def test_only_an_amount_or_a_known_ingredient_is_pointed_at(text: str, lacking: list[str]):
    lines = paste(f"Harbour / 2 oz bourbon / 1 oz lime juice / {text}").lines
    assert [found for line in lines for found in line.lacking] == lacking


def test_every_kind_of_the_catalogue_is_a_food():
    assert [name for name in library().kinds if not ends_in_food(name)] == []


@settings(max_examples=60)
@given(st.dictionaries(st.integers(1, 13), st.sampled_from(get_args(Role))))
def test_any_roles_leave_each_line_in_one_place(roles: dict[int, Role]):
    read = read_recipe_text(PAGE.replace(" / ", "\n"), roles)
    in_recipes = {row for recipe in read.recipes for row in recipe.rows}
    assert sorted([*in_recipes, *read.headings, *read.unplaced]) == list(read.written)


@pytest.mark.parametrize(
    "between",
    [
        "Gin and Tonic",
        "gin and tonic",
        "Shake and strain. / Tequila Cranberry",
        "Stir. / dock two",
        " / Highball",
    ],
)
def test_second_recipe_is_found_without_a_blank_line(between: str):
    text = f"Harbour / 60 ml rum / 25 ml lime juice / {between} / 50 ml gin / 100 ml tonic water"
    recipes = read_pasted(text.replace(" / ", "\n")).recipes
    assert [(recipe.name, len(recipe.lines)) for recipe in recipes] == [
        ("Harbour", 2),
        (between.rpartition(" / ")[2], 2),
    ]


@pytest.mark.parametrize("between", ["Soda water", "Ginger Beer", "Muddle. / mint leaves"])
def test_ingredient_without_an_amount_starts_no_recipe(between: str):
    text = f"Harbour / 60 ml rum / 25 ml lime juice / {between} / 10 ml gin / 5 ml sugar syrup"
    assert len(read_pasted(text.replace(" / ", "\n")).recipes) == 1
