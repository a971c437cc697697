"""The parser's intermediate amounts, and the rules for combining two of them in one line."""

from fractions import Fraction
from typing import Final

import msgspec

from bitebyte.domain.kernel.units import BASE_UNIT_NAMES, UNITS
from bitebyte.measures.numbers import spell

_METRIC: Final = frozenset(("ml", "cl", "dl", "l", "g", "kg", "mg"))
_SAME_WITHIN: Final = Fraction(1, 5)
"""The tolerance for a restated amount such as `25 ml (1 oz)`, as a share of the larger one."""


class MeasureRefused(ValueError):
    """An amount cannot be parsed. The message says why and what to write instead.

    If the only problem is a measure without a size, `unsized` names that measure. `column`
    is `unit` if a unit that stands in a field of its own is at fault.
    """

    def __init__(self, message: str, *, unsized: str = "", column: str = "amount") -> None:
        self.unsized, self.column = unsized, column
        super().__init__(message)


class Term(msgspec.Struct, frozen=True, gc=False):
    count: Fraction
    unit: str

    @property
    def base(self) -> Fraction:
        """The unrounded quantity in base units."""
        return self.count * UNITS[self.unit].base_units

    @property
    def base_unit(self) -> str:
        return UNITS[self.unit].base_unit

    def __str__(self) -> str:
        return f"{spell(self.count)} {self.unit}"


def add(first: Term, second: Term) -> tuple[Term, str]:
    """Returns the sum in the first term's unit, and a note. Raises MeasureRefused."""
    if first.base_unit != second.base_unit:
        raise MeasureRefused(
            f"{first} is {BASE_UNIT_NAMES[first.base_unit]} and {second} is"
            f" {BASE_UNIT_NAMES[second.base_unit]}: they do not add up. Use two rows."
        )
    total = Term((first.base + second.base) / UNITS[first.unit].base_units, first.unit)
    return total, f"{first} and {second} are added"


def upper_end(first: Term, second: Term) -> tuple[Term, str]:
    """Returns the upper end of a range, and a note. Raises MeasureRefused."""
    if first.base_unit != second.base_unit or second.base <= first.base:
        raise MeasureRefused(f"{first} to {second} is no range. Write one amount.")
    return second, f"used the upper end of {first} to {second}"


def agree(first: Term, second: Term) -> tuple[Term, str]:
    """Picks one of two versions of the same amount, preferring metric, and returns it with a note.
    Raises MeasureRefused if they differ by more than a fifth."""
    larger = max(first.base, second.base)
    if first.base_unit != second.base_unit or (
        abs(first.base - second.base) > _SAME_WITHIN * larger
    ):
        raise MeasureRefused(f"{first} and {second} are different amounts. Write one of them.")
    if first.base == second.base:
        return first, ""
    taken, other = first, second
    if second.unit in _METRIC and first.unit not in _METRIC:
        taken, other = second, first
    return taken, f"said twice: {taken} is taken, not {other}"
