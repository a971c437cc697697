"""Creates, changes and drops databases on the PostgreSQL server that a test run shares."""

import asyncpg

from bitebyte.repository.database import Database
from bitebyte.repository.postgres.embedded import EmbeddedPostgres
from bitebyte_e2e.waiting import DEADLINE_S

_TEMPLATE = "migrated_template"


async def create_database(server: EmbeddedPostgres, name: str, *, migrated: bool = False) -> str:
    """Creates a database and returns its DSN. With `migrated`, the current schema is copied from
    a template, which is much faster than running every migration."""
    if migrated and not await _query(
        server, f"SELECT true FROM pg_database WHERE datname = '{_TEMPLATE}'"
    ):
        await (await Database.open(await create_database(server, _TEMPLATE))).close()
    template = _TEMPLATE if migrated else "template0"
    # The default strategy writes every page to the WAL, which takes twice as long.
    await _query(server, f"CREATE DATABASE {name} TEMPLATE {template} STRATEGY FILE_COPY")
    return server.dsn_of(name)


async def drop_database(server: EmbeddedPostgres, name: str) -> None:
    await _query(server, f"DROP DATABASE {name} WITH (FORCE)")


async def _query(server: EmbeddedPostgres, statement: str) -> object:
    connection = await asyncpg.connect(server.dsn)
    try:
        return await connection.fetchval(statement, timeout=DEADLINE_S)
    finally:
        await connection.close()


async def execute(dsn: str, *statements: str) -> None:
    connection = await asyncpg.connect(dsn)
    for statement in statements:
        await connection.execute(statement)
    await connection.close()


async def reopen(database: Database, dsn: str) -> Database:
    await database.close()
    return await Database.open(dsn)
