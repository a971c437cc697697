"""Reads everything that is stored about one order, for its bar's staff."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Final

from bitebyte.domain.accounts.account import Account
from bitebyte.domain.billing.tab import TAB_PAYMENTS_MAX, Tab
from bitebyte.domain.billing.till import Receipt
from bitebyte.domain.menu.product import Product
from bitebyte.domain.menu.variants import Recipe
from bitebyte.domain.orders.order import Order
from bitebyte.read_models.drink_labels import possible_ids
from bitebyte.read_models.order_needs import Ingredients, Need, needs_of
from bitebyte.read_models.order_payment import OrderPayment, order_payment
from bitebyte.read_models.order_timeline import Moment, timeline_of
from bitebyte.service.bars.bars import Bars
from bitebyte.service.billing.tabs import Tabs
from bitebyte.service.inventory.kept_ids import ingredients_with_kept
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.caller import Caller
from bitebyte.service.kernel.reads import At, ReadIntent
from bitebyte.service.orders.orders import Ordering, SeenOrder, order_not_found

STORY_ROWS_MAX: Final = 2000
"""The most ledger entries, and the most alerts, in a story. A usual order has a dozen."""


@dataclass(frozen=True)
class OrderStory:
    seen: SeenOrder
    recipes: Sequence[Recipe | None]
    """Each line's recipe as sold, or None if it is not stored."""
    needs: Sequence[Sequence[Need]]
    timeline: Sequence[Moment]
    is_truncated: bool
    tabs: Sequence[Tab]
    payment: OrderPayment | None
    ingredients: Ingredients
    names: Mapping[str, str]
    """People's current names by account id. A deleted account's is empty."""


@dataclass(frozen=True)
class OrderStories:
    _backend: Backend
    _bars: Bars
    _ordering: Ordering
    _tabs: Tabs

    async def story(
        self, caller: Caller, bar_ref: str, intent: ReadIntent, order_id: str
    ) -> At[OrderStory]:
        """Raises Denied `bar_not_found` or `order_not_found`."""
        backend = self._backend
        bar = await self._bars.find_as_staff(caller, bar_ref, intent)
        order = await backend.row(Order, (order_id,), intent)
        if order is None or order.bar_id != bar.value.id:
            raise order_not_found()
        # Flush after reading the order, so that the ledger has the entries of all its steps.
        await backend.settle_flushed(ReadIntent())
        movements = await backend.queries.stories.movements(order, STORY_ROWS_MAX)
        alerts = await backend.queries.stories.alerts(order, STORY_ROWS_MAX)
        tabs = await self._tabs.of_order(order.id)
        keys = [Receipt.at(payment.receipt_id) for tab in tabs for payment in tab.payments]
        rows = (await backend.rows(keys[:TAB_PAYMENTS_MAX])).values()
        receipts = [row for row in rows if isinstance(row, Receipt)]
        timeline = timeline_of(order, movements, alerts, tabs, receipts)

        recipes = await self._recipes_as_sold(order)
        ids = {*order.ingredient_ids, *(row.ingredient_id for row in (*movements, *alerts))}
        ids.update(*(possible_ids(recipe or ()) for recipe in recipes))
        ingredients = await ingredients_with_kept(backend, ids)
        (seen,) = await self._ordering.named((order,))
        story = OrderStory(
            seen=seen,
            recipes=recipes,
            needs=[needs_of(order, at, sold or (), ingredients) for at, sold in enumerate(recipes)],
            timeline=timeline,
            is_truncated=STORY_ROWS_MAX in {len(movements), len(alerts)}
            or len(keys) > TAB_PAYMENTS_MAX,
            tabs=tabs,
            payment=order_payment(order, tabs) if tabs else None,
            ingredients=ingredients,
            names=await self._names(timeline),
        )
        return At(story, bar.index)

    async def _recipes_as_sold(self, order: Order) -> list[Recipe | None]:
        keys = {Product.at(line.product_id) for line in order.lines}
        rows = (await self._backend.rows(keys)).values()
        recipes = {(x.id, x.recipe_version): x.recipe for x in rows if isinstance(x, Product)}
        for revision in await self._backend.queries.stories.revisions(order):
            recipes[revision.product_id, revision.recipe_version] = revision.recipe
        return [
            recipes.get((line.product_id, line.recipe_version))
            if isinstance(line.terms, int) or line.terms.recipe is None
            else line.terms.recipe
            for line in order.lines
        ]

    async def _names(self, timeline: Sequence[Moment]) -> dict[str, str]:
        keys = {Account.at(actor_id) for moment in timeline for actor_id in moment.actor_ids}
        rows = (await self._backend.rows(keys)).values()
        return {row.id: row.display_name for row in rows if isinstance(row, Account)}
