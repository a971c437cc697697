"""Ingredients together with what their bar says of them."""

from collections.abc import Collection, Mapping

import msgspec

from bitebyte.domain.goods.barcodes import IngredientBarcodes
from bitebyte.domain.goods.contents import IngredientContents
from bitebyte.domain.goods.ingredient import Ingredient
from bitebyte.domain.goods.ingredient_details import IngredientDetails, KeptMeasures
from bitebyte.domain.kernel.entity import Entity, Key
from bitebyte.domain.kernel.names import fold
from bitebyte.service.kernel.reading import Reader


class KeptIngredient(msgspec.Struct, frozen=True, gc=False):
    """An ingredient, its details if anything was ever said, and its barcodes."""

    ingredient: Ingredient
    details: IngredientDetails | None
    barcodes: tuple[str, ...] = ()
    contents: IngredientContents | None = None


async def kept_ingredients(
    reader: Reader, ingredient_ids: Collection[str]
) -> dict[str, KeptIngredient]:
    """Those that exist here now, by id; one look for all."""
    found = await reader.rows(
        {
            key
            for ingredient_id in ingredient_ids
            for key in (Ingredient.at(ingredient_id), *_keys_beside(ingredient_id))
        }
    )
    return {row.id: _kept(row, found) for row in found.values() if isinstance(row, Ingredient)}


async def with_details(
    reader: Reader, ingredients: Collection[Ingredient]
) -> tuple[KeptIngredient, ...]:
    """The same ingredients in the same order, with all that is said of them."""
    found = await reader.rows({key for one in ingredients for key in _keys_beside(one.id)})
    return tuple(_kept(ingredient, found) for ingredient in ingredients)


def measures_by_name(
    ingredients: tuple[Ingredient, ...], details: list[IngredientDetails]
) -> dict[str, KeptMeasures]:
    """What the bar says that things of its ingredients hold, by folded name."""
    by_id = {ingredient.id: ingredient for ingredient in ingredients}
    return {
        fold(by_id[detail.ingredient_id].name): KeptMeasures(
            by_id[detail.ingredient_id].base_unit, detail.conversions
        )
        for detail in details
        if detail.conversions
    }


def _keys_beside(ingredient_id: str) -> tuple[Key, ...]:
    kinds = (IngredientDetails, IngredientBarcodes, IngredientContents)
    return tuple(kind.at(ingredient_id) for kind in kinds)


def _kept(ingredient: Ingredient, found: Mapping[Key, Entity]) -> KeptIngredient:
    details, barcodes, contents = map(found.get, _keys_beside(ingredient.id))
    return KeptIngredient(
        ingredient,
        details if isinstance(details, IngredientDetails) else None,
        barcodes.barcodes if isinstance(barcodes, IngredientBarcodes) else (),
        contents if isinstance(contents, IngredientContents) else None,
    )
