"""Tests the ways in which bottles get a kind and recipes ask for one."""

import json
from typing import Any
from unittest.mock import AsyncMock

import pytest
from api_scene import Http, new_number, order, sign_up
from home_bar import Home

from bitebyte.domain.commands import HANDLERS
from bitebyte.domain.inventory.kinds import KIND_BOTTLES_MAX
from bitebyte.domain.orders import settling
from bitebyte.main import OpenMember


class Host:
    def __init__(self, http: Http, slug: str) -> None:
        self.http, self.slug, self.path = http, slug, f"/bars/{slug}"
        self.shelf = Home(http, self.path)

    async def send(self, method: str, path: str, body: Any = None, **options: Any) -> Any:
        headers = {"Idempotency-Key": f"key-{new_number()}"}
        if "content" in options:
            headers["Content-Type"] = "text/csv"
        response = await self.http.send(method, path, body, headers=headers, **options)
        assert response.is_success, response.text
        return response.json()

    async def listed(self, what: str) -> dict[str, Any]:
        items = (await self.http.get(f"{self.path}/{what}"))["items"]
        return {item["name"]: item for item in items}

    async def buy(self, *names: str, kinds: tuple[str, ...] = ()) -> Any:
        untracked = ({"kind": kind, "unit": "unknown"} for kind in kinds)
        return await self.shelf.add(*({"name": name} for name in names), *untracked)

    async def bottle(self, name: str) -> str:
        return f"/ingredients/{(await self.listed('ingredients'))[name]['id']}"

    async def set_level(self, name: str, packs: str) -> None:
        body = {"correction": "empty"} if packs == "0" else {"packs": packs}
        await self.send("POST", f"{await self.bottle(name)}/level", body)

    async def add_classics(self, *names: str) -> None:
        drinks = [{"id": name, "price": "0"} for name in names]
        await self.send("POST", f"{self.path}/classics", {"drinks": drinks})

    async def add_drink(self, name: str, *recipe: Any) -> Any:
        body = {"name": name, "section": "Own", "price": "0", "recipe": recipe}
        return await self.send("POST", f"{self.path}/products", body)

    async def import_menu(self, content: bytes) -> Any:
        upload = await self.send("POST", f"{self.path}/menu-imports", content=content)
        await self.send("POST", f"{self.path}/menu-imports/{upload['id']}/commit")
        return upload

    async def can_make(self, name: str) -> bool:
        """Asserts that the guests' menu, the staff's menu and the shelf agree."""
        menu = await self.http.get(f"{self.path}/menu?consistency=linearizable")
        drinks = {drink["name"]: drink for part in menu["sections"] for drink in part["products"]}
        is_available = drinks[name]["available"]
        assert ((await self.listed("products"))[name]["servings_left"] != 0) == is_available
        for classic in (await self.http.get(f"{self.path}/shelf"))["classics"]:
            assert classic["id"] != name or (not classic["missing"]) == is_available
        return is_available

    async def order(self, name: str) -> Any:
        return await order(self.http, self.slug, (await self.listed("products"))[name]["id"])

    async def serve(self, placed: Any) -> None:
        path = f"/orders/{placed['id']}"
        for status in ("accepted", "preparing", "ready"):
            headers = {"If-Match": f'"{(await self.http.get(path))["version"]}"'}
            await self.http.post(f"{path}/transitions", {"to": status}, headers=headers, status=200)

    async def on_hand(self, name: str) -> str:
        return (await self.listed("ingredients"))[name]["stock"]["on_hand"]["amount"]

    async def count(self, name: str, ml: int) -> None:
        body = {"kind": "count", "amount": str(ml), "unit": "ml", "allow_shortfall": True}
        body["ingredient_id"] = (await self.listed("ingredients"))[name]["id"]
        await self.send("POST", f"{self.path}/stock-movements", body)

    async def short_ids(self) -> set[str]:
        queue = await self.http.get(f"{self.path}/queue?consistency=linearizable")
        return set(queue.get("shortfalls") or ())


async def new_host(http: Http, kind: str = "home") -> Host:
    owner = await sign_up(http, "merchant")
    body = {"name": f"Any {new_number()}", "currency": "EUR", "timezone": "Europe/Berlin"}
    return Host(owner, (await owner.post("/bars", body | {"kind": kind}))["slug"])


async def test_host_replaces_every_spirit_over_three_parties_and_edits_no_recipe(
    http: Http,
) -> None:
    host, drinks = await new_host(http), ("Mojito", "Gin and Tonic")
    mixers = ("Tonic water", "Soda water", "Mint", "Caster sugar")
    await host.buy("Havana Club 3", "Tanqueray", "limes", kinds=mixers)
    await host.add_classics(*drinks)
    for rum, gin in (("Havana Club 3", "Tanqueray"), ("Bacardi", "Roku"), ("Banks 5", "Larios")):
        await host.shelf.add({"name": rum}, {"name": gin}, mode="counted")
        shopping = await host.http.send("GET", f"{host.path}/shopping-list")
        assert shopping.is_success
        assert "Havana" not in shopping.text
        for drink, bottle in zip(drinks, (rum, gin), strict=True):
            assert await host.can_make(drink)
            await host.serve(await host.order(drink))
            assert 640 <= int(await host.on_hand(bottle)) < 700
            await host.set_level(bottle, "0")
            assert not await host.can_make(drink)
    assert {drink["version"] for drink in (await host.listed("products")).values()} == {1}


async def test_open_order_goes_on_with_the_other_gin(http: Http) -> None:
    host = await new_host(http)
    await host.buy("Tanqueray", kinds=("Tonic water",))
    await host.add_classics("Gin and Tonic")
    await host.buy("Roku")
    placed = await host.order("Gin and Tonic")
    await host.set_level("Tanqueray", "0")
    assert await host.can_make("Gin and Tonic")
    await host.serve(placed)
    assert await host.on_hand("Roku") == "650"


@pytest.mark.parametrize("line", [{"ingredient": "gin"}, {"kind": "Ginebra"}, None])
async def test_line_that_names_a_kind_uses_any_of_its_bottles(http: Http, line: Any) -> None:
    host = await new_host(http)
    await host.buy("Tanqueray", "Roku")
    if line is None:
        await host.import_menu(b"product,price,ingredient,amount\nNeat,0,gin,5 cl\n")
    else:
        await host.add_drink("Neat", line | {"amount": "5 cl"})
    assert (await host.listed("ingredients")).keys() == {"Tanqueray", "Roku"}
    assert (await host.listed("products"))["Neat"]["servings_left"] == 28
    await host.set_level("Tanqueray", "0")
    await host.set_level("Roku", "0")
    assert not await host.can_make("Neat")


async def test_line_keeps_its_kind_unless_the_request_changes_it(http: Http) -> None:
    host = await new_host(http)
    await host.buy("Tanqueray")
    drink = await host.add_drink("Neat", {"ingredient": "any gin", "amount": "5 cl"})
    path = f"/products/{drink['id']}"
    line = {"ingredient_id": drink["recipe"][0]["ingredient_id"], "amount": "4 cl"}
    assert (await host.send("PATCH", path, {"recipe": [line]}))["recipe"][0]["kind"] == "Gin"
    saved = await host.send("PATCH", path, {"recipe": [line | {"kind": ""}]})
    assert "kind" not in saved["recipe"][0]
    refused = await host.http.send("PATCH", path, {"recipe": [line | {"kind": "Jinn"}]})
    assert [error["pointer"] for error in refused.json()["errors"]] == ["/recipe/0/kind"]


@pytest.mark.parametrize("bar_kind", ["home", "venue"])
async def test_new_bottle_gets_its_kind_and_a_venue_keeps_it(http: Http, bar_kind: str) -> None:
    host = await new_host(http, bar_kind)
    await host.buy("Larios", kinds=("Tonic water",))
    await host.add_classics("Gin and Tonic")
    ways = {
        "Monkey 47": host.buy("Monkey 47"),
        "Roku": host.send("POST", f"{host.path}/ingredients", {"name": "Roku", "unit": "ml"}),
        "Sipsmith": host.import_menu(b"product,price,ingredient,amount\nA,1,Sipsmith,5 cl\n"),
    }
    for name, adding in ways.items():
        await adding
        bottle = (await host.listed("ingredients"))[name]
        assert (bottle["kind"], bottle["is_kept"]) == ("Gin", bar_kind == "venue")
    await host.set_level("Larios", "0")
    assert await host.can_make("Gin and Tonic") == (bar_kind == "home")


async def test_name_gives_no_kind_against_the_owner_or_the_abv(http: Http) -> None:
    host = await new_host(http)
    await host.buy("Larios", "Roku", "Gordon's")
    await host.send("PATCH", f"{await host.bottle('Roku')}/kind", {"kind": ""})
    gordons = await host.bottle("Gordon's")
    await host.send("PUT", f"{gordons}/contents", {"abv_permille": 0, "allergens": []})
    await host.buy("Sipsmith")
    gin = (await host.http.get(f"{host.path}/kinds"))["kinds"][0]
    assert gin["bottles"] == ["Larios", "Sipsmith"]


async def test_empty_stand_in_is_not_what_a_classic_lacks(http: Http) -> None:
    host = await new_host(http)
    await host.buy("Roku", "Aperol")
    aperol = (await host.bottle("Aperol")).rpartition("/")[2]
    for name in ("Campari", "quince ratafia"):
        body = {"ingredient_id": aperol, "name": name, "mode": "stand_in"}
        headers = {"Idempotency-Key": name.replace(" ", "-")}
        saved = await host.http.send("POST", f"{host.path}/shelf/counts-as", body, headers=headers)
        assert saved.status_code == 204, saved.text
    own = (await host.http.get(f"{host.path}/kinds"))["kinds"][-1]
    assert (own["id"], own["bottles"]) == ("quince ratafia", ["Aperol"])
    await host.add_drink("Negroni", {"ingredient": "Campari", "amount": "3 cl"})
    await host.set_level("Aperol", "0")
    classics = (await host.http.get(f"{host.path}/shelf"))["classics"]
    assert next(x["missing"] for x in classics if x["id"] == "Negroni") == ["Campari"]


@pytest.mark.parametrize("file_format", ["json", "csv"])
async def test_export_keeps_the_kind(http: Http, file_format: str) -> None:
    host, other = await new_host(http), await new_host(http, "venue")
    await host.buy("Larios", "Roku")
    await host.send("PATCH", f"{await host.bottle('Roku')}/kind", {"preference": 1})
    lines = ({"ingredient": name, "amount": "2 cl"} for name in ("gin", "Larios"))
    await host.add_drink("Two gins", *lines)
    for name in ("Larios", "Roku"):  # An automatic alert level would be higher at the venue.
        await host.send("PATCH", await host.bottle(name), {"threshold_source": "owner"})
    path = f"menu-export?format={file_format}"
    exported = (await host.http.send("GET", f"{host.path}/{path}")).content
    for bar in (host, other):
        await bar.import_menu(exported)
        drink = (await bar.listed("products"))["Two gins"]
        assert ([line.get("kind") for line in drink["recipe"]], drink["version"]) == (
            ["Gin", None],
            1,
        )
        assert (await bar.http.send("GET", f"{bar.path}/{path}")).content == exported


async def test_drinks_that_name_an_empty_bottle_take_another_only_on_request(http: Http) -> None:
    host = await new_host(http)
    await host.buy("Larios")
    for name in ("Gin and Tonic", "House special"):
        await host.add_drink(name, {"ingredient": "Larios", "amount": "6 cl"})
    await host.set_level("Larios", "0")
    await host.buy("Roku", kinds=("Tonic water",))
    assert not await host.can_make("Gin and Tonic")
    roku = (await host.listed("ingredients"))["Roku"]["id"]
    body = {"ingredient_id": roku, "name": "Larios", "mode": "stand_in"}
    path, key = f"{host.path}/shelf/counts-as", {"Idempotency-Key": "any-gin"}
    assert (await host.http.send("POST", path, body, headers=key)).is_success
    assert await host.can_make("Gin and Tonic")
    assert await host.can_make("House special")


async def test_shelf_names_new_ingredients_and_gives_a_classics_recipe(http: Http) -> None:
    host = await new_host(http)
    added = await host.buy("Roku", kinds=("Campari",))
    created = {item["ingredient_id"] for item in added if item["before"] is None}
    assert created == {bottle["id"] for bottle in (await host.listed("ingredients")).values()}
    assert (await host.buy("Roku"))[0]["before"] is not None
    shelf = await host.http.get(f"{host.path}/shelf?recipe=Negroni&volume_unit=oz&language=de")
    lines = [(line["amount"], line["name"]) for line in shelf["recipe"]["lines"][:3]]
    assert lines == [("1", "Roku"), ("1", "Campari"), ("1", "Roter Wermut")]


async def test_imported_option_refers_to_the_line_that_names_a_kind(http: Http) -> None:
    host = await new_host(http)
    await host.buy("Larios", "Roku")
    double = {"name": "Double", "changes": [{"kind": "scale", "ingredient": "gin", "percent": 200}]}
    drink = {
        "name": "Neat",
        "price_minor": 0,
        "recipe": [{"ingredient": "gin", "amount": "5", "unit": "cl"}],
        "choices": [{"name": "Size", "options": [double]}],
    }
    await host.import_menu(json.dumps({"sections": [{"name": "A", "products": [drink]}]}).encode())
    assert (await host.listed("ingredients")).keys() == {"Larios", "Roku"}


async def test_close_relative_takes_over_from_a_kind_that_ran_out(http: Http) -> None:
    host = await new_host(http)
    await host.buy("Jim Beam", kinds=("Red vermouth", "Angostura bitters"))
    await host.add_classics("Manhattan")
    for old, new in (("Jim Beam", "Rye whiskey"), ("Rye whiskey", "Buffalo Trace")):
        await host.set_level(old, "0")
        assert not await host.can_make("Manhattan")
        await host.buy(new)
        assert (await host.http.send("DELETE", await host.bottle(old))).is_success
        assert await host.can_make("Manhattan")
        await host.serve(await host.order("Manhattan"))
        assert int(await host.on_hand(new)) < 700


async def test_replaced_bottle_leaves_labels_alerts_and_lists_until_restocked(http: Http) -> None:
    host = await new_host(http)
    await host.buy("Larios")
    drink = await host.add_drink("Neat", {"ingredient": "gin", "amount": "7 cl"})
    await host.set_level("Larios", "0.1")
    await host.buy("Roku")
    for name, abv, allergens in (("Larios", 570, ["nuts"]), ("Roku", 430, [])):
        label = {"abv_permille": abv, "allergens": allergens}
        await host.send("PUT", f"{await host.bottle(name)}/contents", label)

    async def on_menu() -> tuple[int, list[str]]:
        menu = await host.http.get(f"{host.path}/menu?consistency=linearizable")
        listed = menu["sections"][0]["products"][0]
        return listed["abv_permille"], listed["allergens"]

    await host.serve(await host.order("Neat"))
    assert await on_menu() == (430, [])
    larios = (await host.listed("stock-levels"))["Larios"]
    assert (larios["is_replaced"], larios["alert"]) == (True, None)
    assert not await host.listed("shopping-list")
    await host.set_level("Roku", "0")
    party = {"product_ids": [drink["id"]], "guest_count": 2, "drinks_per_guest": 1}
    plan = await host.send("PATCH", f"{host.path}/party-plan", party)
    assert [item["name"] for item in plan["to_buy"]] == ["Roku"]
    await host.set_level("Larios", "1")
    assert await on_menu() == (570, ["nuts"])


async def test_replaced_bottle_that_a_drink_names_is_still_asked_for(http: Http) -> None:
    host = await new_host(http)
    await host.buy("Larios", "Roku")
    await host.add_drink("Neat", {"ingredient": "Larios", "amount": "5 cl"})
    await host.set_level("Larios", "0")
    assert (await host.listed("stock-levels"))["Larios"]["alert"]
    assert (await host.listed("shopping-list")).keys() == {"Larios"}


async def test_loosely_named_lines_use_the_stock_that_fits(http: Http) -> None:
    host = await new_host(http)
    kinds = ("Rye whiskey", "Lemon juice", "Sugar syrup", "Sugar cube")
    await host.shelf.add(*({"kind": kind} for kind in kinds))
    lines = {"whiskey": "5 cl", "bourbon": "1 cl", "lemon": "2 wedges"}
    await host.add_drink("Own", *({"ingredient": name, "amount": lines[name]} for name in lines))
    await host.serve(await host.order("Own"))
    assert (await host.on_hand("Rye whiskey"), await host.on_hand("Lemon juice")) == (
        "640",
        "258.75",
    )
    assert list(await host.shelf.undeclared()) == ["Rye whiskey"]


@pytest.mark.parametrize("checked", [[], ["gin"]])
async def test_real_bottle_replaces_the_placeholder_that_a_recipe_created(
    http: Http, checked: list[str]
) -> None:
    host = await new_host(http)
    await host.add_drink("Neat", {"ingredient": "gin", "amount": "5 cl"})
    await host.shelf.confirm_labels(*checked)
    await host.buy("Roku")
    await host.serve(await host.order("Neat"))
    assert await host.on_hand("Roku") == "650"
    await host.set_level("Roku", "0")
    assert not await host.can_make("Neat")


async def test_brand_that_a_recipe_names_is_poured_for_its_kind_once_bought(http: Http) -> None:
    host = await new_host(http)
    await host.buy("Larios", kinds=("Tonic water",))
    await host.add_classics("Gin and Tonic")
    await host.add_drink("Neat", {"ingredient": "Roku", "amount": "5 cl"})
    await host.set_level("Larios", "0")
    assert not await host.can_make("Gin and Tonic")
    await host.shelf.confirm_labels("Larios", "Roku")
    assert not await host.can_make("Gin and Tonic")
    await host.set_level("Roku", "1")
    assert await host.can_make("Gin and Tonic")


async def test_classic_is_added_with_a_bottle_named_in_lower_case(http: Http) -> None:
    host = await new_host(http)
    await host.buy("cognac", kinds=("Triple sec", "Lemon juice"))
    await host.add_classics("Sidecar")
    assert await host.can_make("Sidecar")


async def test_to_check_asks_about_an_empty_bottle_that_is_still_on_labels(http: Http) -> None:
    host = await new_host(http)
    await host.buy("Larios", "Campari")
    await host.add_drink("Neat", {"ingredient": "gin", "amount": "5 cl"})
    await host.order("Neat")
    stronger = {"name": "Roku", "abv_permille": 570}
    await host.shelf.add(stronger)
    for name in ("Larios", "Campari"):
        await host.set_level(name, "0")
    assert (await host.shelf.undeclared()).keys() == {"Larios", "Roku"}


async def test_maker_of_several_kinds_is_a_bottles_own_name(http: Http) -> None:
    host = await new_host(http)
    for text, kind in (("Havana Club", "White rum"), ("vermouth", None)):
        shelf = await host.http.get(f"{host.path}/shelf/search?find={text}")
        assert (shelf["found_bottle"], shelf["found_uncertain"]) == (kind, True)


@pytest.mark.parametrize(
    ("typed", "first", "second"),
    [
        ("tequila", "Olmeca", "Patrón"),
        ("London dry gin", "Larios", "Roku"),
        ("coke", "Cola", "Pepsi"),
    ],
)
async def test_line_that_counts_as_a_kind_survives_a_change_of_brand(
    http: Http, typed: str, first: str, second: str
) -> None:
    host = await new_host(http)
    await host.buy(first)
    await host.add_drink("Neat", {"ingredient": typed, "amount": "5 cl"})
    await host.set_level(first, "0")
    assert not await host.can_make("Neat")
    await host.buy(second)
    assert await host.can_make("Neat")


async def test_replaced_bottles_leave_room_for_another_brand(http: Http) -> None:
    host = await new_host(http)
    bottles = [
        {"name": f"Batch {number}", "kind": "Gin", "abv_permille": 400}
        for number in range(KIND_BOTTLES_MAX)
    ]
    await host.shelf.add(*bottles)
    await host.set_level("Batch 0", "0")
    await host.buy("Roku")
    assert not (await host.listed("ingredients"))["Roku"]["is_kept"]
    await host.set_level("Batch 0", "1")
    await host.buy("Larios")
    assert (await host.listed("ingredients"))["Larios"]["is_kept"]


async def test_import_warns_before_it_overwrites_a_label(http: Http) -> None:
    host = await new_host(http)
    await host.buy("Gin")
    label = {"abv_permille": 570, "allergens": ["nuts"]}
    await host.send("PUT", f"{await host.bottle('Gin')}/contents", label)
    menu = (
        b"section,product,price,ingredient,amount,contents_of,contents_abv,contents_allergens\n"
        b"Own,Neat,0,Gin,5 cl,,,\n,,,,,Gin,37.5,none"
    )
    assert (await host.import_menu(menu))["notes"] == [
        "This file removes allergens from your Gin, in every drink: nuts.",
        "This file changes the ABV of your Gin from 57% to 37.5%.",
    ]
    assert (await host.import_menu(menu))["notes"] == []


async def test_order_from_before_the_party_menu_can_use_another_bottle(http: Http) -> None:
    host = await new_host(http)
    await host.buy("Larios")
    neat = await host.add_drink("Neat", {"ingredient": "gin", "amount": "5 cl"})
    shot = await host.add_drink("Shot", {"ingredient": "gin", "amount": "2 cl"})
    placed = await host.order("Neat")
    plan = {"product_ids": [shot["id"]], "is_menu_on": True}
    await host.send("PATCH", f"{host.path}/party-plan", plan)
    await host.set_level("Larios", "0")
    stronger = {"name": "Roku", "abv_permille": 570}
    await host.shelf.add(stronger)
    path = f"/orders/{placed['id']}"
    for quantity, code in ((2, "product_not_available"), (1, None)):
        drinks = {"product_id": neat["id"], "quantity": quantity}
        body = {"changes": [{"line": 0, "action": "swap", "replacement": drinks}]}
        version = (await host.http.get(path))["version"]
        headers = {"If-Match": f'"{version}"', "Idempotency-Key": f"key-{new_number()}"}
        response = await host.http.send("POST", f"{path}/edits", body, headers=headers)
        assert response.json().get("code") == code
    await host.serve(placed)
    assert await host.on_hand("Roku") == "650"


async def short_of_gin(http: Http, larios_ml: int, *lines: dict[str, Any]) -> tuple[Host, Any]:
    """Returns an order that this much Larios is left for. Roku has nuts, and enough for one drink.
    Neat is 40 ml of any gin, Named is 40 ml of Larios, and Bitter adds 20 ml of Campari to Neat."""
    host = await new_host(http)
    bottles = [{"name": name, "allergens": []} for name in ("Larios", "Campari")]
    await host.send("POST", f"{host.path}/shelf/additions", {"items": bottles})
    gin, campari = (
        {"ingredient": x, "amount": y} for x, y in (("gin", "4 cl"), ("Campari", "2 cl"))
    )
    named = {"ingredient": "Larios", "amount": "4 cl", "kind": ""}
    recipes = {"Neat": [gin], "Named": [named], "Bitter": [gin, campari]}
    ids = {name: (await host.add_drink(name, *parts))["id"] for name, parts in recipes.items()}
    wanted = [{"quantity": 1} | line | {"product_id": ids[line["product_id"]]} for line in lines]
    placed = await host.send("POST", f"{host.path}/orders", {"lines": wanted})
    roku = {"name": "Roku", "abv_permille": 570, "allergens": ["nuts"]}
    await host.send("POST", f"{host.path}/shelf/additions", {"items": [roku]})
    await host.count("Roku", 40)
    await host.count("Larios", larios_ml)
    return host, placed


async def lacking(host: Host) -> dict[str, list[tuple[int, int]]]:
    queue = await host.http.get(f"{host.path}/queue?consistency=linearizable")
    return {
        bottle["name"]: [(drinks["line"], drinks["quantity"]) for drinks in bottle["drinks"]]
        for bottle in next(iter(queue.get("shortfalls", {}).values()), ())
    }


async def swap_one(host: Host, placed: Any, line: int) -> Any:
    """Sends what Use another bottle sends for one drink."""
    drink = {"product_id": placed["lines"][line]["product_id"], "quantity": 1}
    change = {"line": line, "action": "swap", "quantity": 1, "replacement": drink}
    headers = {"If-Match": "*", "Idempotency-Key": f"key-{new_number()}"}
    path = f"/orders/{placed['id']}/edits"
    return (await host.http.send("POST", path, {"changes": [change]}, headers=headers)).json()


@pytest.mark.parametrize(
    ("lines", "short_line"),
    [
        ([{"product_id": "Neat", "quantity": 2}], 0),
        ([{"product_id": "Neat"}, {"product_id": "Bitter"}], 1),
        ([{"product_id": "Neat"}, {"product_id": "Named"}], 0),
        ([{"product_id": "Bitter"}, {"product_id": "Neat", "allow_substitutes": False}], 0),
    ],
)
async def test_only_the_drink_that_lacks_its_bottle_needs_another(
    http: Http, lines: list[dict[str, Any]], short_line: int
) -> None:
    host, placed = await short_of_gin(http, 40, *lines)
    assert await lacking(host) == {"Larios": [(short_line, 1)]}
    edited = await swap_one(host, placed, short_line)
    name = placed["lines"][short_line]["name"]
    assert edited["changes"] == [{"kind": "replaced", "name": name, "quantity": 1}]
    assert await lacking(host) == {}
    await host.serve(placed)
    assert (await host.on_hand("Larios"), await host.on_hand("Roku")) == ("0", "0")
    made = (await host.http.get(f"/orders/{placed['id']}"))["lines"]
    gins = [(line["quantity"], line.get("label", {}).get("allergens", [])) for line in made]
    assert gins == [(1, []), (1, ["nuts"])]


async def test_drinks_that_lack_different_bottles_are_swapped_one_by_one(http: Http) -> None:
    host, placed = await short_of_gin(http, 0, *[{"product_id": "Bitter"}] * 2)
    await host.count("Campari", 20)
    assert await lacking(host) == {"Larios": [(0, 1), (1, 1)], "Campari": [(1, 1)]}
    edited = await swap_one(host, placed, 0)
    assert await lacking(host) == {"Larios": [(0, 1)], "Campari": [(1, 1)]}
    assert (await swap_one(host, edited, 0))["code"] == "insufficient_stock"  # No gin is left.


async def gin_host(http: Http, larios_ml: int, roku_ml: int) -> Host:
    """Returns a host whose drink Neat is 40 ml of any gin, Larios first."""
    host = await new_host(http)
    for name, ml in (("Larios", larios_ml), ("Roku", roku_ml)):
        await host.buy(name)
        await host.count(name, ml)
    await host.add_drink("Neat", {"ingredient": "gin", "amount": "4 cl"})
    return host


@pytest.mark.parametrize("left_ml", [0, 40])
async def test_next_bottle_goes_to_the_front_of_the_queue(http: Http, left_ml: int) -> None:
    host = await gin_host(http, 120, 40)
    ids = [(await host.order("Neat"))["id"] for _ in range(3)]
    await host.count("Larios", left_ml)
    assert await host.short_ids() == set(ids[1 + left_ml // 40 :])


async def test_long_queue_moves_to_the_next_bottle_in_one_command(
    http: Http, member: OpenMember, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(settling, "SIZE_ON_LOOP_MAX", 4)
    host = await gin_host(http, 5 * 40, 5 * 40)
    for _ in range(5):
        await host.order("Neat")
    monkeypatch.setattr(member.node, "propose", spy := AsyncMock(wraps=member.node.propose))
    await host.set_level("Larios", "0")
    assert stock_commands(spy) == ["CorrectStockLevel"]
    assert not await host.short_ids()
    assert not await host.can_make("Neat")


def stock_commands(propose: AsyncMock) -> list[str]:
    kinds = (type(call.args[0]) for call in propose.call_args_list)
    return [kind.__name__ for kind in kinds if HANDLERS[kind].area in {"stock", "order_transition"}]


async def test_order_that_names_an_empty_bottle_holds_back_no_other(http: Http) -> None:
    host = await gin_host(http, 160, 160)
    await host.add_drink("Named", {"ingredient": "Larios", "amount": "16 cl"})
    await host.order("Named")
    await host.set_level("Larios", "0")
    assert await host.can_make("Neat")
    neat = (await host.listed("products"))["Neat"]
    assert neat["servings_left"] == 4
    body = {"lines": [{"product_id": neat["id"], "quantity": 4}]}
    await host.send("POST", f"{host.path}/orders", body)


async def test_new_bottle_gets_its_kind_and_the_waiting_order_in_the_command_that_stocks_it(
    http: Http, member: OpenMember, monkeypatch: pytest.MonkeyPatch
) -> None:
    host = await gin_host(http, 40, 0)
    await host.order("Neat")
    await host.set_level("Larios", "0")
    monkeypatch.setattr(member.node, "propose", spy := AsyncMock(wraps=member.node.propose))
    await host.buy("Gordon's")
    assert not await host.short_ids()
    body = {"name": "Sipsmith", "unit": "ml"}
    assert (await host.send("POST", f"{host.path}/ingredients", body))["kind"] == "Gin"
    assert "SetKinds" not in stock_commands(spy)


async def test_every_way_of_adding_a_bottle_stores_its_kind_without_another_command(
    http: Http, member: OpenMember, monkeypatch: pytest.MonkeyPatch
) -> None:
    host = await new_host(http)
    monkeypatch.setattr(member.node, "propose", spy := AsyncMock(wraps=member.node.propose))

    async def kind_of(name: str) -> str:
        return (await host.listed("ingredients"))[name]["kind"]

    for name in ("Unlabelled", "Roku"):
        body = {"name": name, "unit": "ml", "tracking": "ample"}
        await host.send("POST", f"{host.path}/ingredients", body)
    assert await kind_of("Roku") == "Gin"
    await host.send("PATCH", await host.bottle("Unlabelled"), {"name": "Larios"})
    assert await kind_of("Larios") == "Gin"
    await host.add_drink("Neat", {"ingredient": "Tanqueray", "amount": "4 cl"})
    assert await kind_of("Tanqueray") == "Gin"
    await host.import_menu(json.dumps({"name": "Shot", "recipe": ["4 cl Smirnoff"]}).encode())
    assert await kind_of("Smirnoff") == "Vodka"
    await host.shelf.add({"name": "Sipsmith", "unit": "unknown"})
    await host.shelf.select("Tonic water")
    assert [await kind_of("Sipsmith"), await kind_of("Tonic water")] == ["Gin", "Tonic water"]
    assert "SetKinds" not in stock_commands(spy)
