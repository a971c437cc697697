"""The leader sends push notifications. A failover loses none and repeats none recorded as sent."""

from collections import Counter
from pathlib import Path

import msgspec
import pytest
import uvloop
from member_waiting import until
from node_client import Client
from node_cluster import Cluster
from push_browser import Browser
from webhook_receiver import FAST, receiving

from bitebyte.domain.notifications.destinations import Recipient
from bitebyte.domain.notifications.push_sender import PUSH_SENDER_KEY, PushSender
from bitebyte.service.accounts.administrators import OPERATOR

pytestmark = pytest.mark.part("components", order=2)


def test_new_leader_sends_exactly_the_undelivered_push_notifications(tmp_path: Path) -> None:
    async def whole() -> None:
        cluster = Cluster(tmp_path, 3)
        cluster.webhook_pace = FAST
        await cluster.start_all(insecure_cookie=True, webhooks_to_loopback=True)
        try:
            await _leader_dies(cluster)
        finally:
            await cluster.stop_all()

    uvloop.run(whole())


def test_expired_push_notifications_are_not_sent(tmp_path: Path) -> None:
    async def whole() -> None:
        cluster = Cluster(tmp_path, 1)
        cluster.webhook_pace = msgspec.structs.replace(FAST, give_up_after_s=1.0)
        await cluster.start_all(insecure_cookie=True, webhooks_to_loopback=True)
        try:
            await _push_service_is_away(cluster)
        finally:
            await cluster.stop_all()

    uvloop.run(whole())


class Bar:
    """A bar whose owner also places the orders."""

    def __init__(self, client: Client) -> None:
        self.client = client
        self._count = 0

    async def open(self) -> None:
        _, self.owner = await self.client.register(0, "olga", "merchant")
        bar = {"name": "Owl", "slug": "owl", "currency": "EUR", "timezone": "UTC"}
        await self.client.post(0, "/bars", bar, token=self.owner)
        drink = {"name": "Water", "section": "All", "price_minor": 100}
        product = await self.client.post(0, "/bars/owl/products", drink, token=self.owner)
        self._lines = {"lines": [{"product_id": product["id"], "quantity": 1}]}
        # The endpoint fails until the leader knows that all members support push.
        await self.client.until_all_respond(200, "/push-key", self.owner)

    async def accepted(self) -> str:
        """Places and accepts a new order, and returns its id."""
        self._count += 1
        key = {"Idempotency-Key": f"order-{self._count}"}
        placed = await self.client.send(
            0, "POST", "/bars/owl/orders", self._lines, token=self.owner, **key
        )
        order_id = placed.json()["id"]
        moved = await self.client.send(
            0, "POST", f"/orders/{order_id}/transitions", {"to": "accepted"},
            token=self.owner, **{"If-Match": '"1"'},
        )  # fmt: skip
        assert moved.is_success, moved.text
        return order_id


def entries_left(cluster: Cluster) -> list[int]:
    """Returns the log index of each pending delivery, as the leader has recorded them."""
    sender = cluster.leader.row_in_memory(PUSH_SENDER_KEY)
    assert isinstance(sender, PushSender)
    return [waiting.index for waiting in sender.waiting]


async def _leader_dies(cluster: Cluster) -> None:
    bar = Bar(Client(cluster))
    await bar.open()
    async with receiving() as receiver, receiving() as failing:
        browser, late = Browser(receiver), Browser(failing)
        failing.status = 503
        for one in (browser, late):
            await bar.client.post(1, "/me/push-subscriptions", one.subscription, token=bar.owner)
        told = [await bar.accepted() for _ in range(5)]
        await receiver.until_count(5)
        # Five notifications are pending for one browser, and the other has received them all.
        await until(
            lambda: len(left := entries_left(cluster)) == len(set(left)) == 5, "notes of that"
        )
        await cluster.stop(cluster.number_of_leader())
        await cluster.until_ready()
        bar.client = Client(cluster)
        failing.received.clear()
        failing.status = 201
        told += [await bar.accepted() for _ in range(5)]
        await until(
            lambda: {message["order_id"] for message in late.messages} == set(told), "all ten"
        )
        await receiver.until_count(10)
        sent = Counter(message["order_id"] for message in browser.messages)
        assert sent == Counter(told), "each of them once"


async def _push_service_is_away(cluster: Cluster) -> None:
    bar = Bar(Client(cluster))
    await bar.open()
    async with receiving() as receiver:
        browser = Browser(receiver)
        await bar.client.post(0, "/me/push-subscriptions", browser.subscription, token=bar.owner)
        receiver.status = 503
        await bar.accepted()
        await receiver.until_count(2)
        await until(lambda: len(entries_left(cluster)) == 1, "a note of it")
        await until(lambda: entries_left(cluster) == [], "it is given up")
        receiver.received.clear()
        receiver.status = 201
        newer = await bar.accepted()
        await receiver.until_count(1)
        assert [message["order_id"] for message in browser.messages] == [newer]


def test_new_leader_alerts_about_the_failed_leader_and_repeats_no_alert(tmp_path: Path) -> None:
    async def whole() -> None:
        cluster = Cluster(tmp_path, 3)
        cluster.webhook_pace = FAST
        await cluster.start_all(insecure_cookie=True, webhooks_to_loopback=True)
        try:
            await _administrator_loses_the_leader(cluster)
        finally:
            await cluster.stop_all()

    uvloop.run(whole())


async def _administrator_loses_the_leader(cluster: Cluster) -> None:
    bar = Bar(Client(cluster))
    await bar.open()
    services = cluster.members[cluster.number_of_leader()].app.services
    await services.moderation.change_account(OPERATOR, "olga@example.org", is_administrator=True)
    (olga,) = await services.administrators.accounts()
    gin = {"name": "Gin", "unit": "ml", "tracking": "exact"}
    gin_id = (await bar.client.post(0, "/bars/owl/ingredients", gin, token=bar.owner))["id"]
    recipe = [{"ingredient_id": gin_id, "amount": "40", "unit": "ml"}]
    drink = {"name": "Neat", "section": "All", "price_minor": 100, "recipe": recipe}
    await bar.client.post(0, "/bars/owl/products", drink, token=bar.owner)

    def is_checkpointed() -> bool:
        row = cluster.leader.row_in_memory(Recipient.at(olga.id))
        return isinstance(row, Recipient) and bool(row.destinations[0].told)

    async with receiving() as receiver:
        browser = Browser(receiver)
        phone = browser.subscription | {"name": "Phone"}
        await bar.client.post(0, "/me/destinations/push", phone, token=bar.owner)
        await until(is_checkpointed, "the first alert")
        lost = cluster.leader.identity.name
        await cluster.stop(cluster.number_of_leader())
        await receiver.until_count(2)
        titles = [message["title"] for message in browser.messages]
        assert titles == ["Out of stock: Gin (Owl)", f"A server is down: {lost}"]
