"""Reads on the short way are answered as on the long one, and what is kept for them is right."""

import asyncio
from collections.abc import Callable
from typing import Any

import pytest
from api_scene import BarScene, Http, open_bar, order

from bitebyte.api.http.codings import PublicBodies
from bitebyte.main import OpenMember
from bitebyte.repository.errors import DatabaseUnavailable
from bitebyte.service.kernel.tokens import new_token

pytestmark = pytest.mark.anyio


async def test_both_ways_give_the_same_answers_and_refusals(scene: BarScene, http: Http) -> None:
    bar = f"/bars/{scene.bar.slug}"
    placed = await order(scene.customer, scene.bar.slug, scene.bar.martini)
    etag = (await scene.customer.send("GET", f"{bar}/menu")).headers["ETag"]
    own = {"Authorization": f"Bearer {scene.customer.token}"}
    paths = [f"/orders/{one}" for one in (placed["id"], scene.bar.gin, "no-id")]
    paths += [f"{bar}/menu", "/bars/nowhere/menu", "/bars/a b/menu", f"{bar}/events", "/me/events"]
    asked: list[tuple[dict[str, str], dict[str, str]]] = [
        ({"Accept-Encoding": "identity"}, {}),
        (own, {"consistency": "linearizable"}),
        (own | {"If-None-Match": etag, "Last-Event-ID": "x"}, {"consistency": "stale"}),
        (own | {"BiteByte-Min-Index": "x"}, {}),
        ({"Authorization": f"Bearer {new_token()}", "BiteByte-Min-Index": "x"}, {}),
        ({"Authorization": f"Bearer {scene.other_customer.token}"}, {}),
        ({"Cookie": f"bitebyte_session={scene.merchant.token}"}, {}),
    ]

    async def told(path: str, headers: dict[str, str], query: dict[str, str]) -> Any:
        method = "HEAD" if path.endswith("/events") else "GET"
        answer = await http.send(method, path, headers=headers, params=query)
        said = dict(answer.headers) | {"date": ""}
        assert said.pop("bitebyte-index").isdigit()
        return answer.status_code, answer.text.replace(said.pop("x-request-id"), ""), said

    statuses = set[int]()
    for path in paths:
        for headers, query in asked:
            short = await told(path, headers, query)
            assert short == await told(path, headers, query | {"way": "long"}), path
            statuses.add(short[0])
    assert statuses == {200, 304, 400, 401, 404, 422}


async def test_a_linearizable_menu_shows_the_order_before_it(scene: BarScene, http: Http) -> None:
    bar = await open_bar(scene.merchant, gin_ml=180)
    for left in (2, 1, 0):
        await order(scene.customer, bar.slug, bar.martini)
        menu = await http.get(f"/bars/{bar.slug}/menu?consistency=linearizable")
        drinks = {one["id"]: one for part in menu["sections"] for one in part["products"]}
        assert drinks[bar.martini]["servings_left"] == left


async def test_a_menu_is_read_once_for_all_who_ask_and_again_after_a_failure(
    scene: BarScene, member: OpenMember, monkeypatch: pytest.MonkeyPatch
) -> None:
    path = f"/bars/{(await open_bar(scene.merchant)).slug}/menu"
    read, reads = member.database.queries.ingredients_all, list[str]()

    async def failing_once(bar_id: str) -> Any:
        reads.append(bar_id)
        if len(reads) == 1:
            raise DatabaseUnavailable("it is starting")
        return await read(bar_id)

    monkeypatch.setattr(member.database.queries, "ingredients_all", failing_once)
    assert (await scene.merchant.send("GET", path)).status_code == 503
    await asyncio.gather(*(scene.merchant.get(path) for _ in range(10)))
    assert len(reads) <= 3, "one more where a minute ends in between"


async def test_bodies_are_kept_within_their_bound_those_last_asked_for() -> None:
    bodies, made = PublicBodies(bytes_max=2 * len(b'"a"')), list[str]()

    def making(text: str) -> Callable[[], str]:
        return lambda: made.append(text) or text

    for tag in "abacab":
        assert bodies.body(tag, making(tag), is_gzip=False) == f'"{tag}"'.encode()
    assert made == list("abcb")
