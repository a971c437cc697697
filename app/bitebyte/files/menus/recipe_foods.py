"""Looks up the foods of a recipe in plain text in the catalogue, the reader's only list of them."""

import functools
from collections.abc import Mapping
from typing import Final, NamedTuple

from bitebyte.classics.foods import Food, FoodFinder, food_lists, with_families
from bitebyte.classics.library import library
from bitebyte.classics.shelf import classic_named
from bitebyte.classics.vocabulary import Words, name_words, vocabulary
from bitebyte.files.menus.recipe_lines import is_never_stocked
from bitebyte.files.menus.text_words import DRINK_WORDS, ends_with
from bitebyte.measures.ingredient_text import LENGTH_MAX, split_ingredient
from bitebyte.measures.words import DESCRIPTIONS, PREPARATION

_CACHED_MAX: Final = 1_024
"""The reader asks about each line several times."""
_NAME_WORDS_MAX: Final = 5
_POURED_FORMS: Final = frozenset(name_words("syrup juice milk water tea shrub 汁 浆"))
_PREPARED: Final = frozenset(
    word for text in DESCRIPTIONS | PREPARATION if text.endswith("ed") for word in name_words(text)
)
"""The words that may follow a food, as in `1 lemon sliced`."""
_NO_INGREDIENTS: Final = frozenset(
    name_words("glass flute straw umbrella napkin pourer shaker candle mix mixer garnish")
).union(name_words("alcohol spirit liquor liqueur fizz bubbles boozy spiked none no nothing ice"))
"""The catalogue's words for equipment, and for a drink's contents in general."""


class FoodName(NamedTuple):
    text: str
    keys: frozenset[str] = frozenset()
    """Two names that share a key may mean the same ingredient, as `whiskey` and `bourbon` do."""
    is_liquid: bool = False
    has_alcohol: bool = False


def ends_in_food(line: str) -> bool:
    """Detects `Soda water` and `2 mint sprigs (slapped)`, but not `Gin Fizz`."""
    return food_at_end(split_ingredient(line).bare_name or line) is not None


def is_liquid(name: str) -> bool:
    food = food_at_end(name)
    return food is not None and food.is_liquid


def is_classic_drink(name: str) -> bool:
    """Detects a mixed drink of the library, under any of its names."""
    classic = classic_named(name)
    return classic is not None and len(classic.recipe) > 1


@functools.lru_cache(maxsize=_CACHED_MAX)
def foods_in(text: str) -> tuple[FoodName, ...]:
    """Returns the foods that a sentence adds to a drink."""
    return tuple(
        _named(text[found.start : found.end], found.words, found.food)
        for found in _finder().in_text(text)
        if found.food.keys and not _NO_INGREDIENTS.issuperset(found.words)
    )


@functools.lru_cache(maxsize=_CACHED_MAX)
def food_at_end(name: str) -> FoodName | None:
    """Returns the food that a name ends in. It may be only a form or a cut, such as `juice`."""
    name = name[-LENGTH_MAX:]
    known, words = vocabulary(), name_words(name)
    if is_never_stocked(name):
        return FoodName(name)
    if not words or (ends_with(name, DRINK_WORDS) and name not in library().kinds):
        return None
    for ending in (words[-length:] for length in range(_NAME_WORDS_MAX, 0, -1)):
        if food := food_lists().foods.get(ending) or _produce().get(ending):
            return _named(name, ending, food)
    last = words[-1]
    is_general = last in known.forms or last in known.cuts or last in known.flavours
    if is_general and last not in _NO_INGREDIENTS:
        return FoodName(name, is_liquid=last in _POURED_FORMS)
    # An adjective may follow the food: `Limettensaft frisch`.
    foods = _finder().in_words(words) if last in known.filler or last in _PREPARED else []
    return _named(name, words, foods[0]) if foods else None


def _named(text: str, words: Words, food: Food) -> FoodName:
    kinds = [kind for key in food.keys if (kind := library().kinds.get(key))]
    # A lemon and an egg are stocked as juice and egg white, but are not poured.
    is_whole = len(words) == 1 and words[0] in vocabulary().flavours
    is_poured = any(
        kind.base_unit == "ul"
        and not (kind.group == "kitchen" and (is_whole or "Egg" in kind.name))
        for kind in kinds
    )
    is_poured |= food.has_alcohol or words[-1] in _POURED_FORMS
    is_poured |= words in vocabulary().family_names
    return FoodName(text, with_families(food.keys), is_poured, food.has_alcohol)


@functools.cache
def _produce() -> Mapping[Words, Food]:
    """Returns the fruit, herbs and spices that are no kind of their own."""
    names = vocabulary().plain_garnishes - vocabulary().no_garnishes - food_lists().foods.keys()
    return {
        words: Food(frozenset({" ".join(words)}))
        for words in names
        if not _NO_INGREDIENTS.issuperset(words)
    }


@functools.cache
def _finder() -> FoodFinder:
    return FoodFinder(_produce())
