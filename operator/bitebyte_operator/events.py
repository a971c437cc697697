"""Posts Kubernetes events. Delivery is best-effort, because the status has the same information."""

import hashlib
from collections import OrderedDict
from collections.abc import Callable
from typing import Final

import structlog

from bitebyte_operator.kube import Kube, KubeAlreadyExists, KubeError
from bitebyte_operator.model.cluster import BarCluster
from bitebyte_operator.model.decision import Event
from bitebyte_operator.resources.naming import FIELD_MANAGER, Manifest
from bitebyte_operator.timestamps import to_micro_text

log = structlog.get_logger()

DEDUPLICATION_WINDOW_S: Final = 600.0
"""Identical events are posted once per window of this length. The event's name is derived from its
content and window, so this also holds across operator restarts."""
CACHED_EVENTS_MAX: Final = 1000
NOTE_LENGTH_MAX: Final = 1024
"""The API server's limit."""


class EventPoster:
    def __init__(self, kube: Kube, *, instance: str, now_s: Callable[[], float]) -> None:
        self._kube = kube
        self._instance = instance
        self._now_s = now_s
        self._posted: OrderedDict[str, None] = OrderedDict()

    async def post(self, cluster: BarCluster, event: Event) -> None:
        """Posts the event unless it is a duplicate. A KubeError is logged, not raised."""
        manifest = self._manifest(cluster, event)
        name = manifest["metadata"]["name"]
        if name in self._posted:
            return
        self._posted[name] = None
        if len(self._posted) > CACHED_EVENTS_MAX:
            self._posted.popitem(last=False)
        try:
            await self._kube.create(manifest)
        except KubeAlreadyExists:
            return
        except KubeError as error:
            log.warning("event.lost", event_reason=event.reason, reason=str(error))

    def _manifest(self, cluster: BarCluster, event: Event) -> Manifest:
        now_s = self._now_s()
        window = int(now_s // DEDUPLICATION_WINDOW_S)
        key = f"{cluster.uid} {event.reason} {event.message} {window}"
        digest = hashlib.sha256(key.encode()).hexdigest()[:16]
        return {
            "apiVersion": "events.k8s.io/v1",
            "kind": "Event",
            "metadata": {"name": f"{cluster.name}.{digest}", "namespace": cluster.namespace},
            "eventTime": to_micro_text(now_s),
            "type": event.type,
            "reason": event.reason,
            "action": "Reconcile",
            "note": event.message[:NOTE_LENGTH_MAX],
            "reportingController": f"bitebyte.io/{FIELD_MANAGER}",
            "reportingInstance": self._instance,
            "regarding": {
                "apiVersion": "bitebyte.io/v1alpha1",
                "kind": "BarCluster",
                "name": cluster.name,
                "namespace": cluster.namespace,
                **cluster.preconditions,
            },
        }
