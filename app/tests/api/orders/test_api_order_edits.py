from typing import Any

import httpx
from api_scene import BarScene, Http, new_number, set_up_table, sit_down
from tab_counter import Counter, open_counter


def drinks(at: Counter, quantity: int) -> dict[str, Any]:
    return {"lines": [{"product_id": at.bar.gin_and_tonic, "quantity": quantity}]}


async def edit(at: Counter, order: Any, *, key: str = "", **change: Any) -> httpx.Response:
    headers = {"Idempotency-Key": key or f"key-{new_number()}", "If-Match": f'"{order["version"]}"'}
    body = {"changes": [{"line": 0} | change], "reason": "Tipsy"}
    return await at.scene.bartender.send(
        "POST", f"/orders/{order['id']}/edits", body, headers=headers
    )


async def test_order_edit_is_idempotent_and_the_guest_sees_it_without_the_reason(
    scene: BarScene,
) -> None:
    at = await open_counter(scene)
    order = await at.do("POST /orders", drinks(at, 4), by=scene.customer)
    first, again = [await edit(at, order, key="once", action="void", quantity=2) for _ in range(2)]
    assert (again.json(), again.headers["Idempotent-Replayed"]) == (first.json(), "true")
    assert first.json()["edits"][0]["reason"] == "Tipsy"
    assert (await edit(at, order, action="void")).status_code == 412
    await edit(at, first.json(), action="serve", quantity=1)

    seen = await scene.customer.send("GET", f"/orders/{order['id']}")
    assert [(one["quantity"], one["served_quantity"]) for one in seen.json()["lines"]] == [(2, 1)]
    assert [one["status"] for one in seen.json()["history"]] == ["placed", "accepted", "preparing"]
    assert "Tipsy" not in seen.text
    assert [tab["balance_minor"] for tab in (await at.do("GET /tabs"))["items"]] == [1800]


async def test_a_refused_edit_names_its_field(scene: BarScene) -> None:
    at = await open_counter(scene)
    order = await at.do("POST /orders", drinks(at, 2), by=scene.customer)
    too_many = await edit(at, order, action="void", quantity=3)
    assert too_many.json()["detail"] == "`changes/0/quantity` must be 1 to 2."
    unknown = await edit(
        at, order, action="swap", replacement={"product_id": order["id"], "quantity": 1}
    )
    assert unknown.json()["errors"][0]["pointer"] == "/changes/0/replacement/product_id"


async def test_edits_count_towards_a_table_guests_limit(scene: BarScene, http: Http) -> None:
    at = await open_counter(scene)
    guest = await sit_down(http, at.bar.slug, await set_up_table(scene.merchant, at.bar.slug))
    await at.do("PUT /guest-limits", {"line_quantity_max": 3, "guest_quantity_max": 3})
    order = await at.do("POST /orders", drinks(at, 1), by=guest)
    order = (await edit(at, order, action="set_quantity", quantity=3)).json()
    assert await at.refused("POST /orders", drinks(at, 1), by=guest) == "guest_limit_reached"
    await edit(at, order, action="void", quantity=1)
    await at.do("POST /orders", drinks(at, 1), by=guest)


async def test_only_an_owner_voids_a_made_and_paid_drink_and_may_refund_it_in_cash(
    scene: BarScene,
) -> None:
    at = await open_counter(scene)
    order = await at.do("POST /orders", drinks(at, 2), by=scene.customer)
    for to in ("accepted", "preparing", "ready"):
        path = f"/orders/{order['id']}/transitions"
        order = (
            await scene.bartender.send("POST", path, {"to": to}, headers={"If-Match": "*"})
        ).json()
    paid = await at.pay((await at.do("GET /tabs"))["items"][0], method="card")
    assert (await edit(at, order, action="void", quantity=1)).json()["code"] == "owner_required"
    body = {"reason": "Flat", "amount_minor": 900, "in_cash": True}
    refund = await at.do(f"POST /receipts/{paid['id']}/refunds", body)
    assert (refund["method"], refund["total_minor"]) == ("cash", -900)
    assert (await at.do("GET /till"))["expected_minor"] == -900
