"""Whoever waits for an index is woken by it, or gives up and leaves nothing behind."""

import asyncio

import pytest

from bitebyte.node.apply.index_waiters import IndexWaiters
from bitebyte.node.types import TooFarBehind
from bitebyte_e2e.waiting import DEADLINE_S

pytestmark = pytest.mark.anyio

NEVER = 2**63 - 1


async def test_those_that_gave_up_are_forgotten_and_the_others_woken() -> None:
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


async def test_nobody_waits_any_more_once_the_last_one_gave_up() -> None:
    waiters = IndexWaiters(0)
    with pytest.raises(TooFarBehind):
        await waiters.wait(NEVER, timeout_s=0)
    assert not waiters.has_waiters
