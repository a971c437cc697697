"""Tests merging and removing ingredients, and how lists and history show the result."""

import asyncio
from typing import Any

from api_scene import BarScene, new_number, open_bar, order

BARCODE = "4006381333931"
LISTS = ("ingredients", "shopping-list", "stock-levels", "menu-export")


def key() -> dict[str, str]:
    return {"Idempotency-Key": f"merge-{new_number()}"}


async def test_ingredient_merge_moves_stock_recipes_and_orders_exactly_once(
    scene: BarScene,
) -> None:
    owner = scene.merchant
    bar = await open_bar(owner, gin_ml=500)
    at = f"/bars/{bar.slug}"
    kept = await owner.post(f"{at}/ingredients", {"name": "Dry gin", "unit": "cl"})
    await owner.send("PATCH", f"/ingredients/{bar.gin}", {"barcodes": [BARCODE]})
    await order(scene.customer, bar.slug, bar.martini)
    made: Any = await order(scene.customer, bar.slug, bar.gin_and_tonic)
    for to in ("accepted", "preparing", "ready", "completed"):
        seen = {"If-Match": f'"{made["version"]}"'}
        path = f"/orders/{made['id']}/transitions"
        made = await owner.post(path, {"to": to}, headers=seen, status=200)
    upload = await owner.post(f"{at}/menu-imports", await owner.get(f"{at}/menu-export"))
    merge = f"/ingredients/{bar.gin}/merge"
    await owner.post(merge, {"into_id": scene.other_bar.gin}, status=404)

    taps = (owner.post(merge, {"into_id": kept["id"]}, status=200) for _ in range(2))
    for merged in await asyncio.gather(*taps):
        stock = merged["stock"]
        assert (stock["on_hand"]["base"], stock["reserved"]["base"]) == (450_000, 60_000)
        assert merged["barcodes"] == [BARCODE]
    for _ in range(2):
        seen = {"If-Match": f'"{made["version"]}"'}
        made = await owner.post(f"/orders/{made['id']}/recall", {}, headers=seen, status=200)
    stock = (await owner.get(f"/ingredients/{kept['id']}"))["stock"]
    assert (stock["on_hand"]["base"], stock["reserved"]["base"]) == (500_000, 110_000)
    assert (await owner.get(f"/ingredients/{bar.gin}"))["merged_into_id"] == kept["id"]
    for path in (*LISTS, "products", "queue", "stock-forecast"):
        assert bar.gin not in str(await owner.get(f"{at}/{path}")), path
    await owner.post(f"{at}/menu-imports/{upload['id']}/commit", status=409)
    (logged, *_) = (await owner.get(f"{at}/audit"))["items"]
    assert (logged["action"], logged["changes"][0]["after"]) == ("merge_ingredient", "Dry gin")


async def test_removed_ingredient_appears_only_in_history(scene: BarScene) -> None:
    owner = scene.merchant
    bar = await open_bar(owner)
    at = f"/bars/{bar.slug}"
    in_use = await owner.send("DELETE", f"/ingredients/{bar.gin}")
    assert in_use.status_code == 409
    assert "Gin & Tonic, Martini" in in_use.json()["detail"]
    new = {"name": "Suze", "unit": "ml", "barcodes": [BARCODE], "default_threshold": True}
    suze = (await owner.post(f"{at}/ingredients", new))["id"]
    lines, first = {"lines": [{"ingredient_id": suze, "amount": "1", "unit": "ml"}]}, key()
    delivery = await owner.post(f"{at}/deliveries", lines, headers=first)

    assert (await owner.send("DELETE", f"/ingredients/{suze}")).status_code == 204
    for path in (*LISTS, "shelf", "stock-forecast"):
        assert "Suze" not in str(await owner.get(f"{at}/{path}")), path
    assert "Suze" in str(await owner.get(f"{at}/deliveries"))
    ledger = await owner.get(f"{at}/stock-movements?ingredient_id={suze}")
    assert [one["is_reversible"] for one in ledger["items"]] == [False, False]
    assert (await owner.post(f"{at}/deliveries", lines, headers=first))["id"] == delivery["id"]
    await owner.post(f"{at}/deliveries", lines, headers=key(), status=404)
    await owner.post(f"{at}/deliveries/{delivery['id']}/reversal", status=404)
    await owner.post(f"{at}/ingredients", new)
