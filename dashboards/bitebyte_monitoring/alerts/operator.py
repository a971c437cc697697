"""Alerts on the operator. Clusters keep serving without it, but are not repaired."""

from typing import Final

from bitebyte_monitoring.expressions import CLUSTER, NODES, OPERATORS, held, of_barcluster
from bitebyte_monitoring.faults import Fault
from bitebyte_monitoring.rules import Alert, Group, Severity

_OWN: Final = f'job="{OPERATORS}"'
_HIBERNATED: Final = of_barcluster("bitebyte_barcluster_phase", phase="Hibernated")
_LAST_SUCCESS: Final = of_barcluster("bitebyte_operator_last_success_timestamp_seconds")
"""This series exists as soon as an operator starts managing the cluster."""
_SUCCESSES: Final = of_barcluster("bitebyte_operator_reconciles_total", outcome="success")
"""Counts from the operator's start, which also resets the time of the last success."""

OPERATOR_GROUP: Final = Group(
    "bitebyte-operator",
    (
        Alert(
            name="OperatorDown",
            severity=Severity.TICKET,
            # Each namespace may have its own operator, and none is expected outside Kubernetes.
            # The second clause covers installations that have no cluster yet.
            expr="group by (namespace)"
            f' (up{{job="{NODES}",namespace!="",barcluster!=""}}'
            f" unless on ({CLUSTER}) {_LAST_SUCCESS})"
            f" or {held(f'max by (namespace) (bitebyte_operator_is_leader{{{_OWN}}})')} == 0",
            wait="10m",
            summary="No active operator in {{ $labels.namespace }}",
            description="Clusters keep serving, but they are not repaired, scaled or "
            "upgraded, and certificates are not renewed.",
            board="bitebyte-operator",
            fires_on=(Fault.OPERATOR_STOPPED,),
        ),
        Alert(
            name="OperatorStuck",
            severity=Severity.TICKET,
            expr=f"{held(f'time() - {_LAST_SUCCESS}')} > 600 or {held(_SUCCESSES)} == 0",
            wait="5m",
            summary="The operator is failing to reconcile {{ $labels.barcluster }}",
            description="No reconciliation has succeeded in the last 10 minutes, or since the "
            "operator started.",
            board="bitebyte-operator",
        ),
        Alert(
            name="BarClusterUnsettled",
            severity=Severity.TICKET,
            expr=held(of_barcluster("bitebyte_barcluster_condition", condition="Ready"))
            + f" < 1 unless {held(_HIBERNATED)} == 1",
            wait="30m",
            summary="Cluster {{ $labels.barcluster }} has not reached its desired state",
            description="Its Ready condition has not been True for 30 minutes.",
            board="bitebyte-operator",
        ),
    ),
)
