"""Ensures that only one operator installation manages a BarCluster.

An annotation names the owner. Another operator stands back, and regularly asks through the status
whether the owner is still there. It takes over if the question stays unanswered. See
docs/internals/operator.md for the reasons.
"""

from collections.abc import Callable
from typing import Final

import structlog

from bitebyte_operator.decide.operator_conflict import CHALLENGE_REASON, challenge_condition
from bitebyte_operator.events import EventPoster
from bitebyte_operator.kube import Kube
from bitebyte_operator.model.decision import Event
from bitebyte_operator.model.object_version import ObjectVersion
from bitebyte_operator.model.status import OPERATOR_CONFLICT, Condition, StatusRecord
from bitebyte_operator.parsing import controller_of, read_cluster
from bitebyte_operator.resources.naming import Manifest
from bitebyte_operator.resources.network_policy import admitted_operator_namespace
from bitebyte_operator.resources.owned import OperatorEnvironment
from bitebyte_operator.status import read_status, status_patch

log = structlog.get_logger()

OWNER: Final = "bitebyte.io/managed-by-operator"
"""The BarCluster annotation with the owner's namespace and Lease name."""
CHALLENGE_EVERY_S: Final = 60.0
TAKE_OVER_S: Final = 45.0
"""The time for the owner to answer. Its standby replica takes over within 20 s."""


async def find_owner(kube: Kube, manifest: Manifest, environment: OperatorEnvironment) -> str:
    """Returns the operator that owns the BarCluster, or this one if none does. Raises KubeError."""
    metadata = manifest["metadata"]
    if owner := (metadata.get("annotations") or {}).get(OWNER):
        return owner
    # A BarCluster that release 4 or earlier stored has no annotation. Its NetworkPolicy has the
    # owner's namespace.
    policy = await kube.get("NetworkPolicy", metadata["namespace"], metadata["name"])
    if policy is not None and (controller_of(policy) or {}).get("uid") == metadata["uid"]:
        namespace = admitted_operator_namespace(policy)
        if namespace not in (None, environment.operator_namespace):
            return f"in namespace {namespace}"
    return environment.operator_id


class Ownership:
    """This operator's claim to one BarCluster."""

    def __init__(
        self,
        kube: Kube,
        events: EventPoster,
        environment: OperatorEnvironment,
        *,
        now_s: Callable[[], float],
        monotonic: Callable[[], float],
    ) -> None:
        self._kube = kube
        self._events = events
        self._environment = environment
        self._now_s = now_s
        self._monotonic = monotonic
        self._next_challenge_s = 0.0
        self._unanswered: tuple[str, Condition] | None = None
        self._unanswered_since_s = 0.0

    async def claim(self, manifest: Manifest) -> Manifest | None:
        """Returns the current BarCluster if this operator owns it now, or None if it must stand
        back. Raises KubeError."""
        own_id = self._environment.operator_id
        owner = await find_owner(self._kube, manifest, self._environment)
        if owner == own_id:
            self._unanswered = None
            is_recorded = OWNER in (manifest["metadata"].get("annotations") or {})
            return manifest if is_recorded else await self._record(manifest)
        challenge = read_status(manifest).condition(OPERATOR_CONFLICT)
        if challenge is None or challenge.reason != CHALLENGE_REASON:
            self._unanswered = None
            if self._monotonic() >= self._next_challenge_s:
                await self._challenge(manifest, owner)
            return None
        if self._unanswered != (owner, challenge):
            self._unanswered, self._unanswered_since_s = (owner, challenge), self._monotonic()
        if self._monotonic() < self._unanswered_since_s + TAKE_OVER_S:
            return None
        manifest = await self._write_condition(await self._record(manifest), None)
        log.warning("barcluster.taken_over", previous=owner)
        message = f"Operator {own_id} has taken over, because operator {owner} no longer responds."
        await self._events.post(read_cluster(manifest), Event("Normal", "OperatorChanged", message))
        return manifest

    async def _challenge(self, manifest: Manifest, owner: str) -> None:
        cluster, own_id = read_cluster(manifest), self._environment.operator_id
        challenge = challenge_condition(cluster, owner, own_id, self._now_s())
        await self._write_condition(manifest, challenge)
        self._next_challenge_s = self._monotonic() + CHALLENGE_EVERY_S
        log.warning("barcluster.owned_elsewhere", owner=owner)
        await self._events.post(cluster, Event("Warning", OPERATOR_CONFLICT, challenge.message))

    async def _record(self, manifest: Manifest) -> Manifest:
        """Writes the annotation. Of two racing operators, the precondition rejects the second."""
        metadata = manifest["metadata"]
        change = ObjectVersion.of(manifest).preconditions
        change["annotations"] = {OWNER: self._environment.operator_id}
        return await self._kube.merge(
            "BarCluster", metadata["namespace"], metadata["name"], {"metadata": change}
        )

    async def _write_condition(self, manifest: Manifest, new: Condition | None) -> Manifest:
        """Replaces the OperatorConflict condition. The rest of the status is written back as it is,
        including any fields of a newer release."""
        patch = status_patch(read_cluster(manifest), StatusRecord(conditions=(new,) if new else ()))
        status = manifest.get("status") or {}
        kept = [one for one in status.get("conditions", ()) if one["type"] != OPERATOR_CONFLICT]
        conditions = [*kept, *patch["status"].get("conditions", ())]
        return await self._kube.apply_status(
            patch | {"status": status | {"conditions": conditions}}
        )
