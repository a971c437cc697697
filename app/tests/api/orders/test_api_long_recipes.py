"""Tests that quotes and orders with long recipes are computed off the event loop."""

import threading
from typing import Any

import pytest
from api_scene import BarScene, new_number, open_bar

from bitebyte.domain.kernel.limits import ORDER_LINES_MAX
from bitebyte.read_models import order_line_labels


@pytest.mark.parametrize(("lines", "is_on_loop"), [(1, True), (ORDER_LINES_MAX, False)])
async def test_labels_for_long_recipes_are_computed_in_a_worker_thread(
    scene: BarScene, monkeypatch: pytest.MonkeyPatch, *, lines: int, is_on_loop: bool
) -> None:
    owner, threads, label_of = scene.merchant, set[threading.Thread](), order_line_labels.label_of
    bar = await open_bar(owner, gin_ml=100_000)
    path = f"/bars/{bar.slug}"
    recipe = list[Any]()
    for number in range(11):
        ingredient = {"name": f"Water {number}", "unit": "ml", "tracking": "ample"}
        made = await owner.post(f"{path}/ingredients", ingredient)
        recipe.append({"ingredient_id": made["id"], "amount": "1", "unit": "ml"})
    drink = {"name": "Long", "section": "Long", "price_minor": 100, "recipe": recipe}
    line = {"product_id": (await owner.post(f"{path}/products", drink))["id"], "quantity": 1}
    cart = {"lines": [line | {"note": str(number)} for number in range(lines)]}

    def noting_the_thread(*arguments: Any) -> Any:
        threads.add(threading.current_thread())
        return label_of(*arguments)

    monkeypatch.setattr(order_line_labels, "label_of", noting_the_thread)
    quote = await owner.post(f"{path}/quotes", cart, status=200)
    assert quote["total_minor"] == 100 * lines
    assert (threads.pop() is threading.current_thread()) == is_on_loop
    key = {"Idempotency-Key": f"long-{new_number()}"}
    placed = await owner.send("POST", f"{path}/orders", cart, headers=key)
    order = await owner.get(f"/orders/{placed.json()['id']}")
    assert len(order["lines"]) == lines
    assert (threads == {threading.current_thread()}) == is_on_loop
    assert threads
