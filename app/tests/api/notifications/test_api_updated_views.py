"""Tests that an incrementally updated view equals a fresh one, and needs no database reads."""

import json
import random
from collections import Counter
from copy import copy
from dataclasses import dataclass, field
from typing import Any
from unittest.mock import patch

import pytest
from api_scene import (
    Bar,
    BarScene,
    Http,
    new_number,
    open_bar,
    order,
    receive,
    set_up_table,
    sign_up,
    sit_down,
)
from member_waiting import until
from menu_steps import CHOICES, put
from stream_steps import follow, move
from test_api_access_states import suspended

from bitebyte.api.http import view_hub
from bitebyte.api.routes.notifications import live_views
from bitebyte.domain.menu.product_details import DAY_MINUTES
from bitebyte.domain.orders.status import RECALLS, next_normal_status, next_statuses
from bitebyte.main import OpenMember
from bitebyte.repository.reads import inbox
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.menu import listing
from bitebyte.service.menu.listed_menu import listed_menu
from bitebyte.service.menu.menu import Menus
from bitebyte.service.menu.menu_search import MenuSearch

SEED = 1
STEPS = 80
ANY_VERSION = {"If-Match": "*"}


@pytest.fixture(autouse=True)
def without_batching_delays(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(view_hub, "PROMPT_S", 0.0)
    for name in ("PROMPT_S", "GATHER_S", "MENU_S", "PLACE_S"):
        monkeypatch.setattr(live_views, name, 0.0)


async def add_ingredient(owner: Http, bar: Bar, name: str) -> str:
    body = {"name": name, "unit": "ml", "tracking": "exact"}
    return (await owner.post(f"/bars/{bar.slug}/ingredients", body))["id"]


async def add_drink(owner: Http, bar: Bar, ingredient_id: str, *substitutes: str) -> str:
    line = {"ingredient_id": ingredient_id, "amount": "40", "unit": "ml"}
    body = {"name": f"Shot {new_number()}", "section": "Long", "price_minor": 400}
    recipe = [line | {"substitutes": substitutes}]
    return (await owner.post(f"/bars/{bar.slug}/products", body | {"recipe": recipe}))["id"]


@dataclass
class Evening:
    """Random steps at a bar whose stock keeps running out. The bar may refuse a step."""

    chance: random.Random
    owner: Http
    guest: Http
    bar: Bar
    spirits: list[str]
    drinks: list[str]
    orders: list[Any] = field(default_factory=list[Any])
    done: Counter[str] = field(default_factory=Counter[str])

    async def step(self) -> None:
        weights = {self.place: 5, self.advance: 10, self.restock: 3, self.edit: 2, self.read: 1}
        await self.chance.choices(list(weights), list(weights.values()))[0]()

    async def send(self, kind: str, by: Http, request: str, body: Any = None) -> Any:
        headers = ANY_VERSION | {"Idempotency-Key": f"step-{new_number()}"}
        response = await by.send(*request.split(), body, headers=headers)
        assert response.is_success or response.status_code == 409, response.text
        self.done[kind] += response.is_success
        return response.json() if response.is_success and response.content else None

    async def place(self) -> None:
        line = {"product_id": self.chance.choice(self.drinks), "quantity": 1}
        request = f"POST /bars/{self.bar.slug}/orders"
        if placed := await self.send("place", self.guest, request, {"lines": [line]}):
            self.orders.append(placed)

    async def advance(self) -> None:
        if not self.orders:
            return
        placed = self.orders.pop(self.chance.randrange(len(self.orders)))
        status, path = placed["status"], f"POST /orders/{placed['id']}"
        other = [to for to in next_statuses(status) if status != "preparing"]
        to = self.chance.choice([next_normal_status(status)] * 4 + other + [None])
        if to is None and status in RECALLS:
            placed = await self.send("recall", self.owner, f"{path}/recall", {})
        elif to is not None:
            by = self.guest if to == "cancelled" else self.owner
            placed = await self.send("move", by, f"{path}/transitions", {"to": to})
        if placed and next_statuses(placed["status"]):
            self.orders.append(placed)

    async def restock(self) -> None:
        spirit = self.chance.choice(self.spirits)
        if self.chance.random() < 0.6:
            await receive(self.owner, self.bar.slug, spirit, self.chance.choice((20, 60, 150)))
        else:
            request = f"POST /ingredients/{self.chance.choice([spirit, self.bar.tonic])}/level"
            correction = self.chance.choice(("empty", "some_left"))
            await self.send("level", self.owner, request, {"correction": correction})

    async def edit(self) -> None:
        spirit, drink = self.chance.choice(self.spirits), self.chance.choice(self.drinks)
        request, body = self.chance.choice(
            [
                (f"PATCH /ingredients/{spirit}", {"name": f"Spirit {new_number()}"}),
                (f"PATCH /products/{drink}", {"price_minor": self.chance.randrange(100, 900)}),
                (f"PATCH /products/{drink}", {"section": self.chance.choice(("Long", "Short"))}),
                (
                    f"PUT /ingredients/{spirit}/contents",
                    {"abv_permille": 370, "allergens": ["nuts"]},
                ),
            ]
        )
        await self.send("edit", self.owner, request, body)

    async def read(self) -> None:
        await self.send("read", self.guest, "POST /notifications/read")


async def open_evening(http: Http, seed: int) -> Evening:
    owner, guest = await sign_up(http, "merchant"), await sign_up(http, "customer")
    bar = await open_bar(owner, gin_ml=200)
    vodka, rum = [await add_ingredient(owner, bar, name) for name in ("Vodka", "Rum")]
    for spirit in (vodka, rum):
        await receive(owner, bar.slug, spirit, 120)
    await put(owner, f"/products/{bar.gin_and_tonic}/choices", CHOICES)
    shots = [await add_drink(owner, bar, *ids) for ids in ((vodka,), (rum, vodka), (rum,))]
    on_mondays = {"hours": [{"days": ["mon"], "from": "00:00", "until": "00:00"}]}
    edited = await owner.send("PATCH", f"/products/{shots.pop()}", on_mondays, headers=ANY_VERSION)
    assert edited.is_success, edited.text
    drinks = [bar.gin_and_tonic, bar.martini, *shots]
    return Evening(random.Random(seed), owner, guest, bar, [bar.gin, vodka, rum], drinks)


async def test_an_updated_view_equals_one_built_from_scratch(
    member: OpenMember, http: Http, monkeypatch: pytest.MonkeyPatch
) -> None:
    # Small limits, so that old orders and notifications leave the inbox.
    monkeypatch.setattr(inbox, "ORDERS_LOOKED_AT_MAX", 4)
    monkeypatch.setattr(inbox, "NOTIFICATIONS_MAX", 3)
    evening = await open_evening(http, SEED)
    owner, guest, bar, services = evening.owner, evening.guest, evening.bar, member.app.services
    backend, bars = services.bars.backend, services.bars
    async with (
        follow(http, f"menu:{bar.slug}") as menu_page,
        follow(owner, f"board:{bar.slug}") as board,
        follow(owner, "me") as owners_bell,
        follow(guest, "me") as guests_bell,
    ):
        for _ in range(STEPS):
            await evening.step()

            fresh = Backend(
                node=member.node, queries=backend.queries, clock=backend.clock, ids=backend.ids
            )
            minute = evening.chance.choice((0, DAY_MINUTES))
            menu = await backend.views.read(bar.id, listed_menu, minute)
            assert menu.value == (await fresh.views.read(bar.id, listed_menu, minute)).value

            uncached = copy(services)
            uncached.menus = Menus(fresh, bars, services.looks, MenuSearch(fresh, bars))
            shown = await live_views.MenuView(uncached, bar.id).read()
            await menu_page.until(as_json(shown).__eq__)

            listed = await owner.get(f"/bars/{bar.slug}/queue")
            queue = listed["items"]
            ready = (await owner.get(f"/bars/{bar.slug}/orders?status=ready&sort=oldest"))["items"]
            await board.until(
                lambda items, wanted=queue + ready: wanted == [items[n] for n in items["sequence"]]
            )
            await board.until(
                lambda items, wanted=listed: wanted.get("shortfalls") == items.get("shortfalls")
            )

            for who, bell in ((owner, owners_bell), (guest, guests_bell)):
                await bell.shows("unread", (await who.get("/notifications"))["unread_count"])
    assert (+evening.done).keys() == {"place", "move", "recall", "level", "edit", "read"}


def as_json(value: object) -> Any:
    return json.loads(json.dumps(value))


async def test_a_stock_change_relists_only_the_drinks_that_can_contain_the_ingredient(
    http: Http,
) -> None:
    evening = await open_evening(http, SEED)
    bar, (_, vodka, _) = evening.bar, evening.spirits
    await http.get(f"/bars/{bar.slug}/menu")
    await receive(evening.owner, bar.slug, vodka, 700)
    with patch.object(listing, "with_availability", wraps=listing.with_availability) as listed:
        await http.get(f"/bars/{bar.slug}/menu")
    ids = [call.args[0].id for call in listed.call_args_list]
    assert sorted(ids) == sorted(set(evening.drinks) - {bar.martini})


async def test_serving_an_order_needs_no_flush_no_list_query_and_no_read_barrier(
    member: OpenMember, scene: BarScene, http: Http
) -> None:
    owner, bar = scene.merchant, await open_bar(scene.merchant)
    backend = member.app.services.bars.backend
    guest = await sit_down(http, bar.slug, await set_up_table(owner, bar.slug))

    async def serve() -> None:
        for path in (f"/bars/{bar.slug}/menu", f"/bars/{bar.slug}/menu/search?q=gin", "/me"):
            await guest.get(path)
        async with follow(guest, "me"):
            placed = await order(guest, bar.slug, bar.martini)
        await until(lambda: member.app.stream_count == 2, "the guest has left the menu")
        async with follow(guest, "me") as bell, follow(guest, f"order:{placed['id']}") as page:
            for to in ("accepted", "preparing", "ready", "completed"):
                await board.shows(placed["id"], await owner.get(f"/orders/{placed['id']}"))
                await move(owner, placed, to)
                await page.until(lambda items, to=to: items["order"]["status"] == to)
                await bell.shows("unread", {"ready": 2, "completed": 0}.get(to, 1))

    async with follow(owner, f"board:{bar.slug}") as board, follow(http, f"menu:{bar.slug}"):
        await serve()
        with (
            patch.object(backend, "settle_flushed", wraps=backend.settle_flushed) as flushes,
            patch.object(backend, "catch_up", wraps=backend.catch_up) as barriers,
            patch.object(backend, "queries", wraps=backend.queries) as queries,
        ):
            await serve()
    assert (flushes.call_count, barriers.call_count, queries.method_calls) == (0, 0, [])


async def test_view_is_closed_shortly_after_its_last_subscriber_leaves(
    member: OpenMember, scene: BarScene, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(view_hub, "LINGER_S", 0.01)
    async with follow(scene.customer, "me"):
        feeds = member.app._streams.views._feeds
        assert scene.customer.account["id"] in feeds
    await until(lambda: scene.customer.account["id"] not in feeds, "the view is closed")


async def test_reconnecting_corrects_the_unread_count_after_a_change_without_an_event(
    member: OpenMember, scene: BarScene, owner: Http, bar: Bar
) -> None:
    await move(scene.customer, await order(scene.customer, bar.slug, bar.martini), "cancelled")
    async with follow(owner, "me") as bell:
        await bell.shows("unread", 1)
    await until(lambda: member.app.stream_count == 0, "the page is closed")
    async with suspended(member, bar.slug), follow(owner, "me") as bell:
        await bell.shows("unread", 0)
