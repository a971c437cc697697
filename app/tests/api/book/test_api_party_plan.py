from typing import Any

import pytest
from api_scene import Bar, Http, hire, new_number, open_bar, sign_up


class Host:
    """The owner of a new bar that has one 700 ml bottle of gin."""

    def __init__(self, http: Http, bar: Bar) -> None:
        self.http, self.bar, self.path = http, bar, f"/bars/{bar.slug}"

    async def send(self, method: str, path: str, body: Any = None, key: str = "") -> Any:
        headers = {"Idempotency-Key": key or f"key-{new_number()}", "If-Match": "*"}
        url = path if path.startswith("/") else f"{self.path}/{path}"
        return await self.http.send(method, url, body, headers=headers)

    async def do(self, method: str, path: str, body: Any = None, key: str = "") -> Any:
        response = await self.send(method, path, body, key)
        assert response.is_success, response.text
        return response.json()

    async def plan(self, **fields: Any) -> Any:
        return await self.do("PATCH", "party-plan", fields)

    async def tick(self, item: Any) -> Any:
        quantity = amount(item["quantity"]["amount"], item["quantity"]["unit"])
        line = {"ingredient_id": item["ingredient_id"], **quantity}
        return await self.do("POST", "deliveries", {"lines": [line]}, item["idempotency_key"])

    async def add(self, item: Any) -> Any:
        body = {"items": [{"ingredient_id": item["ingredient_id"], "amount": str(item["packs"])}]}
        return await self.send("POST", "shelf/additions", body, item["idempotency_key"])

    async def ingredient(self, name: str, unit: str = "ml", tracking: str = "exact") -> str:
        body = {"name": name, "unit": unit, "tracking": tracking}
        return (await self.do("POST", "ingredients", body))["id"]

    async def drink(self, name: str, *recipe: Any) -> str:
        body = {"name": name, "section": "Short", "price_minor": 900, "recipe": recipe}
        return (await self.do("POST", "products", body))["id"]

    async def gin_ml(self) -> str:
        return (await self.do("GET", f"/ingredients/{self.bar.gin}"))["stock"]["on_hand"]["amount"]

    async def menu(self) -> list[str]:
        sections = (await self.do("GET", "menu"))["sections"]
        return [one["name"] for section in sections for one in section["products"]]


@pytest.fixture
async def host(http: Http) -> Host:
    owner = await sign_up(http, "merchant")
    return Host(owner, await open_bar(owner, gin_ml=700))


def amount(number: str, unit: str = "ml") -> dict[str, str]:
    return {"amount": number, "unit": unit}


def order_of(product_id: str, quantity: int = 1) -> dict[str, Any]:
    return {"lines": [{"product_id": product_id, "quantity": quantity}]}


def listed(items: list[Any]) -> list[str]:
    return [
        f"{one['name']}: {one['packs']} {one['pack_unit']}"
        if one["packs"]
        else f"{one['name']}: {one['quantity']['amount']} {one['quantity']['unit']}"
        for one in items
    ]


async def test_party_shopping_list_rounds_up_to_bottles_and_subtracts_the_stock(host: Host) -> None:
    party = await host.plan(product_ids=[host.bar.martini])
    assert (party["guest_count"], party["drinks_per_guest"]) == (10, 3)
    assert listed(party["to_buy"]) == ["Gin: 2 bottle"]
    assert listed(party["to_check"]) == ["Tonic: 4500 ml"]
    assert (await host.plan(drinks_per_guest=1))["to_buy"] == []

    await host.do("POST", "orders", order_of(host.bar.gin_and_tonic, 3))  # Not a party drink.
    assert listed((await host.do("GET", "party-plan"))["to_buy"]) == ["Gin: 1 bottle"]


async def test_drinks_ordered_at_the_party_count_against_its_plan(host: Host) -> None:
    martini = host.bar.martini
    await host.do("POST", "sales", order_of(martini) | {"is_on_the_house": True})
    party = await host.plan(product_ids=[martini], guest_count=22, drinks_per_guest=1)
    assert party["drinks"][0]["ordered"] == 0, "an earlier drink is not part of this party"
    await host.tick(party["to_buy"][0])  # 1,340 ml is 20 ml more than the party needs.
    await host.plan(is_menu_on=True)

    await host.do("POST", "orders", order_of(martini, 2))
    await host.do("POST", "sales", order_of(martini) | {"is_on_the_house": True})
    rejected = await host.do("POST", "orders", order_of(martini, 5))
    await host.do("POST", f"/orders/{rejected['id']}/transitions", {"to": "rejected"})
    party = await host.do("GET", "party-plan")
    assert (party["to_buy"], party["drinks"][0]["ordered"]) == ([], 3)
    assert listed(party["to_check"]) == ["Tonic: 2850 ml"]

    next_party = await host.plan(is_menu_on=False)
    assert listed(next_party["to_buy"]) == ["Gin: 1 bottle"]


async def test_bought_item_is_added_to_stock_once_and_can_be_reversed(host: Host) -> None:
    (gin,) = (await host.plan(product_ids=[host.bar.martini]))["to_buy"]
    delivery = await host.tick(gin)
    await host.tick(gin)
    assert (await host.do("GET", "party-plan"))["to_buy"] == []
    assert await host.gin_ml() == "2100"

    await host.do("POST", f"deliveries/{delivery['id']}/reversal")
    party = await host.do("GET", "party-plan")
    assert await host.gin_ml() == "700"
    await host.tick(party["to_buy"][0])
    assert await host.gin_ml() == "2100"


@pytest.mark.parametrize("name", ["Gin", "Mezcal"])
async def test_item_is_added_to_the_shelf_once_and_can_be_unticked_repeatedly(
    host: Host, name: str
) -> None:
    drink = await host.drink("Neat", {"ingredient": name, "amount": "60 ml"})
    (item,) = (await host.plan(product_ids=[drink]))["to_buy"]
    path = f"/ingredients/{item['ingredient_id']}"
    before = (await host.do("GET", path))["stock"]["on_hand"]["base"]
    for _ in range(5):
        for _device in range(2):
            await host.add(item)
        assert (await host.do("GET", "party-plan"))["to_buy"] == []
        added = (await host.do("GET", path))["stock"]["on_hand"]["base"] - before
        assert added == item["quantity"]["base"]

        await host.do("POST", "shelf/additions/undo", {"idempotency_key": item["idempotency_key"]})
        assert (await host.do("GET", path))["stock"]["on_hand"]["base"] == before
        (item,) = (await host.do("GET", "party-plan"))["to_buy"]


async def test_owner_cannot_add_an_item_that_a_bartender_has_ticked(host: Host, http: Http) -> None:
    bartender = Host(await sign_up(http, "merchant"), host.bar)
    await hire(host.http, host.bar.slug, bartender.http)
    (gin,) = (await host.plan(product_ids=[host.bar.martini]))["to_buy"]
    await bartender.tick(gin)
    assert (await host.add(gin)).json()["code"] == "idempotency_key_reused"
    assert await host.gin_ml() == "2100"


async def test_ticking_an_assumed_ingredient_makes_it_a_tracked_bottle(host: Host) -> None:
    drink = await host.drink("Neat", {"ingredient": "Mezcal", "amount": "40 ml"})
    (item,) = (await host.plan(product_ids=[drink]))["to_buy"]
    await host.add(item)
    assert (await host.do("GET", "party-plan"))["to_buy"] == []
    mezcal = await host.do("GET", f"/ingredients/{item['ingredient_id']}")
    assert (mezcal["tracking"], mezcal["stock"]["on_hand"]["base"]) == ("exact", 1_400_000)


async def test_the_list_covers_substitutes_batches_fruit_and_garnishes(host: Host) -> None:
    vodka, syrup = await host.ingredient("Vodka"), await host.ingredient("House syrup")
    sugar, lemon = await host.ingredient("Sugar", "g"), await host.ingredient("Lemon juice")
    cherry = await host.ingredient("Cherry", "piece")
    soda = await host.ingredient("Soda water", tracking="ample")
    await host.do("PATCH", f"/ingredients/{soda}", {"is_out": True})
    batch = {"makes": amount("250"), "lines": [{"ingredient_id": sugar, **amount("200", "g")}]}
    await host.do("PUT", f"/ingredients/{syrup}/batch-recipe", batch)
    collins = await host.drink(
        "Collins",
        {"ingredient_id": vodka, **amount("45"), "substitutes": [host.bar.gin]},
        {"ingredient_id": syrup, **amount("10")},
        {"ingredient_id": lemon, **amount("25")},
        {"ingredient_id": soda, **amount("60")},
        {"ingredient_id": cherry, **amount("1", "piece"), "optional": True},
    )
    party = await host.plan(product_ids=[collins])
    assert listed(party["to_buy"]) == [
        "Cherry: 30 piece",
        "Lemon juice: 17 lemon",
        "Soda water: 2 bottle",
        "Sugar: 400 g",
        "Vodka: 1 bottle",  # The gin makes 15 of the 30.
    ]
    assert [(one["name"], one["batches"]) for one in party["to_make"]] == [("House syrup", 2)]

    for item in party["to_buy"]:
        await host.tick(item)
    await host.do("POST", f"/ingredients/{syrup}/batches", {"batches": "2"})
    await host.do("POST", "orders", order_of(collins, 30))


async def test_party_menu_restricts_orders_quotes_sales_and_edits(host: Host) -> None:
    martini, other = host.bar.martini, host.bar.gin_and_tonic
    placed = await host.do("POST", "orders", order_of(martini))
    await host.plan(product_ids=[martini])
    assert await host.menu() == ["Gin & Tonic", "Martini"]
    await host.plan(is_menu_on=True)
    assert await host.menu() == ["Martini"]
    assert (await host.do("GET", "menu/search?q=gin"))["total"] == 1

    swap = {"line": 0, "action": "swap", "replacement": order_of(other)["lines"][0]}
    for path, body in (
        ("orders", order_of(other)),
        ("quotes", order_of(other)),
        ("sales", order_of(other)),
        ("sales/quotes", order_of(other)),
        (f"/orders/{placed['id']}/edits", {"changes": [swap]}),
    ):
        assert (await host.send("POST", path, body)).json()["code"] == "product_not_available", path
    await host.do("POST", "orders", order_of(martini))


@pytest.mark.parametrize("ending", [{"is_menu_on": False}, {"product_ids": []}])
async def test_a_hidden_drink_stays_hidden_during_and_after_a_party(
    host: Host, ending: dict[str, Any]
) -> None:
    secret = await host.drink("Secret", {"ingredient_id": host.bar.gin, **amount("10")})
    await host.do("PATCH", f"/products/{secret}", {"status": "hidden"})
    refused = await host.send("PATCH", "party-plan", {"product_ids": [secret], "is_menu_on": True})
    assert refused.json()["errors"][0]["pointer"] == "/product_ids"

    party = await host.plan(product_ids=[secret, host.bar.martini], is_menu_on=True)
    assert [(one["name"], one["servings"]) for one in party["drinks"]] == [("Martini", 30)]
    assert await host.menu() == ["Martini"]
    await host.plan(**ending)
    assert await host.menu() == ["Gin & Tonic", "Martini"]


async def test_a_plan_refuses_a_drink_of_another_bar(host: Host) -> None:
    foreign = (await open_bar(host.http)).martini
    refused = await host.send("PATCH", "party-plan", {"product_ids": [host.bar.martini, foreign]})
    assert (refused.status_code, refused.json()["errors"][0]["pointer"]) == (422, "/product_ids/1")


async def test_an_owner_pours_a_priced_drink_on_the_house(host: Host, http: Http) -> None:
    pour = order_of(host.bar.martini) | {"is_on_the_house": True}
    for _ in range(2):
        sale = await host.do("POST", "sales", pour, "pour")
    assert (sale["order_status"], sale["tab"], await host.gin_ml()) == ("completed", None, "640")
    (sold,) = (await host.do("GET", "reports/sales"))["products"]
    assert (sold["name"], sold["sold"], sold["net_sales_minor"]) == ("Martini", 1, 0)
    await host.do("POST", f"sales/{sale['order_id']}/undo", {"reason": "Wrong drink"})
    assert await host.gin_ml() == "700"

    bartender = Host(await sign_up(http, "merchant"), host.bar)
    await hire(host.http, host.bar.slug, bartender.http)
    for who, body, code in (
        (host, pour | order_of(host.bar.martini, 12), "insufficient_stock"),
        (host, pour | {"tab_name": "Ada"}, "validation_failed"),
        (bartender, pour, "owner_required"),
    ):
        assert (await who.send("POST", "sales", body)).json()["code"] == code


async def test_garnish_of_waiting_orders_stays_on_the_party_list(host: Host) -> None:
    base = {"ingredient_id": await host.ingredient("Soda", tracking="binary"), **amount("100")}
    top = {"ingredient_id": host.bar.gin, "optional": True, **amount("25")}
    drink = await host.drink("Float", base, top)
    await host.plan(product_ids=[drink])  # 30 drinks need 750 ml.

    await host.do("POST", "orders", order_of(drink, 3))

    assert listed((await host.do("GET", "party-plan"))["to_buy"]) == ["Gin: 1 bottle"]


def to_ask_for(items: list[Any]) -> list[str]:
    return listed([item | {"name": item["buy_as"] or item["name"]} for item in items])


async def test_lists_have_one_row_for_a_fruit_and_its_garnishes_and_ice(host: Host) -> None:
    names = ("Lemon twist", "Lemon wheel", "Orange twist", "Orange wheel")
    cuts = [await host.ingredient(name, "piece", "ample") for name in names]
    juice = {"ingredient_id": await host.ingredient("Lemon juice"), **amount("45")}
    garnishes = [{"ingredient_id": cut, **amount("1", "piece"), "optional": True} for cut in cuts]
    punch = await host.drink("Punch", juice, *garnishes)
    party = await host.plan(product_ids=[punch], guest_count=16, drinks_per_guest=1)
    assert to_ask_for(party["to_buy"]) == ["Lemon: 20 lemon"]  # 16 squeezed, 2 peeled, 2 sliced.
    assert (to_ask_for(party["to_check"]), party["ice_kg"]) == (["Orange: 4 orange"], 4)

    await host.tick(party["to_buy"][0])
    for cut in cuts[2:]:
        await host.do("PATCH", f"/ingredients/{cut}", {"is_out": True})
    for path, field in (("party-plan", "to_buy"), ("shopping-list", "items")):
        (row,) = (await host.do("GET", path))[field]
        assert [row["buy_as"], row["ingredient_id"], *row["restocked_ids"]] == ["Orange", *cuts[2:]]

    ice = {"ingredient_id": await host.ingredient("Ice cubes", "g"), **amount("100", "g")}
    assert (await host.plan(product_ids=[await host.drink("Rocks", ice)]))["ice_kg"] == 0


async def test_lists_ask_for_a_kind_unless_another_bottle_covers_it(host: Host) -> None:
    async def wanted() -> list[list[str]]:
        party, regular = await host.do("GET", "party-plan"), await host.do("GET", "shopping-list")
        lists = (party["to_buy"], regular["items"])
        return [[item["buy_as"] or item["name"] for item in items] for items in lists]

    await host.do("PATCH", host.path, {"kind": "home"})
    rums = [{"name": x, "kind": "White rum", "amount": "0"} for x in ("Havana Club 3", "Bacardi")]
    await host.do("POST", "shelf/additions", {"items": rums, "mode": "counted"})
    ids = {item["name"]: item["id"] for item in (await host.do("GET", "ingredients"))["items"]}
    line = {"ingredient_id": ids["Havana Club 3"], **amount("50")}
    any_rum = await host.drink("Any rum", line | {"kind": "White rum"})
    await host.plan(product_ids=[any_rum], drinks_per_guest=1)
    assert await wanted() == [["White rum"], ["White rum"]]

    bacardi = {"ingredient_id": ids["Bacardi"], **amount("700")}
    await host.do("POST", "deliveries", {"lines": [bacardi]})
    assert await wanted() == [[], []]

    await host.plan(product_ids=[any_rum, await host.drink("Havana neat", line)])
    assert await wanted() == [["Havana Club 3"], ["Havana Club 3"]]


async def test_party_list_includes_garnishes_that_are_in_no_recipe(host: Host) -> None:
    await host.ingredient("Limes", "piece")
    await host.ingredient("Olives", "piece")
    twist = await host.ingredient("Lemon twist", "piece", "ample")
    drink = await host.drink("Punch", {"ingredient_id": twist, **amount("1", "piece")})
    garnish = "Lime wedge, orange twist, lemon twist, discarded, olive, Raspberries, none"
    await host.do("PATCH", f"/products/{drink}", {"garnish": garnish})

    party = await host.plan(product_ids=[drink], guest_count=12, drinks_per_guest=1)

    assert to_ask_for(party["to_buy"]) == ["Limes: 2 piece", "Olives: 12 piece"]
    assert to_ask_for(party["to_check"]) == ["Lemon: 2 lemon"], "the recipe's twist counts once"
    assert party["garnishes"] == [
        {"name": "Orange", "servings": 12, "fruit_count": 2},
        {"name": "Raspberries", "servings": 12, "fruit_count": None},
    ]


@pytest.mark.parametrize("is_cut", [False, True])
async def test_fruit_bought_for_garnishes_is_not_listed_again_for_its_juice(
    host: Host, *, is_cut: bool
) -> None:
    await host.do("PATCH", host.path, {"kind": "home"})
    shelf = [{"name": "Lime", "amount": "1"}, {"name": "Lime juice", "unit": "bottle"}]
    await host.do("POST", "shelf/additions", {"items": shelf})
    juice = {"written": "lime juice", "amount": "1 oz"}
    cut = {"written": "lime wheel", "amount": "1", "optional": True, "garnish": True}
    drink = await host.drink("Cooler", juice, *([cut] if is_cut else []))
    await host.do("PATCH", f"/products/{drink}", {"garnish": "" if is_cut else "Lime wedge"})
    party = await host.plan(product_ids=[drink], guest_count=24, drinks_per_guest=1)

    (limes,) = (item for item in party["to_buy"] if item["name"] == "Lime")
    await host.add(limes)

    assert "Lime" not in [item["name"] for item in (await host.do("GET", "party-plan"))["to_buy"]]
