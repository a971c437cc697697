"""Log entries that share one row (a run) are read, truncated and compacted like single entries."""

import random
from itertools import groupby
from pathlib import Path

import asyncpg
import pytest
from databases import reopen
from repository_examples import entries
from test_repository_log_compaction import append, flush, stored_indexes

from bitebyte.raft.messages import StorageAppend
from bitebyte.raft.types import Entry, EntryKind
from bitebyte.repository.database import Database
from bitebyte.repository.errors import DamagedDatabase, WriteFailed
from bitebyte.repository.log.rows import RUN_ENTRY_BYTES_MAX, rows_of
from bitebyte.repository.maintenance.backup_source import BackupSource
from bitebyte.repository.migrations import load_migrations, migrate

pytestmark = pytest.mark.anyio

SAMPLE = Path(__file__).with_name("log-run-of-40.lz4")
"""The data of `entries(1, 40)`, as migration 34 stores it."""


async def test_batch_of_entries_is_stored_as_one_row(database: Database, postgres_dsn: str) -> None:
    await append(database, entries(1, 64))

    assert await stored_indexes(postgres_dsn) == (64, 64, 1)


def test_membership_changes_and_large_entries_get_their_own_rows() -> None:
    changes = [Entry(1, index, b"c", EntryKind.CONF_CHANGE) for index in range(201, 221)]
    large = [Entry(1, index, bytes(RUN_ENTRY_BYTES_MAX + 1)) for index in range(221, 241)]

    rows = rows_of([*entries(1, 200), *changes, *large, *entries(241, 260), *entries(261, 280, 2)])

    assert [row[-1] for row in rows] == [128, 72, *[1] * 40, 20, 20]


@pytest.mark.part("components")
@pytest.mark.parametrize("seed", range(4))
async def test_log_matches_a_list_model_under_random_appends_truncations_and_compactions(
    database: Database, postgres_dsn: str, seed: int
) -> None:
    dice, model, log = random.Random(seed), list[Entry](), database.log
    for term in range(1, 41):
        applied = database.state.applied_index
        kept = dice.choice([len(model), dice.randint(applied, len(model))])
        written = entries(kept + 1, kept + dice.choice([1, 11, 12, 40, 128, 129, 300]), term)
        await log.append([StorageAppend(entries=written, hard_state=None, responses=())])
        model[kept:] = written
        applied = dice.randint(applied + 1, len(model))
        await flush(database, applied)
        await log.compact(dice.choice([0, applied, dice.randint(0, applied)]))

        stored = await log.load()
        assert (stored.last_index, list(stored.entries)) == (len(model), model[applied:])
        terms = groupby(model[max(0, log.first_index - 2) :], lambda entry: entry.term)
        assert [(run.term, run.first_index) for run in stored.term_runs] == [
            (one, next(same).index) for one, same in terms
        ]
        for _ in range(10):
            low = dice.randint(log.first_index, len(model) + 1)
            high, bytes_max = low + dice.randint(1, 400), dice.choice([0, 50, 700, 10**6])
            wanted = model[low - 1 : high - 1]
            read = list(await log.fetch(low, high, bytes_max))
            assert read == (wanted if bytes_max == 10**6 else wanted[: max(1, len(read))])
            assert len(read) == 1 or sum(len(entry.data) for entry in read) <= bytes_max
        source = BackupSource(postgres_dsn)
        copied = await source.committed_after(log.first_index - 1, 10**6)
        assert list(copied.entries) == model[log.first_index - 1 : applied]
        snapshot = await source.open_snapshot()
        await snapshot.close()
        assert snapshot.meta.term == model[applied - 1].term


async def test_failed_truncation_leaves_the_run_intact(
    database: Database, postgres_dsn: str
) -> None:
    await append(database, entries(1, 40))
    await database.log_writer.execute("ALTER TABLE raft_log ADD CHECK (term < 2)")

    with pytest.raises(WriteFailed):
        await append(database, entries(30, 31, term=2))

    database = await reopen(database, postgres_dsn)
    assert (await database.log.load()).entries == entries(1, 40)
    await database.close()


@pytest.mark.parametrize(
    ("damage", "told"),
    [
        ("DELETE FROM raft_log", "no entry 129 but 257"),
        ("UPDATE raft_log SET data = substr(data, 1, 99)", "run of raft_log 256 cannot be read"),
        ("UPDATE raft_log SET run_length = 127", "raft_log 256 has 128 entries, not 127"),
    ],
)
async def test_a_damaged_run_is_reported(database: Database, damage: str, told: str) -> None:
    await append(database, entries(1, 300))
    await database.log_writer.execute(f"{damage} WHERE index = 256")

    with pytest.raises(DamagedDatabase, match=told):
        await database.log.load()
    with pytest.raises(DamagedDatabase, match=told):
        await database.log.fetch(100, 301, 10**6)


async def test_recorded_sample_of_a_log_run_still_loads(database: Database) -> None:
    insert = "INSERT INTO raft_log VALUES (40, 1, 0, $1, 40)"
    await database.log_writer.execute(insert, SAMPLE.read_bytes())

    assert (await database.log.load()).entries == entries(1, 40)


async def test_log_in_the_old_row_format_can_be_backed_up_and_extended(postgres_dsn: str) -> None:
    connection = await asyncpg.connect(postgres_dsn)
    await migrate(connection, load_migrations()[:33])
    rows = [(entry.index, entry.data) for entry in entries(1, 20)]
    await connection.executemany("INSERT INTO raft_log VALUES ($1, 1, 0, $2)", rows)
    await connection.execute("UPDATE applied_state SET applied_index = 15")
    await connection.close()

    assert (await BackupSource(postgres_dsn).committed_after(0, 10**6)).entries == entries(1, 15)

    database = await Database.open(postgres_dsn)
    await database.log.load()
    await append(database, entries(21, 60))
    assert await database.log.fetch(1, 61, 10**6) == entries(1, 60)
    await database.close()
