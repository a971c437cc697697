"""However often something is asked for, no row of the books outgrows what a node can store."""

import pytest
from msgspec.structs import replace
from tab_scene import TabScene

from bitebyte.domain.billing import payments, tab_writer
from bitebyte.domain.billing.cash_drawer import CloseTill
from bitebyte.domain.billing.manual_charges import ChargeTab
from bitebyte.domain.billing.tab_commands import MoveTabLines
from bitebyte.domain.billing.till import TURNOVER_MINOR_MAX, Till
from bitebyte.domain.kernel.view import require


def test_a_bar_takes_no_more_money_before_a_sum_could_overflow() -> None:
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


def test_a_till_with_too_many_taxes_is_closed_first(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(payments, "SALES_SUMS_MAX", 1)
    scene = TabScene()
    scene.drink(900)
    scene.pay(amount_minor=1)
    assert scene.pay() == "till_full"
    scene.submit(CloseTill, number=1, counted_minor=1)
    assert scene.pay().total_minor == 899


def test_paying_and_undoing_ends_and_goes_on_on_a_new_tab(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(payments, "TAB_PAYMENTS_MAX", 3)
    scene = TabScene()
    scene.drink(900)
    for _ in range(2):
        scene.refund(scene.pay().id, is_owed_again=True)
    assert scene.pay() == "tab_full"
    scene.on(1, MoveTabLines, lines=(1,))
    assert scene.pay(2).total_minor == 900


def test_on_the_longest_tab_orders_still_end_and_money_goes_back(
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
