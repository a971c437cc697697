"""Tests how reconciliations are scheduled across many BarClusters."""

import asyncio
import time

import pytest

from bitebyte_e2e.waiting import DEADLINE_S
from bitebyte_operator.scheduling import (
    CONCURRENCY_LIMITS,
    ROUTINE_PER_S_MAX,
    Lane,
    LaneLimiter,
    ReconcileScheduler,
)

FOR_EVER_S = 3600.0

BLOCKED_S = 0.4
"""How long a test watches a reconciliation that must not start."""
QUEUEING_S = 0.05
"""How long blocked reconciliations get to join their queue."""


async def acquired_lane(scheduler: ReconcileScheduler, lane: Lane, delay_s: float = 0.0) -> Lane:
    async with asyncio.timeout(DEADLINE_S), scheduler.slot(delay_s, lane) as found:
        return found


async def limiter_with_full(*taken: Lane) -> LaneLimiter:
    lanes = LaneLimiter()
    for lane in taken:
        for _ in range(CONCURRENCY_LIMITS[lane]):
            await lanes.acquire(lane)
    return lanes


@pytest.mark.parametrize("lane", [Lane.ROUTINE, Lane.REQUESTED])
async def test_full_lanes_do_not_block_another_lane(lane: Lane) -> None:
    assert (
        await acquired_lane(ReconcileScheduler(await limiter_with_full(*set(Lane) - {lane})), lane)
        is lane
    )


@pytest.mark.parametrize("delay_s", [0.0, FOR_EVER_S])
async def test_wake_ends_the_delay_and_moves_to_the_highest_lane(delay_s: float) -> None:
    scheduler = ReconcileScheduler(await limiter_with_full(Lane.DUE))
    turn = asyncio.create_task(acquired_lane(scheduler, Lane.DUE, delay_s))
    await asyncio.wait([turn], timeout=BLOCKED_S)
    assert not turn.done()
    for lane in (Lane.CHANGED, Lane.REQUESTED, Lane.DUE):
        scheduler.wake(lane)
    assert await turn is Lane.REQUESTED


async def test_wake_during_a_reconciliation_triggers_one_more() -> None:
    scheduler = ReconcileScheduler(LaneLimiter())
    async with scheduler.slot(0, Lane.REQUESTED):
        scheduler.wake(Lane.CHANGED)
    assert [
        await acquired_lane(scheduler, Lane.ROUTINE, delay_s) for delay_s in (FOR_EVER_S, 0)
    ] == [Lane.CHANGED, Lane.ROUTINE]


async def test_slot_freed_while_its_waiter_changes_lane_goes_to_the_next_waiter() -> None:
    lanes = await limiter_with_full(Lane.DUE)
    schedulers = [ReconcileScheduler(lanes), ReconcileScheduler(lanes)]
    turns = [asyncio.create_task(acquired_lane(scheduler, Lane.DUE)) for scheduler in schedulers]
    await asyncio.wait(turns, timeout=QUEUEING_S)
    schedulers[0].wake(Lane.REQUESTED)
    lanes.release(Lane.DUE)
    assert await asyncio.gather(*turns) == [Lane.REQUESTED, Lane.DUE]


async def test_routine_reconciliations_share_one_rate_limit() -> None:
    began_s = time.monotonic()
    lanes = LaneLimiter()
    await asyncio.gather(
        *(acquired_lane(ReconcileScheduler(lanes), Lane.ROUTINE) for _ in range(6))
    )
    assert time.monotonic() - began_s >= 5 / ROUTINE_PER_S_MAX
