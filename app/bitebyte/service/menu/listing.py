"""Builds the products' entries for the menu and for search results."""

import asyncio
from collections.abc import Callable, Iterable, Mapping
from typing import Final

import msgspec

from bitebyte.classics.generic_names import GenericName
from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.menu.choices import Groups, ingredients_in
from bitebyte.domain.menu.kind_lines import as_poured
from bitebyte.domain.menu.product import Product
from bitebyte.domain.menu.product_details import ANY_MINUTE, is_served_at
from bitebyte.domain.menu.variants import Place, defaults_of
from bitebyte.read_models.drink_labels import UNDECLARED, Label
from bitebyte.read_models.ingredient_names import names_for_guests
from bitebyte.read_models.option_availability import OptionSearch, search_lines_max
from bitebyte.read_models.servings import orderable_servings
from bitebyte.service.kernel.bar_state import Each, each_afresh
from bitebyte.service.menu.ready_menu import Choosable, ReadyMenu

SEARCH_LINES_ON_LOOP_MAX: Final = 2_000
"""A search over this many recipe lines takes a few milliseconds. Most take far less than their
bound, and less than handing them to a thread."""


class MenuProduct(msgspec.Struct, frozen=True, gc=False):
    """A product with its default choices. `servings_left` is None if its stock is untracked or
    depends on what is chosen."""

    product: Product
    ingredient_names: tuple[str, ...]
    servings_left: int | None
    is_available: bool
    groups: Groups = ()
    offered: tuple[Place, ...] = ()
    needs_choice: bool = False
    """True if the product cannot be ordered with its defaults alone."""
    choice_texts: tuple[str, ...] = ()
    """The names of the groups, options and ingredients that a guest may see while choosing."""
    label: Label = UNDECLARED
    generic_names: tuple[GenericName, ...] = ()
    is_outside_hours: bool = False
    """True if the serving hours are the only reason why the product is unavailable."""


class MenuSection(msgspec.Struct, frozen=True):
    name: str
    products: tuple[MenuProduct, ...]


def build_sections(
    menu: ReadyMenu,
    stock: Mapping[str, Ingredient],
    names: Mapping[str, str],
    minute: int = ANY_MINUTE,
    each: Each = each_afresh,
) -> tuple[MenuSection, ...]:
    """Lists the menu for that minute of the week. `stock` and `names` are by ingredient id."""
    products = {product.id: product for product in menu.products}
    minutes = {key: minute for key, product in products.items() if product.details.hours}
    stocked = each(_stocked, products, menu.choosable, stock, minutes)
    grouped: dict[str, list[MenuProduct]] = {}
    for listed in each(_listed, stocked, names, menu.labels, menu.generic_names).values():
        grouped.setdefault(menu.heading_of(listed.product), []).append(listed)
    return tuple(MenuSection(name, tuple(items)) for name, items in grouped.items())


async def searched[T](work: Callable[[], T], drinks: Iterable[tuple[Product, Groups]]) -> T:
    """Runs `work`, which searches the options of `drinks`, in a thread if it could delay orders."""
    lines = 0
    for product, groups in drinks:
        lines += search_lines_max(product, groups)
        if lines > SEARCH_LINES_ON_LOOP_MAX:
            return await asyncio.to_thread(work)
    return work()


def _stocked(
    product: Product,
    choosable: Choosable,
    stock: Mapping[str, Ingredient],
    minutes: Mapping[str, int],
) -> tuple[MenuProduct, tuple[str, ...]]:
    """Returns the entry without its texts, and the ids of the bottles that are poured next.

    A product is available if any variant can be made. `minutes` has the minute of the week for
    only the products with serving hours, so that the others do not depend on the time."""
    entry = with_availability(product, choosable, stock)
    if entry.is_available and not is_served_at(
        product.details, minutes.get(product.id, ANY_MINUTE)
    ):
        entry = msgspec.structs.replace(entry, is_available=False, is_outside_hours=True)
    return entry, tuple(line.ingredient_id for line in as_poured(product, stock.get).recipe)


def _listed(
    stocked: tuple[MenuProduct, tuple[str, ...]],
    names: Mapping[str, str],
    labels: Mapping[str, Label],
    generic_names: Mapping[str, tuple[GenericName, ...]],
) -> MenuProduct:
    entry, poured_ids = stocked
    product, groups = entry.product, entry.groups
    return msgspec.structs.replace(
        entry,
        ingredient_names=names_for_guests(product, (names[x] for x in poured_ids if x in names)),
        choice_texts=(
            *(one.name for group in groups for one in (group, *group.options)),
            *(names[one] for one in ingredients_in(groups) if one in names),
        ),
        label=labels.get(product.id, UNDECLARED),
        generic_names=generic_names.get(product.id, ()),
    )


def with_availability(
    product: Product, choosable: Choosable, stock: Mapping[str, Ingredient]
) -> MenuProduct:
    """Returns the product's entry with only the fields that depend on stock levels."""
    servings = orderable_servings(product, stock)
    if product.id not in choosable:
        is_available = servings.is_makeable and not product.is_eighty_sixed
        return MenuProduct(product, (), servings.left, is_available)
    base, groups = choosable[product.id]
    offer = OptionSearch(base, groups, stock)
    if (offered := offer.options()) is None:
        return MenuProduct(product, (), servings_left=0, is_available=False, groups=groups)
    needs_choice = not offer.is_orderable(defaults_of(groups))
    return MenuProduct(
        product,
        (),
        servings_left=None if needs_choice else servings.left,
        is_available=not product.is_eighty_sixed,
        groups=groups,
        offered=tuple(sorted(offered)),
        needs_choice=needs_choice,
    )
