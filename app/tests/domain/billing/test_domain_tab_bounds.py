"""Tests the limits that keep tab and till rows small enough to store."""

import pytest
from msgspec.structs import replace
from tab_scene import TabScene

from bitebyte.domain.billing import payments, tab_writer
from bitebyte.domain.billing.cash_drawer import CloseTill
from bitebyte.domain.billing.manual_charges import ChargeTab
from bitebyte.domain.billing.tab_commands import MoveTabLines
from bitebyte.domain.billing.till import TURNOVER_MINOR_MAX, Till
from bitebyte.domain.kernel.view import require


def test_bar_refuses_payments_and_orders_before_its_turnover_could_overflow() -> None:
    scene = TabScene()
    order = scene.drink(900)
    scene.pay(tip_minor=100)
    assert scene.shift.turnover_minor == 1900
    nearly = replace(scene.shift, turnover_minor=TURNOVER_MINOR_MAX - 1)
    scene.state.store([replace(require(scene.state, Till, scene.bar_id), shift=nearly)])
    assert scene.pay(tip_minor=1).total_minor == 1
    assert scene.submit(CloseTill, number=1, counted_minor=0).number == 1
    assert scene.pay(tip_minor=1) == "till_full"
    assert scene.on(1, ChargeTab, kind="extra", name="Nuts", price_minor=1) == "till_full"
    assert scene.refused(scene.place_command((scene.product(price_minor=1), 1))).code == "till_full"
    scene.move(order.id, "cancelled")


def test_till_with_too_many_tax_totals_refuses_payments_until_it_is_closed(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(payments, "SALES_SUMS_MAX", 1)
    scene = TabScene()
    scene.drink(900)
    scene.pay(amount_minor=1)
    assert scene.pay() == "till_full"
    scene.submit(CloseTill, number=1, counted_minor=1)
    assert scene.pay().total_minor == 899


def test_tab_at_the_payment_limit_can_be_paid_after_moving_its_lines_to_a_new_tab(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(payments, "TAB_PAYMENTS_MAX", 3)
    scene = TabScene()
    scene.drink(900)
    for _ in range(2):
        scene.refund(scene.pay().id, is_owed_again=True)
    assert scene.pay() == "tab_full"
    scene.on(1, MoveTabLines, lines=(1,))
    assert scene.pay(2).total_minor == 900


def test_tab_at_the_line_limit_still_allows_cancelling_an_order_and_refunding_it(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(tab_writer, "TAB_CORRECTED_LINES_MAX", 3)
    scene = TabScene()
    order = scene.drink(900, 2)
    first, second = scene.pay(amount_minor=900), scene.pay()
    scene.refund(first.id)
    assert scene.refund(second.id) == "tab_full"
    scene.move(order.id, "cancelled")
    assert scene.refund(second.id).total_minor == -900
