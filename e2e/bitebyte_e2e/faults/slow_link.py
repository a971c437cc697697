"""A throttled TCP proxy to one node, which makes a transfer as slow as a test needs."""

import asyncio
import contextlib
import threading
from collections.abc import Generator

from bitebyte_e2e.servers.server_thread import ServerThread

STEP_BYTES = 512
STEP_S = 0.1
"""This gives 5 KiB/s per connection. Heartbeats pass easily, but any snapshot takes seconds."""


class SlowLink:
    """Forwards connections from a free loopback port to `port`, throttled until `open` is
    called."""

    def __init__(self, port: int) -> None:
        self._port = port
        self._opened = threading.Event()
        self._thread = ServerThread()
        self._loop = self._thread.loop
        self.address = ""
        """The proxy's `host:port`."""
        self.passed_bytes = 0
        self._ways = set[asyncio.Future[None]]()

    def cut(self) -> None:
        """Drops the current connections, as a machine failure would. Otherwise the data that a
        killed process left in kernel buffers would keep arriving."""

        async def cancel_all() -> None:
            for way in self._ways:
                way.cancel()

        asyncio.run_coroutine_threadsafe(cancel_all(), self._loop).result()

    def open(self) -> None:
        """Removes the throttle."""
        self._opened.set()

    def start(self) -> None:
        port = self._thread.start(asyncio.start_server(self._serve, "127.0.0.1", 0))
        self.address = f"127.0.0.1:{port}"

    def stop(self) -> None:
        """Stops the proxy and drops all connections."""
        self._thread.stop()

    async def _serve(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with contextlib.closing(writer), contextlib.suppress(OSError):
            there, to_there = await asyncio.open_connection(
                "127.0.0.1", self._port, limit=STEP_BYTES
            )
            with contextlib.closing(to_there):
                ends = ((reader, to_there), (there, writer))
                ways = {asyncio.ensure_future(self._pass(*pair)) for pair in ends}
                self._ways |= ways
                try:
                    await asyncio.wait(ways, return_when=asyncio.FIRST_COMPLETED)
                finally:
                    self._ways -= ways
                    for way in ways:
                        way.cancel()

    async def _pass(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with contextlib.suppress(OSError):
            while data := await reader.read(STEP_BYTES):
                writer.write(data)
                await writer.drain()
                self.passed_bytes += len(data)
                if not self._opened.is_set():
                    await asyncio.sleep(STEP_S)


@contextlib.contextmanager
def slow_link(port: int) -> Generator[SlowLink]:
    link = SlowLink(port)
    link.start()
    try:
        yield link
    finally:
        link.stop()
