"""Amounts in pieces that need the ingredient to be understood: an egg, or a wedge of a fruit."""

from fractions import Fraction
from typing import Final

import msgspec

from bitebyte.domain.inventory.ingredient_details import IngredientUnits
from bitebyte.domain.kernel.units import Quantity, QuantityError, parse_quantity
from bitebyte.files.measures.known_measures import OWN_UNITS
from bitebyte.files.measures.parser import Reading, format_amount_of
from bitebyte.files.measures.tokens import LENGTH_MAX, tokenize
from bitebyte.files.measures.words import JUICE

_CUTS: Final = frozenset({"wedge", "slice", "twist", "peel"})
_CUT_SHARE: Final = Fraction(1, 8)


def as_eggs_or_fruit(reading: Reading, ingredient: str, kept: IngredientUnits) -> Reading | None:
    """Converts pieces of an ingredient that is stocked by volume but has the size of one egg, lemon
    or lime. Returns None for any other amount or ingredient."""
    typed = reading.quantity
    item = next((one.unit for one in kept.conversions if one.unit in OWN_UNITS.values()), None)
    if item is None or typed.base_unit != "mpc" or kept.base_unit == "mpc":
        return None
    count, notes = typed.amount, reading.notes
    if typed.unit in _CUTS and item != "egg" and _is_whole_fruit(ingredient, item):
        count = format_amount_of(Fraction(count) * _CUT_SHARE)
        notes = (*notes, f"one {typed.unit} is taken as {_CUT_SHARE} {item}")
    elif typed.unit != "piece":
        return None
    quantity = kept.convert(count, item)
    return quantity and msgspec.structs.replace(reading, quantity=quantity, notes=notes)


def whole_piece_notes(
    quantity: Quantity, ingredient: str, unit: str, where: str
) -> tuple[str, ...]:
    """Warns if a wedge or the like uses a whole piece of an ingredient stocked in `unit`."""
    if (
        quantity.base_unit == "mpc"
        and quantity.base == _plain_base(quantity)
        and quantity.unit != unit
        and "piece" in (unit, quantity.unit)
    ):
        return (
            f"one {quantity.unit} counts as one {unit}, in which {ingredient!r} is counted"
            f" {where}: write a part, such as 0.125, if that is meant",
        )
    return ()


def _is_whole_fruit(ingredient: str, fruit: str) -> bool:
    """A wedge can be cut from `Lemons`, but not from `Lemon juice`."""
    named = {token.text for token in tokenize(ingredient[:LENGTH_MAX])}
    return named.isdisjoint(JUICE) and fruit in map(OWN_UNITS.get, named)


def _plain_base(quantity: Quantity) -> int | None:
    """Returns the amount in base units, ignoring the ingredient's own conversions."""
    try:
        return parse_quantity(quantity.amount, quantity.unit).base
    except QuantityError:
        return None
