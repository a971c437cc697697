from typing import Any

from bar_scene import BarScene, takes

from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.menu.product import Product
from bitebyte.domain.menu.product_commands import CreateProduct
from bitebyte.domain.menu.product_with_ingredients import RecipeIngredient, SaveProduct


def save(scene: BarScene, name: str, *wanted: RecipeIngredient, **fields: Any) -> SaveProduct:
    product = CreateProduct(
        id="",
        at_ms=0,
        bar_id=scene.bar_id,
        name=name,
        section="Bitter",
        description="",
        price_minor=900,
        recipe=tuple(takes(one.id, "30") for one in wanted),
    )
    return scene.command(SaveProduct, product=product, ingredients=wanted, **fields)


def new_ingredient(scene: BarScene, name: str, unit: str = "ml") -> RecipeIngredient:
    return RecipeIngredient(
        id=scene.new_id(), name=name, unit=unit, base_unit="ul", tracking="ample"
    )


def rows(scene: BarScene, kind: type[Ingredient | Product]) -> list[str]:
    return sorted(row.name for row in scene.state.rows.values() if isinstance(row, kind))


def test_saving_reuses_an_ingredient_that_was_created_concurrently(scene: BarScene) -> None:
    gin = scene.ingredient("Gin")
    product = scene.accepted(
        save(scene, "Pink", new_ingredient(scene, "GIN"), new_ingredient(scene, "Bitters"))
    )
    assert product.answer is not None
    assert product.answer.recipe[0].ingredient_id == gin
    assert rows(scene, Ingredient) == ["Bitters", "Gin"]


def test_refused_product_creates_no_ingredients(scene: BarScene) -> None:
    scene.product(name="Negroni")
    refused = scene.refused(save(scene, "negroni", new_ingredient(scene, "Campari")))
    assert refused.code == "name_taken"
    assert rows(scene, Ingredient) == []


def test_saving_is_refused_for_non_staff_and_for_invalid_ingredients(scene: BarScene) -> None:
    campari = new_ingredient(scene, "Campari")
    stranger = save(scene, "Negroni", campari, actor_id=scene.guest_id)
    assert scene.refused(stranger).code == "bar_not_found"
    for wrong in (
        new_ingredient(scene, "Campari", "bucket"),
        new_ingredient(scene, "Campari", "g"),
    ):
        assert scene.refused(save(scene, "Negroni", wrong)).code == "invalid_ingredient"
    taken = RecipeIngredient(
        id=scene.ingredient("Gin"), name="Rum", unit="ml", base_unit="ul", tracking="ample"
    )
    assert scene.refused(save(scene, "Negroni", taken)).code == "invalid_ingredient"
    assert rows(scene, Product) == []


def test_retried_save_returns_the_first_result(scene: BarScene) -> None:
    first = save(
        scene, "Negroni", new_ingredient(scene, "Campari"), idempotency_key="k", request_hash="h"
    )
    again = save(
        scene, "Negroni", new_ingredient(scene, "Campari"), idempotency_key="k", request_hash="h"
    )
    made = scene.accepted(first).answer
    repeated = scene.accepted(again)
    assert (repeated.answer, repeated.is_replay) == (made, True)
    other = save(scene, "Other", idempotency_key="k", request_hash="i")
    assert scene.refused(other).code == "idempotency_key_reused"
