"""The views of a bar's menu as guests see it, and the digests that name its versions."""

from collections.abc import Mapping
from hashlib import blake2b
from typing import NamedTuple

import msgspec

from bitebyte.domain.book.party_plan import PartyPlan
from bitebyte.domain.kernel.optional_fields import trimmed
from bitebyte.domain.kernel.view import find_or
from bitebyte.domain.menu.branding import BarLook
from bitebyte.domain.menu.choices import ingredients_of
from bitebyte.domain.menu.kind_lines import has_kinds
from bitebyte.domain.menu.product import Product
from bitebyte.domain.menu.translations import MenuTranslations
from bitebyte.read_models.drink_labels import Label
from bitebyte.service.kernel.bar_state import BarState
from bitebyte.service.kernel.catalogue import (
    active_products,
    bar_choices,
    bar_kinds,
    ingredient_names,
    stock_without_names,
)
from bitebyte.service.menu.listing import MenuSection, build_sections
from bitebyte.service.menu.ready_menu import Choosable, ReadyMenu, prepare_menu
from bitebyte.service.menu.text_readers import active_mentions, text_readers


class ListedMenu(msgspec.Struct, frozen=True):
    """A menu's sections, for the current stock and one minute of the week."""

    ready: ReadyMenu
    sections: tuple[MenuSection, ...]
    digest: bytes
    edition: bytes
    """The digest of everything but availability. It changes when another bottle takes over."""


def ready_menu(state: BarState) -> ReadyMenu:
    plan, readers = find_or(state, PartyPlan(state.bar_id)), state.view(text_readers)
    return prepare_menu(
        tuple(filter(plan.is_on_menu, state.view(active_products))),
        state.view(ingredient_names),
        find_or(state, MenuTranslations(state.bar_id)).items,
        state.view(bar_choices),
        find_or(state, BarLook(state.bar_id)).language,
        readers.read_garnish,
        state.view(bar_kinds),
        state.view(active_mentions),
        state.each,
    )


def listed_menu(state: BarState, minute: int) -> ListedMenu:
    ready, edition = state.view(ready_menu), state.view(_ready_digest)
    stock, names = state.view(stock_without_names), state.view(ingredient_names)
    sections = build_sections(ready, stock, names, minute, state.each)
    listed = [one for section in sections for one in section.products]
    shown = [
        (one.servings_left, one.is_available, one.offered, one.needs_choice)
        + (("outside_hours",) if one.is_outside_hours else ())
        for one in listed
    ]
    if bottles := [one.ingredient_names for one in listed if has_kinds(one.product.recipe)]:
        edition = digest_of(edition, bottles)
    return ListedMenu(ready, sections, digest_of(edition, shown), edition)


class _Encoded(NamedTuple):
    """One drink's part of the menu's digest."""

    product: msgspec.Raw
    choosable: msgspec.Raw
    label: msgspec.Raw
    ingredient_ids: tuple[str, ...]


def _ready_digest(state: BarState) -> bytes:
    """Members of different releases must name the same edition while guests see the same menu."""
    ready, names = state.view(ready_menu), state.view(ingredient_names)
    products = {product.id: product for product in ready.products}
    drinks = state.each(_encoded, products, ready.choosable, ready.labels)
    shown = {
        "products": [drink.product for drink in drinks.values()],
        "ingredient_names": ready.ingredient_names,
        "translations": trimmed(ready.translations),
        "choosable": {key: drinks[key].choosable for key in ready.choosable},
        "labels": {key: drink.label for key, drink in drinks.items()},
    }
    used_ids = set[str]().union(*(drink.ingredient_ids for drink in drinks.values()))
    moved = {"moved": trimmed(ready.moved)} if ready.moved else {}
    return digest_of(shown | moved, sorted((key, names[key]) for key in used_ids & names.keys()))


def _encoded(product: Product, choosable: Choosable, labels: Mapping[str, Label]) -> _Encoded:
    def raw(value: object) -> msgspec.Raw:
        return msgspec.Raw(msgspec.msgpack.encode(trimmed(value)))

    own = choosable.get(product.id)
    ids = tuple(ingredients_of(*(own or (product, ()))))
    return _Encoded(raw(product), raw(own), raw(labels[product.id]), ids)


def digest_of(*parts: object) -> bytes:
    """Returns a hash that is the same on every node."""
    return blake2b(msgspec.msgpack.encode(parts), digest_size=16).digest()
