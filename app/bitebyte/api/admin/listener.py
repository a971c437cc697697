"""Serves the admin API or the metrics on a separate address."""

import asyncio
import contextlib
import socket
import ssl
import time
from collections.abc import AsyncGenerator, Generator
from typing import Final

import structlog
import uvicorn
from starlette.types import ASGIApp

from bitebyte.transport import ReloadingTls

ADMIN_BACKLOG: Final = 64
ADMIN_CONNECTIONS_MAX: Final = 64
"""Enough for a few operators and a controller. Further requests are refused, not queued."""

ADMIN_IDLE_S: Final = 30
"""Must exceed the operator's 5 s keep-alive, because a request that races with the server's close
has an unknown outcome. There are few such connections, so keeping them is cheap."""

ADMIN_SHUTDOWN_S: Final = 5
"""The grace period for requests in flight when the node stops."""

log = structlog.get_logger()


class Server(uvicorn.Server):
    """A uvicorn server without signal handlers; the composition root decides when to exit."""

    def __init__(self, config: uvicorn.Config) -> None:
        self._exit = asyncio.Event()
        super().__init__(config)

    @property
    def should_exit(self) -> bool:
        return self._exit.is_set()

    @should_exit.setter
    def should_exit(self, value: bool) -> None:  # pyright: ignore[reportIncompatibleVariableOverride]  uvicorn only reads and assigns it
        if value:
            self._exit.set()

    async def main_loop(self) -> None:
        """Updates the `Date` header at each full second, so that all servers share one wake-up.
        uvicorn's own loop wakes ten times a second to poll `should_exit`."""
        while not await self.on_tick(0):
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(1.01 - time.time() % 1):
                    await self._exit.wait()

    @contextlib.contextmanager
    def capture_signals(self) -> Generator[None]:
        yield


@contextlib.asynccontextmanager
async def serving_admin(
    app: ASGIApp, *, host: str, port: int, tls: ReloadingTls | None, event: str = "admin.started"
) -> AsyncGenerator[int]:
    """Serves `app` for the duration of the context, and yields the port.

    With `tls`, clients must present a certificate from its CA. Raises OSError if the address cannot
    be bound.
    """
    context = tls.server_context if tls is not None else None
    listening = socket.create_server(
        (host, port),
        family=socket.AF_INET6 if ":" in host else socket.AF_INET,
        backlog=ADMIN_BACKLOG,
    )
    with listening:
        port = listening.getsockname()[1]
        server = Server(server_config(app, context))
        task = asyncio.create_task(server.serve(sockets=[listening]))
        log.info(event, host=host, port=port, is_tls=context is not None)
        try:
            yield port
        finally:
            server.should_exit = True
            await task


def server_config(app: ASGIApp, context: ssl.SSLContext | None) -> uvicorn.Config:
    """Returns a uvicorn configuration for a small number of trusted clients."""

    def made_before(*_: object) -> ssl.SSLContext:
        assert context is not None, "asked for with TLS only"
        return context

    return uvicorn.Config(
        app,
        loop="none",
        http="h11",
        ws="none",
        lifespan="off",
        log_config=None,
        access_log=False,
        server_header=False,
        proxy_headers=False,
        limit_concurrency=ADMIN_CONNECTIONS_MAX,
        timeout_keep_alive=ADMIN_IDLE_S,
        timeout_graceful_shutdown=ADMIN_SHUTDOWN_S,
        ssl_context_factory=made_before if context is not None else None,
    )
