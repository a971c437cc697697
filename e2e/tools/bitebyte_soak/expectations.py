"""The growth allowed for each series under the load of `steady_bar`. An unlisted table must not
grow. If you add a growing table, state its rate here and in docs/internals/soak.md."""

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
    "parties": (_PER_GUEST, 150),
    "tab_holders": (_PER_GUEST, 150),
}
"""The maximum (rows, bytes) per order of each table whose rows are never deleted."""

_TRIMMED: Final = {
    "raft_log": (15_000, 32 * _MIB),
    "applied_entry": (102_000, 128 * _MIB),
    "idempotency_records": (48 * (ORDERS_PER_HOUR + 2 * 12) + 1_000, 64 * _MIB),
}
"""The maximum (rows, bytes) of each trimmed table. The figures come from the docs, not from the
code: 10,000 log entries, the events of 100,000 entries, and 48 hours of idempotency keys for
orders and deliveries (a delivery has two). Each includes the growth between two trims."""

_SESSIONS: Final = (
    Grows(_PER_GUEST / 10 + 0.001, slack=15 * GUESTS_PER_HOUR),
    Grows(25, slack=4 * _MIB),
)
"""The limits for sessions. Those of table guests are deleted within 14 hours, but every tenth
guest has an account, whose sessions outlast any run."""

_ROWS_SLACK: Final = 50
"""The extra rows allowed in a growing table, for retried requests."""
_STILL_ROWS_SLACK: Final = 5
"""The extra rows allowed in any other table, such as one for the till or one per regular."""
_TABLE_SLACK_BYTES: Final = 4 * _MIB
"""The space allowed for dead row versions between two vacuum runs."""

_CACHED_ROW_BYTES_MAX: Final = 1024

_BY_KIND: Final[dict[str, Expectation]] = {
    "cached_rows": Bounded(145_000),  # 20,000 for each of six guest kinds, fewer for others
    "descriptors": Flat(slack=15),
    "threads": Flat(slack=2),
    "output_bytes": Grows(100, slack=_MIB),
    "order_output_bytes": Grows(2500, slack=_MIB),  # a placement and four status changes
    "database_flusher_bytes": Bounded(80 * _MIB),  # 64 prepared statements of almost 1 MB
    "database_query_allocated_bytes": Flat(slack=2 * _MIB),
    # 8 MiB at rest, and a report's freed work_mem: 4 for each of two sorts, 8 for a hash table.
    "database_query_resident_bytes": Bounded(24 * _MIB),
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
    """Returns the expectation for a series that `readings` samples."""
    kind, _, subject = name.partition(":")
    match kind:
        case "rows" | "table_bytes":
            rows, size = _table_expectations(subject)
            return rows if kind == "rows" else size
        case "memory_bytes":
            return Flat(slack=2 * _MIB, besides=(f"cached_rows:{subject}", _CACHED_ROW_BYTES_MAX))
        case "folder_bytes":
            return Bounded(320 * _MIB) if subject == "WAL" else Flat(slack=2 * _MIB)
        case _:
            return _BY_KIND[kind]


def is_timing(name: str) -> bool:
    """Returns whether the series depends on how busy the machine is."""
    return name.startswith(("cpu_", "latency_"))


def _table_expectations(table: str) -> tuple[Expectation, Expectation]:
    """Returns the expectations for a table's row count and for its size, including indexes."""
    if table == "sessions":
        return _SESSIONS
    if table in _TRIMMED:
        rows_max, bytes_max = _TRIMMED[table]
        return Bounded(rows_max), Bounded(bytes_max)
    rows, size_bytes = _KEPT.get(table, (0, 0))
    rows_slack = _ROWS_SLACK if rows else _STILL_ROWS_SLACK
    return Grows(rows, rows_slack), Grows(size_bytes, _TABLE_SLACK_BYTES)
