"""Tests that orders are safe from forged fields, deadlocks and rounding errors."""

import asyncio
from typing import Any, get_args

import msgspec
from api_scene import Bar, BarScene, Http, new_number

from bitebyte.domain.commands import AnyCommand
from bitebyte.domain.kernel.entity import Entity
from bitebyte_e2e.waiting import DEADLINE_S


async def test_client_cannot_set_an_orders_customer_or_price(http: Http, scene: BarScene) -> None:
    line = {"product_id": scene.bar.martini, "quantity": 2}
    path = f"/bars/{scene.bar.slug}/orders"
    key = {"Idempotency-Key": f"s1-{new_number()}"}
    assert (await http.send("POST", path, {"lines": [line]}, headers=key)).status_code == 401
    for lie in ({"customer_id": scene.other_customer.account["id"]}, {"total_minor": 1}):
        answer = await scene.customer.send("POST", path, {"lines": [line], **lie}, headers=key)
        assert answer.status_code == 422
    cheap = {"lines": [{**line, "unit_price_minor": 1}]}
    assert (await scene.customer.send("POST", path, cheap, headers=key)).status_code == 422
    placed = await scene.customer.post(path, {"lines": [line]}, headers=key)
    assert placed["total_minor"] == 2 * 1100
    assert placed["customer_id"] == scene.customer.account["id"]
    theirs = await scene.other_customer.send("GET", f"/orders/{placed['id']}")
    assert theirs.status_code == 404


async def test_concurrent_orders_with_lines_in_opposite_order_do_not_deadlock(
    owner: Http, customer: Http, bar: Bar
) -> None:
    drinks = [bar.martini, bar.gin_and_tonic]

    async def place(n: int) -> int:
        wanted = drinks if n % 2 else drinks[::-1]
        answer = await customer.send(
            "POST",
            f"/bars/{bar.slug}/orders",
            {"lines": [{"product_id": one, "quantity": 1} for one in wanted]},
            headers={"Idempotency-Key": f"s7-{n}"},
        )
        return answer.status_code

    async with asyncio.timeout(DEADLINE_S):
        assert await asyncio.gather(*(place(n) for n in range(40))) == [201] * 40
    gin = await owner.get(f"/ingredients/{bar.gin}")
    assert gin["stock"]["reserved"]["base"] == 40 * (50 + 60) * 1_000


async def test_money_and_stock_amounts_are_never_floats(scene: BarScene) -> None:
    """Floats would accumulate rounding errors."""

    def types_in(kind: Any) -> set[Any]:
        if isinstance(kind, type) and issubclass(kind, msgspec.Struct):
            return set[Any]().union(*(types_in(f.type) for f in msgspec.structs.fields(kind)))
        return set[Any]({kind}).union(*map(types_in, get_args(kind)))

    assert float not in types_in(Entity) | types_in(AnyCommand)
    for price in (9.5, "9", 1e3):
        answer = await scene.merchant.send(
            "PATCH", f"/products/{scene.bar.martini}", {"price_minor": price}
        )
        assert answer.status_code == 422
