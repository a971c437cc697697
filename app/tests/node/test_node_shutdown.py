"""A node stops after a fatal error, and stops on request even if its storage is broken."""

import asyncio
from types import SimpleNamespace
from typing import Any

import pytest
from lone_node import LoneNode, hang, lone_node
from member_waiting import until
from node_commands import register
from structlog.testing import capture_logs

from bitebyte.domain.cluster.membership import Checkpoint
from bitebyte.node.apply import applier
from bitebyte.node.replication import loop
from bitebyte.node.replication import shutdown as ending
from bitebyte.raft.types import ConfState
from bitebyte.repository.errors import WriteFailed
from bitebyte.transport.frames import SnapshotBegin
from bitebyte_e2e.waiting import DEADLINE_S, NEVER_S

pytestmark = pytest.mark.anyio


@pytest.fixture(autouse=True)
def without_timers(monkeypatch: pytest.MonkeyPatch) -> None:
    """A stop must end because it has nothing to wait for, not because a timer ends it."""
    monkeypatch.setattr(ending, "STOP_S_MAX", NEVER_S)
    monkeypatch.setattr(applier, "FLUSH_TIMEOUT_S", NEVER_S)


async def broken() -> None:
    raise WriteFailed("no space is left")


async def stop_in_time(lone: LoneNode) -> None:
    async with asyncio.timeout(DEADLINE_S):
        await lone.node.stop()


async def test_unexpected_error_in_the_node_loop_fails_the_node() -> None:
    def fail(*_: object) -> None:
        raise OSError("nobody foresaw this")

    async with lone_node(voters=(1, 2, 3)) as lone:
        lone.links.send = fail
        assert "nobody foresaw" in str(await lone.failure())


def test_node_fails_and_stops_even_if_logging_raises(monkeypatch: pytest.MonkeyPatch) -> None:
    def fail(*_: object, **__: object) -> None:
        raise OSError("the disk of the log lines is full, too")

    async def scenario() -> None:
        async with lone_node() as lone:
            monkeypatch.setattr(loop, "log", SimpleNamespace(info=fail, critical=fail))
            lone.storage.before_append = broken
            proposing = asyncio.create_task(
                lone.node.propose(register("a@b.org"), timeout_s=NEVER_S)
            )
            assert isinstance(await lone.failure(), WriteFailed)
            await stop_in_time(lone)
            await asyncio.gather(proposing, return_exceptions=True)

    asyncio.run(scenario())


class BrokenStore:
    """A fake snapshot store that stages a snapshot but fails to install it."""

    async def stage(self, _meta: object) -> Any:
        async def finish(_sha256: bytes) -> None:
            return

        return SimpleNamespace(finish=finish)

    async def install(self, _meta: object, _hard_state: object) -> None:
        await broken()


class Intake:
    """A fake incoming snapshot that has already arrived completely."""

    begin = SnapshotBegin(9, 500, 9, ConfState(voters=(1, 2)), b"", 0, 1)
    sha256 = b""

    async def chunks(self) -> Any:
        for chunk in ():
            yield chunk

    def accept(self) -> None:
        return

    def refuse(self, reason: str) -> None:
        raise AssertionError(reason)


async def test_node_stops_in_time_after_a_snapshot_fails_to_install(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(applier, "FLUSH_INTERVAL_S", NEVER_S)
    async with lone_node(snapshot_store=BrokenStore()) as lone:
        done = await lone.node.propose(register("a@b.org"), timeout_s=DEADLINE_S)
        assert lone.node.progress.flushed_index < done.index, "the flusher has something to do"
        lone.node.link_events.on_snapshot(2, Intake())
        assert isinstance(await lone.failure(), WriteFailed)
        await stop_in_time(lone)


async def test_node_stops_in_time_when_its_database_hangs(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(ending, "STOP_S_MAX", 0.05)
    async with lone_node() as lone:
        await lone.node.propose(register("a@b.org"), timeout_s=DEADLINE_S)
        lone.storage.before_append = lone.storage.before_flush = hang
        proposing = asyncio.create_task(lone.node.propose(register("b@b.org"), timeout_s=NEVER_S))
        await until(lambda: lone.node.sizes().proposals_open > 0, "a command that waits")
        await stop_in_time(lone)
        await asyncio.gather(proposing, return_exceptions=True)


async def test_stop_during_a_checkpoint_is_not_reported_as_a_failure() -> None:
    flushes = asyncio.Event()

    async def flush_late() -> None:
        await flushes.wait()

    with capture_logs() as lines:
        async with lone_node() as lone:
            await until(lambda: lone.node.cluster.cluster_version >= 2, "checkpoints to be known")
            lone.storage.before_flush = flush_late
            await lone.node.propose(lone.node.keeper.commands.new(Checkpoint), timeout_s=DEADLINE_S)
            stopping = asyncio.create_task(lone.node.stop())
            asyncio.get_running_loop().call_soon(flushes.set)
            await stopping
    assert not lone.node.failed.done()
    assert "node.failed" not in {line["event"] for line in lines}
