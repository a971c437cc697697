"""The kind of an ingredient, told from its name: `Tanqueray` and `Acme London Dry` are gin.

A wrong match would put a wrong drink on the menu, while a missed one costs the host a tap. So a
name counts only if nothing else in it says that it is another product: `Rhubarb gin`, `Ginger
syrup` and `Gordon's 0.0` have no kind.
"""

import functools
import re
from collections import defaultdict
from typing import Final, NamedTuple

from bitebyte.classics.library import Kind, library
from bitebyte.domain.menu.search import search_words

Words = tuple[str, ...]

_NAMES_CACHED_MAX: Final = 4_096
"""A large bar has 300 ingredients, and each tick on its shelf page looks at all of them."""
_PHRASE_WORDS_MAX: Final = 10
"""Of a name or an alias in the library, where each Chinese character is a word."""
_UNBRANDED: Final = frozenset({"kitchen", "garnishes"})
"""Groups in which an unknown word is no brand, but makes another thing: `Oat cream`."""

_SIZE: Final = re.compile(r"\b0[.,][1-9][0-9]*(?![0-9]| ?%)")

_NEUTRAL: Final = frozenset(
    search_words(
        "fresh frisch frischer fresco frais 鲜 organic bio house premium old dry the "
        "de d of au a la and ml cl l oz g kg leaf slice piece"
    )
)
_OTHER_PRODUCT: Final = frozenset(
    search_words(
        "alcoholic hard free non zero virgin alkoholfrei alkoholfreier sin sans 无 0 "
        "spiced flavored flavoured infused overproof washed cask barrel black gold "
        "vanilla caramel toffee chocolate cinnamon hazelnut almond peanut walnut pepper chili "
        "strawberry rhubarb mango melon watermelon apricot pear plum banana berry citron limon "
        "fire rose rosato bianco cider vinegar mix premix jam peel zest powder extract "
        "味 汁 浆 果 蜜 莓 桃 椰 姜 橙 柠 奶 咖 糖 茶 黑 粉"
    )
)
"""Beside the words of all other kinds: `Honey whiskey` is caught by `Honey syrup`."""


class _Index(NamedTuple):
    kinds: dict[Words, Kind]
    """By each of their names and aliases."""
    own_words: dict[str, set[str]]
    """By the name of the kind."""
    telling_words: frozenset[str]
    """Those that say what a product is."""


@functools.lru_cache(maxsize=_NAMES_CACHED_MAX)
def kind_of(name: str) -> Kind | None:
    """The kind with the longest name or alias within `name`; None if in doubt."""
    index, words = _index(), _words(name)
    if words in index.kinds:
        return index.kinds[words]
    for length in range(min(len(words), _PHRASE_WORDS_MAX), 0, -1):
        for start in range(len(words) - length + 1):
            kind = index.kinds.get(words[start : start + length])
            if kind is not None and _explains(kind, {*words[:start], *words[start + length :]}):
                return kind
    return None


def find_kinds(text: str) -> list[Kind]:
    """For a search field: the kind of that bottle, then those with the text in a name or alias."""
    sought = " ".join(_words(text))
    found = [kind_of(text)]
    if sought:
        found += [kind for words, kind in _index().kinds.items() if sought in " ".join(words)]
    return [kind for kind in dict.fromkeys(found) if kind is not None]


def _explains(kind: Kind, other_words: set[str]) -> bool:
    index = _index()
    unexplained = other_words - index.own_words[kind.name] - _NEUTRAL
    if kind.group in _UNBRANDED:
        return all(word.isdigit() for word in unexplained)
    return unexplained.isdisjoint(index.telling_words)


def _words(text: str) -> Words:
    """`Gordon's` is `Gordons`, and a size such as `0.7 l` is not taken for `0%`."""
    joined = text.replace("'", "").replace("\N{RIGHT SINGLE QUOTATION MARK}", "")
    return tuple(search_words(_SIZE.sub("", joined)))


@functools.cache
def _index() -> _Index:
    known = library()
    kinds, own_words = dict[Words, Kind](), defaultdict[str, set[str]](set)
    for kind in known.kinds.values():
        for words in map(_words, (*known.spellings(kind.name), *kind.aliases)):
            assert len(words) <= _PHRASE_WORDS_MAX, words
            assert kinds.setdefault(words, kind) is kind, f"{words} names two kinds"
            own_words[kind.name].update(words)
    # One Chinese character says too little: brands are spelled with the same ones.
    telling = {word for words in own_words.values() for word in words if len(word) > 1}
    return _Index(kinds, own_words, _OTHER_PRODUCT | telling)
