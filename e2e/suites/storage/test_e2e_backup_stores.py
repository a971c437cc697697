"""Backups work on an exFAT stick and on S3 servers, with or without conditional PUT."""

import asyncio
import os
import shutil
from collections.abc import Iterator
from pathlib import Path
from typing import Literal

import pytest

from bitebyte.backup.creation import create_backup
from bitebyte.backup.errors import BackupNameTaken
from bitebyte.backup.formats import BackupName
from bitebyte.backup.log_archive import LogArchive
from bitebyte.backup.reading import RestoreTarget
from bitebyte.backup.restoration import choose_backups, restore
from bitebyte.backup.retention import apply_retention
from bitebyte.backup.store import BackupStore
from bitebyte.backup.verification import verify_backup
from bitebyte.main.restore_cleanup import clean_up_restore
from bitebyte.repository.maintenance.backup_source import BackupSource
from bitebyte.repository.maintenance.scratch import scratch_database
from bitebyte.repository.postgres.embedded import EmbeddedPostgres
from bitebyte.repository.types import Identity
from bitebyte_e2e.manual.walkthrough import REPOSITORY
from bitebyte_e2e.servers.backup_stores import BUCKET, exfat_stick, s3_variables, seaweed_s3
from bitebyte_e2e.servers.fake_s3 import running_fake_s3

PASSWORD = "four horses in a barn"
BAR = Identity(cluster_id=815, member_id=1, name="node-1")


@pytest.fixture(autouse=True)
def no_cloud_account(monkeypatch: pytest.MonkeyPatch) -> None:
    for name in list(os.environ):
        if name.startswith("AWS_"):
            monkeypatch.delenv(name)


@pytest.fixture
def folder(tmp_path: Path) -> Iterator[Path]:
    """A database folder that is deleted after the test, because it is large."""
    yield tmp_path / "database"
    shutil.rmtree(tmp_path / "database", ignore_errors=True)


async def _begin_together(place: str) -> BackupStore:
    """Initializes an empty store from two members at once. They must agree on one key, and only
    one may create a given object."""
    opening = (BackupStore.open(place, PASSWORD, may_begin=True) for _ in range(2))
    stores = await asyncio.gather(*opening)
    writing = (store.write("race", b"%d" % n, is_first=True) for n, store in enumerate(stores))
    outcomes = await asyncio.gather(*writing, return_exceptions=True)
    [winner] = (n for n, one in enumerate(outcomes) if not isinstance(one, BackupNameTaken))
    assert [await store.read("race") for store in stores] == [b"%d" % winner] * 2
    return stores[0]


async def _back_up_and_restore(place: str, folder: Path) -> tuple[BackupName, int]:
    """Restores the released sample, then backs it up, changes it and restores it again."""
    store = await _begin_together(place)
    sample = await BackupStore.open(str(REPOSITORY / "app/tests/backup/format-1/store"), PASSWORD)
    server = await EmbeddedPostgres.start(folder)
    try:
        dsn, source = server.dsn, BackupSource(server.dsn)
        old, *_ = await choose_backups(sample, None, RestoreTarget())
        await restore(sample, old, until=RestoreTarget(), dsn=dsn, new=BAR)
        unverified = await create_backup(source, store, now_ms=0, program_version="test")
        name = await create_backup(source, store, now_ms=0, program_version="test")
        await verify_backup(store, name, server_dsn=dsn, now_ms=0, program_version="test")
        await clean_up_restore(dsn)
        archived = await LogArchive(source, store, BAR.cluster_id).archive_skipping_gaps()
        await apply_retention(store, now_s=100, kept_s=10)
        assert [one.name for one in await store.backups()] == [name] != [unverified]
        async with scratch_database(dsn) as empty:
            new = Identity(816, 2, "node-1")
            restored = await restore(store, name, until=RestoreTarget(), dsn=empty, new=new)
    finally:
        await server.stop()
    assert name.index < restored.index == archived.index
    return name, archived.index


def test_backup_and_restore_work_on_an_exfat_stick(tmp_path: Path, folder: Path) -> None:
    with exfat_stick(tmp_path) as stick:
        (stick / "file").touch()
        with pytest.raises(PermissionError):
            (stick / "link").hardlink_to(stick / "file")
        name, index = asyncio.run(_back_up_and_restore(str(stick / "bar"), folder))

    async def read_again(place: str) -> None:
        store = await BackupStore.open(place, PASSWORD)
        assert (await choose_backups(store, None, RestoreTarget()))[0] == name
        assert (await store.segments(BAR.cluster_id))[-1].last_index == index

    with exfat_stick(tmp_path) as stick:
        asyncio.run(read_again(str(stick / "bar")))


def test_backup_and_restore_work_on_a_real_s3_server(
    tmp_path: Path, folder: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    with seaweed_s3(tmp_path) as variables:
        for name, value in variables.items():
            monkeypatch.setenv(name, value)
        asyncio.run(_back_up_and_restore(f"s3://{BUCKET}/bar", folder))


@pytest.mark.parametrize("conditions", ["ignored", "rejected"])
def test_members_agree_on_one_key_without_conditional_put(
    conditions: Literal["ignored", "rejected"], monkeypatch: pytest.MonkeyPatch
) -> None:
    with running_fake_s3() as storage:
        storage.conditions = conditions
        for name, value in s3_variables(storage.url, storage.access_key, "unchecked").items():
            monkeypatch.setenv(name, value)
        asyncio.run(_begin_together("s3://bucket/bar"))
