"""Who gets a pass when, among many BarClusters."""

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
"""Lets blocked reconciliations join their queue."""


async def seated(pacer: ReconcileScheduler, lane: Lane, delay_s: float = 0.0) -> Lane:
    async with asyncio.timeout(DEADLINE_S), pacer.slot(delay_s, lane) as found:
        return found


async def full(*taken: Lane) -> LaneLimiter:
    lanes = LaneLimiter()
    for lane in taken:
        for _ in range(CONCURRENCY_LIMITS[lane]):
            await lanes.acquire(lane)
    return lanes


@pytest.mark.parametrize("lane", [Lane.ROUTINE, Lane.REQUESTED])
def test_no_lane_waits_for_the_others(lane: Lane) -> None:
    async def scene() -> Lane:
        return await seated(ReconcileScheduler(await full(*set(Lane) - {lane})), lane)

    assert asyncio.run(scene()) is lane


@pytest.mark.parametrize("delay_s", [0.0, FOR_EVER_S])
def test_a_bar_that_is_woken_leaves_its_rest_or_its_queue(delay_s: float) -> None:
    async def scene() -> Lane:
        pacer = ReconcileScheduler(await full(Lane.DUE))
        turn = asyncio.create_task(seated(pacer, Lane.DUE, delay_s))
        await asyncio.wait([turn], timeout=BLOCKED_S)
        assert not turn.done()
        for lane in (Lane.CHANGED, Lane.REQUESTED, Lane.DUE):
            pacer.wake(lane)
        return await turn

    assert asyncio.run(scene()) is Lane.REQUESTED


def test_news_during_a_pass_bring_one_more() -> None:
    async def scene() -> list[Lane]:
        pacer = ReconcileScheduler(LaneLimiter())
        async with pacer.slot(0, Lane.REQUESTED):
            pacer.wake(Lane.CHANGED)
        return [await seated(pacer, Lane.ROUTINE, delay_s) for delay_s in (FOR_EVER_S, 0)]

    assert asyncio.run(scene()) == [Lane.CHANGED, Lane.ROUTINE]


def test_a_seat_that_is_offered_as_its_bar_is_woken_goes_to_the_next() -> None:
    async def scene() -> list[Lane]:
        lanes = await full(Lane.DUE)
        pacers = [ReconcileScheduler(lanes), ReconcileScheduler(lanes)]
        turns = [asyncio.create_task(seated(pacer, Lane.DUE)) for pacer in pacers]
        await asyncio.wait(turns, timeout=QUEUEING_S)
        pacers[0].wake(Lane.REQUESTED)
        lanes.release(Lane.DUE)
        return await asyncio.gather(*turns)

    assert asyncio.run(scene()) == [Lane.REQUESTED, Lane.DUE]


def test_bars_at_rest_share_one_budget() -> None:
    async def scene() -> None:
        lanes = LaneLimiter()
        await asyncio.gather(*(seated(ReconcileScheduler(lanes), Lane.ROUTINE) for _ in range(6)))

    began_s = time.monotonic()
    asyncio.run(scene())
    assert time.monotonic() - began_s >= 5 / ROUTINE_PER_S_MAX
