"""Parses a recipe amount into a base quantity, or rejects it with a reason.

Examples are `1 1/2 oz`, `2–3 dashes`, `juice of ½`, `70ml/2fl oz`, `1 (12 oz) can` and `2 EL`;
`docs/running-a-bar/menu-files.md` lists the syntax and sizes. Every assumption is reported in a
note. A measure with no standard size (shot, part, bottle) is rejected until the bar specifies one.
"""

import re
from collections.abc import Mapping
from fractions import Fraction
from functools import lru_cache
from typing import Final

import msgspec

from bitebyte.domain.kernel.limits import QUANTITY_BASE_MAX
from bitebyte.domain.kernel.units import (
    KNOWN_UNITS,
    Quantity,
    divide_half_up,
    format_amount,
    parse_quantity,
)
from bitebyte.measures.grammar import Grammar
from bitebyte.measures.known_measures import UNSIZED_NAMES
from bitebyte.measures.term import MeasureRefused, Term
from bitebyte.measures.tokens import LENGTH_MAX, tokenize, words

NO_SIZES: Final[Mapping[str, Quantity]] = {}
_ANY_SIZES: Final[Mapping[str, Quantity]] = dict.fromkeys(
    ("part", "shot"), parse_quantity("45", "ml")
)
_SIGNS: Final = {"ul": "µl", "mg": "mg", "mpc": "thousandths of a piece"}
_MONTHS: Final = words(
    "jan feb mar mär apr may mai jun jul aug sep sept oct okt nov dec dez janv févr avr juil août "
    "déc ene abr ago dic gen giu ott mrt"
)
_BETWEEN_SIZES: Final = re.compile(r";|,(?= ?[A-Za-z]+:)")
_CACHED_MAX: Final = 2_048
"""A collection repeats its lines: `1 oz` of lemon juice."""
_DATE: Final = re.compile(r"\s*[0-9]{1,4}([-./])[0-9]{1,2}\1[0-9]{2,4}(?:\s.*)?")


class Reading(msgspec.Struct, frozen=True, gc=False):
    quantity: Quantity
    """Uses a unit of `units.UNITS` and at most six decimals, and round-trips `parse_quantity`."""
    notes: tuple[str, ...] = ()
    """Assumptions to show to the user: a range's end, an assumed size, or ignored words."""
    is_optional: bool = False
    """Whether the amount's text marks the ingredient as optional."""


def read_measure(
    text: str, *, ingredient: str = "", sizes: Mapping[str, Quantity] = NO_SIZES
) -> Reading:
    """Parses an amount of `ingredient`, at most 200 characters long. Raises only MeasureRefused.

    `sizes` gives the bar's sizes for unsized measures, by `Unsized.name`, and its `regional_sizes`.
    The arithmetic is exact, and the result is rounded once, half up, to the base unit.
    """
    if len(text) > LENGTH_MAX:
        raise MeasureRefused(f"an amount has at most {LENGTH_MAX} characters")
    return _read_measure(text, ingredient[:LENGTH_MAX], tuple(sizes.items()))


@lru_cache(maxsize=_CACHED_MAX)
def _read_measure(text: str, ingredient: str, sizes: tuple[tuple[str, Quantity], ...]) -> Reading:
    tokens = tokenize(text)
    if not any(token.kind in {"number", "word"} for token in tokens):
        raise MeasureRefused(
            "no amount is given. Write how much, such as `45 ml` or `1 piece`, or delete the row."
        )
    if _DATE.fullmatch(text) or any(token.text in _MONTHS for token in tokens):
        raise MeasureRefused(
            f"`{text.strip()[:20]}` looks like a date that a spreadsheet made of a fraction. Format"
            " the column as text and write the fraction again."
        )
    named = [token.text for token in tokenize(ingredient) if token.kind != "sign"]
    grammar = Grammar(tokens, named, dict(sizes))
    term = grammar.read()
    return Reading(_quantity_of(term, grammar.notes), tuple(grammar.notes), grammar.is_optional)


def is_same_amount(text: str, other: str) -> bool:
    """Returns whether two amounts are equal, or as near as `1 oz` and `25 ml`."""
    try:
        first, second = (read_measure(x, sizes=_ANY_SIZES).quantity for x in (text, other))
    except MeasureRefused:
        return tokenize(text) == tokenize(other)
    is_near = 4 * max(first.base, second.base) <= 5 * min(first.base, second.base)
    return first.base_unit == second.base_unit and is_near


def _quantity_of(term: Term, notes: list[str]) -> Quantity:
    exact = term.base
    base = divide_half_up(exact.numerator, exact.denominator)
    sign = _SIGNS[term.base_unit]
    if base < 1:
        raise MeasureRefused(f"{term} is less than can be measured")
    if base > QUANTITY_BASE_MAX:
        raise MeasureRefused(f"{term} is more than {QUANTITY_BASE_MAX:,} {sign}")
    if base != exact:
        notes.append(f"rounded to {base:,} {sign}")
    amount = format_amount_of(term.count)
    quantity = parse_quantity(amount, term.unit) if amount != "0" else None
    if quantity is None or quantity.base != base:
        unit = KNOWN_UNITS[term.base_unit]
        quantity = parse_quantity(format_amount(base, unit), unit)
    assert quantity.base == base, "three decimals say every base quantity"
    return quantity


def format_amount_of(count: Fraction) -> str:
    """Formats the count as a decimal string, rounded half up to six decimals."""
    scaled = (2 * count.numerator * 10**6 + count.denominator) // (2 * count.denominator)
    whole, decimals = divmod(scaled, 10**6)
    return f"{whole}.{decimals:06}".rstrip("0").rstrip(".")


def describe_quantity(quantity: Quantity) -> str:
    """Formats a quantity in its own, standard and base units: `1.5 oz = 45 ml (45,000 µl)`."""
    text = f"{quantity.amount} {quantity.unit}"
    known = KNOWN_UNITS[quantity.base_unit]
    if quantity.unit != known:
        text += f" = {format_amount(quantity.base, known)} {known}"
    return f"{text} ({quantity.base:,} {_SIGNS[quantity.base_unit]})"


def parse_stated_sizes(text: str) -> dict[str, Quantity]:
    """Parses a bar's sizes for unsized measures: `shot:4 cl; part:1 oz`. Raises MeasureRefused."""
    stated: dict[str, Quantity] = {}
    for part in filter(str.strip, _BETWEEN_SIZES.split(text)):
        name, _, amount = part.partition(":")
        name = name.strip().casefold()
        if name not in UNSIZED_NAMES:
            raise MeasureRefused(
                "must be measures with a colon and an amount, such as `shot:4 cl; part:1 oz`;"
                f" measures without a size are {', '.join(UNSIZED_NAMES)}"
            )
        if name in stated:
            raise MeasureRefused(f"says twice how much {name} is")
        stated[name] = read_measure(amount).quantity
    return stated


def suggested_size(name: str) -> tuple[str, str] | None:
    """Returns the amount and unit that many bars use for an unsized measure, if there is one."""
    unsized = UNSIZED_NAMES[name]
    return (unsized.suggested_amount, unsized.suggested_unit) if unsized.suggested_unit else None
