"""Serves `GET /metrics` on a separate address, because it names ingredients and members, which
guests should not see. It responds in any state of the node."""

from collections.abc import Callable
from typing import Final

from starlette.requests import Request
from starlette.responses import PlainTextResponse, Response
from starlette.types import Receive, Scope, Send

from bitebyte.telemetry.exposition import expose
from bitebyte.telemetry.metrics import Metrics

PATH: Final = "/metrics"


class MetricsPage:
    """The ASGI application. `refresh` updates the metrics before each scrape, and must not contact
    the database or other members."""

    def __init__(self, metrics: Metrics, refresh: Callable[[], None]) -> None:
        self._metrics = metrics
        self._refresh = refresh

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] == "http":
            answer = await self._respond(Request(scope))
            await answer(scope, receive, send)

    async def _respond(self, request: Request) -> Response:
        if request.scope["path"] != PATH:
            return PlainTextResponse(f"Only {PATH} is served on this port.\n", 404)
        if request.method not in ("GET", "HEAD"):
            return PlainTextResponse("GET is what works here.\n", 405, {"Allow": "GET, HEAD"})
        self._refresh()
        accept = request.headers.get("accept", "")
        body, content_type, used_s = await expose(self._metrics.registry, accept)
        self._metrics.runtime.scrape_duration.set(used_s)
        return Response(body, headers={"Content-Type": content_type})
