from typing import Any

import httpx
import pytest
from api_scene import Bar, Http, open_bar, order, receive, sign_up
from stream_steps import move
from webhook_receiver import FAST, receiving

WEBHOOK_PACE = FAST


async def recall(
    who: Http, placed: Any, *, tag: str = "*", to: str | None = None, reason: str = ""
) -> httpx.Response:
    body = {"reason": reason} | ({} if to is None else {"to": to})
    return await who.send("POST", f"/orders/{placed['id']}/recall", body, headers={"If-Match": tag})


@pytest.fixture
async def owner(http: Http) -> Http:
    return await sign_up(http, "merchant")


@pytest.fixture
async def bar(owner: Http) -> Bar:
    return await open_bar(owner)


async def on_hand_and_reserved(owner: Http, bar: Bar) -> tuple[int, int]:
    stock = (await owner.get(f"/ingredients/{bar.gin}"))["stock"]
    return stock["on_hand"]["base"] // 1000, stock["reserved"]["base"] // 1000


async def test_recalling_a_ready_order_restores_its_stock_and_notifies_the_customer(
    owner: Http, bar: Bar, customer: Http
) -> None:
    placed = await order(customer, bar.slug, bar.martini)
    await move(owner, placed, "accepted", "preparing", "ready")
    assert await on_hand_and_reserved(owner, bar) == (9_940, 0)
    recalled = await recall(owner, placed, tag='"4"', reason="spilled")
    assert (recalled.status_code, recalled.headers["ETag"]) == (200, '"5"')
    assert recalled.json()["status"] == "preparing"
    assert await on_hand_and_reserved(owner, bar) == (10_000, 60)
    assert (await owner.get(f"/bars/{bar.slug}/queue"))["items"][0]["id"] == placed["id"]
    report = await owner.get(f"/bars/{bar.slug}/reports/sales")
    assert (report["total"]["sold"], report["total"]["open"]) == (0, 1)
    inbox = (await customer.get("/notifications"))["items"]
    assert [(one["kind"], one["reason"]) for one in inbox] == [
        ("order.preparing", "spilled"),
        ("order.ready", ""),
        ("order.accepted", ""),
    ]


async def test_recall_from_preparing_does_not_notify_the_customer(
    owner: Http, bar: Bar, customer: Http
) -> None:
    placed = await order(customer, bar.slug, bar.martini)
    await move(owner, placed, "accepted", "preparing")
    assert (await recall(owner, placed)).json()["status"] == "accepted"
    inbox = (await customer.get("/notifications"))["items"]
    assert [one["kind"] for one in inbox] == ["order.accepted"]


async def test_repeated_recall_does_not_go_back_a_second_step(owner: Http, bar: Bar) -> None:
    placed = await order(owner, bar.slug, bar.martini)
    await move(owner, placed, "accepted", "preparing")
    assert (await recall(owner, placed, tag='"3"')).status_code == 200
    again = await recall(owner, placed, tag='"3"')
    assert (again.status_code, again.json()["code"]) == (412, "stale_version")
    again = await recall(owner, placed, to="accepted")
    assert (again.status_code, again.json()["errors"][0]["pointer"]) == (409, "/to")
    unsaid = await owner.send("POST", f"/orders/{placed['id']}/recall", {})
    assert (unsaid.status_code, unsaid.json()["code"]) == (428, "if_match_required")


async def test_recall_after_a_stock_count_does_not_add_to_the_counted_stock(
    owner: Http, bar: Bar
) -> None:
    placed = await order(owner, bar.slug, bar.martini)
    await move(owner, placed, "accepted", "preparing", "ready")
    await receive(owner, bar.slug, bar.gin, 100)
    count = {"ingredient_id": bar.gin, "kind": "count", "amount": "10100", "unit": "ml"}
    await owner.post(f"/bars/{bar.slug}/stock-movements", count)
    assert (await recall(owner, placed)).status_code == 200
    assert await on_hand_and_reserved(owner, bar) == (10_100, 60)


async def test_webhook_gets_a_recall_only_of_a_status_that_it_subscribes_to(
    owner: Http, bar: Bar
) -> None:
    async with receiving() as receiver:
        hook = {"url": receiver.url, "events": ["order.ready", "order.rejected"]}
        await owner.post(f"/bars/{bar.slug}/webhooks", hook)
        placed = await order(owner, bar.slug, bar.martini)
        await move(owner, placed, "accepted", "preparing", "ready")
        for _ in range(3):
            assert (await recall(owner, placed)).status_code == 200
        await move(owner, placed, "rejected")
        await receiver.until_count(3)
        assert [(event["type"], event["data"]["status"]) for event in receiver.events] == [
            ("order.ready", "ready"),
            ("order.recalled", "preparing"),
            ("order.rejected", "rejected"),
        ]
