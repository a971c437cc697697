"""Queries for notification recipients, and for orders that staff have not attended to."""

from typing import Final

from bitebyte.repository.reads.reader import Reader

_RECIPIENTS: Final = """
SELECT account_id::text FROM recipients
WHERE ($1::uuid IS NULL OR account_id > $1) AND json_array_length(destinations) > 0
ORDER BY recipients.account_id LIMIT $2
"""
# A destination is an array whose second item is its kind.
_WITH_SERVICES: Final = """
SELECT account_id::text FROM recipients
WHERE EXISTS (SELECT FROM json_array_elements(destinations) AS one WHERE one ->> 1 = 'service')
ORDER BY recipients.account_id LIMIT $1
"""
# An order that was accepted automatically has not changed since it was placed. The inner limit
# bounds the cost at a bar whose staff have accepted many.
_WAITING: Final = """
SELECT number FROM unnest(ARRAY['placed', 'accepted']) AS wanted CROSS JOIN LATERAL (
    SELECT number, placed_at_ms, updated_at_ms FROM orders
    WHERE bar_id = $1 AND status = wanted AND placed_at_ms BETWEEN $2 AND $3
    ORDER BY placed_at_ms DESC LIMIT 50
) AS newest WHERE wanted = 'placed' OR updated_at_ms = placed_at_ms
ORDER BY placed_at_ms, number LIMIT 1
"""


class NotificationQueries(Reader):
    """Follows the conventions of `queries`, except that ids must be well-formed."""

    async def account_ids(self, after: str | None, limit: int) -> tuple[str, ...]:
        """Returns the ids of accounts that have a notification destination, in order."""
        return await self._column(_RECIPIENTS, after, limit)

    async def account_ids_with_services(self, limit: int) -> tuple[str, ...]:
        """Returns the ids of accounts for which an administrator has added a service."""
        return await self._column(_WITH_SERVICES, limit)

    async def waiting_order_number(self, bar_id: str, from_ms: int, until_ms: int) -> int | None:
        """Returns the number of an early order in the period that no person has accepted yet."""
        return await self._value(_WAITING, bar_id, from_ms, until_ms)
