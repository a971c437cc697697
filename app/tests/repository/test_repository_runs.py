"""Under high load, applied entries share one row (a run). Readers see no difference."""

from pathlib import Path

import asyncpg
import pytest
from test_repository_state_store import EVENT, batch_of, hash_of

from bitebyte.repository.database import Database
from bitebyte.repository.errors import DamagedDatabase
from bitebyte.repository.packed_entries import RUN_ENTRIES_MAX
from bitebyte.repository.state import store as state_store
from bitebyte.repository.state.applied_entries import RUN_ENTRIES_MIN
from bitebyte.repository.types import AppliedEntry, FlushBatch

pytestmark = pytest.mark.anyio

SAMPLE = Path(__file__).with_name("run-of-40.lz4")
"""Entries 1 to 40 of `batch_of`, as migration 31 stores them. Never regenerate this sample."""


async def test_hash_and_event_pages_do_not_depend_on_run_boundaries(database: Database) -> None:
    entries: list[AppliedEntry] = []
    for count in (3, 2 * RUN_ENTRIES_MAX + 1, RUN_ENTRIES_MIN - 1, RUN_ENTRIES_MIN, 200, 1):
        more = tuple(
            # Every seventh entry has no events, and neither does one whole run.
            AppliedEntry(i, hash_of(i), (EVENT,) if i % 7 and not 320 < i < 460 else (), i)
            for i in range(len(entries) + 1, len(entries) + count + 1)
        )
        await database.state.flush(FlushBatch((), more, more[-1].index, more[-1].state_hash, 1))
        entries += more

    hashes = [(entry.index, entry.state_hash) for entry in entries]
    for limit in (1, 50, 1000):
        assert list(await database.state.hashes(limit)) == hashes[-limit:]
        for after in (0, 3, 4, 130, 131, 259, 260, 291, 319, 523, 524):
            told = [entry for entry in entries[after:] if entry.events]
            assert list(await database.state.events_after(after, limit)) == told[:limit]


async def test_large_flush_uses_few_rows_and_a_run_is_pruned_only_as_a_whole(
    database: Database, postgres_dsn: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(state_store, "APPLIED_ENTRIES_KEPT", 300)
    await database.state.flush(batch_of(first=1, last=1024))
    assert await database.state.oldest_event_index() == 725
    await database.close()

    reopened, connection = await Database.open(postgres_dsn), await asyncpg.connect(postgres_dsn)
    assert await connection.fetchval("SELECT count(*) FROM applied_entry") == 3
    assert await reopened.state.oldest_event_index() == 641
    told = await reopened.state.events_after(0, 1000)
    assert [entry.index for entry in told] == list(range(641, 1025))
    await connection.close()
    await reopened.close()


async def test_recorded_sample_of_a_run_loads_and_a_truncated_one_is_reported_as_damage(
    database: Database, postgres_dsn: str
) -> None:
    connection = await asyncpg.connect(postgres_dsn)
    await connection.execute(
        "INSERT INTO applied_entry VALUES (40, $1, NULL, 40, $2)", hash_of(40), SAMPLE.read_bytes()
    )
    assert await database.state.events_after(0, 100) == batch_of(first=1, last=40).applied

    await connection.execute("UPDATE applied_entry SET run = substr(run, 1, length(run) / 2)")
    await connection.close()
    with pytest.raises(DamagedDatabase, match="applied_entry 40"):
        await database.state.events_after(0, 100)
