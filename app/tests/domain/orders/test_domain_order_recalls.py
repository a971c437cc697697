"""What the bar can take back, for how long, and that the stock is as it was before the step."""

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
"""And how far an order has come before them."""


class Slip:
    """An order of 60 ml of gin from a bottle of 100 ml that is low from 50 ml on."""

    def __init__(self, *path: str) -> None:
        self.scene = BarScene()
        self.gin = self.scene.ingredient("Gin", "100", threshold="50")
        self.drink = self.scene.product(takes(self.gin, "60"))
        self.order_id = self.scene.order((self.drink, 1)).id
        self.scene.move(self.order_id, *path)

    @property
    def order(self) -> Order:
        return self.scene.get_order(self.order_id)

    def recalling(self, **fields: object) -> RecallOrder:
        return self.scene.command(
            RecallOrder,
            **{"order_id": self.order_id, "expected_version": self.order.version} | fields,
        )

    def recall(self) -> Order:
        self.scene.accepted(self.recalling())
        return self.order


@pytest.mark.parametrize("status", BACK)
def test_the_last_step_of_an_order_is_taken_back_and_both_stay_in_its_history(status: str) -> None:
    slip = Slip(*PATH[: PATH.index(status) + 1])
    before = slip.order
    applied = slip.scene.do(slip.recalling(to=BACK[status], reason="wrong glass"))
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
def test_an_order_that_was_called_off_or_left_standing_stays_so(status: str) -> None:
    slip = Slip(*PATH[: ENDS[status]], status)
    refused = slip.scene.refused(slip.recalling())
    assert refused.code == "invalid_transition"
    assert slip.order.status == status


def test_an_order_that_expired_or_was_only_placed_cannot_go_back() -> None:
    slip = Slip()
    assert slip.scene.refused(slip.recalling()).code == "invalid_transition"
    slip.scene.at_ms += 3_600_000
    slip.scene.accepted(slip.scene.command(ExpireOrder, order_id=slip.order_id))
    assert slip.scene.refused(slip.recalling()).code == "invalid_transition"


def test_drinks_that_are_not_ready_after_all_are_on_the_shelf_and_reserved_again() -> None:
    slip = Slip("accepted", "preparing", "ready")
    alert = slip.scene.get_alert(slip.gin)
    assert slip.scene.stock(slip.gin) == (40, 0)
    slip.recall()
    assert slip.scene.stock(slip.gin) == (100, 60)
    assert slip.order.reservation_state == "active"
    # Nobody else can have what it holds, and it is as low as before.
    assert (
        slip.scene.refused(slip.scene.place_command((slip.drink, 1))).code == "insufficient_stock"
    )
    assert slip.scene.get_alert(slip.gin) == alert is not None
    slip.scene.move(slip.order_id, "ready")
    assert slip.scene.stock(slip.gin) == (40, 0)
    ledger = [row for row in slip.scene.state.rows.values() if isinstance(row, StockMovement)]
    assert sorted(row.delta_base // 1000 for row in ledger) == [-60, -60, 60, 100]
    assert sum(row.order_id == slip.order_id for row in ledger) == 3


def test_what_is_made_again_can_be_thrown_away() -> None:
    slip = Slip("accepted", "preparing", "ready")
    slip.recall()
    slip.scene.accepted(
        slip.scene.transition_command(slip.order_id, "cancelled", disposition=("waste",))
    )
    assert slip.scene.stock(slip.gin) == (40, 0)


def test_more_than_can_be_counted_is_not_put_back() -> None:
    slip = Slip("accepted", "preparing", "ready")
    scene, at_ms = slip.scene, slip.scene.at_ms
    largest = str(QUANTITY_BASE_MAX // 1000)
    for _ in range(ON_HAND_BASE_MAX // QUANTITY_BASE_MAX - 1):
        scene.state.execute(scene.movement(slip.gin, "receive", largest))
    scene.accepted(scene.movement(slip.gin, "receive", str(int(largest) - 40)))
    scene.at_ms = at_ms
    assert scene.refused(slip.recalling()).code == "stock_limit_exceeded"


def test_a_step_can_be_taken_back_for_ten_minutes() -> None:
    slip = Slip("accepted", "preparing", "ready")
    reached_ms = slip.order.updated_at_ms
    slip.scene.at_ms = reached_ms + RECALL_WITHIN_MS
    refused = slip.scene.refused(slip.recalling())
    assert refused.code == "invalid_transition"
    assert "more than 10 minutes" in refused.detail
    slip.scene.at_ms = reached_ms + RECALL_WITHIN_MS - 1_000
    slip.recall()


def test_taking_back_one_step_gives_no_more_time_for_the_one_before() -> None:
    slip = Slip("accepted", "preparing", "ready")
    slip.scene.at_ms += RECALL_WITHIN_MS
    slip.scene.move(slip.order_id, "completed")
    assert slip.recall().status == "ready"
    assert slip.scene.refused(slip.recalling()).code == "invalid_transition"


def test_only_the_bar_takes_steps_back_and_only_from_what_it_has_seen() -> None:
    slip = Slip("accepted")
    scene = slip.scene
    for actor_id, code in (
        (scene.guest_id, "forbidden"),
        (scene.other_guest_id, "order_not_found"),
    ):
        assert scene.refused(slip.recalling(actor_id=actor_id)).code == code
    assert scene.refused(slip.recalling(order_id=scene.new_id())).code == "order_not_found"
    stale = scene.refused(slip.recalling(expected_version=1))
    assert (stale.code, stale.current_version) == ("stale_version", 2)
    elsewhere = scene.refused(slip.recalling(to="preparing"))
    assert (elsewhere.code, elsewhere.errors[0].pointer) == ("invalid_transition", "/to")


def test_an_order_that_is_not_accepted_after_all_waits_as_long_as_a_new_one() -> None:
    slip = Slip()
    slip.scene.at_ms += 9 * 60_000
    slip.scene.move(slip.order_id, "accepted")
    slip.scene.at_ms += 9 * 60_000
    slip.recall()
    expiring = slip.scene.command(ExpireOrder, order_id=slip.order_id)
    assert slip.scene.refused(expiring).code == "invalid_transition"
    slip.scene.at_ms += 10 * 60_000
    slip.scene.accepted(slip.scene.command(ExpireOrder, order_id=slip.order_id))


def test_the_history_of_an_order_is_bounded() -> None:
    slip = Slip("accepted")
    while len(slip.order.history) < ORDER_STEPS_MAX:
        slip.recall()
        slip.scene.move(slip.order_id, "accepted")
    assert "too often" in slip.scene.refused(slip.recalling()).detail


def test_an_order_that_was_ready_twice_was_made_once() -> None:
    slip = Slip("accepted", "preparing", "ready")
    slip.recall()
    slip.scene.move(slip.order_id, "ready", "completed")
    made_ms = slip.order.history[-2].at_ms
    slip.recall()
    assert slip.order.reached_at_ms("ready") == made_ms
    pace = pace_of([slip.order] * ORDERS_MADE_MIN)
    assert pace is not None
    assert (pace.drink_count, pace.ready_at_ms) == (ORDERS_MADE_MIN - 1, made_ms)
