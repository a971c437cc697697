"""Finds the counts that are opening stock: nothing was expected, so they have no variance."""

from collections.abc import Collection
from typing import Final

from bitebyte.repository.reads.reader import Reader

OPENING_COUNTS: Final = """
SELECT counted.movement_id FROM (
    SELECT *, array_agg(movement_id) OVER recounts AS own_ids FROM counts
    WHERE bar_id = $1 AND (ingredient_id, coalesce(stocktake_id, id)) IN (
        SELECT ingredient_id, coalesce(stocktake_id, id) FROM counts
        WHERE bar_id = $1 AND book_base <= 0
    )
    WINDOW recounts AS (PARTITION BY ingredient_id, coalesce(stocktake_id, id))
) AS counted
WHERE (
    SELECT earlier.id FROM stock_movements AS earlier
    WHERE earlier.ingredient_id = counted.ingredient_id AND earlier.at_ms <= counted.at_ms
    AND coalesce(earlier.count_number, 0) < counted.number AND earlier.id <> ALL (own_ids)
    AND earlier.delta_base <> 0 AND earlier.id NOT IN (
        SELECT unnest(ARRAY[movement_id, reversing_id]) FROM stock_reversals WHERE bar_id = $1
    )
    ORDER BY earlier.at_ms LIMIT 1
) IS NULL
"""
"""The movement ids of the opening counts of the bar `$1`. Such a count expected no stock, or
corrects one in its stocktake that did, and no other change precedes it, except reversed ones."""

_STOCKTAKE_VARIANCES: Final = f"""
SELECT stocktake_id::text, ingredient_id::text, coalesce(sum(counted_base - book_base) FILTER (
    WHERE NOT is_opening AND abs(counted_base - book_base) >= precision_base
), 0)::bigint
FROM (
    SELECT *, movement_id IN ({OPENING_COUNTS}) AS is_opening
    FROM counts WHERE bar_id = $1 AND stocktake_id = ANY ($2::uuid[])
) AS marked
GROUP BY 1, 2 HAVING bool_or(is_opening)
"""


class OpeningCountQueries(Reader):
    """Ids must be well-formed."""

    async def variances(
        self, bar_id: str, stocktake_ids: Collection[str]
    ) -> dict[tuple[str, str], int]:
        """Returns the variance without the opening stock, for each stocktake line that has some.
        The key is the ids of the stocktake and the ingredient."""
        records = await self._fetch(_STOCKTAKE_VARIANCES, bar_id, list(stocktake_ids))
        return {(record[0], record[1]): record[2] for record in records}
