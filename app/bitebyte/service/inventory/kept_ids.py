"""Follows merges from the ingredients that past orders name to those that were kept."""

from collections.abc import Iterable

from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.service.kernel.backend import Backend


async def kept_ids(backend: Backend, ingredient_ids: Iterable[str]) -> dict[str, str]:
    """Maps each of these ingredients that was merged to the one that has its stock now."""
    kept, pending = dict[str, str](), {one: one for one in ingredient_ids}
    while pending:
        rows = (await backend.rows(set(map(Ingredient.at, pending.values())))).values()
        into = {row.id: row.merged_into_id for row in rows if isinstance(row, Ingredient)}
        pending = {one: into[last] for one, last in pending.items() if into.get(last)}
        kept |= pending
    return kept
