"""Splits a list of allergens into its terms, whether commas or only spaces separate them.

Each term is one of `ALLERGENS`, or a text whose meaning only the owner knows: a code, an unknown
word, a symbol, or a negation such as `gluten free`. Only linking words are dropped. Where a list is
ambiguous, as `milk gluten free` is, the allergen counts as present.
"""

import re
import unicodedata
from collections.abc import Iterable, Iterator
from itertools import groupby
from typing import Final, Literal, NamedTuple

from bitebyte.domain.kernel.allergens import ALLERGENS
from bitebyte.files.tables.columns import NONE, NONE_WORDS
from bitebyte.files.tables.corrections import list_items
from bitebyte.files.tables.headers import ALLERGEN_WORDS, Words, phrases, words_of
from bitebyte.vocabulary import word_list, word_table

INCOMPLETE: Final = "incomplete"
"""Marks a product's list as partial. It is an item of the list, so no reader can overlook it."""

_Role = Literal["name", "link", "choice", "no_before", "no_after", "unknown"]

_LISTS: Final = word_table("cells", "allergen_lists")
_ROLES: Final[tuple[_Role, ...]] = ("link", "choice", "no_before", "no_after")
_PHRASES: Final[dict[Words, tuple[_Role, str]]] = {
    **{phrase: (role, "") for role in _ROLES for phrase in phrases(_LISTS[role])},
    **{phrase: ("name", allergen) for phrase, allergen in ALLERGEN_WORDS.items()},
}
_PHRASE_WORDS_MAX: Final = max(map(len, _PHRASES))
_ITEM_LENGTH_MAX: Final = 300
"""Twice the length of all allergens in a row. A longer item is prose, and its row is refused."""
_PLACEHOLDERS: Final = frozenset(word_list("cells", "placeholders").split(", "))
_IDEOGRAPHS: Final = re.compile(r"[\u3040-\u30ff\u3400-\u9fff]+")
_JOINED_CODES: Final = re.compile(r"(?=.{3})a?b?c?d?e?f?g?h?l?m?n?o?p?r?")
"""Matches Austria's letter codes without spaces, such as `ACG`. Two letters may be one code."""
_RANGE: Final = re.compile(r"(?<![\w–-])([0-9]{1,2})[–-]([0-9]{1,2})(?![\w–-])")


class _Phrase(NamedTuple):
    """The characters from `start` to `end` of a list's item."""

    start: int
    end: int
    role: _Role
    allergen: str = ""


def allergen_terms(cell: str) -> list[str]:
    """Returns the distinct terms of a cell, in lower case: `Eier Nüsse G` is eggs, nuts and `g`."""
    return list(dict.fromkeys(term for item in list_items(cell) for term in _terms_of(item)))


def listed_allergens(items: Iterable[str]) -> tuple[str, ...]:
    """Returns the terms of a JSON list. A blank item stays, so that it is refused."""
    return tuple(dict.fromkeys(term for item in items for term in allergen_terms(item) or [item]))


def meaning_of_negation(term: str) -> str | None:
    """Returns "" for `no nuts`, gluten for `not gluten free`, and None if nothing is negated."""
    found = _phrases_of(term)
    negations = sum(phrase.role in {"no_before", "no_after"} for phrase in found)
    if negations % 2:
        return ""
    return next((phrase.allergen for phrase in found if negations and phrase.allergen), None)


def _terms_of(item: str) -> list[str]:
    if item in NONE_WORDS:
        return [NONE]
    text = _RANGE.sub(_numbers_between, item)
    if item in ALLERGENS or item in _PLACEHOLDERS or len(text) > _ITEM_LENGTH_MAX:
        return [item]
    found = _with_negations(_phrases_of(text))
    has_name = any(phrase.role == "name" for phrase in found)
    terms = [
        phrase.allergen or text[phrase.start : phrase.end]
        for phrase in found
        # Among codes, the Spanish `y` may be one too.
        if phrase.role not in {"link", "choice"}
        or (not has_name and text[phrase.start : phrase.end] == "y")
    ]
    return terms or [item]


def _numbers_between(found: re.Match[str]) -> str:
    first, last = int(found[1]), int(found[2])
    return (
        " ".join(map(str, range(first, last + 1))) if first < last <= len(ALLERGENS) else found[0]
    )


def _word_spans(text: str) -> Iterator[tuple[int, int]]:
    """Yields the place of each word, number, ideograph and symbol."""
    start = 0
    for kind, run in groupby(text, _kind_of_character):
        end = start + len(list(run))
        if kind == "single" or (kind == "word" and _JOINED_CODES.fullmatch(text[start:end])):
            yield from ((at, at + 1) for at in range(start, end))
        elif kind == "word":
            yield start, end
        start = end


def _kind_of_character(character: str) -> Literal["word", "single", "gap"]:
    category = unicodedata.category(character)
    if category in {"So", "No"} or _IDEOGRAPHS.match(character):  # `🥜`, `①`
        return "single"
    is_emoji_style = character == "\ufe0f"
    return "word" if (category[0] in "LMN" or character in "'’") and not is_emoji_style else "gap"


def _phrases_of(text: str) -> list[_Phrase]:
    """Finds the longest known phrase at each word. Unknown ideographs in a row are one word."""
    spans = list(_word_spans(text))
    words = [" ".join(words_of(text[start:end])) for start, end in spans]
    found, at = list[_Phrase](), 0
    while at < len(spans):
        sizes = range(min(_PHRASE_WORDS_MAX, len(spans) - at), 0, -1)
        size = next((size for size in sizes if tuple(words[at : at + size]) in _PHRASES), 1)
        role, allergen = _PHRASES.get(tuple(words[at : at + size]), ("unknown", ""))
        start, end = spans[at][0], spans[at + size - 1][1]
        follows_unknown = bool(found) and found[-1].role == "unknown" and found[-1].end == start
        if role == "unknown" and follows_unknown and _IDEOGRAPHS.fullmatch(text, start - 1, end):
            start = found.pop().start
        found.append(_Phrase(start, end, role, allergen))
        at += size
    return found


def _with_negations(found: list[_Phrase]) -> list[_Phrase]:
    """Joins each negation with the word that it negates, and `no nuts` with `or eggs`."""
    joined, at = list[_Phrase](), 0

    def has_role(place: int, *roles: _Role) -> bool:
        return place < len(found) and found[place].role in roles

    while at < len(found):
        last = at
        if has_role(at, "no_before") and has_role(at + 1, "name", "unknown"):
            last = at + 1
            while has_role(last + 1, "choice") and has_role(last + 2, "name"):
                last += 2
        if has_role(last, "name", "unknown") and has_role(last + 1, "no_after"):
            last += 1
        joined.append(
            _Phrase(found[at].start, found[last].end, "unknown") if last > at else found[at]
        )
        at = last + 1
    return joined
