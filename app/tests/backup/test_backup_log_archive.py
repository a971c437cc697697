"""The log is copied without a gap, whoever copies it."""

import asyncio
from pathlib import Path
from typing import cast

import pytest

from bitebyte.backup.creation import create_backup
from bitebyte.backup.errors import BackupError
from bitebyte.backup.formats import SegmentName
from bitebyte.backup.log_archive import LogArchive
from bitebyte.backup.store import BackupStore
from bitebyte.raft.types import ConfState, Entry
from bitebyte.repository.database import Database
from bitebyte.repository.maintenance.backup_source import BackupSource, CommittedEntries
from bitebyte.repository.types import Identity

pytestmark = pytest.mark.anyio

CLUSTER_ID = 7


class Log:
    """That of a member, which forgets what is old."""

    def __init__(self) -> None:
        self.first_index = 1
        self.applied_index = 0

    async def committed_after(self, index: int, bytes_max: int) -> CommittedEntries:
        """As `BackupSource` does."""
        del bytes_max
        kept = range(index + 1, self.applied_index + 1) if index + 1 >= self.first_index else ()
        entries = tuple(Entry(1, one, b"") for one in kept)
        return CommittedEntries(entries, self.first_index, self.applied_index)


@pytest.fixture
async def store(tmp_path: Path) -> BackupStore:
    return await BackupStore.open(str(tmp_path / "store"), "four horses in a barn", may_begin=True)


async def test_what_another_member_has_copied_is_no_gap(store: BackupStore) -> None:
    log = Log()
    first, second = (LogArchive(cast("BackupSource", log), store, CLUSTER_ID) for _ in range(2))
    log.applied_index = 10
    assert (await first.copy()).index == 10
    log.applied_index = 50
    assert (await second.copy()).index == 50
    log.first_index, log.applied_index = 45, 60
    archived = await first.copy()
    assert (archived.index, archived.has_gap) == (60, False)
    assert await store.segments(CLUSTER_ID, 50) == (SegmentName(CLUSTER_ID, 51, 60),)


async def test_a_node_goes_on_while_its_password_is_worked_with(store: BackupStore) -> None:
    """Else it would miss heartbeats, and lose its lead."""
    opening = asyncio.create_task(BackupStore.open(store.place, "four horses in a barn"))
    turns = 0
    while not opening.done():
        await asyncio.sleep(0.001)
        turns += 1
    assert (await opening).place == store.place
    assert turns > 50, "the loop stood still"


async def test_what_nobody_has_copied_in_time_is_one(store: BackupStore) -> None:
    log = Log()
    archive = LogArchive(cast("BackupSource", log), store, CLUSTER_ID)
    log.applied_index = 10
    await archive.copy()
    log.first_index, log.applied_index = 45, 60
    archived = await archive.copy()
    assert (archived.index, archived.has_gap) == (60, True)


async def test_two_members_never_mix_their_backups(store: BackupStore) -> None:
    """Both would have the same name, if they begin in the same second."""
    await store.write("one", b"of the first", is_first=True)
    with pytest.raises(BackupError, match="another member is writing"):
        await store.write("one", b"of the second", is_first=True)
    assert await store.read("one") == b"of the first"


async def test_a_backup_in_the_second_of_another_one_takes_the_next(
    store: BackupStore, postgres_dsn: str
) -> None:
    database = await Database.open(postgres_dsn)
    await database.bootstrap(Identity(CLUSTER_ID, 1, "node-1"), ConfState(voters=(1,)))
    await database.close()
    source = BackupSource(postgres_dsn)
    scheduled = await create_backup(source, store, now_ms=5_000, program_version="1")
    manual = await create_backup(source, store, now_ms=5_400, program_version="1")
    assert sorted(one.name for one in await store.backups()) == [scheduled, manual]
