"""Finds the foods that running text names, with the alcohol and allergens that they may have.

Unlike an ingredient's name, a sentence has many unknown words, so names match only whole and in
order, and the longest one wins.
"""

import functools
import re
import tomllib
from collections.abc import Collection, Container, Iterable, Iterator, Mapping, Sequence
from importlib import resources
from itertools import chain
from typing import Any, Final, NamedTuple

from bitebyte.classics.brands import says_alcohol_free
from bitebyte.classics.library import Kind, library
from bitebyte.classics.links import counts_as, is_general
from bitebyte.classics.vocabulary import Words, name_words, vocabulary
from bitebyte.read_models.search_exclusions import (
    ALCOHOL,
    ALLERGEN_NAMES,
    NEGATIONS_AFTER,
    NEGATIONS_BEFORE,
)

_WORDS_CACHED_MAX: Final = 8_192
"""Methods repeat a few hundred words, and every menu edit reads all of them again."""
_NAME_WORDS_MAX: Final = 8
_ABSENT_WORDS_MAX: Final = 4

_CHINESE: Final = "\u3400-\u9fff"
_WORD: Final = re.compile(rf"[{_CHINESE}]|[^\W_{_CHINESE}]+(?:['\u2019][^\W_{_CHINESE}]+)?")
_CLAUSE: Final = re.compile(
    r"(?:(?! - )[^.,;:!?()/\n\u2013\u2014\u3001\u3002\uff01\uff0c\uff1b]|(?<=\d)[.,](?=\d))+"
)
_STRENGTH: Final = re.compile(
    r"(?<![\d.,])(?:[2-9]|[1-9]\d)(?:[.,]\d+)? ?% ?(?:abv|vol|alc|alk)\b"
    r"|\babv ?: ?[\"'~]?(?=[0.,]{0,4}[1-9])\d+(?:[.,]\d+)?",
    re.IGNORECASE,
)
"""A stated strength of 2% or more, or an `ABV:` that is not 0."""
_ALCOHOL_FREE_WORDS_MAX: Final = 3
"""How many words around a drink can call it alcohol-free, as in `gin sans alcool`."""


class Food(NamedTuple):
    """A food or drink, with its alcohol and allergens."""

    keys: frozenset[str]
    """Equal for names of the same thing: a kind, a family, an ingredient's id, or the words."""
    has_alcohol: bool = False
    allergens: tuple[str, ...] = ()


class NamedFood(NamedTuple):
    """A food at its place in a text."""

    food: Food
    words: Words
    start: int
    end: int
    is_definite: bool
    """The text says `the milk`, which refers to something that the reader already has."""


class _Word(NamedTuple):
    start: int
    end: int


class FoodLists:
    """The lists of `foods.toml`, which explains them, by the comparable words of each name."""

    def __init__(self) -> None:
        path = resources.files("bitebyte.classics").joinpath("foods.toml")
        data: dict[str, Any] = tomllib.loads(path.read_text(encoding="utf-8"))
        named = [*ALLERGEN_NAMES.items(), *data["foods"].items(), ("", data["harmless"])]
        self.listed = dict(_foods(named))
        """The foods whose allergens are certain, unlike those of a kind."""
        self.foods, of_kinds = dict(self.listed), list(_kind_foods())
        for words, food in of_kinds:
            # A kind's allergens cover all its brands, so they are only possible in a listed food.
            keys = food.keys | self.foods.get(words, food).keys
            self.foods[words] = self.listed.get(words, food)._replace(keys=keys)
        self.possible = dict(self.foods)
        """Extends `foods` with the allergens that only some brands or recipes contain."""
        for words, food in (*dict(of_kinds).items(), *_foods(data["possible"].items())):
            self.possible[words] = either(food, self.possible.get(words, food))
        self.first_words = first_words_of(self.possible)
        self.drinks = dict(_foods(data["drinks"].items()))
        """The words that imply alcohol or an allergen only in a drink's or option's name."""
        self.first_words_of_drinks = first_words_of(self.drinks)
        self.common_words = _listed(f"{data['common_words']},{data['exact_words']}")
        self.exact_words = frozenset(data["exact_words"].casefold().split(", "))
        self.equipment = _listed(data["equipment"])
        negations = {name_words(" ".join(phrase)) for phrase in NEGATIONS_BEFORE}
        self.absent_before = _listed(f"{data['absent_before']},{data['equipment_for']}") | negations
        self.absent_after = _listed(",".join((data["absent_after"], *NEGATIONS_AFTER)))
        self.doubted_before = _listed(data["doubted_before"])
        self.compared_before = _listed(data["compared_before"])
        self.conjunctions = _listed(data["conjunctions"])
        parts = sorted(_listed(data["compound_parts"]))
        self.compound_parts = {part: self.possible[(part,)] for (part,) in parts}
        self.acceptances = _listed(data["acceptances"])
        """The words by which an option takes what its group offers."""
        self.articles = name_words("the your der die das den dem el la los las le les")


@functools.cache
def food_lists() -> FoodLists:
    return FoodLists()


def either(food: Food, other: Food) -> Food:
    """Returns the food of a name that may mean either."""
    return Food(
        food.keys | other.keys,
        food.has_alcohol or other.has_alcohol,
        tuple(sorted({*food.allergens, *other.allergens})),
    )


def with_families(keys: Collection[str]) -> frozenset[str]:
    """Adds the family of each kind and the kinds that it counts as, because a method may call a
    line's bourbon `whiskey`, and its cava `Prosecco`."""
    families = vocabulary().families
    named = (_key_of(families[key].names[0]) for key in keys if key in families)
    return frozenset(keys).union(named, *map(_broader, keys))


@functools.lru_cache(maxsize=_WORDS_CACHED_MAX)
def _broader(name: str) -> tuple[str, ...]:
    kind = library().kinds.get(name)
    split_from = kind and kind.split_from
    return tuple(other for other in counts_as(name) if is_general(other) or other == split_from)


class FoodFinder:
    """Knows the library's foods and a bar's `own`, which take precedence."""

    def __init__(
        self, own: Mapping[Words, Food], first_words: Container[str] | None = None
    ) -> None:
        """With their `first_words`, the own foods are only looked up, and never listed."""
        self._own = own
        self._first_words = first_words_of(own) if first_words is None else first_words

    def in_name(self, name: str) -> list[Food]:
        """Returns the library's foods in an ingredient's name, even in `alcohol-free gin`. In `rum
        syrup`, the rum is only a flavour."""
        texts, forms = name_words(name), vocabulary().forms
        return [food for food, _, after in self._runs(texts, {}) if forms.isdisjoint(texts[after:])]

    def in_words(self, words: Words) -> list[Food]:
        """Returns the library's foods among words that have been split already."""
        return [food for food, _, _ in self._runs(words, {})]

    def in_text(self, text: str) -> Iterator[NamedFood]:
        """Yields the foods of a text, except where it denies them, names their glass or only
        compares the drink with them."""
        for found in _STRENGTH.finditer(text):
            alcohol = Food(frozenset(), has_alcohol=True)
            yield NamedFood(alcohol, name_words(found[0]), *found.span(), is_definite=False)
        for clause in _CLAUSE.finditer(text):
            texts = tuple(chain.from_iterable(map(_parts, _WORD.findall(clause[0]))))
            if not (runs := list(self._runs(texts, self._own))):
                continue
            words = [
                _Word(*found.span())
                for found in _WORD.finditer(text, *clause.span())
                for _ in _parts(found[0])
            ]
            for food, first, after in runs:
                start, end = words[first].start, words[after - 1].end
                is_doubted = _is_absence_doubted(texts, first, after)
                if not is_doubted and _is_absent(texts, first, after):
                    continue
                if _is_common_word(text[start:end]) or _is_compared(texts, first, after):
                    continue
                if (
                    food.has_alcohol
                    and not is_doubted
                    and _is_alcohol_free(text, words, first, after)
                ):
                    food = food._replace(has_alcohol=False)
                is_definite = first > 0 and texts[first - 1] in food_lists().articles
                yield NamedFood(food, texts[first:after], start, end, is_definite)

    def _runs(self, texts: Words, own: Mapping[Words, Food]) -> Iterator[tuple[Food, int, int]]:
        """Yields each food with the index of its first word and the index after its last."""
        lists, first = food_lists(), 0
        while first < len(texts):
            food, after = _compound(texts[first]), first + 1
            if texts[first] in lists.first_words or texts[first] in self._first_words:
                for end in range(min(first + _NAME_WORDS_MAX, len(texts)), first, -1):
                    if found := own.get(texts[first:end]) or lists.possible.get(texts[first:end]):
                        food, after = found, end
                        break
            if food is not None:
                yield food, first, after
            first = after


def first_words_of(names: Iterable[Words]) -> dict[str, bool]:
    return {words[0]: True for words in names if words}


def _is_absent(texts: Words, first: int, after: int) -> bool:
    lists, rest = food_lists(), texts[after:]
    # In `a wine or highball glass`, both words describe the glass.
    is_glass = rest[:1] in lists.equipment or (rest[:1] == ("or",) and rest[2:3] in lists.equipment)
    return (
        is_glass
        or rest[:1] in lists.absent_after
        or any(
            texts[start:first] in lists.absent_before for start in range(first)[-_ABSENT_WORDS_MAX:]
        )
    )


def _is_absence_doubted(texts: Words, first: int, after: int) -> bool:
    """`Not nut-free` and `can be made without egg` both warn of the food."""
    lists = food_lists()

    def starts(end: int, phrases: frozenset[Words]) -> list[int]:
        return [at for at in range(end)[-_ABSENT_WORDS_MAX:] if texts[at:end] in phrases]

    is_marked_after = texts[after : after + 1] in lists.absent_after
    absences = [first] if is_marked_after else starts(first, lists.absent_before)
    return any(starts(at, lists.doubted_before) for at in absences)


def _is_compared(texts: Words, first: int, after: int) -> bool:
    """`Notes of cherry and almond` adds no almond, but `notes of cherry and almond flakes` may."""
    lists, end = food_lists(), first
    if end and texts[end - 1 : end] in lists.conjunctions:
        if texts[after:] and texts[after : after + 1] not in lists.conjunctions:
            return False
        end -= 1
        while end and _is_taste(texts[end - 1]):
            end -= 1
    starts = range(end)[-_ABSENT_WORDS_MAX:]
    return any(texts[start:end] in lists.compared_before for start in starts)


def _is_taste(word: str) -> bool:
    lists = food_lists()
    return (
        word in vocabulary().flavours or (word,) in lists.possible or (word,) in lists.conjunctions
    )


def _is_common_word(written: str) -> bool:
    # Comparable words have no plural, which is all that tells `bitters` from `bitter`.
    lists, folded = food_lists(), written.casefold()
    is_food = folded.endswith("ers") or folded in lists.exact_words
    return not is_food and name_words(written) in lists.common_words


def _is_alcohol_free(text: str, words: Sequence[_Word], first: int, after: int) -> bool:
    """Only a mark next to the drink counts: `for a virgin version skip rum` has none."""

    def says_so(run: Sequence[_Word]) -> bool:
        return bool(run) and says_alcohol_free(text[run[0].start : run[-1].end])

    before = words[max(first - _ALCOHOL_FREE_WORDS_MAX, 0) : first]
    behind = words[after : after + _ALCOHOL_FREE_WORDS_MAX]
    return (says_so(before) and not says_so(before[:-1])) or (
        says_so(behind) and not says_so(behind[1:])
    )


@functools.lru_cache(maxsize=_WORDS_CACHED_MAX)
def _parts(word: str) -> Words:
    return name_words(word)


@functools.lru_cache(maxsize=_WORDS_CACHED_MAX)
def _compound(word: str) -> Food | None:
    return next((food for part, food in food_lists().compound_parts.items() if part in word), None)


def _foods(lists: Iterable[tuple[str, str]]) -> Iterator[tuple[Words, Food]]:
    for contents, names in lists:
        parts = set(contents.split("+")) - {""}
        for words in _listed(names):
            keys = frozenset({" ".join(words)})
            yield words, Food(keys, ALCOHOL in parts, tuple(sorted(parts - {ALCOHOL})))


def _kind_foods() -> Iterator[tuple[Words, Food]]:
    """Yields the library's names. A kind's own name comes after its family's, and replaces it."""
    known, kinds = vocabulary(), library().kinds
    for words, family in known.family_names.items():
        yield words, _shared_by(_key_of(family.names[0]), [kinds[name] for name in family.kinds])
    # `Alcohol-free gin` is read as gin without its alcohol.
    foods = {name: _shared_by(name, [kinds[name]]) for name in kinds if not says_alcohol_free(name)}
    for phrases in known.phrases.values():
        yield from ((one.words, foods[one.kind.name]) for one in phrases if one.kind.name in foods)


def _shared_by(key: str, kinds: Collection[Kind]) -> Food:
    allergens = frozenset[str].intersection(*(frozenset(kind.allergens or ()) for kind in kinds))
    return Food(
        frozenset({key}),
        all(kind.abv_permille for kind in kinds),
        tuple(sorted(allergens)),
    )


def _key_of(name: str) -> str:
    return " ".join(name_words(name))


def _listed(text: str) -> frozenset[Words]:
    return frozenset(filter(None, map(name_words, text.split(","))))
