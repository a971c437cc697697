"""Normalises and tokenises the text of an amount.

Variants such as `1½` and `1 1⁄2`, `2–3` and `2-3`, or `2×25` and `2 x 25` are reduced to one form,
so that the grammar only has to handle that one.
"""

import re
import unicodedata
from typing import Final

import msgspec

from bitebyte.domain.kernel.names import fold
from bitebyte.measures.chinese import spell_chinese

LENGTH_MAX: Final = 200
"""The maximum characters in an amount. The longest in real collections have about eighty."""

_DASHES: Final = dict.fromkeys(map(ord, "\u2010\u2011\u2012\u2013\u2014\u2015\u2212\ufe63"), "-")
_SIGNS: Final = {
    ord("\u2044"): "/",
    ord("\u2215"): "/",
    ord("\u00d7"): " x ",
    ord("\u2019"): "'",
    ord("\u2248"): "~",
}
_PLURAL_IN_BRACKETS: Final = re.compile(r"(?<=[^\W\d_])\((s|es|n|en)\)")
_ELISION: Final = re.compile(r"\b[dl]'(?=[^\W\d_])")
"""Matches French elision, as in `jus d'un demi-citron`."""

_WAVE: Final = re.compile(r"(?<=[0-9]) ?~ ?(?=[0-9])")
"""Matches the tilde that marks a range in Chinese: `30~45 ml`."""

_TOKEN: Final = re.compile(
    r"(?P<number>[0-9]+(?:[.,][0-9]+)*|(?<![0-9])[.,][0-9]+)"
    r"|(?P<word>[^\W\d_]+(?:'[^\W\d_]+)*)"
    r"|(?P<sign>\S)"
)
_SPOON_LETTER: Final = re.compile(r"(?<=[0-9\s])[Tt](?=\.?(?:\s|$))")
"""A lone `T` is a tablespoon and a lone `t` a teaspoon. This is the only case-sensitive rule."""


class Token(msgspec.Struct, frozen=True, gc=False):
    """A number, a lower-case word or a symbol."""

    kind: str
    """`number`, `word` or `sign`."""
    text: str


def tokenize(text: str) -> list[Token]:
    """Splits an amount into tokens. Never fails: every non-space character ends up in a token."""
    spelled = _SPOON_LETTER.sub(lambda match: "tbsp" if match[0] == "T" else "tsp", f" {text}")
    if not spelled.isascii():
        spelled = "".join(map(_expand, spelled)).translate(_DASHES).translate(_SIGNS)
    spelled = _PLURAL_IN_BRACKETS.sub(r"\1", fold(unicodedata.normalize("NFKC", spelled)))
    spelled = _WAVE.sub("-", _ELISION.sub(" ", spell_chinese(spelled)))
    return [
        Token(str(match.lastgroup), match[0].replace("'", "") if match["word"] else match[0])
        for match in _TOKEN.finditer(spelled)
    ]


def _expand(character: str) -> str:
    """Expands `½` to ` 1/2 `. The leading space separates it from a preceding whole number."""
    if character.isascii() or not unicodedata.decomposition(character).startswith("<fraction>"):
        return character
    parts = unicodedata.normalize("NFKC", character).replace("\u2044", "/")
    return f" {parts}" if parts.endswith("/") else f" {parts} "


def words(text: str) -> frozenset[str]:
    return frozenset(text.split())


def same_thing(left: str, right: str) -> bool:
    """Returns whether two words are equal apart from a plural ending: cherry and cherries."""
    return bool(_stems(left) & _stems(right))


def _stems(word: str) -> set[str]:
    stems = {word}
    for ending, stem in (("ies", "y"), ("ves", "f"), ("es", ""), ("s", ""), ("n", ""), ("en", "")):
        if word.endswith(ending) and len(word) > len(ending) + 2:
            stems.add(word.removesuffix(ending) + stem)
    return stems
