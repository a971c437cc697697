"""Tests that an outbound request can be cancelled at any point, as when a leader stops."""

import asyncio
import contextlib
import gc

import uvloop
from member_waiting import until

from bitebyte.service.outbound.public_client import PublicClient


def test_request_cancelled_at_any_loop_iteration_leaks_no_connection() -> None:
    connected = set[asyncio.BaseTransport]()

    class Receiver(asyncio.Protocol):
        def connection_made(self, transport: asyncio.Transport) -> None:
            self.transport = transport
            connected.add(transport)

        def data_received(self, data: bytes) -> None:
            if data.endswith(b"news"):
                self.transport.write(b"HTTP/1.1 503 Later\r\ncontent-length: 0\r\n\r\n")

        def connection_lost(self, error: Exception | None) -> None:
            connected.remove(self.transport)

    async def scenario() -> None:
        client = PublicClient(allows_loopback=True)
        server = await asyncio.get_running_loop().create_server(Receiver, "127.0.0.1")
        with contextlib.closing(server):
            url = f"http://127.0.0.1:{server.sockets[0].getsockname()[1]}/"
            assert (await client.post(url, b"news", {})).status == 503
            client._resolve = lambda _: asyncio.sleep(
                0, "127.0.0.1"
            )  # a resolver thread's timing would vary
            for turns in range(60):
                call = asyncio.create_task(client.post(url, b"news", {}))
                for _ in range(turns):
                    await asyncio.sleep(0)
                call.cancel()
                await asyncio.gather(call, return_exceptions=True)
                await until(lambda: not connected, f"it is closed after {turns} turns")
            await client.close()
        gc.collect()  # warns about any connection that was not closed

    uvloop.run(scenario())
