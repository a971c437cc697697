"""Queries about reversed stock entries, following the conventions of `queries`."""

from collections.abc import Collection, Sequence
from itertools import starmap
from typing import Final

from bitebyte.domain.inventory.cost_reversal import PackResize
from bitebyte.domain.inventory.delivery import Delivery
from bitebyte.domain.inventory.ledger import StockMovement
from bitebyte.domain.inventory.reversal import StockReversal
from bitebyte.domain.inventory.reversal_commands import LaterEntries
from bitebyte.repository.reads.reader import Reader
from bitebyte.repository.tables import DELIVERIES, STOCK_REVERSALS

NET_MOVEMENTS: Final = """
SELECT booked.ingredient_id, booked.order_id, kind, reason, booked.at_ms, net.delta_base,
       CASE WHEN abs(net.delta_base) < net.precision_base THEN net.delta_base ELSE 0 END
           AS rounding, booked.id AS movement_id
FROM stock_movements AS booked
LEFT JOIN counts ON counts.bar_id = $1 AND counts.movement_id = booked.id
LEFT JOIN (
    SELECT count_id, sum(delta_base)::bigint AS absorbed, max(precision_base) AS precision_base
    FROM stock_reversals WHERE bar_id = $1 GROUP BY count_id
) AS reversed ON reversed.count_id = booked.id
CROSS JOIN LATERAL (
    SELECT coalesce(counted_base - book_base, booked.delta_base + coalesce(absorbed, 0)),
           coalesce(counts.precision_base, reversed.precision_base)
) AS net (delta_base, precision_base)
WHERE booked.bar_id = $1 AND booked.count_id = '' AND booked.id NOT IN (
    SELECT unnest(ARRAY[movement_id, reversing_id]) FROM stock_reversals WHERE bar_id = $1
)
UNION ALL
SELECT past.ingredient_id, past.order_id, past.kind, past.reason, counted.at_ms, past.delta_base, 0,
       past.id
FROM stock_movements AS past JOIN stock_movements AS counted
ON counted.id = nullif(past.count_id, '')::uuid
WHERE past.bar_id = $1 AND past.count_id <> '' AND past.kind <> 'adjust'
"""
"""The ledger of the bar `$1` as if its reversed entries had never been made, and with each
correction at the count that had seen it. It has the same sum. `rounding` is the part of a count's
change that is too small to be a variance."""

_OF_MOVEMENTS: Final = f"""
SELECT {STOCK_REVERSALS.select_list} FROM stock_reversals
WHERE bar_id = $1 AND (movement_id = ANY ($2::uuid[]) OR reversing_id = ANY ($2::uuid[]))
"""
# A derived id begins with the timestamp of its command's id.
_DELIVERIES_NEAR: Final = f"""
SELECT {DELIVERIES.select_list} FROM unnest($2::text[]) AS prefix
JOIN deliveries ON id BETWEEN (prefix || '-0000-0000-000000000000')::uuid
                          AND (prefix || '-ffff-ffff-ffffffffffff')::uuid
WHERE bar_id = $1
"""
_ID_TIMESTAMP_LENGTH: Final = 13

# Lines are arrays. A delivery line's item 1 is the quantity and 4 the cost, and a stocktake line's
# item 4 is the time of its last count. Item 0 of both is the ingredient. Counts and ties are looked
# up only among the entries of levels up to 15, which have no count number or log index.
_LATER: Final = """
WITH entries AS (
    SELECT ingredient_id, coalesce(tie.version, 0) AS tie
    FROM unnest($2::uuid[]) AS wanted (ingredient_id)
    LEFT JOIN (SELECT * FROM ledger_ties WHERE entry_id = $3) AS tie USING (ingredient_id)
), cost_changes AS (
    SELECT former_costs.*, lead(bought, 1, to_json(today)) OVER (
        PARTITION BY ingredient_id ORDER BY until_ms, log_index, command_id
    ) AS new_cost
    FROM former_costs LEFT JOIN ingredient_details AS today USING (ingredient_id)
    WHERE bar_id = $1 AND until_ms >= $4 AND NOT is_of_recipe AND $5
), prices AS (
    SELECT ingredient_id, command_id AS entry_id, until_ms AS at_ms, log_index, CASE
        WHEN bought ->> 'pack_price_minor' = new_cost ->> 'pack_price_minor'
        AND NOT EXISTS (SELECT FROM deliveries WHERE id = command_id)
        THEN (new_cost ->> 'pack_base')::bigint
    END AS resized_to FROM cost_changes
    UNION ALL
    SELECT (line ->> 0)::uuid, id, received_at_ms, log_index, NULL
    FROM deliveries CROSS JOIN LATERAL json_array_elements(lines) AS line
    WHERE bar_id = $1 AND received_at_ms >= $4 AND $5
    AND (line ->> 1)::bigint > 0 AND (line ->> 4)::bigint > 0
    AND id NOT IN (
        SELECT delivery_id FROM stock_reversals WHERE bar_id = $1 AND delivery_id IS NOT NULL
    )
), later_prices AS (
    SELECT ingredient_id, entry_id, resized_to,
           row_number() OVER (ORDER BY at_ms, log_index, coalesce(version, 0), entry_id) AS place
    FROM prices JOIN entries USING (ingredient_id)
    LEFT JOIN ledger_ties USING (ingredient_id, entry_id)
    WHERE (at_ms, log_index, coalesce(version, 0)) > ($4, $6, tie)
), next_prices AS (
    SELECT DISTINCT ON (ingredient_id) ingredient_id, entry_id AS price_id, place AS price_place
    FROM later_prices WHERE resized_to IS NULL ORDER BY ingredient_id, place
), next_counts AS (
    SELECT entries.ingredient_id, counted.* FROM entries CROSS JOIN LATERAL (
        SELECT id AS count_id, at_ms, reason FROM stock_movements AS movement
        LEFT JOIN ledger_ties ON entry_id = id AND ledger_ties.ingredient_id = entries.ingredient_id
        WHERE movement.ingredient_id = entries.ingredient_id AND kind = 'count' AND at_ms >= $4
        AND id NOT IN (SELECT reversing_id FROM stock_reversals WHERE bar_id = $1)
        AND $7 AND count_number IS NULL AND (at_ms, coalesce(version, 0)) > ($4, tie)
        ORDER BY at_ms, coalesce(version, 0), id LIMIT 1
    ) AS counted
), their_stocktakes AS (
    SELECT DISTINCT ON (count_id) count_id, id AS stocktake_id
    FROM stocktakes CROSS JOIN LATERAL json_array_elements(lines) AS line
    JOIN next_counts ON ingredient_id = (line ->> 0)::uuid
    WHERE bar_id = $1 AND coalesce(finished_at_ms, $4) >= $4 AND reason = 'stocktake'
    AND at_ms BETWEEN started_at_ms AND (line ->> 4)::bigint
    ORDER BY count_id, (line ->> 4)::bigint, id
)
SELECT ingredient_id::text, count_id::text, stocktake_id::text, price_id::text, ARRAY(
    SELECT (entry_id::text, resized_to) FROM later_prices AS later
    WHERE later.ingredient_id = entries.ingredient_id AND coalesce(place < price_place, true)
    ORDER BY place
)
FROM entries
LEFT JOIN next_prices USING (ingredient_id) LEFT JOIN next_counts USING (ingredient_id)
LEFT JOIN their_stocktakes USING (count_id)
ORDER BY ingredient_id
"""

_RESTOCKED: Final = """
SELECT own.ingredient_id::text FROM stock_movements AS own
WHERE own.bar_id = $1 AND own.id = ANY ($2::uuid[]) AND EXISTS (
    SELECT FROM stock_movements AS other
    WHERE other.ingredient_id = own.ingredient_id AND other.id <> ALL ($2::uuid[])
    AND other.count_number >= own.count_number AND other.count_id = '' AND other.delta_base > 0
    AND (other.kind IN ('receive', 'batch_yield') OR other.kind = 'adjust' AND other.actor_id <> '')
    AND other.id NOT IN (
        SELECT unnest(ARRAY[movement_id, reversing_id]) FROM stock_reversals WHERE bar_id = $1
    )
)
GROUP BY 1 ORDER BY 1
"""


class ReversalQueries(Reader):
    """Ids must be well-formed."""

    async def of_movements(self, bar_id: str, ids: Collection[str]) -> Sequence[StockReversal]:
        """Returns the reversals in which these movements are either the reversed or the new one."""
        return await self._entities(STOCK_REVERSALS, _OF_MOVEMENTS, bar_id, list(ids))

    async def deliveries_near(
        self, bar_id: str, movement_ids: Collection[str]
    ) -> Sequence[Delivery]:
        """Returns the deliveries whose ids have the timestamp of one of these movements' ids."""
        prefixes = sorted({one[:_ID_TIMESTAMP_LENGTH] for one in movement_ids})
        return await self._entities(DELIVERIES, _DELIVERIES_NEAR, bar_id, prefixes)

    async def restocked_ids(self, bar_id: str, movement_ids: Collection[str]) -> tuple[str, ...]:
        """Returns the ingredients of these movements that have received other stock, which is not
        reversed, since the count that each movement is or follows."""
        return await self._column(_RESTOCKED, bar_id, list(movement_ids))

    async def later_entries(
        self, movements: Collection[StockMovement], delivery_id: str | None
    ) -> tuple[LaterEntries, ...]:
        """Returns what followed a delivery's movements, or a single one, for each ingredient."""
        first = next(iter(movements))
        records = await self._fetch(
            _LATER,
            first.bar_id,
            sorted({one.ingredient_id for one in movements}),
            delivery_id or first.id,
            first.at_ms,
            delivery_id is not None,
            first.log_index,
            first.count_number is None,
        )
        return tuple(
            LaterEntries(*ids, resizes=tuple(starmap(PackResize, resizes)))
            for *ids, resizes in records
        )
