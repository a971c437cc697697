"""Queries for access control: a person's history at a bar, and sessions to revoke or delete."""

from collections.abc import Sequence
from typing import Final

from bitebyte.domain.accounts.installation import INSTALLATION_ID
from bitebyte.domain.accounts.sessions import PIN_AGENT
from bitebyte.domain.kernel.ids import is_id
from bitebyte.domain.orders.status import HOLDING, statuses_in
from bitebyte.repository.reads.reader import Reader

WORKPLACES_MAX: Final = 200
"""The number of bars at which a password change revokes credentials. The oldest bars are taken, so
that an intruder cannot push them off the list by creating more."""

REVOKED_MAX: Final = 1_000
"""The limit on sessions or reset links to revoke. It covers a staff of the maximum size."""

OPEN_ITEMS_MAX: Final = 100
"""The limit on a customer's open orders, or tabs, in one look-up. One command reads them all."""

_GRANTS: Final = """
SELECT id::text FROM (
    SELECT DISTINCT ON (bar_id, action) id, actor_id FROM audit_events
    WHERE bar_id = ANY ($1::uuid[])
      AND (action = 'set_payment_provider' OR action = 'add_to_club' AND target_id = $2)
    ORDER BY bar_id, action, at_ms DESC, log_index DESC, id DESC
) AS newest WHERE actor_id = $2 ORDER BY 1
"""
_TENURE: Final = """
SELECT CASE WHEN min(at_ms) = min(at_ms) FILTER (WHERE action = 'join_staff')
            THEN min(at_ms) ELSE 0 END,
       coalesce(max(at_ms), 0)
FROM audit_events
WHERE bar_id = $1 AND target_id = $2 AND action IN ('join_staff', 'change_staff')
"""
_HAS_ORDERED: Final = "SELECT 1 FROM orders WHERE customer_id = $2 AND bar_id = $1 LIMIT 1"
_ORDER_WITHOUT_TABLE: Final = """
SELECT id::text FROM orders
WHERE customer_id = $2 AND bar_id = $1 AND business_day = $3
  AND table_name = '' AND NOT has_left_table
ORDER BY placed_at_ms DESC LIMIT 1
"""
# What staff enter is for their guests, and outlasts their account.
_UNMADE: Final = """orders.status = ANY ($1::text[]) AND NOT EXISTS (
SELECT FROM bar_members WHERE bar_id = orders.bar_id AND account_id = orders.customer_id)"""
_UNMADE_OF_CUSTOMER: Final = f"""
SELECT id::text FROM orders WHERE customer_id = $2 AND {_UNMADE}
ORDER BY placed_at_ms, id LIMIT {OPEN_ITEMS_MAX}
"""
_UNMADE_OF_DELETED: Final = f"""
SELECT orders.id::text FROM bars
JOIN orders ON orders.bar_id = bars.id AND {_UNMADE}
JOIN accounts ON accounts.id = orders.customer_id AND accounts.is_deleted
ORDER BY orders.placed_at_ms DESC, orders.id LIMIT {OPEN_ITEMS_MAX}
"""
_OPEN_TABS: Final = f"""
SELECT id::text FROM tabs WHERE status = 'open' AND customer_ids::jsonb ? $1
UNION SELECT id::text FROM tab_summaries WHERE status = 'open' AND customer_ids::jsonb ? $1
ORDER BY 1 LIMIT {OPEN_ITEMS_MAX}
"""
_WORKPLACES: Final = f"""
SELECT bar_id::text FROM bar_members WHERE account_id = $1 AND role <> ''
ORDER BY bar_id LIMIT {WORKPLACES_MAX}
"""
_HANDED_OVER: Final = f"""
SELECT DISTINCT handed.token_hash FROM sessions AS own
JOIN sessions AS handed ON (handed.id = '') = false AND handed.expires_at_ms = own.expires_at_ms
WHERE (own.id = '') = false AND own.expires_at_ms > $2 AND own.account_id = $1
  AND handed.account_id <> $1 AND starts_with(handed.user_agent, $3)
ORDER BY 1 LIMIT {REVOKED_MAX}
"""
_GRANTED_RESETS: Final = f"""
SELECT DISTINCT target_id FROM audit_events
WHERE bar_id = '{INSTALLATION_ID}' AND at_ms > $2 AND actor_id = $1
  AND action IN ('grant_password_reset', 'grant_password_and_factor_reset')
ORDER BY 1 LIMIT {REVOKED_MAX}
"""
_EXPIRED_SESSIONS: Final = """
(SELECT token_hash FROM sessions WHERE (id = '') = true AND expires_at_ms < $1
 ORDER BY expires_at_ms LIMIT $3)
UNION ALL
(SELECT token_hash FROM sessions WHERE (id = '') = false AND expires_at_ms < $2
 ORDER BY expires_at_ms LIMIT $3)
LIMIT $3
"""


class AccessQueries(Reader):
    """Follows the conventions of `queries`, except that bar ids must be well-formed."""

    async def grant_ids(self, bar_ids: Sequence[str], account_id: str) -> tuple[str, ...]:
        """Returns the ids of the audit events in which the account set a payment provider or added
        itself to the club. Only each bar's latest event of each kind is considered."""
        if not is_id(account_id):
            return ()
        return await self._column(_GRANTS, bar_ids, account_id)

    async def tenure_ms(self, bar_id: str, account_id: str) -> range:
        """Returns the span from first joining or founding the bar to the last staff change."""
        (row,) = await self._fetch(_TENURE, bar_id, account_id)
        return range(row[0], row[1] + 1)

    async def has_ordered(self, bar_id: str, account_id: str) -> bool:
        return is_id(account_id) and bool(await self._fetch(_HAS_ORDERED, bar_id, account_id))

    async def order_without_table(self, bar_id: str, account_id: str, business_day: str) -> str:
        """Returns the id of such an order of the account on that day, or ""."""
        return "".join(await self._column(_ORDER_WITHOUT_TABLE, bar_id, account_id, business_day))

    async def unmade_order_ids(self, account_id: str) -> tuple[str, ...]:
        """Returns the account's unmade orders, except at bars where it works or has worked."""
        return await self._column(_UNMADE_OF_CUSTOMER, statuses_in(HOLDING), account_id)

    async def orphaned_order_ids(self) -> tuple[str, ...]:
        """Like `unmade_order_ids`, for all deleted accounts, newest first."""
        return await self._column(_UNMADE_OF_DELETED, statuses_in(HOLDING))

    async def open_tab_ids(self, account_id: str) -> tuple[str, ...]:
        """Returns the open tabs that the account has ordered on, at all bars."""
        return await self._column(_OPEN_TABS, account_id)

    async def workplace_ids(self, account_id: str) -> tuple[str, ...]:
        """Returns the ids of the bars where the account works, including suspended ones."""
        return await self._column(_WORKPLACES, account_id)

    async def handed_over_sessions(self, account_id: str, now_ms: int) -> tuple[str, ...]:
        """Returns the token hashes of other people's PIN sessions on the account's devices. All
        sessions on a device inherit the first one's expiry, which identifies the device."""
        return await self._column(_HANDED_OVER, account_id, now_ms, PIN_AGENT)

    async def granted_resets(self, administrator_id: str, since_ms: int) -> tuple[str, ...]:
        """Returns the ids of the accounts for which the administrator has issued a reset link."""
        return await self._column(_GRANTED_RESETS, administrator_id, since_ms)

    async def expired_sessions(
        self, *, of_guests_before_ms: int, of_accounts_before_ms: int, limit: int
    ) -> tuple[str, ...]:
        """Returns the token hashes of sessions that expired before the given times."""
        return await self._column(
            _EXPIRED_SESSIONS, of_guests_before_ms, of_accounts_before_ms, limit
        )
