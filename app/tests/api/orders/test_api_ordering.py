"""Tests placing orders exactly once, and their status transitions."""

import asyncio
import json

import pytest
import structlog
from api_scene import BarScene, Http, new_number, open_bar, order, set_up_table, sign_up, sit_down

from bitebyte.main import OpenMember
from bitebyte.repository.errors import DatabaseUnavailable
from bitebyte.service.kernel.tokens import new_token

UNKNOWN_ID = "01890000-0000-7000-8000-000000000000"


async def test_order_retry_with_the_same_idempotency_key_gets_the_first_response(
    scene: BarScene,
) -> None:
    path = f"/bars/{scene.bar.slug}/orders"
    body = {"lines": [{"product_id": scene.bar.martini, "quantity": 1, "note": "dry"}]}
    key = {"Idempotency-Key": f"repeat-{new_number()}"}
    first = await scene.customer.send("POST", path, body, headers=key)
    assert first.status_code == 201
    assert "Idempotent-Replayed" not in first.headers
    for again in (path, path.partition("?")[0], path.replace(scene.bar.slug, scene.bar.id)):
        replay = await scene.customer.send("POST", again, body, headers=key)
        assert (replay.status_code, replay.headers["Idempotent-Replayed"]) == (201, "true")
        assert replay.json() == first.json()
        assert replay.headers["ETag"] == first.headers["ETag"]
    # JSON key order and whitespace do not make it a different request.
    spaced = json.dumps({"lines": [dict(reversed(body["lines"][0].items()))]}, indent=3)
    replay = await scene.customer.send(
        "POST", path, content=spaced, headers={**key, "Content-Type": "application/json"}
    )
    assert replay.json() == first.json()


async def test_idempotency_key_reused_with_another_body_or_bar_is_refused(scene: BarScene) -> None:
    path = f"/bars/{scene.bar.slug}/orders"
    key = {"Idempotency-Key": f"reuse-{new_number()}"}
    for quantity, status in ((1, 201), (2, 422), (1, 201)):
        body = {"lines": [{"product_id": scene.bar.martini, "quantity": quantity}]}
        answer = await scene.customer.send("POST", path, body, headers=key)
        assert answer.status_code == status
    other_bar = path.replace(scene.bar.slug, scene.other_bar.slug)
    answer = await scene.customer.send("POST", other_bar, body, headers=key)
    assert (answer.status_code, answer.json()["code"]) == (422, "idempotency_key_reused")


async def test_idempotency_keys_are_scoped_to_the_customer(scene: BarScene) -> None:
    key = f"shared-{new_number()}"
    one = await order(scene.customer, scene.bar.slug, scene.bar.martini, key=key)
    other = await order(scene.other_customer, scene.bar.slug, scene.bar.martini, key=key)
    assert one["id"] != other["id"]


async def test_concurrent_requests_with_one_idempotency_key_create_one_order(
    scene: BarScene,
) -> None:
    key = f"race-{new_number()}"
    placed = await asyncio.gather(
        *(order(scene.customer, scene.bar.slug, scene.bar.martini, key=key) for _ in range(10))
    )
    assert len({one["id"] for one in placed}) == 1


async def test_retry_of_a_refused_order_returns_the_same_refusal(http: Http) -> None:
    merchant, customer = await sign_up(http, "merchant"), await sign_up(http, "customer")
    bar = await open_bar(merchant, gin_ml=100)
    path = f"/bars/{bar.slug}/orders"
    body = {"lines": [{"product_id": bar.gin_and_tonic, "quantity": 3}]}
    key = {"Idempotency-Key": "too-much"}
    first = await customer.send("POST", path, body, headers=key)
    assert (first.status_code, first.json()["code"]) == (409, "insufficient_stock")
    assert first.json()["shortages"] == [
        {
            "ingredient_id": bar.gin,
            "name": "Gin",
            "needed": {"amount": "150", "unit": "ml", "base": 150_000, "base_unit": "ul"},
            "available": {"amount": "100", "unit": "ml", "base": 100_000, "base_unit": "ul"},
        }
    ]
    await merchant.post(
        f"/bars/{bar.slug}/stock-movements",
        {"ingredient_id": bar.gin, "kind": "receive", "amount": "1", "unit": "l"},
    )
    again = await customer.send("POST", path, body, headers=key)
    assert again.headers["Idempotent-Replayed"] == "true"
    assert again.json()["shortages"] == first.json()["shortages"]


async def test_lines_that_share_an_ingredient_are_summed_before_they_are_checked(
    owner: Http, customer: Http
) -> None:
    bar = await open_bar(owner, gin_ml=100)
    lines = [{"product_id": drink, "quantity": 1} for drink in (bar.gin_and_tonic, bar.martini)]
    answer = await customer.send(
        "POST", f"/bars/{bar.id}/orders", {"lines": lines}, headers={"Idempotency-Key": "sum"}
    )
    assert answer.status_code == 409
    assert answer.json()["shortages"][0]["needed"]["base"] == 110_000
    gin = await owner.get(f"/ingredients/{bar.gin}")
    assert gin["stock"]["reserved"]["base"] == 0


REQUESTS = [
    ('{"lines":[{"product_id":"PRODUCT","quantity":1}]}', {}, 201),
    ('{"lines":[{"product_id":"PRODUCT","quantity":1,"note":"caf\u00e9"}]}', {}, 201),
    ('{"lines":[{"product_id":"PRODUCT","quantity":1,"note":"caf\\u00e9"}]}', {}, 201),
    ('{"lines":[{"product_id":"PRODUCT","quantity":1,"note":" trimmed "}]}', {}, 201),
    ('{"lines":[{"product_id":"PRODUCT","quantity":1,"note":"\\"quantity\\""}]}', {}, 201),
    ('{"lines":[{"product_id":"PRODUCT","quantity":1.0}]}', {}, 422),
    ('{"lines":[{"product_id":"PRODUCT","quantity":1e0}]}', {}, 422),
    ('{"lines":[{"product_id":"PRODUCT","quantity":true}]}', {}, 422),
    ('{"lines":[{"product_id":"PRODUCT","quantity":1,"quantity":2}]}', {}, 422),
    ('{"lines":[{"product_id":"PRODUCT","quantity":1,"price":1}]}', {}, 422),
    ('{"lines":[],"lines":[{"product_id":"PRODUCT","quantity":1}]}', {}, 422),
    ('{"lines":[{"product_id":"PRODUCT","quantity":1,"note":"a","note":"b"}]}', {}, 422),
    ('{"lines":[{"product_id":"PRODUCT","quantity":1,"note":null}]}', {}, 422),
    ('{"lines":[{"product_id":"PRODUCT","quantity":1,"note":"a\tb"}]}', {}, 400),
    ('{"lines":[{"product_id":"PRODUCT","quantity":1,"note":"\x7f"}]}', {}, 422),
    ('{"lines":[{"product_id":"PRODUCT","quantity":101}]}', {}, 422),
    ('{"lines":[{"product_id":"' + UNKNOWN_ID + '","quantity":1}]}', {}, 409),
    ('{"lines":[{"product_id":"PRODUCT","quantity":1}]} x', {}, 400),
    ('{"lines":[{"product_id":"PRODUCT","quantity":1}]}', {"Idempotency-Key": "a b"}, 400),
    (
        '{"lines":[{"product_id":"PRODUCT","quantity":1}]}',
        {"Authorization": "Bearer nonsense"},
        401,
    ),
    ('{"lines":[{"product_id":"PRODUCT","quantity":1}]}', {"Authorization": "Basic Zm9v"}, 401),
    ('{"lines":[{"product_id":"PRODUCT","quantity":1}]}', {"Content-Type": "text/plain"}, 415),
]


@pytest.mark.parametrize(("content", "headers", "status"), REQUESTS)
async def test_order_body_and_headers_are_parsed_strictly(
    content, headers, status, scene: BarScene
) -> None:
    key = f"strict-{new_number()}"
    answer = await scene.customer.send(
        "POST",
        f"/bars/{scene.bar.slug}/orders",
        content=content.replace("PRODUCT", scene.bar.martini).encode(),
        headers={"Idempotency-Key": key, "Content-Type": "application/json", **headers},
    )
    assert answer.status_code == status, answer.text


async def test_table_guests_order_at_another_bar_is_refused_and_logged(
    scene: BarScene, http: Http
) -> None:
    table = await set_up_table(scene.merchant, scene.bar.slug)
    guest = await sit_down(http, scene.bar.slug, table)
    with structlog.testing.capture_logs() as lines:
        refused = await guest.post(
            f"/bars/{scene.other_bar.slug}/orders",
            {"lines": [{"product_id": scene.other_bar.martini, "quantity": 1}]},
            headers={"Idempotency-Key": "elsewhere"},
            status=403,
        )
    (line,) = [line for line in lines if line["event"] == "request.refused"]
    assert (line["code"], line["operation"]) == ("guest_elsewhere", "place_order")
    assert (line["account_id"], line["request_id"]) == (guest.account["id"], refused["request_id"])


async def test_order_distinguishes_an_unknown_session_an_unknown_bar_and_a_database_outage(
    scene: BarScene, member: OpenMember, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def code(token: str | None) -> str:
        answer = await scene.customer.send(
            "POST",
            "/bars/nowhere/orders",
            {"lines": [{"product_id": scene.bar.martini, "quantity": 1}]},
            headers={"Idempotency-Key": "key", "Authorization": f"Bearer {token}"},
        )
        return answer.json()["code"]

    async def silent(_: object) -> None:
        raise DatabaseUnavailable("it is starting")

    assert await code(new_token()) == "not_authenticated"
    assert await code(scene.customer.token) == "bar_not_found"
    monkeypatch.setattr(member.node, "rows", silent)
    assert await code(new_token()) == "database_unavailable"


async def test_a_stale_version_is_refused_with_the_current_one(scene: BarScene) -> None:
    placed = await order(scene.customer, scene.bar.slug, scene.bar.martini)
    path = f"/orders/{placed['id']}/transitions"
    await scene.merchant.post(path, {"to": "accepted"}, headers={"If-Match": '"1"'}, status=200)
    late = await scene.merchant.send(
        "POST", path, {"to": "rejected", "reason": "full"}, headers={"If-Match": '"1"'}
    )
    assert (late.status_code, late.json()["code"]) == (412, "stale_version")
    assert (late.headers["ETag"], late.json()["current_version"]) == ('"2"', 2)


@pytest.mark.security_check(28)
async def test_only_one_of_two_concurrent_transitions_succeeds(scene: BarScene) -> None:
    placed = await order(scene.customer, scene.bar.slug, scene.bar.martini)
    answers = await asyncio.gather(
        *(
            scene.merchant.send(
                "POST",
                f"/orders/{placed['id']}/transitions",
                {"to": to},
                headers={"If-Match": '"1"'},
            )
            for to in ("accepted", "rejected")
        )
    )
    assert sorted(answer.status_code for answer in answers) == [200, 412]


@pytest.mark.security_check(27)
async def test_customer_can_cancel_their_order_but_not_accept_it(scene: BarScene) -> None:
    placed = await order(scene.customer, scene.bar.slug, scene.bar.martini)
    path = f"/orders/{placed['id']}/transitions"
    match = {"If-Match": '"1"'}
    refused = await scene.customer.send("POST", path, {"to": "accepted"}, headers=match)
    assert refused.status_code == 403
    cancelled = await scene.customer.post(path, {"to": "cancelled"}, headers=match, status=200)
    assert cancelled["status"] == "cancelled"
    again = await scene.merchant.send("POST", path, {"to": "accepted"}, headers={"If-Match": '"2"'})
    assert (again.status_code, again.json()["code"]) == (409, "invalid_transition")


async def test_cancelling_an_order_in_preparation_requires_a_stock_disposition(
    scene: BarScene,
) -> None:
    placed = await order(scene.customer, scene.bar.slug, scene.bar.martini)
    path = f"/orders/{placed['id']}/transitions"
    for version, to in ((1, "accepted"), (2, "preparing")):
        await scene.merchant.post(
            path, {"to": to}, headers={"If-Match": f'"{version}"'}, status=200
        )
    match = {"If-Match": '"3"'}
    asked = await scene.merchant.send("POST", path, {"to": "cancelled"}, headers=match)
    assert (asked.status_code, asked.json()["code"]) == (422, "disposition_required")
    wasted = await scene.merchant.post(
        path,
        {"to": "cancelled", "reason": "spilled", "disposition": ["waste"]},
        headers=match,
        status=200,
    )
    assert wasted["history"][-1]["reason"] == "spilled"


async def test_paginated_order_list_has_each_order_exactly_once(http: Http) -> None:
    merchant, customer = await sign_up(http, "merchant"), await sign_up(http, "customer")
    bar = await open_bar(merchant)
    placed = [(await order(customer, bar.slug, bar.martini))["id"] for _ in range(5)]
    seen = list[str]()
    cursor: str | None = ""
    while cursor is not None:
        page = await customer.get(f"/me/orders?limit=2&cursor={cursor}" if cursor else
                                  "/me/orders?limit=2")  # fmt: skip
        seen += [one["id"] for one in page["items"]]
        cursor = page["next_cursor"]
    assert seen == list(reversed(placed))
    queue = await merchant.get(f"/bars/{bar.slug}/orders?sort=oldest&status=placed,accepted")
    assert [one["id"] for one in queue["items"]] == placed
    assert [one["number"] for one in queue["items"]] == [1, 2, 3, 4, 5]
