"""The menu as guests see it, with prices and availability."""

from dataclasses import dataclass
from typing import Final

import msgspec

from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.bars.business_days import BusinessDays
from bitebyte.domain.menu.branding import BarLook
from bitebyte.domain.menu.translations import TextTranslations
from bitebyte.read_models.search_index import fold_for_search
from bitebyte.service.bars.bars import Bars
from bitebyte.service.bars.business_days import minute_of_week
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.reads import At, ReadIntent
from bitebyte.service.menu.branding import BarLooks
from bitebyte.service.menu.listed_menu import digest_of, listed_menu
from bitebyte.service.menu.listing import MenuSection
from bitebyte.service.menu.menu_search import MenuSearch
from bitebyte.service.menu.prices import ActivePriceRules, Identify, in_force

FIRST_VIEW_DRINKS_MAX: Final = 100
"""More than a guest scrolls past in the second after which the site loads the rest."""
_LEFT_OUT_MIN: Final = 50
"""About 8 KB compressed, or 40 ms on a slow phone."""


class Menu(msgspec.Struct, frozen=True):
    """A bar's public menu. `etag` changes whenever anything in it does."""

    bar: Bar
    business_days: BusinessDays
    look: BarLook
    sections: tuple[MenuSection, ...]
    translations: TextTranslations
    etag: str
    prices: ActivePriceRules
    edition: str = ""
    """A version tag that ignores availability and personal prices."""
    is_partial: bool = False


@dataclass(frozen=True)
class Menus:
    _backend: Backend
    _bars: Bars
    _looks: BarLooks
    _search: MenuSearch

    async def menu(
        self,
        bar_ref: str,
        intent: ReadIntent,
        identify: Identify,
        *,
        search: str | None,
        section: str | None,
    ) -> At[Menu]:
        """Returns the menu, optionally filtered. Raises Denied `bar_not_found`."""
        found = await self._bars.find(bar_ref, intent)
        bar, index = found.value, found.index
        minute = minute_of_week(self._backend.now_ms(), bar.timezone)
        built = (await self._backend.views.read(bar.id, listed_menu, minute)).value
        sections, translations = built.sections, built.ready.translations
        if section is not None:
            wanted = fold_for_search(section)
            sections = tuple(s for s in sections if fold_for_search(s.name) == wanted)
        if search is not None:
            sections = _only(sections, await self._search.matching_ids(bar.id, search))
        days = await self._bars.business_days(bar.id)
        look = await self._looks.one(bar.id)
        digest = built.digest if sections is built.sections else digest_of(built.digest, sections)
        prices = await in_force(self._backend, bar.id, minute, identify)
        etag = _etag(bar, days, look, digest_of(digest, prices) if prices.rules else digest)
        edition = _etag(bar, days, look, digest_of(built.edition, prices.public)).strip('"')
        return At(Menu(bar, days, look, sections, translations, etag, prices, edition), index)


def first_view(menu: Menu) -> Menu:
    """Returns the start of a long menu of a home bar, whose guests see no sold-out drinks at first.
    Any other menu is returned whole, because a second request would cost more than it saves."""
    items = [item for section in menu.sections for item in section.products]
    tonight = [item.product.id for item in items if item.is_available or item.is_outside_hours]
    ids = frozenset(tonight[:FIRST_VIEW_DRINKS_MAX])
    if menu.bar.kind != "home" or not ids or len(items) - len(ids) < _LEFT_OUT_MIN:
        return menu
    etag = f'"{digest_of(menu.etag, "first").hex()}"'
    sections = _only(menu.sections, ids)
    return msgspec.structs.replace(menu, sections=sections, etag=etag, is_partial=True)


def _only(sections: tuple[MenuSection, ...], ids: frozenset[str]) -> tuple[MenuSection, ...]:
    """Filters the menu to these products, preserving its order."""
    left = (
        MenuSection(
            section.name,
            tuple(product for product in section.products if product.product.id in ids),
        )
        for section in sections
    )
    return tuple(section for section in left if section.products)


def _etag(bar: Bar, days: BusinessDays, look: BarLook, digest: bytes) -> str:
    """Returns a strong ETag over only the fields that guests see. The bar's row also holds the
    day's order count, which must not invalidate the menu."""
    seen = (bar.id, bar.slug, bar.name, bar.currency, bar.timezone, bar.menu_version, bar.version)
    return f'"{digest_of(seen, days, look, digest).hex()}"'
