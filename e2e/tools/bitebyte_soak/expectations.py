"""What each series may do under the load of `steady_bar`. A table that is not named here may not
grow: whoever adds one that does says here by how much, and in docs/internals/soak.md."""

from typing import Final

from bitebyte_soak.steady_bar import GUESTS_PER_HOUR, ORDERS_PER_HOUR, ROUNDS
from bitebyte_soak.verdict import Bounded, Expectation, Flat, Grows

_MIB: Final = 2**20
_PER_GUEST: Final = 1 / ROUNDS

_KEPT: Final = {
    "orders": (1, 2200),
    "order_tabs": (1, 250),
    "stock_movements": (4.5, 2200),
    "audit_events": (_PER_GUEST + 0.01, 200),
    "tabs": (_PER_GUEST, 1100),
    "tab_rounds": (1, 1100),
    "tab_summaries": (_PER_GUEST, 300),
    "receipts": (_PER_GUEST, 500),
    "sales_entries": (1.7, 450),
    "till_keys": (_PER_GUEST + 0.001, 250),
    "till_reports": (0.001, 10),
    "accounts": (_PER_GUEST, 100),
    "guests": (_PER_GUEST, 200),
    "party_members": (_PER_GUEST, 100),
    "tab_holders": (_PER_GUEST, 150),
}
"""Tables whose rows are never deleted: rows and bytes for an order, at most."""

_TRIMMED: Final = {
    "raft_log": (15_000, 32 * _MIB),
    "applied_entry": (102_000, 128 * _MIB),
    "idempotency_records": (48 * (ORDERS_PER_HOUR + 2 * 12) + 1_000, 64 * _MIB),
}
"""Rows and bytes, at most. The figures are what the docs promise, and not taken from the program:
10,000 entries of the log, the events of 100,000, the keys of orders and deliveries for 48 hours
(a delivery's also under its bar); and what comes between two trimmings."""

_SESSIONS: Final = (
    Grows(_PER_GUEST / 10 + 0.001, slack=15 * GUESTS_PER_HOUR),
    Grows(25, slack=4 * _MIB),
)
"""Those of table guests are deleted within 14 hours. Each tenth guest has an account, whose
sessions are kept for longer than any run."""

_ROWS_SLACK: Final = 50
"""Of a table that grows: requests that were repeated."""
_STILL_ROWS_SLACK: Final = 5
"""Of any other: a row for the till, or for each regular."""
_TABLE_SLACK_BYTES: Final = 4 * _MIB
"""Old versions of rows, between two visits of the vacuum."""

_CACHED_ROW_BYTES_MAX: Final = 1024

_BY_KIND: Final[dict[str, Expectation]] = {
    "cached_rows": Bounded(145_000),  # 20,000 of six kinds that guests bring, fewer of the others
    "descriptors": Flat(slack=15),
    "threads": Flat(slack=2),
    "output_bytes": Grows(100, slack=_MIB),
    "database_flusher_bytes": Bounded(80 * _MIB),  # 100 prepared statements of about 0.6 MB
    "database_memory_bytes": Flat(slack=2 * _MIB),
    "database_shared_bytes": Bounded(160 * _MIB),
    "database_descriptors": Flat(slack=50),
    "database_processes": Bounded(22),  # 17 with full pools; autovacuum and one-off connections
    "cpu_ms": Flat(slack=0, share=0.5),
    "cpu_percent": Flat(slack=0, share=0.15),
    "latency_p50_ms": Flat(slack=10, share=1),
    "latency_p99_ms": Flat(slack=250, share=1),
}


def expected(name: str) -> Expectation:
    """Of a series of `readings`."""
    kind, _, subject = name.partition(":")
    match kind:
        case "rows" | "table_bytes":
            rows, size = _of_table(subject)
            return rows if kind == "rows" else size
        case "memory_bytes":
            return Flat(slack=2 * _MIB, besides=(f"cached_rows:{subject}", _CACHED_ROW_BYTES_MAX))
        case "folder_bytes":
            return Bounded(320 * _MIB) if subject == "WAL" else Flat(slack=2 * _MIB)
        case _:
            return _BY_KIND[kind]


def is_timing(name: str) -> bool:
    """Returns whether the series depends on how busy the machine is."""
    return name.partition(":")[0].endswith("_ms")


def _of_table(table: str) -> tuple[Expectation, Expectation]:
    """Of its rows, and of its bytes with indexes."""
    if table == "sessions":
        return _SESSIONS
    if table in _TRIMMED:
        rows_max, bytes_max = _TRIMMED[table]
        return Bounded(rows_max), Bounded(bytes_max)
    rows, size_bytes = _KEPT.get(table, (0, 0))
    rows_slack = _ROWS_SLACK if rows else _STILL_ROWS_SLACK
    return Grows(rows, rows_slack), Grows(size_bytes, _TABLE_SLACK_BYTES)
