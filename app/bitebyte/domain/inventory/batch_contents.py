"""Derives the allergens and alcohol of house-made ingredients from their components.

They are derived on read, so a corrected declaration reaches every drink at once. No command depends
on this code, so changing it does not affect log replay.
"""

from collections.abc import Collection, Mapping

import msgspec

from bitebyte.domain.inventory.batch_recipe import BatchRecipes, components_first, ids_within
from bitebyte.domain.inventory.batch_strength import BatchStrengths, Strength
from bitebyte.domain.inventory.contents import IngredientContents
from bitebyte.domain.kernel.view import View, find, find_or


class BatchContents(msgspec.Struct, frozen=True, gc=False):
    """Derived `IngredientContents`, plus what is certain even if a component is undeclared."""

    abv_permille: int | None
    allergens: tuple[str, ...] | None
    known_allergens: tuple[str, ...]
    has_alcohol: bool
    abv_is_estimate: bool = False


AnyContents = IngredientContents | BatchContents

Contents = Mapping[str, AnyContents]
"""Maps ingredient ids to their contents."""


def known_allergens(contents: AnyContents | None) -> tuple[str, ...]:
    """Returns the allergens that the ingredient is known to contain. It may contain others."""
    if isinstance(contents, BatchContents):
        return contents.known_allergens
    return () if contents is None else contents.allergens or ()


def has_alcohol(contents: AnyContents | None) -> bool:
    """Checks whether the ingredient is known to contain alcohol, even if its ABV is unknown."""
    if isinstance(contents, BatchContents):
        return contents.has_alcohol
    return contents is not None and bool(contents.abv_permille)


def contents_in(view: View, bar_id: str, ingredient_ids: Collection[str]) -> dict[str, AnyContents]:
    """Returns the contents of these ingredients and their components, omitting unknown ones. Reads
    the bar's recipes, and the ingredient and declaration for every id in `ids_within`."""
    recipes = find_or(view, BatchRecipes(bar_id)).by_id()
    declared = {
        one: said
        for one in ids_within(recipes, ingredient_ids)
        if (said := find(view, IngredientContents, one)) is not None
    }
    contents = dict[str, AnyContents](declared)
    strengths = BatchStrengths(view, recipes)
    for made_id in components_first(recipes, ingredient_ids):
        recipe = recipes[made_id]
        fresh = [contents.get(line.ingredient_id) for line in recipe.lines]
        parts = [*fresh, *map(declared.get, recipe.bought_ids)]
        contents[made_id] = _combined(parts, declared.get(made_id), strengths.of(made_id))
    return contents


def _combined(
    parts: list[AnyContents | None], own: IngredientContents | None, strength: Strength
) -> BatchContents:
    """Merges the components' contents. The batch's own declaration can only add allergens."""
    known = tuple(sorted({name for one in (own, *parts) for name in known_allergens(one)}))
    is_complete = all(one is not None and one.allergens is not None for one in parts)
    is_alcoholic = strength.permille > 0 or any(map(has_alcohol, (own, *parts)))
    is_known = strength.is_known and (strength.permille > 0 or not is_alcoholic)
    return BatchContents(
        strength.permille if is_known else None,
        known if is_complete else None,
        known,
        is_alcoholic,
        is_known and strength.is_estimate,
    )
