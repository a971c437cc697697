"""Moves batch recipes, and gives a merged ingredient the stricter of two declarations."""

from collections.abc import Iterable
from typing import Any, Final

from msgspec.structs import replace

from bitebyte.domain.inventory.batch_recipe import (
    BATCH_DEPTH_MAX,
    BatchLine,
    BatchRecipe,
    BatchRecipes,
    EarlierRecipe,
    Recipes,
    components_first,
    depth_of,
    ids_within,
)
from bitebyte.domain.inventory.batch_recipe_commands import change_recipes
from bitebyte.domain.inventory.batch_returns import restore_earlier_batches
from bitebyte.domain.inventory.contents import IngredientContents
from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.kernel.changeset import Changeset, refuse
from bitebyte.domain.kernel.results import Applied
from bitebyte.domain.kernel.roster import has_level
from bitebyte.domain.kernel.view import View, find_or
from bitebyte.domain.menu.choice_commands import put_contents_of
from bitebyte.domain.orders.merging.pair import Pair
from bitebyte.domain.orders.order import Order
from bitebyte.domain.orders.order_stock import consumed_by

_RETURNABLE_BATCHES_LEVEL: Final = 13


def keep_returnable_batches(
    changes: Changeset, source: Ingredient, orders: Iterable[Order], at_ms: int
) -> Applied[Any] | None:
    """Adds the batches that these orders have used to the source's label. The orders will name the
    target, so a later recall or undo could not find those batches."""
    placed_ms = [one.placed_at_ms for one in orders if source.id in consumed_by(one)]
    if not placed_ms or not has_level(changes, _RETURNABLE_BATCHES_LEVEL):
        return None
    return restore_earlier_batches(
        changes, source.bar_id, (source.id,), left_at_ms=min(placed_ms), at_ms=at_ms
    )


def merge_labels(changes: Changeset, pair: Pair, at_ms: int) -> Applied[Any] | None:
    """Stores the batch recipes and declarations after the merge, or returns a refusal."""
    source, target = pair.source, pair.target
    recipes = find_or(changes, BatchRecipes(source.bar_id)).by_id()
    for made, part in ((source, target), (target, source)):
        within = (recipes[one] for one in components_first(recipes, (made.id,)))
        if any(line.ingredient_id == part.id for one in within for line in one.lines):
            detail = f"{made.name} is made from {part.name}. Change its batch recipe first."
            return refuse("batch_cycle", detail)
    moved = _moved_recipes(pair, recipes)
    if depth_of(moved) > BATCH_DEPTH_MAX:
        detail = f"House-made ingredients can be nested {BATCH_DEPTH_MAX} levels deep."
        return refuse("batch_limit_reached", detail)
    return _merge_declarations(changes, pair, recipes) or change_recipes(
        changes, source.bar_id, moved, at_ms
    )


def remove_labels(changes: Changeset, removed: Ingredient, at_ms: int) -> Applied[Any] | None:
    """Drops the batch recipe of a removed ingredient. Stock that contains it keeps its label."""
    recipes = find_or(changes, BatchRecipes(removed.bar_id)).by_id()
    if removed.id in recipes:
        put_contents_of(changes, IngredientContents(removed.id, removed.bar_id))
    return change_recipes(changes, removed.bar_id, _without(recipes, removed.id), at_ms)


def _without(recipes: Recipes, made_id: str) -> dict[str, BatchRecipe]:
    """Returns the other recipes. Stock that may contain a batch of this one records its recipe."""
    if made_id not in recipes:
        return dict(recipes)
    earlier = EarlierRecipe(recipes[made_id].makes, recipes[made_id].lines)
    return {
        one: its.with_stock(*its.stocked_ids, earlier)
        if made_id in ids_within(recipes, (one,))
        else its
        for one, its in recipes.items()
        if one != made_id
    }


def _moved_recipes(pair: Pair, before: Recipes) -> dict[str, BatchRecipe]:
    """The target keeps its recipe or takes the source's, and its stock contains that of both."""
    source_id, target_id = pair.source.id, pair.target.id
    theirs, own = before.get(source_id), before.get(target_id)
    if theirs and own:
        recipes = _without(before, source_id)
        earlier = EarlierRecipe(theirs.makes, theirs.lines)
        recipes[target_id] = own.with_stock(*own.stocked_ids, *theirs.stocked_ids, earlier)
    else:
        recipes = {pair.moved(one): its for one, its in before.items()}
        if only := theirs or own:
            # The other one was bought, which the ingredient's own id stands for.
            recipes[target_id] = only.with_stock(*only.stocked_ids, target_id)
    return {one: _moved_recipe(pair, its) for one, its in recipes.items()}


def _moved_recipe(pair: Pair, recipe: BatchRecipe) -> BatchRecipe:
    def moved(*lines: BatchLine) -> tuple[BatchLine, ...]:
        by_id = dict[str, BatchLine]()
        for line in lines:
            one = pair.moved(line.ingredient_id)
            if one in by_id:
                by_id[one] = pair.restated(by_id[one], line.quantity_base)
            elif one == line.ingredient_id:
                by_id[one] = line
            else:
                by_id[one] = pair.restated(
                    BatchLine(one, line.quantity_base, line.amount, line.unit)
                )
        return tuple(by_id.values())

    return BatchRecipe(moved(recipe.makes)[0], moved(*recipe.lines)).with_stock(
        *map(pair.moved, recipe.bought_ids),
        *(EarlierRecipe(moved(one.makes)[0], moved(*one.lines)) for one in recipe.earlier),
    )


def _merge_declarations(changes: Changeset, pair: Pair, recipes: Recipes) -> Applied[Any] | None:
    """Undeclared is stricter than "none", and any alcohol is stricter than an unknown strength."""
    source, target = pair.source, pair.target
    theirs, own = _declared(changes, source), _declared(changes, target)
    if source.is_assumed or pair.link:
        theirs = _completed(theirs, own)
    if target.is_assumed or (pair.link and pair.link.is_duplicate):
        own = _completed(own, theirs)
    said = [(source, theirs), (target, own)]
    # The declaration of a house-made ingredient only adds to its components', so it may be missing.
    bought = [x for x in said if x[0].id not in recipes or x[0].id in recipes[x[0].id].bought_ids]
    lists = [its.allergens for _, its in said if its.allergens is not None]
    allergens = tuple(sorted({name for one in lists for name in one})) if lists else None
    for one, its in bought:
        if its.allergens is None:
            if allergens:
                # A declaration is complete or missing, so either result would hide a warning.
                return refuse(
                    "merge_conflict",
                    f"Declare the allergens of {one.name} first: the other ingredient contains"
                    f" {', '.join(allergens)}.",
                )
            allergens = None
    abv = max((its.abv_permille for _, its in said if its.abv_permille is not None), default=None)
    if not abv and any(its.abv_permille is None for _, its in bought):
        abv = None
    is_estimate = bool(abv) and all(its.own_abv_permille != abv for _, its in said)
    kind = theirs.counts_as if own.counts_as is None else own.counts_as
    put_contents_of(
        changes, IngredientContents(target.id, target.bar_id, abv, allergens, kind, is_estimate)
    )
    # An open order with an older recipe still gets its label from the source.
    if source.id in recipes or target.id in recipes:
        abv = allergens = None
    put_contents_of(
        changes, IngredientContents(source.id, source.bar_id, abv, allergens, None, is_estimate)
    )
    return None


def _completed(label: IngredientContents, other: IngredientContents) -> IngredientContents:
    """Fills the gaps in the label of a mere name or a duplicate, which adds no other product.
    An estimate is a gap too, if the other has a strength of its own."""
    has_gap = label.abv_permille is None or (label.abv_is_estimate and other.own_abv_permille)
    strength = other if has_gap else label
    return replace(
        label,
        abv_permille=strength.abv_permille,
        abv_is_estimate=strength.abv_is_estimate,
        allergens=other.allergens if label.allergens is None else label.allergens,
    )


def _declared(view: View, ingredient: Ingredient) -> IngredientContents:
    return find_or(view, IngredientContents(ingredient.id, ingredient.bar_id))
