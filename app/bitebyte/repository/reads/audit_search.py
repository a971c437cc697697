"""Searches a bar's audit log, reading a bounded number of entries per page."""

from typing import Any, Final

import msgspec

from bitebyte.domain.audit import ABOUT_A_PERSON
from bitebyte.domain.kernel.audit_event import AuditEvent
from bitebyte.repository.reads.cursors import TimeCursor, decode_cursor, encode_cursor
from bitebyte.repository.reads.log_order import compared_with, order_by
from bitebyte.repository.reads.reader import Reader
from bitebyte.repository.reads.word_match import matches_words, word_patterns
from bitebyte.repository.tables import AUDIT_EVENTS
from bitebyte.repository.types import Page

ENTRIES_SCANNED_MAX: Final = 10_000
"""About a month at a busy bar, where every payment is an entry. The next page continues."""

_OLDEST: Final = (-1, "00000000-0000-0000-0000-000000000000")
_NEWEST: Final = (2**63 - 1, "ffffffff-ffff-ffff-ffff-ffffffffffff")

_BEFORE: Final = compared_with(AUDIT_EVENTS, "at_ms", "<", "$2", "$3")
_NEWEST_FIRST: Final = order_by(AUDIT_EVENTS, "at_ms", "DESC")
_LAST_SCANNED: Final = f"""
SELECT at_ms, id::text FROM audit_events WHERE bar_id = $1 AND {_BEFORE}
{_NEWEST_FIRST} OFFSET $4 LIMIT 1
"""
# People's names are not in the log, so that they can be deleted.
_MATCHES: Final = f"""
SELECT {AUDIT_EVENTS.select_list} FROM audit_events
WHERE bar_id = $1 AND {_BEFORE} AND {compared_with(AUDIT_EVENTS, "at_ms", ">=", "$4", "$5")}
AND ($7::text[] IS NULL OR target_kind = ANY ($7))
AND ($8::text[] IS NULL OR action = ANY ($8))
AND (cardinality($9::text[]) = 0 OR action = ANY ($10::text[]) OR EXISTS (
    SELECT FROM (
        SELECT target_name AS text, false AS is_kind
        UNION ALL
        SELECT concat_ws(' ', change ->> 1, change ->> 2), change ->> 0 = 'kind'
        FROM json_array_elements(changes) AS change
        UNION ALL
        SELECT display_name, false FROM accounts WHERE accounts.id = ANY (ARRAY[
            nullif(actor_id, '')::uuid,
            CASE WHEN target_kind = ANY ($11::text[]) THEN nullif(target_id, '')::uuid END
        ])
    ) AS texts
    HAVING bool_or(is_kind AND trim(text) = ANY ($10::text[]))
    OR {matches_words("string_agg(text, ' ') FILTER (WHERE NOT is_kind)", "$9")}
))
{_NEWEST_FIRST} LIMIT $6
"""


class AuditFilter(msgspec.Struct, frozen=True):
    """The conditions that an entry must meet. The defaults select all entries."""

    target_kinds: tuple[str, ...] | None = None
    actions: tuple[str, ...] | None = None
    text: str = ""
    """Each word occurs in the name of a person or of the target, or in a changed value."""
    text_means: tuple[str, ...] = ()
    """The actions, and values of the field `kind`, that also count as a match for `text`."""


_BULK_ANSWERS: Final = """
SELECT bar_id::text, array_agg(at_ms) FROM audit_events
WHERE action = 'change_kinds' AND json_array_length(changes) = 0 AND target_name LIKE '%, %'
GROUP BY bar_id
"""


class AuditSearch(Reader):
    async def bulk_answer_times(self) -> dict[str, list[int]]:
        """Returns, by bar, the times of the changes to several bottles that are not marked as
        declaring allergens. That includes all below `SINGLE_GUESSES_LEVEL`."""
        return {row[0]: row[1] for row in await self._fetch(_BULK_ANSWERS)}

    async def page(
        self, bar_id: str, wanted: AuditFilter, limit: int, cursor: str | None
    ) -> Page[AuditEvent]:
        """Returns matches, newest first. A short or empty page may still have a next one. Raises
        InvalidCursor or DatabaseUnavailable."""
        mark = None if cursor is None else decode_cursor(cursor, TimeCursor, "audit")
        after = _NEWEST if mark is None else (mark.at_ms, mark.id)
        conditions = (
            wanted.target_kinds,
            wanted.actions,
            word_patterns(wanted.text),
            wanted.text_means,
            sorted(ABOUT_A_PERSON),
        )
        scanned = await self._fetch(_LAST_SCANNED, bar_id, *after, ENTRIES_SCANNED_MAX - 1)
        last = scanned[0] if scanned else None
        rows = await self._fetch(
            _MATCHES, bar_id, *after, *(last or _OLDEST), limit + 1, *conditions
        )
        items: tuple[Any, ...] = tuple(map(AUDIT_EVENTS.to_entity, rows[:limit]))
        end = (items[-1].at_ms, items[-1].id) if len(rows) > limit else last
        return Page(items, None if end is None else encode_cursor(TimeCursor("audit", *end)))
