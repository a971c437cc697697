"""The table of recipe measures and their sizes, in English, German, Spanish, French and Chinese,
plus the most common ones of other languages.

Sources. Metric units and weights are exact by definition (NIST Handbook 44, Appendix C; for
imperial units, the Weights and Measures Act 1985, Schedule 1). Ounce, spoons, cup, dash and drop
come from `units`; larger bar measures are multiples of its 30 ml ounce, so two cups remain one
pint. Pony, jigger, snit and count: Wikibooks, Bartending, Table of measures. Split, and
abbreviations such as `ds`, `bsp` and `spl`: bar book glossaries (Elemental Mixology, Traditional
voluminous units of measure; Extreme Bartending, Measuring units). Where sources disagree, a measure
either gets a round size that every preview reports (splash, float), or has none until the bar sets
one (shot).
"""

from fractions import Fraction
from typing import Final

import msgspec

from bitebyte.domain.inventory.fruit import YIELDS
from bitebyte.vocabulary import word_file, word_list, word_table


class Measure(msgspec.Struct, frozen=True, gc=False):
    """A measure of known size, equal to `factor` times `unit`, which is a key of `units.UNITS`."""

    unit: str
    factor: Fraction = Fraction(1)
    note: str = ""
    """A note on the assumed size, shown whenever the measure is used."""
    stands_alone: bool = False
    """Whether the word without a number means one: true for dash or wedge, false for litre."""
    name: str = ""
    """The key of a measure whose size depends on the bar's region, such as a plain `pint`."""
    imperial_ml: int = 0
    """Its size in Britain and Ireland, rounded as bars there state it."""


class Unsized(msgspec.Struct, frozen=True, gc=False):
    """A measure with no standard size. It is accepted only if the bar specifies one."""

    name: str
    """The key under which a bar specifies the size."""
    reason: str
    """The explanation in the error message, which follows a prefix such as `3 parts: `."""
    suggested_amount: str = ""
    suggested_unit: str = ""
    """The size that many bars use; empty if there is no common one."""
    is_garnish: bool = False
    """Whether the measure makes the recipe line optional."""


def _words(text: str) -> tuple[str, ...]:
    return tuple(part.strip() for part in text.split(","))


def _entries[T](key: str, kind: type[T]) -> tuple[tuple[T, str], ...]:
    return tuple(
        (msgspec.convert(entry, kind, dec_hook=lambda _, text: Fraction(text)), entry["words"])
        for entry in word_file("measures")[key]
    )


_SIZED: Final = _entries("sized", Measure)
_UNSIZED: Final = _entries("unsized", Unsized)

_CITRUS_BY_NAME: Final = {
    name.casefold(): fruit
    for fruit in YIELDS
    if fruit.juice and fruit.cuts
    for name in (fruit.kind, *fruit.names.split(", "))
}

_OWN_UNITS: Final = word_table("measures", "own_units")
OWN_UNITS: Final = {word: unit for unit, words in _OWN_UNITS.items() for word in _words(words)}
"""The units that the shelf gives a juice or egg white, by their spellings on the site. They are not
in `MEASURES`, because only the ingredient's own conversion gives them a size."""

WHOLE: Final = "whole"
"""The pack of a fruit that is kept in slices or wedges."""
WHOLE_WORDS: Final = frozenset(_words(word_list("measures", "whole")))
SHELF_UNITS: Final = OWN_UNITS | dict.fromkeys(WHOLE_WORDS, WHOLE)
"""Every spelling of a unit that the shelf may give an ingredient."""

MEASURES: Final[dict[str, Measure | Unsized]] = (
    {word: Measure("piece") for word in _words(word_list("measures", "counted"))}
    | {word: unsized for unsized, words in _UNSIZED for word in _words(words)}
    | {word: sized for sized, words in reversed(_SIZED) for word in _words(words)}
)
"""Measures by spelling, in lower case and with single spaces."""

UNSIZED_NAMES: Final[dict[str, Unsized]] = {unsized.name: unsized for unsized, _ in _UNSIZED}
WORDS_MAX: Final = max(len(spelling.split()) for spelling in MEASURES)


def juice_ml(fruit: str) -> int | None:
    """Returns the typical juice yield of one fruit, or None if it is unknown."""
    # A limón is a lime in Mexico, and a pomelo is a grapefruit only in Spanish.
    is_ambiguous = fruit in {"limón", "limones", "pomelo"}
    found = None if is_ambiguous else _CITRUS_BY_NAME.get(fruit)
    return found and found.juice_ml
