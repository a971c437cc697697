"""Tests that ambiguously framed requests are refused, which prevents request smuggling."""

import asyncio
import contextlib
import json
from urllib.parse import urlsplit

import pytest

from bitebyte_e2e.waiting import DEADLINE_S

SMUGGLED = b"GET /api/v1/cluster HTTP/1.1\r\nHost: smuggled\r\n\r\n"
POST = b"POST /api/v1/session HTTP/1.1\r\nHost: bar\r\nContent-Type: application/json\r\n"
GET = b"GET /api/v1/bars HTTP/1.1\r\nHost: bar\r\n"

REQUESTS = {
    "a length beside chunks": POST
    + b"Content-Length: 5\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n"
    + SMUGGLED,
    "two lengths": POST + b"Content-Length: 2\r\nContent-Length: 60\r\n\r\n{}" + SMUGGLED,
    "a chunk without a size": POST + b"Transfer-Encoding: chunked\r\n\r\nzz\r\n{}\r\n" + SMUGGLED,
    "a bare carriage return in a header": GET + b"X-Note: a\rX-Other: b\r\n\r\n" + SMUGGLED,
    "a header of 64 KiB": GET + b"X-Note: " + b"a" * 65_536 + b"\r\n\r\n" + SMUGGLED,
    "ten thousand headers": GET + b"X-Note: a\r\n" * 10_000 + b"\r\n" + SMUGGLED,
}


@pytest.mark.parametrize("name", REQUESTS)
@pytest.mark.security_check(41)
async def test_ambiguous_or_oversized_request_is_refused_and_closes_the_connection(
    name: str, base_url: str
) -> None:
    address = urlsplit(base_url)
    reader, writer = await asyncio.open_connection(address.hostname, address.port)
    writer.write(REQUESTS[name])
    async with asyncio.timeout(DEADLINE_S):
        said = await reader.read()
    writer.close()
    assert said.startswith((b"HTTP/1.1 400 ", b"HTTP/1.1 431 ")), said[:200]
    assert said.count(b"HTTP/1.1 ") == 1, said
    head, _, body = said.partition(b"\r\n\r\n")
    assert b"content-type: application/problem+json" in head
    assert json.loads(body)["code"] == "bad_request"


async def test_endless_header_closes_the_connection(base_url: str) -> None:
    address = urlsplit(base_url)
    reader, writer = await asyncio.open_connection(address.hostname, address.port)
    writer.write(GET + b"X-Note: ")
    async with asyncio.timeout(DEADLINE_S):
        with contextlib.suppress(ConnectionError):
            while not reader.at_eof():
                writer.write(b"a" * 65_536)
                await writer.drain()
                await asyncio.sleep(0)
    writer.close()
