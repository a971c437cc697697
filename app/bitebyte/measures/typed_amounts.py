"""Reads a number that was typed into a field of its own, without a unit."""

from typing import Final

from bitebyte.domain.kernel.units import MILLIONTHS, QuantityError, parse_millionths
from bitebyte.measures.numbers import NumberError, read_number
from bitebyte.measures.tokens import tokenize

_SHAPES: Final = frozenset({"0", "0/0", "00/0"})
"""A number, a fraction or both, with 0 for each number. Ranges and words would need a guess."""


def as_decimal(typed: str) -> str:
    """Returns `.5`, `0,5`, `1/2` or `½` as `0.5`. Text that `parse_millionths` accepts stays as it
    is, because request hashes cover it. Raises QuantityError (`amount`)."""
    try:
        parse_millionths(typed, allows_negative=True)
    except QuantityError:
        if (decimal := _rewritten(typed)) is None:
            raise
        return decimal
    return typed


def _rewritten(typed: str) -> str | None:
    tokens = tokenize(typed)
    sign = tokens.pop(0).text if tokens and tokens[0].text in {"+", "-"} else ""
    shape = "".join("0" if token.kind == "number" else token.text for token in tokens)
    try:
        number = read_number(tokens, 0) if shape in _SHAPES else None
    except NumberError:
        return None
    if number is None or number.end < len(tokens):
        return None
    whole, millionths = divmod(round(number.value * MILLIONTHS), MILLIONTHS)
    return f"{sign.strip('+')}{whole}.{millionths:06}".rstrip("0").rstrip(".")
