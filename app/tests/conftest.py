"""Fixtures for all app tests: the asyncio backend, and a fresh database for each test."""

import asyncio
import itertools
import socket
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
"""Members from several test files share one server, and each uses up to 14 connections."""


def pytest_pycollect_makeitem(name: str, obj: object) -> None:
    """Lets any test function be async or use async fixtures, without a marker. An autouse fixture
    would also reach Hypothesis's state machines, on which anyio's plugin fails."""
    if name.startswith("test_") and callable(obj):
        pytest.mark.usefixtures("anyio_backend")(obj)


@pytest.fixture(scope="session")
def anyio_backend() -> str:
    """Runs async tests on asyncio's own loop. On uvloop, a failing test can hang the run."""
    return "asyncio"


@pytest.fixture(scope="session")
def postgres_server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[EmbeddedPostgres]:
    """One real PostgreSQL server with production settings, shared by the whole test session."""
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
    """The DSN of an empty database for this test only. It is already migrated if the test also
    uses the `database` fixture."""
    yield from _database(postgres_server, migrated="database" in request.fixturenames)


@pytest.fixture
def joiner_dsn(postgres_server: EmbeddedPostgres, request: pytest.FixtureRequest) -> Iterator[str]:
    """The DSN of a second member's database. It is already migrated if the test uses `joiner`."""
    yield from _database(postgres_server, migrated="joiner" in request.fixturenames)


def _database(server: EmbeddedPostgres, *, migrated: bool) -> Iterator[str]:
    name = f"test_{next(_numbers)}"
    yield asyncio.run(create_database(server, name, migrated=migrated))
    asyncio.run(drop_database(server, name))


@pytest.fixture
def closed_url() -> Iterator[str]:
    """A loopback URL that refuses connections, like a node that is down."""
    with socket.socket() as reserved:
        reserved.bind(("127.0.0.1", 0))
        yield f"http://127.0.0.1:{reserved.getsockname()[1]}"
