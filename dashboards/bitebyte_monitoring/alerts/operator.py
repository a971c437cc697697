"""The operator. Bars serve without it, but nobody repairs them."""

from typing import Final

from bitebyte_monitoring.expressions import CLUSTER, NODES, OPERATORS, of_barcluster
from bitebyte_monitoring.faults import Fault
from bitebyte_monitoring.rules import Alert, Group, Severity

_OWN: Final = f'job="{OPERATORS}"'
_HIBERNATED: Final = of_barcluster("bitebyte_barcluster_phase", phase="Hibernated")
_LAST_SUCCESS: Final = of_barcluster("bitebyte_operator_last_success_timestamp_seconds")
"""There from when an operator begins to look after a bar."""

OPERATOR_GROUP: Final = Group(
    "bitebyte-operator",
    (
        Alert(
            name="OperatorDown",
            severity=Severity.TICKET,
            # Each namespace may have its own, and one that acts elsewhere is of no help. Outside
            # Kubernetes nobody misses any. The second part is for whoever has no bar yet.
            expr="group by (namespace)"
            f' (bitebyte_member_info{{job="{NODES}",namespace!="",barcluster!=""}}'
            f" unless on ({CLUSTER}) {_LAST_SUCCESS})"
            f" or max by (namespace) (bitebyte_operator_is_leader{{{_OWN}}}) == 0",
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
            expr=f"time() - {_LAST_SUCCESS} > 600",
            wait="5m",
            summary="The operator is failing to reconcile {{ $labels.barcluster }}",
            description="The last successful reconciliation was {{ $value | humanizeDuration "
            "}} ago.",
            board="bitebyte-operator",
        ),
        Alert(
            name="BarClusterUnsettled",
            severity=Severity.TICKET,
            expr=of_barcluster("bitebyte_barcluster_condition", condition="Ready")
            + f" < 1 unless {_HIBERNATED} == 1",
            wait="30m",
            summary="Cluster {{ $labels.barcluster }} has not reached its desired state",
            description="Its Ready condition has not been True for 30 minutes.",
            board="bitebyte-operator",
        ),
    ),
)
