"""Finds the rows that name an ingredient, for a merge or a removal."""

from typing import Final

from bitebyte.domain.inventory.aliases import alias_scope
from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.orders.expired_restore import RESTORE_WITHIN_MS
from bitebyte.domain.orders.status import OPEN, RECALL_WITHIN_MS, OrderStatus
from bitebyte.repository.reads.reader import Reader

_PLACED_WITHIN_MS: Final = 2 * 24 * 3600 * 1000
"""Bounds the scan for orders that have just ended, because only the time of placing is indexed."""

_OPEN: Final = [one.value for one in OrderStatus if one.phase in OPEN]
_ENDED: Final = [one.value for one in OrderStatus if one.phase not in OPEN]

# An id is a UUID, so a search of the JSON text finds it wherever it is nested.
# The ninth of the details is `unfinished_lines`.
_PRODUCTS: Final = """
SELECT id::text FROM products LEFT JOIN product_choices ON product_id = id
WHERE products.bar_id = $1 AND strpos(concat(recipe, groups, details -> 8), $2) > 0
ORDER BY name, id LIMIT $3
"""
_ORDERS: Final = f"""
SELECT id::text FROM (
    SELECT * FROM orders WHERE bar_id = $1 AND status = ANY ($4::text[])
    UNION ALL
    SELECT * FROM orders WHERE bar_id = $1 AND status = ANY ($5::text[])
    AND placed_at_ms >= $6::bigint - {_PLACED_WITHIN_MS}
    AND updated_at_ms >= $6::bigint
        - CASE status WHEN 'expired' THEN {RESTORE_WITHIN_MS} ELSE {RECALL_WITHIN_MS} END
) AS orders
WHERE strpos(concat(reservation, optional_uses, lines), $2) > 0 OR EXISTS (
    SELECT FROM unnest($7::text[]) AS product_id WHERE strpos(lines::text, product_id) > 0
)
ORDER BY placed_at_ms, id LIMIT $3
"""
_ALIASES: Final = "SELECT name FROM name_claims WHERE scope = $1 AND holder_id = $2 ORDER BY name"


class IngredientUses(Reader):
    async def product_ids(self, one: Ingredient, limit: int) -> tuple[str, ...]:
        """Returns the drinks of any status that have it in their recipe or options, by name."""
        return await self._column(_PRODUCTS, one.bar_id, one.id, limit)

    async def order_ids(
        self, one: Ingredient, product_ids: tuple[str, ...], at_ms: int, limit: int
    ) -> tuple[str, ...]:
        """Returns the orders with the ingredient or one of these drinks that are open, or can still
        be recalled or restored. An untracked ingredient appears only in the drink's recipe."""
        return await self._column(
            _ORDERS, one.bar_id, one.id, limit, _OPEN, _ENDED, at_ms, product_ids
        )

    async def aliases(self, one: Ingredient) -> tuple[str, ...]:
        return await self._column(_ALIASES, alias_scope(one.bar_id), one.id)
