from api_scene import Bar, BarScene, Http, advance, open_bar, order, receive, try_order

from bitebyte.read_models.order_queue import ORDERS_MADE_MIN


async def test_paused_bar_shows_its_state_on_the_menu_and_refuses_orders(
    http: Http, scene: BarScene, owner: Http, bar: Bar
) -> None:
    before = await http.send("GET", f"/bars/{bar.slug}/menu")
    paused = await owner.send("PATCH", f"/bars/{bar.slug}", {"ordering_state": "paused"})
    assert (paused.status_code, paused.json()["ordering_state"]) == (200, "paused")
    menu = await http.send(
        "GET", f"/bars/{bar.slug}/menu", headers={"If-None-Match": before.headers["ETag"]}
    )
    assert menu.json()["bar"]["ordering_state"] == "paused"
    refused = await try_order(scene.customer, bar.slug, bar.martini, key="paused")
    assert (refused.status_code, refused.json()["code"]) == (409, "bar_paused")
    await owner.send("PATCH", f"/bars/{bar.slug}", {"ordering_state": "open"})
    assert (await order(scene.customer, bar.slug, bar.martini))["status"] == "placed"


async def test_bartender_cannot_turn_on_auto_accept(scene: BarScene) -> None:
    refused = await scene.bartender.send("PATCH", f"/bars/{scene.bar.slug}", {"auto_accept": True})
    assert (refused.status_code, refused.json()["code"]) == (403, "owner_required")


async def test_anonymous_quote_prices_the_cart_and_reserves_no_stock(
    http: Http, scene: BarScene, owner: Http
) -> None:
    bar = await open_bar(owner, gin_ml=100)
    cart = {"lines": [{"product_id": bar.martini, "quantity": 9}]}
    quoted = await http.post(f"/bars/{bar.slug}/quotes", cart, status=200)
    (line,) = quoted["lines"]
    assert line["total_minor"] == 9 * line["unit_price_minor"] == quoted["total_minor"]
    assert line["servings_left"] < 9
    refused = await scene.customer.send(
        "POST", f"/bars/{bar.slug}/orders", cart, headers={"Idempotency-Key": "quoted"}
    )
    assert refused.json()["shortages"] == quoted["shortages"] != []
    (ingredient, *_) = (await owner.get(f"/bars/{bar.slug}/ingredients"))["items"]
    assert ingredient["stock"]["reserved"]["base"] == 0


async def test_queue_alternates_between_customers_and_shows_each_their_position(
    scene: BarScene, owner: Http, bar: Bar
) -> None:
    first = await order(scene.customer, bar.slug, bar.martini)
    second = await order(scene.customer, bar.slug, bar.martini)
    other = await order(scene.other_customer, bar.slug, bar.martini)
    queue = await owner.get(f"/bars/{bar.slug}/queue")
    assert [one["id"] for one in queue["items"]] == [first["id"], other["id"], second["id"]]
    assert queue["is_complete"]
    place = await scene.customer.get(f"/orders/{second['id']}/place")
    assert place == {"position": 3, "wait": None}
    for _ in range(ORDERS_MADE_MIN):
        await advance(
            owner, await order(owner, bar.slug, bar.martini), "accepted", "preparing", "ready"
        )
    place = await scene.customer.get(f"/orders/{second['id']}/place")
    assert place == {"position": 3, "wait": {"minutes_min": 0, "minutes_max": 1}}
    await advance(owner, second, "accepted", "preparing", "ready")
    assert (await scene.customer.get(f"/orders/{second['id']}/place"))["position"] is None


async def test_order_beyond_the_customers_open_order_limit_is_refused(
    scene: BarScene, owner: Http, bar: Bar
) -> None:
    changed = await owner.send("PATCH", f"/bars/{bar.slug}", {"open_orders_max": 1})
    assert changed.json()["open_orders_max"] == 1
    await order(scene.customer, bar.slug, bar.martini)
    refused = await try_order(scene.customer, bar.slug, bar.martini, key="one-too-many")
    assert (refused.status_code, refused.json()["code"]) == (409, "open_orders_limit_reached")
    assert "1 order open" in refused.json()["detail"]


async def test_quote_and_order_list_substitutions_and_the_customer_can_decline_them(
    http: Http, scene: BarScene, owner: Http
) -> None:
    bar = await open_bar(owner, gin_ml=50)
    vodka = await owner.post(f"/bars/{bar.slug}/ingredients", {"name": "Vodka", "unit": "ml"})
    await receive(owner, bar.slug, vodka["id"], 500)
    gin = {"ingredient_id": bar.gin, "amount": "50", "unit": "ml", "substitutes": [vodka["id"]]}
    await owner.send("PATCH", f"/products/{bar.martini}", {"recipe": [gin]})
    cart = {"lines": [{"product_id": bar.martini, "quantity": 3}]}
    replaced = [{"ingredient_id": vodka["id"], "name": "Vodka", "instead_of": "Gin", "servings": 2}]
    quoted = await http.post(f"/bars/{bar.slug}/quotes", cart, status=200)
    assert (quoted["shortages"], quoted["lines"][0]["substitutions"]) == ([], replaced)
    assert quoted["lines"][0]["servings_left"] == 11

    strict = {"lines": [cart["lines"][0] | {"allow_substitutes": False}]}
    refused = await scene.customer.send(
        "POST", f"/bars/{bar.slug}/orders", strict, headers={"Idempotency-Key": "strict"}
    )
    assert [short["name"] for short in refused.json()["shortages"]] == ["Gin"]
    placed = await scene.customer.post(
        f"/bars/{bar.slug}/orders", cart, headers={"Idempotency-Key": "replaced"}
    )
    assert placed["lines"][0]["substitutions"] == replaced
    (queued,) = (await owner.get(f"/bars/{bar.slug}/queue"))["items"]
    assert queued["lines"][0]["substitutions"] == replaced


async def test_quote_lists_allergens_and_the_profile_stores_only_known_allergens(
    http: Http, scene: BarScene, owner: Http, bar: Bar
) -> None:
    await owner.send("PATCH", f"/products/{bar.martini}", {"allergens": ["sulphites", "eggs"]})
    cart = {"lines": [{"product_id": bar.martini, "quantity": 1}]}
    quoted = await http.post(f"/bars/{bar.slug}/quotes", cart, status=200)
    assert sorted(quoted["lines"][0]["allergens"]) == ["eggs", "sulphites"]
    changed = await scene.other_customer.send("PATCH", "/me", {"allergens": ["nuts", "eggs"]})
    assert changed.json()["allergens"] == ["eggs", "nuts"]
    unknown = await scene.other_customer.send("PATCH", "/me", {"allergens": ["mondays"]})
    assert unknown.status_code == 422
    assert (await scene.other_customer.get("/me"))["allergens"] == ["eggs", "nuts"]
