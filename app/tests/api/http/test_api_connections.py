"""Tests the limits on a connection's use of memory, time, file descriptors and the event loop."""

import asyncio
import contextlib
import os
import resource
import socket
import time
from collections.abc import AsyncGenerator

import pytest
import uvloop
from api_scene import BarScene, order
from api_wire import connected
from member_waiting import until
from upload_steps import picture

from bitebyte.api.http import strict_route
from bitebyte.api.http.body_memory_budget import BUDGET_BYTES, FREE_BYTES_MAX, BodyMemoryBudget
from bitebyte.api.wire import http_protocol
from bitebyte.config import Address
from bitebyte.main import OpenMember, listeners
from bitebyte_e2e.waiting import DEADLINE_S, NEVER_S

Connection = tuple[asyncio.StreamReader, asyncio.StreamWriter]

GET = b"GET /api/v1/bars HTTP/1.1\r\nHost: bar\r\n"
LIVEZ = b"GET /livez HTTP/1.1\r\nHost: bar\r\n\r\n"


@pytest.fixture(autouse=True)
def without_timers(monkeypatch: pytest.MonkeyPatch) -> None:
    """Disables timeouts, which would mask a failure to close a connection immediately."""
    monkeypatch.setattr(http_protocol, "HEAD_TIMEOUT_S", NEVER_S)
    monkeypatch.setattr(http_protocol, "UNWANTED_BODY_TIMEOUT_S", NEVER_S)


def watch(scene: BarScene) -> bytes:
    """Returns a raw request for the bar's staff event stream."""
    head = f"GET /api/v1/bars/{scene.bar.slug}/events HTTP/1.1\r\nHost: bar\r\n"
    return f"{head}Authorization: Bearer {scene.merchant.token}\r\n\r\n".encode()


async def read_until_closed(reader: asyncio.StreamReader) -> bytes:
    async with asyncio.timeout(DEADLINE_S):
        try:
            return await reader.read()
        except ConnectionError:
            return b""


async def test_http_trailers_are_not_treated_as_headers(scene: BarScene, base_url: str) -> None:
    """Otherwise a client could use trailers to forge the headers that a proxy sets."""
    assert scene.customer.token is not None
    token = b"Authorization: Bearer " + scene.customer.token.encode() + b"\r\n"
    head = b"PATCH /api/v1/me HTTP/1.1\r\nHost: bar\r\nConnection: close\r\n%s"
    head += b"Content-Type: application/json\r\nTransfer-Encoding: chunked\r\n\r\n"
    body = b'10\r\n{"locale": "en"}\r\n0\r\n%s\r\n'
    for request, status in ((head % token + body % b"", 200), (head % b"" + body % token, 401)):
        async with connected(base_url) as (reader, writer):
            writer.write(request)
            assert (await read_until_closed(reader)).startswith(b"HTTP/1.1 %d " % status)


@pytest.mark.parametrize(
    "trailers", [b"X-Note: a\r\n" * 6_000, b"X-Note: " + b"a" * 65_536], ids=["many", "long"]
)
async def test_oversized_trailers_close_the_connection(trailers: bytes, base_url: str) -> None:
    async with connected(base_url) as (reader, writer):
        writer.write(GET + b"Transfer-Encoding: chunked\r\n\r\n0\r\n")
        await reader.readuntil(b"\r\n\r\n")
        writer.write(trailers)
        await read_until_closed(reader)


@pytest.mark.parametrize(
    "sent", [GET, LIVEZ + b"\r\n", LIVEZ + GET], ids=["half", "blank", "second"]
)
async def test_incomplete_request_head_times_out_and_closes_the_connection(
    sent: bytes, base_url: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(http_protocol, "HEAD_TIMEOUT_S", 0.1)
    async with connected(base_url) as (reader, writer):
        if sent.startswith(LIVEZ):
            writer.write(LIVEZ)
            await reader.readuntil(b"\r\n\r\n")
        writer.write(sent.removeprefix(LIVEZ))
        await read_until_closed(reader)


async def test_head_timeout_does_not_close_event_streams_or_idle_connections(
    scene: BarScene, base_url: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(http_protocol, "HEAD_TIMEOUT_S", 0.1)
    async with connected(base_url) as (reader, writer), connected(base_url) as (events, watcher):
        watcher.write(watch(scene))
        writer.write(LIVEZ)
        await events.readuntil(b"event: hello")
        await reader.readuntil(b"\r\n\r\n")
        async with connected(base_url) as (half_asked, asking):
            asking.write(GET)
            await read_until_closed(half_asked)
        writer.write(LIVEZ)
        assert b"HTTP/1.1 200 " in await reader.readuntil(b"\r\n\r\n")
        await order(scene.customer, scene.bar.slug, scene.bar.martini)
        await events.readuntil(b"event: order.placed")


async def test_client_refused_during_an_upload_gets_413_and_keeps_its_connection(
    base_url: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(http_protocol, "HEAD_TIMEOUT_S", 0.05)
    head = b"POST /api/v1/accounts HTTP/1.1\r\nHost: bar\r\nContent-Type: application/json\r\n"
    async with connected(base_url) as (reader, writer):
        writer.write(head + b"Content-Length: 20000000\r\n\r\n")
        assert (await reader.readline()).startswith(b"HTTP/1.1 413 ")
        for _ in range(20):
            writer.write(b"x" * 1_000_000)
            await asyncio.sleep(0.01)  # simulates a slow network
        writer.write(LIVEZ)
        assert b"HTTP/1.1 200 " in await reader.readuntil(b"HTTP/1.1 200 ")


async def test_too_many_pipelined_requests_close_the_connection(base_url: str) -> None:
    """The limit exists because all requests in one read are parsed in one event loop iteration."""
    under_way_max = http_protocol.PIPELINED_MAX + 1
    for count, answered in ((under_way_max, under_way_max), (under_way_max + 1, 0)):
        async with connected(base_url) as (reader, writer):
            last = LIVEZ.replace(b"\r\n\r\n", b"\r\nConnection: close\r\n\r\n")
            writer.write(LIVEZ * (count - 1) + last)
            assert (await read_until_closed(reader)).count(b"HTTP/1.1 200 ") == answered


async def test_event_stream_ends_on_disconnect_even_with_a_pipelined_request_behind_it(
    scene: BarScene, base_url: str, member: OpenMember
) -> None:
    async with connected(base_url) as (reader, writer):
        writer.write(watch(scene) + LIVEZ)
        await reader.readuntil(b"event: hello")
        assert member.app.stream_count
    await until(lambda: not member.app.stream_count)


@contextlib.asynccontextmanager
async def server_with_limit(
    count: int, member: OpenMember, monkeypatch: pytest.MonkeyPatch
) -> AsyncGenerator[str]:
    """Serves the member on another port, with a limit of `count` connections."""
    monkeypatch.setattr(listeners, "CONNECTIONS_MAX", count)
    server = listeners.HttpServer(member.app)
    with listeners.listen(Address(host="127.0.0.1", port=0)) as listening:
        serving = asyncio.create_task(server.serve(sockets=[listening]))
        try:
            yield f"http://127.0.0.1:{listening.getsockname()[1]}"
        finally:
            server.should_exit = True
            await serving


async def test_node_raises_its_open_file_limit_for_event_streams() -> None:
    before = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (1_024, before[1]))
    try:
        streams_max = listeners.streams_max()
        assert 1_024 < streams_max < resource.getrlimit(resource.RLIMIT_NOFILE)[0] // 2
    finally:
        resource.setrlimit(resource.RLIMIT_NOFILE, before)


async def assert_livez_ok(connection: Connection) -> None:
    reader, writer = connection
    writer.write(LIVEZ)
    assert (await reader.readuntil(b"\r\n\r\n")).startswith(b"HTTP/1.1 200 ")
    await reader.readuntil(b"}")


async def test_longest_idle_connection_is_closed_first_at_the_connection_limit(
    member: OpenMember, monkeypatch: pytest.MonkeyPatch
) -> None:
    async with contextlib.AsyncExitStack() as stack:
        base_url = await stack.enter_async_context(server_with_limit(3, member, monkeypatch))
        first, second, never_asked = [
            await stack.enter_async_context(connected(base_url)) for _ in range(3)
        ]
        await assert_livez_ok(second)
        await assert_livez_ok(first)
        for given_up in (never_asked, second):
            await assert_livez_ok(await stack.enter_async_context(connected(base_url)))
            assert await read_until_closed(given_up[0]) == b""
        await assert_livez_ok(first)


async def test_new_connection_is_refused_at_the_limit_when_none_is_idle(
    scene: BarScene, member: OpenMember, monkeypatch: pytest.MonkeyPatch
) -> None:
    async with contextlib.AsyncExitStack() as stack:
        base_url = await stack.enter_async_context(server_with_limit(2, member, monkeypatch))
        for _ in range(2):
            reader, writer = await stack.enter_async_context(connected(base_url))
            writer.write(watch(scene))
            await reader.readuntil(b"event: hello")
        refused, _ = await stack.enter_async_context(connected(base_url))
        assert await read_until_closed(refused) == b""


async def test_idle_connection_is_closed_after_the_idle_timeout(
    base_url: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(http_protocol, "IDLE_S_MAX", 0.1)
    async with connected(base_url) as asked, connected(base_url) as never_asked:
        await assert_livez_ok(asked)
        for reader, _ in (asked, never_asked):
            assert await read_until_closed(reader) == b""


async def test_request_that_arrives_as_the_idle_timeout_expires_is_served(
    base_url: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Otherwise the client could not know whether its order was read, or retry it safely."""
    monkeypatch.setattr(http_protocol, "IDLE_S_MAX", 0.05)
    async with connected(base_url) as connection:
        await assert_livez_ok(connection)
        # Blocking the shared loop makes the node see the timeout and the request at the same time.
        until_s = time.monotonic() + 0.1
        while time.monotonic() < until_s:
            pass
        os.write(connection[1].get_extra_info("socket").fileno(), LIVEZ)
        assert (await connection[0].readuntil(b"\r\n\r\n")).startswith(b"HTTP/1.1 200 ")


@contextlib.asynccontextmanager
async def own_server(member: OpenMember):
    """Yields a server that the test may shut down, and its listening socket."""
    server = listeners.HttpServer(member.app)
    listening = listeners.listen(Address(host="127.0.0.1", port=0))
    serving = asyncio.create_task(server.serve(sockets=[listening.dup()]))
    await until(lambda: server.started)
    try:
        yield server, listening
    finally:
        server.should_exit = True
        await serving


async def test_connection_in_the_backlog_is_served_when_the_listener_closes(
    member: OpenMember,
) -> None:
    """A proxy sends its request as soon as the kernel has completed the handshake."""
    async with own_server(member) as (server, listening):
        # The node shares this event loop, so it has not accepted this connection yet.
        waiting = socket.create_connection(listening.getsockname())
        waiting.sendall(LIVEZ)
        closing = asyncio.create_task(server.last_call(listening))
        reader, writer = await asyncio.open_connection(sock=waiting)
        assert (await reader.readuntil(b"\r\n\r\n")).startswith(b"HTTP/1.1 200 ")
        await closing
    writer.close()


async def test_shutdown_waits_until_a_proxy_closes_its_keep_alive_connection(
    member: OpenMember, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(listeners, "LAST_CALL_S", 0.01)
    monkeypatch.setattr(listeners, "LAST_CALL_FOR_GOOD_S", NEVER_S)
    monkeypatch.setattr(listeners, "HTTP_SHUTDOWN_S", NEVER_S)
    async with own_server(member) as (server, listening):
        async with connected(f"http://127.0.0.1:{listening.getsockname()[1]}") as reserve:
            await assert_livez_ok(reserve)
            closing = asyncio.create_task(server.last_call(listening))
            ended, _ = await asyncio.wait({closing}, timeout=20 * listeners.LAST_CALL_S)
            assert not ended
            await assert_livez_ok(reserve)
        await asyncio.wait_for(closing, DEADLINE_S)


@pytest.mark.parametrize(("bytes_each", "status"), [(20_000, 413), (1, 408)])
async def test_request_body_times_out_only_if_it_arrives_too_slowly(
    bytes_each: int, status: int, base_url: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A 413 shows that the client sent more than 1 MiB without timing out."""
    monkeypatch.setattr(strict_route, "BODY_TIMEOUT_S", 0.3)
    head = b"POST /api/v1/accounts HTTP/1.1\r\nHost: bar\r\nContent-Type: application/json\r\n"
    async with connected(base_url) as (reader, writer):
        writer.write(head + b"Transfer-Encoding: chunked\r\n\r\n")
        answer = asyncio.create_task(reader.readline())
        async with asyncio.timeout(DEADLINE_S):
            while not answer.done():
                writer.write(b"%x\r\n%s\r\n" % (bytes_each, b" " * bytes_each))
                await asyncio.sleep(0.01)  # simulates a slow network
        assert (await answer).startswith(b"HTTP/1.1 %d " % status)


async def test_burst_of_connections_is_accepted_within_a_few_loop_iterations(
    member: OpenMember,
) -> None:
    """Under load, an iteration takes 10 ms or more. The test uses uvloop, as a node does."""
    assert await asyncio.to_thread(uvloop.run, count_accepted(200, member)) == 200


async def count_accepted(crowd: int, member: OpenMember) -> int:
    server = listeners.HttpServer(member.app)
    with contextlib.ExitStack() as stack:
        listening = stack.enter_context(listeners.listen(Address(host="127.0.0.1", port=0)))
        serving = asyncio.create_task(server.serve(sockets=[listening]))
        await until(lambda: server.started, "the server")
        for _ in range(crowd):
            stack.enter_context(socket.create_connection(listening.getsockname()))
        for _ in range(20):
            await asyncio.sleep(0)
        let_in = len(server.server_state.connections)
        server.should_exit = True
        await serving
    return let_in


async def test_stalled_uploads_stay_within_the_memory_budget_and_do_not_block_orders(
    scene: BarScene, base_url: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    rooms, for_one = set[BodyMemoryBudget](), BodyMemoryBudget.for_one
    monkeypatch.setattr(BodyMemoryBudget, "for_one", lambda room: rooms.add(room) or for_one(room))
    path, png = f"/bars/{scene.bar.slug}/pictures/logo", {"Content-Type": "image/png"}
    head = f"PUT /api/v1{path} HTTP/1.1\r\nHost: bar\r\nContent-Length: 9999999\r\n\r\n"
    large = picture("red") + bytes(FREE_BYTES_MAX)
    async with contextlib.AsyncExitStack() as strangers:
        for _ in range(12):
            _, writer = await strangers.enter_async_context(connected(base_url))
            writer.write(head.encode() + bytes(BUDGET_BYTES // 12 + FREE_BYTES_MAX))
            await writer.drain()
        await until(lambda: any(room.used_bytes == BUDGET_BYTES for room in rooms), "it is full")

        refused = await scene.merchant.send("PUT", path, content=large, headers=png)
        assert (refused.status_code, refused.headers["Retry-After"]) == (503, "1")
        await order(scene.customer, scene.bar.slug, scene.bar.martini)
        await scene.merchant.post(f"/bars/{scene.bar.slug}/tables", {"name": "By the door"})

    await until(lambda: not any(room.used_bytes for room in rooms), "the room is given back")
    assert (await scene.merchant.send("PUT", path, content=large, headers=png)).is_success
