"""Schedules reconciliations, with concurrency limits that scale to many BarClusters.

Reconciliations queue in lanes according to their trigger. Each lane has its own limit, so routine
checks cannot delay a spec change, and unhealthy clusters cannot starve routine checks.
"""

import asyncio
import contextlib
import enum
from collections.abc import AsyncGenerator
from typing import Final


class Lane(enum.IntEnum):
    """The queue for one kind of trigger. If several triggers apply, the highest value wins."""

    ROUTINE = 0
    """A periodic check of a healthy cluster."""
    LISTED = 1
    """The initial listing when a watch starts."""
    DUE = 2
    """An operation is in progress, or the cluster has a problem."""
    CHANGED = 3
    """A watch has reported a change to an owned object."""
    REQUESTED = 4
    """A user has changed the spec or made a request."""


CONCURRENCY_LIMITS: Final = {
    Lane.ROUTINE: 4,
    Lane.LISTED: 4,
    Lane.DUE: 8,
    Lane.CHANGED: 16,
    Lane.REQUESTED: 8,
}
"""Concurrent reconciliations per lane. A dead machine makes many clusters wait for a timeout."""
ROUTINE_PER_S_MAX: Final = 10.0
"""Limits the idle load on the operator and the API server. Above 150 clusters, checks slow down."""
DEBOUNCE_S: Final = 0.3
"""The debounce interval, which merges the events of one change into one reconciliation."""


class LaneLimiter:
    """Enforces each lane's concurrency limit across all BarClusters, first come, first served."""

    def __init__(self) -> None:
        self._slots = {lane: asyncio.Semaphore(count) for lane, count in CONCURRENCY_LIMITS.items()}
        self._routine_gate = asyncio.Lock()

    async def acquire(self, lane: Lane) -> None:
        """Waits for a slot, which the caller must `release`. No slot is held after cancellation."""
        if lane is Lane.ROUTINE:
            async with self._routine_gate:
                await asyncio.sleep(1 / ROUTINE_PER_S_MAX)
                await self._slots[lane].acquire()
        else:
            await self._slots[lane].acquire()

    def release(self, lane: Lane) -> None:
        self._slots[lane].release()


class ReconcileScheduler:
    """Schedules one BarCluster's reconciliations. Only one task may wait on it."""

    def __init__(self, lanes: LaneLimiter) -> None:
        self._lanes = lanes
        self._wanted: Lane | None = None
        self._waiting: asyncio.Timeout | None = None

    def wake(self, lane: Lane) -> None:
        """Requests a new reconciliation in this lane or a higher one."""
        if self._wanted is not None and lane <= self._wanted:
            return  # Keep the current position in the queue.
        self._wanted = lane
        if self._waiting is not None and not self._waiting.expired():
            self._waiting.reschedule(0)

    @contextlib.asynccontextmanager
    async def slot(self, delay_s: float, lane: Lane) -> AsyncGenerator[Lane]:
        """Holds a slot in `lane` after `delay_s`. `wake` ends the delay and can raise the lane."""
        await asyncio.sleep(min(DEBOUNCE_S, delay_s))
        if self._wanted is None:
            async with self._unless_woken():
                await asyncio.sleep(max(0.0, delay_s - DEBOUNCE_S))
        acquired = None
        while acquired is None:
            self._wanted = lane = max(lane, self._wanted or lane)
            async with self._unless_woken():
                await self._lanes.acquire(lane)
                acquired = lane
        self._wanted = None
        try:
            yield acquired
        finally:
            self._lanes.release(acquired)

    @contextlib.asynccontextmanager
    async def _unless_woken(self) -> AsyncGenerator[None]:
        try:
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(None) as self._waiting:
                    yield
        finally:
            self._waiting = None
