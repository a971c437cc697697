"""Under high load, a leader writes one batch at a time and briefly waits for returning clients."""

import asyncio

import pytest
from node_commands import register

from bitebyte.node.load_detector import RUSH_ENTRIES_MIN, LoadDetector
from bitebyte.node.meter import NodeMeter
from bitebyte.node.propose.batching import BATCH_COMMANDS_MIN, LINGER_STEPS_MAX, Batcher
from bitebyte.node.propose.proposals import Proposals
from bitebyte_e2e.waiting import DEADLINE_S

pytestmark = pytest.mark.anyio


class Leader:
    def __init__(self, *, is_rush: bool = True) -> None:
        self.proposals = Proposals(member_id=1, sequence_base=0, meter=NodeMeter())
        self.turns = asyncio.Queue()
        pace = LoadDetector(lambda: 0.0)
        pace.note_applied(RUSH_ENTRIES_MIN if is_rush else 1)
        self._gathering = Batcher(self.proposals, pace, lambda: self.turns.put_nowait(None))
        self._under_way = []

    def writes_after(self, arriving_count: int) -> int:
        """Queues commands, runs one loop turn and returns how many commands it proposes."""
        for _ in range(arriving_count):
            self.proposals.add(register("a@b.org"), deadline_s=1)
        batch = () if self._gathering.holds_back() else self.proposals.next_batch()
        self.proposals.mark_handed_on(batch, term=1)
        self._under_way += batch
        return len(batch)

    def answer(self) -> None:
        while self._under_way:
            self.proposals.resolve(self._under_way.pop().sequence, 1, None)


async def test_commands_are_not_held_back_under_low_load() -> None:
    leader = Leader(is_rush=False)
    assert [leader.writes_after(count) for count in (3, 2)] == [3, 2]
    leader.answer()
    assert leader.writes_after(1) == 1


async def test_single_client_is_never_held_back() -> None:
    leader = Leader()
    for _ in range(3):
        assert leader.writes_after(1) == 1
        leader.answer()


async def test_two_alternating_batches_merge_into_one() -> None:
    leader = Leader()
    assert [leader.writes_after(count) for count in (5, 3)] == [5, 0]
    leader.answer()
    assert [leader.writes_after(count) for count in (0, 4, 1)] == [0, 0, 8]


async def test_batcher_waits_briefly_and_only_once_for_clients_that_do_not_return() -> None:
    leader = Leader()
    assert [leader.writes_after(count) for count in (5, 3)] == [5, 0]
    leader.answer()
    for _ in range(LINGER_STEPS_MAX):
        assert leader.writes_after(0) == 0
        await asyncio.wait_for(leader.turns.get(), DEADLINE_S)
    assert leader.writes_after(0) == 3
    leader.answer()
    assert leader.writes_after(3) == 3


async def test_full_batch_does_not_wait_for_the_previous_batch() -> None:
    leader = Leader()
    arriving = (1, BATCH_COMMANDS_MIN - 1, 1)
    assert [leader.writes_after(count) for count in arriving] == [1, 0, BATCH_COMMANDS_MIN]
