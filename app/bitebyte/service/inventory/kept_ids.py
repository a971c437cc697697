"""Follows merges from the ingredients that past orders name to those that were kept."""

from collections.abc import Iterable

from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.read_models.order_needs import kept_ingredient
from bitebyte.service.kernel.backend import Backend


async def kept_ids(backend: Backend, ingredient_ids: Iterable[str]) -> dict[str, str]:
    """Maps each of these ingredients that was merged to the one that has its stock now."""
    ids = set(ingredient_ids)
    found = await ingredients_with_kept(backend, ids)
    merged = (key for key, row in found.items() if key in ids and row.merged_into_id)
    return {key: kept_ingredient(found, key).id for key in merged}


async def unlisted_names(backend: Backend, ingredient_ids: Iterable[str]) -> dict[str, str]:
    """Names the ingredients that were removed. A merged one gets the name of the one kept."""
    found = await ingredients_with_kept(backend, ingredient_ids)
    return {
        key: kept_ingredient(found, key).name for key, row in found.items() if row.removed_at_ms
    }


async def ingredients_with_kept(backend: Backend, ids: Iterable[str]) -> dict[str, Ingredient]:
    """Returns these ingredients by id, with every one into which they were merged."""
    found, pending = dict[str, Ingredient](), set(ids)
    while pending:
        rows = (await backend.rows(set(map(Ingredient.at, pending)))).values()
        loaded = {row.id: row for row in rows if isinstance(row, Ingredient)}
        found |= loaded
        pending = {row.merged_into_id for row in loaded.values()} - {"", *found}
    return found
