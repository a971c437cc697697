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
def test_full_lanes_do_not_block_another_lane(lane: Lane) -> None:
    async def scene() -> Lane:
        return await acquired_lane(
            ReconcileScheduler(await limiter_with_full(*set(Lane) - {lane})), lane
        )

    assert asyncio.run(scene()) is lane


@pytest.mark.parametrize("delay_s", [0.0, FOR_EVER_S])
def test_wake_ends_the_delay_and_moves_to_the_highest_lane(delay_s: float) -> None:
    async def scene() -> Lane:
        scheduler = ReconcileScheduler(await limiter_with_full(Lane.DUE))
        turn = asyncio.create_task(acquired_lane(scheduler, Lane.DUE, delay_s))
        await asyncio.wait([turn], timeout=BLOCKED_S)
        assert not turn.done()
        for lane in (Lane.CHANGED, Lane.REQUESTED, Lane.DUE):
            scheduler.wake(lane)
        return await turn

    assert asyncio.run(scene()) is Lane.REQUESTED


def test_wake_during_a_reconciliation_triggers_one_more() -> None:
    async def scene() -> list[Lane]:
        scheduler = ReconcileScheduler(LaneLimiter())
        async with scheduler.slot(0, Lane.REQUESTED):
            scheduler.wake(Lane.CHANGED)
        return [
            await acquired_lane(scheduler, Lane.ROUTINE, delay_s) for delay_s in (FOR_EVER_S, 0)
        ]

    assert asyncio.run(scene()) == [Lane.CHANGED, Lane.ROUTINE]


def test_slot_freed_while_its_waiter_changes_lane_goes_to_the_next_waiter() -> None:
    async def scene() -> list[Lane]:
        lanes = await limiter_with_full(Lane.DUE)
        schedulers = [ReconcileScheduler(lanes), ReconcileScheduler(lanes)]
        turns = [
            asyncio.create_task(acquired_lane(scheduler, Lane.DUE)) for scheduler in schedulers
        ]
        await asyncio.wait(turns, timeout=QUEUEING_S)
        schedulers[0].wake(Lane.REQUESTED)
        lanes.release(Lane.DUE)
        return await asyncio.gather(*turns)

    assert asyncio.run(scene()) == [Lane.REQUESTED, Lane.DUE]


def test_routine_reconciliations_share_one_rate_limit() -> None:
    async def scene() -> None:
        lanes = LaneLimiter()
        await asyncio.gather(
            *(acquired_lane(ReconcileScheduler(lanes), Lane.ROUTINE) for _ in range(6))
        )

    began_s = time.monotonic()
    asyncio.run(scene())
    assert time.monotonic() - began_s >= 5 / ROUTINE_PER_S_MAX
