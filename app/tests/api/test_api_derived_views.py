"""Tests that a derived view is never stale, whatever has changed since it was computed."""

import gc
import random
import tracemalloc
from collections import Counter
from typing import Any
from unittest.mock import patch

import pytest
from api_scene import Http, new_number
from home_bar import Home, new_bar

from bitebyte.demo.menu import menu_document
from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.kernel.entity import Tombstone
from bitebyte.domain.menu.product import Product, ProductStatus
from bitebyte.main import OpenMember
from bitebyte.service.inventory.ingredient_views import ingredient_views, with_details
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.bar_views import BarViews
from bitebyte.service.kernel.catalogue import (
    active_products,
    all_products,
    bar_aliases,
    bar_choices,
    bar_settings,
    stock_without_names,
)
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.kernel.reads import ReadIntent

STEPS = 40
PAGES = """
book book/purchases kinds menu menu/search?q=gin products
reports/menu shelf shelf/to-check shopping-list stock-levels
""".split()  # noqa: SIM905  easier to read
NAMES = ("Gin", "Roku gin", "Campari", "Suze", "Lime", "Lime juice", "Almonds", "Zirbenz")


def backend_of(member: OpenMember) -> Backend:
    return member.app.services.bars.backend


async def random_request(chance: random.Random, home: Home) -> tuple[str, str, Any]:
    """Returns a write of any row that views read. The bar may refuse it."""
    bar, pick, number = home.path, chance.choice, new_number()
    drink = pick(list((await home.by_name("products")).values()))["id"]
    rows = list((await home.by_name("ingredients")).values())
    bottle, other = pick(rows), pick(rows)
    own, name = f"/ingredients/{bottle['id']}", pick(NAMES)
    recipe = [{"ingredient": x, "amount": "30 ml"} for x in chance.sample(NAMES[:4], 2)]
    new = {"name": f"No. {number}", "section": pick(("Own", "Mocktails")), "price": "5"}
    edit = pick(
        (
            {"recipe": recipe},
            {"garnish": name, "method": f"Top with {pick(NAMES)}."},
            {"section": pick(("Own", "Mocktails")), "name": pick(("Negroni", f"Old {number}"))},
            {"status": pick(("active", "active", "hidden", "archived"))},
        )
    )
    label = {"abv_permille": pick((0, 400)), "allergens": pick(([], ["nuts"]))}
    link = {"ingredient_id": bottle["id"], "name": name, "mode": pick(("always", "stand_in"))}
    item = {"name": name, "amount": pick(("1", "60")), "unit": pick(("ml", "piece"))}
    words = [{"text": name, "translations": [{"locale": "de", "name": f"Name {number}"}]}]
    return pick(
        (
            ("POST", f"{bar}/products", new | {"recipe": recipe}),
            *[("PATCH", f"/products/{drink}", edit)] * 3,
            *[("POST", f"{bar}/shelf/additions", {"items": [item]})] * 2,
            *[("POST", f"{bar}/orders", {"lines": [{"product_id": drink, "quantity": 1}]})] * 2,
            ("POST", f"{bar}/shelf/counts-as", link),
            ("PATCH", own, {"name": pick((name, f"Bottle {number}"))}),
            ("POST", f"{own}/level", {"correction": pick(("empty", "new_bottle"))}),
            ("POST", f"{own}/merge", {"into_id": other["id"]}),
            ("PUT", f"{own}/contents", label),
            ("PUT", f"{bar}/translations", {"items": words}),
            ("PATCH", bar, pick(({"language": "de"}, {"kind": pick(("home", "venue"))}))),
        )
    )


async def assert_equals_the_database(backend: Backend, bar_id: str) -> None:
    await backend.settle_flushed(ReadIntent())
    queries = backend.queries
    stored = {
        all_products: await queries.products(bar_id, statuses=tuple(ProductStatus)),
        active_products: await queries.products(bar_id),
        bar_choices: await queries.choices(bar_id),
        bar_aliases: await queries.aliases(bar_id),
        ingredient_views: await with_details(backend, await queries.ingredients_all(bar_id)),
    }
    for view, value in stored.items():
        assert (await backend.views.read(bar_id, view)).value == value, view.__name__


@pytest.mark.parametrize(("seed", "kind"), [(1, "home"), (2, "venue")])
async def test_every_view_equals_a_fresh_one_after_random_commands(
    member: OpenMember, owner: Http, seed: int, kind: str
) -> None:
    chance, backend, home = random.Random(seed), backend_of(member), await new_bar(owner, kind)
    await home.add({"kind": "Gin", "amount": "100", "unit": "ml"})
    for name in ("Gin", "Campari"):
        await home.drink("40 ml", name)
    bar_id, accepted = (await owner.get(home.path))["id"], Counter[bool]()
    for step in range(STEPS):
        headers = {"If-Match": "*", "Idempotency-Key": f"step-{new_number()}"}
        response = await owner.send(*await random_request(chance, home), headers=headers)
        assert response.status_code < 500, response.text
        accepted[response.is_success] += 1
        # A view that is skipped must later catch up with several changes.
        paths = [f"{home.path}/{page}" for page in PAGES if chance.random() < 0.6]
        updated = [await owner.get(path) for path in paths]
        fresh = BarViews(member.node, backend.queries, backend.clock.monotonic_s)
        with patch.object(backend, "views", fresh):
            for path, page in zip(paths, updated, strict=True):
                assert page == await owner.get(path), (step, path)
        await assert_equals_the_database(backend, bar_id)
    assert accepted[True] > accepted[False]


@pytest.mark.parametrize("is_reset", [False, True])
async def test_a_view_has_the_changes_that_were_applied_while_its_bar_was_loading(
    member: OpenMember, owner: Http, *, is_reset: bool
) -> None:
    backend, home = backend_of(member), await new_bar(owner)
    bar_id, load = (await owner.get(home.path))["id"], backend.queries.bar_rows.of_kinds
    await home.drink("40 ml", "Gin")
    views = BarViews(member.node, backend.queries, backend.clock.monotonic_s)

    async def overtaken(*arguments: Any) -> Any:
        rows = await load(*arguments)
        if spy.call_count == 1:
            if is_reset:  # A snapshot brings changes without reporting them.
                member.node._loop.applier.row_listeners.remove(views)
            await home.add({"kind": "Campari", "amount": "1"})
            if is_reset:
                views.note_reset()
        return rows

    with patch.object(backend.queries.bar_rows, "of_kinds", side_effect=overtaken) as spy:
        found = await views.read(bar_id, ingredient_views)
    assert [view.ingredient.name for view in found.value] == ["Campari", "Gin"]
    assert found.value == (await backend.views.read(bar_id, ingredient_views)).value


async def test_purged_rows_leave_the_views(member: OpenMember, owner: Http) -> None:
    backend, home = backend_of(member), await new_bar(owner)
    bar_id, drink_id = (await owner.get(home.path))["id"], await home.drink("40 ml", "Gin")
    views = BarViews(member.node, backend.queries, backend.clock.monotonic_s)
    (gin,) = (await views.read(bar_id, ingredient_views)).value
    assert (await views.read(bar_id, all_products)).value
    keys = (Product.at(drink_id), Ingredient.at(gin.ingredient.id), Bar.at(bar_id))
    views.note_changes(map(Tombstone, keys))
    assert not (await views.read(bar_id, all_products)).value
    assert not (await views.read(bar_id, ingredient_views)).value
    with pytest.raises(Denied):
        await views.read(bar_id, bar_settings)


async def test_making_an_ordered_drink_recounts_no_servings(
    member: OpenMember, owner: Http
) -> None:
    views, home = backend_of(member).views, await new_bar(owner)
    await home.add({"kind": "Gin", "amount": "100", "unit": "ml"})
    bar_id, drink_id = (await owner.get(home.path))["id"], await home.drink("40 ml", "Gin")
    key = {"Idempotency-Key": f"order-number-{new_number()}"}
    lines = {"lines": [{"product_id": drink_id, "quantity": 1}]}
    order = (await owner.send("POST", f"{home.path}/orders", lines, headers=key)).json()
    ordered = (await views.read(bar_id, stock_without_names)).value
    for status in ("accepted", "preparing", "ready", "completed"):
        path, any_version = f"/orders/{order['id']}/transitions", {"If-Match": "*"}
        assert (await owner.send("POST", path, {"to": status}, headers=any_version)).is_success
    assert (await views.read(bar_id, stock_without_names)).value is ordered
    assert [row.on_sale for row in ordered.values()] == [60_000]


@pytest.mark.parametrize("pages", [["menu"], ["menu", "menu/search?q=gin"], PAGES])
async def test_the_cache_knows_roughly_how_much_memory_a_bar_takes(
    member: OpenMember, owner: Http, pages: list[str]
) -> None:
    backend, home = backend_of(member), await new_bar(owner, "venue")
    bar = await owner.get(home.path)
    upload = await owner.post(f"{home.path}/menu-imports", menu_document(bar["currency"]))
    await owner.post(f"{home.path}/menu-imports/{upload['id']}/commit", status=200)
    await backend.settle_flushed(ReadIntent())  # A bar shares its unflushed rows with the node.

    def traced_bytes() -> int:
        gc.collect()
        return tracemalloc.get_traced_memory()[0]

    for page in pages:  # This fills the caches that all bars share.
        await owner.get(f"{home.path}/{page}")
    views = BarViews(member.node, backend.queries, backend.clock.monotonic_s)
    tracemalloc.start()
    try:
        with patch.object(backend, "views", views):
            for page in pages:
                await owner.get(f"{home.path}/{page}")
        estimate, before = views._cache._size, traced_bytes()
        views.note_reset()
        freed = before - traced_bytes()
    finally:
        tracemalloc.stop()
    assert 0.7 < freed / estimate < 1.3
