"""The source of each series that an alert reads, and its behaviour when that source fails.

`test_monitoring_outages.py` tests every alert against these statements, and
`test_monitoring_real_node.py` tests the statements against a real node.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Final


@dataclass(frozen=True)
class Source:
    """Something that must work for a set of series to exist."""

    name: str
    series: frozenset[str]
    symptoms: Mapping[str, float]
    """The series that a member still has while the source is down, with their values."""
    reported_by: str
    """The alert that fires on these symptoms."""
    cluster: str = "night-owl"
    """The cluster of the member that has the symptoms."""


TARGET: Final = Source("target", frozenset({"up"}), {}, "BarAbsent")
PROCESS: Final = Source(
    "process",
    frozenset(
        {
            "bitebyte_acknowledged_orders_missing_total",
            "bitebyte_http_responses_total",
            "bitebyte_order_duration_seconds_bucket",
            "bitebyte_order_duration_seconds_count",
            "bitebyte_orders_total",
            "bitebyte_otel_spans_total",
            "bitebyte_pg_up",
            "bitebyte_raft_append_duration_seconds_bucket",
            "bitebyte_raft_has_leader",
            "bitebyte_raft_is_leader",
            "bitebyte_raft_leader_changes_total",
            "bitebyte_ready",
            "bitebyte_webhook_attempts_total",
        }
    ),
    {"up": 0},
    "BarDown",
)
MEMBER: Final = Source(
    "member",
    frozenset(
        {
            "bitebyte_backup_last_verified_timestamp_seconds",
            "bitebyte_backup_log_archived_timestamp_seconds",
            "bitebyte_peer_healthy",
            "bitebyte_raft_halted_index",
            "bitebyte_raft_state_diverged",
            "bitebyte_raft_term",
            "bitebyte_tls_certificate_expiry_timestamp_seconds",
        }
    ),
    {"up": 1, "bitebyte_raft_has_leader": 0},
    "RaftNoLeader",
)
DATABASE: Final = Source(
    "database",
    frozenset(
        {
            "bitebyte_oldest_open_order_age_seconds",
            "bitebyte_pg_connections",
            "bitebyte_pg_last_collection_timestamp_seconds",
            "bitebyte_pg_longest_transaction_seconds",
            "bitebyte_pg_max_connections",
            "bitebyte_pg_transaction_id_age",
            "bitebyte_pg_volume_available_bytes",
            "bitebyte_pg_volume_size_bytes",
            "bitebyte_stock_available",
            "bitebyte_stock_oldest_open_alert_age_seconds",
            "bitebyte_stock_omitted_low_ingredients",
            "bitebyte_stock_oversold_ingredients",
            "bitebyte_stock_threshold",
        }
    ),
    {"up": 1, "bitebyte_pg_up": 0},
    "PostgresDown",
)
OPERATOR: Final = Source(
    "operator",
    frozenset(
        {
            "bitebyte_barcluster_condition",
            "bitebyte_barcluster_deletion_timestamp_seconds",
            "bitebyte_barcluster_is_copy",
            "bitebyte_barcluster_phase",
            "bitebyte_operator_is_leader",
            "bitebyte_operator_last_success_timestamp_seconds",
            "bitebyte_operator_reconciles_total",
        }
    ),
    {"up": 1},
    "OperatorDown",
    cluster="day",  # a running member in the same cluster would end BarDown
)
SOURCES: Final = (TARGET, PROCESS, MEMBER, DATABASE, OPERATOR)

AFTER_RESTART: Final[Mapping[str, float | None]] = {
    "bitebyte_backup_last_verified_timestamp_seconds": 0,
    "bitebyte_backup_log_archived_timestamp_seconds": 0,
    "bitebyte_pg_last_collection_timestamp_seconds": None,
    "bitebyte_pg_up": 0,
}
"""A node's gauges whose value is lost in a restart during the failure that they report, and the
value that they have then. None means no series. Other gauges are measured again."""

SET_TO_START_TIME: Final = frozenset({"bitebyte_operator_last_success_timestamp_seconds"})
