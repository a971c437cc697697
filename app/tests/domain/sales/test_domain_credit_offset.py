"""Tests that credit pays for the rest of its tab, moves the sale and its tax, and is no refund."""

from collections import Counter
from typing import Any

import pytest
from tab_scene import TabScene

from bitebyte.domain.bars.staff import InviteStaff, JoinStaff
from bitebyte.domain.billing.manual_charges import ChargeTab, CorrectTab
from bitebyte.domain.billing.tab_commands import MoveTabLines, OpenTab, RequestBill
from bitebyte.domain.orders.edits import EditOrder, LineEdit
from bitebyte.domain.orders.order import OrderLineInput
from bitebyte.domain.orders.recalls import RecallOrder
from bitebyte.domain.orders.transitions import TransitionOrder
from bitebyte.domain.sales.counter_sales import RingUp
from bitebyte.domain.sales.ledger import NO_SALES, SalesEntry, figures_of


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


def reported(scene: TabScene) -> dict[str, int]:
    """Returns the report's figures from gross to net sales, without those that are zero."""
    entries = (row for row in scene.state.rows.values() if isinstance(row, SalesEntry))
    total = sum(
        (figures_of(one.kind, one.price_minor, one.tax_minor, one.total_minor) for one in entries),
        NO_SALES,
    )
    names = ("gross_sales", "comps", "voids", "discounts", "write_offs", "refunds", "net_sales")
    return {name: minor for name in names if (minor := getattr(total, f"{name}_minor"))}


def comp_after_a_custom_amount(paid_minor: int, **terms: Any) -> TabScene:
    """Comps a drink of 10.50 on a tab of 39.00, whose guest has asked for the bill."""
    scene = TabScene(190_000, **terms)
    scene.drink(1050, 2)
    scene.drink(900, 2, section="Food")
    scene.pay(amount_minor=paid_minor)
    scene.on(1, RequestBill)
    scene.on(1, CorrectTab, kind="treat", reason="Birthday", lines=(1,))
    return scene


def test_comp_after_a_custom_amount_is_reported_in_full_and_at_once() -> None:
    scene = comp_after_a_custom_amount(1000)
    assert reported(scene) == {"gross_sales": 2050, "comps": 1050, "net_sales": 1000}
    assert list(scene.tabs[0].dues()) == [2, 3, 4]
    assert scene.tabs[0].bill_requested_at_ms
    assert scene.pay().total_minor == 1850
    assert reported(scene) == {"gross_sales": 3900, "comps": 1050, "net_sales": 2850}


def test_only_the_part_of_a_comp_that_goes_back_is_a_refund() -> None:
    scene = comp_after_a_custom_amount(3500)
    assert (scene.balances, list(scene.tabs[0].dues())) == ([-650], [1])
    scene.refund(scene.tabs[0].payments[0].receipt_id, amount_minor=650)
    assert reported(scene) == {"gross_sales": 3900, "comps": 400, "refunds": 650, "net_sales": 2850}
    assert scene.tabs[0].status == "settled"


def test_comp_after_a_custom_amount_replays_unchanged_at_level_15() -> None:
    scene = comp_after_a_custom_amount(1000, level=15)
    scene.pay()
    assert reported(scene) == {"gross_sales": 3900, "comps": 781, "refunds": 269, "net_sales": 2850}
    assert len(scene.tabs[0].payments) == 2


@pytest.mark.parametrize(("how", "voided"), [("swap", {"voids": 500}), ("cancel", {})])
def test_credit_that_pays_for_a_dearer_drink_is_no_refund(how: str, voided: dict[str, int]) -> None:
    bar = PaidBeer(700)
    if how == "swap":
        bar.swap()
    else:
        bar.move(bar.beer.id, "cancelled")
        bar.order((bar.shake, 1))
    second = bar.pay()
    assert reported(bar) == {"gross_sales": 700 + sum(voided.values()), "net_sales": 700, **voided}
    assert bar.refund(second.id).total_minor == -200
    assert reported(bar)["refunds"] == 200


def ready_after_a_custom_amount(paid_minor: int, **terms: Any) -> tuple[TabScene, str, str]:
    """Returns a tab of 39.00, its ready order of two drinks at 10.50, and a bartender."""
    scene = TabScene(190_000, **terms)
    order = scene.drink(1050, 2)
    scene.drink(900, 2, section="Food")
    for status in ("accepted", "preparing", "ready"):
        scene.move(order.id, status)
    scene.pay(amount_minor=paid_minor)
    bartender = scene.register("bartender@example.org")
    scene.accept(InviteStaff, role="bartender", code_hash="c" * 64, expires_at_ms=2 * scene.at_ms)
    scene.accept(JoinStaff, actor_id=bartender, code_hash="c" * 64)
    return scene, order.id, bartender


def edit(scene: TabScene, order_id: str, action: str, actor_id: str) -> Any:
    fields = {"changes": (LineEdit(0, action, 1),), "expected_version": None}
    return scene.submit(EditOrder, order_id=order_id, actor_id=actor_id, **fields)


def test_bartender_voids_made_drinks_up_to_the_amount_still_due() -> None:
    scene, order_id, bartender = ready_after_a_custom_amount(2000)
    edit(scene, order_id, "void", bartender)
    assert reported(scene) == {"gross_sales": 3050, "voids": 1050, "net_sales": 2000}
    assert edit(scene, order_id, "void", bartender) == "owner_required"
    assert scene.balances == [850]


@pytest.mark.parametrize(
    ("paid_minor", "level", "due_minor"), [(1000, 16, 800), (2000, 16, 1900), (1000, 15, 2900)]
)
def test_bartender_cancels_a_made_order_unless_that_needs_a_refund(
    paid_minor: int, level: int, due_minor: int
) -> None:
    scene, order_id, bartender = ready_after_a_custom_amount(paid_minor, level=level)
    scene.accept(RecallOrder, order_id=order_id, expected_version=4)
    step = {"to": "cancelled", "disposition": ("waste",), "expected_version": 5}
    scene.do(scene.command(TransitionOrder, order_id=order_id, actor_id=bartender, **step))
    assert scene.balances == [due_minor]


@pytest.mark.parametrize(
    ("paid_minor", "is_one_served", "sales_minor"),
    [(1000, False, 1800), (1000, True, 2850), (3500, False, 3500), (3900, False, 3900)],
)
def test_custom_amount_pays_for_collected_drinks_before_uncollected_ones(
    paid_minor: int, is_one_served: bool, sales_minor: int
) -> None:
    scene, order_id, bartender = ready_after_a_custom_amount(paid_minor)
    if is_one_served:
        edit(scene, order_id, "serve", bartender)
    scene.move(order_id, "abandoned")
    assert scene.balances == [sales_minor - paid_minor]
    if sales_minor > paid_minor:
        scene.pay()
    assert reported(scene) == {"gross_sales": sales_minor, "net_sales": sales_minor}
    assert scene.tabs[0].status == "settled"


@pytest.mark.parametrize(
    ("paid_minor", "level", "off_minor"), [(1000, 16, 1050), (3500, 16, 400), (1000, 15, 781)]
)
@pytest.mark.parametrize("kind", ["write_off", "discount", "move"])
def test_whole_drink_leaves_the_tab_after_a_custom_amount_as_far_as_the_tab_is_unpaid(
    kind: str, paid_minor: int, level: int, off_minor: int
) -> None:
    scene, _, _ = ready_after_a_custom_amount(paid_minor, level=level)
    if kind == "move":
        assert scene.on(1, MoveTabLines, lines=(1,)).balance_minor == off_minor
        scene.pay(2)
        expected = {"net_sales": 3900}
    else:
        amount_minor = off_minor if kind == "discount" else 0
        scene.on(1, CorrectTab, kind=kind, reason="Sorry", lines=(1,), amount_minor=amount_minor)
        expected = {f"{kind}s": off_minor, "net_sales": 3900 - off_minor}
    assert scene.balances[0] == 3900 - paid_minor - off_minor
    if scene.balances[0]:
        scene.pay()
    assert reported(scene) == {"gross_sales": 3900, **expected}
    entries = [row for row in scene.state.rows.values() if isinstance(row, SalesEntry)]
    assert sum(one.tax_minor for one in entries if one.receipt_number) == sum(
        sum(one.amount.taxes_minor) for one in scene.shift.sales
    )


@pytest.mark.parametrize(("level", "off_minor"), [(16, 2900), (15, 1900)])
@pytest.mark.parametrize(("kind", "figure"), [("treat", "comps"), ("void", "voids")])
def test_taking_off_the_rest_of_a_partly_paid_tab_is_reported_in_full(
    kind: str, figure: str, level: int, off_minor: int
) -> None:
    scene, _, _ = ready_after_a_custom_amount(1000, level=level)
    scene.on(1, CorrectTab, kind=kind, reason="Birthday")
    expected = {"gross_sales": 1000 + off_minor, figure: off_minor, "net_sales": 1000}
    assert reported(scene) == expected


def cancelled_after_a_custom_amount(**terms: Any) -> TabScene:
    """Returns a tab with drinks of 13.00 and 6.50 left, of which 4.50 is due."""
    scene = TabScene(190_000, **terms)
    order = scene.drink(1050)
    scene.drink(1300)
    scene.drink(650, section="Food")
    scene.pay(amount_minor=1500)
    scene.move(order.id, "cancelled")
    return scene


@pytest.mark.parametrize(
    ("kind", "lines", "figure"),
    [
        ("treat", (), "comps"),
        ("void", (), "voids"),
        ("write_off", (), "write_offs"),
        ("write_off", (2,), "write_offs"),
    ],
)
def test_no_more_than_is_due_is_taken_off_a_tab_with_credit(
    kind: str, lines: tuple[int, ...], figure: str
) -> None:
    scene = cancelled_after_a_custom_amount()
    too_much = scene.on(1, CorrectTab, kind="discount", reason="Hi", lines=lines, amount_minor=451)
    assert too_much == "validation_failed"
    assert scene.on(1, CorrectTab, kind=kind, reason="Left", lines=lines).status == "settled"
    assert reported(scene) == {"gross_sales": 1950, figure: 450, "net_sales": 1500}


@pytest.mark.parametrize(
    ("lines", "level", "balances"),
    [((), 16, [0, 450]), ((2,), 16, [0, 450]), ((), 15, [-525, 975])],
)
def test_no_more_than_is_due_moves_from_a_tab_with_credit(
    lines: tuple[int, ...], level: int, balances: list[int]
) -> None:
    scene = cancelled_after_a_custom_amount(level=level)
    scene.on(1, MoveTabLines, lines=lines, to_tab_id=scene.submit(OpenTab).id)
    assert scene.balances == balances


def test_split_by_person_shares_only_what_is_due_on_a_tab_with_credit() -> None:
    scene = cancelled_after_a_custom_amount()
    scene.on(1, ChargeTab, kind="extra", name="Olives", price_minor=25)
    scene.split(0)
    assert scene.balances == [0, 475]


def test_refunding_a_voided_drink_that_was_paid_in_full_leaves_the_others_due() -> None:
    scene = TabScene(190_000)
    scene.drink(1050)
    scene.drink(1300)
    receipt = scene.pay(amount_minor=1050, lines=(1,))
    scene.on(1, CorrectTab, kind="void", reason="Wrong", lines=(1,))
    scene.refund(receipt.id)
    assert scene.pay().total_minor == 1300
    assert reported(scene) == {"gross_sales": 2350, "refunds": 1050, "net_sales": 1300}
