"""Tests request variants that HTTP allows and real clients and proxies use (RFC 9110, 9112)."""

import asyncio
import contextlib
import json
from urllib.parse import urlsplit

import pytest
from api_scene import PASSWORD, BarScene, Http, order

from bitebyte_e2e.waiting import DEADLINE_S

JSON = "Content-Type: application/json\r\n"


async def exchange(base_url: str, *sent: bytes) -> tuple[bytes, ...]:
    """Sends each part over one raw connection, and returns the response head for each."""
    url = urlsplit(base_url)
    reader, writer = await asyncio.open_connection(url.hostname, url.port)
    heads = list[bytes]()
    try:
        async with asyncio.timeout(DEADLINE_S):
            for part in sent:
                writer.write(part)
                heads.append(await reader.readuntil(b"\r\n\r\n"))
    finally:
        writer.close()
        with contextlib.suppress(ConnectionError):
            await writer.wait_closed()
    return tuple(heads)


@pytest.mark.parametrize("tags", ["*", '"1"', 'W/"1"', '"1-gzip"', '"7f", "1"', '"abc" ,, W/"1",'])
async def test_order_transition_accepts_weak_suffixed_and_listed_etags(
    tags: str, scene: BarScene
) -> None:
    """When they compress a response, nginx makes its ETag weak and Apache adds a suffix."""
    placed = await order(scene.customer, scene.bar.slug, scene.bar.martini)
    path = f"/orders/{placed['id']}/transitions"
    moved = await scene.merchant.post(
        path, {"to": "accepted"}, headers={"If-Match": tags}, status=200
    )
    assert moved["version"] == 2


async def test_if_match_wildcard_does_not_allow_a_transition_twice_or_on_a_missing_order(
    scene: BarScene,
) -> None:
    placed = await order(scene.customer, scene.bar.slug, scene.bar.martini)
    path, any_tag = f"/orders/{placed['id']}/transitions", {"If-Match": "*"}
    for to in ("accepted", "preparing", "ready"):
        await scene.merchant.post(path, {"to": to}, headers=any_tag, status=200)
    again = await scene.merchant.send("POST", path, {"to": "ready"}, headers=any_tag)
    assert (again.status_code, again.json()["code"]) == (409, "invalid_transition")
    nowhere = "/orders/0199c82c-c000-7000-8000-000000000000/transitions"
    missing = await scene.merchant.send("POST", nowhere, {"to": "ready"}, headers=any_tag)
    assert missing.status_code == 404


async def test_product_edit_accepts_the_if_match_wildcard_and_refuses_a_wrong_etag(
    scene: BarScene,
) -> None:
    path = f"/products/{scene.other_bar.martini}"
    for tags, status in (("*", 200), ('"999"', 412), ('"999", "abc"', 412)):
        edited = await scene.other_merchant.send(
            "PATCH", path, {"description": "Cold."}, headers={"If-Match": tags}
        )
        assert edited.status_code == status, edited.text


@pytest.mark.parametrize(
    ("known", "status"),
    [
        ("TAG", 304),
        ("W/TAG", 304),
        ('"a, b", TAG', 304),
        ("*", 304),
        ('"a"', 200),
        ("nonsense", 200),
    ],
)
@pytest.mark.parametrize("path", ["/api/v1/bars/SLUG/menu", "/"])
async def test_matching_if_none_match_gets_304(
    path: str, known: str, status: int, http: Http, scene: BarScene
) -> None:
    path = path.replace("SLUG", scene.bar.slug)
    # A linearizable read keeps earlier tests' orders from changing the menu between the requests.
    current = await http.client.get(path, params={"consistency": "linearizable"})
    tag = current.headers["etag"].removeprefix("W/")
    answer = await http.client.get(path, headers={"If-None-Match": known.replace("TAG", tag)})
    assert answer.status_code == status


@pytest.mark.parametrize(
    ("accepted", "is_packed"),
    [("gzip, deflate, br", True), ("GZIP;q=0.5", True), ("*", True), ("br;q=1, *;q=0.1", True),
     ("gzip;q=0", False), ("gzip; q=0.000, *", False), ("identity", False), ("", False)],
)  # fmt: skip
async def test_assets_are_gzipped_only_if_accept_encoding_allows_it(
    accepted: str, is_packed: bool, http: Http
) -> None:
    path = "/assets/page-1a2b3c.js"
    async with http.client.stream("GET", path, headers={"Accept-Encoding": accepted}) as answer:
        assert (answer.headers.get("content-encoding") == "gzip") == is_packed


@pytest.mark.parametrize(
    "headers",
    [
        {"Content-Type": "Application/JSON; Charset=UTF-8"},
        {"Content-Type": "application/json", "Content-Encoding": "Identity"},
        {"Content-Type": "application/json", "Accept": "text/html;q=0.9, */*;q=0.1"},
    ],
)
async def test_content_headers_and_the_bearer_scheme_are_case_insensitive(
    headers: dict[str, str], scene: BarScene
) -> None:
    token = {"Authorization": f"bearer {scene.customer.token}"}
    answer = await scene.customer.client.patch(
        "/api/v1/me", content=b'{"locale": "en"}', headers=headers | token
    )
    assert answer.status_code == 200, answer.text


async def test_trailing_slash_in_a_path_is_ignored(scene: BarScene) -> None:
    assert (await scene.merchant.send("GET", "/me/")).status_code == 200
    lines = [{"product_id": scene.bar.martini, "quantity": 1}]
    placed = await scene.customer.send(
        "POST",
        f"/bars/{scene.bar.slug}/orders/",
        {"lines": lines},
        headers={"Idempotency-Key": "slash"},
    )
    assert placed.status_code == 201, placed.text
    for path in ("/nowhere/", "/"):
        assert (await scene.merchant.send("GET", path)).status_code == 404


async def test_absolute_form_http_1_0_and_chunked_requests_are_accepted(base_url: str) -> None:
    body = json.dumps({"email": "nobody@example.org", "password": PASSWORD}).encode()
    post = f"POST /api/v1/session HTTP/1.1\r\nhost: bar\r\n{JSON}".encode()
    heads = await exchange(
        base_url,
        b"GET http://bar.example/livez HTTP/1.1\r\nHost: bar.example\r\n\r\n",
        b"GET /livez HTTP/1.0\r\n\r\n",
    )
    assert all(b" 200 " in head.splitlines()[0] for head in heads), heads
    assert b"connection: close" in heads[1].lower()
    (chunked,) = await exchange(
        base_url,
        post + b"Transfer-Encoding: chunked\r\n\r\n%x\r\n%s\r\n0\r\n\r\n" % (len(body), body),
    )
    assert b" 401 " in chunked.splitlines()[0]


async def test_expect_100_continue_gets_100_or_an_early_refusal(base_url: str) -> None:
    body = json.dumps({"email": "nobody@example.org", "password": PASSWORD}).encode()
    post = f"POST /api/v1/session HTTP/1.1\r\nHost: bar\r\n{JSON}Expect: 100-continue\r\n".encode()
    asked = post + b"Content-Length: %d\r\n\r\n"
    go_on, answer, next_one = await exchange(
        base_url, asked % len(body), body, b"GET /livez HTTP/1.1\r\nHost: bar\r\n\r\n"
    )
    assert go_on.startswith(b"HTTP/1.1 100 ")
    assert answer.startswith(b"HTTP/1.1 401 ")
    assert b"HTTP/1.1 200 " in next_one
    # The node must close, because it cannot know whether the client will still send the body.
    (refused,) = await exchange(base_url, asked % 20_000_000)
    assert refused.startswith(b"HTTP/1.1 413 ")
    assert b"connection: close" in refused.lower()
