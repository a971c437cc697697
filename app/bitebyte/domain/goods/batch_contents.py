"""The allergens and alcohol of house-made ingredients, derived from what goes into them.

They are derived when read, so a corrected declaration reaches every drink at once. No command
depends on this, so it may change.
"""

from collections.abc import Collection, Mapping

import msgspec

from bitebyte.domain.goods.batch_recipe import (
    BatchRecipe,
    BatchRecipes,
    components_first,
    ids_within,
)
from bitebyte.domain.goods.contents import IngredientContents
from bitebyte.domain.goods.ingredient import Ingredient
from bitebyte.domain.kernel.view import View, find, find_or
from bitebyte.domain.measures.units import divide_half_up


class BatchContents(msgspec.Struct, frozen=True, gc=False):
    """As `IngredientContents`, and what is certain even while something in it is undeclared."""

    abv_permille: int | None
    allergens: tuple[str, ...] | None
    known_allergens: tuple[str, ...]
    has_alcohol: bool


AnyContents = IngredientContents | BatchContents

Contents = Mapping[str, AnyContents]
"""By the id of the ingredient."""


def known_allergens(contents: AnyContents | None) -> tuple[str, ...]:
    """Those that it is declared to have. It may have others."""
    if isinstance(contents, BatchContents):
        return contents.known_allergens
    return () if contents is None else contents.allergens or ()


def has_alcohol(contents: AnyContents | None) -> bool:
    """Whether it is declared to have some, even if the strength is unknown."""
    if isinstance(contents, BatchContents):
        return contents.has_alcohol
    return contents is not None and bool(contents.abv_permille)


def contents_in(view: View, bar_id: str, ingredient_ids: Collection[str]) -> dict[str, AnyContents]:
    """Of these ingredients and their components; without those of which nothing is known.

    Reads the bar's recipes, and the ingredient and declaration of all `ids_within` them.
    """
    recipes = find_or(view, BatchRecipes(bar_id)).by_id()
    declared = {
        one: said
        for one in ids_within(recipes, ingredient_ids)
        if (said := find(view, IngredientContents, one)) is not None
    }
    contents = dict[str, AnyContents](declared)
    for made_id in components_first(recipes, ingredient_ids):
        recipe = recipes[made_id]
        fresh = [contents.get(line.ingredient_id) for line in recipe.lines]
        parts = [*fresh, *map(declared.get, recipe.stocked_ids)]
        contents[made_id] = _combined(parts, declared.get(made_id), _strength(view, recipe, fresh))
    return contents


def _combined(
    parts: list[AnyContents | None], own: IngredientContents | None, strength: int | None
) -> BatchContents:
    """The ingredient's own declaration can only add: it never vouches for a component's allergens,
    and never lowers the strength."""
    known = tuple(sorted({name for one in (own, *parts) for name in known_allergens(one)}))
    is_complete = all(one is not None and one.allergens is not None for one in parts)
    is_alcoholic = any(map(has_alcohol, (own, *parts)))
    if strength == 0 and any(one is None or one.abv_permille != 0 for one in parts):
        strength = None
    if own is not None and own.abv_permille is not None:
        strength = max(own.abv_permille, strength or 0)
    if strength == 0 and is_alcoholic:
        strength = None
    return BatchContents(strength, known if is_complete else None, known, is_alcoholic)


def _strength(view: View, recipe: BatchRecipe, fresh: list[AnyContents | None]) -> int | None:
    """Of a batch by this recipe; None unless all alcohol in it is declared, and by volume."""

    def is_liquid(ingredient_id: str) -> bool:
        ingredient = find(view, Ingredient, ingredient_id)
        return ingredient is not None and ingredient.base_unit == "ul"

    alcohol = volume = 0
    for line, contents in zip(recipe.lines, fresh, strict=True):
        if contents is None or contents.abv_permille is None:
            return None
        if is_liquid(line.ingredient_id):
            alcohol += line.quantity_base * contents.abv_permille
            volume += line.quantity_base
        elif contents.abv_permille:
            return None
    if not alcohol:
        return 0
    if not is_liquid(recipe.makes.ingredient_id):
        return None
    # Sugar adds volume, but what stays in the filter does not make the rest stronger.
    return max(divide_half_up(alcohol, max(volume, recipe.makes.quantity_base)), 1)
