"""Reports on a bar's sales, stock use and waste, for its owners.

The node that receives a request aggregates in its own database, one report at a time. Money and
quantities are integers, and every drink and millilitre is in exactly one column, so totals add up.
"""

import asyncio
import contextlib
import datetime
from collections import defaultdict
from collections.abc import Awaitable, Callable, Collection, Generator, Iterable
from typing import Final

import msgspec
from msgspec.structs import replace

from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.bars.business_days import BusinessDays
from bitebyte.domain.inventory.cost_history import CostHistory
from bitebyte.domain.inventory.costs import cost_of, total_value_minor
from bitebyte.domain.orders.status import HOLDING, SOLD, OrderStatus
from bitebyte.domain.sales.ledger import NO_SALES, SalesFigures, sold_outside_till
from bitebyte.repository.errors import ReportTooLarge
from bitebyte.repository.reads.open_tab_sales import OpenTabRow
from bitebyte.repository.reads.reports import (
    CLOCKS_APART_MS_MAX,
    DaySpan,
    HourSalesRow,
    SalesRow,
    SalesRows,
    StockUseRow,
    TermsRow,
    WasteRow,
)
from bitebyte.repository.reads.sales_ledger import LedgerRow
from bitebyte.repository.reads.staff_takings import StaffTakingsRow
from bitebyte.repository.reads.takings import TakingsRow
from bitebyte.service.bars.bars import Bars
from bitebyte.service.bars.business_days import business_day, day_begins_at_ms, hours_between
from bitebyte.service.inventory.past_costs import costs_since
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.caller import Caller
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.kernel.fair_queue import FairQueue
from bitebyte.service.kernel.reads import At, ReadIntent
from bitebyte.service.sales.cost_of_goods import CostOfGoods, cost_of_goods

PERIOD_DAYS_MAX: Final = 366
PERIOD_DAYS_DEFAULT: Final = 7
WAITING_EACH_MAX: Final = 4
"""The maximum number of queued reports per account. Each may take seconds."""


class Shift(msgspec.Struct, frozen=True):
    """The sales behind a daily report: by business day in order, and by person."""

    days: dict[str, SalesFigures] = msgspec.field(default_factory=dict[str, SalesFigures])
    staff: list[StaffTakingsRow] = msgspec.field(default_factory=list[StaffTakingsRow])


class Period(msgspec.Struct, frozen=True):
    """An inclusive range of business days."""

    first: datetime.date
    last: datetime.date


class Report[T](msgspec.Struct, frozen=True):
    bar: Bar
    period: Period
    content: T


class Drinks(msgspec.Struct, frozen=True, gc=False):
    """Counts of ordered drinks by outcome. Each drink is in exactly one count."""

    sold: int = 0
    """Drinks that are ready or were handed out."""
    revenue_minor: int = 0
    open: int = 0
    """Drinks that are not made yet."""
    cancelled: int = 0
    rejected: int = 0
    expired: int = 0
    abandoned: int = 0
    """Drinks that were made but never collected or paid for."""
    figures: SalesFigures = NO_SALES
    """The money that was settled in the same period, whenever the drinks were ordered."""
    open_tabs_minor: int = 0
    """The unpaid part of the period's charges. Paying it adds this much to net sales."""

    def __add__(self, other: Drinks) -> Drinks:
        return Drinks(
            self.sold + other.sold,
            self.revenue_minor + other.revenue_minor,
            self.open + other.open,
            self.cancelled + other.cancelled,
            self.rejected + other.rejected,
            self.expired + other.expired,
            self.abandoned + other.abandoned,
            self.figures + other.figures,
            self.open_tabs_minor + other.open_tabs_minor,
        )


class DaySales(msgspec.Struct, frozen=True):
    """The sales of a business day that had orders or payments."""

    business_day: str
    orders: int
    drinks: Drinks
    orders_sold: int = 0
    """The orders whose drinks count as sold."""


class ProductSales(msgspec.Struct, frozen=True):
    """The sales of one product in one section, under its current name."""

    product_id: str
    name: str
    section: str
    drinks: Drinks


class Sales(msgspec.Struct, frozen=True):
    """The same sales in two breakdowns: by day and by product."""

    days: tuple[DaySales, ...]
    products_by_section: tuple[ProductSales, ...]
    other: SalesFigures = NO_SALES
    """Amounts that belong to no product, such as custom items, deposits and tips."""
    other_open_tabs_minor: int = 0
    open_tabs_of_other_days_minor: int = 0
    takings: tuple[TakingsRow, ...] = ()
    till_difference_minor: int | None = None
    """Counted minus expected cash, or None if the till was not closed for any of these days."""
    refunds_due_minor: int = 0

    @property
    def orders(self) -> int:
        return sum(day.orders for day in self.days)

    @property
    def orders_sold(self) -> int:
        return sum(day.orders_sold for day in self.days)

    @property
    def total(self) -> Drinks:
        return sum((day.drinks for day in self.days), Drinks())

    @property
    def products(self) -> list[ProductSales]:
        """One row per product. One that has moved is under the section in which it sold most."""
        products: dict[str, ProductSales] = {}
        for row in sorted(self.products_by_section, key=lambda row: -row.drinks.sold):
            known = products.get(row.product_id)
            products[row.product_id] = (
                row if known is None else replace(known, drinks=known.drinks + row.drinks)
            )
        listed = ((row.product_id, row.section) for row in self.products_by_section)
        return [products[key] for key, section in listed if products[key].section == section]

    @property
    def sections(self) -> dict[str, Drinks]:
        sections: dict[str, Drinks] = {}
        for product in self.products_by_section:
            sections[product.section] = sections.get(product.section, Drinks()) + product.drinks
        return sections


class StockUse(msgspec.Struct, frozen=True):
    """An ingredient's movements over a period. Its closing stock is opening + received - consumed -
    wasted + adjusted + variance."""

    row: StockUseRow
    opening: int
    variance_cost_minor: int | None
    """The value of missing stock, at its cost when counted. Negative for a surplus, and None if
    there was no count or the cost is unknown."""


class Waste(msgspec.Struct, frozen=True):
    """The waste of one ingredient for one reason."""

    row: WasteRow
    cost_minor: int | None
    """The value at the cost when it was wasted, or None if no cost was known."""
    is_partly_priced: bool = False


class Reports:
    """All methods raise Denied `bar_not_found`, `owner_required` or `report_too_large`, or Busy.
    The default period is the last seven days."""

    def __init__(self, backend: Backend, bars: Bars) -> None:
        self._backend = backend
        self._bars = bars
        self._turns = FairQueue(WAITING_EACH_MAX)

    async def sales(
        self, caller: Caller, bar_ref: str, intent: ReadIntent, period: Period | None
    ) -> At[Report[Sales]]:
        """Counts orders by the business day of placing, and money by the day of booking."""

        async def query(bar: Bar, span: DaySpan) -> tuple[int, Sales]:
            index, rows = await self._backend.queries.reports.sales(
                bar.id, span, await self._days_ms(bar, span)
            )
            return index, _sales(rows)

        return await self._ask(caller, bar_ref, intent, period, query)

    async def cost_of_goods(
        self, caller: Caller, bar_ref: str, intent: ReadIntent, period: Period | None
    ) -> At[Report[CostOfGoods]]:
        """Reports the cost and margin of the drinks that `sales` counts as sold."""

        async def query(bar: Bar, span: DaySpan) -> tuple[int, CostOfGoods]:
            index, rows = await self._backend.queries.reports.sold_drinks(bar.id, span)
            costs = await costs_since(self._backend, bar.id, span.from_ms - CLOCKS_APART_MS_MAX)
            ever = await self._backend.queries.ingredients_all(bar.id, with_removed=True)
            by_id = {one.id: one for one in ever}
            return index, await asyncio.to_thread(cost_of_goods, rows, costs, by_id)

        return await self._ask(caller, bar_ref, intent, period, query)

    async def shifts(self, bar_id: str, numbers: Collection[int]) -> dict[int, Shift]:
        """Returns the sales of the shifts with these report numbers, without authorisation."""
        shifts = defaultdict[int, Shift](Shift)
        if numbers:
            await self._backend.settle_flushed(ReadIntent())
            with refusing_large_reports():
                _, ledger = await self._backend.queries.reports.shifts(
                    bar_id, min(numbers), max(numbers)
                )
                _, staff = await self._backend.queries.reports.staff_by_report(
                    bar_id, min(numbers), max(numbers)
                )
            for row in ledger:
                days = shifts[row.report_number].days
                days[row.business_day] = days.get(row.business_day, NO_SALES) + row.figures
            for person in staff:
                shifts[int(person.group)].staff.append(person)
        return {number: shifts[number] for number in numbers}

    async def staff(
        self, caller: Caller, bar_ref: str, intent: ReadIntent, period: Period | None
    ) -> At[Report[list[StaffTakingsRow]]]:
        """Reports the sales and tips that each person took, by the day of booking."""
        return await self._ask(
            caller,
            bar_ref,
            intent,
            period,
            lambda bar, span: self._backend.queries.reports.staff(bar.id, span),
        )

    async def sales_by_hour(
        self, caller: Caller, bar_ref: str, intent: ReadIntent, period: Period | None
    ) -> At[Report[list[HourSalesRow]]]:
        """Groups sales by hour of ordering. An hour that daylight saving repeats is merged."""

        async def query(bar: Bar, span: DaySpan) -> tuple[int, list[HourSalesRow]]:
            days = await self._bars.business_days(bar.id)
            hours = list(hours_between(span.from_ms, span.to_ms, bar.timezone, days))
            return await self._backend.queries.reports.sales_by_hour(bar.id, span, hours)

        return await self._ask(caller, bar_ref, intent, period, query)

    async def choices(
        self, caller: Caller, bar_ref: str, intent: ReadIntent, period: Period | None
    ) -> At[Report[list[TermsRow]]]:
        """Reports the choices and discounts of the drinks that `sales` counts as sold."""
        return await self._ask(
            caller,
            bar_ref,
            intent,
            period,
            lambda bar, span: self._backend.queries.reports.terms(bar.id, span),
        )

    async def stock_use(
        self, caller: Caller, bar_ref: str, intent: ReadIntent, period: Period | None
    ) -> At[Report[tuple[StockUse, ...]]]:
        """Reports the stock that recipes used, and what stocktakes found missing beyond that."""
        query = self._valued(self._backend.queries.reports.stock_use, _stock_use)
        return await self._ask(caller, bar_ref, intent, period, query)

    async def waste(
        self, caller: Caller, bar_ref: str, intent: ReadIntent, period: Period | None
    ) -> At[Report[tuple[Waste, ...]]]:
        """Reports wasted stock with its reasons and cost."""
        query = self._valued(self._backend.queries.reports.waste, _waste, _priced_times)
        return await self._ask(caller, bar_ref, intent, period, query)

    async def _days_ms(self, bar: Bar, span: DaySpan) -> list[int]:
        """Returns the start of each day of the span, and the end of the last."""
        days, days_ms = await self._bars.business_days(bar.id), list[int]()
        day = datetime.date.fromisoformat(span.first_day)
        while day.isoformat() <= span.last_day:
            days_ms.append(day_begins_at_ms(day, bar.timezone, days))
            day += datetime.timedelta(days=1)
        return [*days_ms, span.to_ms]

    def _valued[T, RowT](
        self,
        query: Callable[[str, DaySpan], Awaitable[tuple[int, list[RowT]]]],
        value: Callable[[RowT, CostHistory], T],
        priced_times: Callable[[RowT], list[int]] = lambda _: [],
    ) -> Callable[[Bar, DaySpan], Awaitable[tuple[int, tuple[T, ...]]]]:
        """Wraps a query so that each row is valued at its historical cost. `priced_times` lists the
        times whose costs a row needs, if they can be before the period."""

        async def valued(bar: Bar, span: DaySpan) -> tuple[int, tuple[T, ...]]:
            index, rows = await query(bar.id, span)
            since_ms = min([span.from_ms, *(at_ms for row in rows for at_ms in priced_times(row))])
            costs = await costs_since(self._backend, bar.id, since_ms)
            return index, await asyncio.to_thread(lambda: tuple(value(row, costs) for row in rows))

        return valued

    async def _ask[T](
        self,
        caller: Caller,
        bar_ref: str,
        intent: ReadIntent,
        period: Period | None,
        query: Callable[[Bar, DaySpan], Awaitable[tuple[int, T]]],
    ) -> At[Report[T]]:
        bar = (await self._bars.find_as_owner(caller, bar_ref, intent)).value
        await self._backend.settle_flushed(intent)
        days = await self._bars.business_days(bar.id)
        if period is None:
            today = business_day(self._backend.now_ms(), bar.timezone, days)
            period = Period(today - datetime.timedelta(days=PERIOD_DAYS_DEFAULT - 1), today)
        span = _span(period, bar.timezone, days)
        with refusing_large_reports():
            async with self._turns.of(caller):
                index, content = await query(bar, span)
        return At(Report(bar, period, content), index)


@contextlib.contextmanager
def refusing_large_reports() -> Generator[None]:
    try:
        yield
    except ReportTooLarge:
        raise Denied(
            "report_too_large", "The report is too large. Choose a shorter period."
        ) from None


def _span(period: Period, timezone: str, days: BusinessDays) -> DaySpan:
    after = period.last + datetime.timedelta(days=1)
    return DaySpan(
        period.first.isoformat(),
        period.last.isoformat(),
        day_begins_at_ms(period.first, timezone, days),
        day_begins_at_ms(after, timezone, days),
    )


def _sales(found: SalesRows) -> Sales:
    rows, ledger, unpaid, takings, closed = found
    others = (row.figures for row in ledger if not row.business_day and not row.product_id)
    unnamed = [row for row in unpaid if not row.business_day and not row.product_id]
    return Sales(
        _days([*rows, *ledger, *unpaid]),
        _products([*rows, *ledger, *unpaid]),
        sum(others, NO_SALES),
        sum(row.due_minor for row in unnamed if row.is_in_period),
        sum(row.due_minor for row in unnamed if not row.is_in_period),
        tuple(takings),
        sum(one.difference_minor for one in closed) if closed else None,
        sum(row.refunds_due_minor for row in unpaid if row.business_day),
    )


def _drinks(row: SalesRow | LedgerRow | OpenTabRow) -> Drinks:
    if isinstance(row, OpenTabRow):
        return Drinks(open_tabs_minor=row.due_minor)
    if isinstance(row, LedgerRow):
        return Drinks(figures=row.figures)
    status = OrderStatus(row.status)
    if status.phase in HOLDING:
        return Drinks(open=row.drinks)
    if status.phase in SOLD:
        figures = sold_outside_till(row.outside_till_minor)
        return Drinks(sold=row.drinks, revenue_minor=row.total_minor, figures=figures)
    return Drinks(figures=NO_SALES, **{status.value: row.drinks})


def _days(rows: Iterable[SalesRow | LedgerRow | OpenTabRow]) -> tuple[DaySales, ...]:
    days: dict[str, DaySales] = {}
    for row in rows:
        if row.business_day:
            orders = row.orders if isinstance(row, SalesRow) else 0
            day = days.get(row.business_day) or DaySales(row.business_day, 0, Drinks())
            drinks = _drinks(row)
            days[row.business_day] = DaySales(
                row.business_day,
                day.orders + orders,
                day.drinks + drinks,
                day.orders_sold + (orders if drinks.sold else 0),
            )
    return tuple(days[day] for day in sorted(days))


def _products(rows: Iterable[SalesRow | LedgerRow | OpenTabRow]) -> tuple[ProductSales, ...]:
    products: dict[tuple[str, str], ProductSales] = {}
    for row in rows:
        if row.product_id:
            known = products.get(key := (row.product_id, row.section))
            drinks = _drinks(row) if known is None else known.drinks + _drinks(row)
            products[key] = ProductSales(row.product_id, row.name, row.section, drinks)
    return tuple(products.values())


def _stock_use(row: StockUseRow, costs: CostHistory) -> StockUse:
    came = row.received + row.adjusted + row.variance
    cost_minor = total_value_minor(
        [cost_of(lost, costs.cost_at(row.ingredient_id, at_ms)) for at_ms, lost in row.missing]
    )
    return StockUse(row, row.closing - came + row.consumed + row.wasted, cost_minor)


def _priced_times(row: WasteRow) -> list[int]:
    return [priced_at_ms for priced_at_ms, _, _ in row.losses]


def _waste(row: WasteRow, costs: CostHistory) -> Waste:
    """A drink that was ordered before its ingredient had a cost is valued when it was wasted."""
    key = row.ingredient_id
    values = [
        cost_of(quantity, costs.cost_at(key, priced_at_ms) or costs.cost_at(key, at_ms))
        for priced_at_ms, at_ms, quantity in row.losses
    ]
    cost_minor = total_value_minor(values)
    return Waste(row, cost_minor, cost_minor is not None and None in values)
