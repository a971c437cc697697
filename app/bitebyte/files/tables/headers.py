"""Splits a table header into a meaning and a qualifier: `Price (cents)`, `Menge in cl`.

Matching ignores case, accents and punctuation. Besides everyday words, the vocabulary covers the
item exports of Square, Loyverse, SumUp, Zettle, Shopify and WooCommerce.
"""

import re
import unicodedata
from collections.abc import Iterable
from functools import lru_cache
from typing import Final

import msgspec

from bitebyte.domain.inventory.ingredient_details import UnitConversion, spelled_unit
from bitebyte.measures.known_measures import MEASURES, Measure
from bitebyte.vocabulary import word_list, word_table

HEADER_LENGTH_MAX: Final = 120
"""A cell with more characters than this is treated as prose, not as a header."""
_CACHED_MAX: Final = 2_048
_PHRASE_WORDS_MAX: Final = 7

_IDEOGRAPH: Final = "\u3040-\u30ff\u3400-\u9fff"
_WORD: Final = re.compile(
    rf"[{_IDEOGRAPH}]|[0-9]+(?:[.,][0-9]+)?|[^\W\d_{_IDEOGRAPH}]+°?|[#%$¢-¥\u20a0-\u20bf฿]"
)
_CAMEL: Final = re.compile(r"(?<=[a-z]{2})(?=[A-Z][a-z])")
_SLOT: Final = re.compile(r"[1-9]?[0-9]")
_PATH: Final = re.compile(r"(.*?[^\W\d_])[\W_]*([1-9]?[0-9])[\W_]+([^\W\d_].*)")
"""Matches a field of a numbered item: `ingredients/0/amount`, `Ingredient 1 unit`."""
_AROUND: Final = " ()[]/-–:,.*_"

Words = tuple[str, ...]


def _plain(word: str) -> str:
    if word.isascii():
        return word.lower()
    letters = unicodedata.normalize("NFD", word.casefold())
    return "".join(letter for letter in letters if not "\u0300" <= letter <= "\u036f")


def words_of(text: str) -> Words:
    """Splits short text into words, numbers and currency symbols, removing case and accents."""
    return _words_of(text[:HEADER_LENGTH_MAX])


def words_of_key(key: str) -> Words:
    """Like `words_of`, but also splits `menuItems`."""
    return words_of(_CAMEL.sub(" ", key[:HEADER_LENGTH_MAX]))


@lru_cache(maxsize=_CACHED_MAX)
def _words_of(text: str) -> Words:
    return tuple(map(_plain, _WORD.findall(unicodedata.normalize("NFKC", text))))


def with_brand(brand: str, name: str) -> str:
    """Joins the cells of a brand and an item into one name, unless the item has the brand in it."""
    return name if set(words_of(brand)) <= set(words_of(name)) else f"{brand} {name}".strip()


def phrases(listed: str) -> frozenset[Words]:
    """Turns a comma-separated list into a set of normalised phrases."""
    return frozenset(map(words_of, listed.split(",")))


def _listed(key: str) -> frozenset[Words]:
    return phrases(word_list("headers", key))


def _by_phrase(key: str) -> dict[Words, str]:
    lists = word_table("headers", key)
    return {phrase: name for name, listed in lists.items() for phrase in phrases(listed)}


_MEANINGS: Final = _by_phrase("meanings")
_GENERIC: Final = frozenset(
    {"product", "recipe", "ingredient", "stock", "unit", "quantity", "amount"}
)
"""Meanings that lose to any other in the same header: `Item price`, `Quantity ordered`."""
BEFORE_TAX: Final = _listed("before_tax")
WITH_TAX: Final = _listed("with_tax")
_FILLERS: Final = _listed("fillers") | WITH_TAX
RATES: Final = _listed("rates")
SIZE_WORDS: Final = _listed("size_words")
MONEY_SCALES: Final = _by_phrase("money_scales")
CONTAINERS: Final = _by_phrase("containers")
_HINTS: Final = _by_phrase("hints")
ALLERGEN_WORDS: Final = _by_phrase("allergens")
_ALLERGEN_FILLERS: Final = _listed("allergen_fillers") | _listed("allergen_hints")
SHEET_WORDS: Final = {
    kind: phrases(names) for kind, names in word_table("headers", "sheets").items()
}
UNIT_WORDS: Final = {words_of(spelling): spelling for spelling in MEASURES} | CONTAINERS


class Heading(msgspec.Struct, frozen=True):
    meaning: str = ""
    """One of the vocabulary's `meanings`, `measure` for a bare unit such as `Bottles`, or empty."""
    name: Words = ()
    """The words that determined the meaning."""
    qualifier: Words = ()
    """The remaining words, without fillers."""
    label: str = ""
    """The remaining text as written."""
    is_leading: bool = False
    """Whether the header starts with `name`."""
    is_bracketed: bool = False
    slot: int | None = None
    """The header's index, as in `Ingredient 2`."""

    @property
    def is_numbered(self) -> bool:
        return self.slot is not None


def read_heading(header: str) -> Heading:
    """Parses a header. Never fails: an unknown header gets an empty meaning."""
    return Heading() if len(header) > HEADER_LENGTH_MAX else _read_heading(header)


@lru_cache(maxsize=_CACHED_MAX)
def _read_heading(header: str) -> Heading:
    text = _CAMEL.sub(" ", unicodedata.normalize("NFKC", header)).removeprefix("str ")
    if (of_line := _of_a_recipe_line(text)) is not None:
        return of_line
    found = list(_WORD.finditer(text))
    if len(found) > 1 and found[0][0].casefold() == "is":  # `is_active`
        flag = _read_heading(text[found[1].start() :])
        if flag.meaning in {"available", "archived"} and words_of(text) not in _MEANINGS:
            return flag
    unnumbered = [match for match in found if not _SLOT.fullmatch(match[0])]
    whole = tuple(_plain(match[0]) for match in unnumbered)
    is_numbered = len(found) == len(unnumbered) + 1
    if whole in _MEANINGS and (is_numbered or len(found) == len(whole)):
        slot = next((int(match[0]) for match in found if match not in unnumbered), None)
        return Heading(_MEANINGS[whole], whole, is_leading=True, slot=slot)
    words = tuple(_plain(match[0]) for match in found)
    if words in UNIT_WORDS:
        return Heading("measure", (), words, text, is_leading=True)
    bracket = re.search(r"(?<=\S)\s*[(\[]", text)
    before = sum(match.start() < bracket.start() for match in found) if bracket else len(words)
    span = _name_in(words[:before])
    if span is None:
        return _of_a_unit(words, text)
    start, end = span
    rest = words[:start] + words[end:]
    is_numbered = end < len(words) and bool(_SLOT.fullmatch(words[end])) and end + 1 == before
    if is_numbered and before < len(words):  # Amount 2 (ml)
        rest = words[:start] + words[end + 1 :]
    return Heading(
        _MEANINGS[words[start:end]],
        words[start:end],
        without(rest, _FILLERS),
        f"{text[: found[start].start()]} {text[found[end - 1].end() :]}".strip(_AROUND),
        is_leading=start == 0,
        is_bracketed=bracket is not None and (start, end) == (0, before),
        slot=int(words[end]) if is_numbered else None,
    )


def _of_a_recipe_line(text: str) -> Heading | None:
    """Parses a column of a flattened list of recipe lines, or returns None for any other."""
    path = _PATH.fullmatch(text)
    if path is None or _MEANINGS.get(words_of(path[1])) not in {"ingredient", "recipe"}:
        return None
    field = _read_heading(path[3].rstrip("]"))
    if field.meaning == "measure":  # `Ingredient 1 (ml)` is read like any header with a unit.
        return None
    meaning = "ingredient" if field.meaning == "product" else field.meaning
    return msgspec.structs.replace(field, meaning=meaning, slot=int(path[2]))


def _name_in(words: Words) -> tuple[int, int] | None:
    """Returns the span of the header's main phrase: the longest, then the most specific."""
    spans = [
        (start, end)
        for start in range(len(words))
        for end in range(start + 1, min(len(words), start + _PHRASE_WORDS_MAX) + 1)
        if words[start:end] in _MEANINGS
        if words[start] != "per" or _MEANINGS.get(words[:start]) not in {"price", "cost"}
    ]
    if any(_MEANINGS[words[start:end]] == "price" for start, end in spans):  # `Glass price`
        spans = [(start, end) for start, end in spans if _MEANINGS[words[start:end]] != "glass"]

    def rank(span: tuple[int, int]) -> tuple[bool, int, bool, bool, int]:
        meaning = _MEANINGS[words[span[0] : span[1]]]
        is_last_code = meaning == "code" and span[1] == len(words)
        is_generic = meaning in _GENERIC
        is_subject = meaning in {"product", "recipe", "ingredient"}
        return not is_last_code, span[0] - span[1], is_subject, is_generic, span[0]

    return min(spans, key=rank, default=None)


def _of_a_unit(words: Words, text: str) -> Heading:
    """Parses a header that ends in a unit but names no field: `Full bottles`, `Cellar (l)`."""
    if len(words) > 1 and words[-1:] in UNIT_WORDS:
        return Heading("measure", (), words, text)
    return Heading()


def without(words: Words, unwanted: frozenset[Words]) -> Words:
    """Removes the `unwanted` phrases from `words`."""
    kept: list[str] = []
    at = 0
    while at < len(words):
        length = next((n for n in (3, 2, 1) if words[at : at + n] in unwanted), 0)
        if not length:
            kept.append(words[at])
        at += length or 1
    return tuple(kept)


def hint_in(header: str) -> str:
    """Returns the vocabulary's hint for the last word that has one. `none` overrides it."""
    hints = [_HINTS[word,] for word in words_of_key(header) if (word,) in _HINTS]
    return "none" if "none" in hints else "".join(hints[-1:])


def allergen_in(text: str) -> str:
    """Returns the allergen that `Dairy` or `all_7_milk` names, but "" for `Gluten free`."""
    words = tuple(filter(str.isalpha, words_of_key(text)))
    return ALLERGEN_WORDS.get(without(words, _ALLERGEN_FILLERS), "")


def kind_of(unit: str) -> str:
    """Returns a unit's canonical name: `Flaschen` and `btl` are both `bottle`."""
    words = words_of(unit)
    known = None if words in CONTAINERS else MEASURES.get(UNIT_WORDS.get(words, ""))
    if known is None or (not isinstance(known, Measure) and known.name == "package"):
        return CONTAINERS.get(words, " ".join(words))
    if isinstance(known, Measure):
        return known.unit if known.factor == 1 else " ".join(words)
    return known.name


def stored_unit(unit: str, base_unit: str, conversions: Iterable[UnitConversion]) -> str:
    """Returns the ingredient's own name for a unit: `bottle` for `Flaschen` or `btl`. A bottle of
    something that is counted is a piece. Any other unit is returned unchanged."""
    own, kind = [spelled_unit(one.unit) for one in conversions], kind_of(unit)
    same = [one for one in own if one == unit.casefold()] or [u for u in own if kind_of(u) == kind]
    if len(same) == 1:
        return same[0]
    return "piece" if base_unit == "mpc" and kind in {"bottle", "can", "bag", "jar"} else unit
