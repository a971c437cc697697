"""A bar comes back as it was at a moment, from a backup and the log that followed it."""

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
    Evening,
    now_ms,
    order_ids,
    play,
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
from bitebyte.backup.restoration import choose_backup, restore
from bitebyte.backup.store import BackupStore
from bitebyte.backup.verification import verify_backup
from bitebyte.repository.database import Database
from bitebyte.repository.errors import ForeignDatabase, RepositoryError
from bitebyte.repository.maintenance.restoring import install_snapshot
from bitebyte.service.kernel.encryption_keys import SealingKey, SealingKeys, format_keys
from bitebyte_e2e.waiting import DEADLINE_S

pytestmark = pytest.mark.anyio


@pytest.fixture(scope="module")
def evening(tmp_path_factory: pytest.TempPathFactory) -> Evening:
    async def whole() -> Evening:
        async with receiving() as receiver:
            return await play(tmp_path_factory.mktemp("evening"), receiver)

    return uvloop.run(whole())


@pytest.fixture(scope="module")
def cipher(evening: Evening) -> Cipher:
    """Unlocked once: that takes a second, on purpose."""
    header = msgspec.json.decode((evening.store / HEADER_PATH).read_bytes(), type=StoreHeader)
    return Cipher.unlock(header.key, PASSWORD)


@pytest.fixture
def store(evening: Evening, cipher: Cipher, tmp_path: Path) -> BackupStore:
    """A copy that may be damaged."""
    copy = tmp_path / "copy"
    shutil.copytree(evening.store, copy)
    return BackupStore(LocalStore(copy), str(copy), cipher)


def _object(store: BackupStore, pattern: str) -> Path:
    [path] = Path(store.place).glob(f"*/{pattern}")
    return path


def _rename_backup(store: BackupStore, name: BackupName) -> None:
    folder = Path(store.place, name.path)
    folder.rename(folder.with_name(folder.name.replace("-", "-9")))


async def _sign_in(door: httpx.AsyncClient) -> str:
    person = {"email": "olga@example.org", "password": OWNERS_PASSWORD}
    answer = await door.post("/session", json=person)
    assert answer.status_code in (200, 201), answer.text
    return answer.json()["token"]


async def test_everything_that_was_archived_comes_back_and_is_told_nobody_twice(
    tmp_path: Path,
) -> None:
    """Sealed secrets come back sealed, and work as soon as their key is there."""
    file, key = tmp_path / "sealing-keys", SealingKey(b"a" * 32)
    keys = format_keys(SealingKeys((key,), key))
    file.write_bytes(keys)
    async with receiving() as receiver:
        evening = await play(tmp_path, receiver, sealing_keys_file=file)
        told = len(receiver.received)
        file.unlink()
        restoring = restored_bar(evening, tmp_path / "new", RestoreTarget(), sealing_keys_file=file)
        async with restoring as (restored, door):
            assert restored.index == evening.log_index
            old = {"Authorization": f"Bearer {evening.token}"}
            assert (await door.get("/me", headers=old)).status_code == 401, "signed in again"
            token = await _sign_in(door)
            everything = {evening.before_backup, evening.after_backup, evening.last}
            assert await order_ids(door, token) == everything
            await _refuses_what_needs_a_key(door, token)
            file.write_bytes(keys)
            await _is_told_only_what_is_new(receiver, told, door, token)
            assert receiver.is_signed(told, evening.webhook_secret)


async def _is_told_only_what_is_new(
    receiver: Receiver, told: int, door: httpx.AsyncClient, token: str
) -> None:
    headers = {"Authorization": f"Bearer {token}", "Idempotency-Key": "last"}
    [product] = (await door.get("/bars/owl/products", headers=headers)).json()["items"]
    body = {"lines": [{"product_id": product["id"], "quantity": 1}]}
    again = await door.post("/bars/owl/orders", json=body, headers=headers)
    assert again.headers["Idempotent-Replayed"] == "true", "no order is doubled by a restored bar"
    headers["Idempotency-Key"] = "new"
    placed = await door.post("/bars/owl/orders", json=body, headers=headers)
    assert placed.status_code == 201
    await receiver.until_count(told + 1)
    assert receiver.events[told]["data"]["order_id"] == placed.json()["id"]


async def _refuses_what_needs_a_key(door: httpx.AsyncClient, token: str) -> None:
    headers = {"Authorization": f"Bearer {token}"}
    [webhook] = (await door.get("/bars/owl/webhooks", headers=headers)).json()["items"]
    refused = await door.post(f"/bars/owl/webhooks/{webhook['id']}/test", headers=headers)
    assert (refused.status_code, refused.json()["code"]) == (503, "sealing_key_missing")


async def test_backups_of_the_first_format_are_restored_for_ever(tmp_path: Path) -> None:
    """Written when that format was; never to be written anew."""
    sample = Path(__file__).with_name("format-1")
    store = await BackupStore.open(str(sample / "store"), PASSWORD)
    told = msgspec.json.decode((sample / "evening.json").read_bytes())
    name = await choose_backup(store, None, RestoreTarget())
    evening = Evening(sample / "store", "", name, *told["orders"][:2], 0, *told["orders"][2:], 0)
    async with restored_bar(evening, tmp_path, RestoreTarget()) as (restored, door):
        assert restored.index == told["index"]
        assert await order_ids(door, await _sign_in(door)) == set(told["orders"])


async def test_what_happened_after_the_moment_never_happened(
    evening: Evening, tmp_path: Path
) -> None:
    moment = RestoreTarget(time_ms=evening.noted_at_ms)
    async with restored_bar(evening, tmp_path, moment) as (restored, door):
        assert evening.backup.index < restored.index < evening.log_index
        token = await _sign_in(door)
        assert await order_ids(door, token) == {evening.before_backup, evening.after_backup}


async def test_a_backup_counts_when_it_was_restored_and_compared(
    evening: Evening, store: BackupStore, postgres_dsn: str
) -> None:
    [found] = await store.backups()
    assert (found.is_whole, found.is_verified) == (True, False)
    verified = await verify_backup(
        store, evening.backup, server_dsn=postgres_dsn, now_ms=now_ms(), program_version=VERSION
    )
    assert verified.log_index == evening.log_index
    [found] = await store.backups()
    assert found.is_verified


def _cut(path: Path) -> None:
    path.write_bytes(path.read_bytes()[:-40])


def _flip(path: Path) -> None:
    content = bytearray(path.read_bytes())
    content[len(content) // 2] ^= 1
    path.write_bytes(content)


@pytest.mark.parametrize(
    ("what", "damage"),
    [
        (what, damage)
        for what in ("backups/*/00001", "backups/*/manifest", "log/*")
        for damage in (_cut, _flip, Path.unlink)
    ],
)
async def test_what_is_damaged_is_refused_before_the_database_is_touched(
    store: BackupStore,
    evening: Evening,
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


async def test_a_backup_goes_into_an_empty_database_only(
    store: BackupStore, evening: Evening, postgres_dsn: str
) -> None:
    await restore(store, evening.backup, until=RestoreTarget(), dsn=postgres_dsn, new=NEW)
    with pytest.raises(ForeignDatabase, match=f"that of node-1 of cluster {NEW.cluster_id}"):
        await restore(store, evening.backup, until=RestoreTarget(), dsn=postgres_dsn, new=NEW)


async def test_what_a_newer_program_wrote_is_left_to_it(
    store: BackupStore, evening: Evening, postgres_dsn: str
) -> None:
    path = evening.backup.manifest_path
    manifest = (await store.read(path)).replace(b'"format_version": 1', b'"format_version": 2', 1)
    await store.write(path, manifest)
    with pytest.raises(BackupTooNew, match="use the version of BiteByte that wrote it"):
        await restore(store, evening.backup, until=RestoreTarget(), dsn=postgres_dsn, new=NEW)


async def test_one_backup_under_the_name_of_another_is_no_backup(
    store: BackupStore, evening: Evening, postgres_dsn: str
) -> None:
    """Whoever can write there, but does not know the password, can only move things."""
    _rename_backup(store, evening.backup)
    name = await choose_backup(store, None, RestoreTarget())
    with pytest.raises(BackupDamaged, match="belongs to another backup"):
        await restore(store, name, until=RestoreTarget(), dsn=postgres_dsn, new=NEW)


async def test_an_account_that_may_not_create_databases_is_told_so(
    store: BackupStore, evening: Evening, postgres_dsn: str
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


async def test_a_moment_that_nobody_kept_is_named_with_what_there_is(
    store: BackupStore, evening: Evening, postgres_dsn: str
) -> None:
    with pytest.raises(BackupNotFound, match=f"backup that old. The oldest is {evening.backup.id}"):
        await choose_backup(store, None, RestoreTarget(time_ms=1))
    beyond = RestoreTarget(index=evening.log_index + 1)
    with pytest.raises(BackupNotFound, match=f"up to entry {evening.log_index}, not"):
        await restore(store, evening.backup, until=beyond, dsn=postgres_dsn, new=NEW)


async def test_two_members_may_have_copied_the_same_entries(
    store: BackupStore, evening: Evening, postgres_dsn: str
) -> None:
    [whole] = await store.segments(evening.backup.cluster_id)
    entries = decode_segment(await store.read(whole.path), whole)
    await store.delete([whole.path])
    for part in (entries[:-2], entries[3:]):
        name = SegmentName(whole.cluster_id, part[0].index, part[-1].index)
        await store.write(name.path, encode_segment(name.cluster_id, part))
    restored = await restore(
        store, evening.backup, until=RestoreTarget(), dsn=postgres_dsn, new=NEW
    )
    assert restored.index == evening.log_index


async def test_without_the_password_nothing_is_read(evening: Evening) -> None:
    with pytest.raises(WrongPassword):
        await BackupStore.open(str(evening.store), "four horses in a boat")
    readable = b"".join(path.read_bytes() for path in evening.store.rglob("*") if path.is_file())
    assert b"olga" not in readable


async def test_a_place_without_backups_is_never_begun_by_reading(tmp_path: Path) -> None:
    """It may be the folder of a disk that is not connected."""
    with pytest.raises(BackupNotFound, match="that the disk is connected"):
        await BackupStore.open(str(tmp_path), PASSWORD)
    with pytest.raises(BackupNotFound, match="there is no folder"):
        await BackupStore.open(str(tmp_path / "disk"), PASSWORD)
    with pytest.raises(BackupError, match="at least 12 characters"):
        await BackupStore.open(str(tmp_path), "short", may_begin=True)
    assert not os.listdir(tmp_path)


async def test_a_cluster_can_begin_with_a_backup_by_itself(
    evening: Evening, postgres_dsn: str, tmp_path: Path
) -> None:
    """As on Kubernetes: the operator orders a waiting member to found, and knows no backups."""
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
        async with asyncio.timeout(
            DEADLINE_S
        ):  # as the operator, it asks again while the restore goes on
            while (founded := await node.order(CLUSTER_ID, waiting["id"])).status_code == 503:
                pass
        assert founded.json()["state"] == "voter"
        assert (await node.identity())["name"] == "night-owl-0", "not its name who made the backup"
        await node.until_ready()
        async with httpx.AsyncClient(base_url=f"{node.http.base_url}/api/v1") as door:
            assert evening.last in await order_ids(door, await _sign_in(door))


async def _interrupt_a_restore(evening: Evening, dsn: str) -> None:
    """The process was killed when the rows were there, and the log was not."""
    store = await BackupStore.open(str(evening.store), PASSWORD)
    manifest = await read_manifest(store, evening.backup)
    database = await Database.open(dsn)
    try:
        await install_snapshot(database, stored_snapshot(store, evening.backup, manifest))
    finally:
        await database.close()
