"""Finds all rows of a bar, in order to load, measure, export or purge it.

A table is included if it has a `bar_id`, or refers to a row that has one.
"""

import contextlib
from collections.abc import AsyncGenerator, Iterable, Iterator, Sequence
from itertools import chain
from typing import Any, Final

from bitebyte.domain.kernel.entity import Entity, Key
from bitebyte.domain.kernel.names import NameClaim
from bitebyte.repository.availability import reaching_the_database
from bitebyte.repository.reads.reader import Reader
from bitebyte.repository.tables import TABLES, Table

_UNREGISTERED: Final = """(
    SELECT * FROM guests
    WHERE NOT EXISTS (SELECT FROM accounts WHERE accounts.id = guests.id AND role <> 'guest')
) AS unregistered"""
"""A table guest's account belongs to the bar only until they register."""

_API_KEYS: Final = """
SELECT account.id FROM bar_members JOIN accounts AS account ON account.id = bar_members.account_id
WHERE bar_id = $1 AND account.key_bar_id <> ''
"""

_PARENTS: Final = {
    "ingredient_id": "ingredients",
    "product_id": "products",
    "order_id": "orders",
    "tab_id": "tabs",
    "receipt_id": "receipts",
    "guest_id": "guests",
    "account_id": _UNREGISTERED,
}
_IRREGULAR: Final = {
    "bars": "id = $1",
    "accounts": f"id IN (SELECT id FROM {_UNREGISTERED} WHERE bar_id = $1 UNION ALL {_API_KEYS})",
    "sessions": f"token_hash IN (SELECT token_hash FROM {_UNREGISTERED} WHERE bar_id = $1)",
    "import_choices": "id IN (SELECT id FROM menu_imports WHERE bar_id = $1)",
    "tab_summaries": "id IN (SELECT id FROM tabs WHERE bar_id = $1)",
    "name_claims": "scope IN ('ingredient:' || $1::uuid, 'product:' || $1, 'barcode:' || $1,"
    " 'alias:' || $1)",
    "seatings": "table_id IN (SELECT (json_array_elements(tables) ->> 0)::uuid"
    " FROM floor_plans WHERE bar_id = $1)",
    "idempotency_records": "",  # They expire in two days, and no index finds them by account.
}
_ALIASES: Final = "scope = 'alias:' || $1"
_MAY_SCAN: Final = "SET LOCAL statement_timeout = '60s'; SET LOCAL enable_seqscan = on"

_ROWS_AT_ONCE: Final = 50
"""The batch size of an export. A row with pictures takes about 100 KiB."""


def _condition(table: Table) -> str:
    if table.name in _IRREGULAR:
        return _IRREGULAR[table.name]
    if "bar_id" in table.columns:
        return f"bar_id = $1::uuid::{table.columns['bar_id']}"
    for column, parent in _PARENTS.items():
        if table.columns.get(column) == "uuid":
            return f"{column} IN (SELECT id FROM {parent} WHERE bar_id = $1)"
    return ""


_CONDITIONS: Final = {
    table: condition
    for table in sorted(TABLES.values(), key=lambda table: "bar_id" in table.columns)
    if (condition := _condition(table))
}
"""Tables reached through a parent come first, so that an interrupted purge leaves no orphans."""


def _size_query(table: Table) -> str:
    # Sum the columns, because the size of a whole row would fetch its TOASTed values.
    size = " + ".join(f'coalesce(pg_column_size("{name}"), 0)' for name in table.columns)
    return f"(SELECT coalesce(sum({size}), 0) FROM {table.name} WHERE {_CONDITIONS[table]})"


class BarRows(Reader):
    """Reads the flushed state. Raises DatabaseUnavailable. Each generator holds a connection and a
    consistent view until it is closed."""

    async def size_bytes(self, bar_id: str) -> int:
        """Returns the stored size of the bar's values, without indexes or row headers. Slow."""
        query = f"SELECT {' + '.join(map(_size_query, _CONDITIONS))}"
        async with self._reading() as connection:
            return await connection.fetchval(query, bar_id)

    async def of_kinds(self, bar_id: str, kinds: Iterable[type[Entity]]) -> Iterator[Entity]:
        """Returns the bar's rows of these kinds, and of its name claims only the aliases. Each kind
        may be from another flush. Iterating decodes the rows, so do that in a thread."""
        found = list[Iterator[Entity]]()
        with reaching_the_database():
            for table in (TABLES[kind.KIND] for kind in kinds):
                where = _ALIASES if table.entity is NameClaim else _CONDITIONS[table]
                query = f"SELECT {table.select_list} FROM {table.name} WHERE {where}"
                found.append(map(table.to_entity, await self._pool.fetch(query, bar_id)))
        return chain(*found)

    async def keys(self, bar_id: str, at_once: int) -> AsyncGenerator[list[Key]]:
        """Yields batches of the bar's row keys, in an order that is safe for deletion."""
        async with self._reading() as connection:
            for table, condition in _CONDITIONS.items():
                key = ", ".join(f'"{part}"::text' for part in table.key)
                query = f"SELECT {key} FROM {table.name} WHERE {condition}"
                cursor = await connection.cursor(query, bar_id)
                while rows := await cursor.fetch(at_once):
                    yield [Key(table.entity.KIND, tuple(row)) for row in rows]

    async def records(self, bar_id: str) -> AsyncGenerator[tuple[Table, Sequence[Any]]]:
        """Yields batches of rows for `Table.to_entity`, skipping tables whose rows expire."""
        async with self._reading() as connection:
            for table, condition in _CONDITIONS.items():
                if table.delete_after_ms is None:
                    query = f"SELECT {table.select_list} FROM {table.name} WHERE {condition}"
                    cursor = await connection.cursor(query, bar_id)
                    while rows := await cursor.fetch(_ROWS_AT_ONCE):
                        yield table, rows

    @contextlib.asynccontextmanager
    async def _reading(self) -> AsyncGenerator[Any]:
        with reaching_the_database():
            async with (
                self._pool.acquire() as connection,
                connection.transaction(isolation="repeatable_read", readonly=True),
            ):
                await connection.execute(_MAY_SCAN)
                yield connection
