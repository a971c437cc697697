"""Runs the stateful model test with every row read from and written to PostgreSQL.

The database must hold the same state as memory, and the schema's constraints must accept every
step.
"""

import asyncio
from collections.abc import Iterator
from typing import Any

import pytest
from bar_scene import BarScene
from hypothesis import HealthCheck, settings
from hypothesis.stateful import run_state_machine_as_test
from test_domain_state_machine import BarModel

from bitebyte.domain.apply import apply
from bitebyte.domain.codec import next_state_hash
from bitebyte.domain.commands import AnyCommand
from bitebyte.domain.invariants import check
from bitebyte.domain.kernel.entity import Entity, Key
from bitebyte.domain.kernel.results import Applied
from bitebyte.domain.kernel.view import NotLoaded
from bitebyte.raft.types import ConfState
from bitebyte.repository.database import Database
from bitebyte.repository.postgres.embedded import EmbeddedPostgres
from bitebyte.repository.types import AppliedEntry, FlushBatch, Identity

pytestmark = pytest.mark.part("components")


class StoredState:
    """A state without a cache. Each command loads its rows, and its changes are flushed before
    the next command."""

    def __init__(self, runner: asyncio.Runner, dsn: str) -> None:
        self._run = runner.run
        self._index = 0
        self._hash = bytes(32)
        self._rows: dict[Key, Entity | None] = {}
        self._database = self._run(Database.open(dsn))
        conf_state = ConfState((1,))
        self._run(self._database.bootstrap(Identity(1, 1, "node"), conf_state, log_begins_after=0))
        self._run(self._database.log.load())

    def get(self, key: Key) -> Entity | None:
        if key not in self._rows:
            raise NotLoaded([key])
        return self._rows[key]

    def is_loaded(self, key: Key) -> bool:
        return key in self._rows

    def execute(self, command: AnyCommand) -> Applied:
        self._rows = {}
        self._index += 1
        while True:
            try:
                applied = apply(self, command, self._index)
                break
            except NotLoaded as missing:
                found = self._run(self._database.state.load(missing.keys))
                self._rows |= {key: found.get(key) for key in missing.keys}
        self._hash = next_state_hash(self._hash, self._index, applied, self)
        entry = AppliedEntry(self._index, self._hash, applied.events)
        batch = FlushBatch(applied.changes, (entry,), self._index, self._hash, command.at_ms)
        self._run(self._database.state.flush(batch))
        return applied

    def all_rows(self) -> dict[Key, Entity]:
        async def read() -> dict[Key, Entity]:
            return {row.key: row async for row in self._database.state.all_rows()}

        return self._run(read())

    def close(self) -> None:
        self._run(self._database.close())


class StoredScene(BarScene):
    """A scene that also applies every command through the database."""

    def __init__(self, stored: StoredState) -> None:
        self.stored = stored
        super().__init__()

    def do(self, command: AnyCommand) -> Applied:
        applied = super().do(command)
        assert self.stored.execute(command) == applied
        return applied


@pytest.fixture
def databases(postgres_server: EmbeddedPostgres) -> Iterator[Any]:
    """Yields a factory that creates a `StoredState` on a new, empty database."""
    import asyncpg

    count = 0

    async def create() -> str:
        nonlocal count
        count += 1
        connection = await asyncpg.connect(postgres_server.dsn)
        await connection.execute(f"CREATE DATABASE evening_{count} TEMPLATE template0")
        await connection.close()
        return postgres_server.dsn_of(f"evening_{count}")

    with asyncio.Runner() as runner:
        yield lambda: StoredState(runner, runner.run(create()))


def test_database_and_memory_hold_the_same_state_after_random_commands(databases: Any) -> None:
    class StoredBarModel(BarModel):
        def new_scene(self) -> BarScene:
            return StoredScene(databases())

        def teardown(self) -> None:
            if not hasattr(self, "scene"):
                return
            assert isinstance(self.scene, StoredScene)
            rows = self.scene.stored.all_rows()
            self.scene.stored.close()
            assert check(rows.values()) == []
            assert rows == self.scene.state.rows
            super().teardown()

    run_state_machine_as_test(
        StoredBarModel,
        settings=settings(
            max_examples=6,
            stateful_step_count=25,
            deadline=None,
            suppress_health_check=list(HealthCheck),
        ),
    )
