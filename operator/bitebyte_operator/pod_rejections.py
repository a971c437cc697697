"""Finds out why the StatefulSet controller cannot create a pod.

A ResourceQuota, a LimitRange or an admission policy rejects the pod or its PVC, which leaves no
trace except for an event on the StatefulSet. A pod that has lost its labels blocks its own
replacement without any event.
"""

import re
from collections.abc import Callable, Sequence
from typing import Final

from bitebyte_operator.kube import Kube, KubeError
from bitebyte_operator.model.cluster import BarCluster
from bitebyte_operator.model.observed import UNLABELLED_POD, Pod, StatefulSet
from bitebyte_operator.resources.naming import Manifest, Naming

ABSENT_S_MIN: Final = 5.0
"""A deleted pod is normally back sooner, so an ordinary restart causes no request."""
REFRESH_S: Final = 15.0
TEXT_MAX: Final = 400
"""Long enough for a quota's name and its requested, used and allowed amounts."""

_REJECTION: Final = re.compile(
    r"failed error: (?:.*?(?:is forbidden|is invalid|denied the request): )?(.+)", re.DOTALL
)
"""Matches every failure, and leaves out the API server's preamble if there is one."""
_ROUTINE_ENDINGS: Final = ("is being deleted", "already exists")
"""The controller also fails while a pod's or PVC's predecessor is still there."""


class PodRejections:
    """Reads the events of one StatefulSet, only while one of its pods is absent."""

    def __init__(self, kube: Kube, monotonic: Callable[[], float]) -> None:
        self._kube = kube
        self._monotonic = monotonic
        self._absent: dict[str, float] = {}
        """The time at which each absent pod was first missed."""
        self._reasons: dict[str, str] = {}
        self._refresh_at_s = 0.0

    @property
    def overdue(self) -> tuple[str, ...]:
        """The pods that stay absent. They may have no event, because Kubernetes drops most of an
        object's warnings after the first 25."""
        now_s = self._monotonic()
        return tuple(name for name, at_s in self._absent.items() if now_s >= at_s + ABSENT_S_MIN)

    async def find(
        self, cluster: BarCluster, stateful_set: StatefulSet | None, pods: Sequence[Pod]
    ) -> tuple[tuple[str, str], ...]:
        """Returns the name of each rejected pod, and the reason."""
        wanted = range(stateful_set.replicas if stateful_set is not None else 0)
        present = {pod.ordinal for pod in pods}
        absent = [cluster.pod_name(ordinal) for ordinal in wanted if ordinal not in present]
        if absent != list(self._absent):
            self._absent = {name: self._absent.get(name, self._monotonic()) for name in absent}
            self._refresh_at_s = self._monotonic() + ABSENT_S_MIN
            self._reasons = {name: why for name, why in self._reasons.items() if name in absent}
        if stateful_set is not None and absent and self._monotonic() >= self._refresh_at_s:
            self._refresh_at_s = self._monotonic() + REFRESH_S
            await self._refresh(cluster, stateful_set.uid)
        return tuple(self._reasons.items())

    async def _refresh(self, cluster: BarCluster, uid: str) -> None:
        try:
            events = await self._kube.list(
                "Event", cluster.namespace, fields=f"regarding.uid={uid}"
            )
            unlabelled = [name for name in self._absent if await self._is_unlabelled(cluster, name)]
        except KubeError:  # A failed lookup must not block repairs.
            return
        self._reasons = {name: why for name in self._absent if (why := rejection_of(name, events))}
        self._reasons |= dict.fromkeys(unlabelled, UNLABELLED_POD)

    async def _is_unlabelled(self, cluster: BarCluster, pod_name: str) -> bool:
        # The operator may list pods, but not get them.
        found = await self._kube.list("Pod", cluster.namespace, fields=f"metadata.name={pod_name}")
        wanted = Naming(cluster).selector.items()
        return any(wanted - one["metadata"].get("labels", {}).items() for one in found)


def rejection_of(pod_name: str, events: Sequence[Manifest]) -> str:
    """Returns the reason in the newest event about the pod, or "" if that is not a rejection."""
    about_pod: list[tuple[str, str]] = []
    for event in events:
        note = event.get("note", "")
        if f"Pod {pod_name} " in note:
            found = None if note.endswith(_ROUTINE_ENDINGS) else _REJECTION.search(note)
            at = event.get("deprecatedLastTimestamp") or event.get("eventTime") or ""
            about_pod.append((at, found[1][:TEXT_MAX] if found else ""))
    return max(about_pod, default=("", ""))[1]
