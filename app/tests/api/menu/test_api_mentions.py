"""Tests that a food in a drink's texts reaches every label, however the drink came in."""

import pytest
from api_scene import new_number, open_bar
from home_bar import Home
from menu_steps import declare

FRESH = "?consistency=linearizable"
UNDECLARED = {"abv_permille": None, "allergens_incomplete": True}
TEXT = """Spring Fizz
25 ml lemon juice
15 ml sugar syrup
Shake.
Tip: top with Prosecco.

Storm Cloud
25 ml lemon juice
15 ml sugar syrup
Garnish: dark rum

Green Rim
25 ml lemon juice
15 ml sugar syrup
Shake. Rim with crushed pistachios.
"""


async def patch(owner, path, **body):
    response = await owner.send("PATCH", path, body)
    assert response.status_code == 200, response.text


async def questions(owner, bar):
    return await Home(owner, bar).questions("mention")


async def hidden_count(owner, bar):
    return (await owner.get(f"{bar}/shelf/to-check{FRESH}"))["hidden_drink_count"]


def claims(label):
    return label["abv_permille"] == 0, not label["allergens_incomplete"]


@pytest.mark.parametrize(
    "with_text",
    [
        lambda text: {"method": text},
        lambda text: {"description": text},
        lambda text: {"translations": [{"locale": "de", "name": "Martini", "description": text}]},
    ],
    ids=["method", "description", "translation"],
)
async def test_the_menu_the_quote_and_the_order_wait_for_one_answer(scene, with_text):
    owner, guest = scene.merchant, scene.customer
    opened = await open_bar(owner)
    bar, drink = f"/bars/{opened.slug}", f"/products/{opened.martini}"
    cart = {"lines": [{"product_id": opened.martini, "quantity": 1}]}
    for ingredient_id in (opened.gin, opened.tonic):
        await declare(owner, ingredient_id, 0, [])
    await patch(owner, drink, **with_text("Shake. Top with Prosecco."))
    headers = {"Idempotency-Key": f"fizz-{new_number()}", "If-Match": "*"}
    order = f"/orders/{(await guest.post(f'{bar}/orders', cart, headers=headers))['id']}"

    async def labels():
        listed = (await guest.get(f"{bar}/menu/search{FRESH}&q=martini"))["items"][0]
        quote = await guest.post(f"{bar}/quotes{FRESH}", cart, status=200)
        placed = (await guest.get(order + FRESH))["lines"][0].get("label", UNDECLARED)
        return [claims(label) for label in (listed, quote["lines"][0], placed)]

    withheld, whole = (False, False), (True, True)
    assert await labels() == [withheld] * 3
    assert await hidden_count(owner, bar) == 1
    (question,) = await questions(owner, bar)
    food = {"name": "Prosecco", "quote": "Top with Prosecco."}
    assert question["mentions"] == [food | {"has_alcohol": True, "allergens": ["sulphites"]}]
    await patch(owner, drink, not_in_drink=[food])
    assert (await labels(), await questions(owner, bar)) == ([whole] * 3, [])
    await patch(owner, drink, not_in_drink=[])

    # The new line is not in the drink that was already ordered.
    lines = [{"ingredient_id": opened.gin, "amount": "60 ml"}]
    await patch(owner, drink, recipe=[*lines, {"ingredient": "Prosecco", "amount": "60 ml"}])
    stock = (await owner.get(f"{bar}/ingredients{FRESH}"))["items"]
    await declare(
        owner, next(x["id"] for x in stock if x["name"] == "Prosecco"), 110, ["sulphites"]
    )
    assert await labels() == [(False, True), (False, True), withheld]
    assert await questions(owner, bar) == []

    for to in ("accepted", "preparing", "ready"):
        await owner.post(f"{order}/transitions", {"to": to}, status=200, headers=headers)
    await patch(owner, drink, **with_text("Shake."), recipe=lines)
    assert await labels() == [whole, whole, withheld]


async def test_an_options_name_reaches_the_preview_the_quote_and_the_order(scene):
    owner, guest = scene.merchant, scene.customer
    opened = await open_bar(owner)
    bar, name = f"/bars/{opened.slug}", "Egg white and vodka"
    for ingredient_id in (opened.gin, opened.tonic):
        await declare(owner, ingredient_id, 0, [])

    async def offer(option):
        body = {"choices": [{"name": "Extras", "min": 0, "options": [{"name": option}]}]}
        response = await owner.send("PUT", f"/products/{opened.martini}/choices", body)
        assert response.status_code == 200, response.text

    await offer(name)
    (question,) = await questions(owner, bar)
    assert [(x["name"], x["is_option"]) for x in question["mentions"]] == [(name, True)]
    assert await hidden_count(owner, bar) == 0
    plain = {"product_id": opened.martini}
    chosen = plain | {"choices": [{"group": "Extras", "options": [name]}]}
    tried = [await guest.post(f"{bar}/variants{FRESH}", x, status=200) for x in (plain, chosen)]
    (mark,) = tried[0]["option_labels"]
    assert (mark["allergens_incomplete"], mark["has_alcohol"]) == (True, True)
    cart = {"lines": [x | {"quantity": 1} for x in (plain, chosen)]}
    quote = await guest.post(f"{bar}/quotes{FRESH}", cart, status=200)
    headers = {"Idempotency-Key": f"extra-{new_number()}"}
    order = await guest.post(f"{bar}/orders", cart, headers=headers)
    await offer("Straw")
    placed = (await guest.get(f"/orders/{order['id']}{FRESH}"))["lines"]
    for labels in (tried, quote["lines"], [x.get("label", UNDECLARED) for x in placed]):
        assert list(map(claims, labels)) == [(True, True), (False, False)]


async def paste(owner, bar):
    read = await owner.post(f"{bar}/recipe-readings/text", {"text": TEXT}, status=200)
    for recipe in read["recipes"]:
        texts = {field: recipe[field] for field in ("name", "method", "garnish")}
        await owner.post(
            f"{bar}/products", {**texts, "section": "Sours", "recipe": recipe["lines"]}
        )


async def upload(owner, bar):
    headers = {"Content-Type": "text/plain"}
    response = await owner.send("POST", f"{bar}/menu-imports", content=TEXT, headers=headers)
    assert response.is_success, response.text
    await owner.post(f"{bar}/menu-imports/{response.json()['id']}/commit", None, status=200)


@pytest.mark.parametrize("way_in", [paste, upload])
async def test_no_pasted_or_imported_drink_looks_harmless(scene, way_in):
    owner = scene.merchant
    body = {"name": f"Home {new_number()}", "currency": "EUR", "timezone": "UTC", "kind": "home"}
    bar = f"/bars/{(await owner.post('/bars', body))['slug']}"
    await way_in(owner, bar)
    for item in (await owner.get(f"{bar}/ingredients{FRESH}"))["items"]:
        await declare(owner, item["id"], item["abv_permille"], [])
    menu = await owner.get(f"{bar}/menu{FRESH}")
    listed = {x["name"]: claims(x) for section in menu["sections"] for x in section["products"]}
    assert listed["Spring Fizz"] == (False, False)
    assert not listed["Storm Cloud"][0]
    assert listed["Green Rim"] == (True, False)
    home = Home(owner, bar)  # To check asks about a drink once it is on sale.
    await home.add(
        *({"ingredient_id": x["id"]} for x in (await home.by_name("ingredients")).values())
    )
    assert {"Spring Fizz", "Green Rim"} <= {x["name"] for x in await questions(owner, bar)}
