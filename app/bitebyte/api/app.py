"""Assembles a node's public API, site and health probes into one ASGI application."""

import asyncio
from functools import cache, partial
from pathlib import Path
from typing import Any

import msgspec
from fastapi import FastAPI
from starlette.requests import Request
from starlette.responses import Response
from starlette.routing import Route
from starlette.types import Receive, Scope, Send

from bitebyte import __version__
from bitebyte.api.health import health_routes
from bitebyte.api.http.admission_control import AdmissionControl
from bitebyte.api.http.cors import PREFLIGHT_HEADERS, MemberOrigins
from bitebyte.api.http.deps import AppState
from bitebyte.api.http.dispatch import Dispatcher
from bitebyte.api.http.errors import problem_of_outage
from bitebyte.api.http.event_stream import OpenStreams
from bitebyte.api.http.exception_handlers import add_exception_handlers
from bitebyte.api.http.headers import common_headers
from bitebyte.api.http.middleware import API_PREFIX, HEALTH_PATHS, EdgeMiddleware, send_problem
from bitebyte.api.http.order_refusals import OrderRefusalLog
from bitebyte.api.http.rate_limits import RateLimits
from bitebyte.api.http.request_meter import IS_SITE, RequestMeter
from bitebyte.api.http.request_traces import RequestTraces
from bitebyte.api.http.routing import LazyRoute
from bitebyte.api.http.settings import CONNECTIONS_MAX, ApiSettings
from bitebyte.api.http.strict_route import BASE_PATH
from bitebyte.api.openapi import build_api, openapi_document
from bitebyte.api.public_url import PublicUrlRedirect, proxy_check_route
from bitebyte.api.site import DOCS_FILE, DOCS_PATH, Site, load_site
from bitebyte.api.wire.http_protocol import BoundedProtocol
from bitebyte.api.wire.idle_connections import IdleConnections
from bitebyte.node.node import Node
from bitebyte.node.types import NodeError
from bitebyte.repository.errors import LockLost
from bitebyte.repository.reads.queries import Queries
from bitebyte.service.accounts.oidc_provider import OidcProvider
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.clock import Clock, SystemClock
from bitebyte.service.kernel.ids import IdSource, Uuid7Source
from bitebyte.service.kernel.keyring import Keyring
from bitebyte.service.kernel.tokens import TokenSource, new_token
from bitebyte.service.outbound.page_client import PageClient
from bitebyte.service.outbound.public_client import PublicClient
from bitebyte.service.services import Services
from bitebyte.telemetry.metrics import Metrics
from bitebyte.telemetry.order_lines import OrderLineLimit
from bitebyte.telemetry.tracing import Tracer

FLOOR_WAIT_S_MAX = 3.0
"""Covers an election, and the leader's first checks that raise the command level."""

_DIAGNOSTIC_PATHS = frozenset((*HEALTH_PATHS, f"{BASE_PATH}/cluster"))
"""These read no bar's data, so they respond at any command level."""


class App:
    """A node's ASGI application. Call `close_streams` to stop without waiting for event streams."""

    def __init__(
        self,
        edge: EdgeMiddleware,
        streams: OpenStreams,
        services: Services,
    ) -> None:
        self.requests = edge.meter
        self.services = services
        self.order_meter = services.order_meter
        self._outermost = edge
        self._streams = streams

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        await self._outermost(scope, receive, send)

    def server_options(self, *, connections_max: int = CONNECTIONS_MAX) -> dict[str, Any]:
        """Returns the `uvicorn.Config` options that enforce one server's connection limits."""
        protocol = partial(BoundedProtocol, idle=IdleConnections(), connections_max=connections_max)
        return {"http": protocol}

    @property
    def stream_count(self) -> int:
        return self._streams.count

    def close_streams(self) -> None:
        """Ends all event streams. Their clients resume on another node."""
        self._streams.close()


def create_app(
    *,
    node: Node,
    queries: Queries,
    settings: ApiSettings,
    site_dir: Path | None,
    clock: Clock | None = None,
    ids: IdSource | None = None,
    token_source: TokenSource = new_token,
    tracer: Tracer | None = None,
    metrics: Metrics | None = None,
    webhook_client: PublicClient | None = None,
    page_client: PageClient | None = None,
    keyring: Keyring | None = None,
    oidc: OidcProvider | None = None,
) -> App:
    """Returns the application that serves the site, API and health probes of a running node.

    `site_dir` is the built site, or None. Without `metrics`, measurements are not exported. Without
    `page_client`, recipe links are off. Raises SiteError if `site_dir` is not the site.
    """
    metrics = metrics or Metrics()
    clock, ids = clock or SystemClock(), ids or Uuid7Source()
    public_url = settings.public_url
    services = Services(
        Backend(
            node=node,
            queries=queries,
            clock=clock,
            ids=ids,
            keyring=keyring,
            public_url=public_url,
            requires_setup_link=settings.requires_setup_link,
            has_setup_folder=settings.has_setup_folder,
        ),
        new_token=token_source,
        metrics=metrics,
        webhook_client=webhook_client or PublicClient(),
        page_client=page_client,
        oidc=oidc,
    )
    streams = OpenStreams(settings.streams_max, metrics.orders, percent=settings.rate_limit_percent)
    cluster_id = node.identity.cluster_id
    api = _build_served_api(node)
    rates = RateLimits(settings.rate_limit_percent)
    pages = MemberOrigins(
        node,
        is_secure=settings.cookie_secure,
        link_origin=settings.link_origin,
        public_url=public_url,
    )
    api.state.bitebyte = AppState(services, settings, streams, cluster_id, rates, pages=pages)
    site = Site(load_site(site_dir), pages)
    if public_url is not None or not settings.cookie_secure:
        site = PublicUrlRedirect(site, settings)
    if public_url is not None:
        api.router.routes.append(proxy_check_route(settings, cluster_id))
    routes = Dispatcher(api)

    async def dispatch(scope: Scope, receive: Receive, send: Send) -> None:
        path: str = scope["path"]
        if scope["method"] == "OPTIONS" and pages.cors_headers(scope["headers"]):
            await send({"type": "http.response.start", "status": 204, "headers": PREFLIGHT_HEADERS})
            await send({"type": "http.response.body", "body": b""})
        elif node.has_lost_database and path.startswith(API_PREFIX):
            await send_problem(send, problem_of_outage(LockLost(), scope["state"]["request_id"]))
        elif path == DOCS_PATH:
            scope[IS_SITE] = True
            await site({**scope, "path": DOCS_FILE}, receive, send)
        elif path.startswith(API_PREFIX) or path == "/api" or path in HEALTH_PATHS:
            # Some clients and proxies add a trailing slash. A redirect would lose a POST.
            scope["path"] = path.removesuffix("/")
            if node.is_below_floor and scope["path"] not in _DIAGNOSTIC_PATHS:
                try:
                    await node.wait_for_floor(timeout_s=FLOOR_WAIT_S_MAX)
                except NodeError as error:
                    await send_problem(send, problem_of_outage(error, scope["state"]["request_id"]))
                    return
            await routes(scope, receive, send)
        else:
            scope[IS_SITE] = True
            await site(scope, receive, send)

    edge = EdgeMiddleware(
        AdmissionControl(dispatch, services.placing),
        common_headers=common_headers(is_secure=settings.is_secure),
        applied_index=lambda: node.applied_index,
        is_leaving=lambda: node.sends_clients_on,
        traces=None if tracer is None else RequestTraces(tracer, is_proxied=settings.proxies > 0),
        meter=RequestMeter(
            metrics.requests, [one for one in api.routes if isinstance(one, LazyRoute)]
        ),
        cors_headers=pages.cors_headers,
        order_refusals=OrderRefusalLog(
            OrderLineLimit(metrics.orders.lines_dropped.at("refusal")), services.bars.id_at_once
        ),
    )
    return App(edge, streams, services)


def _encoded_document() -> bytes:
    return msgspec.json.encode(openapi_document(version=__version__))


def _build_served_api(node: Node) -> FastAPI:
    api = build_api(is_lazy=True)
    add_exception_handlers(api)

    @cache
    def building() -> asyncio.Task[bytes]:
        # Building the document takes seconds: too slow for the event loop or for startup.
        return asyncio.create_task(asyncio.to_thread(_encoded_document))

    async def openapi(request: Request) -> Response:
        del request
        document = await asyncio.shield(building())
        return Response(
            document, media_type="application/json", headers={"Cache-Control": "no-cache"}
        )

    api.router.routes.append(Route(f"{BASE_PATH}/openapi.json", openapi, methods=["GET"]))
    api.router.routes.extend(health_routes(node))
    return api
