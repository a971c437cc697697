"""Tests the order of the whole menu after a request arranges part of it."""

import pytest

from bitebyte.service.kernel.errors import Denied
from bitebyte.service.menu.arrangement import SectionOrder, plan_menu

MENU = {"Sours": ["a", "b", "c"], "Long": ["d"], "Hot": ["e"]}


def planned(*order: tuple[str, str]) -> list[tuple[str, str]]:
    wanted = (SectionOrder(name, tuple(ids)) for name, ids in order)
    return [(one.name, "".join(one.product_ids)) for one in plan_menu(MENU, wanted)]


@pytest.mark.parametrize(
    ("order", "expected"),
    [
        ([("Hot", "")], [("Hot", "e"), ("Sours", "abc"), ("Long", "d")]),
        ([("Sours", "c")], [("Sours", "cab"), ("Long", "d"), ("Hot", "e")]),
        ([("Long", "bd")], [("Long", "bd"), ("Sours", "ac"), ("Hot", "e")]),
        ([("Warm", "e")], [("Warm", "e"), ("Sours", "abc"), ("Long", "d")]),
        ([("Long", "e"), ("Hot", "d")], [("Long", "e"), ("Hot", "d"), ("Sours", "abc")]),
    ],
)
def test_listed_items_come_first_and_the_rest_keep_their_order(
    order: list[tuple[str, str]], expected: list[tuple[str, str]]
) -> None:
    assert planned(*order) == expected


@pytest.mark.parametrize(
    "order",
    [
        [("Cold", "")],
        [("Sours", "x")],
        [("Sours", "d"), ("Hot", "d")],
        [("Sours", ""), ("Sours", "")],
        [("Long", "e"), ("Hot", "")],
    ],
)
def test_unknown_duplicate_or_emptied_items_are_refused(order: list[tuple[str, str]]) -> None:
    with pytest.raises(Denied) as refused:
        planned(*order)
    assert refused.value.errors[0].pointer == f"/sections/{len(order) - 1}"
