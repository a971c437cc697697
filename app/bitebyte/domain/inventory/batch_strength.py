"""Derives a house-made ingredient's ABV, which is that of the strongest batch that may be in stock.
No command depends on this code, so changing it does not affect log replay."""

from collections.abc import Callable, Collection
from typing import Final, NamedTuple

from bitebyte.domain.inventory.batch_recipe import BatchRecipe, EarlierRecipe, Recipes
from bitebyte.domain.inventory.contents import IngredientContents
from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.kernel.units import divide_half_up
from bitebyte.domain.kernel.view import View, find


class Strength(NamedTuple):
    """Alcohol by volume. If `is_known` is false, `permille` is only a lower bound."""

    permille: int
    is_known: bool
    is_estimate: bool = False


_UNKNOWN: Final = Strength(0, is_known=False)
_ALCOHOL_FREE: Final = Strength(0, is_known=True)


class BatchStrengths:
    """Calculates and caches strengths from one state of a bar's recipes and declarations."""

    def __init__(self, view: View, recipes: Recipes) -> None:
        self._view = view
        self._recipes = recipes
        self._strengths = dict[str, Strength]()
        self._sources = dict[str, set[str]]()

    def of(self, ingredient_id: str) -> Strength:
        """Returns the highest strength that may be poured, from current stock or the next batch."""
        if ingredient_id not in self._strengths:
            recipe = self._recipes.get(ingredient_id)
            self._strengths[ingredient_id] = (
                self._declared(ingredient_id) if recipe is None else self._of_house_made(recipe)
            )
        return self._strengths[ingredient_id]

    def _of_house_made(self, recipe: BatchRecipe) -> Strength:
        made_id = recipe.makes.ingredient_id
        batches = [self._of_batch(recipe, self.of)]
        fresh = set[str]().union(
            *(self._sources.get(line.ingredient_id, (line.ingredient_id,)) for line in recipe.lines)
        )
        stocked_ids = set(recipe.bought_ids)
        self._sources[made_id] = fresh | stocked_ids
        if recipe.earlier or not stocked_ids <= fresh:
            batches.append(self._of_stock(recipe))
        return self._with_declaration(made_id, _strongest(batches))

    def _of_stock(self, holder: BatchRecipe) -> Strength:
        """Returns the stock's strength, using the strongest recipe that each component has had."""
        found, stocked_ids = dict[str, Strength](), set(holder.bought_ids)
        strength = self._within(holder.makes.ingredient_id, holder.earlier, stocked_ids, found)
        suspects = {one for one in stocked_ids if self._declared(one) != _ALCOHOL_FREE}
        if not suspects and not strength.permille:
            return _ALCOHOL_FREE
        # Edits below command level 9 kept the ingredients of earlier batches, but not the amounts.
        return strength._replace(is_known=strength.is_known and suspects <= found.keys())

    def _within(
        self,
        one: str,
        earlier: Collection[EarlierRecipe],
        stocked_ids: Collection[str],
        found: dict[str, Strength],
    ) -> Strength:
        if one not in found:
            found[one] = _UNKNOWN  # Recipes from different times can form a cycle.
            current = [self._recipes[one]] if one in self._recipes else []
            batches = [
                self._of_batch(recipe, lambda part: self._within(part, earlier, stocked_ids, found))
                for recipe in (*current, *earlier)
                if recipe.makes.ingredient_id == one
            ]
            if one in stocked_ids or not batches:
                batches.append(self._declared(one))
            found[one] = self._with_declaration(one, _strongest(batches))
        return found[one]

    def _of_batch(
        self, recipe: BatchRecipe | EarlierRecipe, strength_of: Callable[[str], Strength]
    ) -> Strength:
        """Returns a batch's strength. It is known only if every component's strength is known and
        all alcohol is measured by volume."""
        alcohol = volume = 0
        is_known, has_alcohol, is_estimate = bool(recipe.lines), False, False
        for line in recipe.lines:
            part, is_liquid = strength_of(line.ingredient_id), self._is_liquid(line.ingredient_id)
            is_known = is_known and part.is_known and (is_liquid or not part.permille)
            has_alcohol = has_alcohol or part.permille > 0
            is_estimate = is_estimate or part.is_estimate
            if is_liquid:
                alcohol += line.quantity_base * part.permille
                volume += line.quantity_base
        if not has_alcohol:
            return Strength(0, is_known)
        if not self._is_liquid(recipe.makes.ingredient_id):
            return Strength(1, is_known=False)
        # Sugar can raise the yield above the liquid volume, but straining does not raise the ABV.
        permille = divide_half_up(alcohol, max(volume, recipe.makes.quantity_base))
        return Strength(max(permille, 1), is_known, is_estimate)

    def _with_declaration(self, made_id: str, derived: Strength) -> Strength:
        """Returns the declared strength, unless the components show that it is too low."""
        own = self._declared(made_id)
        return own if own.is_known and own.permille >= derived.permille else derived

    def _declared(self, ingredient_id: str) -> Strength:
        said = find(self._view, IngredientContents, ingredient_id)
        if said is None or said.abv_permille is None:
            return _UNKNOWN
        return Strength(said.abv_permille, is_known=True, is_estimate=said.abv_is_estimate)

    def _is_liquid(self, ingredient_id: str) -> bool:
        ingredient = find(self._view, Ingredient, ingredient_id)
        return ingredient is not None and ingredient.base_unit == "ul"


def _strongest(batches: Collection[Strength]) -> Strength:
    return Strength(
        max(one.permille for one in batches),
        all(one.is_known for one in batches),
        any(one.is_estimate for one in batches),
    )
