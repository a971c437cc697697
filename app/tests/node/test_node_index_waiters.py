"""Waiters for a log index are woken when it is reached, and are removed when they time out."""

import asyncio

import pytest

from bitebyte.node.apply.index_waiters import IndexWaiters
from bitebyte.node.types import TooFarBehind
from bitebyte_e2e.waiting import DEADLINE_S

pytestmark = pytest.mark.anyio

NEVER = 2**63 - 1


async def test_timed_out_waiters_are_removed_and_the_others_are_woken() -> None:
    waiters = IndexWaiters(0)
    patient = [asyncio.create_task(waiters.wait(n, timeout_s=DEADLINE_S)) for n in (3, 2)]
    given_up = await asyncio.gather(
        *(waiters.wait(NEVER, timeout_s=0) for _ in range(100)), return_exceptions=True
    )
    assert {type(error) for error in given_up} == {TooFarBehind}
    assert len(waiters._heap) <= 2 * len(patient)
    assert waiters.has_waiters
    waiters.advance(2)
    await patient[1]
    assert not patient[0].done()
    waiters.advance(3)
    await patient[0]
    assert not waiters.has_waiters


async def test_has_waiters_is_false_after_the_last_waiter_times_out() -> None:
    waiters = IndexWaiters(0)
    with pytest.raises(TooFarBehind):
        await waiters.wait(NEVER, timeout_s=0)
    assert not waiters.has_waiters
