"""Recoveries and restores end with the newest data, on a real database and store."""

import asyncio
import shutil
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import asyncpg
import pytest
from backed_up_bar import PASSWORD, VERSION, BackedUpBar, now_ms
from member_waiting import until
from node_processes import joining, serving
from test_backup_restoration import cipher, evening, store

from bitebyte.backup.catch_up import catch_up
from bitebyte.backup.copies import Copy
from bitebyte.backup.creation import create_backup
from bitebyte.backup.formats import lineage_id
from bitebyte.backup.reading import ArchivedLog, RestoreTarget, read_manifest, stored_snapshot
from bitebyte.backup.store import BackupStore
from bitebyte.backup.store_survey import STALE_S, PolledSurvey
from bitebyte.cli.recovery_offer import GivenStore, accept_offer, make_offer
from bitebyte.config import load_node_config
from bitebyte.main import bootstrap_from_survivor
from bitebyte.main.bootstrap_from_backup import LEFTOVER_WARNING, begin_with_backup
from bitebyte.main.restore_plan import plan_restore
from bitebyte.raft.messages import StorageAppend
from bitebyte.raft.types import ConfState, Entry, EntryKind
from bitebyte.repository.database import Database
from bitebyte.repository.errors import RecoveryRefused
from bitebyte.repository.maintenance.backup_source import BackupSource
from bitebyte.repository.maintenance.recovery import inspect
from bitebyte.repository.maintenance.restore_report import RestoreReport, read_restore_report
from bitebyte.repository.maintenance.restoring import install_snapshot
from bitebyte.repository.types import Identity

__all__ = ["cipher", "evening", "store"]


@pytest.fixture
def password_file(tmp_path: Path) -> Path:
    (tmp_path / "password").write_text(PASSWORD)
    return tmp_path / "password"


async def make_survivor(dsn: str, evening: BackedUpBar, *, uncommitted: int = 0) -> None:
    """Creates member 7, which was cut off before the first order."""
    database = await Database.open(dsn)
    await database.bootstrap(
        Identity(evening.backup.cluster_id, 7, "node-7"), ConfState(voters=(7, 8, 9))
    )
    await database.log.load()
    tail = tuple(
        Entry(index=2 + n, term=1, kind=EntryKind.NORMAL, data=b"") for n in range(uncommitted)
    )
    await database.log.append([StorageAppend(tail, None, ())])
    await database.close()


async def query(dsn: str, sql: str) -> set[str]:
    connection = await asyncpg.connect(dsn)
    try:
        return {str(row[0]) for row in await connection.fetch(sql)}
    finally:
        await connection.close()


async def test_survivor_catches_up_at_start_and_waits_for_a_store_that_was_promised(
    evening: BackedUpBar,
    store: BackupStore,
    postgres_dsn: str,
    password_file: Path,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(bootstrap_from_survivor, "LISTEN_S", 0.1)
    await make_survivor(postgres_dsn, evening)
    options = joining(
        password_file.parent,
        "node-7",
        postgres_dsn,
        cluster_id=777,
        recover_from=f"{evening.backup.cluster_id}:7+{evening.log_index}",
        backup_password_file=password_file,
    )
    unplugged = load_node_config(**options, backup_store=f"{store.place}-unplugged")
    with pytest.raises(RecoveryRefused, match=r"Is the disk connected.*to accept the loss"):
        await bootstrap_from_survivor.leave_lost_cluster(unplugged, postgres_dsn, None)
    async with serving(**options, backup_store=store.place) as node:
        await node.until_ready()
        assert (await node.answer("GET", "/archives")).json() == {"copies": None}
    orders = {evening.before_backup, evening.after_backup, evening.last}
    assert await query(postgres_dsn, "SELECT id FROM orders") == orders


@pytest.mark.parametrize("has_full_backup", [True, False])
async def test_archive_replaces_the_longer_log_of_a_deposed_leader(
    evening: BackedUpBar,
    store: BackupStore,
    postgres_dsn: str,
    password_file: Path,
    has_full_backup: bool,
) -> None:
    await make_survivor(postgres_dsn, evening, uncommitted=100)
    if not has_full_backup:
        await store.delete_backup(evening.backup)
    given = GivenStore(store.place, password_file)
    offer = await make_offer(await inspect(postgres_dsn), given)
    assert [one.last_index for one in offer.copies] == [101, evening.log_index]
    assert offer.newest.place == store.place
    await accept_offer(postgres_dsn, offer.confirmation, given)
    after = await inspect(postgres_dsn)
    assert after.last_index == after.commit_index == evening.log_index


async def test_survivor_that_is_ahead_keeps_the_entries_after_the_archive(
    evening: BackedUpBar, store: BackupStore, postgres_dsn: str
) -> None:
    database, backup = await Database.open(postgres_dsn), evening.backup
    await install_snapshot(
        database, stored_snapshot(store, backup, await read_manifest(store, backup))
    )
    with ArchivedLog(store, backup.index) as log:
        await log.fetch(backup.cluster_id, RestoreTarget())
        [entries] = log.batches()
    later = Entry(
        index=evening.log_index + 1, term=entries[-1].term, kind=EntryKind.NORMAL, data=b""
    )
    await database.log.append([StorageAppend((*entries, later), None, ())])

    async def opened() -> BackupStore:
        return store

    await catch_up(database, backup.cluster_id, opened, promised_index=evening.log_index)
    assert (await database.log.load()).last_index == later.index
    await database.close()


async def test_gap_in_the_archive_needs_a_second_confirmation(
    evening: BackedUpBar, store: BackupStore, postgres_dsn: str, password_file: Path
) -> None:
    await make_survivor(postgres_dsn, evening)
    await store.delete([one.path for one in await store.segments(evening.backup.cluster_id)])
    given = GivenStore(store.place, password_file)
    offer = await make_offer(await inspect(postgres_dsn), given)
    with pytest.raises(RecoveryRefused, match="missing from the archived log") as refusal:
        await accept_offer(postgres_dsn, offer.confirmation, given)
    await accept_offer(postgres_dsn, str(refusal.value).split("--confirm ")[1], given)
    assert (await inspect(postgres_dsn)).last_index == evening.backup.index


async def test_unreadable_store_is_unknown_and_does_not_prevent_the_recovery(
    evening: BackedUpBar, postgres_dsn: str, password_file: Path
) -> None:
    await make_survivor(postgres_dsn, evening)
    given = GivenStore(str(password_file.with_name("unplugged")), password_file)
    offer = await make_offer(await inspect(postgres_dsn), given)
    assert f"There may be newer data in archive {given.place} (unknown: " in str(offer)
    new = await accept_offer(postgres_dsn, offer.confirmation, given)
    assert (await inspect(postgres_dsn)).conf_state.voters == (new.member_id,)


@pytest.mark.parametrize("case", ["same store", "own store", "release 6", "first read fails"])
async def test_leftover_restore_settings_restore_the_newest_data(
    evening: BackedUpBar,
    store: BackupStore,
    postgres_dsn: str,
    joiner_dsn: str,
    password_file: Path,
    case: str,
) -> None:
    folder, own = password_file.parent, store
    settings: dict[str, Any] = {
        "restore_backup": "newest",
        "restore_until": datetime.fromtimestamp(evening.noted_at_ms / 1000, UTC),
        "backup_password_file": password_file,
    }
    if case == "own store":
        own = await BackupStore.open(str(folder / "own"), PASSWORD, may_begin=True)
        settings |= {"restore_store": store.place, "restore_secret_dir": folder}
    settings["backup_store"] = own.place

    async def restore(dsn: str, cluster_id: int) -> RestoreReport:
        database = await Database.open(dsn)
        await database.join(cluster_id, "node-1")
        await database.close()
        await begin_with_backup(load_node_config(**joining(folder, "node-1", dsn, **settings)), dsn)
        report = await read_restore_report(dsn)
        assert report is not None
        return report

    first = await restore(postgres_dsn, 21)
    assert (first.store, first.backup) == (store.place, evening.backup.id)
    assert first.warning.startswith(f"Newer data is left behind in archive {store.place}")
    if case == "release 6":
        await query(postgres_dsn, "UPDATE recovery_history SET restore_request = NULL")
    newest = await create_backup(
        BackupSource(postgres_dsn), own, now_ms=now_ms(), program_version=VERSION
    )

    deliberate = settings | {"restore_backup": evening.backup.id, "restore_until": None}
    plan = await plan_restore(load_node_config(**joining(folder, "node-1", "", **deliberate)))
    assert plan.backups == (evening.backup,)

    if case == "own store":
        await asyncio.to_thread(shutil.rmtree, store.place)
    if case == "first read fails":
        settings |= {"restore_store": store.place, "restore_secret_dir": folder}
        settings["backup_password_file"] = folder / "outdated"
        (folder / "outdated").write_text(f"not {PASSWORD}")
    second = await restore(joiner_dsn, 22)
    assert (second.store, second.lineage, second.backup) == (own.place, lineage_id(21), newest.id)
    assert second.last_index == newest.index > first.last_index
    assert second.warning.startswith(LEFTOVER_WARNING)


async def test_survey_from_an_earlier_outage_is_not_reported() -> None:
    now_s = 0

    async def read() -> tuple[Copy, ...]:
        return (Copy(kind="archive", place=str(now_s)),)

    survey = PolledSurvey(read, lambda: now_s)
    for now_s in (0, STALE_S):
        assert survey.poll() is None
        await until(lambda: survey.poll() is not None, "the survey")
        assert survey.poll() == (Copy(kind="archive", place=str(now_s)),)
    await survey.close()
