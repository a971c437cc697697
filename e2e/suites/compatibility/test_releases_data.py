"""The current version opens the sample of every stored format whole."""

import asyncio
import hashlib
import json
import re
import shutil
from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from typing import Any
from uuid import uuid4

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
from bitebyte.service.menu.unfinished_lines_upgrade import UnfinishedLinesUpgrade
from bitebyte_e2e.nodes.released_program import RELEASES
from bitebyte_e2e.servers.webhook_receiver import receiving
from bitebyte_releases.bursts import place_orders
from bitebyte_releases.corrections import assert_only_corrections
from bitebyte_releases.exchanges import Caller, changed, missing
from bitebyte_releases.facts import facts_in
from bitebyte_releases.json_records import read_record
from bitebyte_releases.providers import providers
from bitebyte_releases.sample import (
    lacking,
    previous_responses,
    previous_sample,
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


SAMPLES = sample_folders()
OLDEST, NEWEST = SAMPLES[0], previous_sample()
FOLDERS = [
    pytest.param(folder, marks=pytest.mark.part("other-upgrades"))
    if folder in SAMPLES[1 : SAMPLES.index(NEWEST)]
    else folder
    for folder in SAMPLES
]
"""CI opens the oldest sample, the previous release's and the unreleased level's."""
Pages = dict[str, Any]


def sample_id(folder: Path) -> str:
    """The tiers select samples by these ids, so a new release does not change them."""
    return {OLDEST: "oldest", NEWEST: "newest"}.get(folder, folder.name)


@pytest.fixture(scope="module")
def anyio_backend() -> str:
    return "asyncio"


@pytest.fixture(autouse=True)
def as_stored(monkeypatch: pytest.MonkeyPatch) -> None:
    """Holds back the leader's task that adds the ingredients of older unfinished lines, because
    their ids differ from run to run. `open_database` runs it once it has read the pages."""
    monkeypatch.setattr(UnfinishedLinesUpgrade, "run", lambda _: asyncio.Event().wait())


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[EmbeddedPostgres]:
    with asyncio.Runner() as runner:
        started = runner.run(EmbeddedPostgres.start(tmp_path_factory.mktemp("database")))
        yield started
        runner.run(started.stop())


@pytest.fixture(scope="module")
def database_pages() -> dict[Path, Pages]:
    """The pages of each opened database, which its snapshot and backup must show too."""
    return {}


async def open_database(server: EmbeddedPostgres, folder: Path, tmp_path: Path) -> Pages:
    """Opens the sample's database, checks it against the sample, and returns its pages."""
    sample = read_sample(folder)
    dsn = await restore(server, f"opened_{uuid4().hex}", read_store(folder))
    assert not lacking(sample.known, await stored_kinds(dsn), folder)
    await assert_migrations_keep_every_row(dsn)
    with clock_at(sample.end_ms):
        async with opened(dsn, tmp_path, sealing_keys=sample.sealing_keys) as (member, client):
            hashes = await state_hashes(member)
            pages = await look(client)
            await assert_stories_match_the_ledger(client, dsn, pages[f"olga {BAR}/orders"])
            await UnfinishedLinesUpgrade(member.app.services.bars.backend).look()
            upgraded = await look(client)
    assert sample.state_hashes.items() <= hashes.items()
    assert sample.facts[f"olga {BAR}/orders"]
    assert not changed("facts", sample.facts, facts_in(pages))
    for difference in changed("facts", sample.facts, facts_in(upgraded)):
        assert re.search(r"/ingredients\S* \d+ is new: \('\w+', 0, 0, None\)", difference)
    return pages


@pytest.mark.part("product", cases=["newest"], order=2)
@pytest.mark.parametrize("folder", FOLDERS, ids=sample_id)
async def test_database_opens_with_its_rows_state_hashes_and_facts(
    server: EmbeddedPostgres, folder: Path, database_pages: dict[Path, Pages], tmp_path: Path
) -> None:
    database_pages[folder] = pages = await open_database(server, folder, tmp_path)
    if folder == NEWEST:
        found = set[str]()
        for name, page in previous_responses().pages.items():
            found |= changed(name, page, pages[name]) if name in pages else {f"{name} is gone"}
        assert_only_corrections("data", found)


async def assert_migrations_keep_every_row(dsn: str) -> None:
    """Migrates the database. It may gain tables, columns and rows, but no value may change."""
    async with asyncpg.create_pool(dsn, min_size=1) as pool:
        tables = await pool.fetch(
            "SELECT table_name, string_agg(quote_ident(column_name), ', ')"
            " FROM information_schema.columns WHERE table_schema = 'public' GROUP BY table_name"
        )

        async def rows() -> Counter[tuple[str, str]]:
            found = Counter[tuple[str, str]]()
            for table, columns in tables:
                texts = await pool.fetch(f"SELECT ROW({columns})::text FROM {table}")
                found.update((table, text) for (text,) in texts)
            return found

        before = await rows()
        await (await Database.open(dsn)).close()
        lost = before - await rows()
    assert before
    assert not lost, f"migrations lose or change rows of {sorted({table for table, _ in lost})}"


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


@pytest.mark.parametrize("folder", FOLDERS[1:], ids=sample_id)
async def test_a_backup_is_verified_and_restored_with_its_archived_log(
    server: EmbeddedPostgres, folder: Path, database_pages: dict[Path, Pages], tmp_path: Path
) -> None:
    """Release 1 had no backups."""
    sample = read_sample(folder)
    shutil.unpack_archive(folder / "backup.tar", tmp_path / "backups")
    store = await BackupStore.open(str(tmp_path / "backups"), PASSWORD)
    name, *_ = await restoration.choose_backups(store, None, RestoreTarget())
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
            pages = await look(client)
    assert restored.index > name.index
    for name_and_path in ("olga /api/v1/me", "ada /api/v1/me"):
        assert pages[name_and_path]["is_sending_held"], "an older backup is held too"
        pages[name_and_path]["is_sending_held"] = False
    assert pages == (database_pages.get(folder) or await open_database(server, folder, tmp_path))


async def test_retrying_an_order_that_the_rust_path_stored_returns_that_order(
    server: EmbeddedPostgres, tmp_path: Path
) -> None:
    """Release 2 had an optional Rust extension that encoded orders and their rows itself."""
    folder = RELEASES / "level-6"
    sample, by_rust = read_sample(folder), json.loads(read_record(folder, "rust-orders"))
    dsn = await restore(server, "retried", read_store(folder))
    connection = await asyncpg.connect(dsn)
    in_tables = {order_id for (order_id,) in await connection.fetch("SELECT id::text FROM orders")}
    for table in ("raft_log", "applied_entry"):
        assert await connection.fetchval(f"SELECT max(run_length) FROM {table}") > 1, table
    await connection.close()
    orders = by_rust["orders_by_key"]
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
@pytest.mark.parametrize("folder", SAMPLES, ids=sample_id)
async def test_replaying_a_released_log_gives_the_recorded_state_hashes(
    server: EmbeddedPostgres, folder: Path, tmp_path: Path
) -> None:
    """Each log takes the rules of another level, so CI replays them all."""
    sample = read_sample(folder)
    dsn = await restore(server, f"replayed_{folder.name}", read_store(folder))
    commands = await rewind(dsn)
    with clock_at(sample.end_ms):
        async with opened(dsn, tmp_path, sealing_keys=sample.sealing_keys) as (member, _):
            hashes = await state_hashes(member)
    differing = {index for index, value in sample.state_hashes.items() if hashes[index] != value}
    first = min(differing, default=0)
    assert not first, f"{commands.get(first)}, entry {first}, makes another state than it made"


@pytest.mark.parametrize("folder", FOLDERS, ids=sample_id)
async def test_an_installed_snapshot_has_the_state_of_the_database(
    server: EmbeddedPostgres, folder: Path, database_pages: dict[Path, Pages], tmp_path: Path
) -> None:
    sample, snapshot = read_sample(folder), read_snapshot(folder)
    dsn = await restore(server, f"taken_{folder.name}", "")
    database = await Database.open(dsn)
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
    assert kinds >= sample.known.written_entities
    with clock_at(sample.end_ms):
        async with opened(dsn, tmp_path, sealing_keys=sample.sealing_keys) as (_, client):
            pages = await look(client)
    assert pages == (database_pages.get(folder) or await open_database(server, folder, tmp_path))


async def test_recorded_requests_of_the_previous_release_still_work(
    server: EmbeddedPostgres, tmp_path: Path
) -> None:
    """Each request must get the recorded status and a response with every recorded field."""
    recorded = previous_responses()
    dsn = await restore(server, "played", "")
    found = set[str]()
    with (
        clock_at(recorded.begin_ms) as clock,
        receiving(unanswered=0) as receiver,
        providers() as providers_url,
    ):
        async with opened(dsn, tmp_path, is_new=True, ntfy_server=providers_url) as (_, client):
            caller = Caller(client, clock.pass_time)
            caller.know("receiver", receiver.url)
            caller.know("providers", providers_url)
            for exchange in recorded.exchanges:
                found |= await caller.ask_again(exchange)
    told = {event["type"]: event for event in receiver.events}
    for kind, body in recorded.webhooks.items():
        found |= missing(f"webhook {kind}", body, told.get(kind))
    assert_only_corrections("client", found)


@pytest.mark.parametrize("folder", SAMPLES, ids=sample_id)
def test_commands_unknown_to_a_sample_require_a_higher_level(folder: Path) -> None:
    """A handler without a `level` counts as part of the first release."""
    sample = read_sample(folder)
    too_early = [
        handling.command.__name__
        for handling in HANDLERS.values()
        if str(handling.command.__struct_config__.tag) not in sample.known.commands
        and handling.level <= sample.level
    ]
    assert not too_early, f"these need a `level` above {sample.level}: {too_early}"
