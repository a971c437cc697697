"""The store and its password are enough to restore a bar whose secrets are encrypted."""

import asyncio
import contextlib
import os
import shutil
import subprocess
import sys
import time
from collections.abc import AsyncGenerator
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from unittest.mock import AsyncMock

import pyotp
import pytest
import uvloop
from api_scene import PASSWORD, Http, open_bar, set_up_table, sign_in, sign_up, sit_down
from backed_up_bar import PASSWORD as BACKUP_PASSWORD
from member_waiting import until
from node_processes import CLUSTER_ID, ServedNode, joining, serving
from structlog.testing import capture_logs

from bitebyte.backup.key_archive import archive_keys, read_archived_keys
from bitebyte.backup.ownership import claim_store
from bitebyte.backup.store import BackupStore
from bitebyte.cli.home_names import local_name
from bitebyte.config import load_node_config
from bitebyte.home.certificates import files_of
from bitebyte.home.folder import database_dir, read_identity
from bitebyte.main import restore_cleanup
from bitebyte.main.bootstrap_from_backup import begin_with_backup
from bitebyte.repository.database import Database
from bitebyte.repository.errors import RepositoryError
from bitebyte.repository.maintenance.backup_source import BackupSource
from bitebyte.repository.maintenance.restoring import is_restore_unfinished
from bitebyte.repository.postgres.embedded import EmbeddedPostgres
from bitebyte.service.kernel.encryption_keys import SealingKey, SealingKeys, format_keys, parse_keys
from bitebyte_e2e.manual.runbook_shell import command_from_page
from bitebyte_e2e.manual.walkthrough import REPOSITORY
from bitebyte_e2e.waiting import DEADLINE_S

GENERATED, ROTATED, NEW = (SealingKey(letter * 32) for letter in (b"g", b"r", b"n"))
RECOVER = "bitebyte sealing recover-keys sealing-keys --store s3://bucket/night-owl"


@dataclass(frozen=True)
class LostBar:
    store: Path
    password_file: Path
    email: str
    codes: pyotp.TOTP
    slug: str
    table: Any

    async def assert_works_on(self, node: ServedNode) -> None:
        await node.until_ready()
        await sign_in(Http(node.http), self.email, code=self.codes.at(int(time.time()) + 30))
        await sit_down(Http(node.http), self.slug, self.table)

    async def open_store(self) -> BackupStore:
        return await BackupStore.open_with_file(str(self.store), self.password_file)

    def run(self, folder: Path, *arguments: str) -> str:
        """Runs a backup command in a process of its own, and returns its standard error."""
        store = ("--store", str(self.store), "--password-file", str(self.password_file))
        command = [sys.executable, "-m", "bitebyte", *arguments, *store]
        done = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
        assert done.returncode == 0, done.stderr
        return done.stderr


def key_file(path: Path, key: SealingKey) -> Path:
    path.write_bytes(format_keys(SealingKeys((key,), key)))
    return path


@contextlib.asynccontextmanager
async def bootstrapped(folder: Path, dsn: str, **settings: Any) -> AsyncGenerator[ServedNode]:
    """Starts a node and bootstraps it as the operator does."""
    async with serving(**joining(folder, "owl-0", dsn, insecure_cookie=True, **settings)) as node:
        member_id = (await node.identity())["id"]
        async with asyncio.timeout(DEADLINE_S):
            while (await node.order(CLUSTER_ID, member_id)).status_code == 503:
                pass
        await node.until_ready()
        yield node


async def _run_and_lose_a_bar(folder: Path) -> LostBar:
    """Backs up a bar, then deletes its key files. The full backup needs the generated key, and
    the archived log needs a key that was added later."""
    store, password_file, own = folder / "store", folder / "password", folder / "own"
    password_file.write_text(BACKUP_PASSWORD)
    opened = await BackupStore.open(str(store), BACKUP_PASSWORD, may_begin=True)
    server = await EmbeddedPostgres.start(folder / "lost")
    settings = {
        "generated_keys_file": key_file(folder / "generated", GENERATED),
        "sealing_keys_file": own,
        "backup_store": str(store),
        "backup_password_file": password_file,
        "site_origin": ["http://eule.local:8080"],
        "link_origin": "http://eule.local:8080",
    }
    try:
        async with bootstrapped(folder, server.dsn, **settings) as node:
            owner = await sign_up(Http(node.http), "merchant")
            bar = await open_bar(owner)
            offer = await owner.post("/me/second-factor", {"current_password": PASSWORD})
            codes = pyotp.TOTP(offer["secret"])
            await owner.post("/me/second-factor/activation", {"code": codes.now()}, status=200)
            await until(lambda: any(store.glob("*/backups/*/verified")), "the first backup")
            (folder / "generated").unlink()
            with capture_logs() as lines:
                key_file(own, ROTATED)
                await until(lambda: any(one.get("resealed") for one in lines), "the rotation")
            table = await set_up_table(owner, bar.slug)
            response = await node.answer("GET", "/generated-keys")
            assert parse_keys(response.json()["content"].encode()).opening == (GENERATED,)
            index = int((await node.identity())["commit_index"])
            await until(
                lambda: any(int(one.name[-16:]) >= index for one in store.glob("*/log/0*")),
                "the log to be archived",
            )
    finally:
        await server.stop()
    own.unlink()
    assert {*(await read_archived_keys(opened)).opening} == {GENERATED, ROTATED}
    return LostBar(store, password_file, owner.account["email"], codes, bar.slug, table)


@pytest.fixture(scope="module")
def lost(tmp_path_factory: pytest.TempPathFactory) -> LostBar:
    return uvloop.run(_run_and_lose_a_bar(tmp_path_factory.mktemp("lost")))


def restore_settings(lost: LostBar, folder: Path) -> dict[str, Any]:
    shutil.copy(lost.password_file, folder)
    return {
        "restore_store": str(lost.store),
        "restore_secret_dir": folder,
        "restore_backup": "newest",
    }


async def test_an_interrupted_restore_resumes_reencrypts_and_may_use_its_parents_store(
    lost: LostBar, postgres_dsn: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    settings = restore_settings(lost, tmp_path) | {
        "generated_keys_file": key_file(tmp_path / "k", NEW)
    }
    options = joining(tmp_path, "owl-0", postgres_dsn, insecure_cookie=True, **settings)
    database = await Database.open(postgres_dsn)
    await database.join(CLUSTER_ID, "owl-0")
    await database.close()
    with monkeypatch.context() as patch:
        patch.setattr(restore_cleanup, "_rekey", AsyncMock(side_effect=InterruptedError))
        with pytest.raises(InterruptedError):
            await begin_with_backup(load_node_config(**options), postgres_dsn)

    async with serving(**options) as node:
        await lost.assert_works_on(node)
    assert not await is_restore_unfinished(postgres_dsn), "a restart would discard new orders"
    await claim_store(BackupSource(postgres_dsn), await lost.open_store())
    database = await Database.open(postgres_dsn)
    try:
        for kind in ("second_factor", "floor_plan"):
            assert f"sealed:{NEW.id}:" in repr(await database.queries.rows_of_kind(kind, None, 1))
    finally:
        await database.close()


async def test_restore_fails_while_the_configured_key_file_is_missing(
    lost: LostBar, postgres_dsn: str, tmp_path: Path
) -> None:
    settings = restore_settings(lost, tmp_path) | {"sealing_keys_file": tmp_path / "absent"}
    config = load_node_config(**joining(tmp_path, "owl-0", postgres_dsn, **settings))
    database = await Database.open(postgres_dsn)
    await database.join(CLUSTER_ID, "owl-0")
    await database.close()
    with pytest.raises(RepositoryError, match="absent is unusable"):
        await begin_with_backup(config, postgres_dsn)


async def test_home_restore_decrypts_secrets_and_warns_that_they_are_unencrypted(
    lost: LostBar, tmp_path: Path
) -> None:
    home = tmp_path / "home"
    said = lost.run(tmp_path, "backup", "restore", "--data", str(home), "--no-backups")
    assert "now stored unencrypted" in said
    assert "keeps its name eule.local" in said
    assert local_name(files_of(home).ca.read_bytes(), None) == "eule.local"
    identity = read_identity(home)
    assert identity is not None
    options = joining(tmp_path, identity.name, "", cluster_id=identity.cluster_id)
    options |= {"database_dsn_file": None, "data_dir": database_dir(home), "insecure_cookie": True}
    async with serving(**options) as node:
        await lost.assert_works_on(node)


async def test_a_standalone_node_recovers_its_keys_from_the_store(
    lost: LostBar, postgres_dsn: str, tmp_path: Path
) -> None:
    options = joining(tmp_path, "owl-0", postgres_dsn, insecure_cookie=True)
    database = ("--database-dsn-file", str(options["database_dsn_file"]), "--name", "owl-0")
    assert "recover-keys" in lost.run(tmp_path, "backup", "restore", *database)
    opened = await Database.open(postgres_dsn)
    identity = await opened.identity()
    await opened.close()
    assert identity is not None
    options |= {"cluster_id": identity.cluster_id, "sealing_keys_file": tmp_path / "sealing-keys"}
    async with serving(**options) as node:
        await node.until_ready()
        body = {"code": lost.table["code"], "display_name": "Ada"}
        path = f"/bars/{lost.slug}/tables/{lost.table['id']}/guests"
        await Http(node.http).post(path, body, status=503)
        with capture_logs() as lines:
            command = command_from_page(
                REPOSITORY / "docs" / "operating" / "encryption.md", RECOVER
            )
            await asyncio.to_thread(lost.run, tmp_path, *command.split()[1:-2])
            await until(lambda: any(one.get("resealed") for one in lines), "the new key")
        await lost.assert_works_on(node)


async def test_a_manual_backup_includes_the_keys_of_both_files(
    postgres_dsn: str, tmp_path: Path
) -> None:
    store, dsn_file = str(tmp_path / "store"), tmp_path / "dsn"
    async with bootstrapped(tmp_path, postgres_dsn):
        dsn_file.write_text(postgres_dsn)
        variables = {
            "BITEBYTE_BACKUP_PASSWORD": BACKUP_PASSWORD,
            "BITEBYTE_SEALING_KEYS_FILE": str(key_file(tmp_path / "own", NEW)),
            "BITEBYTE_GENERATED_KEYS_FILE": str(key_file(tmp_path / "generated", GENERATED)),
        }
        process = await asyncio.create_subprocess_exec(
            *(sys.executable, "-m", "bitebyte", "backup", "create", "--no-verify"),
            *("--store", store, "--database-dsn-file", dsn_file),
            env=os.environ | variables,
        )
        assert await process.wait() == 0
    archived = await read_archived_keys(await BackupStore.open(store, BACKUP_PASSWORD))
    assert {*archived.opening} == {NEW, GENERATED}


async def test_the_first_key_format_stays_readable_and_a_damaged_key_is_rewritten(
    tmp_path: Path,
) -> None:
    shutil.copytree(Path(__file__).with_name("format-1-keys"), tmp_path, dirs_exist_ok=True)
    store = await BackupStore.open(str(tmp_path), BACKUP_PASSWORD)
    keys = SealingKeys((GENERATED,))
    assert await read_archived_keys(store) == keys
    (tmp_path / "keys" / GENERATED.id).write_bytes(b"damaged")
    assert await read_archived_keys(store) == SealingKeys()
    await archive_keys(store, keys)
    assert await read_archived_keys(store) == keys
