import asyncio

import pytest

from bitebyte.service.kernel.caller import Caller
from bitebyte.service.kernel.errors import Busy
from bitebyte.service.kernel.fair_queue import FairQueue


async def work(turns: FairQueue, account: str, done: list[str]) -> None:
    try:
        async with turns.of(Caller(account, "", 0)):
            await asyncio.sleep(0)
            done.append(account)
    except Busy:
        done.append(account.upper())


@pytest.mark.parametrize(
    ("come", "leave"),
    [("aaabbc", "abcaba"), ("aaaab", "Aabaa"), ("aaabbbcccddde", "Eabcdabcdabcd")],
    ids=["in turn", "a quarter of the places each", "all places taken"],
)
async def test_accounts_are_served_round_robin_and_overflow_is_refused_immediately(
    come: str, leave: str
) -> None:
    turns = FairQueue(3)
    for _ in range(2):
        done = list[str]()
        await asyncio.gather(*(work(turns, account, done) for account in come))
        assert "".join(done) == leave


async def test_cancelled_caller_frees_its_queue_slot_and_its_turn() -> None:
    turns, done = FairQueue(1), list[str]()
    given_up = [asyncio.create_task(work(turns, account, done)) for account in "ab"]
    await asyncio.sleep(0)
    for task in given_up:
        task.cancel()
    await asyncio.wait(given_up)
    await asyncio.gather(*(work(turns, account, done) for account in "ab"))
    assert done == ["a", "b"]
