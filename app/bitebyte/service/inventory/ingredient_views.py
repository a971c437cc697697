"""Joins ingredients with their details, barcodes, contents, costs and batch recipes."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator
from typing import Final

import msgspec

from bitebyte.classics.packs import Pack
from bitebyte.classics.typed_name import TypedName, typed_name
from bitebyte.domain.inventory.barcodes import IngredientBarcodes
from bitebyte.domain.inventory.batch_contents import AnyContents, contents_in
from bitebyte.domain.inventory.batch_recipe import BatchRecipe, BatchRecipes, Recipes, fresh_sources
from bitebyte.domain.inventory.contents import IngredientContents
from bitebyte.domain.inventory.costs import UnitCost, costs_in
from bitebyte.domain.inventory.ingredient import Ingredient, Tracking
from bitebyte.domain.inventory.ingredient_details import IngredientDetails, IngredientUnits
from bitebyte.domain.inventory.kind_links import with_stored_links
from bitebyte.domain.inventory.kinds import BarKinds, KindBottles, KindLink
from bitebyte.domain.kernel.entity import Entity
from bitebyte.domain.kernel.results import FieldError
from bitebyte.domain.kernel.units import UNITS
from bitebyte.domain.kernel.view import View, find, find_or, require
from bitebyte.domain.menu.product import ProductStatus
from bitebyte.files.menus.counted_amounts import as_eggs_or_fruit
from bitebyte.measures.parser import Reading
from bitebyte.service.inventory.ingredient_facts import FOR_CONTENTS, FOR_COSTS, rows_within
from bitebyte.service.inventory.stock_defaults import own_pack
from bitebyte.service.inventory.usual_conversions import conversions_of
from bitebyte.service.kernel.bar_state import BarState
from bitebyte.service.kernel.catalogue import all_ingredients, bar_kinds, unused_removed_ids
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.kernel.reads import At, Reader

_KINDS: Final = (*FOR_CONTENTS, *FOR_COSTS, IngredientBarcodes)


_AFTER_ALL_MS: Final = 2**62
"""Makes new bottles sort after the stored ones."""


class HouseMade(msgspec.Struct, frozen=True, gc=False):
    """A house-made ingredient's recipe, and the ingredient on each of its lines."""

    recipe: BatchRecipe
    components: tuple[Ingredient, ...]
    declared: IngredientContents | None
    earlier_ids: tuple[str, ...]
    """Ingredients that the stock on hand may contain, but a fresh batch would not."""


class IngredientView(msgspec.Struct, frozen=True, gc=False):
    """An ingredient with its related rows. `details` is None if none were ever entered. The
    contents and cost of a house-made ingredient are derived from its components."""

    ingredient: Ingredient
    details: IngredientDetails | None
    barcodes: tuple[str, ...] = ()
    contents: AnyContents | None = None
    cost: UnitCost | None = None
    house_made: HouseMade | None = None
    kind: KindBottles | None = None
    bar_kinds: BarKinds | None = None
    """The row that `kind` is from, which all of a bar's views share."""
    is_older: bool = False
    """Whether an earlier release read its name. What today's adds waits for the host's review."""

    @property
    def name(self) -> TypedName:
        return typed_name(self.ingredient.name)

    @property
    def links(self) -> tuple[KindLink, ...]:
        """The bar's links from this bottle and from its stored kind, including removed ones."""
        if self.bar_kinds is None or self.kind is None:
            return ()
        sources = {(self.kind.name, ""), ("", self.ingredient.id)}
        links = self.bar_kinds.links or ()
        return tuple(link for link in links if (link.source_kind, link.bottle_id) in sources)

    @property
    def units(self) -> IngredientUnits:
        conversions = conversions_of(self.ingredient, self.details)
        return IngredientUnits(self.ingredient.base_unit, conversions)

    @property
    def own_pack(self) -> Pack | None:
        return self.details and own_pack(self.details)

    @property
    def abv_permille(self) -> int | None:
        """The declared or derived ABV, never the one that its name suggests."""
        return self.contents and self.contents.abv_permille

    @property
    def allergens(self) -> tuple[str, ...] | None:
        """None until they are declared."""
        return self.contents and self.contents.allergens

    @property
    def is_assumed(self) -> bool:
        return bool(self.ingredient.is_assumed)

    @property
    def is_kept(self) -> bool:
        return self.kind is not None and self.ingredient.id in self.kind.kept_ids

    @property
    def is_replaced(self) -> bool:
        return self.kind is not None and self.ingredient.id in self.kind.replaced_ids


async def kept_ingredients(
    reader: Reader, ingredient_ids: Collection[str]
) -> dict[str, IngredientView]:
    """Returns the ingredients by id, omitting any that this node does not have."""
    found = await reader.rows({Ingredient.at(one) for one in ingredient_ids})
    ingredients = [row for row in found.values() if isinstance(row, Ingredient)]
    return {one.ingredient.id: one for one in await with_details(reader, ingredients)}


async def with_details(
    reader: Reader, ingredients: Collection[Ingredient]
) -> tuple[IngredientView, ...]:
    """Loads the related rows of each ingredient, preserving the order."""
    by_bar = defaultdict[str, list[Ingredient]](list)
    for ingredient in ingredients:
        by_bar[ingredient.bar_id].append(ingredient)
    views = dict[str, IngredientView]()
    for bar_id, of_bar in by_bar.items():
        rows = await rows_within(reader, bar_id, [one.id for one in of_bar], _KINDS)
        views |= _views_of(rows, with_stored_links(await reader.row_or(BarKinds(bar_id))), of_bar)
    return tuple(views[one.id] for one in ingredients)


def views_by_id(state: BarState) -> dict[str, IngredientView]:
    """Returns all of the bar's ingredients, including removed ones."""
    stored = with_stored_links(state.view(bar_kinds))
    return _views_of(state, stored, state.rows(Ingredient).values())


def ingredient_views(state: BarState) -> tuple[IngredientView, ...]:
    return views_for(state)


def views_for(state: BarState, *statuses: ProductStatus) -> tuple[IngredientView, ...]:
    """Returns the ingredients by name, with the removed ones that such products name."""
    views, unused_ids = state.view(views_by_id), unused_removed_ids(state, *statuses)
    return tuple(views[row.id] for row in state.view(all_ingredients) if row.id not in unused_ids)


def ingredients_without_stock(state: BarState) -> tuple[Ingredient, ...]:
    """Like `all_ingredients`, but with only names and merges, so that no order changes it."""
    rows = {row.id: row for row in state.view(all_ingredients)}
    return tuple(state.each(_without_stock, rows).values())


def _without_stock(row: Ingredient) -> Ingredient:
    blank = unsaved_ingredient(row.id, row.bar_id, row.name, row.unit)
    return msgspec.structs.replace(
        blank, removed_at_ms=row.removed_at_ms, merged_into_id=row.merged_into_id
    )


def _views_of(
    rows: View, stored: BarKinds, ingredients: Collection[Ingredient]
) -> dict[str, IngredientView]:
    bar_id, ids, kinds = stored.bar_id, [one.id for one in ingredients], stored.by_bottle()
    contents, costs = contents_in(rows, bar_id, ids), costs_in(rows, bar_id, ids)
    recipes = find_or(rows, BatchRecipes(bar_id)).by_id()
    return {
        one.id: IngredientView(
            one,
            find(rows, IngredientDetails, one.id),
            find_or(rows, IngredientBarcodes(one.id)).barcodes,
            contents.get(one.id),
            costs.get(one.id),
            _house_made(rows, recipes, recipes[one.id]) if one.id in recipes else None,
            kinds.get(one.id),
            stored,
            stored.predates_links(one.created_at_ms),
        )
        for one in ingredients
    }


async def view_after(reader: Reader, done: At[Ingredient]) -> At[IngredientView]:
    """Loads the related rows of a write's result, and keeps its log index."""
    (view,) = await with_details(reader, (done.value,))
    return At(view, done.index)


def rows_of(views: Iterable[IngredientView]) -> Iterator[Entity]:
    """Yields the rows from which the state machine links these bottles. An older ingredient is
    about to be marked with the guess that its view has."""
    for view in views:
        yield msgspec.structs.replace(view.ingredient, is_assumed=view.is_assumed)
        if view.details is not None:
            yield view.details


def named_at(pointer: str, view: IngredientView | None, bar_id: str) -> IngredientView:
    """Returns the ingredient of a request line if the bar has it, or raises Denied."""
    if view is None or view.ingredient.bar_id != bar_id or view.ingredient.removed_at_ms:
        raise Denied(
            "ingredient_not_found",
            "This ingredient does not exist in this bar.",
            errors=(FieldError(f"{pointer}/ingredient_id", "is unknown"),),
        )
    return view


def _house_made(rows: View, recipes: Recipes, recipe: BatchRecipe) -> HouseMade:
    fresh = fresh_sources(recipes, recipe)
    return HouseMade(
        recipe,
        tuple(require(rows, Ingredient, line.ingredient_id) for line in recipe.lines),
        find(rows, IngredientContents, recipe.makes.ingredient_id),
        tuple(one for one in recipe.bought_ids if one not in fresh),
    )


def is_measured_in(view: IngredientView, base_unit: str) -> bool:
    """Returns whether an amount in this base unit converts to the ingredient's stock unit."""
    conversions = view.units.conversions
    return view.ingredient.base_unit == base_unit or any(
        size.unit in UNITS and UNITS[size.unit].base_unit == base_unit for size in conversions
    )


def counted_from(view: IngredientView, reading: Reading, name: str = "") -> Reading | None:
    """Converts a count of eggs or fruit, if the ingredient is stocked as their volume. `name` is
    what the recipe calls it: a wedge comes from a `lemon`, but not from `lemon juice`."""
    conversions = () if view.details is None else view.details.conversions
    units = IngredientUnits(view.ingredient.base_unit, conversions)
    return as_eggs_or_fruit(reading, name or view.ingredient.name, units)


def unsaved_ingredient(
    ingredient_id: str, bar_id: str, name: str, unit: str, number: int = 0
) -> Ingredient:
    """Returns the row that a command will create. `number` is its place among the new ones."""
    return Ingredient(
        id=ingredient_id,
        bar_id=bar_id,
        name=name,
        unit=unit,
        base_unit=UNITS[unit].base_unit,
        tracking=Tracking.AMPLE.value,
        on_hand=0,
        reserved=0,
        threshold_base=None,
        threshold_amount=None,
        threshold_unit=None,
        is_out=False,
        open_alert_id=None,
        created_at_ms=_AFTER_ALL_MS + number,
        is_assumed=False,
    )
