"""A missing or damaged log segment is reported with the lost period. Earlier data is restorable."""

import asyncio
import json
import shutil
import subprocess
import sys
from collections.abc import Callable
from datetime import datetime
from functools import partial
from pathlib import Path
from typing import Any

import pytest
import uvloop
from backed_up_bar import NEW, PASSWORD, VERSION, BackedUpBar, now_ms, record_backup
from node_processes import joining
from obstore.store import LocalStore
from webhook_receiver import receiving

from bitebyte.backup.cipher import Cipher
from bitebyte.backup.creation import create_backup
from bitebyte.backup.errors import BackupDamaged, LogGap
from bitebyte.backup.formats import (
    HEADER_PATH,
    BackupName,
    SegmentName,
    decode_segment,
    encode_segment,
    lineage_id,
)
from bitebyte.backup.inspection import read_health
from bitebyte.backup.reading import RestoreTarget
from bitebyte.backup.restoration import Restored, choose_backups, first_intact, restore
from bitebyte.backup.store import BackupStore
from bitebyte.backup.verification import verify_backup
from bitebyte.config import load_node_config
from bitebyte.main.bootstrap_from_backup import begin_with_backup
from bitebyte.main.later_access import read_later_access
from bitebyte.repository.database import Database
from bitebyte.repository.errors import RepositoryError
from bitebyte.repository.maintenance.backup_source import BackupSource


@pytest.fixture(scope="module")
def evening(tmp_path_factory: pytest.TempPathFactory) -> BackedUpBar:
    """A backup whose archived log has one segment per entry."""

    async def record() -> BackedUpBar:
        async with receiving() as receiver:
            played = await record_backup(tmp_path_factory.mktemp("evening"), receiver)
        store = await BackupStore.open(str(played.store), PASSWORD)
        [all_of_it] = await store.segments(played.backup.cluster_id)
        for entry in decode_segment(await store.read(all_of_it.path), all_of_it):
            name = SegmentName(all_of_it.cluster_id, entry.index, entry.index)
            await store.write(name.path, encode_segment(name.cluster_id, (entry,)))
        await store.delete([all_of_it.path])
        return played

    return uvloop.run(record())


@pytest.fixture(scope="module")
def cipher(evening: BackedUpBar) -> Cipher:
    return Cipher.unlock(json.loads((evening.store / HEADER_PATH).read_text())["key"], PASSWORD)


@pytest.fixture
def store(evening: BackedUpBar, cipher: Cipher, tmp_path: Path) -> BackupStore:
    copy = shutil.copytree(evening.store, tmp_path / "copy")
    (tmp_path / "password").write_text(PASSWORD)
    return BackupStore(LocalStore(copy), str(copy), cipher)


def _segment(store: BackupStore, evening: BackedUpBar, index: int) -> Path:
    return Path(store.place, SegmentName(evening.backup.cluster_id, index, index).path)


def _flip_bit(path: Path) -> None:
    content = bytearray(path.read_bytes())
    content[-1] ^= 1
    path.write_bytes(content)


async def _restore(store: BackupStore, dsn: str, *, allow_partial: bool = False) -> Restored:
    names = await choose_backups(store, None, RestoreTarget())
    restore_one = partial(
        restore,
        store,
        until=RestoreTarget(),
        dsn=dsn,
        new=NEW,
        allow_partial=allow_partial,
        is_named=False,
        read_later=read_later_access,
    )
    return await first_intact(names, restore_one)


@pytest.mark.parametrize("damage", [Path.unlink, _flip_bit])
@pytest.mark.parametrize("which", ["first", "last"])
async def test_restore_with_a_bad_segment_fails_unless_a_partial_restore_is_allowed(
    store: BackupStore,
    evening: BackedUpBar,
    postgres_dsn: str,
    which: str,
    damage: Callable[[Path], None],
) -> None:
    index = evening.backup.index + 1 if which == "first" else evening.log_index
    damage(_segment(store, evening, index))
    with pytest.raises(LogGap, match=r"Changes from .* to .* cannot be replayed"):
        await _restore(store, postgres_dsn)
    restored = await _restore(store, postgres_dsn, allow_partial=True)
    assert restored.index == index - 1
    assert restored.lost is not None
    assert restored.lost.from_ms == restored.time_ms < restored.lost.to_ms
    assert restored.lost.to_ms > evening.noted_at_ms


async def test_restore_ignores_damage_after_its_target(
    store: BackupStore, evening: BackedUpBar, postgres_dsn: str
) -> None:
    _flip_bit(_segment(store, evening, evening.log_index))
    until = RestoreTarget(index=evening.log_index - 1)
    restored = await restore(store, evening.backup, until=until, dsn=postgres_dsn, new=NEW)
    assert (restored.index, restored.lost) == (until.index, None)


async def test_restore_uses_an_intact_copy_of_a_damaged_segment(
    store: BackupStore, evening: BackedUpBar, postgres_dsn: str
) -> None:
    first, second, *_ = await store.segments(evening.backup.cluster_id, evening.backup.index)
    entries = [decode_segment(await store.read(one.path), one)[0] for one in (first, second)]
    both = SegmentName(first.cluster_id, first.first_index, second.last_index)
    await store.write(both.path, encode_segment(both.cluster_id, tuple(entries)))
    _flip_bit(Path(store.place, first.path))
    assert (await _restore(store, postgres_dsn)).index == evening.log_index


async def test_restore_falls_back_to_an_older_backup_and_the_log_if_the_newest_is_damaged(
    store: BackupStore, evening: BackedUpBar, postgres_dsn: str
) -> None:
    older = evening.backup
    newer = BackupName(older.made_at_s + 1, older.index, older.cluster_id)
    shutil.copytree(Path(store.place, older.path), Path(store.place, newer.path))
    _flip_bit(Path(store.place, newer.part_path(0)))
    restored = await _restore(store, postgres_dsn)
    assert (restored.backup, restored.index, restored.lost) == (older, evening.log_index, None)
    assert newer.id in restored.skipped[0]


async def test_fallback_to_an_older_backup_reports_a_gap_if_the_log_ends_too_early(
    store: BackupStore, evening: BackedUpBar, postgres_dsn: str
) -> None:
    newer = BackupName(now_ms() // 1000 + 1, evening.log_index + 5, evening.backup.cluster_id)
    await store.write(newer.manifest_path, b"rubbish")
    with pytest.raises(LogGap, match=f"{newer.id}.*missing from the archived log"):
        await _restore(store, postgres_dsn)


async def test_a_failed_verification_is_kept_in_the_store_until_one_succeeds(
    store: BackupStore, evening: BackedUpBar, postgres_dsn: str
) -> None:
    name = evening.backup

    async def verify() -> None:
        await verify_backup(store, name, server_dsn=postgres_dsn, now_ms=1, program_version=VERSION)

    async def health() -> tuple[BackupName | None, BackupName | None]:
        found = await read_health(store, name.cluster_id, now_s=name.made_at_s)
        return found.newest, found.damaged

    await verify()
    _flip_bit(Path(store.place, name.part_path(0)))
    with pytest.raises(BackupDamaged):
        await verify()
    assert await health() == (None, name)
    _flip_bit(Path(store.place, name.part_path(0)))
    await verify()
    assert await health() == (name, None)


async def test_list_verify_and_restore_fail_on_a_gap_and_report_the_lost_period(
    store: BackupStore, evening: BackedUpBar, tmp_path: Path
) -> None:
    async def run(*words: str) -> tuple[int, dict[str, Any]]:
        program = Path(sys.executable).with_name("bitebyte")
        options = (f"--store={store.place}", "--password-file=password", "--data=bar", "--json")
        command = [program, "backup", *words, *options]
        done = await asyncio.to_thread(subprocess.run, command, cwd=tmp_path, capture_output=True)
        return done.returncode, json.loads(done.stdout)

    _segment(store, evening, evening.backup.index + 1).unlink()
    status, listed = await run("list")
    [gap] = listed["lineages"][0]["gaps"]
    assert status == 1
    from_ms, to_ms = (datetime.fromisoformat(gap[end]).timestamp() * 1000 for end in ("from", "to"))
    assert from_ms < evening.noted_at_ms < to_ms
    for command in ("verify", "restore"):
        status, told = await run(command)
        assert (status, told["code"], told["lost"]) == (1, "BackupDamaged", gap)
    status, told = await run("restore", "--allow-partial")
    assert (status, told["index"], told["lost"]) == (0, evening.backup.index, gap)


async def test_restore_at_bootstrap_requires_choosing_a_lineage_and_allowing_a_gap(
    store: BackupStore, evening: BackedUpBar, postgres_dsn: str, tmp_path: Path
) -> None:
    """Clusters on Kubernetes are restored this way."""
    rival = BackupName(now_ms() // 1000, 99, cluster_id=evening.backup.cluster_id + 1)
    await store.write(rival.manifest_path, b"")
    _segment(store, evening, evening.log_index).unlink()
    database = await Database.open(postgres_dsn)
    waiting = await database.join(NEW.cluster_id, NEW.name)
    await database.close()

    async def begin(**choices: object) -> None:
        options = joining(tmp_path, NEW.name, postgres_dsn, restore_backup="newest", **choices)
        place = {"restore_store": store.place, "restore_secret_dir": tmp_path}
        await begin_with_backup(load_node_config(**options, **place), postgres_dsn)

    lineage = lineage_id(evening.backup.cluster_id)
    with pytest.raises(
        RepositoryError, match=rf"(?s){lineage}.*spec\.bootstrap\.recovery\.lineage"
    ):
        await begin()
    with pytest.raises(RepositoryError, match=r"Changes from .*\.recovery\.allowPartial"):
        await begin(restore_lineage=lineage)
    await begin(restore_lineage=lineage, restore_allow_partial=True)

    await create_backup(BackupSource(postgres_dsn), store, now_ms=now_ms(), program_version=VERSION)
    origin = json.loads(await store.read(f"{lineage_id(waiting.cluster_id)}/origin"))
    assert origin["parent_id"] == evening.backup.cluster_id
    assert origin["index"] == evening.log_index - 1
