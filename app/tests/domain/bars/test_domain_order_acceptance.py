import pytest
from bar_scene import BarScene, kinds, takes

from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.bars.bar_commands import SetOrdering
from bitebyte.domain.kernel.limits import ORDER_ACCEPT_WITHIN_S
from bitebyte.domain.legacy.commands import ExpireOrder
from bitebyte.domain.orders.status import OrderStatus


class PlacedOrder:
    """A bar with 100 ml of gin and one placed order that reserves 50 ml."""

    def __init__(self) -> None:
        self.scene = BarScene()
        self.gin = self.scene.ingredient("Gin", "100")
        self.neat = self.scene.product(takes(self.gin, "50"))
        self.order_id = self.scene.order((self.neat, 1)).id

    def expire_command(self, after_s: int) -> ExpireOrder:
        at_ms = self.scene.get_order(self.order_id).placed_at_ms + after_s * 1000
        return ExpireOrder(id=self.scene.new_id(), at_ms=at_ms, order_id=self.order_id)

    def set_up(self, **fields: object) -> Bar:
        scene = self.scene
        bar = scene.accept(SetOrdering, **fields).answer
        assert bar is not None
        return bar


def test_unaccepted_order_expires_and_releases_its_stock_once() -> None:
    evening = PlacedOrder()
    scene = evening.scene
    assert (
        scene.refused(evening.expire_command(ORDER_ACCEPT_WITHIN_S - 1)).code
        == "invalid_transition"
    )
    assert scene.stock(evening.gin) == (100, 50)
    applied = scene.do(evening.expire_command(ORDER_ACCEPT_WITHIN_S))
    assert scene.get_order(evening.order_id).status == OrderStatus.EXPIRED
    assert scene.stock(evening.gin) == (100, 0)
    assert kinds(applied) == ["order.expired", "notification.created", "stock.changed"]
    # A new leader may propose the same expiry again.
    assert (
        scene.refused(evening.expire_command(ORDER_ACCEPT_WITHIN_S + 5)).code
        == "invalid_transition"
    )
    assert scene.stock(evening.gin) == (100, 0)


def test_an_order_that_was_accepted_in_time_does_not_expire() -> None:
    evening = PlacedOrder()
    evening.scene.move(evening.order_id, "accepted")
    refused = evening.scene.refused(evening.expire_command(10 * ORDER_ACCEPT_WITHIN_S))
    assert (refused.code, refused.current_version) == ("invalid_transition", 2)


def test_neither_staff_nor_customer_can_move_an_order_to_expired() -> None:
    evening = PlacedOrder()
    scene = evening.scene
    for actor_id in (scene.merchant_id, scene.guest_id):
        scene.refused(scene.transition_command(evening.order_id, "expired", actor_id=actor_id))


def test_order_expires_after_the_bars_configured_timeout() -> None:
    evening = PlacedOrder()
    assert evening.set_up(accept_within_s=60).accept_within_s == 60
    evening.scene.accepted(evening.expire_command(60))


def test_bar_with_auto_accept_accepts_an_order_on_placement() -> None:
    evening = PlacedOrder()
    evening.set_up(accepts_at_once=True)
    applied = evening.scene.do(evening.scene.place_command((evening.neat, 1)))
    assert kinds(applied) == [
        "order.placed", "notification.created", "order.accepted", "stock.changed",
    ]  # fmt: skip
    order = applied.result.answer  # pyright: ignore  it was accepted
    assert (order.status, order.version) == ("accepted", 2)
    assert [step.status for step in order.history] == ["placed", "accepted"]


def test_paused_bar_refuses_new_orders_but_continues_existing_ones() -> None:
    evening = PlacedOrder()
    scene = evening.scene
    first = scene.place_command((evening.neat, 1), key="mine")
    scene.accepted(first)
    evening.set_up(is_paused=True)
    assert scene.refused(scene.place_command((evening.neat, 1))).code == "bar_paused"
    assert scene.accepted(scene.place_command((evening.neat, 1), key="mine")).is_replay
    scene.move(evening.order_id, "accepted", "preparing", "ready")
    evening.set_up(is_paused=False)
    assert scene.refused(scene.place_command((evening.neat, 1))).code == "insufficient_stock"


@pytest.mark.parametrize(("within_s", "code"), [(59, "invalid_bar"), (86_401, "invalid_bar")])
def test_acceptance_timeout_must_be_between_a_minute_and_a_day(within_s: int, code: str) -> None:
    scene = BarScene()
    command = scene.command(SetOrdering, accept_within_s=within_s)
    assert scene.refused(command).code == code


def test_non_staff_cannot_pause_a_bar(scene: BarScene) -> None:
    command = scene.command(SetOrdering, actor_id=scene.guest_id, is_paused=True)
    assert scene.refused(command).code == "bar_not_found"
