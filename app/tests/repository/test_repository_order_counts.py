"""The order counts for metrics stay correct after every kind of write, without a table scan."""

from contextlib import closing

import asyncpg
import pytest
from repository_examples import ONE_OF_EACH, build_order, numbered_id
from snapshot_scene import SNAPSHOT_INDEX, STATE_HASH, export, fill, stage

from bitebyte.domain.orders.order import Order
from bitebyte.raft.types import HardState
from bitebyte.repository.database import Database
from bitebyte.repository.migrations import load_migrations, migrate
from bitebyte.repository.reads.metrics import DatabaseStatistics, Open
from bitebyte.repository.tables import ORDERS
from bitebyte.repository.types import AppliedEntry, FlushBatch

pytestmark = pytest.mark.anyio

BAR = [row for row in ONE_OF_EACH if not isinstance(row, Order)]
OPEN = ("placed", "ready")
NONE = Open(0, None)


def order(at_ms: int, status: str = "placed") -> Order:
    return build_order(numbered_id(at_ms), placed_at_ms=at_ms, status=status)


async def write(database: Database, *orders: Order) -> None:
    index = database.state.applied_index + 1
    applied = (AppliedEntry(index, STATE_HASH, ()),)
    await database.state.flush(FlushBatch(orders, applied, index, STATE_HASH, 1))


async def placed_ready_all(dsn: str) -> tuple:
    with closing(DatabaseStatistics(dsn)) as statistics:
        found = await statistics.look_at_orders(OPEN)
    return *found.open_by_status.values(), found.stored


async def test_each_order_is_counted_once_under_its_current_status(
    database: Database, postgres_dsn: str
) -> None:
    assert await placed_ready_all(postgres_dsn) == (NONE, NONE, 0)
    await fill(database, [*BAR, order(1), order(2), order(3)])
    assert await placed_ready_all(postgres_dsn) == (Open(3, 1), NONE, 3)

    await write(database, order(1, "ready"), order(2, "cancelled"), order(3), order(4))
    assert await placed_ready_all(postgres_dsn) == (Open(2, 3), Open(1, 1), 4)

    await write(database, order(1, "cancelled"))
    assert await placed_ready_all(postgres_dsn) == (Open(2, 3), NONE, 4)


async def test_deleted_and_copied_rows_are_counted(database: Database, postgres_dsn: str) -> None:
    await fill(database, [*BAR, order(1), order(2), order(3)])
    connection = database.log_writer

    gone = await connection.fetch("DELETE FROM orders WHERE placed_at_ms < 3 RETURNING *")
    assert await placed_ready_all(postgres_dsn) == (Open(1, 3), NONE, 1)

    await connection.copy_records_to_table("orders", records=gone)
    assert await placed_ready_all(postgres_dsn) == (Open(3, 1), NONE, 3)


async def test_order_counts_switch_to_a_snapshot_when_it_is_installed_and_keep_updating(
    database: Database, joiner: Database, joiner_dsn: str
) -> None:
    await fill(database, [*BAR, order(1), order(2)])
    await write(joiner, order(9, "cancelled"))
    meta, pieces = await export(database)

    await stage(joiner, meta, pieces)
    assert await placed_ready_all(joiner_dsn) == (NONE, NONE, 1)

    await joiner.snapshots.install(meta, HardState(5, 12, SNAPSHOT_INDEX))
    assert await placed_ready_all(joiner_dsn) == (Open(2, 1), NONE, 2)

    await write(joiner, order(1, "ready"), order(3))
    assert await placed_ready_all(joiner_dsn) == (Open(2, 2), Open(1, 1), 3)


async def test_migration_counts_the_orders_that_already_exist(postgres_dsn: str) -> None:
    connection = await asyncpg.connect(postgres_dsn)
    await migrate(connection, load_migrations()[:35])
    rows = ORDERS.to_columns([order(1), order(2), order(3, "ready"), order(4, "cancelled")])
    # The current upsert writes columns that this schema version lacks.
    later = ORDERS.columns.items() - ORDERS.columns_at(6).items()
    for name, pg_type in later:
        await connection.execute(f"ALTER TABLE orders ADD COLUMN {name} {pg_type}")
    await connection.execute(ORDERS.build_upsert(1), *rows)
    for name, _ in later:
        await connection.execute(f"ALTER TABLE orders DROP COLUMN {name}")

    await migrate(connection, load_migrations())
    await connection.close()

    placed, ready, stored = await placed_ready_all(postgres_dsn)
    assert (placed.count, ready.count, stored) == (2, 1, 4)


async def test_collecting_order_metrics_reads_only_one_order_per_status(
    database: Database, postgres_dsn: str
) -> None:
    await fill(database, [*BAR, *(order(n, OPEN[n % 2]) for n in range(2000))])
    with closing(DatabaseStatistics(postgres_dsn)) as statistics:
        await statistics._fetch("BEGIN")
        await statistics.look_at_orders(OPEN)
        read = await statistics._fetch(
            "SELECT seq_tup_read + idx_tup_fetch FROM pg_stat_xact_user_tables"
            " WHERE relname = 'orders'"
        )
    assert read[0][0] == len(OPEN)
