"""States a classic's line as a draft, in the unit that the host measures in."""

from typing import Final, Literal

from bitebyte.classics.library import Line
from bitebyte.domain.kernel.units import divide_half_up, find_unit, format_amount
from bitebyte.measures.draft_line import DraftLine

VolumeUnit = Literal["ml", "oz"]

_QUARTER_OUNCE: Final = find_unit("oz").base_units // 4
"""The smallest mark on a jigger."""


def draft_line(line: Line, ingredient: str, volume_unit: VolumeUnit = "ml") -> DraftLine:
    """Ounces are rounded to quarters."""
    amount, unit = line.quantity.amount, line.quantity.unit
    if unit == "ml" and volume_unit == "oz":
        quarters = max(1, divide_half_up(line.quantity.base, _QUARTER_OUNCE))
        amount, unit = format_amount(quarters * _QUARTER_OUNCE, "oz"), "oz"
    return DraftLine(ingredient, amount, unit, line.is_optional)
