"""Reads the Nodes that a cluster's pods are on, for their zones and cordons."""

import asyncio
from collections.abc import Callable, Sequence
from typing import Final

import msgspec

from bitebyte_operator.kube import Kube, KubeError, KubeForbidden
from bitebyte_operator.model.observed import Pod
from bitebyte_operator.resources.naming import ZONE

REFRESH_S: Final = 5.0
"""Shorter than the idle requeue delay, so that the next reconciliation notices a cordon."""
FORBIDDEN_RETRY_S: Final = 600.0
"""The permission may be granted later, but every refusal is an entry in the audit log."""

DRAIN_TAINTS: Final = frozenset({"ToBeDeletedByClusterAutoscaler", "karpenter.sh/disrupted"})
"""Autoscalers announce a drain with these taints instead of a cordon."""


class Machine(msgspec.Struct, frozen=True, kw_only=True):
    """The defaults describe a Node that could not be read."""

    zone: str = ""
    is_cordoned: bool | None = None


class Machines:
    """A Node cache for one BarCluster, which holds only the machines that its pods are on."""

    def __init__(self, kube: Kube, monotonic: Callable[[], float]) -> None:
        self._kube = kube
        self._monotonic = monotonic
        self._known: dict[str, Machine] = {}
        self._refresh_at_s = 0.0

    async def of_pods(self, pods: Sequence[Pod]) -> dict[str, Machine]:
        """Returns the machines by name. It never fails, because that would block repairs."""
        names = {pod.node for pod in pods if pod.node}
        if names - self._known.keys() or self._monotonic() >= self._refresh_at_s:
            self._refresh_at_s = self._monotonic() + REFRESH_S
            machines = await asyncio.gather(*map(self._read, names))
            self._known = dict(zip(names, machines, strict=True))
        return self._known

    async def _read(self, name: str) -> Machine:
        try:
            node = await self._kube.get("Node", "", name)
        except KubeError as error:
            if isinstance(error, KubeForbidden):
                self._refresh_at_s = self._monotonic() + FORBIDDEN_RETRY_S
            return Machine(zone=self._known.get(name, Machine()).zone)  # Machines do not move.
        if node is None:
            return Machine()
        spec = node.get("spec", {})
        is_draining = any(taint["key"] in DRAIN_TAINTS for taint in spec.get("taints", ()))
        return Machine(
            zone=node["metadata"].get("labels", {}).get(ZONE, ""),
            is_cordoned=spec.get("unschedulable", False) or is_draining,
        )
