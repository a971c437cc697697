"""Tests that a retry returns the first result, even from other staff or after later changes."""

import pytest
from api_scene import PASSWORD, BarScene, Http, sign_in
from counter_steps import assert_replayed, change, martinis, send
from tab_counter import Counter, open_counter


async def hand_over(at: Counter, tablet: Http) -> Http:
    """Switches the device to the bartender by PIN."""
    bartender = at.scene.bartender
    await at.do("PUT /register/pin", {"current_password": PASSWORD, "pin": "2580"}, by=bartender)
    switch = {"account_id": bartender.account["id"], "pin": "2580"}
    return Http(tablet.client, (await at.do("POST /register/session", switch, by=tablet))["token"])


async def test_retry_after_a_pin_switch_is_replayed_and_not_applied_twice(
    scene: BarScene, http: Http
) -> None:
    at = await open_counter(scene)
    bar, gin = f"/bars/{at.bar.slug}", {"ingredient_id": at.bar.gin, "amount": "1", "unit": "l"}
    mix = await at.do("POST /ingredients", {"name": "Mix", "unit": "ml", "tracking": "exact"})
    recipe = {"makes": {"amount": "1", "unit": "l"}, "lines": [gin]}
    await change(at, f"PUT /ingredients/{mix['id']}/batch-recipe", recipe)
    cash = {"payment": {"method": "cash", "amount_minor": 1100}}
    sale = await at.do("POST /sales", martinis(at) | cash)
    drink = {"name": "Shot", "section": "Short", "price_minor": 300, "recipe": [gin]}
    requests = {
        f"POST {bar}/deliveries": {"lines": [gin]},
        f"POST {bar}/stock-movements": gin | {"kind": "waste"},
        f"POST /ingredients/{mix['id']}/batches": {},
        f"POST {bar}/orders": martinis(at),
        f"POST {bar}/receipts/{sale['receipt']['id']}/refunds": {"reason": "Flat"},
        f"POST {bar}/till/reports": {"number": 1, "counted_minor": 0},
        f"PATCH /products/{at.bar.gin_and_tonic}": {"price_minor": 950},
        f"POST {bar}/products": drink,
    }
    keyed = [
        (target, body, f"{at.bar.slug}-{n}") for n, (target, body) in enumerate(requests.items())
    ]
    tablet = await sign_in(http, scene.merchant.account["email"])
    firsts = [await send(tablet, *request) for request in keyed]
    stock = await at.do("GET /ingredients")

    tablet = await hand_over(at, tablet)
    for first, request in zip(firsts, keyed, strict=True):
        assert_replayed(first, await send(tablet, *request))
    assert await at.do("GET /ingredients") == stock
    other = await send(tablet, keyed[0][0], {"lines": [gin, gin]}, keyed[0][2])
    assert other.json()["code"] == "idempotency_key_reused"


async def test_idempotency_keys_of_customers_and_staff_do_not_collide(scene: BarScene) -> None:
    at = await open_counter(scene)
    people = (scene.bartender, scene.customer, scene.other_merchant)
    orders = [await at.do("POST /orders", martinis(at), by=who, key="same") for who in people]
    assert [one["number"] for one in orders] == [1, 2, 3]


async def test_delivery_retry_is_replayed_after_its_bottle_size_was_removed(
    scene: BarScene,
) -> None:
    at = await open_counter(scene)
    gin = f"PATCH /ingredients/{at.bar.gin}"
    bottle = {"unit": "bottle", "equals": {"amount": "700", "unit": "ml"}}
    await change(at, gin, {"conversions": [bottle]})
    lines = [{"ingredient_id": at.bar.gin, "amount": "2", "unit": "bottle"}]
    first = await at.send("POST /deliveries", {"lines": lines}, key="crate")
    await change(at, gin, {"conversions": []})
    assert_replayed(first, await at.send("POST /deliveries", {"lines": lines}, key="crate"))


@pytest.mark.parametrize("price_minor", [0, 1100])
async def test_a_sale_and_an_edit_are_replayed_after_the_order_has_changed(
    scene: BarScene, price_minor: int
) -> None:
    at, owner = await open_counter(scene), scene.merchant
    await change(at, f"PATCH /products/{at.bar.martini}", {"price_minor": price_minor})
    payment = {"method": "cash", "amount_minor": 2 * price_minor}
    sale = martinis(at, 2) | {"payment": payment, "is_served": False}
    sold = await at.send("POST /sales", sale, key="sale")
    order = f"POST /orders/{sold.json()['order_id']}"
    replacement = {"product_id": at.bar.gin_and_tonic, "quantity": 1}
    swap = {"changes": [{"line": 0, "action": "swap", "quantity": 1, "replacement": replacement}]}
    swapped = await send(owner, f"{order}/edits", swap, "swap")
    assert (await send(owner, f"{order}/transitions", {"to": "cancelled"})).is_success

    assert_replayed(sold, await at.send("POST /sales", sale, key="sale"))
    assert_replayed(swapped, await send(owner, f"{order}/edits", swap, "swap"))


async def test_a_charge_and_a_payment_are_replayed_after_the_tab_has_changed(
    scene: BarScene,
) -> None:
    at = await open_counter(scene)
    tab = f"POST /tabs/{(await at.do('POST /tabs', {}))['id']}"
    nuts = {"kind": "extra", "name": "Nuts", "price_minor": 300}
    cash = {"method": "cash", "amount_minor": 300, "payments_seen": 0}
    charged = await at.send(f"{tab}/charges", nuts, key="nuts")
    paid = await at.send(f"{tab}/payments", cash, key="cash")
    await at.do(f"PUT /receipts/{paid.json()['id']}/certification", {"text": "Signed"})
    assert_replayed(charged, await at.send(f"{tab}/charges", nuts, key="nuts"))
    assert_replayed(paid, await at.send(f"{tab}/payments", cash, key="cash"))
