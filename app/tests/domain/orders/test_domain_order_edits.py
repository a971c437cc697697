from random import Random
from typing import Any

import pytest
from bar_scene import takes
from tab_scene import TabScene

from bitebyte.domain.billing.manual_charges import CorrectTab
from bitebyte.domain.billing.refunds import RefundPayment
from bitebyte.domain.billing.settings import Deposit, Terms
from bitebyte.domain.billing.settings_commands import SetTabTerms
from bitebyte.domain.billing.tab_commands import MoveTabLines
from bitebyte.domain.inventory.ledger import StockMovement
from bitebyte.domain.orders.edits import EditAction, EditOrder, LineEdit
from bitebyte.domain.orders.order import Order, OrderLineInput
from bitebyte.domain.orders.recalls import RecallOrder
from bitebyte.domain.orders.status import next_normal_status

MADE = ("accepted", "preparing", "ready")


class EditScene(TabScene):
    """A bar with a litre each of gin and rum. Shots of 50 ml cost 10.00 and 7.00, plus a deposit
    of 1.00."""

    def __init__(self, **terms: Any) -> None:
        super().__init__(190_000, deposits=(Deposit("Glass", 100, "", ("A",)),), **terms)
        self.gin, self.rum = self.ingredient("Gin", "1000"), self.ingredient("Rum", "1000")
        self.gin_shot = self.product(takes(self.gin, "50"), price_minor=1000)
        self.rum_shot = self.product(takes(self.rum, "50"), price_minor=700)
        self.coffee = self.product(takes(self.rum, "20"), price_minor=1100, section="Food")
        self.water = self.product(price_minor=0, section="Food")

    def four_gins(self, *path: str) -> Order:
        return self.move(self.order((self.gin_shot, 4)).id, *path)

    def edit(self, order: Order, *changes: LineEdit, **more: Any) -> Any:
        fields: dict[str, Any] = {"expected_version": None} | more
        return self.submit(EditOrder, order_id=order.id, changes=changes, **fields)

    def void_on_tab(self, number: int, *lines: int) -> Any:
        return self.on(number, CorrectTab, kind="void", reason="Mistake", lines=lines)

    def quantities(self, order: Order) -> list[int]:
        return [line.quantity for line in self.get_order(order.id).lines]

    def moved_ml(self, kind: str) -> int:
        rows = (row for row in self.state.rows.values() if isinstance(row, StockMovement))
        return -sum(row.delta_base for row in rows if row.kind == kind) // 1000


@pytest.mark.parametrize("how", ["void", "set_quantity", "on the tab", "without tabs"])
def test_voiding_two_of_four_unmade_drinks_uses_half_the_stock(how: str) -> None:
    bar = EditScene()
    if how == "without tabs":
        bar.submit(SetTabTerms, terms=Terms())
    order = bar.four_gins()
    if how == "on the tab":
        assert bar.void_on_tab(1, 1, 5).balance_minor == 2200
    else:
        bar.edit(order, LineEdit(0, how.replace("without tabs", "void"), 2))
    assert (bar.quantities(order), bar.stock(bar.gin)) == ([2], (1000, 100))
    assert bar.move(order.id, *MADE).total_minor == 2000
    assert bar.stock(bar.gin) == (900, 0)
    assert bar.balances == ([] if how == "without tabs" else [2200])


@pytest.mark.parametrize(("level", "path"), [(7, ()), (8, MADE)])
def test_tab_void_does_not_edit_an_order_that_is_made_or_below_level_8(
    level: int, path: tuple[str, ...]
) -> None:
    bar = EditScene(level=level)
    order = bar.four_gins(*path)
    bar.void_on_tab(1, 1)
    assert (bar.get_order(order.id), bar.balances) == (order, [3400])


def test_voiding_a_whole_tab_cancels_its_orders_and_wastes_the_made_one() -> None:
    bar = EditScene()
    orders = [bar.four_gins(*MADE[:steps]) for steps in range(4)]
    assert bar.void_on_tab(1).status == "settled"
    assert [bar.get_order(one.id).status for one in orders] == ["cancelled"] * 4
    assert bar.stock(bar.gin) == (800, 0)


def test_a_split_drink_stays_until_its_last_share_is_voided_at_level_19() -> None:
    bar = EditScene(level=19)
    order = bar.four_gins()
    bar.split(2)
    bar.void_on_tab(1, 1)
    assert bar.quantities(order) == [4]
    bar.void_on_tab(2, 1)
    assert (bar.quantities(order), bar.balances) == ([3], [1650, 1650])


def test_swapped_and_added_drinks_are_split_like_the_original_line() -> None:
    bar = EditScene()
    order = bar.four_gins()
    bar.split(2)
    bar.edit(order, LineEdit(0, "swap", 1, replacement=OrderLineInput(bar.rum_shot, 1)))
    bar.edit(order, LineEdit(1, "set_quantity", 2))
    assert (bar.quantities(order), bar.balances) == ([3, 2], [2450, 2450])
    assert (bar.stock(bar.gin), bar.stock(bar.rum)) == ((1000, 150), (1000, 100))


def test_void_reverses_the_discount_and_takes_comped_and_paid_drinks_last() -> None:
    bar = EditScene()
    order = bar.four_gins()
    bar.pay(lines=(7, 8), amount_minor=1100)
    bar.on(1, CorrectTab, kind="treat", reason="Birthday", lines=(5,))
    bar.on(1, CorrectTab, kind="discount", reason="Late", amount_minor=400)
    bar.edit(order, LineEdit(0, "void", 1))
    assert bar.balances == [800 + 2 * 100]
    assert bar.edit(order, LineEdit(0, "void")).status == "cancelled"
    assert bar.balances == [-1100]


def test_a_free_order_gets_a_tab_when_it_is_swapped_for_a_priced_drink() -> None:
    bar = EditScene()
    order = bar.drink(0, 2, section="Water")
    bar.edit(order, LineEdit(0, "swap", 1, replacement=OrderLineInput(bar.rum_shot, 1)))
    bar.edit(order, LineEdit(0, "set_quantity", 3))
    assert (bar.quantities(order), bar.balances) == ([3, 1], [800])


def test_a_swap_may_use_the_stock_that_it_releases_and_no_more() -> None:
    bar = EditScene()
    order, double = bar.order((bar.gin_shot, 20)), bar.product(takes(bar.gin, "100"))
    one = OrderLineInput(double, 1)
    for edit in (
        LineEdit(0, "swap", 1, replacement=one),
        LineEdit(0, "set_quantity", 21),
        LineEdit(0, "remake"),
    ):
        assert bar.edit(order, edit) == "insufficient_stock"
    bar.edit(order, LineEdit(0, "swap", 2, replacement=one))
    assert (bar.quantities(order), bar.stock(bar.gin)) == ([18, 1], (1000, 1000))


@pytest.mark.parametrize("tracking", ["exact", "ample"])
def test_servings_with_a_substitute_are_voided_first(tracking: str) -> None:
    bar = EditScene()
    lime = bar.ingredient("Lime", "20")
    lemon = bar.ingredient("Lemon", "90" if tracking == "exact" else "", tracking=tracking)
    sour = bar.product(
        takes(bar.gin, "5"), takes(lime, "10", or_else=(lemon,)), takes(bar.rum, "5")
    )
    order = bar.order((sour, 4))
    (line,) = bar.edit(order, LineEdit(0, "void", 1)).lines
    assert [one.servings for one in line.substitutions] == [1]
    assert [bar.stock(one)[1] for one in (bar.gin, lime, bar.rum)] == [15, 20, 15]
    assert bar.edit(order, LineEdit(0, "void", 2)).lines[0].substitutions == ()
    assert [bar.stock(one)[1] for one in (bar.gin, lime, lemon)] == [5, 10, 0]


def test_served_drinks_are_consumed_once_and_the_last_completes_the_order() -> None:
    bar = EditScene()
    order = bar.edit(bar.four_gins(), LineEdit(0, "serve", 1))
    assert (order.status, order.served, bar.stock(bar.gin)) == ("preparing", (1,), (950, 150))
    ready = bar.move(order.id, "ready")
    bar.accept(RecallOrder, order_id=order.id, expected_version=ready.version)
    bar.refused(bar.command(RecallOrder, order_id=order.id, expected_version=ready.version + 1))
    assert bar.stock(bar.gin) == (950, 150)
    assert bar.edit(order, LineEdit(0, "serve")).status == "completed"
    assert (bar.stock(bar.gin), bar.balances) == ((800, 0), [4400])


@pytest.mark.parametrize(
    ("path", "to", "disposition", "wasted_ml"),
    [
        ((), "cancelled", ("release",), 0),
        ((), "cancelled", ("waste",), 150),
        (("ready",), "abandoned", (), 150),
    ],
)
def test_cancelling_a_partly_served_order_keeps_the_served_drinks(
    path: tuple[str, ...], to: str, disposition: tuple[str, ...], wasted_ml: int
) -> None:
    bar = EditScene()
    order = bar.move(bar.edit(bar.four_gins(), LineEdit(0, "serve", 1)).id, *path)
    ended = bar.accepted(bar.transition_command(order.id, to, disposition=disposition)).answer
    assert (ended.status, bar.quantities(order), bar.balances) == ("completed", [1], [1100])
    assert (bar.moved_ml("consume"), bar.moved_ml("waste")) == (50, wasted_ml)


def test_remake_is_recorded_as_waste_once_even_if_retried() -> None:
    bar = EditScene()
    order = bar.four_gins(*MADE, "completed")
    first, again = (bar.edit(order, LineEdit(0, "remake"), key="spill") for _ in range(2))
    assert first == again
    assert first.reached_at_ms("completed") == order.reached_at_ms("completed")
    assert (bar.moved_ml("consume"), bar.moved_ml("waste"), bar.balances) == (200, 50, [4400])


@pytest.mark.parametrize(
    "wrong",
    [
        LineEdit(0, "void"),
        LineEdit(2, "void"),
        LineEdit(1, "void", 3),
        LineEdit(1, "serve", 0),
        LineEdit(1, "swap"),
        LineEdit(1, "set_quantity"),
        LineEdit(1, "void", is_wasted=True),
        LineEdit(1, "stir"),
    ],
)
def test_one_bad_change_refuses_the_whole_edit(wrong: LineEdit) -> None:
    bar = EditScene()
    order = bar.order((bar.gin_shot, 4), (bar.rum_shot, 2))
    before = dict(bar.state.rows)
    assert bar.edit(order, LineEdit(0, "set_quantity", 5), wrong) == "validation_failed"
    assert bar.state.rows == before


def test_cash_refund_of_a_card_payment_is_rounded_and_taken_from_the_drawer() -> None:
    bar = EditScene(cash_step_minor=5)
    bar.four_gins(*MADE)
    paid = bar.pay(method="card")
    bar.refund(paid.id, amount_minor=101)
    cash = bar.submit(
        RefundPayment, in_cash=True, receipt_id=paid.id, reason="Sorry", amount_minor=1002
    )
    assert (cash.method, cash.total_minor, bar.shift.expected_minor) == ("cash", -1000, -1000)
    assert {one.method: one.total_minor for one in bar.shift.methods}["card"] == 4299
    assert bar.refund(paid.id).total_minor == -(4400 - 101 - 1002)


def _random_operation(bar: EditScene, order: Order, random: Random) -> None:
    pick, tab = random.choice, random.choice(bar.tabs)
    match random.randrange(14):
        case 0:
            bar.split(pick([2, 3]), tab.number)
        case 1:
            lines = pick([(), (pick(list(tab.charges())),)])
            bar.on(tab.number, MoveTabLines, lines=lines, to_tab_id=pick(["", pick(bar.tabs).id]))
        case 2:
            bar.pay(tab.number, amount_minor=tab.balance_minor // pick([1, 3]))
        case 5 | 6:  # A coffee costs the same as a gin plus deposit, at another tax rate.
            bar.pay(tab.number)
            line = random.randrange(len(order.lines))
            bar.edit(order, LineEdit(line, "swap", 1, replacement=OrderLineInput(bar.coffee, 1)))
        case 3:
            to = pick(
                [next_normal_status(order.status) or "ready"] * 4 + ["cancelled", "abandoned"]
            )
            bar.do(bar.transition_command(order.id, to, disposition=("waste",)))
        case 4:
            bar.do(bar.command(RecallOrder, order_id=order.id, expected_version=order.version))
        case _:
            action = pick(list(EditAction)).value
            drink = pick([bar.rum_shot, bar.gin_shot, bar.coffee, bar.water])
            new = OrderLineInput(drink, pick([1, 1, 2])) if action == "swap" else None
            line, is_wasted = random.randrange(len(order.lines)), random.random() < 0.2
            bar.edit(order, LineEdit(line, action, pick([None, 1, 1, 2, 5]), is_wasted, new))


@pytest.mark.parametrize("seed", range(8))
def test_after_random_edits_tab_charges_equal_the_order_totals(seed: int) -> None:
    bar, random = EditScene(), Random(seed)
    ids = [bar.four_gins().id, bar.order((bar.rum_shot, 2), (bar.gin_shot, 3), (bar.water, 1)).id]
    ids.append(bar.order((bar.water, 2)).id)
    for _ in range(30):
        _random_operation(bar, bar.get_order(random.choice(ids)), random)
        for order in map(bar.get_order, ids):
            charged = sum(
                amount.total_minor
                for tab in bar.tabs
                for number, amount in tab.charges().items()
                if tab.line(number).order_id == order.id
            )
            shots = (x for x in order.lines if x.product_id in {bar.gin_shot, bar.rum_shot})
            if order.status not in {"cancelled", "abandoned"}:
                assert charged == order.total_minor + 100 * sum(x.quantity for x in shots)
        assert not [tab for tab in bar.tabs if tab.lines and tab.is_open and not tab.balance_minor]
