"""Records order metrics on the node that responds to the client, so that each order counts once."""

import time
from collections import deque
from typing import Final

from bitebyte.domain.orders.order import Order, OrderHistory
from bitebyte.node.types import OutcomeUnknown
from bitebyte.service.kernel.backend import Done
from bitebyte.service.kernel.errors import Denied
from bitebyte.telemetry.catalogue.orders import ORDER_OUTCOMES, OrderMetrics

CONFIRMED_MAX: Final = 4096
"""The limit on confirmed orders that await verification in the database: a few seconds' worth at
peak load. On overflow, the oldest are dropped."""


class OrderMeter:
    def __init__(self, metrics: OrderMetrics) -> None:
        self.now_s = time.perf_counter
        self._metrics = metrics
        self._series = {
            outcome: (metrics.orders.at(outcome), metrics.order_duration.at(outcome))
            for outcome in ORDER_OUTCOMES
        }
        self._confirmed = deque[tuple[int, str]](maxlen=CONFIRMED_MAX)

    def note_placed(self, placed: Done[Order], began_s: float) -> None:
        """Records an order that is about to be confirmed to the client."""
        order = placed.value
        self._confirmed.append((placed.index, order.id))
        self._count("duplicate" if placed.is_replay else "accepted", began_s)
        if not placed.is_replay:
            self._metrics.order_value.at(order.currency).inc(order.total_minor)

    def note_not_placed(self, error: BaseException, began_s: float) -> None:
        """Records an order that failed, or whose client disconnected."""
        self._count(_outcome_of(error), began_s)

    def _count(self, outcome: str, began_s: float) -> None:
        orders, duration = self._series[outcome]
        orders.inc()
        duration.observe(self.now_s() - began_s)

    def take_confirmed(self, *, through_index: int) -> list[str]:
        """Removes and returns the ids of the orders that were confirmed up to that log index."""
        ids: list[str] = []
        while self._confirmed and self._confirmed[0][0] <= through_index:
            ids.append(self._confirmed.popleft()[1])
        return ids

    def note_moved(self, order: Order, *, was_left_over: bool = False) -> None:
        """Records a status change, and the time spent in the previous status. Nobody was waiting
        for a left-over order, so its time is left out."""
        before, after = _status_changes(order)[-2:]
        self._metrics.transitions.at(after.status).inc()
        if not was_left_over:
            waited_s = (after.at_ms - before.at_ms) / 1000
            self._metrics.status_duration.at(before.status).observe(waited_s)

    def note_restored(self, order: Order) -> None:
        """Records the restoring of an expired order. The time since expiry is not queue time."""
        self._metrics.transitions.at(order.status).inc()

    def note_recalled(self, order: Order) -> None:
        self._metrics.recalls.at(order.history[-2].status).inc()


def _status_changes(order: Order) -> list[OrderHistory]:
    return [step for step in order.history if step.edit is None]


def _outcome_of(error: BaseException) -> str:
    if not isinstance(error, Denied):
        return "unknown" if isinstance(error, OutcomeUnknown) else "failed"
    if error.is_replay:
        return "duplicate"
    return "rejected_stock" if error.code == "insufficient_stock" else "rejected_invalid"
