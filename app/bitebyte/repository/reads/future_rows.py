"""Finds the rows that a wrong clock has dated in the future."""

from typing import Final

from bitebyte.domain.cluster.log_time import KEPT_AS_ISSUED, is_time_field
from bitebyte.domain.kernel.entity import Key
from bitebyte.repository.availability import reaching_the_database
from bitebyte.repository.reads.reader import Reader
from bitebyte.repository.tables import ORDERS, TABLES, Table

_MAY_TAKE_LONG: Final = "SET LOCAL statement_timeout = '60s'; SET LOCAL enable_seqscan = on"
"""These queries are too rare to justify an index, so they scan whole tables."""

_NESTED_TIMES: Final = {
    "failed_attempts": "attempts",
    "inbox_marks": "marks",
    "staff": "invitations api_keys",
    "stocktakes": "lines",
    "tabs": "lines payments",
    "tills": "shift",
    "webhooks": "webhooks",
}
"""Each table's JSON columns whose timestamps are not mirrored in a plain column."""

_HOLDS_LATER_NUMBER: Final = """jsonb_path_exists(
    "{}"::jsonb, 'strict $.** ? (@.type() == "number" && @ > $now)',
    jsonb_build_object('now', $1::bigint)
)"""
_ORDER_NUMBER_LAST: Final = """
SELECT coalesce(max(number), 0) FROM orders WHERE bar_id = $1 AND business_day = $2
"""


class FutureRows(Reader):
    """Reads the flushed state. Raises DatabaseUnavailable."""

    async def keys(self, now_ms: int, day_last: str) -> list[Key]:
        """Returns the keys of rows with a time after `now_ms`, and of orders with a business day
        after `day_last`. A large amount in a JSON column can cause a false positive."""
        keys = list[Key]()
        with reaching_the_database():
            async with self._pool.acquire() as connection, connection.transaction():
                await connection.execute(_MAY_TAKE_LONG)
                for kind, table in TABLES.items():
                    if kind not in KEPT_AS_ISSUED and (query := _query(table)):
                        days = (day_last,) if "$2" in query else ()
                        found = await connection.fetch(query, now_ms, *days)
                        keys += (Key(kind, tuple(row)) for row in found)
        return keys

    async def order_number_last(self, bar_id: str, business_day: str) -> int:
        """Returns the day's highest order number, or 0 if it has no orders."""
        with reaching_the_database():
            async with self._pool.acquire() as connection, connection.transaction():
                await connection.execute(_MAY_TAKE_LONG)
                return await connection.fetchval(_ORDER_NUMBER_LAST, bar_id, business_day)


def _query(table: Table) -> str:
    """Returns the query for the table's future rows, or "" if it has no timestamps."""
    conditions = [f'"{name}" > $1' for name in table.columns if is_time_field(name)]
    conditions += map(_HOLDS_LATER_NUMBER.format, _NESTED_TIMES.get(table.name, "").split())
    if table is ORDERS:
        conditions.append("business_day > $2")
    key = ", ".join(f'"{part}"::text' for part in table.key)
    return f"SELECT {key} FROM {table.name} WHERE {' OR '.join(conditions)}" if conditions else ""
