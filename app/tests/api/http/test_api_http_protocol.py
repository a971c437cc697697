"""Tests order requests that are sent as raw bytes."""

import json
from collections.abc import AsyncGenerator

import pytest
from api_scene import BarScene
from api_wire import Wire, order


@pytest.fixture
async def wire(base_url: str) -> AsyncGenerator[Wire]:
    async with Wire.open(base_url) as opened:
        yield opened


async def test_an_order_may_arrive_byte_by_byte(scene: BarScene, wire: Wire) -> None:
    for byte in order(scene):
        wire.writer.write(bytes([byte]))
        await wire.writer.drain()
    status, headers, body = await wire.response()
    assert status == 201, body
    assert json.loads(body)["status"] == "placed"
    assert headers["x-content-type-options"] == "nosniff"
    assert headers["x-request-id"]
    assert int(headers["bitebyte-index"]) > 0


async def test_pipelined_requests_are_answered_in_order(scene: BarScene, wire: Wire) -> None:
    get = b"GET /api/v1/bars/%s HTTP/1.1\r\nHost: bar\r\n\r\n" % scene.bar.slug.encode()
    wire.writer.write(order(scene) + get + order(scene) + order(scene) + get)
    answers = [await wire.response() for _ in range(5)]
    assert [status for status, _, _ in answers] == [201, 200, 201, 201, 200]
    numbers = [json.loads(answers[n][2])["number"] for n in (0, 2, 3)]
    assert numbers == sorted(numbers)
    assert all(json.loads(answers[n][2])["slug"] == scene.bar.slug for n in (1, 4))


async def test_connection_stays_open_after_json_escapes_and_a_422(
    scene: BarScene, wire: Wire
) -> None:
    escaped = b'{"lines": [{"product_id": "%s", "quantity": 1, "note": "caf\\u00e9"}]}'
    wire.writer.write(order(scene, body=escaped % scene.bar.gin_and_tonic.encode()))
    status, _, body = await wire.response()
    assert (status, json.loads(body)["lines"][0]["note"]) == (201, "café")
    wire.writer.write(order(scene, body=b'{"lines": []}'))
    status, headers, body = await wire.response()
    assert (status, json.loads(body)["code"]) == (422, "validation_failed")
    assert headers["content-type"] == "application/problem+json"
    wire.writer.write(order(scene, Connection="close"))
    assert (await wire.response())[0] == 201
    assert await wire.reader.read() == b"", "the server must close the connection"


async def test_client_that_disconnects_before_its_response_does_not_affect_others(
    scene: BarScene, wire: Wire, base_url: str
) -> None:
    for _ in range(20):
        async with Wire.open(base_url) as leaving:
            leaving.writer.write(order(scene))
            await leaving.writer.drain()
            leaving.writer.transport.abort()
    wire.writer.write(order(scene))
    assert (await wire.response())[0] == 201


async def test_a_retry_gets_the_same_headers_and_body(scene: BarScene, wire: Wire) -> None:
    request = order(scene).replace(b"Authorization: Bearer ", b"Cookie: bitebyte_session=")
    wire.writer.write(request)
    status, headers, body = await wire.response()
    wire.writer.write(request)
    retry_status, retry_headers, retry_body = await wire.response()
    assert (status, body) == (retry_status, retry_body)
    assert retry_headers.pop("idempotent-replayed") == "true"
    assert headers.keys() == retry_headers.keys()
    differing = {name for name in headers if headers[name] != retry_headers[name]}
    assert differing <= {"x-request-id", "date", "bitebyte-index", "set-cookie"}


@pytest.mark.parametrize("framing", ["Content-Length", "chunked"])
async def test_order_request_inside_a_refused_body_is_not_executed(
    framing: str, scene: BarScene, wire: Wire
) -> None:
    """The request is refused before its body arrives, and the body then comes in one piece."""
    inner = order(scene, Idempotency_Key=f"inside-{framing}")
    head = b"POST /api/v1/nothing HTTP/1.1\r\nHost: bar\r\n"
    if framing == "chunked":
        head, end = head + b"Transfer-Encoding: chunked\r\n\r\n%x\r\n", b"\r\n0\r\n\r\n"
    else:
        head, end = head + b"Content-Length: %d\r\n\r\n", b""
    wire.writer.write(head % len(inner))
    assert (await wire.response())[0] == 404
    for piece in (inner, end):
        wire.writer.write(piece)
        await scene.customer.get("/me")  # a round trip ensures that the node has read the piece
    wire.writer.write(order(scene))
    assert (await wire.response())[0] == 201
    wire.writer.write(inner)
    status, headers, _ = await wire.response()
    assert (status, headers.get("idempotent-replayed")) == (201, None)
