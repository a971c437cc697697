"""Finds every number with a unit in running text, whatever stands around it."""

import functools
import re
from collections.abc import Iterator
from itertools import zip_longest
from typing import Final, NamedTuple

from bitebyte.measures.known_measures import MEASURES, Measure
from bitebyte.measures.numbers import ARTICLES, NUMBER_WORDS
from bitebyte.measures.words import APPROXIMATE, DESCRIPTIONS

_CONTEXT_LENGTH_MAX: Final = 80
_POURS: Final = frozenset(
    {"ml", "cl", "dl", "oz", "tsp", "tbsp", "cup", "barspoon", "dash", "drop", "part", "shot"}
)
_ALSO_WORDS: Final = frozenset({"c", "once", "shake", "shakes", "share", "shares", "ratio"})
_OF_BRAND: Final = re.compile(r" (?:of|de) [A-Z]")
_NUMERAL: Final = "[一二两三四五六七八九十百半]"
_NUMBER: Final = (
    r"(?:(?:[0-9]{1,2}[ -])?[0-9]{1,2}[/⁄][0-9]{1,2}|(?:[0-9]{1,2} ?)?[¼-¾⅐-⅞]"
    r"|(?:[0-9]{0,4}[.,](?<![^\W\d][.,]))?[0-9]{1,6})"
)


class StatedAmount(NamedTuple):
    amount: str
    is_counted: bool
    """Whether it has a number, unlike `a splash`."""
    before: str
    after: str
    """The text up to the next amount."""
    is_pour: bool
    """Whether it can only measure an ingredient, unlike `12 g`, `2 glasses` or `a cup`."""


def amounts_in(text: str) -> Iterator[StatedAmount]:
    """A restatement, as in `2 oz (60 ml)`, is skipped."""
    matches = list(_pattern().finditer(text))
    start = 0
    for found, following in zip_longest(matches, matches[1:]):
        measure = MEASURES.get(unit := " ".join(found["unit"].lower().replace(".", " ").split()))
        name = measure.unit if isinstance(measure, Measure) else measure and measure.name
        is_counted = found["number"].strip().lower() not in ARTICLES | {"一"}
        is_measured = is_counted or _OF_BRAND.match(text, found.end()) is not None
        yield StatedAmount(
            found["amount"],
            is_counted,
            text[start : found.start()][-_CONTEXT_LENGTH_MAX:],
            text[found.end() : following.start() if following else None][:_CONTEXT_LENGTH_MAX],
            is_pour=is_measured and name in _POURS and unit not in _ALSO_WORDS,
        )
        start = found.end()


@functools.cache
def _pattern() -> re.Pattern[str]:
    spellings = sorted(MEASURES, key=len, reverse=True)
    unit = "|".join(re.escape(spelling).replace(r"\ ", r"\.? ") for spelling in spellings)
    unit = rf"(?:{unit})(?:(?<=[\u3040-\u9fff])|(?![^\W\d\u3040-\u9fff]))"
    number = rf"(?<![0-9]){_NUMBER}(?: ?(?:[-–~]|to|bis|à) ?{_NUMBER})?[ -]?"
    spelled = rf"\b(?:(?:{'|'.join(NUMBER_WORDS | ARTICLES)}) ){{1,2}}"
    chinese = f"(?<!{_NUMERAL}){_NUMERAL}{{1,5}}+"
    size = rf"(?:(?:{'|'.join(map(re.escape, APPROXIMATE | DESCRIPTIONS))}) )?"
    return re.compile(
        rf"(?P<amount>(?P<number>{number}|{spelled}|{chinese})(?=[^\W\d]){size}(?P<unit>{unit}))"
        r"(?:(?<![a-z]{5})\.)?"
        rf"(?: ?\((?:or |~)?{size}{number}{unit}\.?\)| ?(?:/|or) ?{number}{unit}\.?)?",
        re.IGNORECASE,
    )
