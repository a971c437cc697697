"""What tests of every part may use: asyncio for async tests, and a fresh database each."""

import asyncio
import itertools
from collections.abc import Iterator
from pathlib import Path

import pytest
import structlog
from databases import create_database, drop_database

from bitebyte.repository.postgres.embedded import EmbeddedPostgres

# The default draws each frame's local variables with Rich, which takes seconds per exception.
structlog.dev.ConsoleRenderer.get_active().exception_formatter = structlog.dev.plain_traceback

_numbers = itertools.count(1)

SHARED_CONNECTIONS_MAX = 80
"""Members of several files are open on one server at the same time, with up to 14 each."""


@pytest.fixture(scope="session")
def anyio_backend() -> str:
    """Tests marked `anyio` run on asyncio's own loop: on uvloop a failing test was seen to hang
    the whole run instead of failing."""
    return "asyncio"


@pytest.fixture(scope="session")
def postgres_server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[EmbeddedPostgres]:
    """One real server, safe settings and all, shared by the whole run."""
    data_dir: Path = tmp_path_factory.mktemp("shared-postgres")
    with asyncio.Runner() as runner:
        server = runner.run(
            EmbeddedPostgres.start(data_dir, connections_max=SHARED_CONNECTIONS_MAX)
        )
        yield server
        runner.run(server.stop())


@pytest.fixture
def postgres_dsn(
    postgres_server: EmbeddedPostgres, request: pytest.FixtureRequest
) -> Iterator[str]:
    """The DSN of an empty database of this test alone. It already has its schema if the fixture
    `database` would create that anyway."""
    yield from _database(postgres_server, migrated="database" in request.fixturenames)


@pytest.fixture
def joiner_dsn(postgres_server: EmbeddedPostgres, request: pytest.FixtureRequest) -> Iterator[str]:
    """The same for a second member, and the fixture `joiner`."""
    yield from _database(postgres_server, migrated="joiner" in request.fixturenames)


def _database(server: EmbeddedPostgres, *, migrated: bool) -> Iterator[str]:
    name = f"test_{next(_numbers)}"
    yield asyncio.run(create_database(server, name, migrated=migrated))
    asyncio.run(drop_database(server, name))
