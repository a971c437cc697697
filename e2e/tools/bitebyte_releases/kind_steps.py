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
    # The command that creates this bottle also stores the kind that its name gives it.
    await ask("POST", f"{bar}/ingredients", {"name": "Pisco", "unit": "ml"})
    # Only a home bar replaces an empty bottle.
    for bar_kind, amount in (("home", "0"), ("venue", "700")):
        await ask("PATCH", bar, {"kind": bar_kind})
        await count(ids[0], amount)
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
