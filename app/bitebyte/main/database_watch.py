"""Polls PostgreSQL for metrics in the background, so that a scrape never queries it."""

import asyncio
import contextlib
import time
from collections.abc import Awaitable, Callable
from typing import Final

import structlog

from bitebyte.domain.orders.order import QUEUED_MS_MIN
from bitebyte.main.background import in_background
from bitebyte.main.member import OpenMember
from bitebyte.repository.reads.metrics import (
    DatabaseStatistics,
    Open,
    OrderStatistics,
    Statistics,
)
from bitebyte.service.orders.left_over import queue_start_ms
from bitebyte.telemetry.catalogue.orders import OPEN_STATUSES
from bitebyte.telemetry.catalogue.stock import INGREDIENTS_MAX
from bitebyte.telemetry.metrics import Metrics

INTERVAL_S: Final = 5.0
"""Shorter than a typical Prometheus scrape interval."""

LOOKS_PER_COUNT: Final = 12
"""Table sizes, and counts that scan a whole table, are read once a minute at most."""

ROWS_PER_LOOK: Final = 10_000
"""Reading this many orders or ingredients takes 20 ms. A query skips one poll per this many rows,
which keeps it below 0.5 % of a core for up to a million rows."""

COUNTED_ROWS_PER_LOOK: Final = 25_000
"""The equivalent of ROWS_PER_LOOK for rows that are only counted."""

LOOKS_LEFT_OUT_MAX: Final = 119
"""Every query runs at least once every ten minutes."""

UNITS: Final = {"ul": "ml", "mg": "g", "mpc": "piece"}
"""The display unit for each base unit. Each is a thousand base units."""

log = structlog.get_logger()


def watching_database(
    dsn: str, member: OpenMember, metrics: Metrics
) -> contextlib.AbstractAsyncContextManager[None]:
    """Keeps the metrics of the database and of the flushed state up to date."""
    return in_background(_Watch(DatabaseStatistics(dsn), member, metrics).run())


class _Costly:
    """A query whose cost grows with the data. `read` returns how many polls to skip next."""

    def __init__(self, read: Callable[[], Awaitable[int]]) -> None:
        self._read = read
        self._left_out_count = self._looks_until_due = 0
        self.failure: Exception | None = None
        """The last read's error. The query's metrics are stale until a read succeeds."""

    async def read_if_due(self) -> None:
        if self._looks_until_due:
            self._looks_until_due -= 1
            return
        try:
            left_out_count, self.failure = await self._read(), None
        except Exception as error:  # noqa: BLE001  raised after the other queries have run
            # Back off exponentially, since the cause may be a timeout.
            left_out_count, self.failure = 2 * self._left_out_count + 1, error
        self._left_out_count = self._looks_until_due = min(left_out_count, LOOKS_LEFT_OUT_MAX)


class _Watch:
    def __init__(
        self, statistics: DatabaseStatistics, member: OpenMember, metrics: Metrics
    ) -> None:
        self._statistics = statistics
        self._member = member
        self._metrics = metrics
        self._is_up = True
        self._look_count = 0
        self._costly = tuple(map(_Costly, (self._read_stock, self._read_orders, self._count)))

    async def run(self) -> None:
        try:
            while True:
                await self._look()
                await asyncio.sleep(INTERVAL_S)
        finally:
            self._statistics.close()

    async def _look(self) -> None:
        database = self._metrics.database
        began_s = time.perf_counter()
        try:
            with_tables = self._look_count % LOOKS_PER_COUNT == 0
            self._tell_database(await self._statistics.look(with_tables=with_tables))
            self._look_count += 1
            for part in self._costly:
                await part.read_if_due()
            await self._look_for_confirmed_orders()
            for part in self._costly:
                if part.failure is not None:
                    raise part.failure
        except Exception as error:  # noqa: BLE001  the next poll may succeed
            database.up.set(0)
            database.collection_errors.inc()
            if self._is_up:
                log.warning("database.does_not_answer", reason=str(error) or type(error).__name__)
            self._is_up = False
            return
        if not self._is_up:
            log.info("database.answers_again")
        self._is_up = True
        database.up.set(1)
        database.collection_duration.set(time.perf_counter() - began_s)
        database.last_collection.set(time.time())

    async def _look_for_confirmed_orders(self) -> None:
        """Checks that every order confirmed to a client is in the state once it is flushed."""
        flushed_index = self._member.node.progress.flushed_index
        ids = self._member.app.order_meter.take_confirmed(through_index=flushed_index)
        if not ids:
            return
        missing = await self._statistics.missing_orders(ids)
        orders = self._metrics.orders
        orders.acknowledged_checked.inc(len(ids))
        orders.acknowledged_missing.inc(len(missing))
        if missing:
            log.critical("order.missing", order_ids=missing[:10], count=len(missing))

    def _tell_database(self, found: Statistics) -> None:
        database, activity, totals = self._metrics.database, found.activity, found.totals
        database.connections.set(activity.active, "active")
        database.connections.set(activity.idle, "idle")
        database.connections.set(activity.idle_in_transaction, "idle_in_transaction")
        database.connections_max.set(activity.connections_max)
        database.lock_waits.set(activity.backends_waiting)
        database.longest_transaction.set(activity.longest_transaction_s)
        database.start_time.set(activity.started_at_s)
        database.transactions.set(totals.committed, "committed")
        database.transactions.set(totals.rolled_back, "rolled_back")
        database.deadlocks.set(totals.deadlocks)
        database.temporary_bytes.set(totals.temporary_bytes)
        database.blocks.set(totals.blocks_hit, "hit")
        database.blocks.set(totals.blocks_read, "read")
        database.wal_bytes.set(totals.wal_bytes)
        database.checkpoints.set(totals.checkpoints_timed, "timed")
        database.checkpoints.set(totals.checkpoints_requested, "requested")
        database.database_size.set(totals.database_bytes)
        database.transaction_age.set(totals.transaction_age)
        database.schema_version.set(totals.schema_version)
        if found.tables:
            database.table_size.replace({(t.name,): t.size_bytes for t in found.tables})
            database.dead_rows.replace({(t.name,): t.dead_rows for t in found.tables})

    async def _read_orders(self) -> int:
        orders, found = self._metrics.orders, await self._statistics.look_at_orders(OPEN_STATUSES)
        queued = await queued_orders(self._statistics, found, int(time.time() * 1000))
        for status, one in queued.items():
            orders.open_orders.set(one.count, status)
            orders.oldest_order_age.set(_age_s(one), status)
        orders.stored_orders.set(found.stored)
        return found.bar_count * len(OPEN_STATUSES) // ROWS_PER_LOOK

    async def _read_stock(self) -> int:
        found = await self._statistics.look_at_stock(ingredients_max=INGREDIENTS_MAX)
        stock, levels = self._metrics.stock, found.stock
        for state in ("open", "acknowledged"):
            one = found.alerts.get(state)
            stock.alerts.set(one.count if one else 0, state)
        stock.oldest_alert_age.set(_age_s(found.alerts.get("open")))
        stock.oversold.set(levels.oversold)
        stock.shortfalls.set(levels.with_shortfall)
        stock.omitted.set(found.omitted_count)
        stock.ingredients.set(levels.out, "out")
        stock.ingredients.set(levels.low, "low")
        stock.ingredients.set(levels.uncounted, "uncounted")
        enough = levels.all_of_them - levels.out - levels.low - levels.uncounted
        stock.ingredients.set(enough, "enough")
        named = {(i.bar, i.name, UNITS[i.base_unit]): i for i in found.ingredients}
        stock.available.replace({labels: i.available / 1000 for labels, i in named.items()})
        stock.threshold.replace(
            {
                labels: i.threshold_base / 1000
                for labels, i in named.items()
                if i.threshold_base is not None
            }
        )
        return levels.all_of_them // ROWS_PER_LOOK

    async def _count(self) -> int:
        sessions = await self._statistics.count_sessions()
        self._metrics.requests.sessions.set(sessions.live)
        return max(LOOKS_PER_COUNT - 1, sessions.stored // COUNTED_ROWS_PER_LOOK)


def _age_s(oldest: Open | None) -> float:
    if oldest is None or oldest.oldest_at_ms is None:
        return 0.0
    return max(0.0, time.time() - oldest.oldest_at_ms / 1000)


async def queued_orders(
    statistics: DatabaseStatistics, found: OrderStatistics, now_ms: int
) -> dict[str, Open]:
    """Returns the open orders of `found` by status, without the left-over ones."""
    old_ms = now_ms - QUEUED_MS_MIN
    if all((one.oldest_at_ms or now_ms) >= old_ms for one in found.open_by_status.values()):
        return found.open_by_status
    starts = {
        days.bar_id: queue_start_ms(now_ms, timezone, days)
        for timezone, days in await statistics.bars_with_old_orders(OPEN_STATUSES, old_ms)
    }
    return await statistics.look_at_queues(OPEN_STATUSES, starts)
