"""Tests recalls, which undo an order's last status change and restore its stock."""

import pytest
from bar_scene import BarScene, takes

from bitebyte.domain.inventory.ledger import StockMovement
from bitebyte.domain.kernel.limits import ON_HAND_BASE_MAX, ORDER_STEPS_MAX, QUANTITY_BASE_MAX
from bitebyte.domain.legacy.commands import ExpireOrder
from bitebyte.domain.orders.order import Order
from bitebyte.domain.orders.recalls import RecallOrder
from bitebyte.domain.orders.status import RECALL_WITHIN_MS, OrderStatus
from bitebyte.read_models.order_queue import ORDERS_MADE_MIN, pace_of

PATH = ("accepted", "preparing", "ready", "completed")
BACK = {
    "accepted": "placed",
    "preparing": "accepted",
    "ready": "preparing",
    "completed": "ready",
}
ENDS = {"rejected": 0, "cancelled": 0, "abandoned": 3}
"""Maps a final status to the number of `PATH` steps that lead up to it."""


class OrderScene:
    """One order for 60 ml of gin, from a stock of 100 ml with a low-stock threshold of 50 ml."""

    def __init__(self, *path: str) -> None:
        self.scene = BarScene()
        self.gin = self.scene.ingredient("Gin", "100", threshold="50")
        self.drink = self.scene.product(takes(self.gin, "60"))
        self.order_id = self.scene.order((self.drink, 1)).id
        self.scene.move(self.order_id, *path)

    @property
    def order(self) -> Order:
        return self.scene.get_order(self.order_id)

    def recall_command(self, **fields: object) -> RecallOrder:
        return self.scene.command(
            RecallOrder,
            **{"order_id": self.order_id, "expected_version": self.order.version} | fields,
        )

    def recall(self) -> Order:
        self.scene.accepted(self.recall_command())
        return self.order


@pytest.mark.parametrize("status", BACK)
def test_recall_undoes_the_last_step_and_keeps_both_in_the_history(status: str) -> None:
    slip = OrderScene(*PATH[: PATH.index(status) + 1])
    before = slip.order
    applied = slip.scene.do(slip.recall_command(to=BACK[status], reason="wrong glass"))
    after = slip.order
    assert (after.status, after.version) == (BACK[status], before.version + 1)
    assert after.history[:-1] == before.history
    assert (after.history[-1].actor_id, after.history[-1].reason) == (
        slip.scene.merchant_id,
        "wrong glass",
    )
    event = applied.events[0]
    assert (event.kind, event.account_id) == ("order.recalled", slip.scene.guest_id)
    assert (event.payload["recalled"], event.payload["status"]) == (status, BACK[status])


@pytest.mark.parametrize("status", sorted({*OrderStatus} - BACK.keys() - {"placed", "expired"}))
def test_rejected_cancelled_or_abandoned_order_cannot_be_recalled(status: str) -> None:
    slip = OrderScene(*PATH[: ENDS[status]], status)
    refused = slip.scene.refused(slip.recall_command())
    assert refused.code == "invalid_transition"
    assert slip.order.status == status


def test_placed_or_expired_order_cannot_be_recalled() -> None:
    slip = OrderScene()
    assert slip.scene.refused(slip.recall_command()).code == "invalid_transition"
    slip.scene.at_ms += 3_600_000
    slip.scene.accept(ExpireOrder, order_id=slip.order_id)
    assert slip.scene.refused(slip.recall_command()).code == "invalid_transition"


def test_recalling_a_ready_order_returns_its_stock_and_reserves_it_again() -> None:
    slip = OrderScene("accepted", "preparing", "ready")
    alert = slip.scene.get_alert(slip.gin)
    assert slip.scene.stock(slip.gin) == (40, 0)
    slip.recall()
    assert slip.scene.stock(slip.gin) == (100, 60)
    assert slip.order.reservation_state == "active"
    # No other order can take the reserved stock, and the low-stock alert stays open.
    assert (
        slip.scene.refused(slip.scene.place_command((slip.drink, 1))).code == "insufficient_stock"
    )
    assert slip.scene.get_alert(slip.gin) == alert is not None
    slip.scene.move(slip.order_id, "ready")
    assert slip.scene.stock(slip.gin) == (40, 0)
    ledger = [row for row in slip.scene.state.rows.values() if isinstance(row, StockMovement)]
    assert sorted(row.delta_base // 1000 for row in ledger) == [-60, -60, 60, 100]
    assert sum(row.order_id == slip.order_id for row in ledger) == 3


def test_recalled_order_can_be_cancelled_as_waste() -> None:
    slip = OrderScene("accepted", "preparing", "ready")
    slip.recall()
    slip.scene.accepted(
        slip.scene.transition_command(slip.order_id, "cancelled", disposition=("waste",))
    )
    assert slip.scene.stock(slip.gin) == (40, 0)


def test_recall_is_refused_if_it_would_exceed_the_maximum_stock() -> None:
    slip = OrderScene("accepted", "preparing", "ready")
    scene, at_ms = slip.scene, slip.scene.at_ms
    largest = str(QUANTITY_BASE_MAX // 1000)
    for _ in range(ON_HAND_BASE_MAX // QUANTITY_BASE_MAX - 1):
        scene.state.execute(scene.movement(slip.gin, "receive", largest))
    scene.accepted(scene.movement(slip.gin, "receive", str(int(largest) - 40)))
    scene.at_ms = at_ms
    assert scene.refused(slip.recall_command()).code == "stock_limit_exceeded"


def test_step_can_be_recalled_for_ten_minutes() -> None:
    slip = OrderScene("accepted", "preparing", "ready")
    reached_ms = slip.order.updated_at_ms
    slip.scene.at_ms = reached_ms + RECALL_WITHIN_MS
    refused = slip.scene.refused(slip.recall_command())
    assert refused.code == "invalid_transition"
    assert "more than 10 minutes" in refused.detail
    slip.scene.at_ms = reached_ms + RECALL_WITHIN_MS - 1_000
    slip.recall()


def test_recalling_one_step_does_not_extend_the_window_for_the_previous_step() -> None:
    slip = OrderScene("accepted", "preparing", "ready")
    slip.scene.at_ms += RECALL_WITHIN_MS
    slip.scene.move(slip.order_id, "completed")
    assert slip.recall().status == "ready"
    assert slip.scene.refused(slip.recall_command()).code == "invalid_transition"


def test_recall_requires_staff_the_current_version_and_the_previous_status() -> None:
    slip = OrderScene("accepted")
    scene = slip.scene
    for actor_id, code in (
        (scene.guest_id, "forbidden"),
        (scene.other_guest_id, "order_not_found"),
    ):
        assert scene.refused(slip.recall_command(actor_id=actor_id)).code == code
    assert scene.refused(slip.recall_command(order_id=scene.new_id())).code == "order_not_found"
    stale = scene.refused(slip.recall_command(expected_version=1))
    assert (stale.code, stale.current_version) == ("stale_version", 2)
    elsewhere = scene.refused(slip.recall_command(to="preparing"))
    assert (elsewhere.code, elsewhere.errors[0].pointer) == ("invalid_transition", "/to")


def test_recalling_an_acceptance_restarts_the_expiry_timeout() -> None:
    slip = OrderScene()
    slip.scene.at_ms += 9 * 60_000
    slip.scene.move(slip.order_id, "accepted")
    slip.scene.at_ms += 9 * 60_000
    slip.recall()
    expiring = slip.scene.command(ExpireOrder, order_id=slip.order_id)
    assert slip.scene.refused(expiring).code == "invalid_transition"
    slip.scene.at_ms += 10 * 60_000
    slip.scene.accept(ExpireOrder, order_id=slip.order_id)


def test_recall_is_refused_when_the_order_history_is_full() -> None:
    slip = OrderScene("accepted")
    while len(slip.order.history) < ORDER_STEPS_MAX:
        slip.recall()
        slip.scene.move(slip.order_id, "accepted")
    assert "too often" in slip.scene.refused(slip.recall_command()).detail


def test_order_that_was_ready_twice_counts_once_in_the_pace_estimate() -> None:
    slip = OrderScene("accepted", "preparing", "ready")
    slip.recall()
    slip.scene.move(slip.order_id, "ready", "completed")
    made_ms = slip.order.history[-2].at_ms
    slip.recall()
    assert slip.order.reached_at_ms("ready") == made_ms
    pace = pace_of([slip.order] * ORDERS_MADE_MIN)
    assert pace is not None
    assert (pace.drink_count, pace.ready_at_ms) == (ORDERS_MADE_MIN - 1, made_ms)
