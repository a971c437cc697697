"""Parses a recipe's yield and scales its amounts to one serving."""

import re
from collections.abc import Iterable, Mapping
from contextlib import suppress
from fractions import Fraction
from typing import Final

from msgspec.structs import replace

from bitebyte.domain.kernel.units import (
    KNOWN_UNITS,
    Quantity,
    QuantityError,
    divide_half_up,
    format_amount,
    parse_quantity,
)
from bitebyte.files.tables.headers import phrases, without, words_of
from bitebyte.measures.draft_line import DraftLine
from bitebyte.measures.numbers import starts_number
from bitebyte.measures.parser import NO_SIZES, format_amount_of, read_measure
from bitebyte.measures.term import MeasureRefused
from bitebyte.measures.tokens import tokenize
from bitebyte.vocabulary import word_list, word_table

SERVINGS_MAX: Final = 1_000

_MEASURE_UL_MIN: Final = 20_000
"""The smallest usual measure of a spirit."""
_MIXTURE_UL_MIN: Final = 25_000
"""A mixed drink fills at least a shot glass."""
_AROUND: Final = phrases(word_list("cells", "servings"))
_NUMBERS: Final = {
    word: int(n) for n, words in word_table("grammar", "yields").items() for word in words.split()
}
_USUAL_SIZES: Final = {
    name: parse_quantity(ml, "ml")
    for name, ml in {"shot": "40", "glass": "200", "can": "330", "bottle": "750"}.items()
}
"""Rough sizes, only to judge a yield."""
SIZE_BEHIND: Final = re.compile(r"\((?:about |approx\.? |~)?([0-9][0-9./ ]*(?:[mc]l|oz|ounces?))\)")
_LITRE: Final = parse_quantity("1", "l")
_HANDY_DENOMINATORS: Final = frozenset({1, 2, 4})
_WHOLE: Final = re.compile(r"([0-9]{1,4})(?:[.,]0{1,2})?")


def read_servings(text: str) -> int | None:
    """Parses a yield such as `4`, `Serves four` or `8 Gläser`; empty text is 1. Returns None if it
    is not a single number of drinks: `4-6`, `1 litre`, `1 pitcher`."""
    words = without(words_of(text), _AROUND)
    if len(words) != 1 or text.lstrip().startswith("-"):
        return None if text.strip() else 1
    match = _WHOLE.fullmatch(words[0])
    count = int(match[1]) if match else _NUMBERS.get(words[0], 0)
    return count if 1 <= count <= SERVINGS_MAX else None


def volume_ul(lines: Iterable[DraftLine], sizes: Mapping[str, Quantity]) -> int:
    """Adds up the lines that are measured by volume."""
    total = 0
    for line in lines:
        with suppress(MeasureRefused):
            quantity = read_measure(line.typed, ingredient=line.ingredient, sizes=sizes).quantity
            total += quantity.base if quantity.base_unit == "ul" else 0
    return total


def is_too_little(
    lines: Iterable[DraftLine], servings: int, sizes: Mapping[str, Quantity] = NO_SIZES
) -> bool:
    """Detects a yield that cannot be meant for these amounts, such as ten Negronis from 90 ml.
    Recipe sites fill in a default yield, whatever the amounts are."""
    if servings == 1:
        return False
    # A top-up is for each glass, so it says nothing about the yield.
    counted = (line for line in lines if any(map(starts_number, tokenize(line.typed))))
    pours = [ul for line in counted if (ul := volume_ul([line], {**_USUAL_SIZES, **sizes}))]
    return 0 < sum(pours) < servings * (_MIXTURE_UL_MIN if len(pours) > 1 else _MEASURE_UL_MIN)


def per_serving(quantity: Quantity, servings: int) -> Quantity:
    """Divides a quantity by the servings, rounding half up but never to zero."""
    unit = KNOWN_UNITS[quantity.base_unit]
    base = max(1, divide_half_up(quantity.base, servings))
    return parse_quantity(format_amount(base, unit), unit)


def for_one_drink(line: DraftLine, servings: int, sizes: Mapping[str, Quantity]) -> DraftLine:
    """Divides the amount. One without a number, such as a top-up, is meant for each glass."""
    is_per_glass = line.is_garnish and line.amount == "1"
    if servings == 1 or is_per_glass or not any(map(starts_number, tokenize(line.amount))):
        return line
    try:
        quantity = read_measure(line.amount, ingredient=line.ingredient, sizes=sizes).quantity
    except MeasureRefused as refused:
        return replace(line, amount=_share_of_unsized(line, refused.unsized, servings))
    # A size in the name, as in `2 oz gin (60 ml)`, is that of all the servings.
    written = " ".join(SIZE_BEHIND.sub("", line.full_name).split()).replace(" ,", ",")
    line = replace(line, full_name="" if written == line.ingredient else written)
    share = per_serving(quantity, servings)
    count = Fraction(quantity.amount) / servings
    # Keep the recipe's own unit where that is exact and can be poured: nobody measures 1/32 cup.
    if quantity.base_unit == "mpc" or count.denominator in _HANDY_DENOMINATORS:
        with suppress(QuantityError):
            own = parse_quantity(format_amount_of(count), quantity.unit)
            if own.base == share.base:
                return replace(line, amount=f"{_as_typed(count)} {own.unit}")
    return replace(line, amount=f"{share.amount} {share.unit}")


def _share_of_unsized(line: DraftLine, measure: str, servings: int) -> str:
    """Divides `2 shots` by counting them at any size. Another unreadable amount is only marked."""
    with suppress(MeasureRefused):
        total = read_measure(line.amount, ingredient=line.ingredient, sizes={measure: _LITRE})
        return f"{_as_typed(Fraction(total.quantity.base, _LITRE.base * servings))} {measure}"
    return f"{line.amount} ÷ {servings}"


def _as_typed(count: Fraction) -> str:
    """Writes `0.25` as a decimal, but `1/6` as a fraction."""
    decimal = format_amount_of(count)
    return decimal if Fraction(decimal) == count else str(count)
