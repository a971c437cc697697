"""Checks the operator's Lease for liveness. An idle status is never rewritten, so its age is no
guide."""

import contextlib
import time
from typing import Final

import msgspec

from bitebyte_kubectl.cluster import ClusterState
from bitebyte_kubectl.kubectl import CallFailed, Kubectl
from bitebyte_operator.crashes import read_crash
from bitebyte_operator.decide.crashes import describe_crash
from bitebyte_operator.resources.naming import OPERATOR_APP
from bitebyte_operator.resources.network_policy import admitted_operator_namespace
from bitebyte_operator.timestamps import to_seconds

OPERATORS: Final = f"app.kubernetes.io/name={OPERATOR_APP}"
RENEWED_WITHIN_S: Final = 5.0
"""An operator renews its Lease every two seconds."""


class OperatorLiveness(msgspec.Struct, frozen=True):
    """The liveness of the operator that last managed a cluster."""

    namespace: str
    is_alive: bool | None
    """None if it cannot be determined."""
    text: str


def find_operator(cluster_state: ClusterState) -> OperatorLiveness:
    """Checks the operator's Lease. If the Lease looks stale, this waits RENEWED_WITHIN_S for a
    renewal, because the local clock may be wrong."""
    namespace = cluster_state.cluster.namespace
    try:
        policy = cluster_state.kubectl.get("networkpolicies.networking.k8s.io", cluster_state.name)
        namespace = admitted_operator_namespace(policy or {}) or namespace
        renewals = _renewals(cluster_state.kubectl.within(namespace))
        if not renewals:
            return OperatorLiveness(
                namespace, None, f"unknown: no operator Lease in namespace {namespace}"
            )
        is_alive = any(abs(time.time() - one) < RENEWED_WITHIN_S for one in renewals)
        if not is_alive and any(renewals):
            time.sleep(RENEWED_WITHIN_S)  # noqa: TID251  silence shows only as time passes
            is_alive = any(_renewals(cluster_state.kubectl.within(namespace)) - renewals)
    except CallFailed:
        return OperatorLiveness(
            namespace, None, f"unknown: cannot read Leases in namespace {namespace}"
        )
    state = "running" if is_alive else "NOT RUNNING"
    crash = "" if is_alive else _crash_in(cluster_state.kubectl.within(namespace))
    return OperatorLiveness(namespace, is_alive, f"{state} in namespace {namespace}{crash}")


def _crash_in(kubectl: Kubectl) -> str:
    """Returns a clause about an operator pod's crash, or "" if there is none or it is hidden."""
    with contextlib.suppress(CallFailed):
        for pod in kubectl.list("pods"):
            is_operator = OPERATOR_APP in pod["metadata"].get("labels", {}).values()
            if is_operator and (crash := read_crash(pod, away_since_s=0.0)):
                return f": {describe_crash(crash)}"
    return ""


def _renewals(kubectl: Kubectl) -> set[float]:
    """Returns the renewal time of each operator Lease, or 0 for a released one."""
    leases = kubectl.list("leases.coordination.k8s.io")
    specs = (one.get("spec", {}) for one in leases if OPERATOR_APP in one["metadata"]["name"])
    return {
        to_seconds(one["renewTime"]) if one.get("holderIdentity") and "renewTime" in one else 0.0
        for one in specs
    }
