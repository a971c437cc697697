"""Orders that arrive in one turn of the loop are placed as a group (docs/internals/performance.md).

They share a task, a wait, and all that is the same for them. None waits for a group to fill, nor
for another one's session or bar to be looked up, and no refusal waits for those that had room.
Those whose sessions are not in memory are a second group, which shares the reads.
"""

from collections.abc import Awaitable, Callable, Coroutine, Sequence
from typing import Any, Final, TypeVar

import msgspec

from bitebyte.api.hot_orders import AskedOrder, HotOrders
from bitebyte.api.http.answers import RawAnswer
from bitebyte.api.http.edge import answer_unforeseen
from bitebyte.api.http.request_meter import RequestMeter
from bitebyte.service.kernel.backend import OrderOutcome
from bitebyte.service.orders.placing import WantedOrder

GROUP_ORDERS_MAX: Final = 64
"""A group is answered when its last order is applied: in a backlog, a turn after its first."""

T = TypeVar("T")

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
        await self._place(gathered, start, loads_callers=False)

    async def _place(
        self, gathered: list[WaitingOrder], start: Start, *, loads_callers: bool
    ) -> None:
        asked = [order.asked for order in gathered]
        try:
            if loads_callers:
                await self._while_active(len(asked), self._orders.load_callers(asked))
            found = self._orders.find_at_once(asked)
        except Exception as error:  # noqa: BLE001  it is the outcome of each
            self._finish(gathered, [error] * len(gathered))
            return
        group: list[WaitingOrder] = []
        wanted: list[WantedOrder] = []
        unknown: list[WaitingOrder] = []
        room_count = self._orders.room_count
        for order, known in zip(gathered, found, strict=True):
            if known is None:
                unknown.append(order)
            elif len(group) < room_count:
                group.append(order)
                wanted.append(known)
            else:
                order.finish(self._orders.turn_away(order.asked.request_id))
        if loads_callers:
            for order in unknown:
                start(self._serve_alone(order))
        elif unknown:
            start(self._place(unknown, start, loads_callers=True))
        if group:
            outcomes = await self._while_active(len(group), self._orders.place_group(wanted))
            self._finish(group, outcomes)

    async def _serve_alone(self, order: WaitingOrder) -> None:
        outcome = await self._while_active(1, self._orders.place(order.asked))
        self._finish((order,), (outcome,))

    async def _while_active(self, request_count: int, work: Awaitable[T]) -> T:
        self._meter.active_count += request_count
        try:
            return await work
        finally:
            self._meter.active_count -= request_count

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
