"""Parses exclusions in a search query: "no alcohol", "gluten-free", "ohne Ei", "nut allergy".

As plain search terms, these would match the very drinks that the guest wants to avoid. The site
sends such queries to the node, so `search-here.ts` must list every negating word used here.
"""

import re
from collections.abc import Callable, Iterator, Sequence
from typing import Final

import msgspec

from bitebyte.read_models.search_index import QUERY_WORDS_MAX, search_words

Phrase = tuple[str, ...]

ALCOHOL: Final = "alcohol"
ALLERGEN_NAMES: Final = {
    ALCOHOL: "alcohol, alcoholic, booze, alkohol, alcool, 酒精, 醇",
    "celery": "celery, sellerie, apio, céleri, 芹菜",
    "crustaceans": "crustaceans, crustacean, krebstiere, crustáceos, crustacés, 甲壳类",
    "eggs": "eggs, egg, egg white, ei, eier, eiweiß, huevo, huevos, œuf, œufs, oeuf, oeufs, 蛋, "
    "鸡蛋, 蛋清, 蛋类",
    "fish": "fish, fisch, pescado, poisson, 鱼, 鱼类",
    "gluten": "gluten, wheat, weizen, trigo, blé, 麸质",
    "lupin": "lupin, lupine, lupinen, altramuces, 羽扇豆",
    "milk": "milk, dairy, lactose, milch, laktose, leche, lácteos, lactosa, lait, 奶, 牛奶, 乳糖, "
    "乳制品",
    "molluscs": "molluscs, mollusks, weichtiere, moluscos, mollusques, 软体动物",
    "mustard": "mustard, senf, mostaza, moutarde, 芥末",
    "nuts": "nuts, nut, tree nuts, nuss, nüsse, schalenfrüchte, nueces, frutos secos, "
    "frutos de cáscara, noix, fruits à coque, 坚果",
    "peanuts": "peanuts, peanut, erdnuss, erdnüsse, cacahuete, cacahuetes, arachide, arachides, "
    "花生",
    "sesame": "sesame, sesam, sésamo, 芝麻",
    "soybeans": "soybeans, soy, soya, soja, 大豆",
    "sulphites": "sulphites, sulphite, sulfites, sulfite, sulfit, sulfitos, 亚硫酸盐",
}


def _phrases(texts: str) -> list[Phrase]:
    return [tuple(search_words(text)) for text in texts.split(",")]


_MEANINGS: Final = {
    phrase: name for name, texts in ALLERGEN_NAMES.items() for phrase in _phrases(texts)
}
NEGATIONS_BEFORE: Final = frozenset(
    _phrases(
        "no, non, not, without, zero, ohne, kein, keine, keinen, sin, sans, 无, 不含, 不要, 不加"
    )
)
NEGATIONS_AFTER: Final = ("free", "frei", "freie", "freier", "freies", "less")
_ALCOHOL_FREE: Final = frozenset({"mocktail", "mocktails", "nonalcoholic"})
_JOINING: Final = frozenset({"and", "or", "und", "oder", "y", "o", "ni", "et", "ou", "和", "或"})
_ALLERGY: Final = re.compile(r"(?:al+erg|intoleran)\w*|过 敏")
"""Matches "allergy" or "intolerant" in the site's languages, also at the end of a compound."""
_AROUND_ALLERGY: Final = _JOINING | frozenset(
    search_words(
        "I am m have a an to, ich bin habe eine gegen, tengo al la los, je suis au aux, 我对"
    )
)
_PHRASE_WORDS_MAX: Final = max(map(len, _MEANINGS))


class ParsedQuery(msgspec.Struct, frozen=True):
    """A search query, split into search terms and exclusions."""

    words: str
    """The remaining search terms."""
    without_allergens: tuple[str, ...] = ()
    is_alcohol_free: bool = False
    without_words: tuple[str, ...] = ()
    """Words that name ingredients to exclude."""


def parse_search_query(
    query: str, is_ingredient: Callable[[str], bool] = lambda _: False
) -> ParsedQuery:
    """Parses a query. A negation counts only before an allergen, alcohol or a word for which
    `is_ingredient` is true, so "Corpse Reviver No. 2" is an ordinary search. A query that
    mentions an allergy excludes every allergen and ingredient that it names."""
    text, allergy_count = _ALLERGY.subn(" ", " ".join(search_words(query)))
    words = [part for word in text.split() for part in _unglued(word)]
    rest, meant, ingredients = list[str](), list[str](), list[str]()
    is_listing, at = False, 0
    while at < len(words):
        negation = next((n for n in (2, 1) if tuple(words[at : at + n]) in NEGATIONS_BEFORE), 0)
        start = at + (negation or int(is_listing and words[at] in _JOINING))
        meaning, end = _meaning_at(words, start)
        is_suffixed = end < len(words) and words[end] in NEGATIONS_AFTER
        if meaning and (negation or is_listing or is_suffixed or allergy_count):
            meant.append(meaning)
            is_listing, at = not is_suffixed, end + is_suffixed
        elif allergy_count and words[at] in _AROUND_ALLERGY:
            at += 1
        elif (start > at or allergy_count) and start < len(words) and is_ingredient(words[start]):
            ingredients.append(words[start])
            is_listing, at = True, start + 1
        else:
            rest.append(words[at])
            is_listing, at = False, at + 1
    if not meant and not ingredients and (rest or not allergy_count):
        return ParsedQuery(query)
    return ParsedQuery(
        " ".join(rest),
        tuple(one for one in meant if one != ALCOHOL),
        ALCOHOL in meant,
        tuple(ingredients[:QUERY_WORDS_MAX]),
    )


def _unglued(word: str) -> Iterator[str]:
    """Splits off a negating suffix: `alkoholfrei` becomes `alkohol`, `frei`."""
    if word in _ALCOHOL_FREE:
        yield from (ALCOHOL, "free")
        return
    for suffix in NEGATIONS_AFTER:
        if word.endswith(suffix) and (word.removesuffix(suffix),) in _MEANINGS:
            yield from (word.removesuffix(suffix), suffix)
            return
    yield word


def _meaning_at(words: Sequence[str], start: int) -> tuple[str, int]:
    """Returns the allergen or alcohol named at `start` ("" if none) and the index after it."""
    for end in range(min(start + _PHRASE_WORDS_MAX, len(words)), start, -1):
        if meaning := _MEANINGS.get(tuple(words[start:end])):
            return meaning, end
    return "", start
