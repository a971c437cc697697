"""The scenario steps that edit an order on a tab and refund a card payment in cash."""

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
    await post(f"{bar}/receipts/{paid['id']}/refunds", "edit-cash", reason="Late", in_cash=True)
