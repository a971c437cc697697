"""Lets owners export receipts and journals for their accountant."""

import asyncio
import datetime
from typing import Final

from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.billing.till import Receipt, Shift, TillReport
from bitebyte.files.accounting.journal import StaffDay, journal_csv, receipts_csv, staff_csv
from bitebyte.files.accounting.receipt_text import local_time
from bitebyte.read_models.shift_days import report_by_day
from bitebyte.service.bars.bars import Bars
from bitebyte.service.bars.business_days import business_day
from bitebyte.service.billing.tabs import BarRequestContext
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.errors import Busy, Denied
from bitebyte.service.kernel.reads import At
from bitebyte.service.sales.datev import DatevClient, datev_file
from bitebyte.service.sales.reports import Period, refusing_large_reports

LINES_MAX: Final = 100_000
"""Exports are built in memory. A month of a thousand drinks a night is a third of this limit."""
EXPORTS_AT_ONCE_MAX: Final = 3
"""Enough for one export of each kind. Each may take 100 MB."""
_ROWS_AT_ONCE: Final = 200
"""The number of rows that are read in one event loop iteration."""


def default_period(today: datetime.date, kind: str | DatevClient) -> Period:
    """Returns the last seven days. A DATEV file must not reach into the previous financial year."""
    first = today - datetime.timedelta(days=6)
    return Period(first if isinstance(kind, str) else max(first, kind.year_start(today)), today)


class TillExports:
    """An export covers a period of business days, by default the last seven."""

    def __init__(self, backend: Backend, bars: Bars) -> None:
        self._backend = backend
        self._bars = bars
        self._turns = asyncio.Semaphore(EXPORTS_AT_ONCE_MAX)

    async def file(
        self, asking: BarRequestContext, period: Period | None, kind: str | DatevClient
    ) -> At[tuple[str, bytes]]:
        """Returns the name and content of an export. `kind` is `receipts`, `staff`, `journal` or a
        `DatevClient`. Raises Busy, or Denied `report_too_large` or `export_not_possible`."""
        bar = (await self._bars.find_as_owner(asking.caller, asking.bar_ref, asking.intent)).value
        index, now_ms = await self._backend.settle_flushed(asking.intent), self._backend.now_ms()
        days = await self._bars.business_days(bar.id)
        today = business_day(now_ms, bar.timezone, days)
        period = period or default_period(today, kind)
        name = f"{bar.slug}-{period.first}-{period.last}"
        if self._turns.locked():
            raise Busy("This node is busy with other exports. Try again in a moment.")
        async with self._turns:
            if kind == "receipts":
                receipts = await self._all(Receipt, bar, (str(period.first), str(period.last)))
                content = await asyncio.to_thread(receipts_csv, bar, receipts, days)
                return At((f"{name}-receipts.csv", content), index)
            if kind == "staff":
                return At((f"{name}-staff.csv", await self._staff_file(bar, period)), index)
            reports = await self._reports(bar, period)
            if isinstance(kind, str):
                content = await asyncio.to_thread(journal_csv, bar, reports)
                return At((f"{name}-journal.csv", content), index)
            if bar.currency != "EUR":
                raise Denied("export_not_possible", "DATEV is for bars that charge in EUR.")
            now = local_time(now_ms, bar.timezone)
            content = await asyncio.to_thread(datev_file, reports, kind, period, now)
            return At((f"EXTF_{name}.csv", content), index)

    async def _staff_file(self, bar: Bar, period: Period) -> bytes:
        with refusing_large_reports():
            _, rows = await self._backend.queries.reports.staff_by_day(
                bar.id, str(period.first), str(period.last)
            )
        takings = [
            StaffDay(row.group, row.name, row.is_link, row.sales_minor, row.tips_minor)
            for row in rows
        ]
        return await asyncio.to_thread(staff_csv, bar, takings)

    async def _reports(self, bar: Bar, period: Period) -> list[TillReport]:
        """Splits closed daily reports by business day, and returns the parts within the period."""
        first, last = str(period.first), str(period.last)
        days, parts = await self._bars.business_days(bar.id), list[TillReport]()

        def day_of(at_ms: int) -> str:
            return business_day(at_ms, bar.timezone, days).isoformat()

        widened = await self._backend.queries.shifts.report_days(bar.id, first, last)
        for report in await self._all(TillReport, bar, widened):
            parts += report_by_day(report, await self._takings(report), day_of)
        return [one for one in parts if first <= one.shift.business_day <= last]

    async def _takings(self, report: TillReport) -> dict[str, Shift]:
        """Returns the takings by business day. Reads receipts only if the report spans several."""
        queries, shift = self._backend.queries, report.shift
        days = await queries.shifts.receipt_days(report.bar_id, report.number)
        if len(days) <= 1:
            return dict.fromkeys(days, Shift(sales=shift.sales, methods=shift.methods))
        takings, span = dict.fromkeys(days, Shift()), (min(days), max(days))
        after = shift.receipt_number_before
        for left in range(shift.receipt_count, 0, -_ROWS_AT_ONCE):
            count = min(_ROWS_AT_ONCE, left)
            for one in await queries.tabs.of_days(Receipt, report.bar_id, span, after, count):
                takings[one.business_day] = takings[one.business_day].with_receipt(one)
                after = one.number
        return takings

    async def _all[Numbered: (Receipt, TillReport)](
        self, kind: type[Numbered], bar: Bar, days: tuple[str, str]
    ) -> list[Numbered]:
        queries = self._backend.queries.tabs
        rows: list[Numbered] = []
        after = line_count = 0
        while more := await queries.of_days(kind, bar.id, days, after, _ROWS_AT_ONCE):
            rows += more
            after = more[-1].number
            for row in more:
                line_count += 1 + len(
                    row.lines if isinstance(row, Receipt) else row.shift.movements
                )
            if line_count > LINES_MAX:
                raise Denied(
                    "report_too_large", "The export is too large. Choose a shorter period."
                )
        return rows
