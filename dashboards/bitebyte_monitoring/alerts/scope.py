"""Limits every alert to the clusters that it concerns."""

from dataclasses import replace
from typing import Final

from bitebyte_monitoring.expressions import (
    CLUSTER,
    NODES,
    held,
    of_barcluster,
    of_operators,
    per_bar,
    selected,
)
from bitebyte_monitoring.rules import Alert, Group, Recording, team

_EXISTS: Final = "barcluster:bitebyte_exists:group"
_RECONCILED: Final = of_barcluster("bitebyte_operator_last_success_timestamp_seconds")
SCOPE_GROUP: Final = Group(
    "bitebyte-scope",
    (Recording(_EXISTS, f"group by ({CLUSTER}) ({selected('up', job=NODES)} or {_RECONCILED})"),),
    interval="30s",
)

_OPERATOR_MISSING: Final = (
    f"{selected('up', job=NODES, namespace='~.+')}"
    f" unless on () last_over_time({of_operators('bitebyte_operator_is_leader')}[3m]) == 1"
)
_DELETED: Final = (
    f"last_over_time({_EXISTS}[7h]) unless last_over_time({_EXISTS}[3m])"
    f" unless on () ({_OPERATOR_MISSING})"
)
"""Clusters that have lost both their targets and their BarCluster. No alert lasts for more than
six hours without data, and a restart takes less than three minutes."""
_REPORT_ABSENCE: Final = frozenset({"BarDown", "BarAbsent", "OperatorDown"})
"""An outage of the members and the operator together looks like a deletion, and must still fire."""
_COPIES: Final = f"{held(per_bar(of_barcluster('bitebyte_barcluster_is_copy')))} == 1"


def scoped(group: Group) -> Group:
    """Ends the alerts of a deleted cluster, and keeps a test copy's alerts from the bar's staff."""
    rules = (_scoped(rule) if isinstance(rule, Alert) else rule for rule in group.rules)
    return replace(group, rules=tuple(rules))


def _scoped(alert: Alert) -> Alert:
    if alert.name in _REPORT_ABSENCE:
        return alert
    muted = f"{_DELETED} or {_COPIES}" if team(alert) == "bar" else _DELETED
    return replace(alert, expr=f"({alert.expr}) unless on ({CLUSTER}) ({muted})")
