"""Checks that the leader publishes its address in the leader Service's EndpointSlice."""

import ipaddress
from collections.abc import Callable
from typing import Final, NamedTuple

from bitebyte_operator.decide import remedies
from bitebyte_operator.kube import Kube
from bitebyte_operator.model.cluster import BarCluster
from bitebyte_operator.model.observed import StaleEndpoint
from bitebyte_operator.model.steps import PublishLeader
from bitebyte_operator.resources.naming import Manifest, Naming

PUBLISH_S_MAX: Final = 20.0
"""The time that a new leader gets to publish its address, which allows for a few retries."""

_LEADER_TERM: Final = "bitebyte.io/leader-term"


class EndpointCheck(NamedTuple):
    stale: StaleEndpoint | None = None
    faults: tuple[str, ...] = ()


class LeaderEndpoint:
    """Follows one cluster's EndpointSlice. This needs no request while the cluster is idle."""

    def __init__(self, kube: Kube, monotonic: Callable[[], float]) -> None:
        self._kube = kube
        self._monotonic = monotonic
        self._unpublished_since_s: float | None = None
        self.slice: Manifest | None = None
        """The EndpointSlice as last read, here or by a drift check."""
        self.may_have_changed = False
        """Set by a watch event, to have the slice read again."""

    async def check(self, cluster: BarCluster, leader_ip: str, term: int) -> EndpointCheck:
        """Compares the slice with a leader that has just been confirmed."""
        naming = Naming(cluster)
        if ipaddress.ip_address(leader_ip).is_loopback:  # Kubernetes rejects such an endpoint.
            return EndpointCheck()
        if self.may_have_changed or (self.slice and not _is_published(self.slice, leader_ip, term)):
            self.may_have_changed = False
            self.slice = await self._kube.get("EndpointSlice", cluster.namespace, naming.leader)
        found = self.slice
        if found is None or not naming.owns(found) or _is_published(found, leader_ip, term):
            self._unpublished_since_s = None
            return EndpointCheck()
        if self._unpublished_since_s is None:
            self._unpublished_since_s = self._monotonic()
        is_overdue = self._monotonic() >= self._unpublished_since_s + PUBLISH_S_MAX
        # A higher term means an election since the confirmation, unless it lasts.
        is_stale = not _points_to(found, leader_ip) and (_term_of(found) <= term or is_overdue)
        metadata = found["metadata"]
        stale = StaleEndpoint(leader_ip, metadata["uid"], metadata["resourceVersion"])
        faults = (_fault(cluster, is_superseded=_term_of(found) > term),) if is_overdue else ()
        return EndpointCheck(stale if is_stale else None, faults)


async def publish(kube: Kube, step: PublishLeader, cluster: BarCluster) -> None:
    """Leaves the term unchanged, so that the slice still shows whether the leader can write it."""
    endpoint = {
        "addresses": [step.ip],
        "conditions": {"ready": True, "serving": True, "terminating": False},
        "targetRef": {"kind": "Pod", "name": step.name},
    }
    preconditions = {"uid": step.uid, "resourceVersion": step.resource_version}
    change = {"metadata": preconditions, "endpoints": [endpoint]}
    await kube.merge("EndpointSlice", cluster.namespace, Naming(cluster).leader, change)


def _fault(cluster: BarCluster, *, is_superseded: bool) -> str:
    name = Naming(cluster).leader
    if is_superseded:
        command = remedies.recreate_object(cluster, "endpointslice", name)
        remedy = f"Its EndpointSlice has a wrong term. Have it recreated: {command}"
    else:
        remedy = (
            "The leader logs the cause as leader_endpoint.not_written. If that is 401 "
            f"Unauthorized, give the members new tokens: {remedies.restart_members(cluster)}"
        )
    return (
        f"The leader cannot point Service {name} at itself, so every failover depends on the "
        f"operator. {remedy}"
    )


def _is_published(found: Manifest, leader_ip: str, term: int) -> bool:
    return _term_of(found) == term and _points_to(found, leader_ip)


def _points_to(found: Manifest, ip: str) -> bool:
    return any(ip in endpoint["addresses"] for endpoint in found.get("endpoints") or ())


def _term_of(found: Manifest) -> int:
    try:
        return int(found["metadata"].get("annotations", {}).get(_LEADER_TERM, ""))
    except ValueError:
        return 0
