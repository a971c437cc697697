"""Tests how the drinks that guests have ordered reduce a party's plan."""

import pytest

from bitebyte.read_models.party_needs import servings_left


@pytest.mark.parametrize(
    ("ordered", "left"),
    [
        ([0, 0, 0], [25, 25, 25]),
        ([3, 0, 1], [22, 25, 24]),
        ([31, 0, 0], [0, 22, 22]),
        ([35, 23, 0], [0, 2, 15]),
        ([80, 0, 0], [0, 0, 0]),
    ],
)
def test_ordered_drinks_reduce_the_servings_left(ordered: list[int], left: list[int]) -> None:
    assert servings_left([25, 25, 25], ordered) == left
