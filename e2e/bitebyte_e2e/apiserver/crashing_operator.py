"""An operator that crashes after each write: the write takes effect, but its response is lost.

In-memory state does not survive, and reads change nothing. Restarting after every write therefore
covers a crash between any two API calls.
"""

import asyncio
import contextlib
import random
import time
from collections.abc import AsyncGenerator, Awaitable, Callable

import httpx
from aiohttp import web

from bitebyte_e2e.apiserver.api_server import ApiServer
from bitebyte_operator.connection.info import Connection
from bitebyte_operator.connection.login import Login
from bitebyte_operator.controller import Context, Controller
from bitebyte_operator.events import EventPoster
from bitebyte_operator.kube import Kube
from bitebyte_operator.metrics.recording import Metrics
from bitebyte_operator.resources.owned import OperatorEnvironment

POLL_S = 0.05
ACCOUNT = "system:serviceaccount:operators:bitebyte-operator"
GROUPS = ("system:serviceaccounts", "system:serviceaccounts:operators")


class SingleWriteProxy:
    """Forwards requests to the API server until the first successful write."""

    def __init__(self, api_server: ApiServer) -> None:
        self._client = api_server.client(ACCOUNT, GROUPS)
        self.url = ""
        self.is_over = False

    def end(self) -> None:
        """Stops forwarding requests. This is thread-safe."""
        self.is_over = True

    async def forward(self, request: web.BaseRequest) -> web.StreamResponse:
        """Forwards one request, and drops the response if it was a successful write."""
        body = await request.read()
        is_write = request.method != "GET" and "dryRun" not in request.query
        if self.is_over:
            return _drop_connection(request)
        if is_write:
            self.is_over = True  # Blocks the requests that arrive during this write.
        answer = await asyncio.to_thread(self._forward, request, body)
        if is_write and answer.status_code < 400:
            return _drop_connection(request)
        if is_write:  # The write was rejected, so nothing changed.
            self.is_over = False
        content_type = answer.headers.get("Content-Type", "application/json").partition(";")[0]
        return web.Response(
            status=answer.status_code, body=answer.content, content_type=content_type
        )

    def _forward(self, request: web.BaseRequest, body: bytes) -> httpx.Response:
        headers = {name: request.headers[name] for name in ("Accept", "Content-Type")}
        return self._client.request(request.method, request.raw_path, content=body, headers=headers)


def _drop_connection(request: web.BaseRequest) -> web.StreamResponse:
    if request.transport is not None:
        request.transport.abort()
    return web.Response()


class CrashingOperator:
    """Runs the operator for one BarCluster, and restarts it after each crash."""

    def __init__(self, proxy: SingleWriteProxy, namespace: str, name: str) -> None:
        self._proxy = proxy
        self._key = (namespace, name)
        self.lives = 0

    def crash(self) -> None:
        """Crashes the running operator. Call this when it has changed something through a node's
        admin API."""
        self._proxy.end()

    async def work_until(
        self, is_done: Callable[[], bool], *, what: Callable[[], str], timeout_s: float
    ) -> int:
        """Runs operators until `is_done`, and returns the number of crashes. Raises
        TimeoutError."""
        before = self.lives
        try:
            async with asyncio.timeout(timeout_s):
                while not await asyncio.to_thread(is_done):
                    await self._run_until_crash(is_done)
        except TimeoutError:
            raise TimeoutError(f"after {self.lives - before} lives: {what()}") from None
        return self.lives - before

    async def _run_until_crash(self, is_done: Callable[[], bool]) -> None:
        self._proxy.is_over = False
        kube = Kube(Login.always(Connection(server=self._proxy.url)))
        controller = Controller(_context(kube))
        try:
            while not self._proxy.is_over:
                controller.wake(*self._key)
                await asyncio.sleep(POLL_S)
                if await asyncio.to_thread(is_done):
                    return
            self.lives += 1
        finally:
            self._proxy.end()  # Tasks that are still finishing must not write.
            await controller.stop()
            await kube.close()


@contextlib.asynccontextmanager
async def crashing_operators(
    api_server: ApiServer, namespace: str, name: str
) -> AsyncGenerator[CrashingOperator]:
    proxy = SingleWriteProxy(api_server)
    handler: Callable[[web.BaseRequest], Awaitable[web.StreamResponse]] = proxy.forward
    runner = web.ServerRunner(web.Server(handler), handle_signals=False, shutdown_timeout=0.1)
    await runner.setup()
    await web.TCPSite(runner, "127.0.0.1", 0).start()
    host, port = runner.addresses[0][:2]
    proxy.url = f"http://{host}:{port}"
    try:
        yield CrashingOperator(proxy, namespace, name)
    finally:
        await runner.cleanup()


def _context(kube: Kube) -> Context:
    return Context(
        kube=kube,
        events=EventPoster(kube, instance="mortal", now_s=time.time),
        metrics=Metrics(),
        environment=OperatorEnvironment(operator_namespace="operators"),
        may_act=lambda: True,
        rng=random.SystemRandom(),
    )
