"""Fixtures that give each test its own open database on the shared PostgreSQL server."""

import asyncio
from collections.abc import AsyncIterator
from pathlib import Path

import pytest
from repository_examples import CONF_STATE, IDENTITY

from bitebyte.repository.database import Database
from bitebyte.repository.postgres.embedded import EmbeddedPostgres


@pytest.fixture
async def database(postgres_dsn: str) -> AsyncIterator[Database]:
    """An empty, bootstrapped database whose log is loaded."""
    opened = await Database.open(postgres_dsn)
    await opened.bootstrap(IDENTITY, CONF_STATE, log_begins_after=0)
    await opened.log.load()
    yield opened
    await opened.close()


@pytest.fixture
async def joiner(joiner_dsn: str) -> AsyncIterator[Database]:
    """The database of a second member, which has joined but has received no data yet."""
    opened = await Database.open(joiner_dsn)
    await opened.join(IDENTITY.cluster_id, "node-4")
    await opened.log.load()
    yield opened
    await opened.close()


@pytest.fixture(scope="session")
def stopped_data_dir(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """An initialized data directory. Copying it is faster than running initdb again."""
    data_dir = tmp_path_factory.mktemp("stopped-postgres")

    async def make() -> None:
        await (await EmbeddedPostgres.start(data_dir)).stop()

    asyncio.run(make())
    return data_dir
