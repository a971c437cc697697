"""Tests how orders reserve and release stock. Each test covers a bug of an earlier system."""

import pytest
from api_scene import Bar, Http, advance, new_number, open_bar, order, sign_up, try_order


async def stock_of(
    merchant: Http, ingredient_id: str, *, at_least: int = 0
) -> tuple[int, int, int]:
    """Returns the stock on hand, reserved and available, in ml."""
    headers = {"BiteByte-Min-Index": str(at_least)}
    stock = (await merchant.get(f"/ingredients/{ingredient_id}", headers=headers))["stock"]
    return tuple(stock[name]["base"] // 1000 for name in ("on_hand", "reserved", "available"))


@pytest.fixture
async def staffed(http: Http) -> tuple[Http, Http, Bar]:
    merchant, customer = await sign_up(http, "merchant"), await sign_up(http, "customer")
    return merchant, customer, await open_bar(merchant, gin_ml=1_000)


async def test_order_and_its_stock_reservation_are_atomic(staffed: tuple[Http, Http, Bar]) -> None:
    """With two transactions, a failure between them would lose stock."""
    merchant, customer, bar = staffed
    body = {"lines": [{"product_id": bar.martini, "quantity": 5}]}
    key = {"Idempotency-Key": f"s3-{new_number()}"}
    placed = await customer.send("POST", f"/bars/{bar.slug}/orders", body, headers=key)
    index = int(placed.headers["BiteByte-Index"])
    assert await stock_of(merchant, bar.gin, at_least=index) == (1_000, 300, 700)
    entries = (await merchant.get(f"/bars/{bar.slug}/orders"))["items"]
    assert [entry["id"] for entry in entries] == [placed.json()["id"]]
    refused = await try_order(customer, bar.slug, bar.martini, 20)
    assert refused.status_code == 409
    assert await stock_of(merchant, bar.gin) == (1_000, 300, 700)


async def test_cancellation_releases_the_reserved_amount_even_if_the_recipe_changed(
    staffed: tuple[Http, Http, Bar],
) -> None:
    """Releasing by the current recipe would make the stock drift."""
    merchant, customer, bar = staffed
    placed = await order(customer, bar.slug, bar.martini, 5)
    recipe = [{"ingredient_id": bar.gin, "amount": "10", "unit": "ml"}]
    await merchant.send("PATCH", f"/products/{bar.martini}", {"recipe": recipe})
    assert await stock_of(merchant, bar.gin) == (1_000, 300, 700)
    await advance(customer, placed, "cancelled")
    assert await stock_of(merchant, bar.gin) == (1_000, 0, 1_000)


async def test_every_way_to_end_an_order_releases_its_stock_exactly_once(
    staffed: tuple[Http, Http, Bar],
) -> None:
    merchant, customer, bar = staffed
    await advance(customer, await order(customer, bar.slug, bar.martini), "cancelled")
    await advance(merchant, await order(customer, bar.slug, bar.martini), "rejected")
    accepted = await advance(merchant, await order(customer, bar.slug, bar.martini), "accepted")
    await advance(merchant, accepted, "cancelled")
    placed = await order(customer, bar.slug, bar.martini)
    made = await advance(merchant, await advance(merchant, placed, "accepted"), "preparing")
    ended = await advance(merchant, made, "cancelled", disposition="release")
    stocktake = await merchant.post(f"/bars/{bar.slug}/stocktakes")
    counted = await order(customer, bar.slug, bar.martini)
    await merchant.post(
        f"/stocktakes/{stocktake['id']}/counts",
        {
            "counts": [{"ingredient_id": bar.gin, "amount": "1000", "unit": "ml"}],
            "reject_order_ids": [counted["id"]],
        },
        status=200,
    )
    assert await stock_of(merchant, bar.gin) == (1_000, 0, 1_000)
    again = await merchant.send(
        "POST",
        f"/orders/{ended['id']}/transitions",
        {"to": "cancelled", "disposition": "release"},
        headers={"If-Match": f'"{ended["version"]}"'},
    )
    assert (again.status_code, again.json()["code"]) == (409, "invalid_transition")
    assert await stock_of(merchant, bar.gin) == (1_000, 0, 1_000)


async def test_order_reserves_stock_when_placed_and_consumes_it_when_ready(
    staffed: tuple[Http, Http, Bar],
) -> None:
    """Without recorded reservations, promised stock would look available."""
    merchant, customer, bar = staffed
    placed = await order(customer, bar.slug, bar.martini, 2)
    assert await stock_of(merchant, bar.gin) == (1_000, 120, 880)
    for to in ("accepted", "preparing"):
        placed = await advance(merchant, placed, to)
        assert await stock_of(merchant, bar.gin) == (1_000, 120, 880)
    placed = await advance(merchant, placed, "ready")
    assert await stock_of(merchant, bar.gin) == (880, 0, 880)
    await advance(merchant, placed, "completed")
    assert await stock_of(merchant, bar.gin) == (880, 0, 880)


async def test_insufficient_stock_response_lists_every_short_ingredient_with_amounts(
    staffed: tuple[Http, Http, Bar],
) -> None:
    merchant, customer, bar = staffed
    lime = await merchant.post(f"/bars/{bar.slug}/ingredients", {"name": "Lime", "unit": "piece"})
    gimlet = await merchant.post(
        f"/bars/{bar.slug}/products",
        {
            "name": "Gimlet",
            "section": "Short",
            "price_minor": 900,
            "recipe": [
                {"ingredient_id": bar.gin, "amount": "60", "unit": "ml"},
                {"ingredient_id": lime["id"], "amount": "0.5", "unit": "piece"},
            ],
        },
    )
    refused = await try_order(customer, bar.slug, gimlet["id"], 20)
    assert refused.status_code == 409
    assert refused.headers["Content-Type"] == "application/problem+json"
    problem = refused.json()
    assert problem["code"] == "insufficient_stock"
    assert [
        (short["name"], short["needed"]["amount"], short["available"]["amount"])
        for short in problem["shortages"]
    ] == [("Gin", "1200", "1000"), ("Lime", "10", "0")]
