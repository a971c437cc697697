"""The base of the classes that query the flushed state."""

from typing import Any

import asyncpg

from bitebyte.repository.availability import reaching_the_database
from bitebyte.repository.tables import Table


class Reader:
    """Every query raises DatabaseUnavailable if the database is down or too slow."""

    def __init__(self, pool: asyncpg.Pool) -> None:
        self._pool = pool

    async def _fetch(self, query: str, *values: object) -> list[asyncpg.Record]:
        with reaching_the_database():
            return await self._pool.fetch(query, *values)

    async def _value(self, query: str, *values: object) -> Any:
        """Returns the first column of the first row, or None without a row."""
        with reaching_the_database():
            return await self._pool.fetchval(query, *values)

    async def _column(self, query: str, *values: object) -> tuple[Any, ...]:
        return tuple(row[0] for row in await self._fetch(query, *values))

    async def _entities(self, table: Table, query: str, *values: object) -> tuple[Any, ...]:
        return tuple(map(table.to_entity, await self._fetch(query, *values)))
