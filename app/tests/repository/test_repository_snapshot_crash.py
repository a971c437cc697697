"""A crash during a snapshot's installation leaves the old state or the new one, never a mix."""

import asyncio
import os
import shutil
import signal
from pathlib import Path
from typing import Any

import asyncpg
import pytest
from repository_examples import CONF_STATE, IDENTITY, ONE_OF_EACH, build_order, numbered_id
from snapshot_scene import CONF, SNAPSHOT_INDEX, all_rows, export, fill, stage

from bitebyte.raft.messages import StorageAppend
from bitebyte.raft.types import Entry, HardState
from bitebyte.repository.database import Database
from bitebyte.repository.errors import WriteFailed
from bitebyte.repository.postgres.embedded import EmbeddedPostgres
from bitebyte.repository.types import AppliedEntry, FlushBatch

pytestmark = [pytest.mark.part("fault-injection"), pytest.mark.anyio]

OLD_HARD_STATE = HardState(2, 13, 2)
NEW_HARD_STATE = HardState(5, 12, SNAPSHOT_INDEX)
OLD_ORDER = build_order(numbered_id(77))
OLD_ENTRIES = (Entry(2, 1, b"a"), Entry(2, 2, b"b"), Entry(2, 3, b"c"))


def step_of(statement: str) -> str:
    """Returns the first two words, so that a statement repeated for every table counts as one
    step."""
    return " ".join(statement.split()[:2])


class KillableConnection:
    """Wraps the log writer's connection. `killer` terminates it before the first step that is
    not in `spared`."""

    def __init__(self, connection: asyncpg.Connection) -> None:
        self._connection = connection
        self.killer: asyncpg.Connection | None = None
        self.spared: list[str] = []
        self.steps: list[str] = []

    async def execute(self, statement: str, *arguments: Any) -> str:
        await self._kill_unless_spared(statement)
        return await self._connection.execute(statement, *arguments)

    async def fetchval(self, statement: str) -> Any:
        await self._kill_unless_spared(statement)
        return await self._connection.fetchval(statement)

    async def _kill_unless_spared(self, statement: str) -> None:
        self.steps.append(step_of(statement))
        if self.killer is not None and self.steps[-1] not in self.spared:
            pid = self._connection.get_server_pid()
            await self.killer.fetchval("SELECT pg_terminate_backend($1, 10000)", pid)


def make_killable(database: Database) -> KillableConnection:
    connection = KillableConnection(database.snapshots.log_writer)
    database.snapshots.log_writer = connection  # pyright: ignore[reportAttributeAccessIssue]
    return connection


async def fill_old_state(database: Database) -> None:
    """Writes the receiver's state before the snapshot: three entries, two applied, and one
    order."""
    await database.log.append([StorageAppend(OLD_ENTRIES, OLD_HARD_STATE, ())])
    applied = tuple(AppliedEntry(i, bytes(32), ()) for i in (1, 2))
    await database.state.flush(FlushBatch((OLD_ORDER,), applied, 2, bytes(32), 1, CONF_STATE))


async def assert_old_state(database: Database) -> None:
    stored = await database.log.load()
    assert await all_rows(database) == [OLD_ORDER]
    assert (stored.hard_state, stored.conf_state) == (OLD_HARD_STATE, CONF_STATE)
    assert (stored.first_index, stored.last_index, stored.applied_index) == (1, 3, 2)
    assert await database.log.fetch(1, 9, 1000) == OLD_ENTRIES
    assert [index for index, _ in await database.state.hashes(9)] == [1, 2]


async def assert_new_state(database: Database) -> None:
    stored = await database.log.load()
    assert await all_rows(database) == list(ONE_OF_EACH)
    assert (stored.hard_state, stored.conf_state) == (NEW_HARD_STATE, CONF)
    assert (stored.first_index, stored.last_index) == (SNAPSHOT_INDEX + 1, SNAPSHOT_INDEX)
    assert stored.applied_index == SNAPSHOT_INDEX
    assert await database.state.hashes(9) == ()


async def test_snapshot_install_keeps_the_old_state_if_any_step_before_the_commit_fails(
    database: Database, joiner: Database, joiner_dsn: str
) -> None:
    await fill(database, ONE_OF_EACH)
    await fill_old_state(joiner)
    meta, pieces = await export(database)
    killer = await asyncpg.connect(joiner_dsn)
    died_before: list[str] = []
    while True:
        await stage(joiner, meta, pieces)
        killable = make_killable(joiner)
        killable.killer, killable.spared = killer, died_before
        try:
            await joiner.snapshots.install(meta, NEW_HARD_STATE)
        except WriteFailed:
            died_before.append(killable.steps[-1])
            await joiner.close()
            joiner = await Database.open(joiner_dsn)
            await assert_old_state(joiner)
        else:
            break

    assert died_before == list(dict.fromkeys(killable.steps))
    assert died_before[0] == "BEGIN"
    assert died_before[-1] == "COMMIT"
    assert len(killable.steps) > 30, "the steps are those of a whole installation"
    await joiner.close()
    joiner = await Database.open(joiner_dsn)
    await assert_new_state(joiner)
    await joiner.close()
    await killer.close()


@pytest.mark.parametrize("has_committed", [False, True])
async def test_server_crash_during_snapshot_install_leaves_either_the_old_or_the_new_state(
    database: Database, tmp_path: Path, stopped_data_dir: Path, has_committed: bool
) -> None:
    await fill(database, ONE_OF_EACH)
    meta, pieces = await export(database)
    shutil.copytree(stopped_data_dir, tmp_path, symlinks=True, dirs_exist_ok=True)
    server = await EmbeddedPostgres.start(tmp_path)
    receiver = await Database.open(server.dsn)
    await receiver.bootstrap(IDENTITY, CONF_STATE, log_begins_after=0)
    await receiver.log.load()
    await fill_old_state(receiver)
    await stage(receiver, meta, pieces)
    if has_committed:
        await receiver.snapshots.install(meta, NEW_HARD_STATE)
    else:
        log_writer = receiver.snapshots.log_writer
        killable = make_killable(receiver)
        execute = killable.execute

        async def execute_or_crash(statement: str, *arguments: Any) -> str:
            if statement == "COMMIT":
                os.kill(server.pid, signal.SIGQUIT)  # An immediate shutdown forces crash recovery.
                async with asyncio.timeout(10):
                    while not log_writer.is_closed():
                        await asyncio.sleep(0)
            return await execute(statement, *arguments)

        killable.execute = execute_or_crash  # pyright: ignore[reportAttributeAccessIssue]
        with pytest.raises(WriteFailed):
            await receiver.snapshots.install(meta, NEW_HARD_STATE)
    if has_committed:
        os.kill(server.pid, signal.SIGQUIT)
    await receiver.close()
    await server.stop()

    server = await EmbeddedPostgres.start(tmp_path)
    receiver = await Database.open(server.dsn)
    await (assert_new_state if has_committed else assert_old_state)(receiver)
    await receiver.close()
    await server.stop()


async def test_log_and_state_stores_refuse_writes_after_a_failed_snapshot_install(
    database: Database, joiner: Database, joiner_dsn: str
) -> None:
    await fill(database, ONE_OF_EACH)
    meta, pieces = await export(database)
    await stage(joiner, meta, pieces)
    killable = make_killable(joiner)
    killable.killer, killable.spared = await asyncpg.connect(joiner_dsn), ["BEGIN", "SET LOCAL"]

    with pytest.raises(WriteFailed):
        await joiner.snapshots.install(meta, NEW_HARD_STATE)

    with pytest.raises(WriteFailed, match="failed before"):
        await joiner.log.append([StorageAppend((), NEW_HARD_STATE, ())])
    with pytest.raises(WriteFailed, match="failed before"):
        await joiner.state.flush(FlushBatch((), (AppliedEntry(1, bytes(32), ()),), 1, bytes(32), 1))
    await killable.killer.close()
