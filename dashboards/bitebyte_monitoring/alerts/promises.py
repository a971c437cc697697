"""Alerts on data integrity. Each pages at once, and must never be silenced."""

from typing import Final

from bitebyte_monitoring.expressions import CLUSTER, MEMBER, NODES, held
from bitebyte_monitoring.rules import Alert, Group, Severity

_OWN: Final = f'job="{NODES}"'

PROMISES_GROUP: Final = Group(
    "bitebyte-promises",
    (
        Alert(
            name="AcknowledgedOrderMissing",
            severity=Severity.PAGE,
            expr=f"sum by ({CLUSTER})"
            f" (increase(bitebyte_acknowledged_orders_missing_total{{{_OWN}}}[6h])) > 0",
            wait="0s",
            summary="A confirmed order is missing from the database",
            description="Orders found missing in the last 6 hours: {{ $value | humanize }}. "
            "Read the runbook before restarting or changing anything.",
            board="bitebyte-overview",
        ),
        Alert(
            name="IngredientOversold",
            severity=Severity.PAGE,
            expr=held(f"max by ({CLUSTER}) (bitebyte_stock_oversold_ingredients{{{_OWN}}})")
            + " > 0",
            wait="0s",
            summary="Stock has been oversold",
            description="Reserved stock exceeds stock on hand for {{ $value }} ingredients.",
            board="bitebyte-orders",
        ),
        Alert(
            name="StateDivergence",
            severity=Severity.PAGE,
            expr=held(f"max by ({MEMBER}, peer) (bitebyte_raft_state_diverged{{{_OWN}}})") + " > 0",
            wait="0s",
            summary="State has diverged between {{ $labels.instance }} and {{ $labels.peer }}",
            description="Their state hashes differ at the same log index. Guests may see "
            "different data on different members.",
            board="bitebyte-raft",
        ),
        Alert(
            name="MemberHalted",
            severity=Severity.PAGE,
            expr=held(f"max by ({MEMBER}) (bitebyte_raft_halted_index{{{_OWN}}})") + " > 0",
            wait="0s",
            summary='{{ $labels.instance }} has halted at log entry {{ $value | printf "%.0f" }}',
            description="It cannot apply or store that entry. If all members have halted, no "
            "orders are taken until the entry is voided.",
            board="bitebyte-raft",
        ),
        Alert(
            name="RaftTwoLeaders",
            severity=Severity.PAGE,
            expr=held(
                f'count_values by ({CLUSTER}) ("term", bitebyte_raft_term{{{_OWN}}}'
                f" and bitebyte_raft_is_leader{{{_OWN}}} == 1)"
            )
            + " > 1",
            wait="0s",
            summary="Split brain: multiple leaders in the same term",
            description="{{ $value }} members claim to be the leader of term {{ $labels.term "
            "}}. Confirmed orders may be lost.",
            board="bitebyte-raft",
        ),
    ),
)
