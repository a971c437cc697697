"""Inspects, retains and expands the PersistentVolumes behind a cluster's PVCs.

Volumes and StorageClasses are cluster-scoped, so the operator may lack permission to read them. In
that case it releases no PVC, and reports why.
"""

from collections.abc import Callable
from typing import Final

import msgspec

from bitebyte_operator.kube import Kube, KubeForbidden, KubeRefused
from bitebyte_operator.model.cluster import BarCluster
from bitebyte_operator.model.observed import Claim, ConfirmedMembers, Observed, Volume
from bitebyte_operator.model.steps import GrowClaim, ReleaseClaim
from bitebyte_operator.resources.naming import APP, KEPT_FOR, RETIRED_MEMBER, Manifest

RETRY_AFTER_S: Final = 120.0
"""The retry delay after a rejected expansion. The quota or StorageClass may have changed by
then."""
REFUSAL_TEXT_MAX: Final = 200
"""The rejection is quoted in a condition's message, which must still have room for the remedy."""


class Volumes:
    """Manages the volumes of one BarCluster. All methods can raise KubeError."""

    def __init__(self, kube: Kube, monotonic: Callable[[], float]) -> None:
        self._kube = kube
        self._monotonic = monotonic
        self._refusals: dict[str, tuple[str, float]] = {}
        """The reason and retry time of each rejected expansion, by PVC uid."""

    async def inspect(self, cluster: BarCluster, observed: Observed) -> Observed:
        """Adds the volumes that may need releasing to `observed`. Idle clusters need no
        requests."""
        uids = {claim.uid for claim in observed.claims}
        self._refusals = {uid: one for uid, one in self._refusals.items() if uid in uids}
        claims = [self._with_refusal(claim) for claim in observed.claims]
        is_missing = False
        for index, claim in enumerate(claims):
            if claim.volume_name and _needs_inspection(claim, cluster, observed):
                claims[index] = await self._with_volume(claim)
        wanted = cluster.spec.storage.storage_class_name
        if any(one.volume is not None and one.is_of_another_class(wanted) for one in claims):
            is_missing = await self._is_missing(wanted or "")
        return msgspec.structs.replace(
            observed, claims=tuple(claims), is_storage_class_missing=is_missing
        )

    async def find_foreign_claims(self, cluster: BarCluster) -> list[Manifest]:
        """Returns other applications' PVCs that have the names of this cluster's. A StatefulSet
        mounts a PVC by its name alone. One without labels counts as made for this cluster."""
        label = "app.kubernetes.io/name"
        names = {cluster.claim_name(ordinal) for ordinal in range(cluster.spec.replicas)}
        found = await self._kube.list(
            "PersistentVolumeClaim", cluster.namespace, selector=f"{label},{label}!={APP}"
        )
        return [one for one in found if one["metadata"]["name"] in names]

    async def release(self, step: ReleaseClaim, cluster: BarCluster) -> None:
        """Deletes the PVC, but only after the API server has confirmed that its volume is
        retained."""
        if step.volume is not None:
            metadata = {
                "resourceVersion": step.volume.resource_version,
                "labels": {KEPT_FOR: cluster.name},
                "annotations": {RETIRED_MEMBER: step.retired_member},
            }
            change = {"metadata": metadata, "spec": {"persistentVolumeReclaimPolicy": "Retain"}}
            if not step.volume.is_kept:
                await self._kube.merge("PersistentVolume", "", step.volume.name, change)
        await self._kube.delete("PersistentVolumeClaim", cluster.namespace, step)

    async def grow(self, step: GrowClaim, cluster: BarCluster) -> None:
        """Requests a larger PVC. A rejection is not raised, but reported by later observations."""
        change = {
            "metadata": step.preconditions,
            "spec": {"resources": {"requests": {"storage": step.size}}},
        }
        try:
            await self._kube.merge("PersistentVolumeClaim", cluster.namespace, step.name, change)
        except KubeRefused as error:
            why = str(error).rpartition("is forbidden: ")[2][:REFUSAL_TEXT_MAX]
            self._refusals[step.uid] = (why, self._monotonic() + RETRY_AFTER_S)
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


def _needs_inspection(claim: Claim, cluster: BarCluster, observed: Observed) -> bool:
    # A released PVC can outlive its pod, and only its volume shows that it was released.
    if claim.is_deleting or _is_replacement_candidate(claim, cluster, observed):
        return True
    pod = next((one for one in observed.pods if one.ordinal == claim.ordinal), None)
    if pod is None:
        return cluster.recovery is not None and not cluster.recovery.is_fenced
    if pod.identity is None or not pod.is_ready:
        return True
    return claim.is_of_another_class(cluster.spec.storage.storage_class_name)


def _is_replacement_candidate(claim: Claim, cluster: BarCluster, observed: Observed) -> bool:
    """Returns whether the PVC's member is to be replaced or is unhealthy according to the
    leader."""
    membership = observed.members
    return isinstance(membership, ConfirmedMembers) and any(
        member.id == cluster.requests.replace or not member.is_healthy
        for member in membership.members
        if member.name == cluster.pod_name(claim.ordinal)
    )
