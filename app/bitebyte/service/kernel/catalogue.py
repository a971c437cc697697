"""The views of a bar's drinks and ingredients on which the features' own views build."""

from collections.abc import Iterable

from msgspec.structs import replace

from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.inventory.batch_contents import contents_in
from bitebyte.domain.inventory.batch_recipe import BatchRecipes
from bitebyte.domain.inventory.contents import IngredientContents
from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.inventory.kinds import BarKinds
from bitebyte.domain.kernel.names import NameClaim, fold
from bitebyte.domain.kernel.view import find_or
from bitebyte.domain.menu.choices import BarChoices, ProductChoices, ingredients_of
from bitebyte.domain.menu.kind_lines import with_bottles
from bitebyte.domain.menu.product import Product, ProductStatus
from bitebyte.service.kernel.bar_state import BarState
from bitebyte.service.kernel.errors import Denied


def bar_settings(state: BarState) -> Bar:
    """Returns the bar without the counters that every order or edit advances."""
    if (bar := state.rows(Bar).get(state.bar_id)) is None:
        raise Denied("bar_not_found", "This bar does not exist.")
    return replace(bar, menu_version=0, menu_position_last=0, order_day="", order_number_last=0)


def bar_kinds(state: BarState) -> BarKinds:
    return find_or(state, BarKinds(state.bar_id))


def products_by_id(state: BarState) -> dict[str, Product]:
    """Returns all products. Lines that ask for a kind list its bottles."""
    return state.each(with_bottles, state.rows(Product), state.view(bar_kinds))


def all_products(state: BarState) -> tuple[Product, ...]:
    return in_menu_order(state.view(products_by_id).values())


def active_products(state: BarState) -> tuple[Product, ...]:
    return products_with(state, ProductStatus.ACTIVE)


def products_with(state: BarState, *statuses: ProductStatus) -> tuple[Product, ...]:
    return in_menu_order(x for x in state.view(products_by_id).values() if x.status in statuses)


def in_menu_order(products: Iterable[Product]) -> tuple[Product, ...]:
    """Orders sections by their lowest position, then products by position."""
    sections = dict[str, list[Product]]()
    for product in sorted(products, key=lambda x: (x.position, x.section, x.id)):
        sections.setdefault(product.section, []).append(product)
    return tuple(product for section in sections.values() for product in section)


def bar_choices(state: BarState) -> BarChoices:
    groups = {key: row.groups for key, row in state.rows(ProductChoices).items()}
    declared = state.rows(IngredientContents)
    if not state.rows(BatchRecipes):
        return BarChoices(groups, declared, declared)
    return BarChoices(groups, contents_in(state, state.bar_id, state.rows(Ingredient)), declared)


def all_ingredients(state: BarState) -> tuple[Ingredient, ...]:
    """Returns the ingredients by name, including removed ones."""
    return tuple(sorted(state.rows(Ingredient).values(), key=lambda row: (fold(row.name), row.id)))


def ingredient_names(state: BarState) -> dict[str, str]:
    return {key: row.name for key, row in state.rows(Ingredient).items()}


def stock_without_names(state: BarState) -> dict[str, Ingredient]:
    """Returns the ingredients by id, with only their available stock, for counting servings.
    Renaming one changes nothing, and nor does pouring what an order had reserved."""
    return state.each(_without_name, state.rows(Ingredient))


def _without_name(row: Ingredient) -> Ingredient:
    return replace(row, name="", version=0, on_hand=row.available, reserved=0)


def unused_removed_ids(state: BarState, *statuses: ProductStatus) -> frozenset[str]:
    """Returns the removed ingredients that no product with one of these statuses names."""
    if not (ids := state.view(removed_ids)) or not statuses:
        return ids
    products, choices = products_with(state, *statuses), state.view(bar_choices)
    return ids.difference(*(ingredients_of(x, choices.of(x.id)) for x in products))


def removed_ids(state: BarState) -> frozenset[str]:
    return frozenset(key for key, row in state.rows(Ingredient).items() if row.removed_at_ms)


def bar_aliases(state: BarState) -> dict[str, str]:
    """Returns the ingredient's id for each of the bar's aliases."""
    stock, claims = state.rows(Ingredient), state.rows(NameClaim)
    holders = ((name, stock.get(claims[name].holder_id)) for name in sorted(claims))
    return {name: row.id for name, row in holders if row and not row.removed_at_ms}
