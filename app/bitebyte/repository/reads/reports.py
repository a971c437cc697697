"""SQL aggregates over orders and stock movements, read from this node's flushed state.

All figures in a report reflect one log index, which is returned with them. A report that takes too
long or has too many rows raises ReportTooLarge. A report uses at most one core, leaving the others
for orders.
"""

import contextlib
from collections.abc import AsyncGenerator, Sequence
from typing import Any, Final

import asyncpg
import msgspec

from bitebyte.domain.billing.till import TillReport
from bitebyte.domain.inventory.batch_recipe import BatchRecipes
from bitebyte.domain.inventory.cost_history import FormerCost
from bitebyte.domain.inventory.delivery import PurchasePrice
from bitebyte.domain.inventory.ingredient_details import IngredientDetails
from bitebyte.domain.kernel.entity import Entity
from bitebyte.domain.orders.status import HOLDING, MADE, SOLD, OrderStatus, statuses_in
from bitebyte.repository.availability import reaching_the_database
from bitebyte.repository.errors import ReportTooLarge
from bitebyte.repository.reads.open_tab_sales import OPEN_TAB_SALES, OpenTabRow
from bitebyte.repository.reads.opening_counts import OPENING_COUNTS
from bitebyte.repository.reads.reader import Reader
from bitebyte.repository.reads.reversal_queries import NET_MOVEMENTS
from bitebyte.repository.reads.sales_ledger import BY_DAY_AND_PRODUCT, BY_REPORT_AND_DAY, LedgerRow
from bitebyte.repository.reads.sold_drinks import (
    CHARGED,
    POURED,
    SIZE_GROUPS,
    SOLD_LINES,
    ChargedRow,
    PouredRow,
    SoldDrinkRows,
    SoldLineRow,
)
from bitebyte.repository.reads.staff_takings import (
    STAFF_BY_DAY,
    STAFF_BY_REPORT,
    STAFF_OF_PERIOD,
    StaffTakingsRow,
)
from bitebyte.repository.reads.takings import TAKINGS, TakingsRow
from bitebyte.repository.tables import TABLES

REPORT_S_MAX: Final = 15
"""The query timeout. A user is unlikely to wait any longer."""

ROWS_MAX: Final = 10_000
"""Ten times a busy bar's rows for a year. Serialising this many blocks the event loop for 0.2 s."""

COST_ROWS_MAX: Final = 100_000
"""Enough for ten years in which 200 prices change every week."""

REASONS_MAX: Final = 50
"""Waste reasons are free text, so only this many of the most frequent are listed separately."""

UNCOLLECTED_REASON: Final = "Not picked up"
"""The waste reason of an order that was made but not sold. The site translates it."""

CLOCKS_APART_MS_MAX: Final = 7 * 24 * 60 * 60 * 1000
"""An order's time comes from the node that took it, but its business day may come from a node whose
clock is ahead. Sales queries widen their time range by this margin."""

_SETTINGS: Final = (
    f"SET LOCAL statement_timeout = '{REPORT_S_MAX}s';"
    " SET LOCAL max_parallel_workers_per_gather = 0; SET LOCAL jit = off"
)
_INDEX: Final = "SELECT applied_index FROM applied_state"
_STATUSES: Final = tuple(status.value for status in OrderStatus)
_SOLD: Final = statuses_in(SOLD)

# Lines are arrays: item 0 is the product, 2 the quantity, 4 the total and 9 the section.
_SALES: Final = """
WITH figures AS (
    SELECT business_day, line.value ->> 0 AS product_id, line.value ->> 9 AS section, status,
           count(*) FILTER (WHERE line.number = 1) AS orders,
           sum((line.value ->> 2)::bigint)::bigint AS drinks,
           sum((line.value ->> 4)::bigint)::bigint AS total_minor,
           coalesce(sum((line.value ->> 4)::bigint) FILTER (WHERE order_id IS NULL), 0)::bigint
               AS outside_till_minor
    FROM orders LEFT JOIN order_tabs ON order_id = orders.id
    CROSS JOIN LATERAL json_array_elements(lines) WITH ORDINALITY AS line (value, number)
    WHERE bar_id = $1 AND status = ANY ($2::text[])
    AND business_day BETWEEN $3 AND $4 AND placed_at_ms >= $5 AND placed_at_ms < $6
    GROUP BY GROUPING SETS ((business_day, status), (line.value ->> 0, line.value ->> 9, status))
)
SELECT coalesce(business_day, '') AS business_day, coalesce(product_id, '') AS product_id,
       coalesce(name, '') AS name, coalesce(figures.section, products.section, '') AS section,
       figures.status, orders, drinks, total_minor, outside_till_minor
FROM figures LEFT JOIN products ON products.id = product_id::uuid
ORDER BY business_day, section, name, product_id, figures.status
"""
_DRINKS_ORDERED: Final = """
SELECT line ->> 0 AS product_id, sum((line ->> 2)::bigint)::bigint AS drinks
FROM orders, json_array_elements(lines) AS line
WHERE bar_id = $1 AND status = ANY ($2::text[]) AND placed_at_ms >= $3
AND (placed_at_ms > $3 OR number > $4) GROUP BY 1
"""
_DRINKS_MADE: Final = """
SELECT line ->> 0 AS product_id, sum((line ->> 2)::bigint)::bigint AS drinks,
       max(placed_at_ms) AS last_ms
FROM orders, json_array_elements(lines) AS line
WHERE bar_id = $1 AND status = ANY ($2::text[]) GROUP BY 1
"""
_SALES_BY_HOUR: Final = """
SELECT business_day, ($8::int[])[greatest(width_bucket(placed_at_ms, $7::bigint[]), 1)] AS hour,
       count(DISTINCT id) AS orders, sum((line.value ->> 2)::bigint)::bigint AS sold,
       sum((line.value ->> 4)::bigint)::bigint AS revenue_minor
FROM orders CROSS JOIN LATERAL json_array_elements(lines) AS line (value)
WHERE bar_id = $1 AND status = ANY ($2::text[])
AND business_day BETWEEN $3 AND $4 AND placed_at_ms >= $5 AND placed_at_ms < $6
GROUP BY 1, 2 ORDER BY 1, min(placed_at_ms)
"""
# A line's item 6 is a number or a `LineTerms` array: 1 the choices, 3 regular price, 4 the rule.
_TERMS: Final = f"""
WITH sold AS (
    SELECT line.value ->> 0 AS product_id, (line.value ->> 2)::bigint AS drinks,
           (line.value ->> 4)::bigint AS total_minor, line.value -> 6 AS terms
    FROM orders CROSS JOIN LATERAL json_array_elements(lines) AS line (value)
    WHERE bar_id = $1 AND status = ANY ($2::text[]) AND json_typeof(line.value -> 6) = 'array'
    AND business_day BETWEEN $3 AND $4 AND placed_at_ms >= $5 AND placed_at_ms < $6
)
SELECT sold.product_id, products.name AS product, chosen.value ->> 0 AS "group",
       option.value ->> 0 AS name, sum(drinks)::bigint AS sold,
       sum(total_minor)::bigint AS revenue_minor,
       sum(drinks * (option.value ->> 1)::bigint)::bigint AS difference_minor,
       coalesce(bool_or((chosen.value ->> 3)::boolean OR chosen.value ->> 0 = sizes.name), false)
           AS is_size
FROM sold JOIN products ON products.id = sold.product_id::uuid
LEFT JOIN {SIZE_GROUPS} AS sizes ON sizes.product_id = products.id
CROSS JOIN LATERAL json_array_elements(terms -> 1) AS chosen (value)
CROSS JOIN LATERAL json_array_elements(chosen.value -> 1) AS option (value)
GROUP BY 1, 2, 3, 4
UNION ALL
SELECT '', '', '', terms ->> 4, sum(drinks)::bigint, sum(total_minor)::bigint,
       sum(total_minor - drinks * (terms ->> 3)::bigint)::bigint, false
FROM sold WHERE terms ->> 4 <> '' GROUP BY 4
ORDER BY 2, 3, 4
"""
# The ledger records a pour when the drink is made, before anyone knows whether it will be sold.
_BY_OUTCOME: Final = f"""
SELECT ingredient_id, at_ms, delta_base, rounding, movement_id, order_id,
       CASE WHEN unsold.id IS NULL THEN kind ELSE 'waste' END AS kind,
       CASE WHEN unsold.id IS NULL THEN reason ELSE '{UNCOLLECTED_REASON}' END AS reason
FROM ({NET_MOVEMENTS}) AS booked
LEFT JOIN (
    SELECT id FROM orders
    WHERE bar_id = $1 AND status = ANY ('{{{",".join(statuses_in(MADE - SOLD))}}}')
) AS unsold ON unsold.id = order_id AND kind = 'consume'
"""
# The opening stock is what the period's movements leave unexplained, so its counts move nothing.
_AFTER_OPENING: Final = f"""
SELECT ingredient_id, at_ms, kind, CASE WHEN is_opening THEN 0 ELSE delta_base END AS delta_base,
       CASE WHEN is_opening THEN 0 ELSE rounding END AS rounding
FROM (
    SELECT *, kind = 'count' AND at_ms < $3 AND movement_id IN ({OPENING_COUNTS}) AS is_opening
    FROM ({_BY_OUTCOME}) AS by_outcome WHERE at_ms >= $2 OFFSET 0  -- Evaluates `is_opening` once.
) AS marked
"""
_STOCK_USE: Final = f"""
SELECT ingredients.id::text AS ingredient_id, name, unit, base_unit,
       (on_hand - coalesce(later, 0))::bigint AS closing,
       coalesce(received, 0)::bigint AS received, coalesce(-consumed, 0)::bigint AS consumed,
       coalesce(-wasted, 0)::bigint AS wasted, coalesce(adjusted, 0)::bigint AS adjusted,
       coalesce(variance, 0)::bigint AS variance, coalesce(counts, 0) AS counts,
       coalesce(missing, '{{}}') AS missing
FROM ingredients
LEFT JOIN (
    SELECT ingredient_id,
           sum(delta_base) FILTER (WHERE at_ms >= $3) AS later,
           sum(delta_base) FILTER (WHERE at_ms < $3 AND kind IN ('receive', 'batch_yield'))
               AS received,
           sum(delta_base) FILTER (WHERE at_ms < $3 AND kind IN ('consume', 'batch_use'))
               AS consumed,
           sum(delta_base) FILTER (WHERE at_ms < $3 AND kind = 'waste') AS wasted,
           sum(CASE kind WHEN 'adjust' THEN delta_base ELSE rounding END) FILTER (WHERE at_ms < $3)
               AS adjusted,
           sum(delta_base - rounding) FILTER (WHERE at_ms < $3 AND kind = 'count') AS variance,
           count(*) FILTER (WHERE at_ms < $3 AND kind = 'count') AS counts,
           array_agg(ARRAY[at_ms, rounding - delta_base])
               FILTER (WHERE at_ms < $3 AND kind = 'count') AS missing
    FROM ({_AFTER_OPENING}) AS net_movements GROUP BY ingredient_id
) AS moved ON moved.ingredient_id = ingredients.id
WHERE bar_id = $1 AND created_at_ms < $3
AND ((tracking = 'exact' AND removed_at_ms = 0) OR moved.ingredient_id IS NOT NULL)
ORDER BY name_folded, ingredients.id
"""
_WASTE: Final = f"""
WITH wasted AS (
    SELECT ingredient_id, reason, at_ms, -delta_base AS quantity,
           coalesce((SELECT placed_at_ms FROM orders WHERE id = order_id), at_ms) AS priced_at_ms
    FROM ({_BY_OUTCOME}) AS net_movements
    WHERE at_ms >= $2 AND at_ms < $3 AND kind = 'waste'
), frequent AS (
    SELECT reason FROM wasted GROUP BY reason
    ORDER BY count(*) DESC, reason LIMIT {REASONS_MAX}
)
SELECT ingredients.id::text AS ingredient_id, name, unit, base_unit,
       frequent.reason, sum(quantity)::bigint AS quantity, count(*) AS movements,
       array_agg(ARRAY[priced_at_ms, at_ms, quantity]) AS losses
FROM wasted JOIN ingredients ON ingredients.id = wasted.ingredient_id
LEFT JOIN frequent ON frequent.reason = wasted.reason
GROUP BY ingredients.id, frequent.reason
ORDER BY name_folded, ingredients.id, frequent.reason NULLS LAST
"""


class DaySpan(msgspec.Struct, frozen=True, gc=False):
    """An inclusive range of business days, and the time range [from_ms, to_ms) that they cover."""

    first_day: str
    last_day: str
    from_ms: int
    to_ms: int

    @property
    def of_orders(self) -> tuple[str, str, int, int]:
        """The days, and the times between which their orders can have been placed."""
        margin_ms = CLOCKS_APART_MS_MAX
        return self.first_day, self.last_day, self.from_ms - margin_ms, self.to_ms + margin_ms


class DrinksMadeRow(msgspec.Struct, frozen=True, gc=False):
    product_id: str
    drinks: int
    last_ms: int
    """When the last of them was ordered."""


class DrinksOrderedRow(msgspec.Struct, frozen=True, gc=False):
    product_id: str
    drinks: int


class SalesRow(msgspec.Struct, frozen=True, gc=False):
    """Totals for the orders in one status, for one product or (if `product_id` is empty) day."""

    business_day: str
    product_id: str
    name: str
    """The product's current name. `section` is the one in which it was ordered."""
    section: str
    status: str
    orders: int
    """Meaningful only in a day's row."""
    drinks: int
    total_minor: int
    outside_till_minor: int = 0
    """The total of the orders that are not on a tab."""


class HourSalesRow(msgspec.Struct, frozen=True, gc=False):
    """Totals for the sold orders that were placed in one hour of a business day."""

    business_day: str
    hour: int
    orders: int
    sold: int
    revenue_minor: int


class TermsRow(msgspec.Struct, frozen=True, gc=False):
    """Totals for drinks sold with one option or (if `product_id` is empty) under one price rule."""

    product_id: str
    product: str
    group: str
    name: str
    sold: int
    revenue_minor: int
    difference_minor: int
    """The total difference from the regular prices. Negative for a price rule."""
    is_size: bool


class StockUseRow(msgspec.Struct, frozen=True, gc=False):
    """An ingredient's stock movements over a period, in base units. The opening stock is `closing`
    minus the inflows plus the outflows."""

    ingredient_id: str
    name: str
    unit: str
    base_unit: str
    closing: int
    received: int
    consumed: int
    wasted: int
    adjusted: int
    variance: int
    """The net correction from stocktakes. Negative if stock was missing."""
    counts: int
    """The number of stocktakes that counted the ingredient."""
    missing: Sequence[Sequence[int]] = ()
    """For each count: its time, and the quantity that was missing."""


class WasteRow(msgspec.Struct, frozen=True, gc=False):
    """The waste of one ingredient for one reason. A `reason` of None groups all rare reasons."""

    ingredient_id: str
    name: str
    unit: str
    base_unit: str
    reason: str | None
    quantity: int
    movements: int
    losses: Sequence[Sequence[int]] = ()
    """For each movement: the time whose costs apply, its own time, and the quantity. An order's
    waste has the costs of the time of the order, like its sold drinks."""


SalesRows = tuple[
    list[SalesRow], list[LedgerRow], list[OpenTabRow], list[TakingsRow], list[TillReport]
]


class ReportQueries(Reader):
    """Each method returns the log index that it read at, and the rows. All of them raise
    DatabaseUnavailable or ReportTooLarge."""

    async def sales(
        self, bar_id: str, span: DaySpan, days_ms: Sequence[int]
    ) -> tuple[int, SalesRows]:
        """Returns the orders, the sales ledger and what is unpaid on open tabs, by day and by
        product, then the takings and the daily reports. `days_ms` holds each day's start and the
        last day's end."""
        days, table = (span.first_day, span.last_day), TABLES[TillReport.KIND]
        closings = (
            f"SELECT {table.select_list} FROM {table.name}"
            f" WHERE bar_id = $1 AND business_day BETWEEN $2 AND $3 LIMIT {ROWS_MAX + 1}"
        )
        async with self._snapshot() as connection:
            orders = await _rows(connection, SalesRow, _SALES, bar_id, _STATUSES, *span.of_orders)
            ledger = await _rows(connection, LedgerRow, BY_DAY_AND_PRODUCT, bar_id, *days)
            unpaid = await _rows(connection, OpenTabRow, OPEN_TAB_SALES, bar_id, *days, days_ms)
            takings = await _rows(connection, TakingsRow, TAKINGS, bar_id, *days)
            rows = map(table.to_entity, await connection.fetch(closings, bar_id, *days))
            closed = [row for row in rows if isinstance(row, TillReport)]
            if len(closed) > ROWS_MAX:
                raise ReportTooLarge(f"it has more than {ROWS_MAX} daily reports")
            return await connection.fetchval(_INDEX), (orders, ledger, unpaid, takings, closed)

    async def sold_drinks(self, bar_id: str, span: DaySpan) -> tuple[int, SoldDrinkRows]:
        """Returns the drinks that were made during `span`, with their ingredients and charges."""
        values = (bar_id, statuses_in(MADE), *span.of_orders)
        async with self._snapshot() as connection:
            rows = SoldDrinkRows(
                await _rows(connection, SoldLineRow, SOLD_LINES, *values),
                await _rows(connection, PouredRow, POURED, *values),
                await _rows(connection, ChargedRow, CHARGED, *values),
            )
            return await connection.fetchval(_INDEX), rows

    async def drinks_ordered(
        self, bar_id: str, from_ms: int, after_number: int = 0
    ) -> tuple[int, list[DrinksOrderedRow]]:
        """Returns the drinks ordered from that time on, by product, unless they were called off.
        An order of exactly that time counts if its number is higher than `after_number`."""
        statuses = statuses_in(HOLDING | MADE)
        return await self._read(
            DrinksOrderedRow, _DRINKS_ORDERED, bar_id, statuses, from_ms, after_number
        )

    async def drinks_made(self, bar_id: str) -> tuple[int, list[DrinksMadeRow]]:
        """Returns the drinks that were ever made, by product."""
        return await self._read(DrinksMadeRow, _DRINKS_MADE, bar_id, statuses_in(MADE))

    async def shifts(self, bar_id: str, first: int, last: int) -> tuple[int, list[LedgerRow]]:
        """Returns the sales ledger for daily reports `first` to `last`, by report and day."""
        return await self._read(LedgerRow, BY_REPORT_AND_DAY, bar_id, first, last)

    async def staff(self, bar_id: str, span: DaySpan) -> tuple[int, list[StaffTakingsRow]]:
        """Returns the sales and tips that each person took during `span`."""
        days = (span.first_day, span.last_day)
        return await self._read(StaffTakingsRow, STAFF_OF_PERIOD, bar_id, *days)

    async def staff_by_day(
        self, bar_id: str, first_day: str, last_day: str
    ) -> tuple[int, list[StaffTakingsRow]]:
        """Returns the rows of `staff` for each business day."""
        return await self._read(StaffTakingsRow, STAFF_BY_DAY, bar_id, first_day, last_day)

    async def staff_by_report(
        self, bar_id: str, first: int, last: int
    ) -> tuple[int, list[StaffTakingsRow]]:
        """Returns the rows of `staff` for each of the daily reports `first` to `last`."""
        return await self._read(StaffTakingsRow, STAFF_BY_REPORT, bar_id, first, last)

    async def costs(self, bar_id: str, since_ms: int) -> tuple[int, list[Entity]]:
        """Returns the rows that determine current costs, and costs replaced after `since_ms`."""
        of_bar = "ingredient_id IN (SELECT id FROM ingredients WHERE bar_id = $1)"
        rows = list[Entity]()
        async with self._snapshot() as connection:
            for kind, where, more in (
                (IngredientDetails, of_bar, ()),
                (PurchasePrice, of_bar, ()),
                (BatchRecipes, "bar_id = $1", ()),
                (FormerCost, "bar_id = $1 AND until_ms > $2", (since_ms,)),
            ):
                table = TABLES[kind.KIND]
                query = f"SELECT {table.select_list} FROM {table.name} WHERE {where}"
                async for row in connection.cursor(query, bar_id, *more, prefetch=ROWS_MAX):
                    rows.append(table.to_entity(row))
                    if len(rows) > COST_ROWS_MAX:
                        raise ReportTooLarge(f"it needs more than {COST_ROWS_MAX} costs")
            return await connection.fetchval(_INDEX), rows

    async def sales_by_hour(
        self, bar_id: str, span: DaySpan, hours: Sequence[tuple[int, int]]
    ) -> tuple[int, list[HourSalesRow]]:
        """Returns sales by day and hour of ordering. `hours` holds each hour's start time and its
        number on the clock. The first and last also include any earlier or later orders."""
        values = (bar_id, _SOLD, *span.of_orders, *zip(*hours, strict=True))
        return await self._read(HourSalesRow, _SALES_BY_HOUR, *values)

    async def terms(self, bar_id: str, span: DaySpan) -> tuple[int, list[TermsRow]]:
        """Returns sales by option and by price rule, under the names that they had at the time."""
        return await self._read(TermsRow, _TERMS, bar_id, _SOLD, *span.of_orders)

    async def stock_use(self, bar_id: str, span: DaySpan) -> tuple[int, list[StockUseRow]]:
        """Returns the usage of ingredients that are tracked exactly or have moved, by name."""
        return await self._read(StockUseRow, _STOCK_USE, bar_id, span.from_ms, span.to_ms)

    async def waste(self, bar_id: str, span: DaySpan) -> tuple[int, list[WasteRow]]:
        """Returns the waste during `span`, by ingredient and reason."""
        return await self._read(WasteRow, _WASTE, bar_id, span.from_ms, span.to_ms)

    async def _read[RowT](
        self, kind: type[RowT], query: str, *values: Any
    ) -> tuple[int, list[RowT]]:
        async with self._snapshot() as connection:
            index = await connection.fetchval(_INDEX)
            return index, await _rows(connection, kind, query, *values)

    @contextlib.asynccontextmanager
    async def _snapshot(self) -> AsyncGenerator[Any]:
        """Yields a connection whose queries all see the same state, despite concurrent flushes."""
        with reaching_the_database():
            async with self._pool.acquire() as connection:
                try:
                    async with connection.transaction(isolation="repeatable_read", readonly=True):
                        await connection.execute(_SETTINGS)
                        yield connection
                except asyncpg.QueryCanceledError as error:
                    raise ReportTooLarge(f"summing up took longer than {REPORT_S_MAX} s") from error


async def _rows[RowT](connection: Any, kind: type[RowT], query: str, *values: Any) -> list[RowT]:
    rows = await (await connection.cursor(query, *values)).fetch(ROWS_MAX + 1)
    if len(rows) > ROWS_MAX:
        raise ReportTooLarge(f"it has more than {ROWS_MAX} rows")
    return [kind(**row) for row in rows]
