"""Tests that a garnish is asked about once, and that the answer reaches every label."""

from typing import Any

from api_scene import BarScene, Http, new_number, open_bar
from home_bar import Home
from menu_steps import declare

FRESH = "?consistency=linearizable"


async def patch(owner: Http, path: str, **body: Any) -> None:
    response = await owner.send("PATCH", path, body)
    assert response.status_code == 200, response.text


async def questions(owner: Http, bar: str) -> tuple[int, list[str], list[str]]:
    asked = await Home(owner, bar).undeclared()
    ingredients = [name for name, item in asked.items() if item["ingredient_id"]]
    garnishes = [name.lower() for name, item in asked.items() if not item["ingredient_id"]]
    listed = await owner.get(f"{bar}/shelf/to-check{FRESH}")
    return listed["hidden_drink_count"], ingredients, garnishes


def label(shown: Any) -> list[str] | None:
    return None if shown["allergens_incomplete"] else shown["allergens"]


async def on_menu(owner: Http, bar: str, name: str) -> list[str] | None:
    return label((await owner.get(f"{bar}/menu/search{FRESH}&q={name}"))["items"][0])


async def test_one_answer_labels_the_menu_the_quote_and_the_order(scene: BarScene) -> None:
    owner, guest = scene.merchant, scene.customer
    opened = await open_bar(owner)
    bar, cart = f"/bars/{opened.slug}", {"lines": [{"product_id": opened.martini, "quantity": 1}]}
    for item in (await owner.get(f"{bar}/ingredients{FRESH}"))["items"]:
        await declare(owner, item["id"], 0, [])
    await patch(owner, f"/products/{opened.martini}", garnish="Toasted almonds")
    await patch(owner, f"/products/{opened.gin_and_tonic}", garnish="Lime, 3 toasted almonds")
    key = {"Idempotency-Key": f"almonds-{new_number()}"}
    order = f"/orders/{(await guest.post(f'{bar}/orders', cart, headers=key))['id']}"

    async def labels() -> list[list[str] | None]:
        quote = await guest.post(f"{bar}/quotes{FRESH}", cart, status=200)
        placed = (await guest.get(order + FRESH))["lines"][0]["label"]
        return [await on_menu(owner, bar, "martini"), label(quote["lines"][0]), label(placed)]

    assert await labels() == [None] * 3
    assert await questions(owner, bar) == (2, [], ["toasted almonds"])
    body = {"name": "Toasted almonds", "unit": "piece"}
    almonds = (await owner.post(f"{bar}/ingredients", body))["id"]
    assert await questions(owner, bar) == (2, ["Toasted almonds"], [])
    await declare(owner, almonds, None, ["nuts"])
    assert await questions(owner, bar) == (0, [], [])
    assert await labels() == [["nuts"]] * 3

    for name, expected in (("Pretzels", None), ("Toasted almond", ["nuts"])):
        await patch(owner, f"/ingredients/{almonds}", name=name)
        assert await labels() == [expected] * 3

    for to in ("accepted", "preparing", "ready"):
        await owner.post(f"{order}/transitions", {"to": to}, status=200, headers={"If-Match": "*"})
    await declare(owner, almonds, None, [])
    assert await labels() == [[], [], ["nuts"]]
    await patch(owner, f"/products/{opened.martini}", garnish="")
    assert await labels() == [[], [], ["nuts"]]


async def test_the_shelfs_cherry_counts_for_a_classic_whose_recipe_lacks_it(
    scene: BarScene,
) -> None:
    owner = scene.merchant
    body = {"name": f"Home {new_number()}", "currency": "EUR", "timezone": "UTC", "kind": "home"}
    bar = f"/bars/{(await owner.post('/bars', body))['slug']}"
    await Home(owner, bar).select("Gin", "Maraschino liqueur", "Lemon juice", "Violet liqueur")
    await owner.post(f"{bar}/classics", {"drinks": [{"id": "Aviation", "price": "0"}]}, status=200)
    asked = await Home(owner, bar).undeclared()
    assert asked.pop("Maraschino cherry")["typical_allergens"] == ["sulphites"]
    for item in asked.values():
        await declare(owner, item["ingredient_id"], item["abv_permille"], [])
    assert await questions(owner, bar) == (1, [], ["maraschino cherry"])
    await Home(owner, bar).select("Maraschino cherry")
    await Home(owner, bar).confirm_labels("Maraschino cherry")
    assert await questions(owner, bar) == (0, [], [])
    assert await on_menu(owner, bar, "aviation") == ["sulphites"]


async def test_a_made_drink_keeps_the_allergens_of_a_removed_garnish(scene: BarScene) -> None:
    owner = scene.merchant
    opened = await open_bar(owner)
    bar, cart = f"/bars/{opened.slug}", {"lines": [{"product_id": opened.martini, "quantity": 1}]}
    await owner.post(f"{bar}/ingredients", {"name": "Green olives", "unit": "piece"})
    for item in (await owner.get(f"{bar}/ingredients{FRESH}"))["items"]:
        await declare(owner, item["id"], 0, [])
    stuffed = (await owner.post(f"{bar}/ingredients", {"name": "Olives", "unit": "piece"}))["id"]
    await declare(owner, stuffed, 0, ["fish"])
    await patch(owner, f"/products/{opened.martini}", garnish="Olive")

    async def make() -> str:
        headers = {"Idempotency-Key": f"olives-{new_number()}", "If-Match": "*"}
        order = f"/orders/{(await owner.post(f'{bar}/orders', cart, headers=headers))['id']}"
        for to in ("accepted", "preparing", "ready"):
            await owner.post(f"{order}/transitions", {"to": to}, status=200, headers=headers)
        return order

    before = await make()
    assert (await owner.send("DELETE", f"/ingredients/{stuffed}")).is_success
    assert await on_menu(owner, bar, "martini") == []
    for order, expected in ((before, ["fish"]), (await make(), [])):
        assert label((await owner.get(order + FRESH))["lines"][0]["label"]) == expected
