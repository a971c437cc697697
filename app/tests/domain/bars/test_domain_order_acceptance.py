"""How a bar takes orders: not at all, by itself, or not for ever."""

import pytest
from bar_scene import BarScene, kinds, takes

from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.bars.bar_commands import SetOrdering
from bitebyte.domain.kernel.limits import ORDER_ACCEPT_WITHIN_S
from bitebyte.domain.legacy.commands import ExpireOrder
from bitebyte.domain.orders.status import OrderStatus


class Evening:
    """One gin of 50 ml is ordered; there are 100 ml."""

    def __init__(self) -> None:
        self.scene = BarScene()
        self.gin = self.scene.ingredient("Gin", "100")
        self.neat = self.scene.product(takes(self.gin, "50"))
        self.order_id = self.scene.order((self.neat, 1)).id

    def expiring(self, after_s: int) -> ExpireOrder:
        at_ms = self.scene.get_order(self.order_id).placed_at_ms + after_s * 1000
        return ExpireOrder(id=self.scene.new_id(), at_ms=at_ms, order_id=self.order_id)

    def set_up(self, **fields: object) -> Bar:
        scene = self.scene
        bar = scene.accepted(scene.command(SetOrdering, bar_id=scene.bar_id, **fields)).answer
        assert bar is not None
        return bar


def test_an_order_that_nobody_accepts_expires_and_gives_back_its_stock_once() -> None:
    evening = Evening()
    scene = evening.scene
    assert scene.refused(evening.expiring(ORDER_ACCEPT_WITHIN_S - 1)).code == "invalid_transition"
    assert scene.stock(evening.gin) == (100, 50)
    applied = scene.do(evening.expiring(ORDER_ACCEPT_WITHIN_S))
    assert scene.get_order(evening.order_id).status == OrderStatus.EXPIRED
    assert scene.stock(evening.gin) == (100, 0)
    assert kinds(applied) == ["order.expired", "notification.created", "stock.changed"]
    # The next leader has not heard of it yet.
    assert scene.refused(evening.expiring(ORDER_ACCEPT_WITHIN_S + 5)).code == "invalid_transition"
    assert scene.stock(evening.gin) == (100, 0)


def test_an_order_that_was_accepted_in_time_does_not_expire() -> None:
    evening = Evening()
    evening.scene.move(evening.order_id, "accepted")
    refused = evening.scene.refused(evening.expiring(10 * ORDER_ACCEPT_WITHIN_S))
    assert (refused.code, refused.current_version) == ("invalid_transition", 2)


def test_nobody_can_ask_for_an_expiry() -> None:
    evening = Evening()
    scene = evening.scene
    for actor_id in (scene.merchant_id, scene.guest_id):
        scene.refused(scene.transition_command(evening.order_id, "expired", actor_id=actor_id))


def test_a_bar_says_how_long_its_orders_wait() -> None:
    evening = Evening()
    assert evening.set_up(accept_within_s=60).accept_within_s == 60
    evening.scene.accepted(evening.expiring(60))


def test_a_bar_may_accept_by_itself() -> None:
    evening = Evening()
    evening.set_up(accepts_at_once=True)
    applied = evening.scene.do(evening.scene.place_command((evening.neat, 1)))
    assert kinds(applied) == [
        "order.placed", "notification.created", "order.accepted", "stock.changed",
    ]  # fmt: skip
    order = applied.result.answer  # pyright: ignore  it was accepted
    assert (order.status, order.version) == ("accepted", 2)
    assert [step.status for step in order.history] == ["placed", "accepted"]


def test_a_paused_bar_takes_no_orders_and_goes_on_with_those_it_has() -> None:
    evening = Evening()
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
def test_an_order_waits_for_a_minute_at_least_and_a_day_at_most(within_s: int, code: str) -> None:
    scene = BarScene()
    command = scene.command(SetOrdering, bar_id=scene.bar_id, accept_within_s=within_s)
    assert scene.refused(command).code == code


def test_strangers_cannot_pause_a_bar() -> None:
    scene = BarScene()
    command = scene.command(
        SetOrdering, actor_id=scene.guest_id, bar_id=scene.bar_id, is_paused=True
    )
    assert scene.refused(command).code == "bar_not_found"
