"""The volumes behind a bar's claims: looked at, kept, and asked to grow.

Volumes and their classes belong to no namespace, so the operator may lack the right to see them.
It then gives up no claim, and says so.
"""

from collections.abc import Callable
from typing import Final

import msgspec

from bitebyte_operator.kube import Kube, KubeForbidden, KubeRefused
from bitebyte_operator.model import (
    BarCluster,
    Claim,
    ConfirmedMembers,
    GrowClaim,
    Observed,
    ReleaseClaim,
    Volume,
)
from bitebyte_operator.resources.naming import KEPT_FOR, RETIRED_MEMBER

ASK_AGAIN_S: Final = 120.0
"""After a refusal to grow: a quota or the class may have been changed."""
REFUSAL_TEXT_MAX: Final = 200
"""It is part of a condition, and the remedy has to fit behind it."""


class Volumes:
    """Of one BarCluster. All methods raise KubeError."""

    def __init__(self, kube: Kube, monotonic: Callable[[], float]) -> None:
        self._kube = kube
        self._monotonic = monotonic
        self._refusals: dict[str, tuple[str, float]] = {}
        """By the uid of a claim that is there: why it does not grow, and until when that holds."""

    async def look_closer(self, cluster: BarCluster, observed: Observed) -> Observed:
        """The same, with the volumes that may have to be given up. A bar at rest costs no call."""
        uids = {claim.uid for claim in observed.claims}
        self._refusals = {uid: one for uid, one in self._refusals.items() if uid in uids}
        claims = [self._with_refusal(claim) for claim in observed.claims]
        is_missing = False
        for index, claim in enumerate(claims):
            if claim.volume_name and _is_in_question(claim, cluster, observed):
                claims[index] = await self._with_volume(claim)
        wanted = cluster.spec.storage.storage_class_name
        if any(one.volume is not None and one.is_of_another_class(wanted) for one in claims):
            is_missing = await self._is_missing(wanted or "")
        return msgspec.structs.replace(
            observed, claims=tuple(claims), is_storage_class_missing=is_missing
        )

    async def release(self, step: ReleaseClaim, cluster: BarCluster) -> None:
        """The claim is deleted only after the API server has said that its volume stays."""
        if step.volume is not None:
            metadata = {
                "resourceVersion": step.volume.resource_version,
                "labels": {KEPT_FOR: cluster.name},
                "annotations": {RETIRED_MEMBER: step.retired_member},
            }
            change = {"metadata": metadata, "spec": {"persistentVolumeReclaimPolicy": "Retain"}}
            if not step.volume.is_kept:
                await self._kube.merge("PersistentVolume", "", step.volume.name, change)
        await self._kube.delete(
            "PersistentVolumeClaim",
            cluster.namespace,
            step.name,
            uid=step.uid,
            resource_version=step.resource_version,
        )

    async def grow(self, step: GrowClaim, cluster: BarCluster) -> None:
        """A refusal is no error: the next looks tell of it."""
        change = {
            "metadata": {"uid": step.uid, "resourceVersion": step.resource_version},
            "spec": {"resources": {"requests": {"storage": step.size}}},
        }
        try:
            await self._kube.merge("PersistentVolumeClaim", cluster.namespace, step.name, change)
        except KubeRefused as error:
            why = str(error).rpartition("is forbidden: ")[2][:REFUSAL_TEXT_MAX]
            self._refusals[step.uid] = (why, self._monotonic() + ASK_AGAIN_S)
        else:
            self._refusals.pop(step.uid, None)

    def _with_refusal(self, claim: Claim) -> Claim:
        if claim.uid not in self._refusals:
            return claim
        why, until_s = self._refusals[claim.uid]
        is_due = self._monotonic() >= until_s
        return msgspec.structs.replace(claim, growth_refusal=why, may_ask_to_grow=is_due)

    async def _with_volume(self, claim: Claim) -> Claim:
        try:
            found = await self._kube.get("PersistentVolume", "", claim.volume_name)
        except KubeForbidden:
            return msgspec.structs.replace(claim, volume_lookup="forbidden")
        if found is None or found["spec"].get("claimRef", {}).get("uid") != claim.uid:
            return msgspec.structs.replace(claim, volume_lookup="missing")
        metadata = found["metadata"]
        is_retained = found["spec"].get("persistentVolumeReclaimPolicy") == "Retain"
        volume = Volume(
            name=metadata["name"],
            resource_version=metadata["resourceVersion"],
            is_kept=is_retained and KEPT_FOR in metadata.get("labels", {}),
        )
        return msgspec.structs.replace(claim, volume=volume, volume_lookup="found")

    async def _is_missing(self, class_name: str) -> bool:
        try:
            return await self._kube.get("StorageClass", "", class_name) is None
        except KubeForbidden:
            return False


def _is_in_question(claim: Claim, cluster: BarCluster, observed: Observed) -> bool:
    # Also without a pod: a released claim outlives its pod, and only its volume shows the release.
    if claim.is_deleting or _is_ordered_or_unheard(claim, cluster, observed):
        return True
    pod = next((one for one in observed.pods if one.ordinal == claim.ordinal), None)
    if pod is None:
        return cluster.recovery is not None and not cluster.recovery.is_fenced
    if pod.identity is None or not pod.is_ready:
        return True
    return claim.is_of_another_class(cluster.spec.storage.storage_class_name)


def _is_ordered_or_unheard(claim: Claim, cluster: BarCluster, observed: Observed) -> bool:
    """By the leader's answer, which is what the rules go by."""
    answer = observed.members
    return isinstance(answer, ConfirmedMembers) and any(
        member.id == cluster.orders.replace or not member.is_healthy
        for member in answer.members
        if member.name == cluster.pod_name(claim.ordinal)
    )
