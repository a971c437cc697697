"""A number in a field of its own is read as people type it, and never guessed."""

import pytest

from bitebyte.domain.kernel.units import QuantityError
from bitebyte.measures.typed_amounts import as_decimal


def test_typed_numbers_become_plain_decimals():
    expected = dict.fromkeys((".5", ",5", "0,5", "1/2", "½", " 1 / 2 "), "0.5")
    expected |= dict.fromkeys(("1,5", "1 1/2", "1½"), "1.5")
    expected |= {"2/3": "0.666667", "+10": "10", "-,5": "-0.5", "0,0": "0", "1.500": "1.500"}
    assert {typed: as_decimal(typed) for typed in expected} == expected


@pytest.mark.parametrize(
    "typed", ["two", " ", "-", "1,500", "1 500", "1-2", "1/0", "11/2", "1.5/2", "1e3", "5 ml"]
)
def test_unclear_numbers_are_refused_with_examples(typed):
    with pytest.raises(QuantityError, match="must be a decimal number such as"):
        as_decimal(typed)
