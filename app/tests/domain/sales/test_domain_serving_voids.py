"""Tests that each serving has its own tax and stock. The scene checks the invariants."""

from typing import Any

import pytest
from bar_scene import takes
from msgspec.structs import replace
from tab_scene import TabScene

from bitebyte.domain.billing.amounts import Amount
from bitebyte.domain.billing.manual_charges import CorrectTab
from bitebyte.domain.billing.settings import Deposit
from bitebyte.domain.billing.tab_commands import MoveTabLines
from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.inventory.ledger import MovementKind, StockMovement
from bitebyte.domain.kernel.view import require
from bitebyte.domain.orders.edits import EditOrder, LineEdit
from bitebyte.domain.orders.merging.commands import MergeIngredient
from bitebyte.domain.orders.order import Order, OrderLineInput
from bitebyte.domain.sales.counter_sales import RingUp
from bitebyte.domain.sales.ledger import NO_SALES, SalesEntry, SalesFigures, figures_of


class RoundScene(TabScene):
    """A bar with 20% VAT, whose drink at 5.80 takes 50 ml of gin and optionally 10 ml of lime."""

    def __init__(self, **terms: Any) -> None:
        super().__init__(200_000, **terms)
        self.gin, self.lime = self.ingredient("Gin", "1000"), self.ingredient("Lime", "100")
        lime = replace(takes(self.lime, "10"), is_optional=True)
        self.drink_id = self.product(takes(self.gin, "50"), lime, price_minor=580, section="A")

    def ring_up(self, quantity: int, **fields: Any) -> Order:
        return self.submit(RingUp, lines=(OrderLineInput(self.drink_id, quantity),), **fields)

    def void(self, *lines: int, is_poured: bool | None = None, tab: int = 1) -> None:
        said = {"returns_stock": is_poured is False, "is_poured": is_poured is True}
        refusal = self.on(tab, CorrectTab, kind="void", reason="Wrong key", lines=lines, **said)
        assert not isinstance(refusal, str), refusal

    def serve(self, order: Order) -> None:
        self.submit(
            EditOrder, order_id=order.id, expected_version=None, changes=(LineEdit(0, "serve", 1),)
        )

    def wasted_ml(self) -> list[int]:
        rows = (row for row in self.state.rows.values() if isinstance(row, StockMovement))
        waste = [row for row in rows if row.kind == MovementKind.WASTE]
        return [
            -sum(row.delta_base for row in waste if row.ingredient_id == key) // 1000
            for key in (self.gin, self.lime)
        ]

    def figures(self) -> SalesFigures:
        rows = (row for row in self.state.rows.values() if isinstance(row, SalesEntry))
        each = (figures_of(r.kind, r.price_minor, r.tax_minor, r.total_minor) for r in rows)
        return sum(each, NO_SALES)

    def left_ml(self, *ingredient_ids: str) -> list[int]:
        ids = ingredient_ids or (self.gin, self.lime)
        return [require(self.state, Ingredient, key).on_hand // 1000 for key in ids]


@pytest.mark.parametrize("kind", ["void", "treat"])
@pytest.mark.parametrize("line", [1, 2])
def test_the_drink_that_remains_has_the_tax_of_its_price(kind: str, line: int) -> None:
    bar = RoundScene()
    bar.ring_up(2)
    bar.on(1, CorrectTab, kind=kind, reason="R", lines=(line,))
    bar.pay()
    assert [sale.amount for sale in bar.shift.sales] == [Amount(580, (97,))]


@pytest.mark.parametrize("is_poured", [False, True])
def test_a_round_can_be_voided_drink_by_drink(is_poured: bool) -> None:
    bar = RoundScene(deposits=(Deposit("Glass", 100, sections=("A",)),))
    order = bar.ring_up(3)
    for voided, line in enumerate((3, 1, 5), 1):
        bar.void(line, is_poured=is_poured)
        poured = 3 if is_poured else 3 - voided
        assert bar.left_ml() == [1000 - 50 * poured, 100 - 10 * poured]
        assert bar.balances == [680 * (3 - voided)]
        assert bar.get_order(order.id).lines[0].quantity == max(3 - voided, 1)
    assert bar.get_order(order.id).status == "cancelled"


def test_a_drink_that_was_poured_before_its_order_is_ready_becomes_waste() -> None:
    bar = RoundScene()
    bar.do(bar.transition_command(bar.ring_up(2, is_served=False).id, "preparing"))
    bar.void(1, is_poured=True)
    assert bar.left_ml() == [950, 90]


@pytest.mark.parametrize("is_poured", [False, True])
def test_a_ticket_that_nobody_started_is_waste_only_if_staff_say_so(is_poured: bool) -> None:
    bar = RoundScene()
    order = bar.ring_up(2, is_served=False)
    for line in (1, 2):
        bar.void(line, is_poured=is_poured)
        poured = line if is_poured else 0
        assert bar.wasted_ml() == [50 * poured, 10 * poured]
        assert bar.left_ml() == [1000 - 50 * poured, 100 - 10 * poured]
    assert bar.get_order(order.id).status == "cancelled"


@pytest.mark.parametrize("status", ["preparing", "ready"])
@pytest.mark.parametrize("is_poured", [False, True])
def test_a_drink_served_ahead_of_its_round_leaves_the_order(status: str, is_poured: bool) -> None:
    bar = RoundScene(deposits=(Deposit("Glass", 100, sections=("A",)),))
    wine = bar.product(takes(bar.ingredient("Wine", "750"), "175"), price_minor=700, section="B")
    lines = (OrderLineInput(bar.drink_id, 1), OrderLineInput(wine, 1))
    order = bar.submit(RingUp, lines=lines, is_served=False)
    bar.serve(order)
    if status == "ready":
        bar.do(bar.transition_command(order.id, status))
    bar.void(1, is_poured=is_poured)
    after = bar.get_order(order.id)
    assert (after.status, [line.product_id for line in after.lines]) == (status, [wine])
    assert bar.balances == [700]
    assert bar.wasted_ml() == ([50, 10] if is_poured else [0, 0])
    assert bar.left_ml() == ([950, 90] if is_poured else [1000, 100])


@pytest.mark.parametrize(("lines", "status"), [((1, 2), "completed"), ((1, 2, 3), "cancelled")])
@pytest.mark.parametrize("is_poured", [False, True, None])
@pytest.mark.parametrize("who", ["register", "guest"])
def test_one_void_takes_waiting_and_served_drinks(
    lines: tuple[int, ...], status: str, who: str, is_poured: bool | None
) -> None:
    bar = RoundScene()
    order = bar.order((bar.drink_id, 3)) if who == "guest" else bar.ring_up(3, is_served=False)
    bar.serve(order)
    bar.serve(order)
    bar.void(*lines, is_poured=is_poured)
    wasted = {False: 0, True: len(lines), None: len(lines) - 1}[is_poured]
    gone = wasted + 3 - len(lines)
    assert bar.wasted_ml() == [50 * wasted, 10 * wasted]
    assert bar.left_ml() == [1000 - 50 * gone, 100 - 10 * gone]
    assert bar.get_order(order.id).status == status


@pytest.mark.parametrize(
    ("path", "is_poured", "wasted"),
    [
        ((), None, 0),
        (("preparing",), None, 0),
        (("preparing", "ready"), None, 1),
        (("preparing", "ready", "completed"), None, 1),
        (("preparing", "ready"), False, 0),
    ],
)
@pytest.mark.parametrize("who", ["register", "guest"])
def test_a_ticket_that_was_made_is_waste_unless_staff_say_otherwise(
    path: tuple[str, ...], is_poured: bool | None, wasted: int, who: str
) -> None:
    bar = RoundScene()
    order = bar.order((bar.drink_id, 2)) if who == "guest" else bar.ring_up(2, is_served=False)
    for status in ("accepted", *path) if who == "guest" else path:
        bar.accepted(bar.transition_command(order.id, status))
    for line in (1, 2):
        bar.void(line, is_poured=is_poured)
        assert bar.wasted_ml() == [50 * wasted * line, 10 * wasted * line]
    assert bar.left_ml() == [1000 - 100 * wasted, 100 - 20 * wasted]


def test_voiding_a_comped_drink_returns_its_stock_and_replaces_the_comp() -> None:
    bar = RoundScene(deposits=(Deposit("Glass", 100, sections=("A",)),))
    order = bar.ring_up(2)
    bar.on(1, CorrectTab, kind="treat", reason="R", lines=(1,))
    bar.void(1)
    assert (bar.left_ml(), bar.balances) == ([950, 90], [680])
    assert bar.get_order(order.id).lines[0].quantity == 1
    assert bar.figures() == SalesFigures(gross_sales_minor=580, voids_minor=580)
    assert bar.on(1, CorrectTab, kind="void", reason="Again", lines=(1,)) == "tab_changed"
    assert [line.kind for line in bar.pay().lines] == ["drink", "deposit"]


@pytest.mark.parametrize("is_refunded", [False, True])
def test_voiding_a_paid_and_comped_drink_returns_its_stock_and_moves_no_money(
    is_refunded: bool,
) -> None:
    bar = RoundScene()
    bar.ring_up(1)
    receipt = bar.pay()
    bar.on(1, CorrectTab, kind="treat", reason="R", lines=(1,))
    if is_refunded:
        bar.refund(receipt.id)
    before = (bar.figures(), bar.balances)
    bar.void(1)
    assert (bar.figures(), bar.balances, bar.left_ml()) == (*before, [1000, 100])


def test_voiding_a_drink_that_a_merge_divided_takes_its_paid_share_too() -> None:
    bar = RoundScene(deposits=(Deposit("Glass", 100, sections=("A",)),))
    bar.ring_up(2, display_name="Ann")
    bar.ring_up(1, display_name="Ben")
    payment = bar.pay(amount_minor=300)
    bar.on(1, MoveTabLines, to_tab_id=bar.tabs[1].id)
    bar.void(3, tab=2)
    assert (bar.left_ml(), bar.balances) == ([900, 80], [-300, 2 * 680])
    bar.refund(payment.id)
    bar.pay(2)
    assert (bar.balances, bar.figures().net_sales_minor) == ([0, 0], 2 * 580)


@pytest.mark.parametrize("part", [1, 3])
def test_voiding_a_split_drink_takes_it_off_every_part(part: int) -> None:
    bar = RoundScene(deposits=(Deposit("Glass", 100, sections=("A",)),))
    order = bar.ring_up(2)
    bar.split(3)
    bar.void(1, tab=part)
    assert (bar.left_ml(), sum(bar.balances)) == ([950, 90], 680)
    assert bar.get_order(order.id).lines[0].quantity == 1
    assert bar.figures() == SalesFigures(gross_sales_minor=580, voids_minor=580)


def test_voiding_a_split_drink_leaves_a_refund_due_on_a_part_that_is_paid() -> None:
    bar = RoundScene()
    bar.ring_up(2)
    bar.split(2)
    payment = bar.pay(2)
    bar.void(1)
    assert (bar.left_ml(), bar.balances) == ([950, 90], [290, -290])
    bar.refund(payment.id, amount_minor=290)
    bar.pay()
    assert (bar.balances, bar.figures().net_sales_minor) == ([0, 0], 580)


@pytest.mark.parametrize(("parts", "part"), [(2, 1), (2, 2), (3, 3)])
def test_a_void_keeps_a_split_even_after_an_earlier_custom_amount(parts: int, part: int) -> None:
    bar = RoundScene()
    bar.ring_up(4)
    bar.pay(amount_minor=1_000)
    bar.split(parts)
    for line, due_minor in ((1, 740), (2, 160)):
        bar.void(line, tab=part)
        assert sum(bar.balances) == due_minor
        assert max(bar.balances) - min(bar.balances) < parts, bar.balances
    for number in range(1, parts + 1):
        bar.pay(number)
    assert (set(bar.balances), bar.figures().net_sales_minor) == ({0}, 2 * 580)


def test_voiding_a_whole_part_of_a_split_leaves_the_other_parts_due() -> None:
    bar = RoundScene()
    bar.ring_up(2)
    bar.split(2)
    bar.void()
    assert (bar.left_ml(), bar.balances) == ([900, 80], [0, 580])


@pytest.mark.parametrize(("level", "is_named"), [(19, False), (20, True)])
def test_a_comp_on_a_receipt_names_its_drink(level: int, is_named: bool) -> None:
    bar = RoundScene(level=level)
    bar.ring_up(2)
    bar.on(1, CorrectTab, kind="treat", reason="R", lines=(1,))
    drink, _, comp = bar.pay().lines
    assert (comp.kind, comp.name) == ("treat", drink.name if is_named else "")


def test_a_voided_drink_returns_its_own_substitute() -> None:
    bar = RoundScene()
    rum = bar.ingredient("Rum", "50")
    bar.drink_id = bar.product(replace(takes(rum, "50"), substitute_ids=(bar.gin,)))
    bar.ring_up(2)
    bar.void(2)
    assert bar.left_ml(rum, bar.gin) == [0, 1000]


def test_a_whole_tab_of_many_sales_is_voided_at_once() -> None:
    bar = RoundScene()
    bar.ring_up(1)
    for _ in range(11):
        bar.ring_up(1, tab_id=bar.tabs[0].id)
    bar.void()
    assert bar.left_ml() == [1000, 100]


def test_stock_returns_to_the_ingredient_that_a_merge_kept() -> None:
    bar = RoundScene()
    bar.ring_up(2)
    kept = bar.ingredient("Dry gin", "500")
    bar.accept(MergeIngredient, ingredient_id=bar.gin, into_id=kept, product_ids=(bar.drink_id,))
    bar.void(1)
    assert bar.left_ml(kept) == [1450]


def test_a_guests_drink_that_was_served_becomes_waste() -> None:
    bar = RoundScene()
    order = bar.order((bar.drink_id, 2))
    bar.submit(EditOrder, order_id=order.id, expected_version=None, changes=(LineEdit(0, "serve"),))
    bar.void(1)
    assert bar.left_ml() == [900, 80]
    assert bar.get_order(order.id).lines[0].quantity == 1
