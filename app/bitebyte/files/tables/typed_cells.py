"""Parses amount and price cells, using their column's unit and decimal separator."""

import re
from decimal import Decimal
from fractions import Fraction
from typing import Final

from bitebyte.domain.kernel.currencies import exponent, format_price
from bitebyte.domain.kernel.limits import PRICE_MINOR_MAX
from bitebyte.domain.kernel.units import divide_half_up
from bitebyte.files.money.decimal_numbers import (
    AmbiguousNumber,
    NotANumber,
    read_decimal,
    without_exponent,
)
from bitebyte.files.money.prices import PriceError, parse_price
from bitebyte.measures.characters import plain_characters

_GROUPED: Final = re.compile(
    r"(?P<number>[1-9][0-9]{0,2}(?:[.,' ][0-9]{3}){1,4}(?:[.,][0-9]{1,6})?)"
    r"(?P<unit> ?[^\W\d_]{1,12}\.?)?"
)
_DECIMAL: Final = re.compile(r"(?<![0-9.,])[0-9]{1,15}[.,]([0-9]{1,30})(?![0-9.,eE])")
_TYPED_PLACES_MAX: Final = 6
"""Nobody types more decimals into a price, so a longer one is the result of a division."""
_SHIFTS: Final = {"cents": -2, "thousands": 3}
_LENGTH_MAX: Final = 40


def without_grouping(amount: str, decimal_sign: str = "") -> str:
    """Removes thousands separators: `1 500` becomes `1500`, and with a decimal comma `1.500 ml`
    becomes `1500 ml`. Other text is unchanged. Raises AmbiguousNumber."""
    amount = without_exponent(amount)
    match = _GROUPED.fullmatch(plain_characters(amount)) if len(amount) <= _LENGTH_MAX else None
    if match is None:
        return amount
    try:
        return read_decimal(match["number"], decimal_sign=decimal_sign) + (match["unit"] or "")
    except NotANumber:
        return amount


def either_reading(number: AmbiguousNumber) -> str:
    """Returns the error message for an ambiguous number."""
    decimal = number.decimal.rstrip("0").rstrip(".")
    return (
        f"could be {decimal} or {number.whole}: write one of them, or state the decimal separator"
    )


def read_money(cell: str, unit: str, currency: str, decimal_sign: str) -> int:
    """Parses a price into minor units. The column's `unit` may hold a scale, a currency, both or
    neither. A quotient such as `23.3333333` is rounded. Raises PriceError."""
    if is_quotient(cell):
        return whole_minor(read_exact_money(cell, unit, currency), currency)
    scale, _, sign = unit.partition(" ")
    if scale not in {*_SHIFTS, "minor"}:
        scale, sign = "", unit
    if scale:
        shift = _SHIFTS.get(scale, -exponent(currency))
        cell, decimal_sign = _shifted(cell, scale, shift, decimal_sign), "."
    if sign and cell[-1:].isdecimal() and cell[:1].isdecimal():
        cell += f" {sign}"
    return parse_price(cell, currency, decimal_sign=decimal_sign)


def is_quotient(cell: str) -> bool:
    number = _DECIMAL.search(cell) if _TYPED_PLACES_MAX < len(cell) <= _LENGTH_MAX else None
    return number is not None and len(number[1]) > _TYPED_PLACES_MAX


def read_exact_money(cell: str, unit: str, currency: str) -> Fraction:
    """Like `read_money`, for a calculated number with any number of decimals and no grouping."""
    number = _DECIMAL.search(cell)
    if number is None:
        return Fraction(read_money(cell, unit, currency, "."))
    worth = read_money(cell.replace(number[0], "1", 1), unit, currency, ".")
    return Fraction(number[0].replace(",", ".")) * worth


def whole_minor(exact: Fraction | int, currency: str) -> int:
    """Rounds a price to minor units. Raises PriceError if it exceeds the limit."""
    return bounded_price(divide_half_up(exact.numerator, exact.denominator), currency)


def _shifted(cell: str, scale: str, shift: int, decimal_sign: str) -> str:
    try:
        number = read_decimal(cell[:_LENGTH_MAX], decimal_sign=decimal_sign)
    except AmbiguousNumber as either:
        if shift > 0:
            raise PriceError(either_reading(either)) from None
        number = either.whole  # Prices are never given in thousandths of a cent.
    except NotANumber:
        raise PriceError(f"must be a number, as its column is in {scale}") from None
    whole, _, decimals = f"{Decimal(number).scaleb(shift):f}".partition(".")
    decimals = decimals.rstrip("0")
    # The leading zero stops three decimals from being read as a thousands group.
    return f"0{whole}.{decimals}" if decimals else whole


def bounded_price(price_minor: int, currency: str) -> int:
    """Returns a computed price, or raises PriceError if it exceeds the limit."""
    if price_minor > PRICE_MINOR_MAX:
        raise PriceError(f"must come to at most {format_price(PRICE_MINOR_MAX, currency)}")
    return price_minor
