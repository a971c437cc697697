"""Adds up the orders that match the order history's filters."""

from collections.abc import Collection

import msgspec

from bitebyte.domain.orders.status import LOST, statuses_in
from bitebyte.repository.reads.order_filter import OrderFilter, order_condition
from bitebyte.repository.reads.reader import Reader


class DayTotal(msgspec.Struct, frozen=True):
    """The matching orders of one business day, in one currency."""

    business_day: str
    currency: str
    orders: int
    unsold_orders: int
    """How many of `orders` were rejected, cancelled, expired or not picked up."""
    total_minor: int
    """The value of the other orders, before comps and refunds."""


class OrderTotals(Reader):
    async def of_days(
        self, bar_id: str, days: Collection[str], statuses: Collection[str], wanted: OrderFilter
    ) -> tuple[DayTotal, ...]:
        """Returns the totals of these days, newest first. Empty `statuses` selects all. Raises
        DatabaseUnavailable."""
        condition, arguments = order_condition(wanted, bars="$1", first=5)
        query = f"""
SELECT business_day, currency, count(*), count(*) FILTER (WHERE status = ANY ($4::text[])),
    coalesce(sum(total_minor) FILTER (WHERE status <> ALL ($4::text[])), 0)::bigint
FROM orders WHERE bar_id = $1 AND business_day = ANY ($2::text[])
AND (cardinality($3::text[]) = 0 OR status = ANY ($3::text[])) AND {condition}
GROUP BY business_day, currency ORDER BY business_day DESC, currency
"""
        rows = await self._fetch(
            query, bar_id, list(days), list(statuses), statuses_in(LOST), *arguments
        )
        return tuple(DayTotal(*row) for row in rows)
