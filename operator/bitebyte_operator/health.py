"""Serves /livez, /readyz and /metrics. They are read-only and not secret, so HTTP is enough."""

import asyncio
import contextlib
from collections.abc import AsyncGenerator, Callable, Mapping
from typing import Final

from aiohttp import web

from bitebyte_operator.metrics.recording import Metrics

REQUEST_S_MAX: Final = 5.0
REQUEST_BYTES_MAX: Final = 8192
CONNECTIONS_MAX: Final = 32
"""Enough for a kubelet and a few scrapers. Further connections are closed at once."""


@contextlib.asynccontextmanager
async def serving_health(
    probes: Mapping[str, Callable[[], str]], metrics: Metrics, *, host: str, port: int
) -> AsyncGenerator[int]:
    """Runs the server while the context is open, and yields its port. `probes` has the check
    for each path, which returns an error message, or "" if it passes. Raises OSError."""

    async def respond(request: web.BaseRequest) -> web.Response:
        if request.method not in ("GET", "HEAD"):
            response = web.Response(status=405, text="GET only\n", headers={"Allow": "GET, HEAD"})
        elif request.path == "/metrics":
            body, content_type = metrics.exposition(request.headers.get("Accept", ""))
            response = web.Response(body=body, headers={"Content-Type": content_type})
        elif request.path in probes:
            problem = probes[request.path]()
            response = web.Response(status=503 if problem else 200, text=f"{problem or 'ok'}\n")
        else:
            response = web.Response(status=404, text="/metrics, /livez, /readyz\n")
        response.force_close()
        return response

    server = _BoundedServer(respond, access_log=None, max_field_size=REQUEST_BYTES_MAX)
    # An operator that has lost its Lease must not wait for a scraper before it exits.
    runner = web.ServerRunner(server, shutdown_timeout=0.1)
    await runner.setup()
    try:
        await web.TCPSite(runner, host, port).start()
        yield runner.addresses[0][1]
    finally:
        await runner.cleanup()


class _BoundedServer(web.Server):
    """Limits the number and lifetime of connections, which aiohttp does not."""

    def connection_made(self, handler: web.RequestHandler, transport: asyncio.Transport) -> None:
        super().connection_made(handler, transport)
        lifetime_s = REQUEST_S_MAX if len(self.connections) <= CONNECTIONS_MAX else 0
        asyncio.get_running_loop().call_later(lifetime_s, transport.close)
