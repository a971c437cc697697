"""Runs an asyncio server in a background thread, for synchronous tests."""

import asyncio
import threading
from collections.abc import Coroutine
from typing import Any


class ServerThread:
    """Runs one server, and closes all its sockets on stop, whatever the clients are doing."""

    def __init__(self) -> None:
        self.loop = asyncio.SelectorEventLoop()
        self._thread = threading.Thread(target=self.loop.run_forever, daemon=True)
        self._server: asyncio.Server | None = None

    def start(self, listen: Coroutine[Any, Any, asyncio.Server]) -> int:
        """Starts the server and returns its port."""
        self._thread.start()
        self._server = asyncio.run_coroutine_threadsafe(listen, self.loop).result()
        return self._server.sockets[0].getsockname()[1]

    def stop(self) -> None:
        """Aborts all connections: a graceful close would wait for the peer."""
        asyncio.run_coroutine_threadsafe(self._close(), self.loop).result()
        self.loop.call_soon_threadsafe(self.loop.stop)
        self._thread.join()
        self.loop.close()

    async def _close(self) -> None:
        assert self._server is not None
        for listening in self._server.sockets:
            self.loop.remove_reader(listening.fileno())
        await asyncio.sleep(0)  # Accepted sockets get their transports only from an open server.
        self._server.close()
        while True:
            transports = self._open_transports()
            tasks = asyncio.all_tasks() - {asyncio.current_task()}
            if not (transports or tasks):
                return
            for transport in transports:
                transport.abort()
            for task in tasks:
                task.cancel()
            await asyncio.sleep(0)

    def _open_transports(self) -> list[asyncio.Transport]:
        # This API is private, but Server.abort_clients needs Python 3.13 and misses outgoing
        # connections.
        transports = vars(self.loop)["_transports"].values()
        return [one for one in transports if one.get_extra_info("socket").fileno() >= 0]
