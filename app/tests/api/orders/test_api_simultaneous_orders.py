"""When orders arrive together, each guest gets their own response."""

import asyncio
import json
from collections.abc import AsyncGenerator, Awaitable, Callable
from contextlib import AsyncExitStack
from dataclasses import replace

import pytest
from api_scene import BarScene, Http, open_bar, sign_up
from api_wire import Response, Wire, order

from bitebyte.api.http.admission_control import BEGUN_PER_TURN_MAX
from bitebyte.main import OpenMember
from bitebyte.repository.errors import DatabaseUnavailable
from bitebyte.service.bars.bars import Bars
from bitebyte.service.orders import admission
from bitebyte_e2e.waiting import DEADLINE_S

Together = Callable[..., Awaitable[list[Response]]]


@pytest.fixture
async def together(base_url: str, scene: BarScene) -> AsyncGenerator[Together]:
    """Sends several requests in one iteration of the event loop, which the node shares."""
    async with AsyncExitStack() as stack:

        async def send(*requests: bytes) -> list[Response]:
            wires = [await stack.enter_async_context(Wire.open(base_url)) for _ in requests]
            for wire in wires:
                wire.writer.write(b"GET /livez HTTP/1.1\r\nHost: bar\r\n\r\n")
                await wire.response()  # ensures that the node has accepted the connection
            for wire, request in zip(wires, requests, strict=True):
                wire.writer.write(request)
            return await asyncio.gather(*(wire.response() for wire in wires))

        await send(order(scene))  # brings session and bar into memory
        yield send


def noted(scene: BarScene, note: str, quantity: int = 1, **extra: str) -> bytes:
    line = {"product_id": scene.bar.gin_and_tonic, "quantity": quantity, "note": note}
    return order(scene, body=json.dumps({"lines": [line]}).encode(), **extra)


def codes(answers: list[Response]) -> list[object]:
    return [json.loads(body).get("code", status) for status, _, body in answers]


async def test_simultaneous_orders_each_get_their_own_response(
    scene: BarScene, http: Http, together: Together
) -> None:
    elsewhere = replace(
        scene, bar=await open_bar(scene.merchant), customer=await sign_up(http, "customer")
    )
    scenes = [(scene, elsewhere)[number % 2] for number in range(BEGUN_PER_TURN_MAX + 3)]
    answers = await together(*(noted(one, f"no. {at}") for at, one in enumerate(scenes)))
    for at, (one, (status, headers, body)) in enumerate(zip(scenes, answers, strict=True)):
        told = json.loads(body)
        assert (status, told["lines"][0]["note"]) == (201, f"no. {at}")
        assert told == await one.customer.get(headers["location"].removeprefix("/api/v1"))
    assert len({headers["x-request-id"] for _, headers, _ in answers}) == len(answers)


async def test_refusal_of_one_simultaneous_order_does_not_affect_the_others(
    scene: BarScene, together: Together
) -> None:
    scarce = replace(scene, bar=await open_bar(scene.merchant, gin_ml=60))
    twice = noted(scene, "twice")
    answers = await together(
        noted(scarce, "the last"),
        noted(scene, "a stranger's", Authorization="Bearer " + "a" * 43),
        twice,
        noted(scarce, "too late"),
        twice,
        noted(scene, "too dear", BiteByte_Total_Minor_Max="1"),
        order(scene).replace(scene.bar.slug.encode(), b"no-such-bar", 1),
    )
    assert codes(answers[:2]) == [201, "not_authenticated"]
    assert codes(answers[3:]) == ["insufficient_stock", 201, "price_changed", "bar_not_found"]
    (_, first_headers, first), (_, headers, again) = answers[2], answers[4]
    assert again == first
    assert headers.keys() - first_headers.keys() == {"idempotent-replayed"}


async def evict_from_cache(member: OpenMember, *kinds: str) -> None:
    applier = member.node._loop.applier
    await applier.flushed.wait(applier.applied_index, timeout_s=DEADLINE_S)
    for kind in kinds:
        applier.rows._rows[kind].clear()


async def test_simultaneous_orders_succeed_with_cached_and_uncached_sessions(
    scene: BarScene, http: Http, member: OpenMember, together: Together
) -> None:
    gone, *guests = [replace(scene, customer=await sign_up(http, "customer")) for _ in range(4)]
    assert (await gone.customer.send("DELETE", "/session")).is_success
    await evict_from_cache(member, "session", "account")
    await scene.customer.get("/me")
    answers = await together(*map(order, (*guests, gone, scene)))
    assert codes(answers) == [201, 201, 201, "not_authenticated", 201]
    for guest, (_, headers, body) in zip(guests, answers, strict=False):
        path = headers["location"].removeprefix("/api/v1")
        assert json.loads(body) == await guest.customer.get(path)


async def test_simultaneous_orders_get_database_unavailable_if_sessions_cannot_be_loaded(
    scene: BarScene, member: OpenMember, together: Together, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def unavailable(_: object) -> None:
        raise DatabaseUnavailable("no connection")

    await evict_from_cache(member, "session")
    monkeypatch.setattr(member.node, "rows", unavailable)
    assert codes(await together(order(scene), order(scene))) == ["database_unavailable"] * 2


async def test_simultaneous_orders_over_the_limit_are_refused_and_the_rest_are_placed(
    scene: BarScene, together: Together, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(admission, "WAITING_MAX", 2)
    for _ in range(2):
        answers = await together(*(order(scene) for _ in range(3)))
        assert codes(answers) == [201, 201, "overloaded"]


async def test_order_over_the_limit_is_refused_without_parsing_its_body(
    scene: BarScene, together: Together, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(admission, "WAITING_MAX", 2)
    answers = await together(order(scene), order(scene), order(scene, body=b"no JSON"))
    assert codes(answers) == [201, 201, "overloaded"]


async def test_overload_refusal_does_not_wait_for_the_admitted_orders(
    scene: BarScene, together: Together, member: OpenMember, monkeypatch: pytest.MonkeyPatch
) -> None:
    refused, propose, respond = asyncio.Event(), member.node.propose, Wire.response

    async def propose_after_the_refusal(command, **more: float) -> object:
        await asyncio.wait_for(refused.wait(), DEADLINE_S)
        return await propose(command, **more)

    async def noting(wire: Wire) -> Response:
        response = await respond(wire)
        if response[0] == 503:
            refused.set()
        return response

    monkeypatch.setattr(admission, "WAITING_MAX", 2)
    monkeypatch.setattr(member.node, "propose", propose_after_the_refusal)
    monkeypatch.setattr(Wire, "response", noting)
    assert codes(await together(*(order(scene) for _ in range(3)))) == [201, 201, "overloaded"]


async def test_exception_in_the_bar_lookup_gives_every_simultaneous_order_a_500(
    scene: BarScene, together: Together, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(Bars, "find_at_once", None)
    answers = await together(order(scene), order(scene))
    assert [status for status, _, _ in answers] == [500, 500]


async def test_exception_in_one_orders_response_does_not_affect_the_others(
    scene: BarScene, together: Together, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("bitebyte.api.http.strict_route.index_cookie", None)
    from_browser = order(scene).replace(b"Authorization: Bearer ", b"Cookie: bitebyte_session=")
    answers = await together(order(scene), from_browser, order(scene))
    assert [status for status, _, _ in answers] == [201, 500, 201]
