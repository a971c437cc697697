"""Report queries read one consistent state, cover the requested period, and are bounded."""

import asyncpg
import msgspec
import pytest
from repository_examples import (
    BAR_ID,
    GIN_ID,
    build_ingredient,
    build_movement,
    build_order,
    numbered_id,
)

from bitebyte.domain.kernel.entity import Entity
from bitebyte.repository.database import Database
from bitebyte.repository.errors import ReportTooLarge
from bitebyte.repository.reads import reports as reports_module
from bitebyte.repository.reads.reports import DaySpan
from bitebyte.repository.types import AppliedEntry, FlushBatch

pytestmark = pytest.mark.anyio

BEGIN_MS, END_MS = 1_700_000_000_000, 1_700_000_100_000
SPAN = DaySpan("2026-11-23", "2026-11-24", BEGIN_MS, END_MS)


async def store(database: Database, *rows: Entity) -> None:
    applied = (AppliedEntry(1, bytes(32), ()),)
    await database.state.flush(FlushBatch(rows, applied, 1, bytes(32), 1))


async def test_sales_are_grouped_by_business_day_not_by_timestamp(database: Database) -> None:
    days = ("2026-11-22", "2026-11-23", "2026-11-24", "2026-11-25")
    # Each timestamp is on the other side of the period's boundary from its business day.
    times = (BEGIN_MS + 1, BEGIN_MS - 1, END_MS + 1, END_MS - 1)
    orders = [
        msgspec.structs.replace(
            build_order(numbered_id(70 + n), placed_at_ms=at_ms), business_day=day
        )
        for n, (day, at_ms) in enumerate(zip(days, times, strict=True))
    ]
    await store(database, *orders)
    index, (rows, *_) = await database.queries.reports.sales(BAR_ID, SPAN, [BEGIN_MS, END_MS])
    assert index == 1
    told = [(row.business_day, row.orders, row.total_minor) for row in rows if not row.product_id]
    assert told == [(order.business_day, 1, order.total_minor) for order in orders[1:3]]


async def test_sales_by_hour_uses_the_hour_when_an_order_was_placed(database: Database) -> None:
    times = (BEGIN_MS - 1, BEGIN_MS, BEGIN_MS + 10, BEGIN_MS + 10, END_MS + 1)
    orders = [
        msgspec.structs.replace(
            build_order(numbered_id(70 + n), placed_at_ms=at_ms),
            business_day=SPAN.first_day,
            status="placed" if n == 3 else "ready",
        )
        for n, at_ms in enumerate(times)
    ]
    await store(database, *orders)
    hours = [(BEGIN_MS, 23), (BEGIN_MS + 10, 0), (BEGIN_MS + 20, 1)]
    _, rows = await database.queries.reports.sales_by_hour(BAR_ID, SPAN, hours)
    assert [(row.hour, row.orders) for row in rows] == [(23, 2), (0, 1), (1, 1)]
    assert sum(row.revenue_minor for row in rows) == 4 * orders[0].total_minor


async def test_rare_waste_reasons_are_combined_into_one_row(database: Database) -> None:
    wasted = [
        msgspec.structs.replace(
            build_movement(numbered_id(100 + n), at_ms=BEGIN_MS),
            kind="waste",
            delta_base=-10,
            reason=f"reason {n % (reports_module.REASONS_MAX + 3)}",
        )
        for n in range(2 * reports_module.REASONS_MAX)
    ]
    await store(database, build_ingredient(GIN_ID), *wasted)
    _, rows = await database.queries.reports.waste(BAR_ID, SPAN)
    assert len(rows) == reports_module.REASONS_MAX + 1
    assert rows[-1].reason is None
    assert sum(row.quantity for row in rows) == 10 * len(wasted)


async def test_report_that_times_out_raises_report_too_large(
    database: Database, postgres_dsn: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(reports_module, "_SETTINGS", "SET LOCAL statement_timeout = '50ms'")
    other = await asyncpg.connect(postgres_dsn)
    async with other.transaction():
        await other.execute("LOCK TABLE orders IN ACCESS EXCLUSIVE MODE")
        with pytest.raises(ReportTooLarge):
            await database.queries.reports.sales(BAR_ID, SPAN, [BEGIN_MS, END_MS])
    await other.close()
    index, (rows, *_) = await database.queries.reports.sales(BAR_ID, SPAN, [BEGIN_MS, END_MS])
    assert (index, rows) == (0, [])


async def test_report_with_too_many_rows_raises_report_too_large(
    database: Database, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(reports_module, "ROWS_MAX", 2)
    shelf = [build_ingredient(numbered_id(200 + n), name=f"Gin {n}") for n in range(3)]
    await store(database, *shelf[:2])
    _, rows = await database.queries.reports.stock_use(BAR_ID, SPAN)
    assert len(rows) == 2
    await database.state.flush(
        FlushBatch((shelf[2],), (AppliedEntry(2, bytes(32), ()),), 2, bytes(32), 1)
    )
    with pytest.raises(ReportTooLarge):
        await database.queries.reports.stock_use(BAR_ID, SPAN)
