"""Remembers what the API server makes of the operator's manifests.

Admission webhooks may change any field, so an object is settled when it is what an apply returns,
rather than what the operator sent.
"""

from collections.abc import Callable
from typing import Final

import msgspec

from bitebyte_operator.drift import Differences, applied_digest, differences
from bitebyte_operator.kube import Kube, KubeError
from bitebyte_operator.model.observed import ObjectRef
from bitebyte_operator.resources.naming import Manifest

CONTESTED_AFTER_APPLIES: Final = 5
CONTESTED_WITHIN_S: Final = 10.0
"""No person edits an object this often, each time so soon after it was reverted."""


class _Applied(msgspec.Struct, frozen=True):
    digest: str
    differences: Differences
    """The changes that admission made to the manifest with this digest."""


class SettledObjects:
    """The settled state of one cluster's objects. Every manifest must be `with_digest`."""

    def __init__(self, kube: Kube, monotonic: Callable[[], float]) -> None:
        self._kube = kube
        self._monotonic = monotonic
        self._applied: dict[ObjectRef, _Applied] = {}
        self._reverts: dict[ObjectRef, tuple[int, float]] = {}
        """How often in a row each object had to be applied again, and when that last happened."""

    def record(self, manifest: Manifest, response: Manifest) -> None:
        """Records the API server's response to applying the manifest."""
        applied = _Applied(applied_digest(manifest), differences(manifest, response))
        self._applied[ref_of(manifest)] = applied

    async def matches(self, wanted: Manifest, found: Manifest) -> bool:
        """Returns whether `found` is what applying `wanted` would leave."""
        changed = differences(wanted, found)
        if not changed:
            return True
        if self._known(wanted) is None and applied_digest(found) == applied_digest(wanted):
            # An earlier operator process applied it. A dry run tells admission from an edit.
            try:
                self.record(wanted, await self._kube.apply(wanted, is_dry_run=True))
            except KubeError:
                return False
        known = self._known(wanted)
        return known is not None and known.differences == changed

    def count_apply(self, manifest: Manifest, *, is_retry: bool) -> bool:
        """Counts an apply before it is recorded. Returns whether another controller keeps undoing
        it. `is_retry` says that the operator has paused since the last one."""
        ref, now_s = ref_of(manifest), self._monotonic()
        count, last_s = self._reverts.get(ref, (0, now_s))
        is_in_a_row = self._known(manifest) and (is_retry or now_s < last_s + CONTESTED_WITHIN_S)
        count = count + 1 if is_in_a_row else 0
        self._reverts[ref] = (count, now_s)
        return count >= CONTESTED_AFTER_APPLIES

    def _known(self, manifest: Manifest) -> _Applied | None:
        known = self._applied.get(ref_of(manifest))
        return known if known is not None and known.digest == applied_digest(manifest) else None


def ref_of(manifest: Manifest) -> ObjectRef:
    return ObjectRef(manifest["kind"], manifest["metadata"]["name"])
