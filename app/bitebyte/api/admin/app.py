"""Builds the ASGI application of a node's admin API."""

import ipaddress
from collections.abc import Callable, Iterable
from typing import Final

from fastapi import APIRouter, FastAPI
from starlette.types import ASGIApp, Receive, Scope, Send

from bitebyte.api.admin import halts, identity, log_pages, members, snapshots, verification
from bitebyte.api.admin.bootstrap import BootstrapCallback, bootstrap_router
from bitebyte.api.admin.problems import add_admin_exception_handlers
from bitebyte.api.admin.state import AdminState, Diagnosis, StoredEntries
from bitebyte.api.health import health_routes
from bitebyte.api.http.errors import problem_of_denied
from bitebyte.api.http.headers import SECURITY_HEADERS
from bitebyte.api.http.middleware import EdgeMiddleware, send_problem
from bitebyte.node.node import Node
from bitebyte.service.kernel.errors import Denied

ADMIN_PATH: Final = "/admin/v1"

BROWSER_HEADERS: Final = frozenset({b"origin", b"sec-fetch-site", b"sec-fetch-mode"})


def create_admin_app(
    node: Node,
    entries: StoredEntries,
    *,
    is_tls: bool,
    found: BootstrapCallback | None = None,
    of_process: Iterable[APIRouter] = (),
    diagnose: Callable[[], Diagnosis] = Diagnosis,
) -> ASGIApp:
    """Returns the admin API of a running node.

    Without TLS it trusts every client, so it must be served on loopback only. The bootstrap route
    exists only if `found` is given. `of_process` adds routes for components outside the node.
    """
    api = FastAPI(title="BiteByte admin API", openapi_url=None, docs_url=None, redoc_url=None)
    api.state.admin = AdminState(node, entries, diagnose)
    add_admin_exception_handlers(api)
    for part in (identity, members, log_pages, halts, verification, snapshots):
        api.include_router(part.router, prefix=ADMIN_PATH)
    if found is not None:
        api.include_router(bootstrap_router(found), prefix=ADMIN_PATH)
    for router in of_process:
        api.include_router(router, prefix=ADMIN_PATH)
    api.router.routes.extend(health_routes(node, prefix=ADMIN_PATH))
    return EdgeMiddleware(
        RejectBrowsers(api, is_tls=is_tls),
        common_headers=SECURITY_HEADERS,
        applied_index=lambda: node.applied_index,
    )


class RejectBrowsers:
    """Middleware that rejects browser requests, so that a web page on the operator's machine cannot
    reach the admin listener (OWASP: CSRF, DNS rebinding)."""

    def __init__(self, inner: ASGIApp, *, is_tls: bool) -> None:
        self._inner = inner
        self._is_tls = is_tls

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if self._is_from_browser(scope["headers"]):
            refused = Denied("cross_site_request", "The admin API is for programs, not browsers.")
            await send_problem(send, problem_of_denied(refused, scope["state"]["request_id"]))
            return
        await self._inner(scope, receive, send)

    def _is_from_browser(self, headers: Iterable[tuple[bytes, bytes]]) -> bool:
        named = dict(headers)
        if not BROWSER_HEADERS.isdisjoint(named):
            return True
        # DNS rebinding: an attacker's host name may resolve to this machine, so check `Host`.
        return not self._is_tls and not _is_loopback(named.get(b"host", b"").decode("latin-1"))


def _is_loopback(host_header: str) -> bool:
    host = host_header.rpartition(":")[0] if not host_header.endswith("]") else host_header
    host = (host or host_header).removeprefix("[").removesuffix("]")
    if host == "localhost":
        return True
    try:
        return ipaddress.ip_address(host).is_loopback
    except ValueError:
        return False
