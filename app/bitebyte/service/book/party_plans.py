"""Plans a party, and derives its shopping list from the plan and the stock."""

import asyncio
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Final

import msgspec

from bitebyte.classics.packs import Pack
from bitebyte.classics.shelf import is_counted
from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.book.party_plan import PartyPlan, PlanParty
from bitebyte.domain.inventory.fruit import PIECE
from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.inventory.kinds import BarKinds
from bitebyte.domain.inventory.ledger_versions import LedgerVersion
from bitebyte.domain.kernel.limits import RECIPE_LINES_MAX
from bitebyte.domain.menu.branding import BarLook
from bitebyte.domain.menu.choices import BarChoices
from bitebyte.domain.menu.product import Product, ProductStatus
from bitebyte.domain.orders.order import QUEUED_MS_MIN
from bitebyte.domain.orders.status import HOLDING, OrderStatus
from bitebyte.read_models.party_needs import (
    Need,
    as_usually_ordered,
    needs_of,
    servings_left,
    short_of,
    spread_evenly,
)
from bitebyte.service.bars.bars import Bars
from bitebyte.service.bars.business_days import business_day, day_begins_at_ms
from bitebyte.service.book.party_garnishes import UnstockedGarnish, garnish_needs
from bitebyte.service.inventory.ingredient_views import IngredientView, views_by_id, views_for
from bitebyte.service.inventory.shopping import Shop, ShopItem, lists_ice, sold_in
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.bar_state import BarState
from bitebyte.service.kernel.caller import Caller
from bitebyte.service.kernel.catalogue import active_products, bar_choices
from bitebyte.service.kernel.offload import computed
from bitebyte.service.kernel.reads import At, ReadIntent

_ORDERS_READ: Final = 200
"""More than wait at a party. The garnishes of further orders count once those are made."""

_UNMADE: Final = tuple(one.value for one in OrderStatus if one.phase in HOLDING)


_DRINKS_PER_ICE_KG: Final = 4
"""Enough to shake or stir each drink, and to fill its glass. A model-labelled estimate."""


class PartyOutlook(msgspec.Struct, frozen=True):
    """A party's plan and its shopping list. Each list of ingredients is sorted by name."""

    plan: PartyPlan
    drinks: tuple[tuple[Product, int], ...] = ()
    """The plan's drinks that are not hidden, in menu order, with their expected servings."""
    ordered: tuple[int, ...] = ()
    """The servings of each of `drinks` that were ordered at the party, and so need no shopping."""
    to_buy: tuple[tuple[ShopItem, str], ...] = ()
    """Each item has the idempotency key for its purchase, which is the same on every device."""
    to_make: tuple[tuple[Ingredient, int], ...] = ()
    """House-made ingredients, with their number of batches."""
    to_check: tuple[ShopItem, ...] = ()
    """Untracked ingredients that are in stock. Only the host knows whether there is enough."""
    ice_kg: int = 0
    garnishes: tuple[UnstockedGarnish, ...] = ()


@dataclass(frozen=True)
class PartyPlans:
    """All methods raise Denied `bar_not_found`."""

    _backend: Backend
    _bars: Bars

    async def change(
        self, caller: Caller, bar_ref: str, intent: ReadIntent, command: PlanParty
    ) -> At[PartyOutlook]:
        """For owners. Raises the refusals of `PlanParty` as Denied."""
        bar = (await self._bars.find_as_owner(caller, bar_ref, intent)).value
        done = await self._backend.propose(caller, msgspec.structs.replace(command, bar_id=bar.id))
        return await self.outlook(caller, bar.id, ReadIntent(min_index=done.index))

    async def outlook(self, caller: Caller, bar_ref: str, intent: ReadIntent) -> At[PartyOutlook]:
        """For all staff."""
        found = await self._bars.find_as_staff(caller, bar_ref, intent)
        bar = found.value
        plan = await self._backend.row_or(PartyPlan(bar.id))
        if not plan.product_ids:
            return At(PartyOutlook(plan), found.index)
        index = await self._backend.settle_flushed(intent)
        # The ledgers are read before the stock. If a purchase arrives in between, its item keeps
        # the key that the purchase has used, and cannot be bought twice.
        keys = await self._purchase_keys(bar.id)
        unmade = await self._backend.queries.orders_of_bar(bar.id, _UNMADE, _ORDERS_READ)
        products, choices, views = (await self._backend.views.read(bar.id, _menu_rows)).value
        planned = [
            as_usually_ordered(one, choices.of(one.id))
            for one in products
            if one.id in plan.product_ids
        ]
        servings = spread_evenly(plan.guest_count * plan.drinks_per_guest, len(planned))
        drinks = tuple(zip(planned, servings, strict=True))
        ordered = await self._ordered(bar, plan, planned)
        to_come = tuple(zip(planned, servings_left(servings, ordered), strict=True))
        stock = {view.ingredient.id: view.ingredient for view in views}
        recipes = {view.ingredient.id: view.house_made.recipe for view in views if view.house_made}
        language = (await self._backend.row_or(BarLook(bar.id))).language
        kinds = await self._backend.row_or(BarKinds(bar.id))
        shop = await asyncio.to_thread(
            Shop, bar, kinds, [(x, ()) for x in planned], views, language, _sold_singly
        )
        garnishes = await asyncio.to_thread(garnish_needs, to_come, shop)
        needs = await computed(
            lambda: needs_of(
                to_come, stock, recipes, unmade.items, garnishes.needed_base, shop.as_fruit
            ),
            lines=len(drinks) * RECIPE_LINES_MAX,
        )
        to_buy, to_check = await asyncio.to_thread(_items, shop, needs)
        drink_count = sum(count for _, count in to_come)
        outlook = PartyOutlook(
            plan,
            drinks,
            ordered,
            to_buy=tuple((item, keys[x]) for item in to_buy if (x := item.ingredient.id) in keys),
            to_make=tuple(
                (ingredient, needs[key].batches)
                for key, ingredient in stock.items()
                if key in needs and needs[key].batches
            ),
            to_check=tuple(to_check),
            garnishes=garnishes.unstocked,
            ice_kg=0
            if lists_ice(stock[key] for key in needs)
            else -(-drink_count // _DRINKS_PER_ICE_KG),
        )
        return At(outlook, index)

    async def _ordered(
        self, bar: Bar, plan: PartyPlan, products: Sequence[Product]
    ) -> tuple[int, ...]:
        """Returns the servings of each product that were ordered at this party.

        Only the current business day counts, so neither a drink in the week before the party nor
        the previous party shortens the list. A party may run a little past the end of its day.
        """
        days = (await self._bars.business_days_of((bar.id,)))[bar.id]
        day = business_day(self._backend.now_ms() - QUEUED_MS_MIN, bar.timezone, days)
        from_ms = max(plan.list_started_at_ms, day_begins_at_ms(day, bar.timezone, days))
        number = plan.list_started_at_order if from_ms == plan.list_started_at_ms else 0
        _, rows = await self._backend.queries.reports.drinks_ordered(bar.id, from_ms, number)
        counts = {row.product_id: row.drinks for row in rows}
        return tuple(counts.get(one.id, 0) for one in products)

    async def _purchase_keys(self, bar_id: str) -> dict[str, str]:
        """Returns an idempotency key by ingredient id, which lasts until its stock changes."""
        views = (await self._backend.views.read(bar_id, views_by_id)).value
        rows = (await self._backend.rows(list(map(LedgerVersion.at, views)))).values()
        ledgers = {x.ingredient_id: x.version for x in rows if isinstance(x, LedgerVersion)}
        return {
            key: f"party-{key}-{view.ingredient.version}-{ledgers.get(key, 0)}"
            for key, view in views.items()
        }


def _items(shop: Shop, needs: Mapping[str, Need]) -> tuple[list[ShopItem], list[ShopItem]]:
    """Returns what to buy, and what the host has to check."""
    to_buy, to_check = list[ShopItem](), list[ShopItem]()
    for key, group in shop.grouped(x for x, need in needs.items() if not need.batches).items():
        row, cut_ids = shop.views[key].ingredient, shop.cut_ids.intersection(group)
        needed = {x: shop.converted(needs[x].needed_base, x, key) for x in group}
        # Cutting deducts no fruit, so the fruit's own stock has to cover the garnishes too.
        short_base = short_of(row, sum(needed[x] for x in group if x == key or x in cut_ids))
        others = (x for x in group if x != key and x not in cut_ids)
        short_base += sum(shop.converted(needs[x].short_base, x, key) for x in others)
        if any(shop.views[x].ingredient.is_out for x in cut_ids):
            short_base = max(short_base, sum(needed[x] for x in cut_ids))
        if short_base:
            to_buy.append(shop.purchase(key, short_base, group))
        elif cut_ids:
            to_check.append(shop.purchase(key, sum(needed.values())))
        elif untracked := [x for x in group if not is_counted(shop.views[x].ingredient)]:
            to_check.append(shop.item(untracked[0], needs[untracked[0]].needed_base))
    return to_buy, to_check


def _sold_singly(bar: Bar, view: IngredientView) -> Pack | None:
    """A party buys single bottles and pieces, even if the bar usually buys by the case."""
    return sold_in(bar, view) or (Pack("", PIECE) if view.ingredient.base_unit == "mpc" else None)


def _menu_rows(
    state: BarState,
) -> tuple[tuple[Product, ...], BarChoices, tuple[IngredientView, ...]]:
    products = state.view(active_products)
    return products, state.view(bar_choices), views_for(state, ProductStatus.ACTIVE)
