"""Concurrent orders at a second bar. Only high load makes a node store entries in batched rows."""

import asyncio
import uuid
from typing import Any, Final

import httpx

from bitebyte.domain.legacy.commands import CreateBar
from bitebyte.main import OpenMember
from bitebyte_e2e.waiting import DEADLINE_S
from bitebyte_releases.scenario import BUSY_BAR, sign_in

BURST_ORDERS: Final = 64


async def open_busy_bar(member: OpenMember, client: httpx.AsyncClient, at_ms: int) -> str:
    """Creates the second bar and returns the id of its only product."""
    owner = await sign_in(client, "olga")
    # The API proposes this command only while a member of release 1 is in the cluster.
    command = CreateBar(
        id=str(uuid.uuid4()),
        actor_id=(await client.get("/api/v1/me", headers=owner)).json()["id"],
        at_ms=at_ms,
        name="Corner",
        slug="corner",
        currency="EUR",
        timezone="Europe/Berlin",
    )
    await member.node.propose(command, timeout_s=DEADLINE_S)

    async def create(path: str, **body: Any) -> Any:
        response = await client.post(f"{BUSY_BAR}/{path}", json=body, headers=owner)
        return response.raise_for_status().json()

    beer = await create("ingredients", name="Beer", unit="ml", tracking="exact")
    of_beer = {"ingredient_id": beer["id"], "unit": "ml"}
    await create("stock-movements", kind="receive", amount="100000", **of_beer)
    recipe = [of_beer | {"amount": "300"}]
    product = await create("products", name="Pils", section="Tap", price_minor=400, recipe=recipe)
    return product["id"]


async def place_orders(
    client: httpx.AsyncClient, product_id: str, keys: list[str]
) -> dict[str, Any]:
    """Places one order per idempotency key, all at once. Returns the responses by key."""
    customer = await sign_in(client, "ada")
    body = {"lines": [{"product_id": product_id, "quantity": 1, "note": "kühl, 谢谢"}]}

    async def place(key: str) -> tuple[str, Any]:
        headers = customer | {"Idempotency-Key": key}
        response = await client.post(f"{BUSY_BAR}/orders", json=body, headers=headers)
        return key, response.raise_for_status().json()

    return dict(await asyncio.gather(*map(place, keys)))


async def burst(client: httpx.AsyncClient, product_id: str, name: str) -> dict[str, Any]:
    """Places enough concurrent orders to fill batched rows."""
    keys = [f"{name}-{number}" for number in range(BURST_ORDERS)]
    return await place_orders(client, product_id, keys)
