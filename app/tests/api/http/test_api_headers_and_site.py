"""Tests common response headers, allowed methods, static files and the health endpoints."""

import asyncio
from typing import Any

import pytest
from api_scene import BarScene, Http
from starlette.types import Receive, Scope, Send

from bitebyte.api.http.headers import common_headers
from bitebyte.api.http.middleware import EdgeMiddleware
from bitebyte.main import OpenMember
from bitebyte_e2e.waiting import DEADLINE_S

SECURITY = {
    "x-content-type-options": "nosniff",
    "referrer-policy": "no-referrer",
    "cross-origin-opener-policy": "same-origin",
    "permissions-policy": "camera=(self), microphone=(), geolocation=(), payment=(), usb=()",
}


@pytest.mark.parametrize(
    "path",
    ["/", "/livez", "/readyz", "/api/v1/bars", "/api/v1/nowhere", "/api/v1/openapi.json",
     "/assets/page-1a2b3c.js", "/assets/gone.js", "/orders/some/page", "/%00"],
)  # fmt: skip
@pytest.mark.security_check(34, 35, 36)
async def test_every_response_has_the_security_headers_and_a_request_id(
    path: str, http: Http, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("bitebyte.api.app.openapi_document", dict)  # Building it takes seconds.
    answer = await http.client.get(path)
    for name, value in SECURITY.items():
        assert answer.headers[name] == value
    policy = answer.headers["content-security-policy"]
    assert "default-src 'self'" in policy
    assert "frame-ancestors 'none'" in policy
    assert "unsafe" not in policy
    assert "server" not in answer.headers
    assert "access-control-allow-origin" not in answer.headers
    assert len(answer.headers.get_list("x-request-id")) == 1
    if path.startswith("/api"):
        assert len(answer.headers.get_list("bitebyte-index")) == 1
        assert answer.headers["cache-control"] in {"no-store", "no-cache"}


@pytest.mark.security_check(36)
async def test_hsts_header_is_sent_only_with_https() -> None:
    assert any(name == b"strict-transport-security" for name, _ in common_headers(is_secure=True))
    names = {name for name, _ in common_headers(is_secure=False)}
    assert b"strict-transport-security" not in names


@pytest.mark.parametrize(
    ("method", "path", "allow"),
    [
        ("DELETE", "/api/v1/bars", "GET, HEAD, POST"),
        ("GET", "/api/v1/accounts", "POST"),
        ("HEAD", "/api/v1/accounts", "POST"),
        ("PUT", "/api/v1/me", "GET, HEAD, PATCH"),
        ("OPTIONS", "/api/v1/session", "DELETE, POST"),
        ("TRACE", "/api/v1/cluster", "GET, HEAD"),
        ("PROPFIND", "/api/v1/cluster", "GET, HEAD"),
        ("POST", "/", "GET, HEAD"),
        ("POST", "/livez", "GET, HEAD"),
    ],
)
@pytest.mark.security_check(40)
async def test_unsupported_method_gets_405_with_an_allow_header(
    method: str, path: str, allow: str, http: Http
) -> None:
    answer = await http.client.request(method, path)
    assert (answer.status_code, answer.headers["Allow"]) == (405, allow)
    if method != "HEAD":
        assert answer.json()["code"] == "method_not_allowed"


@pytest.mark.parametrize(
    "path", ["/docs", "/redoc", "/openapi.json", "/metrics", "/debug", "/raft", "/admin"]
)
@pytest.mark.security_check(45)
async def test_debug_and_admin_paths_are_not_served_on_the_public_listener(
    path: str, http: Http
) -> None:
    answer = await http.client.get(f"/api{path}")
    assert (answer.status_code, answer.json()["code"]) == (404, "not_found")
    # Outside /api, the site serves its own not-found page.
    page = await http.client.get(path)
    assert page.headers["content-type"].startswith("text/html")


async def test_head_returns_the_headers_of_get_without_a_body(scene: BarScene) -> None:
    for path in ("/bars", "/me", f"/bars/{scene.bar.slug}/menu", "/nowhere"):
        get = await scene.merchant.send("GET", path)
        head = await scene.merchant.send("HEAD", path)
        assert (head.status_code, head.content) == (get.status_code, b"")
        assert head.headers.get("etag") == get.headers.get("etag")
        assert head.headers["content-length"] == get.headers["content-length"]


@pytest.mark.security_check(33)
async def test_get_requests_do_not_change_the_replicated_state(
    scene: BarScene, member: OpenMember
) -> None:
    paths = ["/bars", "/me", "/me/orders", "/cluster", "/openapi.json"]
    paths += [
        f"/bars/{scene.bar.slug}{rest}"
        for rest in ("", "/menu", "/menu?q=a", "/orders", "/alerts", "/ingredients", "/products",
                     "/stock-movements", "/menu-export")
    ]  # fmt: skip
    paths += [f"/ingredients/{scene.bar.gin}", f"/products/{scene.bar.martini}"]
    async with asyncio.timeout(DEADLINE_S):
        while True:
            before = member.node.status()
            for path in paths:
                assert (await scene.merchant.send("GET", path)).status_code == 200, path
            after = member.node.status()
            # The leader may write entries of its own during one attempt, but not during all.
            if (after.state_hash, after.last_index) == (before.state_hash, before.last_index):
                break


async def test_site_routes_serve_the_index_page_and_assets_are_compressed_and_immutable(
    http: Http,
) -> None:
    for path in ("/", "/index.html", "/bars/night-owl/menu"):
        page = await http.client.get(path)
        assert page.status_code == 200
        assert page.headers["cache-control"] == "no-cache"
        assert "<title>BiteByte</title>" in page.text
        same = await http.client.get(path, headers={"If-None-Match": page.headers["etag"]})
        assert (same.status_code, same.content) == (304, b"")
    script = await http.client.get("/assets/page-1a2b3c.js")
    assert script.headers["content-type"] == "text/javascript; charset=utf-8"
    assert script.headers["content-encoding"] == "gzip"
    assert "immutable" in script.headers["cache-control"]
    plain = await http.client.get("/assets/page-1a2b3c.js", headers={"Accept-Encoding": "identity"})
    assert plain.text == script.text
    assert "content-encoding" not in plain.headers
    assert (await http.client.get("/assets/gone.js")).status_code == 404


async def test_manifest_is_served_and_the_service_worker_is_always_revalidated(http: Http) -> None:
    """A cached service worker would keep serving an old version of the site."""
    worker = await http.client.get("/worker.js")
    assert worker.headers["content-type"] == "text/javascript; charset=utf-8"
    assert worker.headers["cache-control"] == "no-cache"
    assert "default-src 'self'" in worker.headers["content-security-policy"]
    manifest = await http.client.get("/manifest.webmanifest")
    assert manifest.headers["content-type"] == "application/manifest+json"
    assert manifest.json()["name"] == "BiteByte"


async def test_path_traversal_cannot_read_files_outside_the_site(http: Http) -> None:
    for path in ("/..%2f..%2fetc/passwd", "/assets/..%2fdsn", "/%2e%2e/dsn", "/assets//etc/passwd"):
        answer = await http.client.get(path)
        assert "postgres" not in answer.text
        assert "root:" not in answer.text


async def test_leader_reports_live_and_ready(http: Http) -> None:
    assert (await http.client.get("/livez")).json() == {"status": "live"}
    ready = await http.client.get("/readyz")
    assert (ready.status_code, ready.json()["status"]) == (200, "ready")


@pytest.mark.security_check(44)
async def test_unhandled_exception_gets_500_with_a_request_id_and_no_details() -> None:
    async def broken(scope: Scope, receive: Receive, send: Send) -> None:
        raise KeyError("SELECT secret FROM /etc/passwd")

    async def receive() -> Any:
        return {"type": "http.disconnect"}

    sent = list[Any]()

    async def send(message: Any) -> None:
        sent.append(message)

    edge = EdgeMiddleware(broken, common_headers=(), applied_index=lambda: 7)
    scope = {"type": "http", "method": "GET", "path": "/api/v1/x", "raw_path": b"/api/v1/x",
             "query_string": b"", "headers": []}  # fmt: skip
    await edge(scope, receive, send)
    assert sent[0]["status"] == 500
    headers = dict(sent[0]["headers"])
    assert headers[b"content-type"] == b"application/problem+json"
    assert headers[b"x-request-id"] in sent[1]["body"]
    assert b"secret" not in sent[1]["body"]


async def test_cluster_route_reports_the_leader_and_the_state_hash_at_a_recent_index(
    http: Http,
) -> None:
    cluster = await http.get("/cluster")
    assert (cluster["cluster_id"], cluster["leader_id"]) == ("4242", "17")
    (member,) = cluster["members"]
    assert (member["id"], member["name"], member["role"]) == ("17", "node-1", "leader")
    assert (member["voter"], member["healthy"], member["lag"]) == (True, True, 0)
    index = cluster["state"]["index"]
    assert len(cluster["state"]["hash"]) == 64
    assert (await http.get(f"/cluster?at={index}"))["state"] == cluster["state"]
    earlier = await http.get(f"/cluster?at={index - 1}")
    assert earlier["state"]["hash"] != cluster["state"]["hash"]
