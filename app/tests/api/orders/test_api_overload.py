"""Tests load shedding: excess orders are refused without side effects or blocking other
requests."""

import asyncio
from collections import Counter
from typing import Any

import api_wire
import httpx
import pytest
from api_scene import BarScene, new_number, open_bar, order, try_order

from bitebyte.api.http import admission_control, load_shedding
from bitebyte.api.http.load_shedding import DELAY_S_MAX, REFUSALS_PER_S_MAX, RefusalThrottle
from bitebyte.main import OpenMember
from bitebyte.service.orders import admission
from bitebyte_e2e.waiting import DEADLINE_S


async def send_order(scene: BarScene, key: str, *, quantity: int = 1) -> httpx.Response:
    return await try_order(scene.customer, scene.bar.slug, scene.bar.martini, quantity, key=key)


async def test_order_shed_during_a_disk_stall_can_be_retried_with_the_same_key(
    scene: BarScene, member: OpenMember, monkeypatch: pytest.MonkeyPatch
) -> None:
    append, disk_is_back = member.database.log.append, asyncio.Event()

    async def hanging(appends: Any) -> None:
        await disk_is_back.wait()
        await append(appends)

    monkeypatch.setattr(member.database.log, "append", hanging)
    monkeypatch.setattr(admission, "WAITING_MAX", 2)
    keys = [f"key-{new_number()}" for _ in range(3)]
    asked = {asyncio.create_task(send_order(scene, key)): key for key in keys}
    try:
        done, waiting = await asyncio.wait(
            asked, timeout=DEADLINE_S, return_when=asyncio.FIRST_COMPLETED
        )
    finally:
        disk_is_back.set()
    (first,) = done
    refused = first.result()
    assert (refused.status_code, refused.json()["code"]) == (503, "overloaded")
    assert refused.headers["Retry-After"] == "1"
    assert [(await one).status_code for one in waiting] == [201, 201]
    again = await send_order(scene, asked[first])
    assert (again.status_code, again.headers.get("Idempotent-Replayed")) == (201, None)


async def test_refused_order_releases_its_admission_slot(
    scene: BarScene, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(admission, "WAITING_MAX", 1)
    key = f"key-{new_number()}"
    statuses = [(await send_order(scene, key, quantity=one)).status_code for one in (1, 2, 1)]
    assert statuses == [201, 422, 201]


async def test_other_requests_are_served_while_503_responses_are_throttled(
    scene: BarScene, monkeypatch: pytest.MonkeyPatch
) -> None:
    bar = await open_bar(scene.merchant)
    path = f"/orders/{(await order(scene.customer, bar.slug, bar.martini))['id']}"
    monkeypatch.setattr(admission, "WAITING_MAX", 0)
    monkeypatch.setattr(load_shedding, "REFUSALS_PER_S_MAX", 0.1)
    assert (await send_order(scene, "first-key")).status_code == 503
    held = asyncio.create_task(send_order(scene, "second-key"))
    moved = await scene.merchant.send(
        "POST", f"{path}/transitions", {"to": "accepted"}, headers={"If-Match": "*"}
    )
    assert moved.is_success
    assert (await scene.customer.get(path))["status"] == "accepted"
    assert (await held).status_code == 503
    assert held.result().elapsed.total_seconds() > DELAY_S_MAX / 2


@pytest.mark.parametrize("away_s", [0, float("inf")], ids=["at once", "on new connections"])
async def test_refusals_over_the_rate_limit_are_delayed_by_at_most_retry_after(
    away_s: float,
) -> None:
    pace = RefusalThrottle()

    def delay_s(now_s: float) -> float:
        return pace.take_delay_s(now_s, refused_s=now_s - away_s)

    assert not any(delay_s(number / REFUSALS_PER_S_MAX) for number in range(10_000))
    delays_s = [delay_s(100) for _ in range(5 * REFUSALS_PER_S_MAX)]
    assert Counter(delays_s)[0] == pytest.approx(REFUSALS_PER_S_MAX, abs=1)
    assert max(delays_s) == DELAY_S_MAX
    assert delay_s(100.1 + DELAY_S_MAX) == 0


async def test_client_that_obeys_retry_after_is_not_delayed_during_a_flood() -> None:
    pace = RefusalThrottle()
    for _ in range(5 * REFUSALS_PER_S_MAX):
        pace.take_delay_s(100, refused_s=99.9)
    assert pace.take_delay_s(100, refused_s=99) == 0
    assert pace.take_delay_s(100, refused_s=99.9) == DELAY_S_MAX


async def test_retry_interval_is_measured_per_connection_from_when_its_refusal_was_sent(
    scene: BarScene, base_url: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    taken = list[tuple[float, float]]()

    def holding(_: RefusalThrottle, now_s: float, *, refused_s: float) -> float:
        taken.append((now_s, refused_s))
        return 0.01

    monkeypatch.setattr(admission, "WAITING_MAX", 0)
    monkeypatch.setattr(RefusalThrottle, "take_delay_s", holding)
    async with api_wire.Wire.open(base_url) as one, api_wire.Wire.open(base_url) as other:
        for wire in (one, other, one):
            wire.writer.write(api_wire.order(scene))
            assert (await wire.response())[0] == 503
    never = float("-inf")
    assert [refused_s for _, refused_s in taken] == [never, never, taken[0][0] + 0.01]


async def test_admission_starts_a_few_requests_per_iteration_in_order_and_probes_at_once() -> None:
    begun = list[str]()

    async def serve(scope: Any, *_: Any) -> None:
        begun.append(scope["path"])

    gate: Any = admission_control.AdmissionControl(serve)
    few, paths = admission_control.BEGUN_PER_TURN_MAX, [f"/{number}" for number in range(100)]
    crowd = asyncio.gather(*(gate({"path": path}, None, None) for path in (*paths, "/livez")))
    while not crowd.done():
        before = len(begun)
        await asyncio.sleep(0)
        assert len(begun) - before <= few + 1
    assert begun == [*paths[:few], "/livez", *paths[few:]]


async def test_request_bodies_that_arrive_together_are_processed_a_few_per_iteration() -> None:
    all_have_begun, bodies = asyncio.Barrier(100), list[Any]()

    async def receive() -> Any:
        await all_have_begun.wait()
        return {"type": "http.request"}

    async def serve(_: Any, receive: Any, __: Any) -> None:
        bodies.append(await receive())

    gate: Any = admission_control.AdmissionControl(serve)
    crowd = asyncio.gather(*(gate({"path": "/"}, receive, None) for _ in range(100)))
    while not crowd.done():
        before = len(bodies)
        await asyncio.sleep(0)
        assert len(bodies) - before <= admission_control.BEGUN_PER_TURN_MAX
    assert len(bodies) == 100


async def test_request_is_refused_when_the_admission_queue_is_full(
    scene: BarScene, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(admission_control, "BEGUN_PER_TURN_MAX", 0)
    monkeypatch.setattr(admission_control, "WAITING_MAX", 0)
    assert (await scene.customer.send("GET", "/me")).json()["code"] == "overloaded"
