"""Text operations pinned to Unicode 17.0, so that every Python version gives the same result.

The state machine uses these instead of `repr`, `casefold`, `strip` and `unicodedata`, which depend
on the interpreter's tables. The interpreter is used only for characters in Unicode 14.0 (Python
3.11), whose normal forms and case folding are stable. `unicode_tables` covers later additions.

Earlier releases accepted only characters that their Python version knew. The results for those
characters are unchanged, so old logs replay to the same hashes.
"""

import re
import unicodedata
from collections.abc import Callable
from functools import partial
from itertools import groupby
from typing import Final

from bitebyte.domain.kernel import unicode_tables as tables
from bitebyte.domain.kernel.unicode_normalization import normalize

WHITESPACE: Final = (
    "\t\n\x0b\x0c\r\x1c\x1d\x1e\x1f \x85\xa0\u1680\u2000\u2001\u2002\u2003\u2004\u2005\u2006\u2007"
    "\u2008\u2009\u200a\u2028\u2029\u202f\u205f\u3000"
)

_RESERVED: Final = "20A0-20CF 1F000-1FAFF 1FC00-1FFFD 20000-2FFFD 30000-3FFFD"
"""The ranges reserved for future currency signs, emoji and ideographs. Phones gain new ones every
year, so they are treated as already assigned: printable, caseless and not combining."""

_BLOCK_RANGES: Final = 20


def _one_of(*ranges: str) -> str:
    """Returns a regex for one character in the given ranges, written as in `unicode_tables`."""
    spans = (one.split("-") for text in ranges for one in text.split())
    return f"[{''.join('-'.join(chr(int(end, 16)) for end in span) for span in spans)}]"


def _one_of_many(*ranges: str) -> str:
    """Returns a faster equivalent of `_one_of` for many ranges. `re` has a bitmap up to U+FFFF, but
    tests every character against each higher range. This tests only higher ones, on one block."""
    spans = [one for text in ranges for one in text.split()]
    basic = [one for one in spans if _start_of(one) <= 0xFFFF]
    beyond = sorted(set(spans).difference(basic), key=_start_of)
    blocks = (beyond[at : at + _BLOCK_RANGES] for at in range(0, len(beyond), _BLOCK_RANGES))
    within = "|".join(
        _one_of(f"{_start_of(block[0]):X}-{block[-1].split('-')[-1]}") + f"(?<={_one_of(*block)})"
        for block in blocks
    )
    return f"{_one_of(*basic, '10000-10FFFF')}(?<={_one_of(*basic)}|{within})"


def _start_of(span: str) -> int:
    return int(span.split("-")[0], 16)


def _rows(table: str) -> list[list[int]]:
    return [[int(number, 16) for number in row.split(":")] for row in table.split()]


UNASSIGNED: Final = f"{_one_of_many(tables.UNASSIGNED)}(?<!{_one_of(_RESERVED)})"
FORMAT: Final = _one_of(tables.FORMAT)
SURROGATE_OR_PRIVATE: Final = _one_of("D800-F8FF F0000-10FFFF")
"""Regexes for one character of general category Cn, Cf, and Cs or Co, respectively."""

_ESCAPED: Final = re.compile(
    rf"[\\\x00-\x1f\x7f-\x9f{WHITESPACE.replace(' ', '')}]"
    f"|{SURROGATE_OR_PRIVATE}|{FORMAT}|{UNASSIGNED}"
)
_WORD: Final = re.compile(f"[^{WHITESPACE}]+")
_ONE_NEWER: Final = re.compile(_one_of_many(tables.UNASSIGNED, tables.ADDED))
"""`re` skips ahead quickly only if a pattern begins with a character class, as this one does."""
_NEWER: Final = re.compile(f"((?:{_ONE_NEWER.pattern})+)")

_FOLDED: Final = {code: folded for code, folded in _rows(tables.CASE_FOLDING)}  # noqa: C416  rows are lists
_CLASSES: Final = {chr(code): number for code, number in _rows(tables.COMBINING_CLASSES)}
_PAIRS: Final = {chr(code): chr(a) + chr(b) for code, a, b in _rows(tables.DECOMPOSITIONS)}
_COMPOSITES: Final = {pair: composite for composite, pair in _PAIRS.items()}
_NEWER_IN_NORMAL_FORMS: Final = frozenset(
    filter(_NEWER.match, "".join((*_CLASSES, *_PAIRS, *_COMPOSITES)))
)


def trim(text: str) -> str:
    """The pinned equivalent of `str.strip`."""
    return text.strip(WHITESPACE)


def words(text: str) -> list[str]:
    """The pinned equivalent of `str.split`."""
    return _WORD.findall(text)


def quoted(text: str) -> str:
    """The pinned equivalent of `repr`, which released refusal texts were built with."""
    body = _ESCAPED.sub(lambda found: ascii(found[0])[1:-1], text)
    if "'" in text and '"' not in text:
        return f'"{body}"'
    return "'" + body.replace("'", "\\'") + "'"


def fold_case(text: str) -> str:
    """The pinned equivalent of `str.casefold`."""
    return (
        _around_newer(str.casefold, text).translate(_FOLDED)
        if _has_newer(text)
        else text.casefold()
    )


def nfc(text: str) -> str:
    """Returns the text in Normalization Form C (UAX #15)."""
    if not _has_newer(text):
        return normalize("NFC", text)
    if _NEWER_IN_NORMAL_FORMS.isdisjoint(text):
        return _around_newer(partial(normalize, "NFC"), text)
    runs = groupby("".join(map(_decomposed, text)), key=lambda one: _class_of(one) > 0)
    return _composed([one for _, run in runs for one in sorted(run, key=_class_of)])


def _has_newer(text: str) -> bool:
    return not text.isascii() and _ONE_NEWER.search(text) is not None


def _around_newer(convert: Callable[[str], str], text: str) -> str:
    """Applies `convert` to the text between any characters that are not in Unicode 14.0."""
    parts = _NEWER.split(text)
    parts[::2] = map(convert, parts[::2])
    return "".join(parts)


def _class_of(character: str) -> int:
    return _CLASSES.get(character, 0) if _has_newer(character) else unicodedata.combining(character)


def _decomposed(character: str) -> str:
    if character in _PAIRS:
        return "".join(map(_decomposed, _PAIRS[character]))
    return character if _has_newer(character) else unicodedata.normalize("NFD", character)


def _composed(characters: list[str]) -> str:
    """Applies the canonical composition algorithm (The Unicode Standard, D117)."""
    made = list[str]()
    starter, last_class = -1, 0
    for character in characters:
        own_class = _class_of(character)
        if starter >= 0 and (starter == len(made) - 1 or last_class < own_class):
            pair = made[starter] + character
            composite = _COMPOSITES.get(pair, pair) if _has_newer(pair) else normalize("NFC", pair)
            if len(composite) == 1:
                made[starter] = composite
                continue
        if not own_class:
            starter = len(made)
        made.append(character)
        last_class = own_class
    return "".join(made)
