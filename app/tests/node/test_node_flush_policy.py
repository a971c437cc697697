"""Flushes and applies that no client waits for are deferred, and for longer under load."""

import asyncio
from collections.abc import Sequence
from itertools import pairwise
from pathlib import Path
from types import SimpleNamespace

import pytest
from node_cluster import Cluster, run_cluster
from node_commands import register
from plain_order_scene import Member

from bitebyte.node import load_detector
from bitebyte.node.apply import applier
from bitebyte.node.apply.queue import ApplyQueue
from bitebyte.node.load_detector import LoadDetector
from bitebyte.node.reads.progress import Progress
from bitebyte.raft.messages import MsgApp, StorageAppend
from bitebyte.raft.types import ConfState, Entry
from bitebyte.service.kernel.reads import Consistency, Reader, ReadIntent
from bitebyte_e2e.waiting import DEADLINE_S
from bitebyte_simulation.loop import Scheduler, SimulatedLoop

pytestmark = pytest.mark.part("components")


class SimulatedLoad:
    def __init__(self) -> None:
        self.now_s = 0.0
        self.pace = LoadDetector(lambda: self.now_s)

    def second_of(self, entries: int) -> set[float]:
        """Applies `entries` entries over one second, and returns the delay factors seen."""
        delays = set[float]()
        for _ in range(entries):
            self.now_s += 1 / entries
            self.pace.note_applied(1)
            delays.add(self.pace.stretch(1))
        return delays


@pytest.mark.parametrize(("entries_per_s", "delay"), [(1, 1), (90, 1), (110, 10), (5000, 10)])
def test_delays_are_ten_times_as_long_from_a_hundred_entries_a_second(
    entries_per_s: int, delay: int
) -> None:
    load = SimulatedLoad()
    load.second_of(entries_per_s)
    assert load.second_of(entries_per_s) | load.second_of(entries_per_s) == {delay}


def test_delays_return_to_normal_one_second_after_high_load() -> None:
    load = SimulatedLoad()
    load.second_of(5000)
    load.now_s += 1
    assert load.pace.stretch(1) == 1


def flushes(entries_per_s: int, *, member_id: int = 1, learners: tuple[int, ...] = ()) -> list[int]:
    """Returns the indexes of a member's last four flushes in ten simulated seconds."""
    clock = Scheduler()

    async def apply() -> list[int]:
        member = Member((), member_id=member_id)
        member.applier.conf_state = ConfState(voters=(1, 2, 3), learners=learners)
        for _ in range(10 * entries_per_s):
            member.applier.submit([Entry(1, member.applier.applied_index + 1, b"")])
            await asyncio.sleep(1 / entries_per_s)
        indexes = [batch.applied_index for batch in member.batches[-4:]]
        await member.applier.stop()
        return indexes

    applying = SimulatedLoop(clock, "member").create_task(apply())
    clock.run_until(60, applying.done)
    return applying.result()


@pytest.mark.parametrize(
    ("entries_per_s", "learners", "size"),
    [
        pytest.param(1, (), 1, id="a pause ends the wait"),
        pytest.param(9, (), 18, id="steady load waits two seconds"),
        pytest.param(9, (4,), 4, id="but not while a learner has to catch up"),
        pytest.param(1000, (), 160, id="a full batch does not wait"),
    ],
)
def test_flush_batch_size_depends_on_load_and_learners(
    entries_per_s: int, learners: tuple[int, ...], size: int
) -> None:
    sizes = [b - a for a, b in pairwise(flushes(entries_per_s, learners=learners))]
    assert sizes == pytest.approx(3 * [size], rel=0.06)


def test_under_high_load_voters_take_turns_to_flush() -> None:
    turns = [{index % 160 for index in flushes(200, member_id=one)} for one in (1, 2, 3)]
    assert turns == [{0}, {53}, {106}]


def test_load_is_quiet_again_one_whole_window_after_a_burst() -> None:
    now_s = 0.0
    load = LoadDetector(lambda: now_s)
    load.note_applied(load_detector.QUIET_ENTRIES_MAX)
    assert load.is_quiet
    load.note_applied(1)
    now_s = 1.9 * load_detector.WINDOW_S
    assert not load.is_quiet
    now_s = 2 * load_detector.WINDOW_S
    assert load.is_quiet


class Follower:
    """The apply queue of a follower with no waiting clients, under high load on a fake clock."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch) -> None:
        self.now_s = 0.0
        self.delays_ms: list[int] = []
        self.applied: list[Entry] = []
        clock = SimpleNamespace(
            time=lambda: self.now_s,
            call_soon=lambda work: work(),
            call_later=lambda delay_s, _: self.delays_ms.append(round(1000 * delay_s)),
        )
        rush = LoadDetector(clock.time)
        rush.note_applied(load_detector.RUSH_ENTRIES_MIN)
        with monkeypatch.context() as faked:
            faked.setattr(asyncio, "get_running_loop", lambda: clock)
            self.queue = ApplyQueue(self.applied.extend, rush)

    def turn(self, *, committed: int = 0, is_writing: bool = False) -> int:
        """Runs one loop turn and returns the total number of applied entries."""
        self.queue.add(committed * [Entry(1, 1, b"")])
        self.queue.plan(is_awaited=False, is_writing=is_writing)
        return len(self.applied)


def test_follower_under_high_load_delays_longer_only_soon_after_an_apply(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    follower = Follower(monkeypatch)
    for after_s in (0.05, 0.01, 0.039):
        follower.now_s += after_s
        follower.turn(committed=1)
        follower.queue.apply()
    assert follower.delays_ms == [4, 30, 4]


def test_follower_under_low_load_applies_at_once_unless_it_has_just_applied(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    follower = Follower(monkeypatch)
    follower.now_s += 60
    assert (follower.turn(committed=1), follower.turn(committed=1)) == (1, 1)
    assert follower.delays_ms == [4]


def test_a_follower_acknowledges_a_write_before_it_applies_unless_far_behind(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    follower = Follower(monkeypatch)
    assert follower.turn(committed=383, is_writing=True) == 0
    assert follower.turn() == 383
    assert follower.turn(committed=384, is_writing=True) == 383 + 384


@pytest.mark.parametrize(("now_s", "applied"), [(0.029, 0), (0.031, 2)])
def test_late_in_its_delay_a_follower_applies_right_after_a_write(
    monkeypatch: pytest.MonkeyPatch, now_s: float, applied: int
) -> None:
    follower = Follower(monkeypatch)
    follower.now_s = now_s
    assert follower.turn(committed=2) == follower.turn(is_writing=True) == 0
    assert follower.turn() == applied


def test_a_follower_applies_a_single_clients_entry_right_after_the_next_write(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    follower = Follower(monkeypatch)
    assert (follower.turn(committed=1, is_writing=True), follower.turn()) == (0, 1)


def stop_ticking(cluster: Cluster) -> None:
    for node in cluster.nodes:
        assert node._loop._ticker is not None
        node._loop._ticker.cancel()


def test_command_commits_without_a_heartbeat_when_the_faster_follower_stalls(
    tmp_path: Path,
) -> None:
    async def scenario(cluster: Cluster) -> None:
        leader = cluster.leader
        await leader.propose(register("ada@a.org"), timeout_s=DEADLINE_S)
        stop_ticking(cluster)
        for number, member in cluster.members.items():
            if member.node is not leader:
                member.links.drop(MsgApp)
                async with asyncio.timeout(DEADLINE_S):
                    written = await leader.propose(
                        register(f"{number}@a.org"), timeout_s=DEADLINE_S
                    )
                assert member.node.applied_index < written.index
                member.links.drop()

    run_cluster(tmp_path, 3, scenario)


def test_followers_take_commands_while_the_leaders_disk_stalls_for_two_seconds(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def scenario(cluster: Cluster) -> None:
        leader, follower = cluster.leader, cluster.members[cluster.numbers_of_followers()[0]].node
        await leader.propose(register("ada@a.org"), timeout_s=DEADLINE_S)
        stop_ticking(cluster)
        loop, recovered = leader._loop, asyncio.Event()
        term, append = loop.raw.term, loop._log_writer._storage.append

        async def stall(appends: Sequence[StorageAppend]) -> None:
            await recovered.wait()
            await append(appends)

        monkeypatch.setattr(loop._log_writer._storage, "append", stall)
        try:
            async with asyncio.timeout(DEADLINE_S):
                for tick in range(round(2 / loop.options.tick_s)):
                    await follower.propose(register(f"{tick}@a.org"), timeout_s=DEADLINE_S)
                    loop.raw.tick()
                    assert (loop.raw.term, loop.raw.core.is_transferring) == (term, False)
            assert leader.applied_index < follower.applied_index
        finally:
            recovered.set()

    run_cluster(tmp_path, 3, scenario)


def test_read_your_write_does_not_wait_for_the_deferred_commit_notice(tmp_path: Path) -> None:
    async def scenario(cluster: Cluster) -> None:
        stop_ticking(cluster)
        for number, node in enumerate(2 * cluster.nodes):
            written = await cluster.leader.propose(
                register(f"{number}@a.org"), timeout_s=DEADLINE_S
            )
            assert await Reader(node).settle(ReadIntent(min_index=written.index)) >= written.index

    run_cluster(tmp_path, 3, scenario)


def test_stale_list_read_triggers_a_flush(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(applier, "FLUSH_INTERVAL_S", 3600)

    async def scenario(cluster: Cluster) -> None:
        # Use a follower, because the leader's background tasks trigger flushes anyway.
        follower = next(node for node in cluster.nodes if node is not cluster.leader)
        flushed = follower._loop.applier.flushed
        written = await follower.propose(register("ada@a.org"), timeout_s=DEADLINE_S)
        await Reader(follower).settle_flushed(ReadIntent(Consistency.STALE))
        await flushed.wait(written.index, timeout_s=DEADLINE_S)
        assert flushed.index >= written.index

    run_cluster(tmp_path, 3, scenario)


def test_list_read_outlasts_a_flush_that_a_disk_stall_delays() -> None:
    async def read() -> int:
        applied, flushed = applier.IndexWaiters(1), applier.IndexWaiters(0)
        stalled = SimpleNamespace(
            applied_index=1,
            applied=applied,
            flushed=flushed,
            # A stall of two seconds, and then the flush itself.
            want_flush=lambda: asyncio.get_running_loop().call_later(2.5, flushed.advance, 1),
        )
        node = SimpleNamespace(applied_index=1, progress=Progress(stalled, None))
        return await Reader(node).settle_flushed(ReadIntent())

    clock = Scheduler()
    reading = SimulatedLoop(clock, "member").create_task(read())
    clock.run_until(60, reading.done)
    assert reading.result() == 1
