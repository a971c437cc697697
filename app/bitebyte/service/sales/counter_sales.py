"""Rings up, quotes and undoes sales at the register."""

from dataclasses import dataclass

import msgspec
from msgspec.structs import replace

from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.billing.tab import OrderTabs, Tab
from bitebyte.domain.billing.till import Receipt
from bitebyte.domain.billing.till_requests import TillRequest
from bitebyte.domain.commands import HANDLERS
from bitebyte.domain.kernel.idempotency import IdempotencyRecord, kept_row, live_record
from bitebyte.domain.kernel.limits import RECIPE_LINES_MAX
from bitebyte.domain.kernel.results import Refused
from bitebyte.domain.kernel.view import Rows
from bitebyte.domain.legacy.pour_times import first_poured_at_ms
from bitebyte.domain.orders.order import Order
from bitebyte.domain.orders.order_stock import consumed_by
from bitebyte.domain.sales.counter_sales import RingUp, SaleQuote, quote_sale
from bitebyte.domain.sales.sale_reversal import UndoSale, preview_refunds
from bitebyte.domain.sales.till_retries import copy_key
from bitebyte.service.bars.bars import Bars
from bitebyte.service.bars.business_days import day_and_minute, minute_of_week
from bitebyte.service.billing.tabs import BarRequestContext, Seen, Tabs
from bitebyte.service.inventory.kept_ids import kept_ids
from bitebyte.service.kernel.backend import Backend, Done
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.kernel.offload import computed
from bitebyte.service.kernel.reads import At, Consistency, ReadIntent
from bitebyte.service.kernel.tab_reads import load_tab
from bitebyte.service.orders.order_meter import OrderMeter


class Sold(msgspec.Struct, frozen=True):
    """A sale's order and tab, and the receipt of its payment or refund."""

    order: Order
    tab: Seen[Tab] | None
    receipt: Seen[Receipt] | None


@dataclass(frozen=True)
class Sales:
    """Open to staff. Methods raise the refusals of `RingUp` or `UndoSale` as Denied."""

    _backend: Backend
    _bars: Bars
    _tabs: Tabs
    _meter: OrderMeter

    async def ring_up(self, asking: BarRequestContext, command: RingUp, key: str) -> At[Sold]:
        """Records a sale once per idempotency key, whichever staff member retries it."""
        bar = (await self._bars.find_as_staff(asking.caller, asking.bar_ref, asking.intent)).value
        done = await self._propose(asking, bar, command, key)
        paid_at_ms = done.value.placed_at_ms if command.tender else None
        return await self._sold(asking, done, key, paid_at_ms)

    async def undo(self, asking: BarRequestContext, command: UndoSale, key: str) -> At[Sold]:
        """Undoes a sale once per idempotency key. Only owners may do this."""
        bar = (await self._bars.find_as_staff(asking.caller, asking.bar_ref, asking.intent)).value
        counted_ids = await self._counted_since(command.order_id)
        done = await self._tabs.propose(asking.caller, bar, command, key, counted_ids=counted_ids)
        return await self._sold(asking, done, key, done.value.updated_at_ms)

    async def quote(self, asking: BarRequestContext, command: RingUp) -> At[SaleQuote]:
        """Prices a sale without reserving any stock."""
        found = await self._bars.find_as_staff(asking.caller, asking.bar_ref, asking.intent)
        bar, at_ms = found.value, self._backend.now_ms()
        day, minute = day_and_minute(at_ms, bar.timezone, await self._bars.business_days(bar.id))
        complete = replace(
            command,
            id=self._backend.ids.new_id(at_ms),
            at_ms=at_ms,
            actor_id=asking.caller.account_id,
            request=TillRequest(bar.id, day),
            minute_of_week=minute,
        )
        state = await self._rows_for(complete)
        lines = len(command.lines) * RECIPE_LINES_MAX
        quote = await computed(lambda: quote_sale(state, complete), lines=lines)
        if isinstance(quote, Refused):
            raise Denied.from_refused(quote, found.index)
        return At(quote, found.index)

    async def refunds_of_undoing(
        self, asking: BarRequestContext, order_id: str, *, in_cash: bool
    ) -> At[list[Receipt]]:
        """Returns the refunds that undoing the sale would issue now. Only owners may ask."""
        found = await self._bars.find_as_staff(asking.caller, asking.bar_ref, asking.intent)
        bar, at_ms = found.value, self._backend.now_ms()
        day, _ = day_and_minute(at_ms, bar.timezone, await self._bars.business_days(bar.id))
        command = UndoSale(
            id=self._backend.ids.new_id(at_ms),
            at_ms=at_ms,
            actor_id=asking.caller.account_id,
            request=TillRequest(bar.id, day),
            order_id=order_id,
            reason="Preview",
            in_cash=in_cash,
        )
        state = await self._rows_for(command)
        lines = sum(len(row.lines) for row in state.rows.values() if isinstance(row, Tab))
        refunds = await computed(lambda: preview_refunds(state, command), lines=lines)
        if isinstance(refunds, Refused):
            raise Denied.from_refused(refunds, found.index)
        return At(refunds, found.index)

    async def _rows_for(self, command: RingUp | UndoSale) -> Rows:
        state = Rows()
        for keys in HANDLERS[type(command)].reads(state, command):
            state.store((await self._backend.rows(set(keys))).values())
        return state

    async def _counted_since(self, order_id: str) -> tuple[str, ...]:
        """Returns what was counted after an order of an earlier release first consumed stock. The
        state machine knows all counts but those from below `SHORTFALL_LEVEL`."""
        intent = ReadIntent(Consistency.LINEARIZABLE)
        order = await self._backend.row(Order, (order_id,), intent)
        # An order that is poured only after this read comes after every count so far.
        if order is None or order.pours or not consumed_by(order):
            return ()
        await self._backend.settle_flushed(intent)
        poured_at_ms = first_poured_at_ms(order)
        counted = await self._backend.queries.counted_before_upgrade(order, poured_at_ms)
        kept = await kept_ids(self._backend, counted)
        return tuple(sorted({kept.get(one, one) for one in counted}))

    async def _sold(
        self, asking: BarRequestContext, done: Done[Order], key: str, paid_at_ms: int | None
    ) -> At[Sold]:
        """Adds the tab and receipt, from the command's stored result for as long as it is kept."""
        order, records = done.value, Rows()
        place = (order.bar_id, copy_key(key))
        records.store((await self._backend.rows([IdempotencyRecord.at(*place)])).values())
        if (copy := live_record(records, *place, self._backend.now_ms())) is not None:
            tab, receipt = kept_row(copy.answer, Tab), kept_row(copy.answer, Receipt)
        else:
            tab, receipt = await self._current(order, paid_at_ms)
        if tab is None:
            return done.to(lambda _: Sold(order, None, None))
        seen_tab = replace((await self._tabs.tab(asking, tab.id)).value, it=tab)
        seen_receipt = receipt and replace(
            (await self._tabs.of_tab(asking, Receipt, receipt.id)).value, it=receipt
        )
        return done.to(lambda _: Sold(order, seen_tab, seen_receipt))

    async def _current(
        self, order: Order, paid_at_ms: int | None
    ) -> tuple[Tab | None, Receipt | None]:
        tab_ids = (await self._backend.row_or(OrderTabs(order.id))).tab_ids
        tab = await load_tab(self._backend, tab_ids[0]) if tab_ids else None
        for payment in tab.payments if tab else ():
            if payment.at_ms == paid_at_ms:
                return tab, await self._backend.row(Receipt, (payment.receipt_id,), ReadIntent())
        return tab, None

    async def _propose(
        self, asking: BarRequestContext, bar: Bar, command: RingUp, key: str
    ) -> Done[Order]:
        began_s, minute = self._meter.now_s(), minute_of_week(self._backend.now_ms(), bar.timezone)
        try:
            done = await self._tabs.propose(asking.caller, bar, command, key, minute_of_week=minute)
        except BaseException as error:
            self._meter.note_not_placed(error, began_s)
            raise
        self._meter.note_placed(done, began_s)
        return done
