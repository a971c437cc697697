"""The current version opens the data of every release completely and interprets it the same way."""

import asyncio
import hashlib
import json
import shutil
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any

import asyncpg
import httpx
import pytest

from bitebyte.backup import restoration
from bitebyte.backup.reading import RestoreTarget
from bitebyte.backup.store import BackupStore
from bitebyte.backup.verification import verify_backup
from bitebyte.domain.commands import HANDLERS
from bitebyte.main.restore_cleanup import clean_up_restore
from bitebyte.raft.types import HardState
from bitebyte.repository.database import Database
from bitebyte.repository.postgres.embedded import EmbeddedPostgres
from bitebyte.repository.types import Identity
from bitebyte_e2e.servers.webhook_receiver import receiving
from bitebyte_releases.bursts import place_orders
from bitebyte_releases.corrections import assert_only_corrections
from bitebyte_releases.exchanges import Caller, changed, missing
from bitebyte_releases.programs import RELEASES, release_folders, release_id
from bitebyte_releases.providers import providers
from bitebyte_releases.sample import (
    lacking,
    read_sample,
    read_snapshot,
    read_store,
    rewind,
    sample_folders,
    stored_kinds,
)
from bitebyte_releases.scenario import BAR, PASSWORD, look, sign_in
from bitebyte_releases.store import (
    CLUSTER_ID,
    OWNER_ID,
    clock_at,
    opened,
    restore,
    state_hashes,
)

pytestmark = pytest.mark.anyio


RELEASED_LEVEL = read_sample(release_folders()[-1]).level
SAMPLE_LEVELS = {folder: read_sample(folder).level for folder in sample_folders()}
OLDEST_AND_NEWEST = [release_folders()[0], release_folders()[-1]]


def cases(folders: Iterable[Path], releases_in_ci: list[Path] = OLDEST_AND_NEWEST) -> list[Any]:
    """Leaves all but these releases and the unreleased level to the full tier."""
    return [
        folder
        if folder in releases_in_ci or SAMPLE_LEVELS[folder] > RELEASED_LEVEL
        else pytest.param(folder, marks=pytest.mark.part("other-upgrades"))
        for folder in folders
    ]


FOLDERS = cases(SAMPLE_LEVELS)


@pytest.fixture(scope="module")
def anyio_backend() -> str:
    return "asyncio"


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[EmbeddedPostgres]:
    with asyncio.Runner() as runner:
        started = runner.run(EmbeddedPostgres.start(tmp_path_factory.mktemp("database")))
        yield started
        runner.run(started.stop())


@pytest.fixture(params=FOLDERS, ids=release_id)
def folder(request: pytest.FixtureRequest) -> Path:
    return request.param


@pytest.mark.part("product", cases=["newest"], order=2)
async def test_released_database_opens_with_the_same_state_hashes_and_responses(
    server: EmbeddedPostgres, folder: Path, tmp_path: Path
) -> None:
    sample = read_sample(folder)
    dsn = await restore(server, f"opened_{folder.name}", read_store(folder))
    assert not lacking(sample.known, await stored_kinds(dsn), folder)
    with clock_at(sample.end_ms):
        async with opened(dsn, tmp_path, sealing_keys=sample.sealing_keys) as (member, client):
            hashes = await state_hashes(member)
            answers = await look(client)
            await assert_stories_match_the_ledger(client, dsn, answers[f"olga {BAR}/orders"])
    assert sample.state_hashes.items() <= hashes.items()
    assert_recorded_responses(folder, answers)


async def assert_stories_match_the_ledger(client: httpx.AsyncClient, dsn: str, orders: Any) -> None:
    query = "SELECT coalesce(sum(delta_base), 0) FROM stock_movements WHERE order_id = $1"
    signs = {"poured": -1, "wasted": -1, "returned": 1, "corrected": 1}
    headers = await sign_in(client, "olga")
    assert orders["items"]
    async with asyncpg.create_pool(dsn, min_size=1) as pool:
        for order in orders["items"]:
            story = (await client.get(f"{BAR}/orders/{order['id']}/story", headers=headers)).json()
            changes = (change for moment in story["timeline"] for change in moment["stock"])
            told = sum(signs[change["use"]] * change["quantity"]["base"] for change in changes)
            assert told == await pool.fetchval(query, order["id"])


def assert_recorded_responses(folder: Path, answers: dict[str, Any]) -> None:
    recorded = read_sample(folder).answers
    found = {line for name, told in recorded.items() for line in changed(name, told, answers[name])}
    assert_only_corrections("data", folder.name, found)


@pytest.mark.parametrize("folder", FOLDERS[1:], ids=release_id)
async def test_a_backup_is_verified_and_restored_with_its_archived_log(
    server: EmbeddedPostgres, folder: Path, tmp_path: Path
) -> None:
    """Release 1 had no backups."""
    sample = read_sample(folder)
    shutil.unpack_archive(folder / "backup.tar", tmp_path / "backups")
    store = await BackupStore.open(str(tmp_path / "backups"), PASSWORD)
    name = await restoration.choose_backup(store, None, RestoreTarget())
    await verify_backup(
        store, name, server_dsn=server.dsn, now_ms=sample.end_ms, program_version="test"
    )
    dsn = await restore(server, f"restored_{folder.name}", "")
    new = Identity(CLUSTER_ID + 1, OWNER_ID + 1, "node-1")
    with clock_at(sample.end_ms):
        restored = await restoration.restore(store, name, until=RestoreTarget(), dsn=dsn, new=new)
        await clean_up_restore(dsn)
        async with opened(dsn, tmp_path, sealing_keys=sample.sealing_keys, identity=new) as (
            _,
            client,
        ):
            answers = await look(client)
    assert restored.index > name.index
    assert_recorded_responses(folder, answers)


async def test_retrying_an_order_that_the_rust_path_stored_returns_that_order(
    server: EmbeddedPostgres, tmp_path: Path
) -> None:
    """Release 2 had an optional Rust extension that encoded orders and their rows itself."""
    folder = RELEASES / "2"
    sample, by_rust = read_sample(folder), json.loads((folder / "rust-path.json").read_bytes())
    dsn = await restore(server, "retried", read_store(folder))
    connection = await asyncpg.connect(dsn)
    in_tables = {order_id for (order_id,) in await connection.fetch("SELECT id::text FROM orders")}
    for table in ("raft_log", "applied_entry"):
        assert await connection.fetchval(f"SELECT max(run_length) FROM {table}") > 1, table
    await connection.close()
    orders = sample.burst_orders
    retried_rows = {order["id"] for order in orders.values()} & set(by_rust["copied_order_ids"])
    assert retried_rows & in_tables, "some rows are as Rust encoded them"
    assert retried_rows - in_tables, "some orders are only in the log"
    (product_id,) = {order["lines"][0]["product_id"] for order in orders.values()}
    with clock_at(sample.end_ms):
        async with opened(dsn, tmp_path, sealing_keys=sample.sealing_keys) as (_, client):
            assert not changed(
                "retry", orders, await place_orders(client, product_id, list(orders))
            )


@pytest.mark.part("product", cases=["newest"], order=2)
@pytest.mark.parametrize("folder", cases(SAMPLE_LEVELS, release_folders()), ids=release_id)
async def test_replaying_a_released_log_gives_the_recorded_state_hashes(
    server: EmbeddedPostgres, folder: Path, tmp_path: Path
) -> None:
    """During a rolling upgrade, members of both versions apply the same log. Each release's log
    takes the rules of another level, so CI replays them all."""
    sample = read_sample(folder)
    dsn = await restore(server, f"replayed_{folder.name}", read_store(folder))
    commands = await rewind(dsn)
    with clock_at(sample.end_ms):
        async with opened(dsn, tmp_path, sealing_keys=sample.sealing_keys) as (member, _):
            hashes = await state_hashes(member)
    differing = {index for index, value in sample.state_hashes.items() if hashes[index] != value}
    first = min(differing, default=0)
    assert not first, f"{commands.get(first)}, entry {first}, makes another state than it made"


async def test_snapshot_of_a_released_version_is_installed(
    server: EmbeddedPostgres, folder: Path
) -> None:
    """The leader that sends a snapshot may still run the release."""
    snapshot = read_snapshot(folder)
    database = await Database.open(await restore(server, f"taken_{folder.name}", ""))
    await database.bootstrap(Identity(CLUSTER_ID, OWNER_ID, "node-1"), snapshot.meta.conf_state)
    await database.log.load()
    staged = await database.snapshots.stage(snapshot.meta)
    for piece in snapshot.pieces:
        await staged.write(piece)
    await staged.finish(hashlib.sha256(b"".join(snapshot.pieces)).digest())
    meta = snapshot.meta
    await database.snapshots.install(meta, HardState(meta.term, 0, meta.index))
    kinds = {row.KIND async for row in database.state.all_rows()}
    await database.close()
    assert kinds >= read_sample(folder).known.written_entities


@pytest.mark.parametrize("folder", cases(release_folders()), ids=release_id)
async def test_recorded_requests_of_a_released_client_still_work(
    server: EmbeddedPostgres, folder: Path, tmp_path: Path
) -> None:
    """Each request must get the recorded status and a response with every recorded field."""
    sample = read_sample(folder)
    dsn = await restore(server, f"played_{folder.name}", "")
    found = set[str]()
    with (
        clock_at(sample.begin_ms) as clock,
        receiving(unanswered=0) as receiver,
        providers() as providers_url,
    ):
        async with opened(dsn, tmp_path, is_new=True, ntfy_server=providers_url) as (_, client):
            caller = Caller(client, clock.pass_time)
            caller.know("receiver", receiver.url)
            caller.know("providers", providers_url)
            for exchange in sample.exchanges:
                answer = await caller.ask_again(exchange)
                name = f"{exchange.method} {exchange.path}"
                assert answer.status_code == exchange.status, f"{name}: {answer.text}"
                found |= missing(name, exchange.answer, caller.answers[-1])
    told = {event["type"]: event for event in receiver.events}
    for kind, body in sample.webhooks.items():
        found |= missing(f"webhook {kind}", body, told.get(kind))
    assert_only_corrections("client", folder.name, found)


def test_commands_unknown_to_a_release_require_a_higher_level(
    folder: Path,
) -> None:
    """A handler without a `level` counts as part of the first release."""
    sample = read_sample(folder)
    too_early = [
        handling.command.__name__
        for handling in HANDLERS.values()
        if str(handling.command.__struct_config__.tag) not in sample.known.commands
        and handling.level <= sample.level
    ]
    assert not too_early, f"these need a `level` above {sample.level}: {too_early}"
