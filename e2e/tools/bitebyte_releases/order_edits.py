"""The scenario steps that edit orders and refund a card payment in cash."""

from collections.abc import Awaitable, Callable
from typing import Any


async def edit_and_refund(ask: Callable[..., Awaitable[Any]], bar: str, order: Any) -> None:
    """`order` must be on a tab and have three of the same drink."""

    async def post(path: str, key: str, **body: Any) -> Any:
        return await ask("POST", path, body, headers={"Idempotency-Key": key, "If-Match": "*"})

    for action in ("void", "serve", "remake"):
        change = {"line": 0, "action": action, "quantity": 1}
        await post(f"/api/v1/orders/{order['id']}/edits", f"edit-{action}", changes=[change])
    tab = (await ask("GET", f"{bar}/tabs"))["items"][0]
    card = {"method": "card", "amount_minor": 200, "payments_seen": len(tab["payments"])}
    paid = await post(f"{bar}/tabs/{tab['id']}/payments", "edit-card", **card)
    # This moves the payment off one charge, with a tax adjustment.
    lines = [line["number"] for line in tab["lines"] if line["due_minor"] > 0][:1]
    discount = {"kind": "discount", "amount_minor": 10, "lines": lines, "reason": "Late"}
    await post(f"{bar}/tabs/{tab['id']}/corrections", "edit-discount", **discount)
    await post(f"{bar}/receipts/{paid['id']}/refunds", "edit-cash", reason="Late", in_cash=True)


async def serve_around_a_delivery(
    ask: Callable[..., Awaitable[Any]], bar: str, order: Any, garnish_id: str
) -> None:
    """Serves a drink without its optional ingredient, then one with it. `order` must have two."""
    for kind, amount in (("count", "0"), ("receive", "700")):
        movement = {"ingredient_id": garnish_id, "kind": kind, "amount": amount, "unit": "ml"}
        await ask("POST", f"{bar}/stock-movements", movement)
        edit = {"changes": [{"line": 0, "action": "serve", "quantity": 1}]}
        headers = {"Idempotency-Key": f"serve-after-{kind}", "If-Match": "*"}
        await ask("POST", f"/api/v1/orders/{order['id']}/edits", edit, headers=headers)


async def refuse_substitutes(ask: Callable[..., Awaitable[Any]], bar: str, product_id: str) -> None:
    """Orders a drink without substitutes, and cancels it to free its stock."""
    line = {"product_id": product_id, "quantity": 1, "allow_substitutes": False}
    headers = {"Idempotency-Key": "no-substitutes"}
    order = await ask("POST", f"{bar}/orders", {"lines": [line]}, headers=headers)
    path = f"/api/v1/orders/{order['id']}/transitions"
    await ask("POST", path, {"to": "cancelled"}, headers={"If-Match": "*"})
