"""Full-text menu search that tolerates accents and typos and gives the same results on any node.

Every query word must match a menu word exactly, as a prefix or as a substring. Only a word with no
such match is matched fuzzily, with one typo (two from eight letters). Common bar terms also match
their English or German translation.

Short words occur in too many others ("gin" in "original", "Ei" in "ein"), so they never match as a
substring, and in prose or as a translation they match only whole words. A short word that is a
whole word elsewhere on the menu is no prefix either: "gin" finds ginger only if there is no gin.
"Beer" does not find a drink whose only beer is ginger beer.
"""

import re
import sys
import unicodedata
from array import array
from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from itertools import pairwise
from typing import Final, override

import msgspec

from bitebyte.domain.kernel.unicode_normalization import normalize
from bitebyte.read_models.search_synonyms import OTHER_LANGUAGE, singular, split_compound

QUERY_WORDS_MAX: Final = 8
"""Query words beyond this number are ignored."""

_SAME: Final = 8
_BEGINS: Final = 3
"""Low enough that a whole word in an ingredient outranks a prefix in a name."""
_CONTAINS: Final = 2
_ONE_ERROR_LENGTH_MIN: Final = 4
_TWO_ERRORS_LENGTH_MIN: Final = 8
_PART_LENGTH_MIN: Final = 4
CONJUNCTIONS: Final = frozenset({"and", "n", "und", "y", "et"})
_BEERS: Final = frozenset({"beer", "beers", "bier", "ale", "ales"})
_SOFT_BEERS: Final = frozenset({"ginger", "ingwer", "root"})
"""After one of these, a word for beer names a soft drink."""
_KANA_AND_HAN: Final = "\u3040-\u30ff\u3400-\u9fff"
_WORD: Final = re.compile(rf"[{_KANA_AND_HAN}]|[^\W_{_KANA_AND_HAN}]+")
_LETTERS_OR_DIGITS: Final = re.compile(r"\d+|\D+")

type _Weights = Mapping[int, int]
"""A word's weight in each item that has it."""


class SearchText(msgspec.Struct, frozen=True, gc=False):
    """One searchable text of a product and its ranking weight, which is highest for the name."""

    text: str
    weight: int
    is_ingredient: bool = False
    is_prose: bool = False


def fold_for_search(text: str) -> str:
    """Removes case and accents, so that `cana` matches `Caña`.

    Decomposition can reintroduce capitals (`𝕊` becomes S), so this runs twice, like `fold`.
    """
    folded = text
    for _ in range(2):
        folded = normalize("NFKD", folded.casefold())
    return " ".join("".join(c for c in folded if not unicodedata.combining(c)).split())


def search_words(text: str) -> list[str]:
    """Splits a text into folded words. Each Chinese or Japanese character is a word."""
    return _WORD.findall(fold_for_search(text))


def search_terms(text: str) -> list[str]:
    """Returns the words by which menus and queries are compared, whatever joins them: "Gin & Tonic"
    equals "gin and tonic", and "B-52" equals "b52". The site's `searchTerms` does the same."""
    words = [part for word in search_words(text) for part in _LETTERS_OR_DIGITS.findall(word)]
    return [word for word in words if word not in CONJUNCTIONS] or words


class SearchIndex:
    """An inverted index of a menu, built once per menu version."""

    def __init__(
        self,
        numbers_by_text: Mapping[SearchText, Collection[int]],
        terms: Mapping[str, Sequence[str]],
    ) -> None:
        """Indexes each text for the items that have it, which are numbered in menu order. `terms`
        has the `search_terms` of every text."""
        self._count = max(map(max, numbers_by_text.values()), default=-1) + 1
        self._with_beer, self._with_soft_beer = set[int](), set[int]()
        texts_by_word = defaultdict[str, list[SearchText]](list)
        for text in sorted(numbers_by_text, key=lambda text: text.weight):
            for previous, word in pairwise(("", *terms[text.text])):
                texts_by_word[word].append(text)
                if word in _BEERS:
                    items = self._with_soft_beer if previous in _SOFT_BEERS else self._with_beer
                    items.update(numbers_by_text[text])
        postings = _SharedPostings(numbers_by_text, texts_by_word)
        self._postings = postings.of(lambda _: True)
        self._terms = postings.of(lambda text: not text.is_prose)
        self._ingredients = postings.of(lambda text: text.is_ingredient)
        self._words = list(texts_by_word)
        self._letters = array("Q", map(_letters, self._words))

    @override
    def __sizeof__(self) -> int:
        tables = (self._postings, self._terms, self._ingredients)
        distinct = {id(weights): weights for table in tables for weights in table.values()}
        return sum(map(sys.getsizeof, (*tables, *distinct.values(), self._words, self._letters)))

    def find(self, query: str) -> list[int]:
        """Returns the indexes of the items that match every word, by score and then in menu order.

        A blank query matches everything; a query of only punctuation matches nothing.
        """
        if not query.strip():
            return list(range(self._count))
        words = list(dict.fromkeys(search_terms(query)))[:QUERY_WORDS_MAX]
        if not words:
            return []
        scores, *others = map(self._find_word, words)
        for found in others:
            scores = {n: scores[n] + score for n, score in found.items() if n in scores}
        if not _BEERS.isdisjoint(words) and _SOFT_BEERS.isdisjoint(words):
            for number in self._with_soft_beer - self._with_beer:
                scores.pop(number, None)
        return sorted(scores, key=lambda number: (-scores[number], number))

    def has_word(self, word: str) -> bool:
        return word in self._postings

    def with_ingredient(self, words: str) -> set[int]:
        """Returns the indexes of the items whose ingredients have all of these folded words."""
        first, *others = map(self._with_ingredient_word, words.split())
        return first.intersection(*others)

    def _with_ingredient_word(self, word: str) -> set[int]:
        own = (word, singular(word))
        names = {*own, *(other for name in own for other in OTHER_LANGUAGE.get(name, ()))}
        parts = [name for name in names if len(name) >= _PART_LENGTH_MIN]
        found = set[int]()
        for candidate, numbers in self._ingredients.items():
            if candidate in names or any(part in candidate for part in parts):
                found.update(numbers)
        return found

    def _find_in_both_languages(self, word: str) -> dict[int, int]:
        scores = self._find_literally(word)
        for translation in OTHER_LANGUAGE.get(word, ()):
            if len(translation) >= _PART_LENGTH_MIN:
                _keep_best(scores, self._find_literally(translation, has_prose=False))
            _keep_best(scores, _times(self._postings.get(translation, {}), _SAME))
        return scores

    def _find_word(self, word: str) -> dict[int, int]:
        scores = self._find_in_both_languages(word)
        parts = split_compound(word)
        if parts:
            _keep_best(scores, self._find_all(parts))
        return (
            scores
            or self._find_in_both_languages(singular(word))
            or self._find_misspelled(word)
            or self._find_all(self._split_joined(word))
        )

    def _split_joined(self, word: str) -> Sequence[str]:
        """Returns the two menu words that were typed without a space, as in "maitai", if any."""
        pairs = ((word[:at], word[at:]) for at in range(1, len(word)))
        return next((pair for pair in pairs if all(part in self._terms for part in pair)), ())

    def _find_all(self, parts: Sequence[str]) -> dict[int, int]:
        """Scores the items that match every part of a compound word, in either language."""
        found: dict[int, int] | None = None
        for part in parts:
            scores = self._find_in_both_languages(part)
            found = (
                scores
                if found is None
                else {n: min(found[n], score) for n, score in scores.items() if n in found}
            )
        return found or {}

    def _find_literally(self, word: str, *, has_prose: bool = True) -> dict[int, int]:
        is_short = len(word) < _PART_LENGTH_MIN
        may_be_prefix = not (is_short and word in self._terms)
        scores: dict[int, int] = {}
        letters = _letters(word)
        for candidate, its_letters in zip(self._words, self._letters, strict=True):
            if letters & ~its_letters:
                continue
            if candidate == word:
                closeness = _SAME
            elif may_be_prefix and candidate.startswith(word):
                closeness = _BEGINS
            elif not is_short and word in candidate:
                closeness = _CONTAINS
            else:
                continue
            in_prose = closeness == _SAME or (closeness == _BEGINS and not is_short)
            postings = self._postings if has_prose and in_prose else self._terms
            _keep_best(scores, _times(postings.get(candidate, {}), closeness))
        return scores

    def _find_misspelled(self, word: str) -> dict[int, int]:
        errors_max = (len(word) >= _ONE_ERROR_LENGTH_MIN) + (len(word) >= _TWO_ERRORS_LENGTH_MIN)
        scores: dict[int, int] = {}
        letters = _letters(word)
        for candidate, its_letters in zip(self._words, self._letters, strict=True):
            if (
                errors_max
                and abs(len(candidate) - len(word)) <= errors_max
                and (letters ^ its_letters).bit_count() <= 2 * errors_max
                and is_within(word, candidate, errors_max)
            ):
                _keep_best(scores, self._postings[candidate])
        return scores


class _SharedPostings:
    """Gives words that are found in the same items one mapping, such as those of a description and
    its translations. Otherwise the index would be larger than the rest of its bar."""

    def __init__(
        self,
        numbers_by_text: Mapping[SearchText, Collection[int]],
        texts_by_word: Mapping[str, Sequence[SearchText]],
    ) -> None:
        """Each word's texts come lowest weight first, so that an item keeps its highest."""
        self._texts_by_word = texts_by_word
        self._own = {text: dict.fromkeys(at, text.weight) for text, at in numbers_by_text.items()}
        self._by_texts = dict[tuple[SearchText, ...], _Weights]()
        self._distinct = dict[tuple[tuple[int, ...], bytes], _Weights]()

    def of(self, is_wanted: Callable[[SearchText], bool]) -> dict[str, _Weights]:
        """Returns the items of each word that is in a wanted text."""
        return {
            word: self._by_texts.get(wanted) or self._merge(wanted)
            for word, texts in self._texts_by_word.items()
            if (wanted := tuple(filter(is_wanted, texts)))
        }

    def _merge(self, texts: tuple[SearchText, ...]) -> _Weights:
        merged = dict[int, int]()
        for text in texts:
            merged |= self._own[text]
        content = (tuple(merged), bytes(merged.values()))
        self._by_texts[texts] = shared = self._distinct.setdefault(content, merged)
        return shared


def _times(weights: _Weights, closeness: int) -> dict[int, int]:
    return {number: weight * closeness for number, weight in weights.items()}


def _keep_best(scores: dict[int, int], others: _Weights) -> None:
    for number, score in others.items():
        if score > scores.get(number, 0):
            scores[number] = score


def _letters(word: str) -> int:
    """Returns a bitmask of the word's letters, a cheap filter before costlier comparisons."""
    letters = 0
    for character in word:
        letters |= 1 << (ord(character) & 63)
    return letters


def is_within(first: str, second: str, errors_max: int) -> bool:
    """Returns whether the words are at most `errors_max` edits apart. An edit is an insertion, a
    deletion, a substitution or a transposition of adjacent letters."""
    before: list[int] = []
    row = list(range(len(second) + 1))
    for i, letter in enumerate(first, 1):
        before, previous, row = row, before, [i, *([0] * len(second))]
        for j, other in enumerate(second, 1):
            row[j] = min(before[j] + 1, row[j - 1] + 1, before[j - 1] + (letter != other))
            if i > 1 and j > 1 and letter == second[j - 2] and first[i - 2] == other:
                row[j] = min(row[j], previous[j - 2] + 1)
        if min(row) > errors_max:
            return False
    return row[-1] <= errors_max


def count_values(values: Iterable[Iterable[str]]) -> Iterator[tuple[str, int]]:
    """Yields each value with its number of items, most frequent first, then alphabetically."""
    counts = Counter(value for of_one in values for value in set(of_one))
    yield from sorted(counts.items(), key=lambda item: (-item[1], item[0]))
