"""Asks PostgreSQL in the background, so that a scrape never does."""

import asyncio
import contextlib
import time
from collections.abc import AsyncGenerator
from typing import Final

import structlog

from bitebyte.main.member import OpenMember
from bitebyte.repository.statistics import (
    BarStatistics,
    Counts,
    DatabaseStatistics,
    Open,
    Statistics,
)
from bitebyte.telemetry.catalogue.orders import OPEN_STATUSES
from bitebyte.telemetry.catalogue.stock import INGREDIENTS_MAX
from bitebyte.telemetry.metrics import Metrics

INTERVAL_S: Final = 5.0
"""Less than Prometheus usually takes between two scrapes."""

LOOKS_PER_COUNT: Final = 12
"""What has to look at every row is asked once a minute."""

ROWS_PER_LOOK: Final = 10_000
"""Open orders and ingredients that take some milliseconds to read. For each so many, one look
leaves the bars out; they are looked at once a minute at least."""

UNITS: Final = {"ul": "ml", "mg": "g", "mpc": "piece"}
"""People's units; a thousand base units each."""

log = structlog.get_logger()


@contextlib.asynccontextmanager
async def watching_database(dsn: str, member: OpenMember, metrics: Metrics) -> AsyncGenerator[None]:
    """Keeps the metrics of the database and of the flushed state up to date."""
    watch = _Watch(DatabaseStatistics(dsn), member, metrics)
    task = asyncio.create_task(watch.run())
    try:
        yield
    finally:
        task.cancel()
        await asyncio.gather(task, return_exceptions=True)


class _Watch:
    def __init__(
        self, statistics: DatabaseStatistics, member: OpenMember, metrics: Metrics
    ) -> None:
        self._statistics = statistics
        self._member = member
        self._metrics = metrics
        self._is_up = True
        self._looks_without_bars = 0

    async def run(self) -> None:
        looks = 0
        try:
            while True:
                await self._look(counts=looks % LOOKS_PER_COUNT == 0)
                looks += 1
                await asyncio.sleep(INTERVAL_S)
        finally:
            self._statistics.close()

    async def _look(self, *, counts: bool) -> None:
        database = self._metrics.database
        began_s = time.perf_counter()
        try:
            self._tell_database(await self._statistics.look())
            await self._look_at_bars()
            if counts:
                self._tell_counts(await self._statistics.count())
            await self._look_for_confirmed_orders()
        except Exception as error:  # noqa: BLE001  whatever it is, the next look may do better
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

    async def _look_at_bars(self) -> None:
        if self._looks_without_bars:
            self._looks_without_bars -= 1
            return
        found = await self._statistics.look_at_bars(
            open_statuses=OPEN_STATUSES, ingredients_max=INGREDIENTS_MAX
        )
        self._tell_bars(found)
        rows = found.stock.all_of_them + sum(one.count for one in found.orders.values())
        self._looks_without_bars = min(rows // ROWS_PER_LOOK, LOOKS_PER_COUNT - 1)

    async def _look_for_confirmed_orders(self) -> None:
        """What guests were told is placed must be in the state, as soon as that is flushed."""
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
        database.table_size.replace({(t.name,): t.size_bytes for t in found.tables})
        database.dead_rows.replace({(t.name,): t.dead_rows for t in found.tables})

    def _tell_bars(self, found: BarStatistics) -> None:
        orders, stock, levels = self._metrics.orders, self._metrics.stock, found.stock
        for status in OPEN_STATUSES:
            one = found.orders.get(status)
            orders.open_orders.set(one.count if one else 0, status)
            orders.oldest_order_age.set(_age_s(one), status)
        for state in ("open", "acknowledged"):
            one = found.alerts.get(state)
            stock.alerts.set(one.count if one else 0, state)
        stock.oldest_alert_age.set(_age_s(found.alerts.get("open")))
        stock.oversold.set(levels.oversold)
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

    def _tell_counts(self, counts: Counts) -> None:
        self._metrics.orders.stored_orders.set(counts.orders)
        self._metrics.requests.sessions.set(counts.sessions)


def _age_s(oldest: Open | None) -> float:
    if oldest is None or oldest.oldest_at_ms is None:
        return 0.0
    return max(0.0, time.time() - oldest.oldest_at_ms / 1000)
