"""Helpers that place orders on a node while backing it up, and start a node from that backup."""

import contextlib
import time
from collections.abc import AsyncGenerator
from pathlib import Path
from typing import Any

import httpx
import msgspec
from member_waiting import until
from node_client import Client
from node_cluster import Cluster
from webhook_receiver import FAST, Receiver

from bitebyte.backup.creation import create_backup
from bitebyte.backup.formats import BackupName
from bitebyte.backup.log_archive import LogArchive
from bitebyte.backup.reading import RestoreTarget
from bitebyte.backup.restoration import Restored, choose_backups, restore
from bitebyte.backup.store import BackupStore
from bitebyte.config import load_node_config
from bitebyte.main import open_member
from bitebyte.main.later_access import read_later_access
from bitebyte.main.restore_cleanup import clean_up_restore
from bitebyte.repository.maintenance.backup_source import BackupSource
from bitebyte.repository.postgres.embedded import EmbeddedPostgres, server_of
from bitebyte.repository.types import Identity
from bitebyte_e2e.nodes.node_deaths import watch_member
from bitebyte_e2e.waiting import DEADLINE_S

PASSWORD = "four horses in a barn"
VERSION = "0.0.test"
NEW = Identity(cluster_id=815, member_id=99, name="node-1")


class BackedUpBar(msgspec.Struct, frozen=True):
    """A recorded backup store, and the values that a restore is compared with."""

    store: Path
    token: str
    """The owner's session token."""
    backup: BackupName
    before_backup: str
    """The id of the order that was placed before the backup."""
    after_backup: str
    noted_at_ms: int
    """A time between the orders `after_backup` and `last`."""
    last: str
    log_index: int
    webhook_secret: str = ""


async def record_backup(folder: Path, receiver: Receiver, **settings: Any) -> BackedUpBar:
    """Places three orders on one node. Backs up after the first and archives the log after the
    last."""
    cluster = Cluster(folder / "machines", 1)
    cluster.webhook_pace = FAST
    await cluster.start_all(insecure_cookie=True, webhooks_to_loopback=True, **settings)
    try:
        client = Client(cluster)
        _, owner = await client.register(0, "olga", "merchant")
        bar = {"name": "Owl", "slug": "owl", "currency": "EUR", "timezone": "UTC"}
        await client.post(0, "/bars", bar, token=owner)
        drink = {"name": "Water", "section": "All", "price_minor": 100}
        product = await client.post(0, "/bars/owl/products", drink, token=owner)
        webhook = {"url": receiver.url, "events": ["order.placed"]}
        added = await client.post(0, "/bars/owl/webhooks", webhook, token=owner)
        body = {"lines": [{"product_id": product["id"], "quantity": 1}]}

        async def order(key: str) -> str:
            named = {"Idempotency-Key": key}
            answer = await client.send(0, "POST", "/bars/owl/orders", body, token=owner, **named)
            assert answer.status_code == 201, answer.text
            return answer.json()["id"]

        store = await BackupStore.open(str(folder / "store"), PASSWORD, may_begin=True)
        first = await order("first")
        node = cluster.leader
        await node.progress.wait_flushed(node.applied_index, timeout_s=DEADLINE_S)
        async with server_of(folder / "machines" / "node-1") as dsn:
            source = BackupSource(dsn)
            name = await create_backup(source, store, now_ms=now_ms(), program_version=VERSION)
            second = await order("second")
            noted_at_ms = now_ms()
            await until(lambda: now_ms() > noted_at_ms, "the next millisecond")
            last = await order("last")
            await receiver.until_count(3)
            await node.progress.wait_flushed(node.applied_index, timeout_s=DEADLINE_S)
    finally:
        await cluster.stop_all()
    # A running member could append a webhook checkpoint during the copy, making a second segment.
    async with server_of(folder / "machines" / "node-1") as dsn:
        archived = await LogArchive(
            BackupSource(dsn), store, name.cluster_id
        ).archive_skipping_gaps()
    return BackedUpBar(
        folder / "store",
        owner,
        name,
        first,
        second,
        noted_at_ms,
        last,
        archived.index,
        added["secret"],
    )


@contextlib.asynccontextmanager
async def restored_bar(
    evening: BackedUpBar, folder: Path, moment: RestoreTarget, **settings: Any
) -> AsyncGenerator[tuple[Restored, httpx.AsyncClient]]:
    """Restores to `moment`, starts a node, and yields the restore's result and an API client."""
    store = await BackupStore.open(str(evening.store), PASSWORD)
    name, *_ = await choose_backups(store, None, moment)
    server = await EmbeddedPostgres.start(folder)
    try:
        restored = await restore(
            store, name, until=moment, dsn=server.dsn, new=NEW, read_later=read_later_access
        )
        await clean_up_restore(server.dsn)
        async with started_from(server.dsn, folder, **settings) as api:
            yield restored, api
    finally:
        await server.stop()


@contextlib.asynccontextmanager
async def started_from(
    dsn: str, folder: Path, **settings: Any
) -> AsyncGenerator[httpx.AsyncClient]:
    """Starts a node on a restored database, and yields an API client."""
    config = load_node_config(
        name=NEW.name,
        cluster_id=NEW.cluster_id,
        data_dir=folder,
        peer_listen="127.0.0.1:0",
        insecure_cookie=True,
        webhooks_to_loopback=True,
        **settings,
    )
    async with open_member(config, dsn=dsn, webhook_pace=FAST) as member:
        watch_member(member.node)
        await until(lambda: member.node.is_caught_up, "the bar to open")
        transport = httpx.ASGITransport(member.app)
        async with httpx.AsyncClient(transport=transport, base_url="http://bar/api/v1") as api:
            yield api


async def order_ids(api: httpx.AsyncClient, token: str) -> set[str]:
    answer = await api.get("/bars/owl/orders", headers={"Authorization": f"Bearer {token}"})
    assert answer.status_code == 200, answer.text
    found: list[dict[str, Any]] = answer.json()["items"]
    return {order["id"] for order in found}


def now_ms() -> int:
    """Returns the current time in the unit that commands use."""
    return time.time_ns() // 1_000_000
