"""Reads a drink's garnish text as a list of names, and finds them among the bar's ingredients.

A name counts only if the matcher knows every word: `Orange biscuit` is not an orange.
"""

import functools
import re
import unicodedata
from collections import defaultdict
from collections.abc import Collection, Iterable
from typing import Final, NamedTuple

from bitebyte.classics.brands import is_plain_name, recognise
from bitebyte.classics.library import Kind, library
from bitebyte.classics.produce import is_fresh
from bitebyte.classics.product_names import read_product
from bitebyte.classics.shelf import matched_name
from bitebyte.classics.vocabulary import Words, cached, name_words, vocabulary, without_links
from bitebyte.domain.inventory.batch_contents import Contents
from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.inventory.kinds import BarKinds
from bitebyte.read_models.garnishes import Garnish, Garnishes
from bitebyte.read_models.search_index import search_words

_NAME_WORDS_MAX: Final = 8
"""The search for a garnish's name reads every run of its words, so it skips longer texts."""

_SEPARATOR: Final = re.compile(
    r"[,;&+、\uff0c]|/(?![0-9])|(?<!\S)(?:and|or|und|oder|y|et|ou)(?!\S)", re.IGNORECASE
)
_BRACKETS: Final = re.compile(r"\([^()]*\)")
_COUNT: Final = re.compile(r"^[0-9]{1,2} ?[x\u00d7]? +(?=[^\W\d])")


class GarnishName(NamedTuple):
    """The library's reading of one garnish."""

    food: Words
    """Its words without amount and cut, which `Half a lime` and `Limes` share."""
    kind: Kind | None = None
    is_any_brand: bool = False
    plain_allergens: tuple[str, ...] | None = None


@cached
def read_name(name: str) -> GarnishName:
    known, bare = vocabulary(), _without_serving(name)
    # The matcher skips symbols, but an emoji can name a food.
    if symbols := [sign for sign in name if unicodedata.category(sign) in {"So", "Cn"}]:
        return GarnishName((*name_words(bare), *symbols))
    words, food = name_words(name), name_words(bare)
    if not food:
        # A `Twist` names no further food, but the `Half` of `Half and half` may.
        is_nothing = not name.strip("-\u2013\u2014. ") or not known.cuts.isdisjoint(words)
        return GarnishName(words, plain_allergens=() if is_nothing else None)
    plain = _plain_foods().get(food)
    kind = next((found.kind for found in map(recognise, (name, bare)) if found.is_exact), None)
    if kind is None:
        return GarnishName(food, plain_allergens=plain)
    if is_fresh(kind, bare):
        plain = kind.allergens
    if plain is not None and kind.unit == "ml":
        # A lemon counts as its juice, but no wedge is cut from the bar's bottled juice.
        return GarnishName(food, plain_allergens=plain)
    names = (*library().spellings(kind.name), *kind.aliases)
    is_any_brand = any(food == name_words(_without_serving(other)) for other in names)
    return GarnishName(food, kind, is_any_brand, plain)


def ingredient_name(garnish: str) -> str:
    """Returns the shortest part of the garnish that still means it, so without `3` or `on top`."""
    words, (food, kind, *_) = garnish.split(), read_name(garnish)
    if len(words) > _NAME_WORDS_MAX:
        return garnish
    # The words of a known brand or style must stay.
    known_words = without_links(name_words(garnish)) - read_product(garnish).own_words

    def means_it(part: str) -> bool:
        if read_name(part)[:2] == (food, kind):
            return True
        return bool(kind and is_plain_name(part, kind) and known_words <= set(name_words(part)))

    parts = (
        " ".join(words[start : start + length])
        for length in range(1, len(words))
        for start in range(len(words) - length + 1)
    )
    return next(filter(means_it, parts), garnish)


def names_food(name: str) -> bool:
    """Returns False for a garnish such as `none`, a dash, or a bare `twist`."""
    words = name_words(name)
    return bool(_food(words)) and vocabulary().no_garnishes.isdisjoint((words, _food(words)))


@functools.cache
def _plain_foods() -> dict[Words, tuple[str, ...] | None]:
    """Returns the allergens of the garnishes that have no label, however they are cut."""
    known = library()
    foods: dict[Words, tuple[str, ...] | None] = {
        _food(words): () for words in vocabulary().plain_garnishes
    }
    for kind in known.kinds.values():
        if is_fresh(kind, kind.name):
            for name in known.spellings(kind.name):
                foods[_food(name_words(name))] = kind.allergens
    for name in ("Egg yolk", *vocabulary().recipe_kinds["Egg yolk"].split(",")):
        foods[_food(name_words(name))] = known.kinds["Egg white"].allergens
    return foods


def _food(words: Words) -> Words:
    kept = without_links(words) - vocabulary().cuts - vocabulary().servings
    return tuple(word for word in words if word in kept and not word.isdigit())


def _parts(text: str) -> list[str]:
    """Splits a list of garnishes. Brackets that name no food stay whole: `(flamed or dropped)`."""
    for remark in _BRACKETS.findall(text):
        if not names_food(joined := _SEPARATOR.sub(" ", remark)):
            text = text.replace(remark, joined)
    return [part.strip() for part in _SEPARATOR.split(text) if part.strip()]


def _without_serving(name: str) -> str:
    return " ".join(word for word in search_words(name) if _food(name_words(word)))


class GarnishMatcher:
    """Matches garnishes to these ingredients. A merged one lends its name to the one kept."""

    def __init__(
        self, ingredients: Iterable[Ingredient], contents: Contents, kinds: BarKinds | None = None
    ) -> None:
        self._by_food = defaultdict[Words, set[str]](set)
        self._by_kind = defaultdict[str, dict[str, str]](dict)
        """The ingredients' names, by kind and id."""
        self._merged = defaultdict[str, list[str]](list)
        by_id = {ingredient.id: ingredient for ingredient in ingredients}
        self._removed_ms = dict[str, int]()
        stored = {} if kinds is None else kinds.by_bottle()
        for ingredient in by_id.values():
            kept = ingredient
            while kept.merged_into_id in by_id:
                kept = by_id[kept.merged_into_id]
            if kept.removed_at_ms:
                self._removed_ms[ingredient.id] = kept.removed_at_ms
            self._by_food[read_name(ingredient.name).food].add(kept.id)
            if kept is not ingredient:
                self._merged[kept.id].append(ingredient.id)
            name = matched_name(kept, contents.get(kept.id))
            if kind := stored.get(kept.id) or recognise(name).kind:
                self._by_kind[kind.name][kept.id] = kept.name
        self.read = cached(self._read)
        """Returns the garnishes that a text lists."""

    def _read(self, text: str) -> Garnishes:
        listed = tuple(map(self._garnish, _parts(text)))
        if len(listed) < 2:
            return listed
        if name_words(text) in vocabulary().plain_garnishes:  # `N/A`
            return (self._garnish(text),)
        if not self._current(self._by_food.get(read_name(text).food, ())):
            return listed
        # The whole is a name too: `Salt & vinegar crisps`.
        known = (part for part in listed if part.ingredient_ids or part.plain_allergens)
        return (self._garnish(text), *known)

    def _garnish(self, name: str) -> Garnish:
        food, kind, is_any_brand, plain_allergens = read_name(name)
        ids = set(self._by_food.get(food, ()))
        if kind is not None and (is_any_brand or not self._current(ids)):
            # A brand means the bar's plain `Olive`, and `olive` its brand, but no brand another.
            alike = self._by_kind.get(kind.name, {}).items()
            ids.update(key for key, own in alike if is_any_brand or is_plain_name(own, kind))
        merged_ids = {merged for key in ids for merged in self._merged.get(key, ())}
        removed_ids = (ids | merged_ids) & self._removed_ms.keys()
        return Garnish(
            _COUNT.sub("", name),
            kind.name if kind is not None and is_any_brand else "",
            plain_allergens,
            self._current(ids),
            self._current(merged_ids),
            tuple((key, self._removed_ms[key]) for key in sorted(removed_ids)),
        )

    def _current(self, ids: Iterable[str]) -> tuple[str, ...]:
        return tuple(sorted(key for key in ids if key not in self._removed_ms))


def published(
    ingredients: Collection[Ingredient], contents: Contents, kinds: BarKinds | None = None
) -> list[Ingredient]:
    """Returns the ingredients that labels match garnishes to: those with contents or a kind, and
    merged ones. Creating any other does not publish the menu, so cached labels would miss it."""
    ids = {*contents, *(() if kinds is None else kinds.by_bottle())}
    return [item for item in ingredients if item.id in ids or item.merged_into_id]
