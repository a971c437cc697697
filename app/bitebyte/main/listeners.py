"""The process's listening sockets and HTTP servers. The sockets stay open across members."""

import asyncio
import contextlib
import resource
import socket
import ssl
from collections.abc import AsyncGenerator, Callable
from typing import Any, Final, cast

import uvicorn
from starlette.types import ASGIApp, Receive, Scope, Send

from bitebyte.api.admin.listener import Server, server_config
from bitebyte.api.app import App
from bitebyte.api.health import health_without_member
from bitebyte.api.http.errors import problem
from bitebyte.api.http.middleware import send_problem
from bitebyte.api.http.settings import CONNECTIONS_MAX, STREAMS_MAX
from bitebyte.config import Address
from bitebyte.main.acceptor import HttpAcceptor, HttpsRedirect
from bitebyte.transport import ReloadingTls

HTTP_BACKLOG: Final = 1024
HTTP_UNREAD_MS: Final = 30_000
"""A client that acknowledges no response data for this long is dropped (TCP_USER_TIMEOUT)."""

_MACOS_OPEN_MAX: Final = 10_240

HTTP_SHUTDOWN_S: Final = 5
"""The grace period for responses in progress at shutdown. Event streams end immediately."""

LAST_CALL_S: Final = 0.1
"""While draining, the remaining connections are closed after this long without a request."""

LAST_CALL_FOR_GOOD_S: Final = 0.5
"""The quiet period when the socket closes for good. A proxy keeps spare connections, and on a busy
machine may pause 0.1 s between requests. Each response closes its connection, so the spares soon
run out."""

PROBE_AFTER_S: Final = 60
"""The idle time before a TCP keepalive probe. Load balancers silently drop a connection that has
been idle for four minutes or more."""

MEMBER_PATIENCE_S: Final = 5.0
"""How long an admin request waits for a member to start, which normally takes a tenth of this."""

Middleware = Callable[[ASGIApp], ASGIApp]


class CurrentApp:
    """Forwards requests to the current app. While there is none, requests wait for the next one."""

    def __init__(self) -> None:
        self._app: ASGIApp | None = None
        self._is_shown = asyncio.Event()

    def show(self, app: ASGIApp) -> None:
        """Makes `app` the current app."""
        self._app = app
        self._is_shown.set()

    def hide(self) -> None:
        """Makes requests wait until the next `show`."""
        self._is_shown.clear()

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        try:
            async with asyncio.timeout(MEMBER_PATIENCE_S):
                await self._is_shown.wait()
        except TimeoutError:
            text = "This node is starting: its database is not ready yet. Try again."
            await send_problem(send, problem("node_starting", text, request_id=""))
            return
        assert self._app is not None, "it was shown"
        await self._app(scope, receive, send)


class HttpServer(Server):
    """Serves one member's site and API with uvicorn. The process, not uvicorn, handles signals.

    With `tls`, plain HTTP requests are redirected to HTTPS. This covers addresses typed without
    `https://`, and QR codes printed before there was a certificate.
    """

    def __init__(
        self, app: App, tls: ReloadingTls | None = None, middleware: Middleware | None = None
    ) -> None:
        served = app if middleware is None else middleware(app)
        self._tls = None if tls is None else tls.server_context
        self._door: HttpAcceptor | None = None
        has_proxy = app.services.bars.backend.public_url is not None
        super().__init__(
            uvicorn.Config(
                served if tls is None else HttpsRedirect(served, has_proxy=has_proxy),
                loop="none",
                **app.server_options(connections_max=_connections_max()),
                ws="none",
                lifespan="off",
                log_config=None,
                access_log=False,
                server_header=False,
                date_header=True,
                proxy_headers=False,
                backlog=HTTP_BACKLOG,
                timeout_graceful_shutdown=HTTP_SHUTDOWN_S,
                ssl_context_factory=None if tls is None else self._made_before,
            )
        )

    def _made_before(self, *_: object) -> ssl.SSLContext:
        assert self._tls is not None, "asked for with TLS only"
        return self._tls

    async def startup(self, sockets: list[socket.socket] | None = None) -> None:
        """Accepts connections through `HttpAcceptor` instead of the event loop's server."""
        await super().startup([])
        assert sockets is not None, "this node listens before it serves"
        for listening in sockets:
            self._door = HttpAcceptor(listening, self._tls, self._new_protocol)
            self.servers.append(cast("asyncio.Server", self._door))

    async def last_call(self, listening: socket.socket | None) -> None:
        """Stops accepting connections, and serves the open ones until they go quiet. A client whose
        connection closes during a request cannot know whether the request was processed.

        Closes `listening`. Pass None if a later member will use the socket.
        """
        for server in self.servers:
            server.close()
        if listening is not None:
            self._take_waiting(listening)
        loop = asyncio.get_running_loop()
        asked_s = loop.time()
        until_s = asked_s + HTTP_SHUTDOWN_S
        quiet_s = LAST_CALL_S if listening is None else LAST_CALL_FOR_GOOD_S
        while loop.time() < until_s:
            answered = self.server_state.total_requests
            await asyncio.sleep(LAST_CALL_S)
            if self._is_asked_since(answered):
                asked_s = loop.time()
            elif not self.server_state.connections or loop.time() >= asked_s + quiet_s:
                return

    def _is_asked_since(self, answered: int) -> bool:
        """Returns whether a request was completed since `answered`, or a handshake is running."""
        is_greeting = self._door is not None and self._door.is_greeting
        return is_greeting or answered != self.server_state.total_requests

    def _take_waiting(self, listening: socket.socket) -> None:
        """Accepts the backlog and closes the socket. Closing alone would reset those clients."""
        waiting = list[socket.socket]()
        listening.setblocking(False)
        with contextlib.suppress(OSError):
            while True:
                waiting.append(listening.accept()[0])
        listening.close()
        for connected in waiting:
            if self._door is None:
                connected.close()  # the server stopped before it began serving
            else:
                self._door.greet(connected)

    def _new_protocol(self) -> asyncio.Protocol:
        """Creates an HTTP protocol instance the same way that uvicorn does."""
        new: Any = self.config.http_protocol_class
        made = new(
            config=self.config, server_state=self.server_state, app_state=self.lifespan.state
        )
        assert isinstance(made, asyncio.Protocol), "the protocol of this node"
        return made


@contextlib.asynccontextmanager
async def without_member(http: socket.socket, reason: str) -> AsyncGenerator[None]:
    """Answers health probes over plain HTTP on the site's socket while no member is running."""
    server = Server(server_config(health_without_member(reason), None))
    serving = asyncio.create_task(server.serve(sockets=[http.dup()]))
    try:
        yield
    finally:
        server.should_exit = True
        await serving


def listen(address: Address) -> socket.socket:
    """Returns a listening socket. Raises OSError if the address is in use."""
    family = socket.AF_INET6 if ":" in address.host else socket.AF_INET
    listening = socket.create_server(
        (address.host, address.port), family=family, backlog=HTTP_BACKLOG
    )
    # Accepted connections inherit these options. Not every platform has all of them.
    listening.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
    if hasattr(socket, "TCP_KEEPIDLE"):
        listening.setsockopt(socket.IPPROTO_TCP, socket.TCP_KEEPIDLE, PROBE_AFTER_S)
    if hasattr(socket, "TCP_USER_TIMEOUT"):
        listening.setsockopt(socket.IPPROTO_TCP, socket.TCP_USER_TIMEOUT, HTTP_UNREAD_MS)
    return listening


def streams_max() -> int:
    """Limits event streams to half of the connections, so that their clients can still order."""
    return min(STREAMS_MAX, _connections_max() // 2)


def _connections_max() -> int:
    """Limits clients to three quarters of the file descriptors, leaving the rest for peers and the
    database. First raises the soft limit, which is 1,024 on most systems."""
    files_max, allowed = resource.getrlimit(resource.RLIMIT_NOFILE)
    wanted = CONNECTIONS_MAX * 4 // 3
    if allowed != resource.RLIM_INFINITY:
        wanted = min(wanted, allowed)
    # macOS starts at 256, and may refuse more than its OPEN_MAX although it reports no hard limit.
    for limit in (wanted, min(wanted, _MACOS_OPEN_MAX)):
        if files_max < limit:
            with contextlib.suppress(ValueError, OSError):
                resource.setrlimit(resource.RLIMIT_NOFILE, (limit, allowed))
                files_max = limit
    return min(CONNECTIONS_MAX, files_max * 3 // 4)
