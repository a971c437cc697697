"""Normalises the characters of typed numbers and names."""

import unicodedata
from typing import Final

_SPACES: Final = dict.fromkeys(map(ord, "\t\u00a0\u2002\u2003\u2007\u2009\u200a\u202f\u3000"), " ")
_QUOTES: Final = dict.fromkeys(map(ord, "\u2019\u2018\u02bc\u0060\u00b4\u066c\uff07"), "'")
_DASHES: Final = dict.fromkeys(map(ord, "\u2010\u2011\u2012\u2013\u2014\u2015\u2212\ufe63"), "-")
_INVISIBLE: Final = dict.fromkeys(map(ord, "\u200b\u200e\u200f\u061c\u2060\ufeff"))
_SIGNS: Final = _SPACES | _QUOTES | _DASHES | _INVISIBLE | {ord("\u066b"): ".", ord("\u060c"): ","}


def plain_characters(text: str) -> str:
    """Converts Unicode digits, spaces, dashes, quotes and full-width characters to ASCII.
    Superscripts and fractions are kept, because 12⁵⁰ is not 1250."""
    if text.isascii():
        return text.strip()
    return "".join(map(_plain, text)).translate(_SIGNS).strip()


def _plain(character: str) -> str:
    if character.isdecimal():
        return str(unicodedata.decimal(character))
    is_wide = unicodedata.decomposition(character).startswith(("<wide>", "<narrow>"))
    return unicodedata.normalize("NFKC", character) if is_wide else character
