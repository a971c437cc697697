"""Tests that credit equal to the amount due settles the tab and moves the sale and its tax."""

from collections import Counter
from typing import Any

import pytest
from tab_scene import TabScene

from bitebyte.domain.billing.manual_charges import CorrectTab
from bitebyte.domain.orders.edits import EditOrder, LineEdit
from bitebyte.domain.orders.order import OrderLineInput
from bitebyte.domain.sales.counter_sales import RingUp
from bitebyte.domain.sales.ledger import SalesEntry


class PaidBeer(TabScene):
    """A bar where a beer (5.00, 19% tax) is paid but not yet made. Shakes have 7% tax."""

    def __init__(self, shake_minor: int = 500, **terms: Any) -> None:
        super().__init__(190_000, **terms)
        self.shake = self.product(price_minor=shake_minor, section="Food")
        self.beer = self.drink(500)
        self.receipt = self.pay(method="card")

    def swap(self) -> Any:
        swap = LineEdit(0, "swap", replacement=OrderLineInput(self.shake, 1))
        return self.submit(EditOrder, order_id=self.beer.id, expected_version=None, changes=(swap,))

    def books(self) -> tuple[str, int, dict[str, int]]:
        """Returns the tab's status, the till's tax total, and net sales by product."""
        sales = Counter[str]()
        for row in self.state.rows.values():
            if isinstance(row, SalesEntry) and row.receipt_number:
                sales[row.product_id] += row.total_minor
        tax_minor = sum(sum(one.amount.taxes_minor) for one in self.shift.sales)
        return self.tabs[0].status, tax_minor, {key: one for key, one in sales.items() if one}


@pytest.mark.parametrize("how", ["swap", "order again", "ring up", "cancel last"])
def test_paid_beer_exchanged_for_a_shake_is_recorded_as_a_sale_of_the_shake(how: str) -> None:
    bar = PaidBeer()
    if how == "swap":
        bar.swap()
    elif how == "cancel last":
        bar.on(1, CorrectTab, kind="treat", reason="Flat", lines=(1,))
        other = bar.drink(700)
        bar.order((bar.shake, 1))
        bar.move(other.id, "rejected")
    else:
        bar.move(bar.beer.id, "cancelled")
        if how == "ring up":
            bar.on(1, RingUp, lines=(OrderLineInput(bar.shake, 1),))
        else:
            bar.order((bar.shake, 1))
    assert bar.books() == ("settled", 33, {bar.shake: 500})
    assert [(one.method, one.total_minor) for one in bar.shift.methods] == [("card", 500)]
    assert bar.refund(bar.receipt.id).total_minor == -500
    assert bar.books() == ("settled", 0, {})


def test_refunding_the_difference_settles_a_swap_for_a_cheaper_drink() -> None:
    bar = PaidBeer(300)
    bar.swap()
    bar.refund(bar.receipt.id, amount_minor=200)
    assert bar.books() == ("settled", 20, {bar.shake: 300})


def test_discounting_the_price_difference_settles_the_tab() -> None:
    bar = PaidBeer(607)
    bar.swap()
    tab = bar.on(1, CorrectTab, kind="discount", reason="Sorry", amount_minor=107)
    assert (tab, bar.books()) == (bar.tabs[0], ("settled", 33, {bar.shake: 500}))


def test_credit_is_offset_on_a_tab_with_a_comped_drink() -> None:
    bar = PaidBeer()
    bar.move(bar.beer.id, "cancelled")
    bar.drink(700)
    bar.on(1, CorrectTab, kind="treat", reason="Birthday", lines=(len(bar.tabs[0].lines),))
    bar.order((bar.shake, 1))
    assert bar.books() == ("settled", 33, {bar.shake: 500})


def test_credit_is_not_offset_at_level_8() -> None:
    bar = PaidBeer(level=8)
    bar.swap()
    assert bar.books() == ("open", 80, {bar.beer.lines[0].product_id: 500})
