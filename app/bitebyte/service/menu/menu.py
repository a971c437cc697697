"""The menu as guests see it: what there is, for how much, and whether it can be had."""

import asyncio
from collections import OrderedDict
from collections.abc import Mapping
from functools import partial
from hashlib import blake2b
from typing import Final

import msgspec

from bitebyte.domain.goods.ingredient import Ingredient
from bitebyte.domain.menu.bar_look import BarLook
from bitebyte.domain.menu.product import Product
from bitebyte.domain.menu.product_details import ANY_MINUTE
from bitebyte.domain.menu.search import fold_for_search
from bitebyte.domain.menu.translations import TextTranslations
from bitebyte.domain.menu.variant_facts import UNDECLARED, Label
from bitebyte.domain.people.bar import Bar
from bitebyte.domain.people.business_days import BusinessDays
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.reading import At, Consistency, ReadIntent
from bitebyte.service.menu.bar_looks import BarLooks
from bitebyte.service.menu.listing import Choosable, MenuProduct, list_product
from bitebyte.service.menu.menu_search import MenuSearch
from bitebyte.service.menu.prices import Identify, InForce, in_force
from bitebyte.service.people.bars import Bars
from bitebyte.service.people.business_days import minute_of_week

MENUS_CACHED_MAX: Final = 64
"""Menus kept ready. One of 100 products takes about 100 KiB."""


class MenuSection(msgspec.Struct, frozen=True):
    """A section in the order of the menu."""

    name: str
    products: tuple[MenuProduct, ...]


class Menu(msgspec.Struct, frozen=True):
    """What can be ordered. `etag` changes when anything in it does."""

    bar: Bar
    business_days: BusinessDays
    look: BarLook
    sections: tuple[MenuSection, ...]
    translations: TextTranslations
    etag: str
    prices: InForce


class _Built(msgspec.Struct, frozen=True):
    """What is kept ready of a menu."""

    sections: tuple[MenuSection, ...]
    translations: TextTranslations
    digest: bytes
    """Of the two."""


class Menus:
    """Builds menus, and keeps those of the current state ready."""

    def __init__(self, backend: Backend, bars: Bars, looks: BarLooks, search: MenuSearch) -> None:
        self._backend = backend
        self._bars = bars
        self._looks = looks
        self._search = search
        self._built: OrderedDict[str, tuple[tuple[int, int], asyncio.Task[_Built]]] = OrderedDict()

    async def menu(
        self,
        bar_ref: str,
        intent: ReadIntent,
        identify: Identify,
        *,
        search: str | None,
        section: str | None,
    ) -> At[Menu]:
        """The menu, or what a search leaves of it. Raises Denied `bar_not_found`."""
        found = await self._bars.find(bar_ref, intent)
        bar = found.value
        if intent.consistency is Consistency.LINEARIZABLE:
            # The majority was asked for the bar: the database need only come as far.
            intent = ReadIntent(Consistency.STALE, found.index)
        index = await self._backend.settle_flushed(intent)
        minute = minute_of_week(self._backend.now_ms(), bar.timezone)
        built = await asyncio.shield(self._building(bar.id, index, minute))
        sections = built.sections
        if section is not None:
            wanted = fold_for_search(section)
            sections = tuple(s for s in sections if fold_for_search(s.name) == wanted)
        if search is not None:
            sections = _only(sections, await self._search.matching_ids(bar.id, search))
        days = await self._bars.business_days(bar.id)
        look = await self._looks.one(bar.id)
        digest = (
            built.digest if sections is built.sections else _digest(sections, built.translations)
        )
        prices = await in_force(self._backend, bar.id, minute, identify)
        etag = _etag(bar, days, look, _digest(digest, prices) if prices.rules else digest)
        return At(Menu(bar, days, look, sections, built.translations, etag, prices), index)

    def _building(self, bar_id: str, index: int, minute: int) -> asyncio.Task[_Built]:
        """Shared by all who ask: after a change, every phone at the bar does so at once.

        The database may move on between `index` and the queries, never back, so what is kept for
        `index` is at least as new."""
        found = self._built.get(bar_id)
        if found is None or found[0] != (index, minute) or _has_failed(found[1]):
            found = ((index, minute), asyncio.create_task(self._build(bar_id, minute)))
            self._built[bar_id] = found
        self._built.move_to_end(bar_id)
        while len(self._built) > MENUS_CACHED_MAX:
            self._built.popitem(last=False)
        return found[1]

    async def _build(self, bar_id: str, minute: int) -> _Built:
        ingredients = await self._backend.queries.ingredients_all(bar_id)
        ready = await self._search.ready(bar_id, ingredients)
        build = partial(
            build_sections, ready.products, ingredients, minute, ready.choosable, ready.labels
        )
        # Finding out what can be chosen is a search, and orders must not wait for it.
        sections = await asyncio.to_thread(build) if ready.choosable else build()
        return _Built(sections, ready.translations, _digest(sections, ready.translations))


def _has_failed(task: asyncio.Task[_Built]) -> bool:
    return task.done() and (task.cancelled() or task.exception() is not None)


def build_sections(
    products: tuple[Product, ...],
    ingredients: tuple[Ingredient, ...],
    minute: int = ANY_MINUTE,
    choosable: Choosable | None = None,
    labels: Mapping[str, Label] | None = None,
) -> tuple[MenuSection, ...]:
    """The menu of these products, which are in its order already, in that minute of the week."""
    by_id = {ingredient.id: ingredient for ingredient in ingredients}
    grouped: dict[str, list[MenuProduct]] = {}
    for product in products:
        label = (labels or {}).get(product.id, UNDECLARED)
        listed = list_product(product, choosable or {}, by_id, minute, label)
        grouped.setdefault(product.section, []).append(listed)
    return tuple(MenuSection(name, tuple(items)) for name, items in grouped.items())


def _only(sections: tuple[MenuSection, ...], ids: frozenset[str]) -> tuple[MenuSection, ...]:
    """Of the menu only these products, in its order."""
    left = (
        MenuSection(
            section.name,
            tuple(product for product in section.products if product.product.id in ids),
        )
        for section in sections
    )
    return tuple(section for section in left if section.products)


def _digest(*parts: object) -> bytes:
    return blake2b(msgspec.msgpack.encode(parts), digest_size=16).digest()


def _etag(bar: Bar, days: BusinessDays, look: BarLook, digest: bytes) -> str:
    """A strong tag over what a guest sees, and over nothing else: the count of the day's orders,
    which is in the row of the bar, changes no menu."""
    seen = (bar.id, bar.slug, bar.name, bar.currency, bar.timezone, bar.menu_version, bar.version)
    return f'"{_digest(seen, days, look, digest).hex()}"'
