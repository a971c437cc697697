"""Queries for one order's story. Each is an index lookup, whatever the size of the database."""

from typing import Final

from bitebyte.domain.inventory.ledger import Alert, AlertState, StockMovement
from bitebyte.domain.menu.product import RecipeRevision
from bitebyte.domain.orders.order import Order
from bitebyte.repository.reads.reader import Reader
from bitebyte.repository.tables import ALERTS, RECIPE_REVISIONS, STOCK_MOVEMENTS

# An order moves stock only at one of its steps, so the ledger needs no index by order.
_MOVEMENTS: Final = f"""
SELECT {STOCK_MOVEMENTS.select_list} FROM stock_movements
WHERE bar_id = $1 AND at_ms = ANY ($2::bigint[]) AND order_id = $3
ORDER BY at_ms, log_index LIMIT $4
"""
_ALERTS: Final = f"""
SELECT {ALERTS.select_list} FROM alerts WHERE order_id = $3 AND order_id <> ''
UNION ALL
SELECT {ALERTS.select_list} FROM alerts
WHERE bar_id = $1 AND state = ANY ($5::text[]) AND opened_at_ms = ANY ($2::bigint[])
AND order_id = '' AND reason = 'threshold'
LIMIT $4
"""
_REVISIONS: Final = f"""
SELECT {RECIPE_REVISIONS.select_list} FROM recipe_revisions
WHERE (product_id, recipe_version) IN (SELECT * FROM unnest($1::uuid[], $2::bigint[]))
"""


class StoryQueries(Reader):
    async def movements(self, order: Order, limit: int) -> tuple[StockMovement, ...]:
        """Returns the order's ledger entries, oldest first."""
        return await self._entities(STOCK_MOVEMENTS, _MOVEMENTS, *_steps_of(order), limit)

    async def alerts(self, order: Order, limit: int) -> tuple[Alert, ...]:
        """Returns the alerts that name the order, and those that name none but were opened at the
        time of one of its steps."""
        states = [state.value for state in AlertState]
        return await self._entities(ALERTS, _ALERTS, *_steps_of(order), limit, states)

    async def revisions(self, order: Order) -> tuple[RecipeRevision, ...]:
        """Returns the recipes with which the order's drinks were sold."""
        ids = [line.product_id for line in order.lines]
        versions = [line.recipe_version for line in order.lines]
        return await self._entities(RECIPE_REVISIONS, _REVISIONS, ids, versions)


def _steps_of(order: Order) -> tuple[str, list[int], str]:
    return order.bar_id, [step.at_ms for step in order.history], order.id
