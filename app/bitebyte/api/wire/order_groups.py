"""Orders that arrive in one turn of the loop are placed as a group (decision 0048).

They share a task, a wait, and all that is the same for them. None waits for a group to fill, nor
for another one's session or bar to be looked up, and no refusal waits for those that had room.
"""

from collections.abc import Callable, Coroutine, Sequence
from typing import Any, Final

import msgspec

from bitebyte.api.hot_orders import AskedOrder, HotOrders
from bitebyte.api.http.answers import RawAnswer
from bitebyte.api.http.edge import answer_unforeseen
from bitebyte.api.http.request_meter import RequestMeter
from bitebyte.service.kernel.backend import OrderOutcome
from bitebyte.service.orders.placing import WantedOrder

GROUP_ORDERS_MAX: Final = 64
"""A group is answered when its last order is applied: in a backlog, a turn after its first."""

Start = Callable[[Coroutine[Any, Any, None]], None]
"""Runs it as a task that the server waits for when it stops."""


class WaitingOrder(msgspec.Struct, frozen=True):
    """`finish` sends its answer."""

    asked: AskedOrder
    finish: Callable[[RawAnswer], None]


class OrderGroups:
    """Of one server. What waits is bounded by its connections."""

    def __init__(self, orders: HotOrders, meter: RequestMeter) -> None:
        self._orders = orders
        self._meter = meter
        self._gathering: list[WaitingOrder] | None = None
        self.gathered_count = 0
        """Orders whose groups have not begun: they will ask for room before any that comes now."""

    def add(self, order: WaitingOrder, start: Start) -> None:
        """It is finished once, unless the server stops."""
        if self._gathering is None or len(self._gathering) == GROUP_ORDERS_MAX:
            self._gathering = []
            start(self._serve(self._gathering, start))
        self._gathering.append(order)
        self.gathered_count += 1

    async def _serve(self, gathered: list[WaitingOrder], start: Start) -> None:
        if self._gathering is gathered:
            self._gathering = None
        self.gathered_count -= len(gathered)
        try:
            found = self._orders.find_at_once([order.asked for order in gathered])
        except Exception as error:  # noqa: BLE001  it is the outcome of each
            self._finish(gathered, [error] * len(gathered))
            return
        group, wanted = list[WaitingOrder](), list[WantedOrder]()
        room_count = self._orders.room_count
        for order, known in zip(gathered, found, strict=True):
            if known is None:
                start(self._serve_alone(order))
            elif len(group) < room_count:
                group.append(order)
                wanted.append(known)
            else:
                order.finish(self._orders.turn_away(order.asked.request_id))
        if not group:
            return
        self._meter.active_count += len(group)
        try:
            outcomes = await self._orders.place_group(wanted)
        finally:
            self._meter.active_count -= len(group)
        self._finish(group, outcomes)

    async def _serve_alone(self, order: WaitingOrder) -> None:
        self._meter.active_count += 1
        try:
            outcome = await self._orders.place(order.asked)
        finally:
            self._meter.active_count -= 1
        self._finish((order,), (outcome,))

    def _finish(self, group: Sequence[WaitingOrder], outcomes: Sequence[OrderOutcome]) -> None:
        # All are made before the first leaves: each write may hand the core to whoever reads it.
        answers = list(map(self._answer_to, group, outcomes))
        for order, answer in zip(group, answers, strict=True):
            order.finish(answer)

    def _answer_to(self, order: WaitingOrder, outcome: OrderOutcome) -> RawAnswer:
        try:
            return self._orders.answer_to(order.asked, outcome)
        except Exception as error:  # noqa: BLE001  one request must not end another
            return answer_unforeseen(error, "POST", order.asked.request_id)
