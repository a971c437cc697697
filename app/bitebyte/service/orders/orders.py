"""Reads placed orders and changes their status."""

from collections.abc import Awaitable, Callable, Iterable, Mapping
from dataclasses import dataclass
from functools import partial
from typing import Final, Literal

import msgspec

from bitebyte.domain.accounts.account import Account
from bitebyte.domain.menu.variants import Recipe
from bitebyte.domain.orders.expired_restore import RestoreOrder
from bitebyte.domain.orders.made_earlier import MarkOrderMade
from bitebyte.domain.orders.order import Order
from bitebyte.domain.orders.recalls import RecallOrder
from bitebyte.domain.orders.status import OPEN, RECALLS, StockEffect, recall_effect, statuses_in
from bitebyte.domain.orders.transitions import TransitionOrder
from bitebyte.read_models.drink_labels import Label
from bitebyte.repository.reads.order_filter import ALL_ORDERS, OrderFilter
from bitebyte.repository.types import Page
from bitebyte.service.bars.bars import Bars
from bitebyte.service.bars.former_staff import check_may_move
from bitebyte.service.inventory.kept_ids import unlisted_names
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.caller import Caller
from bitebyte.service.kernel.errors import Busy, Denied
from bitebyte.service.kernel.reads import At, Consistency, ReadIntent
from bitebyte.service.orders.left_over import (
    day_of_last_change_ends_ms,
    left_over_ids,
    predates_queue,
    read_queue_start_ms,
)
from bitebyte.service.orders.order_labels import former_recipes, labels_of_orders
from bitebyte.service.orders.order_meter import OrderMeter
from bitebyte.service.orders.tab_labels import tab_labels

TRANSITION_ATTEMPTS_MAX: Final = 5
"""Attempts at a change without an expected version, which can conflict with concurrent ones."""

type StatusChange = TransitionOrder | RecallOrder | RestoreOrder | MarkOrderMade
OpenKind = Literal["queued", "left_over"]


class SeenOrder(msgspec.Struct, frozen=True):
    """An order as shown to the caller. Only staff get the customer's name and the tab's label."""

    order: Order
    is_staff: bool
    customer_name: str = ""
    labels: tuple[Label, ...] = ()
    """One label per order line."""
    is_left_over: bool = False
    tab_label: str = ""
    unlisted_names: Mapping[str, str] = {}
    """Names by id for recipe ingredients that have left the stock list."""
    former_recipes: Mapping[tuple[str, int], Recipe] = {}
    """The recipes that were edited after the sale, by product id and version."""


@dataclass(frozen=True)
class Ordering:
    _backend: Backend
    _bars: Bars
    _meter: OrderMeter

    async def one(self, caller: Caller, order_id: str, intent: ReadIntent) -> At[SeenOrder]:
        """Returns an order to its customer or its bar's staff. Raises Denied `order_not_found`."""
        index = await self._backend.settle(intent)
        order = await self._backend.row(Order, (order_id,), intent)
        if order is None:
            raise order_not_found()
        is_own = order.customer_id == caller.account_id
        if not is_own and not await self._bars.is_staff(caller, order.bar_id, intent):
            raise order_not_found()
        return At(await self._seen_by(caller, order), index)

    def is_current(self, order: Order) -> bool:
        """Returns whether this exact object is still the node's in-memory row."""
        return self._backend.node.row_in_memory(order.key) is order

    async def named(self, orders: Iterable[Order]) -> tuple[SeenOrder, ...]:
        """Adds labels and customer names for staff. A deleted account has an empty name."""
        orders = tuple(orders)
        names = await self.customer_names(orders)
        labels = await labels_of_orders(self._backend, orders)
        left_over = await self.left_over_ids(orders)
        tabs = await self.tab_labels(orders)
        terms = (line.terms for order in orders for line in order.lines)
        recipes = [sold.recipe or () for sold in terms if not isinstance(sold, int)]
        former = await former_recipes(self._backend, orders)
        ids = {part.ingredient_id for recipe in (*recipes, *former.values()) for part in recipe}
        unlisted = await unlisted_names(self._backend, ids)
        return tuple(
            SeenOrder(
                order,
                is_staff=True,
                customer_name=names.get(order.customer_id, ""),
                labels=its,
                is_left_over=order.id in left_over,
                tab_label=tabs.get(order.id, ""),
                unlisted_names=unlisted,
                former_recipes={} if order.was_made else former,
            )
            for order, its in zip(orders, labels, strict=True)
        )

    async def left_over_ids(self, orders: Iterable[Order]) -> set[str]:
        """Returns the ids of the orders that are left over from an earlier business day."""
        return await left_over_ids(self._backend, orders)

    async def tab_labels(self, orders: Iterable[Order]) -> dict[str, str]:
        """Returns the current labels of the orders' tabs, by order id."""
        return await tab_labels(self._backend, orders)

    async def customer_names(self, orders: Iterable[Order]) -> dict[str, str]:
        """Returns the current names by customer id, except those of deleted accounts."""
        customer_ids = {order.customer_id for order in orders}
        rows = await self._backend.rows([Account.at(one) for one in customer_ids])
        return {row.id: row.display_name for row in rows.values() if isinstance(row, Account)}

    async def _seen_by(self, caller: Caller, order: Order) -> SeenOrder:
        """The caller must be the order's customer or staff."""
        if order.customer_id != caller.account_id:
            return (await self.named((order,)))[0]
        (labels,) = await labels_of_orders(self._backend, (order,))
        is_left_over = bool(await self.left_over_ids((order,)))
        return SeenOrder(order, is_staff=False, labels=labels, is_left_over=is_left_over)

    async def history(
        self,
        caller: Caller,
        intent: ReadIntent,
        *,
        limit: int,
        cursor: str | None,
        wanted: OrderFilter = ALL_ORDERS,
    ) -> At[Page[Order]]:
        """Lists the caller's own orders, newest first. Raises InvalidCursor."""
        index = await self._backend.settle_flushed(intent)
        queries = self._backend.queries
        return At(await queries.orders_of_customer(caller.account_id, limit, cursor, wanted), index)

    async def queue(
        self,
        caller: Caller,
        bar_ref: str,
        intent: ReadIntent,
        *,
        statuses: tuple[str, ...],
        limit: int,
        cursor: str | None,
        oldest_first: bool,
        only_open: OpenKind | None = None,
        wanted: OrderFilter = ALL_ORDERS,
    ) -> At[Page[SeenOrder]]:
        """Lists a bar's orders for its staff. Empty `statuses` selects all. Raises Denied
        `bar_not_found`, or InvalidCursor."""
        bar = await self._bars.find_as_staff(caller, bar_ref, intent)
        index = await self._backend.settle_flushed(intent)
        read_page = await self.pages_of(
            bar.value.id, wanted, statuses, oldest_first=oldest_first, only_open=only_open
        )
        page = await read_page(limit, cursor)
        return At(Page(await self.named(page.items), page.next_cursor), index)

    async def pages_of(
        self,
        bar_id: str,
        wanted: OrderFilter,
        statuses: tuple[str, ...],
        *,
        oldest_first: bool,
        only_open: OpenKind | None,
    ) -> Callable[[int, str | None], Awaitable[Page[Order]]]:
        """Returns a function from a limit and a cursor to a page. It checks no permission."""
        placed = dict[str, int]()
        if only_open is not None:
            statuses = tuple(one for one in statuses_in(OPEN) if not statuses or one in statuses)
            start_ms = await read_queue_start_ms(self._backend, bar_id)
            placed["from_ms" if only_open == "queued" else "before_ms"] = start_ms

        async def read_page(limit: int, cursor: str | None) -> Page[Order]:
            if only_open is not None and not statuses:
                return Page((), None)
            return await self._backend.queries.orders_of_bar(
                bar_id, statuses, limit, cursor, oldest_first=oldest_first, wanted=wanted, **placed
            )

        return read_page

    async def move(
        self,
        caller: Caller,
        order_id: str,
        expected_version: int | None,
        command: Callable[..., StatusChange],
    ) -> At[SeenOrder]:
        """Changes an order's status with the `command` for its id and version. If
        `expected_version` is None, any version is accepted. Raises the command's refusals."""
        command = partial(command, order_id=order_id)
        if expected_version is not None:
            return await self._move(caller, command(expected_version=expected_version))
        for _ in range(TRANSITION_ATTEMPTS_MAX):
            seen = await self.one(caller, order_id, ReadIntent())
            try:
                return await self._move(caller, command(expected_version=seen.value.order.version))
            except Denied as denied:
                if denied.code != "stale_version":
                    raise
            await self._backend.catch_up()
        raise Busy("The order is being updated. Try again in a second.")

    async def _move(self, caller: Caller, command: StatusChange) -> At[SeenOrder]:
        backend, order_id = self._backend, command.order_id
        if isinstance(command, TransitionOrder):
            await check_may_move(backend, order_id, caller.account_id)
        elif isinstance(command, RecallOrder):
            await self._refuse_if_corrected(caller, order_id)
        elif isinstance(command, MarkOrderMade):
            unmade = await backend.row(Order, (order_id,), ReadIntent(Consistency.LINEARIZABLE))
            ends_ms = unmade and await day_of_last_change_ends_ms(backend, unmade)
            command = msgspec.structs.replace(command, day_ends_at_ms=ends_ms)
        moved = await backend.propose(caller, command)
        order = moved.value
        if isinstance(command, RecallOrder):
            self._meter.note_recalled(order)
        elif isinstance(command, RestoreOrder):
            self._meter.note_restored(order)
        else:
            self._meter.note_moved(order, was_left_over=await predates_queue(backend, order))
        # The domain accepted the command, so the caller is either the customer or staff.
        return At(await self._seen_by(caller, order), moved.index)

    async def _refuse_if_corrected(self, caller: Caller, order_id: str) -> None:
        """Refuses to recall an order of an earlier release if a count from below `SHORTFALL_LEVEL`
        followed it. The state machine does not know that count, and would sell its stock twice."""
        intent = ReadIntent(Consistency.LINEARIZABLE)
        order = (await self.one(caller, order_id, intent)).value.order
        if order.status not in RECALLS or recall_effect(order.status) is not StockEffect.CONSUME:
            return
        if order.pours or not await self._bars.is_staff(caller, order.bar_id, intent):
            return
        await self._backend.settle_flushed(intent)
        queries, made_at_ms = self._backend.queries, order.reached_at_ms(order.status) or 0
        names = (await queries.counted_before_upgrade(order, made_at_ms)).values()
        if names:
            raise Denied(
                "stock_corrected",
                f"Counted since the order was {order.status}: {', '.join(names)}. The order can "
                "no longer be recalled.",
            )


def order_not_found() -> Denied:
    """Returns the error for an order that does not exist or is hidden from the caller."""
    return Denied("order_not_found", "This order does not exist.")
