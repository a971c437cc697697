"""Tests sizes from a pub's price list to its menu, bills, margins and low-stock levels."""

from typing import Any

import pytest
from api_scene import BarScene, Http, new_number, receive
from menu_steps import put

PRICE_LIST = b"""product,size,price,ingredient,amount,unit
Lager,Pint,5.80,Lager keg,568,ml
Lager,Half,3.00,Lager keg,284,ml
House red,175 ml,6.00,Merlot,175,ml
House red,250 ml,8.00,Merlot,250,ml
House red,Bottle,24.00,Merlot,750,ml
"""


class Pub:
    def __init__(self, owner: Http, bar_id: str) -> None:
        self.owner, self.id, self.path = owner, bar_id, f"/bars/{bar_id}"

    async def upload(self, content: bytes) -> Any:
        preview = await self.owner.post(f"{self.path}/menu-imports", content=content)
        assert preview["errors"] == []
        await self.owner.post(f"{self.path}/menu-imports/{preview['id']}/commit", status=200)
        return preview

    async def named(self, kind: str, name: str) -> Any:
        listed = await self.owner.get(f"{self.path}/{kind}?consistency=linearizable")
        return next(item for item in listed["items"] if item["name"] == name)

    async def sizes(self, name: str) -> list[tuple[object, ...]]:
        options = (await self.named("products", name))["sizes"]["options"]
        return [(x["name"], x["price_minor"], x.get("amount"), x["default"]) for x in options]

    async def edit(self, name: str, body: Any) -> Any:
        path = f"/products/{(await self.named('products', name))['id']}"
        return await self.owner.send("PATCH", path, body)


@pytest.fixture
async def pub(scene: BarScene) -> Pub:
    owner = scene.merchant
    bar = {"name": f"Pub {new_number()}", "currency": "GBP", "timezone": "Europe/London"}
    opened = Pub(owner, (await owner.post("/bars", bar))["id"])
    await opened.upload(PRICE_LIST)
    return opened


async def test_imported_sizes_are_named_and_priced_from_menu_to_order(
    scene: BarScene, pub: Pub
) -> None:
    assert await pub.sizes("Lager") == [("Pint", 580, "568", False), ("Half", 300, "284", True)]
    await receive(pub.owner, pub.id, (await pub.named("ingredients", "Lager keg"))["id"], 30_000)
    rule = {"name": "Happy hour", "kind": "fixed_price", "price": "4.50", "sizes": ["pint"]}
    await put(pub.owner, f"{pub.path}/price-rules", {"rules": [rule]})

    menu = await scene.customer.get(f"{pub.path}/menu?consistency=linearizable")
    lager, wine = menu["sections"][0]["products"]
    assert (lager["choices"]["groups"][0]["is_size"], lager["choices"]["reductions"]) == (True, [])
    assert [one["sizes"] for one in lager["choices"]["size_reductions"]] == [["Pint"]]
    assert "size_reductions" not in wine["choices"]
    found = await scene.customer.get(f"{pub.path}/menu/search?q=half")
    assert [drink["name"] for drink in found["items"]] == ["Lager"]

    pint = {"product_id": lager["id"], "choices": [{"group": "size", "options": ["Pint"]}]}
    lines = [pint | {"quantity": 1}, {"product_id": lager["id"], "quantity": 1}]
    headers = {"Idempotency-Key": f"sizes-{new_number()}"}
    order = await scene.customer.post(f"{pub.path}/orders", {"lines": lines}, headers=headers)
    sold = [(x["choices"][0]["options"][0], x["total_minor"]) for x in order["lines"]]
    assert [(one["name"], one["default"], minor) for one, minor in sold] == [
        ("Pint", False, 450),
        ("Half", False, 300),
    ]
    variant = await scene.customer.post(f"{pub.path}/variants", pint, status=200)
    assert variant["price_minor"] == 450


async def test_each_size_has_its_margin_in_the_editor_and_the_report(pub: Pub) -> None:
    merlot = await pub.named("ingredients", "Merlot")
    bottle = {"amount": "1", "unit": "bottle", "equals": {"amount": "750", "unit": "ml"}}
    cost = {"conversions": [bottle], "pack": {"unit": "bottle", "price_minor": 600}}
    assert (await pub.owner.send("PATCH", f"/ingredients/{merlot['id']}", cost)).is_success
    report = await pub.owner.get(f"{pub.path}/reports/menu")
    assert [x["margin_minor"] for x in report["products"][1]["sizes"]] == [460, 600, 1800]

    options = [
        {"name": "Carafe", "amount": "50 cl", "price": "15"},
        {"name": "Odd", "amount": "3 g", "price": "1"},
    ]
    draft = {
        "recipe": [{"ingredient": "Merlot", "amount": "175 ml"}],
        "sizes": {"options": options},
    }
    reading = await pub.owner.post(f"{pub.path}/recipe-readings", draft, status=200)
    assert reading["sizes"][0] == {
        "amount": "50",
        "unit": "cl",
        "measurable": [{"ingredient": "Merlot", "measures": "175 ml"}],
        "pours": [{"ingredient": "Merlot", "amount": "500", "unit": "ml"}],
        "cost_minor": 400,
        "margin_minor": 1100,
    }
    assert [(x["pointer"], x["code"]) for x in reading["errors"]] == [
        ("/sizes/options/1/amount", "size_unit_unused")
    ]


async def test_low_stock_level_is_six_of_the_largest_size_that_one_person_drinks(pub: Pub) -> None:
    for name, ml in (("Lager keg", 6 * 568), ("Merlot", 6 * 250)):
        ingredient = await pub.named("ingredients", name)
        automatic = {"threshold_source": "automatic"}
        edited = await pub.owner.send("PATCH", f"/ingredients/{ingredient['id']}", automatic)
        assert edited.json()["low_stock_threshold"]["base"] == ml * 1000


async def test_new_price_list_keeps_the_amounts_and_the_owners_default(pub: Pub) -> None:
    pint = {"name": "Pint", "amount": "1 pint", "price": "5.80"}
    half = {"name": "Half", "amount": "1/2 pint", "price": "3"}
    edited = await pub.edit("Lager", {"sizes": {"name": "size", "options": [pint, half]}})
    assert edited.json()["price_minor"] == 580
    preview = await pub.upload(b"product,price\nLager,Pint 6.20 | Half 3.00\nCrisps,1.50\n")
    assert await pub.sizes("Lager") == [("Pint", 620, "568", True), ("Half", 300, "284", False)]
    assert "size: Pint* (568 ml) 6.20, Half (284 ml) 3.00" in str(preview["changes"])

    in_cans = b"product,price,ingredient,amount,unit\nLager,5,Lager can,1,piece\n"
    refused = await pub.owner.post(f"{pub.path}/menu-imports", content=in_cans)
    assert "must have a line in ml" in str(refused)


@pytest.mark.parametrize(
    ("prices", "recipe", "amounts", "is_noted"),
    [
        ("Pint 6 | Half 3", "1 pint Stout", ["568", "284"], False),
        ("Pint 6 | 1/2 pint 3", "284 ml Stout", ["568", "284"], False),
        ("175ml 6 | 250ml 8 | Bottle 23", "175 ml Rioja", ["175", "250", None], True),
        ("Glass 6 | Half 12", "125 ml Cava", [None, None], True),
        ("25 ml 4 | 50 ml 7", "25 ml Gin; 200 ml Tonic", ["25", "50"], False),
        ("Single 4 | Double 7", "25 ml Gin; 200 ml Tonic", ["25", "50"], False),
    ],
)
async def test_imported_size_names_are_amounts_if_the_recipe_pours_one_of_them(
    pub: Pub, prices: str, recipe: str, amounts: list[str | None], *, is_noted: bool
) -> None:
    preview = await pub.upload(f"product,price,ingredients\nNew,{prices},{recipe}\n".encode())
    assert [size[2] for size in await pub.sizes("New")] == amounts
    assert any(note.endswith(": New") for note in preview["notes"]) == is_noted


GIN_AND_TONIC = [("Gin", "25"), ("Tonic", "150")]
CORDIAL_FIRST = [("Lime cordial", "10"), ("Whisky", "25"), ("Lemonade", "150")]
FIZZ = [("Grenadine", "25"), ("Gin", "25"), ("Lemonade", "100")]
SHANDY = [("Stout", "284"), ("Lemonade", "284")]
SPRITZER = [("Wine", "175"), ("Soda", "125")]


def sized_drink(lines: list[tuple[str, str]], sizes: str, **more: str) -> dict[str, Any]:
    named = (size.partition(" ") for size in sizes.split(", "))
    options = [
        {"name": name, "amount": amount, "price": "2" if name in {"Half", "Third"} else str(4 + n)}
        for n, (name, _, amount) in enumerate(named)
    ]
    recipe = [{"ingredient": name, "amount": f"{ml} ml"} for name, ml in lines]
    return {"recipe": recipe, "sizes": {"options": options, **more}}


async def poured_by_last_size(pub: Pub, name: str) -> list[str]:
    """Returns the millilitres that an order of the drink's last size reserves."""
    drink = await pub.named("products", name)
    ids = [line["ingredient_id"] for line in drink["recipe"]]
    for key in ids:
        await pub.owner.send("PATCH", f"/ingredients/{key}", {"tracking": "exact"})
        await receive(pub.owner, pub.id, key, 2_000)
    chosen = {"group": "Size", "options": [drink["sizes"]["options"][-1]["name"]]}
    body = {"lines": [{"product_id": drink["id"], "quantity": 1, "choices": [chosen]}]}
    key = {"Idempotency-Key": f"sizes-{new_number()}"}
    await pub.owner.post(f"{pub.path}/orders", body, headers=key)
    stock = [(await pub.owner.get(f"/ingredients/{key}"))["stock"] for key in ids]
    return [f"{one['reserved']['base'] / 1000:.0f}" for one in stock]


@pytest.mark.parametrize(
    ("lines", "sizes", "more", "poured", "is_asked"),
    [
        (GIN_AND_TONIC, "Single 25 ml, Double 50 ml", {}, ["50", "150"], False),
        (GIN_AND_TONIC, "Single, Double", {}, ["50", "150"], False),
        (GIN_AND_TONIC, "Small 175 ml, Large 350 ml", {}, ["50", "300"], False),
        (GIN_AND_TONIC, "Taster 25 ml, Sip 70 ml", {"measures": "drink"}, ["10", "60"], False),
        (GIN_AND_TONIC, "Short 100 ml, Long 200 ml", {"measures": "150 ml"}, ["25", "200"], False),
        (GIN_AND_TONIC[::-1], "Single, Double", {}, ["150", "50"], False),
        (CORDIAL_FIRST, "Single, Double", {}, ["10", "50", "150"], False),
        (FIZZ, "Single, Double", {}, ["25", "50", "100"], False),
        (FIZZ, "Single 25 ml, Double 50 ml", {}, ["25", "50", "100"], False),
        (FIZZ, "Mild 25 ml, Sour 40 ml", {"measures": "25 ml"}, ["40", "25", "100"], False),
        (SHANDY, "S 284 ml, L 400 ml", {"measures": "284 ml #2"}, ["284", "400"], False),
        ([("Rum", "50"), ("Ginger", "75")], "Single, Double", {}, ["100", "75"], False),
        ([("Gin", "75"), ("Vermouth", "15")], "Single, Double", {}, ["150", "30"], False),
        ([("Rum", "35"), ("Cola", "125")], "Single 25 ml, Double 50 ml", {}, ["50", "125"], False),
        (SPRITZER, "S 125 ml, M 175 ml, L 250 ml", {}, ["250", "125"], False),
        ([("Stout", "568")], "Pint, Half", {}, ["284"], False),
        ([("Stout", "570")], "Pint, Half, Third", {}, ["190"], False),
        ([("Stout", "570")], "Half, Pint, Third", {}, ["190"], False),
        ([("Stout", "284")], "Half, Pint", {}, ["284"], True),
        ([("Stout", "568")], "Large, Small", {}, ["568"], True),
    ],
)
async def test_size_pours_what_it_measures_as_the_form_showed(
    pub: Pub, lines: Any, sizes: str, more: Any, poured: list[str], *, is_asked: bool
) -> None:
    drink = sized_drink(lines, sizes, **more)
    reading = await pub.owner.post(f"{pub.path}/recipe-readings", drink, status=200)
    assert [pour["amount"] for pour in reading["sizes"][-1]["pours"]] == poured
    await pub.owner.post(f"{pub.path}/products", {"name": "New", "section": "Bar", **drink})
    assert await poured_by_last_size(pub, "New") == poured
    asked = await pub.owner.get(f"{pub.path}/shelf/to-check?consistency=linearizable")
    assert any(item["type"] == "size" for item in asked["items"]) == is_asked


@pytest.mark.parametrize("has_sizes", [False, True])
async def test_price_lists_sizes_are_filled_in_with_the_first_recipe(
    pub: Pub, *, has_sizes: bool
) -> None:
    await pub.upload(b"product,price (pint),price (half),price (third)\nNew,5,2,2\n")
    drink = sized_drink([("Stout", "568")], "Pint, Half, Third")
    saved = {"product_id": (await pub.named("products", "New"))["id"]}
    reading = await pub.owner.post(f"{pub.path}/recipe-readings", drink | saved, status=200)
    assert [round(float(size["amount"])) for size in reading["sizes"]] == [568, 284, 189]
    stored = (await pub.named("products", "New"))["sizes"]
    await pub.edit("New", {"recipe": drink["recipe"]} | ({"sizes": stored} if has_sizes else {}))
    assert [round(float(str(size[2]))) for size in await pub.sizes("New")] == [568, 284, 189]


async def test_measured_line_outlasts_recipe_edits_and_an_export(pub: Pub) -> None:
    drink = sized_drink(GIN_AND_TONIC, "Single 25 ml, Double 50 ml")
    await pub.owner.post(f"{pub.path}/products", {"name": "New", "section": "Bar", **drink})
    for lines in ([("Tonic", "150"), ("Rum", "25")], [("Cordial", "25"), ("Rum", "35")]):
        assert (await pub.edit("New", {"recipe": sized_drink(lines, "")["recipe"]})).is_success
    exported = await pub.owner.send("GET", f"{pub.path}/menu-export?consistency=linearizable")
    for content in (exported.content, b"product,size,price\nNew,Single,4\nNew,Double,5\n"):
        changes = (await pub.upload(content))["changes"]
        assert [one["change"] for one in changes if one["product"] == "New"] == ["unchanged"]
    assert (await pub.named("products", "New"))["sizes"]["measures"] == "35 ml"
    assert await poured_by_last_size(pub, "New") == ["25", "50"]
    refused = await pub.edit("New", {"recipe": sized_drink([("Cordial", "25")], "")["recipe"]})
    assert "that its sizes measure" in refused.text


@pytest.mark.parametrize(
    "content",
    [
        b'product,single,double,recipe\nNew,4,6,"25 ml Grenadine, 25 ml Gin, 100 ml Lemonade"',
        b"""{"sections": [{"name": "Bar", "products": [{"name": "New", "price": "4", "recipe": [
        {"ingredient": "Grenadine", "amount": "25", "unit": "ml"},
        {"ingredient": "Gin", "amount": "25", "unit": "ml"},
        {"ingredient": "Lemonade", "amount": "100", "unit": "ml"}],
        "choices": [{"name": "Size", "min": 1, "max": 1, "is_size": true, "options": [
        {"name": "Single", "default": true}, {"name": "Double", "price": "2"}]}]}]}]}""",
    ],
    ids=["table", "json"],
)
async def test_imported_double_has_twice_the_spirit(pub: Pub, content: bytes) -> None:
    await pub.upload(content.replace(b"single,double", b"price (single),price (double)"))
    assert await poured_by_last_size(pub, "New") == ["25", "50", "100"]


@pytest.mark.parametrize(
    ("before", "after", "poured"),
    [
        ("Pint 568 ml, Half 284 ml", "Half 284 ml", ["142", "142"]),
        ("L 400 ml, S 284 ml", "XL 568 ml, L 400 ml, S 284 ml", ["284", "284"]),
    ],
)
async def test_size_pours_the_same_when_another_is_added_or_removed(
    pub: Pub, before: str, after: str, poured: list[str]
) -> None:
    drink = sized_drink(SHANDY, before)
    await pub.owner.post(f"{pub.path}/products", {"name": "New", "section": "Bar", **drink})
    assert (await pub.edit("New", {"sizes": sized_drink([], after)["sizes"]})).is_success
    assert await poured_by_last_size(pub, "New") == poured
    asked = await pub.owner.get(f"{pub.path}/shelf/to-check?consistency=linearizable")
    assert not any(item["type"] == "size" for item in asked["items"])


async def test_lager_top_and_bare_decimal_are_not_read_as_amounts(pub: Pub) -> None:
    rows = b"New,Pint,6,1 pint Pils\nNew,Top,6.20,\nNew,0.33,4,\n"
    await pub.upload(b"product,variation,price,ingredients\n" + rows)
    assert [size[2] for size in await pub.sizes("New")] == ["568", None, None]


async def test_price_list_keeps_the_size_names_that_rules_and_carts_use(pub: Pub) -> None:
    await pub.upload(b"product,price\nHouse red,175ml 6.20 | 250ml 8.40 | bottle 25\n")
    sizes = [size[:2] for size in await pub.sizes("House red")]
    assert sizes == [("175 ml", 620), ("250 ml", 840), ("Bottle", 2500)]


async def test_one_price_moves_every_size_unless_it_is_nearer_to_another_sizes(pub: Pub) -> None:
    preview = await pub.upload(b"product,price\nLager,3.20\n")
    assert "size: Pint (568 ml) 6.00, Half* (284 ml) 3.20" in str(preview["changes"])
    path = f"{pub.path}/menu-imports?consistency=linearizable"
    (error,) = (await pub.owner.post(path, content=b"product,price\nLager,6.20\n"))["errors"]
    assert error["message"].startswith("may be for the size Pint or Half")


async def test_drink_is_created_with_its_sizes_or_converts_its_size_group(pub: Pub) -> None:
    recipe = [{"ingredient": "Cider", "amount": "500 ml"}]
    options = [{"name": "Large", "price": "5"}, {"name": "Small", "price": "3", "amount": "25 cl"}]
    drink = {"name": "Cider", "section": "Draught", "recipe": recipe}
    await pub.owner.post(f"{pub.path}/products", drink | {"sizes": {"options": options}})
    assert await pub.sizes("Cider") == [("Large", 500, None, True), ("Small", 300, "25", False)]

    perry = await pub.owner.post(f"{pub.path}/products", drink | {"name": "Perry", "price": "5"})
    half = {"name": "Half", "price": "-2", "changes": [{"kind": "scale", "percent": 50}]}
    group = {"name": "Pour", "min": 1, "options": [{"name": "Full", "default": True}, half]}
    await put(pub.owner, f"/products/{perry['id']}/choices", {"choices": [group]})
    suggested = (await pub.named("products", "Perry"))["suggested_sizes"]
    assert (await pub.edit("Perry", {"sizes": suggested})).json()["choice_groups"] == ["Pour"]
    assert await pub.sizes("Perry") == [("Full", 500, "500", True), ("Half", 300, "250", False)]


async def test_option_creates_its_mixer_only_if_asked_and_if_the_choices_are_saved(
    pub: Pub,
) -> None:
    path = f"/products/{(await pub.named('products', 'Lager'))['id']}/choices"
    top = {"name": "Top", "changes": [{"kind": "add", "ingredient": "Zingo", "amount": "1/4 pint"}]}
    body: Any = {"choices": [{"name": "Mixer", "options": [top]}]}
    assert (await pub.owner.send("PUT", path, body)).status_code == 422
    body["create_ingredients"] = True
    assert (
        await pub.owner.send("PUT", path, body, headers={"If-Match": '"99"'})
    ).status_code == 412
    assert "Zingo" not in str(await pub.owner.get(f"{pub.path}/ingredients"))
    saved = await put(pub.owner, path, body)
    (added,) = saved["choices"][0]["options"][0]["changes"]
    assert (added["ingredient"], added["amount"]) == ("Zingo", "142")
    assert (await pub.named("ingredients", "Zingo"))["unit"] == "ml"
