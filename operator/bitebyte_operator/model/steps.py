"""The steps that a reconciliation can take. It takes at most one, and each is idempotent.

The status is written first, conditional on the observed resourceVersion; if that fails, the step is
skipped. A `Latch…` step consists only of that write. A step's `uid` and `resource_version` are
preconditions of its request.
"""

from typing import Self

import msgspec

from bitebyte_operator.model.object_version import ObjectVersion
from bitebyte_operator.model.observed import ObjectRef, Pod, Volume
from bitebyte_operator.model.releases import Images
from bitebyte_operator.model.status import Fence, Recovery


class Step(msgspec.Struct, frozen=True, tag=True):
    """The base class of all steps. Logs, traces and metrics show their class names."""


class LatchClusterId(Step, frozen=True):
    """Records the cluster's id in the status."""

    cluster_id: str


class AddFinalizer(Step, frozen=True):
    resource_version: str


class ApplyObjects(Step, frozen=True):
    """Updates these owned objects to match the spec, using server-side apply."""

    objects: tuple[ObjectRef, ...]
    replicas: int
    """The replica count to apply: the current one, or the initial one for a new StatefulSet."""


class LatchBootstrap(Step, frozen=True):
    """Records in the status which member may bootstrap the cluster."""

    member_id: str


class OrderBootstrap(Step, frozen=True):
    """Sends `POST /admin/v1/bootstrap` to this pod."""

    pod: str
    cluster_id: str
    member_id: str


class SetReplicas(Step, frozen=True):
    """Scales the StatefulSet."""

    replicas: int
    uid: str
    resource_version: str


class AddLearner(Step, frozen=True):
    """Sends `POST /admin/v1/members` with `wants_vote` to the leader. This also marks an existing
    learner for promotion."""

    member_id: str
    name: str
    peer_address: str | None


class ReplaceMember(Step, frozen=True):
    """Sends `POST /admin/v1/members/OLD/replace` to the leader, which adds a learner. Once that has
    caught up, the leader promotes it and removes the old member in one joint change."""

    old_id: str
    member_id: str
    name: str
    peer_address: str | None


class WithdrawLearner(Step, frozen=True):
    """Removes a learner, after checking again that it has not been promoted."""

    member_id: str
    name: str


class TransferLeader(Step, frozen=True):
    """Transfers leadership to another voter."""

    from_id: str
    to_id: str
    to_name: str


class PublishLeader(Step, frozen=True):
    """Points the leader Service's EndpointSlice at this pod."""

    name: str
    ip: str
    uid: str
    resource_version: str


class RemoveMember(Step, frozen=True):
    """Sends `DELETE /admin/v1/members/ID` to the leader, without forcing the removal."""

    member_id: str
    name: str


class DeletePod(Step, ObjectVersion, frozen=True):
    """Deletes a pod, but not its PVC, so that the StatefulSet recreates it."""

    reason: str
    unless_leader: str = ""
    """If set, the leader is rechecked just before the deletion, and the step is dropped if the
    leader has this member id."""
    is_forced: bool = False
    """Skips waiting for the kubelet. The containers may keep running, so this is used only when the
    PVC or the whole cluster is being abandoned."""

    @classmethod
    def for_pod(
        cls, pod: Pod, reason: str, *, unless_leader: str = "", is_forced: bool = False
    ) -> Self:
        return cls(pod.name, pod.uid, pod.resource_version, reason, unless_leader, is_forced)


class ReleaseClaim(Step, ObjectVersion, frozen=True):
    """Labels the volume and sets it to be retained, then deletes the PVC."""

    volume: Volume | None
    """None if the PVC was never bound."""
    retired_member: str


class GrowClaim(Step, ObjectVersion, frozen=True):
    """Requests a larger volume. `size` is a Kubernetes quantity."""

    size: str


class OrphanPods(Step, frozen=True):
    """Deletes the StatefulSet and leaves its pods running."""

    uid: str
    resource_version: str


class LatchFences(Step, frozen=True):
    """Records the complete list of fenced pods in the status."""

    fences: tuple[Fence, ...]


class LatchRecovery(Step, frozen=True):
    """Records the new cluster id in the status, with the survivor as the only member."""

    cluster_id: str
    recovery: Recovery


class StartReleaseCheck(Step, frozen=True):
    """Creates the StatefulSet that asks the spec's node image for its release."""


class EndReleaseCheck(Step, ObjectVersion, frozen=True):
    """Deletes that StatefulSet and its pod."""


class LatchImages(Step, frozen=True):
    """Records in the status which images the members may run."""

    images: Images


class AdoptClaim(Step, ObjectVersion, frozen=True):
    """Annotates the PVC with the recovered cluster's id."""

    cluster_id: str


class StampClaim(Step, ObjectVersion, frozen=True):
    """Annotates the PVC with the retired member whose data it holds. None clears the annotation."""

    retired_member: str | None


class DeleteStatefulSet(Step, frozen=True):
    """Deletes the StatefulSet and its pods, but not the PVCs, during deletion or recovery."""

    uid: str
    resource_version: str


class DeleteClaim(Step, ObjectVersion, frozen=True):
    """Deletes a PVC and its data, as a deleted BarCluster's deletion policy requires."""


class RemoveFinalizer(Step, frozen=True):
    """Removes the finalizer, so that Kubernetes can delete the BarCluster and its owned objects."""

    resource_version: str


class Wait(Step, frozen=True):
    """Does nothing in this reconciliation. `reason` explains why."""

    reason: str


Latch = LatchClusterId | LatchBootstrap | LatchFences | LatchImages | LatchRecovery
MembershipChange = AddLearner | ReplaceMember | WithdrawLearner | RemoveMember | TransferLeader
"""The steps that are requests to the leader."""
