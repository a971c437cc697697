"""Point-in-time recovery from a backup and the archived log that follows it."""

import asyncio
import os
import shutil
from collections.abc import Callable
from pathlib import Path

import asyncpg
import httpx
import msgspec
import pytest
import uvloop
from backed_up_bar import (
    NEW,
    PASSWORD,
    VERSION,
    BackedUpBar,
    now_ms,
    order_ids,
    record_backup,
    restored_bar,
)
from node_client import PASSWORD as OWNERS_PASSWORD
from node_processes import CLUSTER_ID, joining, serving
from obstore.store import LocalStore
from webhook_receiver import Receiver, receiving

from bitebyte.backup.cipher import Cipher
from bitebyte.backup.errors import (
    BackupDamaged,
    BackupError,
    BackupNotFound,
    BackupTooNew,
    WrongPassword,
)
from bitebyte.backup.formats import (
    HEADER_PATH,
    BackupName,
    SegmentName,
    StoreHeader,
    decode_segment,
    encode_segment,
)
from bitebyte.backup.reading import RestoreTarget, read_manifest, stored_snapshot
from bitebyte.backup.restoration import choose_backups, restore
from bitebyte.backup.store import BackupStore
from bitebyte.backup.verification import verify_backup
from bitebyte.domain.apply import apply
from bitebyte.domain.commands import AnyCommand
from bitebyte.domain.kernel.results import Applied
from bitebyte.domain.kernel.view import View
from bitebyte.node.apply import applier
from bitebyte.repository.database import Database
from bitebyte.repository.errors import ForeignDatabase, RepositoryError
from bitebyte.repository.maintenance.restoring import install_snapshot
from bitebyte.service.kernel.encryption_keys import SealingKey, SealingKeys, format_keys
from bitebyte_e2e.waiting import DEADLINE_S


@pytest.fixture(scope="module")
def evening(tmp_path_factory: pytest.TempPathFactory) -> BackedUpBar:
    async def record() -> BackedUpBar:
        async with receiving() as receiver:
            return await record_backup(tmp_path_factory.mktemp("evening"), receiver)

    return uvloop.run(record())


@pytest.fixture(scope="module")
def cipher(evening: BackedUpBar) -> Cipher:
    """Unlocks the store's key once per module, because key derivation is deliberately slow."""
    header = msgspec.json.decode((evening.store / HEADER_PATH).read_bytes(), type=StoreHeader)
    return Cipher.unlock(header.key, PASSWORD)


@pytest.fixture
def store(evening: BackedUpBar, cipher: Cipher, tmp_path: Path) -> BackupStore:
    """A copy of the backup store that a test may damage."""
    copy = tmp_path / "copy"
    shutil.copytree(evening.store, copy)
    return BackupStore(LocalStore(copy), str(copy), cipher)


def _object(store: BackupStore, pattern: str) -> Path:
    [path] = Path(store.place).glob(f"*/{pattern}")
    return path


def _rename_backup(store: BackupStore, name: BackupName) -> None:
    folder = Path(store.place, name.path)
    folder.rename(folder.with_name(folder.name.replace("-", "-9")))


async def _sign_in(api: httpx.AsyncClient) -> str:
    person = {"email": "olga@example.org", "password": OWNERS_PASSWORD}
    answer = await api.post("/session", json=person)
    assert answer.status_code in (200, 201), answer.text
    return answer.json()["token"]


async def test_restore_recovers_all_archived_orders_and_resends_no_webhook(tmp_path: Path) -> None:
    """Encrypted secrets stay encrypted, and work as soon as their key file is back."""
    file, key = tmp_path / "sealing-keys", SealingKey(b"a" * 32)
    keys = format_keys(SealingKeys((key,), key))
    file.write_bytes(keys)
    async with receiving() as receiver:
        evening = await record_backup(tmp_path, receiver, sealing_keys_file=file)
        told = len(receiver.received)
        file.unlink()
        restoring = restored_bar(evening, tmp_path / "new", RestoreTarget(), sealing_keys_file=file)
        async with restoring as (restored, api):
            assert restored.index == evening.log_index
            old = {"Authorization": f"Bearer {evening.token}"}
            assert (await api.get("/me", headers=old)).status_code == 401, "signed in again"
            token = await _sign_in(api)
            everything = {evening.before_backup, evening.after_backup, evening.last}
            assert await order_ids(api, token) == everything
            await _assert_webhook_test_fails_without_key(api, token)
            file.write_bytes(keys)
            await _assert_only_new_orders_send_webhooks(receiver, told, api, token)
            assert receiver.is_signed(told, evening.webhook_secret)


async def _assert_only_new_orders_send_webhooks(
    receiver: Receiver, told: int, api: httpx.AsyncClient, token: str
) -> None:
    headers = {"Authorization": f"Bearer {token}", "Idempotency-Key": "last"}
    [product] = (await api.get("/bars/owl/products", headers=headers)).json()["items"]
    body = {"lines": [{"product_id": product["id"], "quantity": 1}]}
    again = await api.post("/bars/owl/orders", json=body, headers=headers)
    assert again.headers["Idempotent-Replayed"] == "true", "a retry duplicated the order"
    headers["Idempotency-Key"] = "new"
    placed = await api.post("/bars/owl/orders", json=body, headers=headers)
    assert placed.status_code == 201
    [webhook] = (await api.get("/bars/owl/webhooks", headers=headers)).json()["items"]
    test = f"/bars/owl/webhooks/{webhook['id']}/test"
    async with asyncio.timeout(DEADLINE_S):  # The node reads its key file at intervals.
        while "sealing_key_missing" in (held := await api.post(test, headers=headers)).text:
            await asyncio.sleep(0.2)
    assert "restored from a backup" in held.text
    assert len(receiver.received) == told, "an unconfirmed copy sent a webhook"
    assert (await api.post("/me/restore/confirmation", headers=headers)).status_code == 204
    await receiver.until_count(told + 1)
    assert receiver.events[told]["data"]["order_id"] == placed.json()["id"]


async def _assert_webhook_test_fails_without_key(api: httpx.AsyncClient, token: str) -> None:
    headers = {"Authorization": f"Bearer {token}"}
    [webhook] = (await api.get("/bars/owl/webhooks", headers=headers)).json()["items"]
    refused = await api.post(f"/bars/owl/webhooks/{webhook['id']}/test", headers=headers)
    assert (refused.status_code, refused.json()["code"]) == (503, "sealing_key_missing")


async def test_backup_in_format_1_can_still_be_restored(tmp_path: Path) -> None:
    """The sample was recorded when format 1 was current. Never regenerate it."""
    sample = Path(__file__).with_name("format-1")
    store = await BackupStore.open(str(sample / "store"), PASSWORD)
    told = msgspec.json.decode((sample / "evening.json").read_bytes())
    name, *_ = await choose_backups(store, None, RestoreTarget())
    evening = BackedUpBar(
        sample / "store", "", name, *told["orders"][:2], 0, *told["orders"][2:], 0
    )
    async with restored_bar(evening, tmp_path, RestoreTarget()) as (restored, api):
        assert restored.index == told["index"]
        assert await order_ids(api, await _sign_in(api)) == set(told["orders"])


async def test_point_in_time_restore_omits_orders_after_the_target(
    evening: BackedUpBar, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A later entry that halts the member may be the very reason for the restore."""

    def apply_or_halt(view: View, command: AnyCommand, index: int, **options: bool) -> Applied:
        if command.id == evening.last:
            raise ZeroDivisionError("planted")
        return apply(view, command, index, **options)

    monkeypatch.setattr(applier, "apply", apply_or_halt)
    moment = RestoreTarget(time_ms=evening.noted_at_ms)
    async with restored_bar(evening, tmp_path, moment) as (restored, api):
        assert evening.backup.index < restored.index < evening.log_index
        token = await _sign_in(api)
        assert await order_ids(api, token) == {evening.before_backup, evening.after_backup}
        shown = await api.get("/me/restore", headers={"Authorization": f"Bearer {token}"})
        assert shown.json()["is_archive_incomplete"]


async def test_verification_marks_the_backup_as_verified(
    evening: BackedUpBar, store: BackupStore, postgres_dsn: str
) -> None:
    [found] = await store.backups()
    assert (found.is_whole, found.is_verified) == (True, False)
    verified = await verify_backup(
        store, evening.backup, server_dsn=postgres_dsn, now_ms=now_ms(), program_version=VERSION
    )
    assert verified.log_index == evening.log_index
    [found] = await store.backups()
    assert found.is_verified


def _truncate(path: Path) -> None:
    path.write_bytes(path.read_bytes()[:-40])


def _flip_bit(path: Path) -> None:
    content = bytearray(path.read_bytes())
    content[len(content) // 2] ^= 1
    path.write_bytes(content)


@pytest.mark.parametrize(
    ("what", "damage"),
    [
        (what, damage)
        for what in ("backups/*/00001", "backups/*/manifest", "log/*")
        for damage in (_truncate, _flip_bit, Path.unlink)
    ],
)
async def test_restore_rejects_a_damaged_backup_before_writing_to_the_database(
    store: BackupStore,
    evening: BackedUpBar,
    postgres_dsn: str,
    what: str,
    damage: Callable[[Path], None],
) -> None:
    path = _object(store, what)
    damage(path)
    is_gap = (what, damage) == ("log/*", Path.unlink)
    with pytest.raises(BackupDamaged, match="missing from the archived" if is_gap else path.name):
        await restore(store, evening.backup, until=RestoreTarget(), dsn=postgres_dsn, new=NEW)
    database = await Database.open(postgres_dsn)
    try:
        assert await database.identity() is None
        assert await database.is_empty()
    finally:
        await database.close()


async def test_restore_refuses_a_database_that_is_not_empty(
    store: BackupStore, evening: BackedUpBar, postgres_dsn: str
) -> None:
    await restore(store, evening.backup, until=RestoreTarget(), dsn=postgres_dsn, new=NEW)
    with pytest.raises(ForeignDatabase, match=f"that of node-1 of cluster {NEW.cluster_id}"):
        await restore(store, evening.backup, until=RestoreTarget(), dsn=postgres_dsn, new=NEW)


async def test_restore_refuses_a_backup_in_a_newer_format(
    store: BackupStore, evening: BackedUpBar, postgres_dsn: str
) -> None:
    path = evening.backup.manifest_path
    manifest = (await store.read(path)).replace(b'"format_version": 1', b'"format_version": 2', 1)
    await store.write(path, manifest)
    with pytest.raises(BackupTooNew, match="use the version of BiteByte that wrote it"):
        await restore(store, evening.backup, until=RestoreTarget(), dsn=postgres_dsn, new=NEW)


async def test_restore_rejects_a_renamed_backup(
    store: BackupStore, evening: BackedUpBar, postgres_dsn: str
) -> None:
    """An attacker with write access but no password can still move objects."""
    _rename_backup(store, evening.backup)
    name, *_ = await choose_backups(store, None, RestoreTarget())
    with pytest.raises(BackupDamaged, match="belongs to another backup"):
        await restore(store, name, until=RestoreTarget(), dsn=postgres_dsn, new=NEW)


async def test_verification_without_the_createdb_privilege_explains_how_to_grant_it(
    store: BackupStore, evening: BackedUpBar, postgres_dsn: str
) -> None:
    connection = await asyncpg.connect(postgres_dsn)
    await connection.execute("CREATE ROLE modest LOGIN")
    try:
        dsn = postgres_dsn.replace("://bitebyte@", "://modest@")
        with pytest.raises(RepositoryError, match="ALTER ROLE … CREATEDB"):
            await verify_backup(
                store, evening.backup, server_dsn=dsn, now_ms=now_ms(), program_version=VERSION
            )
    finally:
        await connection.execute("DROP ROLE modest")
        await connection.close()


async def test_restore_target_outside_the_archive_reports_the_available_range(
    store: BackupStore, evening: BackedUpBar, postgres_dsn: str
) -> None:
    with pytest.raises(BackupNotFound, match=f"backup that old. The oldest is {evening.backup.id}"):
        await choose_backups(store, None, RestoreTarget(time_ms=1))
    beyond = RestoreTarget(index=evening.log_index + 1)
    with pytest.raises(BackupNotFound, match=f"up to entry {evening.log_index}, not"):
        await restore(store, evening.backup, until=beyond, dsn=postgres_dsn, new=NEW)


async def test_restore_accepts_overlapping_log_segments(
    store: BackupStore, evening: BackedUpBar, postgres_dsn: str
) -> None:
    [record] = await store.segments(evening.backup.cluster_id)
    entries = decode_segment(await store.read(record.path), record)
    await store.delete([record.path])
    for part in (entries[:-2], entries[3:]):
        name = SegmentName(record.cluster_id, part[0].index, part[-1].index)
        await store.write(name.path, encode_segment(name.cluster_id, part))
    restored = await restore(
        store, evening.backup, until=RestoreTarget(), dsn=postgres_dsn, new=NEW
    )
    assert restored.index == evening.log_index


async def test_store_is_unreadable_without_the_password(evening: BackedUpBar) -> None:
    with pytest.raises(WrongPassword):
        await BackupStore.open(str(evening.store), "four horses in a boat")
    readable = b"".join(path.read_bytes() for path in evening.store.rglob("*") if path.is_file())
    assert b"olga" not in readable


async def test_failed_open_does_not_initialize_an_empty_store(tmp_path: Path) -> None:
    """An empty folder may be the mount point of a disconnected disk."""
    with pytest.raises(BackupNotFound, match="that the disk is connected"):
        await BackupStore.open(str(tmp_path), PASSWORD)
    with pytest.raises(BackupNotFound, match="there is no folder"):
        await BackupStore.open(str(tmp_path / "disk"), PASSWORD)
    with pytest.raises(BackupError, match="at least 12 characters"):
        await BackupStore.open(str(tmp_path), "short", may_begin=True)
    assert not os.listdir(tmp_path)


async def test_node_restores_a_backup_at_bootstrap_even_after_an_interrupted_attempt(
    evening: BackedUpBar, postgres_dsn: str, tmp_path: Path
) -> None:
    """On Kubernetes, the operator only requests the bootstrap. The node does the restore."""
    (tmp_path / "password").write_text(f"{PASSWORD}\n")
    options = joining(
        tmp_path,
        "night-owl-0",
        postgres_dsn,
        backup_store=str(evening.store),
        backup_password_file=tmp_path / "password",
        restore_backup="newest",
        insecure_cookie=True,
    )
    await _interrupt_a_restore(evening, postgres_dsn)
    async with serving(**options) as node:
        waiting = await node.identity()
        async with asyncio.timeout(DEADLINE_S):  # Like the operator, retry while the restore runs.
            while (founded := await node.order(CLUSTER_ID, waiting["id"])).status_code == 503:
                pass
        assert founded.json()["state"] == "voter"
        assert (await node.identity())["name"] == "night-owl-0", "it must keep its own name"
        await node.until_ready()
        async with httpx.AsyncClient(base_url=f"{node.http.base_url}/api/v1") as api:
            assert evening.last in await order_ids(api, await _sign_in(api))


async def _interrupt_a_restore(evening: BackedUpBar, dsn: str) -> None:
    """Simulates a restore that was killed after loading the rows but before replaying the log."""
    store = await BackupStore.open(str(evening.store), PASSWORD)
    manifest = await read_manifest(store, evening.backup)
    database = await Database.open(dsn)
    try:
        await install_snapshot(database, stored_snapshot(store, evening.backup, manifest))
    finally:
        await database.close()
