"""Lists of tabs, receipts and daily reports, following the conventions of `queries`."""

from collections.abc import Iterator
from typing import Any, Final

import asyncpg
import msgspec

from bitebyte.domain.billing.payment_links import PaymentLink
from bitebyte.domain.billing.tab import Tab, TabLine
from bitebyte.domain.billing.tab_storage import with_rounds
from bitebyte.domain.billing.till import Receipt, TillReport
from bitebyte.repository.reads.cursors import TimeCursor, decode_cursor, encode_cursor
from bitebyte.repository.reads.reader import Reader
from bitebyte.repository.tables import TABLES
from bitebyte.repository.types import Page

PAGE_LINES_MAX: Final = 5_000
"""A page ends early once it exceeds this many lines, because building it blocks the event loop. A
hundred tabs from a long evening stay below the limit."""

_NUMBER_MAX: Final = 2**63 - 1

_LATER_ROUNDS: Final = """(
SELECT coalesce(json_agg(tab_rounds.lines ORDER BY tab_version::bigint)::text, '[]')
FROM tab_rounds
WHERE tabs.status = 'open' AND tab_id = tabs.id AND tab_version::bigint > tabs.version
)"""
_OF_CUSTOMER: Final = """id = ANY(ARRAY(
SELECT id FROM tabs WHERE customer_ids::jsonb ? $4
UNION ALL SELECT id FROM tab_summaries WHERE status = 'open' AND customer_ids::jsonb ? $4
))"""
_decode_rounds = msgspec.json.Decoder(list[list[TabLine]]).decode


def _whole_tab(record: asyncpg.Record) -> Tab:
    *columns, rounds = record
    row = TABLES[Tab.KIND].to_entity(columns)
    assert isinstance(row, Tab)
    return with_rounds(row, _decode_rounds(rounds))


class TabQueries(Reader):
    """Pages are sorted by number, highest first. Ids must be well-formed."""

    async def tabs(
        self, bar_id: str, status: str, limit: int, cursor: str | None, number: int | None = None
    ) -> Page[Tab]:
        return await self._page(
            Tab.KIND, bar_id, limit, cursor, "status = $4", status, number=number
        )

    async def tabs_of_customer(
        self, bar_id: str, customer_id: str, limit: int, cursor: str | None
    ) -> Page[Tab]:
        """Returns the bar's tabs that the customer may see."""
        return await self._page(Tab.KIND, bar_id, limit, cursor, _OF_CUSTOMER, customer_id)

    async def receipts(
        self, bar_id: str, limit: int, cursor: str | None, number: int | None = None
    ) -> Page[Receipt]:
        """Returns the receipts for both payments and refunds."""
        return await self._page(Receipt.KIND, bar_id, limit, cursor, number=number)

    async def reports(self, bar_id: str, limit: int, cursor: str | None) -> Page[TillReport]:
        """Returns the daily reports of closed shifts."""
        return await self._page(TillReport.KIND, bar_id, limit, cursor)

    async def of_days[Numbered: (Receipt, TillReport)](
        self, kind: type[Numbered], bar_id: str, days: tuple[str, str], after: int, limit: int
    ) -> tuple[Numbered, ...]:
        """Returns rows in an inclusive range of business days, ascending after number `after`."""
        where = "bar_id = $1 AND business_day BETWEEN $2 AND $3 AND number > $4"
        rest = f"{where} ORDER BY number LIMIT $5"
        return tuple(await self._select(kind.KIND, rest, bar_id, *days, after, limit))

    async def pending_links(self, after_id: str, limit: int) -> tuple[PaymentLink, ...]:
        """Returns the pending payment links of all bars, oldest first."""
        rest = "status = 'pending' AND id > $1 ORDER BY payment_links.id LIMIT $2"
        return tuple(await self._select(PaymentLink.KIND, rest, after_id, limit))

    async def _page(
        self,
        kind: str,
        bar_id: str,
        limit: int,
        cursor: str | None,
        where: str = "true",
        *more: str | int,
        number: int | None = None,
    ) -> Page[Any]:
        if number is not None:
            where, more = f"{where} AND number = ${4 + len(more)}", (*more, number)
        below = _NUMBER_MAX if cursor is None else decode_cursor(cursor, TimeCursor, kind).at_ms
        rest = f"bar_id = $1 AND number < $2 AND {where} ORDER BY number DESC LIMIT $3"
        rows, line_count = list[Any](), 0
        for row in await self._select(kind, rest, bar_id, below, limit + 1, *more):
            if len(rows) == limit or line_count > PAGE_LINES_MAX:
                after = TimeCursor(kind, rows[-1].number, rows[-1].id)
                return Page(tuple(rows), encode_cursor(after))
            rows.append(row)
            line_count += len(getattr(row, "lines", ()))
        return Page(tuple(rows), None)

    async def _select(self, kind: str, rest: str, *values: object) -> Iterator[Any]:
        table = TABLES[kind]
        columns, decode = table.select_list, table.to_entity
        if kind == Tab.KIND:
            columns, decode = f"{columns}, {_LATER_ROUNDS}", _whole_tab
        query = f"SELECT {columns} FROM {table.name} WHERE {rest}"
        return map(decode, await self._fetch(query, *values))
