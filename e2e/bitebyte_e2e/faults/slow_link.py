"""A throttled TCP proxy to one node, which makes a transfer as slow as a test needs."""

import asyncio
import contextlib
import threading
from collections.abc import Generator

from bitebyte_e2e.servers.server_thread import ServerThread

STEP_BYTES = 512
STEP_S = 0.1
"""5 KiB/s on each connection: plenty for heartbeats, and seconds for the smallest snapshot."""


class SlowLink:
    """Listens on a free loopback port and passes connections on to `port`, slowly as long as it is
    not `open`."""

    def __init__(self, port: int) -> None:
        self._port = port
        self._opened = threading.Event()
        self._thread = ServerThread()
        self._loop = self._thread.loop
        self.address = ""
        """`host:port` that leads there."""
        self.passed_bytes = 0
        self._ways = set[asyncio.Future[None]]()

    def cut(self) -> None:
        """Breaks the connections that there are, as the death of a machine would: what a killed
        process has written waits in buffers of the system, and would go on arriving."""

        async def cancel_all() -> None:
            for way in self._ways:
                way.cancel()

        asyncio.run_coroutine_threadsafe(cancel_all(), self._loop).result()

    def open(self) -> None:
        """From now on everything passes at once."""
        self._opened.set()

    def start(self) -> None:
        port = self._thread.start(asyncio.start_server(self._serve, "127.0.0.1", 0))
        self.address = f"127.0.0.1:{port}"

    def stop(self) -> None:
        """Breaks all connections."""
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
    """For the length of a `with`."""
    link = SlowLink(port)
    link.start()
    try:
        yield link
    finally:
        link.stop()
