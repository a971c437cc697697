"""The leader delivers webhooks. A failover loses no event and changes no event id."""

import asyncio
from pathlib import Path

import msgspec
import pytest
import uvloop
from member_waiting import until
from node_client import Client
from node_cluster import Cluster
from webhook_receiver import FAST, receiving

from bitebyte_e2e.waiting import DEADLINE_S

pytestmark = pytest.mark.part("components")


ORDERS_EACH = 10


def test_webhook_events_survive_failover_and_a_dead_receiver_is_disabled(tmp_path: Path) -> None:
    async def whole() -> None:
        cluster = Cluster(tmp_path, 3)
        cluster.webhook_pace = msgspec.structs.replace(FAST, give_up_after_s=2.0)
        await cluster.start_all(insecure_cookie=True, webhooks_to_loopback=True)
        try:
            await _scenario(cluster)
        finally:
            await cluster.stop_all()

    uvloop.run(whole())


async def _scenario(cluster: Cluster) -> None:
    client = Client(cluster)
    _, owner = await client.register(0, "olga", "merchant")
    bar = {"name": "Owl", "slug": "owl", "currency": "EUR", "timezone": "UTC"}
    await client.post(0, "/bars", bar, token=owner)
    drink = {"name": "Water", "section": "All", "price_minor": 100}
    product = await client.post(1, "/bars/owl/products", drink, token=owner)
    body = {"lines": [{"product_id": product["id"], "quantity": 1}]}

    async def order(client: Client, number: int) -> str:
        key = {"Idempotency-Key": f"order-{number}"}
        answer = await client.send(number % 2, "POST", "/bars/owl/orders", body, token=owner, **key)
        assert answer.status_code == 201, answer.text
        return answer.json()["id"]

    async with receiving() as receiver:
        webhook = {"url": receiver.url, "events": ["order.placed"]}
        await client.post(2, "/bars/owl/webhooks", webhook, token=owner)
        placed = [await order(client, number) for number in range(ORDERS_EACH)]
        # Stop the leader when some events are delivered but not all are recorded as delivered.
        await receiver.until_count(2)
        await cluster.stop(cluster.number_of_leader())
        await cluster.until_ready()
        survivors = Client(cluster)
        placed += [await order(survivors, number) for number in range(ORDERS_EACH, 2 * ORDERS_EACH)]

        def delivered() -> dict[str, set[str]]:
            ids: dict[str, set[str]] = {}
            for event in receiver.events:
                ids.setdefault(event["data"]["order_id"], set()).add(event["id"])
            return ids

        await until(lambda: delivered().keys() == set(placed), "an event for each order")
        assert all(len(ids) == 1 for ids in delivered().values()), "an id stays what it was"
        first_seen = list(dict.fromkeys(event["data"]["order_id"] for event in receiver.events))
        assert first_seen == placed

        receiver.status = 503
        await order(survivors, 2 * ORDERS_EACH)
        async with asyncio.timeout(DEADLINE_S):
            while True:
                listed = await survivors.send(1, "GET", "/bars/owl/webhooks", token=owner)
                if listed.json()["items"][0]["state"] == "given_up":
                    break
                await asyncio.sleep(0.05)
        told = (await survivors.send(0, "GET", "/notifications", token=owner)).json()
        assert [one["kind"] for one in told["items"]] == ["webhook.off"]
