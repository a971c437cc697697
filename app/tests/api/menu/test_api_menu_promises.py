"""A drink is on sale only if it has its ingredients and a price, and stays so at a venue."""

import json
from typing import Any
from unittest.mock import patch

import pytest
from api_scene import Http, new_number, sign_up
from home_bar import LATEST, Home, new_bar

from bitebyte.main import OpenMember
from bitebyte.service.kernel.reads import ReadIntent
from bitebyte.service.menu import menu_imports
from bitebyte.service.menu.unfinished_lines_upgrade import UnfinishedLinesUpgrade


@pytest.fixture
async def home(http: Http) -> Home:
    return await new_bar(await sign_up(http, "merchant"))


async def send(bar: Home, method: str, path: str, body: Any) -> Any:
    response = await bar.owner.send(method, path, body)
    assert response.status_code == 200, response.text
    return response.json()


async def publish(bar: Home, *drinks: Any) -> Any:
    content = json.dumps(drinks).encode()
    uploaded = await bar.owner.post(f"{bar.path}/menu-imports", content=content)
    await bar.owner.post(f"{bar.path}/menu-imports/{uploaded['id']}/commit", status=200)
    return uploaded


async def on_sale(bar: Home) -> set[str]:
    """Returns the drinks that the menu offers, and checks that quotes agree."""
    menu = await bar.owner.get(f"{bar.path}/menu", params=LATEST)
    drinks = [drink for section in menu["sections"] for drink in section["products"]]
    for drink in drinks:
        lines = [{"product_id": drink["id"], "quantity": 1}]
        quote = await bar.owner.post(f"{bar.path}/quotes", {"lines": lines}, status=200)
        assert (not quote["shortages"]) == drink["available"], drink["name"]
    return {drink["name"] for drink in drinks if drink["available"]}


async def order(bar: Home, name: str, status: int) -> Any:
    lines = [{"product_id": (await bar.by_name("products"))[name]["id"], "quantity": 1}]
    headers = {"Idempotency-Key": str(new_number())}
    return await bar.owner.post(
        f"{bar.path}/orders", {"lines": lines}, headers=headers, status=status
    )


async def empty(bar: Home, name: str) -> None:
    key = (await bar.by_name("ingredients"))[name]["id"]
    count = {"ingredient_id": key, "kind": "count", "amount": "0", "unit": "ml"}
    await bar.owner.post(f"{bar.path}/stock-movements", count | {"allow_shortfall": True})


async def set_bar(bar: Home, **fields: Any) -> None:
    await send(bar, "PATCH", bar.path, fields)


UNREADABLE = {
    "Unreadable": "3 (1½) oz vodka",
    "No amount": "Vodka",
    "Unknown measure": "2 glugs of vodka",
    "Remark": "some vodka, well chilled",
    "Alternative": "some aquavit or vodka",
}
EXEMPT = {"Optional": "some absinthe (optional)", "Garnish": "some cocoa, for garnish"}


def with_gin(lines: dict[str, str]) -> list[Any]:
    return [
        {"name": name, "recipe": ["2 cl gin", "1 cl gin", line]} for name, line in lines.items()
    ]


async def test_unfinished_line_needs_its_ingredient_but_uses_none(home: Home) -> None:
    await home.paste("Tanqueray 700 ml")
    await publish(home, *with_gin(UNREADABLE | EXEMPT))
    assert await on_sale(home) == set(EXEMPT)
    assert (await order(home, "Unreadable", 409))["code"] == "insufficient_stock"
    book = await home.owner.get(f"{home.path}/book", params=LATEST)
    assert sum(map(bool, book["missing"])) == len(UNREADABLE)

    await home.paste("Smirnoff 700 ml")
    assert await on_sale(home) == {*UNREADABLE, *EXEMPT}
    await order(home, "Unreadable", 201)
    assert (await home.stock())["Smirnoff"] == "700"
    await empty(home, "Smirnoff")
    assert await on_sale(home) == set(EXEMPT)


async def test_edited_unfinished_line_follows_its_ingredient_through_a_merge(home: Home) -> None:
    await home.paste("Zirbel 700 ml\n0 x Lärche 700 ml")
    key, lines = await home.drink("2 cl", "Water"), [{"amount": "some", "ingredient": "zirbel"}]
    drink = await send(home, "PATCH", f"/products/{key}", {"unfinished_lines": lines})
    assert await on_sale(home) == {drink["name"]}
    ids = {name: row["id"] for name, row in (await home.by_name("ingredients")).items()}
    merge = {"into_id": ids["Lärche"]}
    await home.owner.post(f"/ingredients/{ids['Zirbel']}/merge", merge, status=200)
    assert await on_sale(home) == {drink["name"]}
    await empty(home, "Lärche")
    assert await on_sale(home) == set()


async def test_venues_printed_menu_needs_only_the_ingredients_that_it_keeps(http: Http) -> None:
    venue = await new_bar(await sign_up(http, "merchant"), "venue")
    await venue.paste("0 x Campari 700 ml")
    menu = {"Negroni": ["Gin", "Campari"], "Martini": ["Gin", "Dry vermouth"]}
    await publish(venue, *({"name": x, "price": "9", "recipe": menu[x]} for x in menu))
    assert await on_sale(venue) == {"Martini"}


async def test_leader_links_the_unfinished_lines_of_release_9(
    home: Home, member: OpenMember
) -> None:
    await home.paste("Tanqueray 700 ml")
    with patch.object(menu_imports, "with_imported_stock", lambda _, products: products):
        await publish(home, *with_gin(UNREADABLE | EXEMPT))
    backend = member.app.services.bars.backend
    await UnfinishedLinesUpgrade(backend).look()
    assert await on_sale(home) == set(EXEMPT)
    await backend.settle_flushed(ReadIntent())
    assert await backend.queries.bars_with_unlinked_lines(None, 1) == ()
    await home.paste("Smirnoff 700 ml")
    assert await on_sale(home) == {*UNREADABLE, *EXEMPT}


@pytest.mark.parametrize("kind", ["home", "venue"])
async def test_drinks_without_a_price_are_on_sale_only_in_party_mode(http: Http, kind: str) -> None:
    bar = await new_bar(await sign_up(http, "merchant"), kind)
    await set_bar(bar, party_mode=True)
    await bar.add({"kind": "Gin"}, {"kind": "Tonic water"})
    sizes = {"options": [{"name": "Small"}, {"name": "Large"}]}
    for body in (
        {"name": "Typed"},
        {"name": "Sized", "sizes": sizes},
        {"name": "Free", "price": "0"},
    ):
        await bar.owner.post(f"{bar.path}/products", body | {"section": "Own"})
    await publish(bar, {"name": "Imported", "recipe": []}, {"name": "Tap", "price": "0"})
    await bar.owner.post(f"{bar.path}/classics", {"drinks": [{"id": "Gin and Tonic"}]}, status=200)
    free, unpriced = {"Free", "Tap"}, {"Typed", "Sized", "Imported", "Gin and Tonic"}
    assert await on_sale(bar) == free | unpriced

    await set_bar(bar, party_mode=False)
    drinks = await bar.by_name("products")
    assert {name for name in drinks if drinks[name]["needs_price"]} == unpriced
    assert await on_sale(bar) == free
    await send(bar, "PATCH", f"/products/{drinks['Typed']['id']}", {"price": "0"})

    await set_bar(bar, party_mode=True)
    assert await on_sale(bar) == free | unpriced
    await send(bar, "PUT", f"{bar.path}/price-rules", {"rules": []})
    assert await on_sale(bar) == free | {"Typed"}


async def test_new_drink_waits_for_a_price_at_a_home_bar_that_charges(home: Home) -> None:
    await set_bar(home, party_mode=False)
    await home.owner.post(f"{home.path}/products", {"name": "Typed", "section": "Own"})
    await publish(home, {"name": "Imported", "recipe": []})
    assert [x["needs_price"] for x in (await home.by_name("products")).values()] == [True, True]


async def test_home_bar_pours_the_same_as_a_venue(home: Home) -> None:
    await publish(
        home,
        {"name": "Daiquiri", "recipe": ["6 cl white rum", "2 cl lime juice"]},
        {"name": "Rye", "recipe": ["6 cl rye whiskey"]},
        {"name": "Gin", "recipe": ["6 cl gin"]},
    )
    await home.paste("Rum 700 ml\n6 limes\nBourbon 700 ml")
    assert await on_sale(home) == {"Daiquiri", "Rye"}
    await set_bar(home, kind="venue")
    assert await on_sale(home) == {"Daiquiri", "Rye"}
    await home.paste("Gin 700 ml\n2 limes")
    await empty(home, "Bourbon")
    assert await on_sale(home) == {"Daiquiri", "Gin"}
    await set_bar(home, kind="home")
    assert await on_sale(home) == {"Daiquiri", "Gin"}
