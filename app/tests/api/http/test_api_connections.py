"""What one connection may take from a node: its memory, its time, its files and its turns."""

import asyncio
import contextlib
import os
import resource
import socket
import time
from collections.abc import AsyncGenerator
from urllib.parse import urlsplit

import pytest
import uvloop
from api_scene import BarScene, order
from member_waiting import until
from upload_steps import picture

from bitebyte.api.http import strict_route
from bitebyte.api.http.body_memory_budget import BUDGET_BYTES, FREE_BYTES_MAX, BodyMemoryBudget
from bitebyte.api.wire import http_protocol
from bitebyte.config import Address
from bitebyte.main import OpenMember, listeners
from bitebyte_e2e.waiting import DEADLINE_S, NEVER_S

pytestmark = pytest.mark.anyio

Connection = tuple[asyncio.StreamReader, asyncio.StreamWriter]

GET = b"GET /api/v1/bars HTTP/1.1\r\nHost: bar\r\n"
LIVEZ = b"GET /livez HTTP/1.1\r\nHost: bar\r\n\r\n"


@contextlib.asynccontextmanager
async def connected(base_url: str) -> AsyncGenerator[Connection]:
    url = urlsplit(base_url)
    reader, writer = await asyncio.open_connection(url.hostname, url.port)
    try:
        yield reader, writer
    finally:
        writer.close()
        with contextlib.suppress(ConnectionError):
            await writer.wait_closed()


@pytest.fixture(autouse=True)
def without_timers(monkeypatch: pytest.MonkeyPatch) -> None:
    """A timer would also close the connections that the node must close at once."""
    monkeypatch.setattr(http_protocol, "HEAD_TIMEOUT_S", NEVER_S)
    monkeypatch.setattr(http_protocol, "UNWANTED_BODY_TIMEOUT_S", NEVER_S)


def watch(scene: BarScene) -> bytes:
    """Asks for the event stream of the bar's staff."""
    head = f"GET /api/v1/bars/{scene.bar.slug}/events HTTP/1.1\r\nHost: bar\r\n"
    return f"{head}Authorization: Bearer {scene.merchant.token}\r\n\r\n".encode()


async def rest_of(reader: asyncio.StreamReader) -> bytes:
    """What comes until the node closes."""
    async with asyncio.timeout(DEADLINE_S):
        try:
            return await reader.read()
        except ConnectionError:
            return b""


async def test_what_follows_a_body_is_no_header(scene: BarScene, base_url: str) -> None:
    """A proxy says before the body where a request is from; nobody may say so after it."""
    assert scene.customer.token is not None
    token = b"Authorization: Bearer " + scene.customer.token.encode() + b"\r\n"
    head = b"PATCH /api/v1/me HTTP/1.1\r\nHost: bar\r\nConnection: close\r\n%s"
    head += b"Content-Type: application/json\r\nTransfer-Encoding: chunked\r\n\r\n"
    body = b'10\r\n{"locale": "en"}\r\n0\r\n%s\r\n'
    for request, status in ((head % token + body % b"", 200), (head % b"" + body % token, 401)):
        async with connected(base_url) as (reader, writer):
            writer.write(request)
            assert (await rest_of(reader)).startswith(b"HTTP/1.1 %d " % status)


@pytest.mark.parametrize(
    "trailers", [b"X-Note: a\r\n" * 6_000, b"X-Note: " + b"a" * 65_536], ids=["many", "long"]
)
async def test_what_follows_a_body_is_not_kept_without_end(trailers: bytes, base_url: str) -> None:
    async with connected(base_url) as (reader, writer):
        writer.write(GET + b"Transfer-Encoding: chunked\r\n\r\n0\r\n")
        await reader.readuntil(b"\r\n\r\n")
        writer.write(trailers)
        await rest_of(reader)


@pytest.mark.parametrize(
    "sent", [GET, LIVEZ + b"\r\n", LIVEZ + GET], ids=["half", "blank", "second"]
)
async def test_a_head_that_does_not_end_in_time_ends_the_connection(
    sent: bytes, base_url: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(http_protocol, "HEAD_TIMEOUT_S", 0.1)
    async with connected(base_url) as (reader, writer):
        if sent.startswith(LIVEZ):
            writer.write(LIVEZ)
            await reader.readuntil(b"\r\n\r\n")
        writer.write(sent.removeprefix(LIVEZ))
        await rest_of(reader)


async def test_a_client_may_be_silent_while_it_is_answered_and_after(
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
            await rest_of(half_asked)
        writer.write(LIVEZ)
        assert b"HTTP/1.1 200 " in await reader.readuntil(b"\r\n\r\n")
        await order(scene.customer, scene.bar.slug, scene.bar.martini)
        await events.readuntil(b"event: order.placed")


async def test_who_is_refused_in_the_middle_of_a_body_hears_why(
    base_url: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(http_protocol, "HEAD_TIMEOUT_S", 0.05)
    head = b"POST /api/v1/accounts HTTP/1.1\r\nHost: bar\r\nContent-Type: application/json\r\n"
    async with connected(base_url) as (reader, writer):
        writer.write(head + b"Content-Length: 20000000\r\n\r\n")
        assert (await reader.readline()).startswith(b"HTTP/1.1 413 ")
        for _ in range(20):
            writer.write(b"x" * 1_000_000)
            await asyncio.sleep(0.01)  # a slow line
        writer.write(LIVEZ)
        assert b"HTTP/1.1 200 " in await reader.readuntil(b"HTTP/1.1 200 ")


async def test_requests_that_do_not_wait_for_answers_are_few(base_url: str) -> None:
    """All that came in one read are looked at in one turn of the loop."""
    under_way_max = http_protocol.PIPELINED_MAX + 1
    for count, answered in ((under_way_max, under_way_max), (under_way_max + 1, 0)):
        async with connected(base_url) as (reader, writer):
            last = LIVEZ.replace(b"\r\n\r\n", b"\r\nConnection: close\r\n\r\n")
            writer.write(LIVEZ * (count - 1) + last)
            assert (await rest_of(reader)).count(b"HTTP/1.1 200 ") == answered


async def test_a_stream_ends_with_its_connection_whatever_was_asked_behind_it(
    scene: BarScene, base_url: str, member: OpenMember
) -> None:
    async with connected(base_url) as (reader, writer):
        writer.write(watch(scene) + LIVEZ)
        await reader.readuntil(b"event: hello")
        assert member.app.stream_count
    async with asyncio.timeout(DEADLINE_S):
        while member.app.stream_count:
            await asyncio.sleep(0.005)


@contextlib.asynccontextmanager
async def served_to(
    count: int, member: OpenMember, monkeypatch: pytest.MonkeyPatch
) -> AsyncGenerator[str]:
    """The member at another address, for so many connections at a time."""
    monkeypatch.setattr(listeners, "CONNECTIONS_MAX", count)
    server = listeners.HttpServer(member.app)
    with listeners.listen(Address(host="127.0.0.1", port=0)) as listening:
        serving = asyncio.create_task(server.serve(sockets=[listening]))
        try:
            yield f"http://127.0.0.1:{listening.getsockname()[1]}"
        finally:
            server.should_exit = True
            await serving


async def test_a_node_asks_for_the_files_that_its_streams_need() -> None:
    before = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (1_024, before[1]))
    try:
        streams_max = listeners.streams_max()
        assert 1_024 < streams_max < resource.getrlimit(resource.RLIMIT_NOFILE)[0] // 2
    finally:
        resource.setrlimit(resource.RLIMIT_NOFILE, before)


async def ask(connection: Connection) -> None:
    reader, writer = connection
    writer.write(LIVEZ)
    assert (await reader.readuntil(b"\r\n\r\n")).startswith(b"HTTP/1.1 200 ")
    await reader.readuntil(b"}")


async def test_idle_connections_make_room_the_longest_idle_first(
    member: OpenMember, monkeypatch: pytest.MonkeyPatch
) -> None:
    async with contextlib.AsyncExitStack() as stack:
        base_url = await stack.enter_async_context(served_to(3, member, monkeypatch))
        first, second, never_asked = [
            await stack.enter_async_context(connected(base_url)) for _ in range(3)
        ]
        await ask(second)
        await ask(first)
        for given_up in (never_asked, second):
            await ask(await stack.enter_async_context(connected(base_url)))
            assert await rest_of(given_up[0]) == b""
        await ask(first)


async def test_strangers_do_not_take_connections_that_are_in_use(
    scene: BarScene, member: OpenMember, monkeypatch: pytest.MonkeyPatch
) -> None:
    async with contextlib.AsyncExitStack() as stack:
        base_url = await stack.enter_async_context(served_to(2, member, monkeypatch))
        for _ in range(2):
            reader, writer = await stack.enter_async_context(connected(base_url))
            writer.write(watch(scene))
            await reader.readuntil(b"event: hello")
        refused, _ = await stack.enter_async_context(connected(base_url))
        assert await rest_of(refused) == b""


async def test_an_idle_connection_ends_at_last(
    base_url: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(http_protocol, "IDLE_S_MAX", 0.1)
    async with connected(base_url) as asked, connected(base_url) as never_asked:
        await ask(asked)
        for reader, _ in (asked, never_asked):
            assert await rest_of(reader) == b""


async def test_a_request_that_comes_at_the_moment_of_closing_is_answered(
    base_url: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Who has sent it cannot know whether it was read, and must not repeat an order."""
    monkeypatch.setattr(http_protocol, "IDLE_S_MAX", 0.05)
    async with connected(base_url) as connection:
        await ask(connection)
        # The node shares this loop: when it turns again, the time is over and the request is there.
        until_s = time.monotonic() + 0.1
        while time.monotonic() < until_s:
            pass
        os.write(connection[1].get_extra_info("socket").fileno(), LIVEZ)
        assert (await connection[0].readuntil(b"\r\n\r\n")).startswith(b"HTTP/1.1 200 ")


@contextlib.asynccontextmanager
async def own_server(member: OpenMember):
    """A server that the test may end, and its address."""
    server = listeners.HttpServer(member.app)
    listening = listeners.listen(Address(host="127.0.0.1", port=0))
    serving = asyncio.create_task(server.serve(sockets=[listening.dup()]))
    async with asyncio.timeout(DEADLINE_S):
        while not server.started:
            await asyncio.sleep(0.005)
    try:
        yield server, listening
    finally:
        server.should_exit = True
        await serving


async def test_who_has_connected_when_the_address_closes_is_served(member: OpenMember) -> None:
    """A proxy sends an order as soon as the system says that it is connected."""
    async with own_server(member) as (server, listening):
        # The node shares this loop, so it has not seen this one yet.
        waiting = socket.create_connection(listening.getsockname())
        waiting.sendall(LIVEZ)
        closing = asyncio.create_task(server.last_call(listening))
        reader, writer = await asyncio.open_connection(sock=waiting)
        assert (await reader.readuntil(b"\r\n\r\n")).startswith(b"HTTP/1.1 200 ")
        await closing
    writer.close()


async def test_the_last_call_waits_for_a_proxy_s_reserve_and_ends_with_it(
    member: OpenMember, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(listeners, "LAST_CALL_S", 0.01)
    monkeypatch.setattr(listeners, "LAST_CALL_FOR_GOOD_S", NEVER_S)
    monkeypatch.setattr(listeners, "HTTP_SHUTDOWN_S", NEVER_S)
    async with own_server(member) as (server, listening):
        async with connected(f"http://127.0.0.1:{listening.getsockname()[1]}") as reserve:
            await ask(reserve)
            closing = asyncio.create_task(server.last_call(listening))
            ended, _ = await asyncio.wait({closing}, timeout=20 * listeners.LAST_CALL_S)
            assert not ended
            await ask(reserve)
        await asyncio.wait_for(closing, DEADLINE_S)


@pytest.mark.parametrize(("bytes_each", "status"), [(20_000, 413), (1, 408)])
async def test_a_body_may_take_its_time_as_long_as_it_comes(
    bytes_each: int, status: int, base_url: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    """413 is heard by who has got through with more than a mebibyte."""
    monkeypatch.setattr(strict_route, "BODY_TIMEOUT_S", 0.3)
    head = b"POST /api/v1/accounts HTTP/1.1\r\nHost: bar\r\nContent-Type: application/json\r\n"
    async with connected(base_url) as (reader, writer):
        writer.write(head + b"Transfer-Encoding: chunked\r\n\r\n")
        answer = asyncio.create_task(reader.readline())
        async with asyncio.timeout(DEADLINE_S):
            while not answer.done():
                writer.write(b"%x\r\n%s\r\n" % (bytes_each, b" " * bytes_each))
                await asyncio.sleep(0.01)  # a slow line
        assert (await answer).startswith(b"HTTP/1.1 %d " % status)


async def test_a_crowd_is_let_in_within_a_few_turns_of_the_loop(member: OpenMember) -> None:
    """Under load a turn takes ten milliseconds and more. On uvloop, as a node runs."""
    assert await asyncio.to_thread(uvloop.run, let_in_of(200, member)) == 200


async def let_in_of(crowd: int, member: OpenMember) -> int:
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


async def test_uploads_that_never_end_fill_no_more_than_their_room_and_stop_no_order(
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
