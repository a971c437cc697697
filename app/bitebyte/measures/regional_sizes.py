"""A plain pint, quart, gallon or gill is the US one, except at a British or Irish bar."""

from collections.abc import Mapping
from fractions import Fraction
from typing import Final

from bitebyte.domain.kernel.units import Quantity, parse_quantity
from bitebyte.measures.known_measures import MEASURES, Measure

_IMPERIAL_ZONES: Final = frozenset(
    {
        *("Europe/London", "Europe/Belfast", "GB", "GB-Eire", "Europe/Dublin", "Eire"),
        *("Europe/Guernsey", "Europe/Jersey", "Europe/Isle_of_Man", "Europe/Gibraltar"),
    }
)

IMPERIAL_SIZES: Final[Mapping[str, Quantity]] = {
    measure.name: parse_quantity(str(measure.imperial_ml), "ml")
    for measure in MEASURES.values()
    if isinstance(measure, Measure) and measure.imperial_ml
}


def uses_imperial(timezone: str) -> bool:
    return timezone in _IMPERIAL_ZONES


def regional_sizes(timezone: str) -> Mapping[str, Quantity]:
    """Returns the `sizes` with which to read the amounts of a bar in this time zone."""
    return IMPERIAL_SIZES if uses_imperial(timezone) else {}


def at_bar_size(measure: Measure, sizes: Mapping[str, Quantity]) -> Measure:
    """Returns the measure with the size that it has in `sizes`, if any."""
    size = sizes.get(measure.name) if measure.name else None
    if size is None:
        return measure
    note = f"a {measure.name} is {size.amount} {size.unit} at this bar"
    return Measure(size.unit, Fraction(size.amount), note, measure.stands_alone)
