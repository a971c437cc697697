"""An evening at a bar that is backed up meanwhile, and the bar that comes of the backup."""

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
from bitebyte.backup.restoration import Restored, choose_backup, restore
from bitebyte.backup.store import BackupStore
from bitebyte.config import load_node_config
from bitebyte.main import open_member
from bitebyte.main.restore_cleanup import clean_up_restore
from bitebyte.repository.maintenance.backup_source import BackupSource
from bitebyte.repository.postgres.embedded import EmbeddedPostgres, server_of
from bitebyte.repository.types import Identity
from bitebyte_e2e.nodes.node_deaths import watch_member
from bitebyte_e2e.waiting import DEADLINE_S

PASSWORD = "four horses in a barn"
VERSION = "0.0.test"
NEW = Identity(cluster_id=815, member_id=99, name="node-1")


class Evening(msgspec.Struct, frozen=True):
    """What happened, for those who compare."""

    store: Path
    token: str
    """Of the owner, who was signed in all the time."""
    backup: BackupName
    before_backup: str
    """The order that was placed before the backup was made."""
    after_backup: str
    noted_at_ms: int
    """After that one, and before the next."""
    last: str
    log_index: int
    webhook_secret: str = ""


async def play(folder: Path, receiver: Receiver, **settings: Any) -> Evening:
    """One member, three orders, a backup after the first, and the log copied after the last."""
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
        archived = await LogArchive(BackupSource(dsn), store, name.cluster_id).copy()
    return Evening(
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
    evening: Evening, folder: Path, moment: RestoreTarget, **settings: Any
) -> AsyncGenerator[tuple[Restored, httpx.AsyncClient]]:
    """The bar as of that moment, open again, and a door to it."""
    store = await BackupStore.open(str(evening.store), PASSWORD)
    name = await choose_backup(store, None, moment)
    server = await EmbeddedPostgres.start(folder)
    try:
        restored = await restore(store, name, until=moment, dsn=server.dsn, new=NEW)
        await clean_up_restore(server.dsn)
        config = load_node_config(
            name=NEW.name,
            cluster_id=NEW.cluster_id,
            data_dir=folder,
            peer_listen="127.0.0.1:0",
            insecure_cookie=True,
            webhooks_to_loopback=True,
            **settings,
        )
        async with open_member(config, dsn=server.dsn, webhook_pace=FAST) as member:
            watch_member(member.node)
            await until(lambda: member.node.is_caught_up, "the bar to open")
            transport = httpx.ASGITransport(member.app)
            async with httpx.AsyncClient(transport=transport, base_url="http://bar/api/v1") as door:
                yield restored, door
    finally:
        await server.stop()


async def order_ids(door: httpx.AsyncClient, token: str) -> set[str]:
    """All that the bar knows."""
    answer = await door.get("/bars/owl/orders", headers={"Authorization": f"Bearer {token}"})
    assert answer.status_code == 200, answer.text
    found: list[dict[str, Any]] = answer.json()["items"]
    return {order["id"] for order in found}


def now_ms() -> int:
    """The time, as commands have it."""
    return time.time_ns() // 1_000_000
