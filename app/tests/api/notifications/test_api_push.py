"""Tests Web Push notifications of order status, and when subscriptions end."""

from typing import Any

import pytest
from api_scene import (
    BarScene,
    Http,
    advance,
    device,
    order,
    set_up_table,
    sign_in,
    sign_up,
    sit_down,
)
from member_waiting import until
from push_browser import Browser
from webhook_receiver import FAST, Receiver, receiving

WEBHOOK_PACE = FAST

SUBSCRIPTIONS = "/me/push-subscriptions"


async def subscribed(customer: Http, receiver: Receiver) -> Browser:
    browser = Browser(receiver)
    await customer.post(SUBSCRIPTIONS, browser.subscription)
    return browser


async def ordered(scene: BarScene, customer: Http) -> Any:
    return await order(customer, scene.bar.slug, scene.bar.martini)


async def test_table_guest_gets_a_push_when_their_order_is_accepted_and_ready(
    scene: BarScene, http: Http
) -> None:
    await scene.merchant.get("/push-key")
    table = await set_up_table(scene.merchant, scene.bar.slug)
    guest = await sit_down(http, scene.bar.slug, table)
    async with receiving() as receiver:
        browser = await subscribed(guest, receiver)
        await advance(scene.merchant, await ordered(scene, scene.customer), "accepted")
        placed = await ordered(scene, guest)
        await advance(scene.merchant, placed, "accepted")
        await receiver.until_count(1)
        placed["version"] += 1
        await advance(scene.merchant, placed, "preparing", "ready")
        await receiver.until_count(2)
        assert browser.statuses == ["accepted", "ready"]
        assert browser.messages[1] == {
            "type": "order",
            "order_id": placed["id"],
            "number": placed["number"],
            "status": "ready",
            "bar_name": "Night Owl",
            "bar_slug": scene.bar.slug,
        }
        headers = receiver.received[1][0]
        assert headers["content-encoding"] == "aes128gcm"
        assert headers["urgency"] == "high"
        assert headers["topic"] == placed["id"].replace("-", "")
        assert 0 < int(headers["ttl"]) <= 600
        key = (await guest.get("/push-key"))["public_key"]
        assert key == (await scene.customer.get("/push-key"))["public_key"]
        assert headers["authorization"].endswith(f", k={key}")


async def test_guest_is_told_which_drinks_staff_changed_but_not_why(
    scene: BarScene, customer: Http
) -> None:
    placed = await order(customer, scene.bar.slug, scene.bar.martini, 2)
    path, name = f"/orders/{placed['id']}", placed["lines"][0]["name"]

    async def edit(action: str, **more: Any) -> None:
        body = {"changes": [{"line": 0, "action": action, "quantity": 1} | more], "reason": "Tipsy"}
        headers = {"If-Match": "*", "Idempotency-Key": action}
        response = await scene.merchant.send("POST", f"{path}/edits", body, headers=headers)
        assert response.is_success, response.text

    await scene.merchant.get("/push-key")
    async with receiving() as receiver:
        browser = await subscribed(customer, receiver)
        await edit("remake")
        await edit("set_quantity", quantity=3)
        await receiver.until_count(1)
        await edit("void")
        await receiver.until_count(2)
        await edit("swap", replacement={"product_id": scene.bar.martini, "quantity": 1})
        await receiver.until_count(3)
    told = [
        {"kind": kind, "name": name, "quantity": 1} for kind in ("added", "removed", "replaced")
    ]
    assert [message["changes"] for message in browser.messages] == [[change] for change in told]
    assert (await customer.get(path))["changes"] == told
    inbox = (await customer.get("/notifications"))["items"][::-1]
    assert [(item["kind"], item["reason"], *item["changes"]) for item in inbox] == [
        ("order.edited", "", change) for change in told
    ]

    # Cancelling the rest completes the order, and the guest must still learn of it.
    await edit("serve")
    await advance(scene.merchant, await customer.get(path), "cancelled", disposition="release")
    inbox = (await customer.get("/notifications"))["items"]
    assert [item["changes"] for item in inbox if not item["is_read"]] == [[told[1]]]


async def test_newer_order_status_replaces_an_undelivered_push(scene: BarScene, http: Http) -> None:
    customer = await sign_up(http, "customer")
    async with receiving() as receiver:
        browser = await subscribed(customer, receiver)
        receiver.status = 503
        placed = await ordered(scene, customer)
        await advance(scene.merchant, placed, "accepted")
        await receiver.until_count(2)
        placed["version"] += 1
        await advance(scene.merchant, placed, "preparing", "ready")
        await until(lambda: "ready" in browser.statuses, "the newer state")
        receiver.status, seen = 201, len(receiver.received)
        await receiver.until_count(seen + 1)
        assert set(browser.statuses[browser.statuses.index("ready") :]) == {"ready"}
        await advance(scene.merchant, await ordered(scene, customer), "accepted")
        await until(lambda: browser.statuses[-1] == "accepted", "the next order")
        assert len(receiver.received) <= seen + 3, "accepted events were sent again"


async def test_shared_browser_gets_pushes_only_for_the_account_that_subscribed_last(
    scene: BarScene, http: Http
) -> None:
    first, second = [await sign_up(http, "customer") for _ in range(2)]
    async with receiving() as shared, receiving() as own:
        browser = Browser(shared)
        ids = [
            (await customer.post(SUBSCRIPTIONS, browser.subscription))["id"]
            for customer in (first, first, second)
        ]
        assert len(set(ids)) == 1
        await subscribed(first, own)
        await advance(scene.merchant, await ordered(scene, first), "accepted")
        await own.until_count(1)
        await advance(scene.merchant, await ordered(scene, second), "rejected")
        await shared.until_count(1)
        assert browser.statuses == ["rejected"]
        assert (await second.send("DELETE", f"{SUBSCRIPTIONS}/{ids[0]}")).status_code == 204


@pytest.mark.parametrize("end", ["gone", "removed", "signed out", "signed out everywhere"])
async def test_pushes_stop_after_a_410_an_unsubscribe_or_a_sign_out(
    scene: BarScene, http: Http, end: str, customer: Http
) -> None:
    """A push to the second browser shows when delivery has finished."""
    leaving = await sign_in(http, customer.account["email"])
    async with receiving() as left, receiving() as stayed:
        added = await leaving.post(SUBSCRIPTIONS, Browser(left).subscription)
        match end:
            case "gone":
                left.status = 410
                await advance(scene.merchant, await ordered(scene, customer), "accepted")
                await left.until_count(1)
            case "removed":
                await leaving.send("DELETE", f"{SUBSCRIPTIONS}/{added['id']}")
            case "signed out":
                await leaving.send("DELETE", "/session")
            case _:
                await customer.send("DELETE", "/me/sessions")
                customer = await sign_in(http, customer.account["email"])
        await subscribed(customer, stayed)
        for number in (1, 2):
            await advance(scene.merchant, await ordered(scene, customer), "accepted")
            await stayed.until_count(number)
        assert len(left.received) == (end == "gone")


async def test_blocked_guest_gets_no_push(scene: BarScene, base_url: str) -> None:
    table = await set_up_table(scene.merchant, scene.bar.slug)
    async with receiving() as away, receiving() as other, device(base_url) as client:
        guest = await sit_down(Http(client), scene.bar.slug, table)
        await subscribed(guest, away)
        await subscribed(scene.customer, other)
        placed = await ordered(scene, guest)
        await scene.merchant.post(f"/guests/{guest.account['id']}/block", status=200)
        await advance(scene.merchant, placed, "accepted")
        await advance(scene.merchant, await ordered(scene, scene.customer), "accepted")
        await other.until_count(1)
        assert away.received == []


async def test_invalid_push_subscription_gets_422_with_a_pointer(customer: Http) -> None:
    async with receiving() as receiver:
        good = Browser(receiver).subscription
        keys = good["keys"]
        for pointer, bad in (
            ("/endpoint", {"endpoint": "nowhere"}),
            ("/endpoint", {"endpoint": receiver.url.replace("http", "ftp")}),
            ("/endpoint", {"endpoint": receiver.url.replace("//", "//me:secret@")}),
            ("/endpoint", {"endpoint": receiver.url + "x" * 1_000}),
            ("/keys/p256dh", {"keys": keys | {"p256dh": "B" + "A" * 86}}),
            ("/keys/p256dh", {"keys": keys | {"p256dh": keys["auth"]}}),
            ("/keys/auth", {"keys": keys | {"auth": keys["auth"][:-3]}}),
            ("/keys/auth", {"keys": {"p256dh": keys["p256dh"]}}),
        ):
            answer = await customer.send("POST", SUBSCRIPTIONS, good | bad)
            assert answer.status_code == 422, (bad, answer.text)
            assert answer.json()["errors"][0]["pointer"] == pointer
