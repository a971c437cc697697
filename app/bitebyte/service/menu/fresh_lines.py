"""Restates a free-text recipe line for the produce that a home bar's shelf has, or would create.

Imports and the editor both use this, so a drink and a purchase meet in one ingredient in either
order. Only plain names of food without a label qualify: any other word may add an allergen.
"""

import re
from collections.abc import Iterable
from contextlib import suppress
from fractions import Fraction
from typing import Final

from bitebyte.classics.brands import identify, kind_named, kind_of
from bitebyte.classics.library import Kind, library
from bitebyte.classics.packs import JUICES, usual_pack
from bitebyte.classics.produce import is_fresh
from bitebyte.classics.vocabulary import name_words
from bitebyte.domain.kernel.units import Quantity, QuantityError
from bitebyte.files.measures.parser import NO_SIZES, format_amount_of
from bitebyte.files.menus.counted_amounts import counts_whole
from bitebyte.files.menus.recipe_lines import FreshLine, LineRefused, read_amount
from bitebyte.files.tables import headers
from bitebyte.service.inventory.ingredient_views import IngredientView
from bitebyte.service.inventory.name_matches import is_measured_in
from bitebyte.service.inventory.suggested_packs import cuts_of, is_produce
from bitebyte.service.menu.shelf_matches import (
    ShelfMatcher,
    is_bought_whole,
    kind_of_pieces,
    names_whole_ones,
)

_LAST_WORD: Final = re.compile(r"(.*\w) \(?(\w+)\)?")
_QUALITIES: Final = frozenset({"fresh", "small", "medium", "large"})


class FreshLines:
    """`aliases` maps each stored alias to an ingredient id."""

    def __init__(self, kept: Iterable[IngredientView], aliases: dict[str, str]) -> None:
        self._shelf = ShelfMatcher(kept, aliases)

    def restate(self, name: str, amount: str, is_garnish: bool) -> FreshLine | None:
        """Returns None if the line is to be read as it was written."""
        named = self._shelf.named(name)
        if named and named.ingredient.base_unit != "ul":
            return None
        with suppress(LineRefused, QuantityError):
            reading = read_amount(amount, "", name, NO_SIZES)
            if reading.quantity.base_unit == "ul" and not named:
                return self._squeezed(name, amount)
            if reading.quantity.base_unit == "mpc" and not reading.is_optional:
                return self._counted(name, amount, reading.quantity, is_garnish=is_garnish)
        return None

    def _squeezed(self, name: str, amount: str) -> FreshLine | None:
        kind = kind_named(name)
        if kind is None or kind.name not in JUICES.values() or self._shelf.of_kind(kind.name):
            return None
        fruit = self._shelf.find(name, is_bottled=False)
        if fruit and _is_plain(fruit.ingredient.name) and is_measured_in(fruit, "ul"):
            return FreshLine(fruit.ingredient.name, amount)
        return None

    def _counted(
        self, name: str, amount: str, typed: Quantity, *, is_garnish: bool
    ) -> FreshLine | None:
        food, cut = _split_cut(name) if typed.unit == "piece" else (name, "")
        if name.endswith("s)") and Fraction(typed.amount) <= 1:
            cut = ""  # `1 lime (wedges)` is a lime that is cut into wedges.
        if not _is_plain(food):
            return None
        kind, kept = kind_of(food), self._shelf.find(food, is_bottled=False)
        if kind and kind.base_unit == "ul":
            count = Fraction(typed.amount)
            if (cut or typed.unit) == "wedge" and (wedges := cuts_of(food).get("wedge")):
                count /= wedges
            elif garnish := self._garnish_of(food, kind, cut or typed.unit):
                return FreshLine(garnish, typed.amount)
            elif cut or not counts_whole(typed, amount, is_garnish=False):
                return None
            return None if is_garnish else self._by_volume(food, kind, count)
        amount = f"{typed.amount} {cut}" if cut else amount
        if kept and kept.ingredient.base_unit == "mpc" and _is_plain(kept.ingredient.name):
            return FreshLine(kept.ingredient.name, amount)
        return FreshLine(food, amount) if kept is None and cut else None

    def _garnish_of(self, food: str, fruit: Kind, cut: str) -> str | None:
        """Returns the ingredient for a slice or twist of a fruit that the shelf keeps as juice."""
        pack, named = usual_pack(fruit, ""), self._shelf.named(food)
        kind = pack and kind_of(f"{pack.unit} {cut}")
        if not kind or kind.name not in fruit.gives or (named and cuts_of(named.ingredient.name)):
            return None
        names = (kept.ingredient.name for kept in self._shelf.of_kind(kind.name))
        return next(filter(_is_plain, names), kind.name)

    def _by_volume(self, food: str, kind: Kind, count: Fraction) -> FreshLine | None:
        """Restates a count of lemons or egg whites, which the shelf keeps by volume."""
        pack = usual_pack(kind, "")
        if pack is None:
            return None
        volume = f"{format_amount_of(count * pack.size_base / 1_000)} ml"
        spellings = library().spellings(kind.name)
        name = next((text for text in spellings if food.casefold() in text.casefold()), kind.name)
        kept = self._shelf.find(food, is_bottled=False)
        if kept is None:
            is_whole_egg = names_whole_ones(food) and not cuts_of(food)  # It has a yolk too.
            if is_whole_egg or self._shelf.of_kind(kind.name):
                return None
            return FreshLine(name, volume, kind.allergens or ())
        if kind_of_pieces(kept) and kept.ingredient.unit == "piece":
            return FreshLine(kept.ingredient.name, format_amount_of(count))
        if kept.ingredient.base_unit != "ul" or not is_bought_whole(kept):
            return None
        is_sized = kept.details and any(size.unit == pack.unit for size in kept.details.conversions)
        amount = f"{format_amount_of(count)} {pack.unit}" if is_sized else volume
        return FreshLine(kept.ingredient.name, amount)


def _split_cut(name: str) -> tuple[str, str]:
    """Splits `lime wedges` or `mint (leaves)`. A garnish such as `lemon twist` is its own kind."""
    found, own = _LAST_WORD.fullmatch(name), kind_of(name)
    if found is None or (own and own.group == "garnishes" and "(" not in name):
        return name, ""
    food, cut = found[1], headers.kind_of(found[2])
    kind = kind_of(food)
    is_herb = kind is not None and kind.unit == "leaf" and cut in {"leaf", "sprig"}
    return (food, cut) if is_herb or cut in cuts_of(food) else (name, "")


def _is_plain(name: str) -> bool:
    found = identify(name)
    if found is None:
        return is_produce(name)
    kind = found.kind
    spellings = (*library().spellings(kind.name), *kind.aliases)
    words = tuple(word for word in name_words(name) if word not in _QUALITIES)
    return (
        kind.group in {"kitchen", "garnishes"}
        and is_fresh(kind, name)
        and words in map(name_words, spellings)
    )
