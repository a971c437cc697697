"""Matches the names in recipes, menus, deliveries and stocktakes to a bar's ingredients.

An ingredient's own name takes precedence, then an alias that the bar has confirmed, then the same
words in another order or spelling. Any other name is matched by its kind (`classics.brands`).
"""

import functools
import re
from collections import defaultdict
from collections.abc import Iterable, Mapping
from typing import Final, NamedTuple

import msgspec

from bitebyte.classics.brands import (
    Recognition,
    is_plain_name,
    may_stand_for,
    recognise,
    says_alcohol_free,
)
from bitebyte.classics.library import Kind
from bitebyte.classics.packs import JUICES
from bitebyte.classics.shelf import is_in_stock, matched_name
from bitebyte.classics.vocabulary import is_misspelling, name_words, without_links
from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.inventory.ingredient_details import IngredientUnits
from bitebyte.domain.kernel.units import UNITS, Quantity
from bitebyte.files.measures.parser import Reading
from bitebyte.files.menus.counted_amounts import as_eggs_or_fruit
from bitebyte.files.tables.headers import name_key
from bitebyte.service.inventory.ingredient_views import IngredientView
from bitebyte.service.inventory.suggested_packs import product_words

CANDIDATES_MAX: Final = 5

_FRESH: Final = "fresh freshly squeezed"
_CUT: Final = re.compile(r" (?:slice|wheel|wedge|twist|ribbon|chunk|spear)s?$", re.IGNORECASE)


class NameMatch(msgspec.Struct, frozen=True):
    """An unknown name, and the ingredient that it is an alias of or is suggested for."""

    name: str
    ingredient: Ingredient | None
    is_remembered: bool


class Found(NamedTuple):
    """The ingredients that a name may mean, best first."""

    candidates: tuple[IngredientView, ...] = ()
    is_certain: bool = False
    """Whether the first may be used without asking."""

    @property
    def match(self) -> IngredientView | None:
        return self.candidates[0] if self.is_certain else None


class _Entry(NamedTuple):
    kept: IngredientView
    words: tuple[str, ...]
    recognition: Recognition


def stored_aliases(aliases: Iterable[str]) -> dict[str, str]:
    """Maps the `name_key` of each alias to its stored spelling. A merge stores a name that is only
    folded, and so may have curly quotes. If both spellings exist, the normalised one applies."""
    stored = dict[str, str]()
    for alias in aliases:
        if (key := name_key(alias)) == alias or key not in stored:
            stored[key] = alias
    return stored


class NameMatcher:
    """`aliases` maps each stored alias to an ingredient id."""

    def __init__(self, kept: Iterable[IngredientView], aliases: dict[str, str]) -> None:
        self._kept = {one.ingredient.id: one for one in kept}
        self._own = {name_key(one.ingredient.name): one for one in self._kept.values()}
        self._aliases = {
            key: self._kept[aliases[alias]]
            for key, alias in stored_aliases(aliases).items()
            if aliases[alias] in self._kept
        }

    def names(self) -> dict[str, str]:
        """Maps the `name_key` of every ingredient and alias to the ingredient's name."""
        return {key: one.ingredient.name for key, one in (self._aliases | self._own).items()}

    def own_name(self, name: str) -> str:
        """Returns the ingredient's name for a remembered alias, and any other name unchanged."""
        return self.names().get(name_key(name), name)

    def named(self, name: str) -> IngredientView | None:
        """Returns the ingredient that has this name or alias."""
        return self._own.get(name_key(name)) or self._aliases.get(name_key(name))

    def find(self, name: str) -> Found:
        """Returns a match, candidates to ask about, or nothing."""
        if named := self.named(name):
            return Found((named,), is_certain=True)
        words, found = _sorted_words(name), recognise(name)
        same = [one for one in self._by_words.get(words, ()) if _agree(found, one.recognition)]
        kinds = found.candidates if found.kind is None else (found.kind,)
        alike = [one for kind in kinds for one in self._by_kind.get(kind.name, ())]
        certain = same or [one for one in alike if _counts_as(name, found.kind, one)]
        similar = certain or alike or self._misspelled(words) or self._stand_ins(kinds)
        similar = similar or self._by_words.get(_sorted_words(_CUT.sub("", name)), [])
        ranked = {one.kept.ingredient.id: one.kept for one in (*similar, *alike)}
        return Found(tuple(ranked.values())[:CANDIDATES_MAX], is_certain=len(certain) == 1)

    def match(
        self, names: Iterable[tuple[str, str]], amounts: Mapping[str, Quantity] | None = None
    ) -> tuple[NameMatch, ...]:
        """Matches pairs of a name and its required base unit. An empty unit matches any. A file
        changes much at once, so even a certain match is only suggested until it is remembered.
        `amounts` has a recipe amount for each name, if the file has recipes."""
        matches = dict[str, NameMatch]()
        for name, base_unit in names:
            key = name_key(name)
            if key in self._own or key in matches:
                continue
            is_remembered, amount = key in self._aliases, (amounts or {}).get(name)
            fitting = (
                one.ingredient
                for one in self.find(name).candidates
                if is_remembered
                or not base_unit
                or is_measured_in(one, base_unit)
                or (amount and counted_from(one, Reading(amount)))
                if is_remembered or not (says_alcohol_free(name) and _has_alcohol(one))
            )
            matches[key] = NameMatch(name, next(fitting, None), is_remembered)
        return tuple(matches.values())

    @functools.cached_property
    def _entries(self) -> list[_Entry]:
        return [
            _Entry(
                one,
                _sorted_words(one.ingredient.name),
                recognise(
                    one.kind.name if one.kind else matched_name(one.ingredient, one.contents),
                    one.contents and one.contents.abv_permille,
                ),
            )
            for one in sorted(self._kept.values(), key=lambda one: not is_in_stock(one.ingredient))
        ]

    @functools.cached_property
    def _by_words(self) -> dict[tuple[str, ...], list[_Entry]]:
        grouped = defaultdict[tuple[str, ...], list[_Entry]](list)
        for one in self._entries:
            if one.words:
                grouped[one.words].append(one)
        return grouped

    @functools.cached_property
    def _by_kind(self) -> dict[str, list[_Entry]]:
        grouped = defaultdict[str, list[_Entry]](list)
        for one in self._entries:
            if (found := one.recognition.match) is not None:
                grouped[found.kind.name].append(one)
        for fruit, juice in JUICES.items():
            grouped[juice] = grouped[juice] or grouped[fruit]
        return grouped

    def _misspelled(self, words: tuple[str, ...]) -> list[_Entry]:
        """Returns the ingredients whose name differs by one letter in one word."""
        typed, found = set(words), list[_Entry]()
        for one in self._entries:
            if len(one.words) == len(words) and len(odd := typed.difference(one.words)) == 1:
                meant = set(one.words) - typed
                if len(meant) == 1 and is_misspelling(*odd, *meant):
                    found.append(one)
        return found

    def _stand_ins(self, kinds: Iterable[Kind]) -> list[_Entry]:
        names = (name for kind in kinds for name in kind.stand_ins)
        return [one for name in names for one in self._by_kind.get(name, ())]


def is_measured_in(kept: IngredientView, base_unit: str) -> bool:
    """Returns whether an amount in this base unit converts to the ingredient's stock unit."""
    conversions = () if kept.details is None else kept.details.conversions
    return kept.ingredient.base_unit == base_unit or any(
        one.unit in UNITS and UNITS[one.unit].base_unit == base_unit for one in conversions
    )


def counted_from(kept: IngredientView, reading: Reading, name: str = "") -> Reading | None:
    """Converts a count of eggs or fruit, if the ingredient is stocked as their volume. `name` is
    what the recipe calls it: a wedge comes from a `lemon`, but not from `lemon juice`."""
    conversions = () if kept.details is None else kept.details.conversions
    units = IngredientUnits(kept.ingredient.base_unit, conversions)
    return as_eggs_or_fruit(reading, name or kept.ingredient.name, units)


def _has_alcohol(kept: IngredientView) -> bool:
    declared = None if kept.contents is None else kept.contents.abv_permille
    found = recognise(matched_name(kept.ingredient, kept.contents), declared).match
    abv_permille = declared if found is None else found.abv_permille
    return bool(abv_permille) and not says_alcohol_free(kept.ingredient.name)


def _sorted_words(name: str) -> tuple[str, ...]:
    """Keeps sizes and strengths, because a bar may stock both `Cola 0.33` and `Cola 0.5`."""
    words = product_words(name)
    kept = without_links(words).difference(name_words(_FRESH))
    return (*sorted(word for word in kept if not word.isdigit()), *filter(str.isdigit, words))


def _agree(typed: Recognition, kept: Recognition) -> bool:
    """Word order can matter: `Bitter orange` is not `Orange bitters`."""
    return typed.kind is kept.kind or (typed.match is None) == (kept.match is None)


def _counts_as(name: str, kind: Kind | None, entry: _Entry) -> bool:
    """A brand means the bar's plain `Gin`, and `gin` its brand, but no brand means another."""
    own = entry.recognition.kind
    if kind is None or own is None:
        return False
    if (kept := entry.recognition.match) is None or not may_stand_for(name, kept.abv_permille):
        return False
    return is_plain_name(name, kind) or is_plain_name(entry.kept.ingredient.name, own)
