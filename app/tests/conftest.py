"""What tests of every part may use: asyncio for async tests, and a fresh database each."""

import asyncio
import itertools
from collections.abc import Iterator
from pathlib import Path

import asyncpg
import pytest
from hypothesis import settings

from bitebyte.repository.embedded import EmbeddedPostgres

# How long an example takes says more about the machine's other work than about the code.
settings.register_profile("untimed", deadline=None)
settings.load_profile("untimed")

_numbers = itertools.count(1)

SHARED_CONNECTIONS_MAX = 80
"""Members of several files are open on one server at the same time, with up to 14 each."""


LONG_FOLDERS = ("mutation", "simulation")
"""Each file there takes minutes. A run in several processes must not begin one of them last."""


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """Long files first: processes take files in this order."""
    items.sort(key=lambda item: item.path.parent.name not in LONG_FOLDERS)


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
def postgres_dsn(postgres_server: EmbeddedPostgres) -> Iterator[str]:
    """The DSN of an empty database of this test alone."""
    name = f"test_{next(_numbers)}"
    asyncio.run(_execute(postgres_server.dsn, f"CREATE DATABASE {name} TEMPLATE template0"))
    yield postgres_server.dsn_of(name)
    asyncio.run(_execute(postgres_server.dsn, f"DROP DATABASE {name} WITH (FORCE)"))


@pytest.fixture
def joiner_dsn(postgres_server: EmbeddedPostgres) -> Iterator[str]:
    """The DSN of a second database, empty, for whoever joins."""
    asyncio.run(_execute(postgres_server.dsn, "CREATE DATABASE joiner TEMPLATE template0"))
    yield postgres_server.dsn_of("joiner")
    asyncio.run(_execute(postgres_server.dsn, "DROP DATABASE joiner WITH (FORCE)"))


async def _execute(dsn: str, statement: str) -> None:
    connection = await asyncpg.connect(dsn)
    try:
        await connection.execute(statement, timeout=30)
    finally:
        await connection.close()
