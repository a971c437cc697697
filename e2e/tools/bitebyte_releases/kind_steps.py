"""The scenario steps that pour a kind from two bottles."""

from collections.abc import Awaitable, Callable
from typing import Any


async def pour_a_kind(ask: Callable[..., Awaitable[Any]], bar: str) -> None:
    """Leaves an open order that has moved in part to the second bottle."""

    async def count(bottle_id: str, amount: str) -> None:
        movement = {"ingredient_id": bottle_id, "kind": "count", "amount": amount, "unit": "ml"}
        await ask("POST", f"{bar}/stock-movements", {**movement, "allow_shortfall": True})

    ids = list[str]()
    for name, is_kept in (("House pisco", False), ("Second pisco", False), ("Rare pisco", True)):
        ids.append((await ask("POST", f"{bar}/ingredients", {"name": name, "unit": "ml"}))["id"])
        kind = {"kind": "Pisco", "is_kept": is_kept, "preference": len(ids)}
        await ask("PATCH", f"/api/v1/ingredients/{ids[-1]}/kind", kind)
        await count(ids[-1], "700")
    await _recognise_bottles(ask, bar)
    # Only a home bar replaces an empty bottle.
    for bar_kind, amount in (("home", "0"), ("venue", "700")):
        await ask("PATCH", bar, {"kind": bar_kind})
        await count(ids[0], amount)
    low = {"low_stock_threshold": {"amount": "650", "unit": "ml"}}  # The order opens an alert.
    await ask("PATCH", f"/api/v1/ingredients/{ids[0]}", low)
    line = {"ingredient_id": ids[0], "kind": "Pisco", "amount": "50", "unit": "ml"}
    drink = {"name": "Pisco neat", "section": "Spirits", "price_minor": 700, "recipe": [line]}
    lines = [{"product_id": (await ask("POST", f"{bar}/products", drink))["id"], "quantity": 2}]
    order = await ask(
        "POST", f"{bar}/orders", {"lines": lines}, headers={"Idempotency-Key": "any-pisco"}
    )
    # The scenario ends by waiting for placed orders to expire, and an owner's never does.
    path = f"/api/v1/orders/{order['id']}/transitions"
    await ask("POST", path, {"to": "accepted"}, headers={"If-Match": "*"})
    await count(ids[0], "20")


async def _recognise_bottles(ask: Callable[..., Awaitable[Any]], bar: str) -> None:
    """Adds a bottle to a home bar with each command that can store its kind."""
    await ask("PATCH", bar, {"kind": "home"})
    await ask("POST", f"{bar}/ingredients", {"name": "Mezcal", "unit": "ml"})
    unlabelled = await ask("POST", f"{bar}/ingredients", {"name": "Unlabelled", "unit": "ml"})
    await ask("PATCH", f"/api/v1/ingredients/{unlabelled['id']}", {"name": "Aquavit"})
    bottles = [{"name": "Calvados"}, {"name": "Drambuie", "unit": "unknown"}]
    key = {"Idempotency-Key": "bottles"}
    await ask("POST", f"{bar}/shelf/additions", {"items": bottles}, headers=key)
    items = [{"name": "Calvados"}, {"name": "Tanqueray", "amount": "2"}, {"name": "cucumber"}]
    # Basil is tracked and empty, and a purchase of it has no amount.
    await ask("POST", f"{bar}/ingredients", {"name": "Basil", "unit": "piece"})
    items.append({"name": "Basil"})
    mezcal = {"name": "Mezcal", "abv_permille": 460}  # It was created without an ABV.
    for mode in ("bought", "counted"):
        body, key = {"items": [*items, mezcal], "mode": mode}, {"Idempotency-Key": f"shelf-{mode}"}
        await ask("POST", f"{bar}/shelf/additions", body, headers=key)
        await ask("POST", f"{bar}/shelf/additions/undo", {"idempotency_key": f"shelf-{mode}"})
    await _replace_estimate(ask, bar)
    line = {"ingredient": "Smirnoff", "amount": "4 cl"}
    await ask(
        "POST", f"{bar}/products", {"name": "Chilled", "section": "Spirits", "recipe": [line]}
    )
    await _replace_placeholder(ask, bar)
    await _serve_assumed_names(ask, bar)
    drink = {"name": "Nightcap", "recipe": ["4 cl Disaronno"]}
    uploaded = await ask("POST", f"{bar}/menu-imports", drink)
    await ask("POST", f"{bar}/menu-imports/{uploaded['id']}/commit")


async def _replace_estimate(ask: Callable[..., Awaitable[Any]], bar: str) -> None:
    """Replaces a kind's usual strength with the bottle's own, and takes that back."""
    for key, item in (("usual", {}), ("own", {"abv_permille": 500})):
        body = {"items": [{"name": "Rittenhouse Rye", **item}]}
        await ask("POST", f"{bar}/shelf/additions", body, headers={"Idempotency-Key": f"abv-{key}"})
    await ask("POST", f"{bar}/shelf/additions/undo", {"idempotency_key": "abv-own"})


async def _replace_placeholder(ask: Callable[..., Awaitable[Any]], bar: str) -> None:
    """Buys a brand for a recipe's plain bottle and then that bottle, and undoes both. Then
    undoes the first of two purchases."""
    recipe = [{"ingredient": "Absinthe", "amount": "4 cl"}]
    await ask("POST", f"{bar}/products", {"name": "Drip", "section": "Spirits", "recipe": recipe})
    items = {"brand": {"name": "La Fée", "kind": "Absinthe"}, "plain": {"name": "Absinthe"}}
    for key, item in items.items():
        headers = {"Idempotency-Key": key}
        await ask("POST", f"{bar}/shelf/additions", {"items": [item]}, headers=headers)
    for key in reversed(items):
        await ask("POST", f"{bar}/shelf/additions/undo", {"idempotency_key": key})
    for key in ("first", "second"):
        headers = {"Idempotency-Key": f"absinthe-{key}"}
        await ask("POST", f"{bar}/shelf/additions", {"items": [items["plain"]]}, headers=headers)
    await ask("POST", f"{bar}/shelf/additions/undo", {"idempotency_key": "absinthe-first"})


async def _serve_assumed_names(ask: Callable[..., Awaitable[Any]], bar: str) -> None:
    """Sells a drink whose names are served by another kind, by fruit, and by a linked bottle."""

    async def add(key: str, mode: str, *items: dict[str, str], **more: bool) -> Any:
        body, headers = {"items": items, "mode": mode, **more}, {"Idempotency-Key": key}
        return (await ask("POST", f"{bar}/shelf/additions", body, headers=headers))["items"]

    names = ("rum", "grapefruit juice", "mastiha")
    drink = {
        "name": "Swizzle",
        "section": "Long",
        "price_minor": 0,
        "recipe": [{"ingredient": name, "amount": "3 cl"} for name in names],
    }
    ingredients = [{"name": "mastiha", "unit": "ml", "tracking": "ample", "assumed": True}]
    menu = {
        "ingredients": ingredients,
        "sections": [{"name": "Long", "products": [{"name": "Water", "price_minor": 0}]}],
    }
    uploaded = await ask("POST", f"{bar}/menu-imports", menu)
    await ask("POST", f"{bar}/menu-imports/{uploaded['id']}/commit")
    saved = await ask("POST", f"{bar}/products", drink)
    mastiha = {"ingredient_id": saved["recipe"][2]["ingredient_id"]}
    await add("to-buy", "to_buy", mastiha, only_assumed=True)
    worded = [{"written": "cachaça (I use Leblon) or gin", "amount": "5 cl"}]
    batida = await ask("POST", f"{bar}/products", drink | {"name": "Batida", "recipe": worded})
    bought = await add(
        "swizzle",
        "bought",
        {"name": "Skinos Mastiha"},
        {"name": "rum"},
        {"name": "grapefruits", "amount": "3"},
    )
    real = {"ingredient_id": bought[0]["ingredient_id"], "name": "mastiha"}
    await ask("POST", f"{bar}/shelf/counts-as", real, headers={"Idempotency-Key": "mastiha"})
    stand_in = {"ingredient_id": bought[1]["ingredient_id"], "name": "Cachaça", "mode": "stand_in"}
    await ask("POST", f"{bar}/shelf/counts-as", stand_in, headers={"Idempotency-Key": "make-do"})
    rum = await ask("GET", f"/api/v1/ingredients/{bought[1]['ingredient_id']}")
    label = {"version": rum["version"], "abv_permille": 410, "allergens": []}
    answers = {"items": [{"ingredient_id": rum["id"], **label}]}
    await ask("POST", f"{bar}/shelf/to-check/answers", answers, headers={"Idempotency-Key": "rum"})
    lines = [{"product_id": product["id"], "quantity": 1} for product in (saved, batida)]
    order = await ask(
        "POST", f"{bar}/orders", {"lines": lines}, headers={"Idempotency-Key": "swizzles"}
    )
    await ask(
        "POST",
        f"/api/v1/orders/{order['id']}/transitions",
        {"to": "accepted"},
        headers={"If-Match": "*"},
    )
