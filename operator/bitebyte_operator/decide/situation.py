"""Derives the facts that rules need from one observation, such as which pod is which member."""

import dataclasses
from functools import cached_property
from typing import Final

from bitebyte_operator.model.cluster import BarCluster
from bitebyte_operator.model.observed import (
    Claim,
    ConfirmedMembers,
    Identity,
    Member,
    Observed,
    Pod,
    StatefulSet,
)
from bitebyte_operator.model.quantities import to_bytes
from bitebyte_operator.model.status import AVAILABLE, Operation, StatusRecord
from bitebyte_operator.resources.naming import MEMBERS_MAX

LAG_ENTRIES_MAX: Final = 1_000
"""A member within this many entries has caught up. This is about one second of typical load."""

VOLUME_ELSEWHERE: Final = ("PersistentVolume's node affinity", "volume node affinity conflict")
"""The scheduler's new and old wording for a volume whose machine does not accept pods."""

ELECTION_S_MAX: Final = 60.0
"""An election normally takes a second or two. After this long, it has failed."""

VOTING_ROLES: Final = frozenset({"Leader", "Voter", "Leaving"})


def quorum_of(voters: int) -> int:
    return voters // 2 + 1


@dataclasses.dataclass(eq=False)
class Situation:
    """One BarCluster at one moment. All properties are derived lazily from the fields."""

    desired: BarCluster
    observed: Observed
    status: StatusRecord
    now_s: float
    fresh_cluster_id: str

    # Kubernetes -----------------------------------------------------------------------------

    @property
    def replicas_wanted(self) -> int:
        return self.desired.spec.replicas

    @property
    def stateful_set(self) -> StatefulSet | None:
        return self.observed.stateful_set

    @cached_property
    def pods(self) -> dict[str, Pod]:
        return {pod.name: pod for pod in self.observed.pods}

    @cached_property
    def outdated_pods(self) -> tuple[Pod, ...]:
        """The pods with an old template revision that are not being deleted. There are none while
        the image is held, because the template is then no longer what the spec asks for."""
        found = self.stateful_set
        if found is None or self.is_image_held:
            return ()
        return tuple(
            pod
            for pod in self.observed.pods
            if pod.revision != found.update_revision and not pod.is_deleting
        )

    @property
    def is_image_held(self) -> bool:
        """Whether the spec has an image that the members may not run yet."""
        return self.observed.release_check.held_images is not None

    @property
    def is_settings_change(self) -> bool:
        """Whether the rollout keeps the images. The last old pod stops before a rollout ends, so
        the recorded operation counts too."""
        recorded, spec = self.recorded_operation, self.desired.spec
        if recorded is not None and recorded.type == "Upgrade" and not recorded.settings_only:
            return False
        wanted = (spec.image, spec.postgres.image)
        return all((pod.image, pod.postgres_image) == wanted for pod in self.observed.pods)

    def is_outdated(self, pod: Pod) -> bool:
        found = self.stateful_set
        return found is not None and pod.revision != found.update_revision

    @property
    def is_applying(self) -> bool:
        """Whether the StatefulSet differs from the spec or its controller has not seen it yet.
        Until then, it is not known which pods are outdated."""
        differs = any(one.kind == "StatefulSet" for one in self.observed.objects_that_differ)
        return differs or not self.is_stateful_set_seen

    @property
    def is_stateful_set_seen(self) -> bool:
        """Whether the StatefulSet exists and its controller is up to date with it."""
        found = self.stateful_set
        return found is not None and found.observed_generation >= found.generation

    @property
    def recorded_operation(self) -> Operation | None:
        return self.status.operation

    @property
    def is_hibernated(self) -> bool:
        return self.desired.spec.hibernated and self.are_all_pods_stopped

    @property
    def is_scaled_to_zero(self) -> bool:
        """Whether all pods have been told to stop, and the operator is not simply reverting another
        writer's scaling. It can do that at once only if no pod would come back changed."""
        found = self.stateful_set
        if found is None or found.replicas > 0:
            return False
        is_changed = self.is_image_held or any(map(self.is_outdated, self.observed.pods))
        return self.desired.spec.hibernated or is_changed or not found.is_scaled_by_others

    @property
    def are_all_pods_stopped(self) -> bool:
        """Whether the pods are gone, and the StatefulSet's controller knows to create no other."""
        return self.is_scaled_to_zero and self.is_stateful_set_seen and not self.observed.pods

    @property
    def is_stopping(self) -> bool:
        return self.is_scaled_to_zero and bool(self.observed.pods)

    @property
    def is_stopped_by_deletion(self) -> bool:
        """Whether a deletion has reached the members. Another finalizer can hold it before that."""
        found = self.stateful_set
        is_deleted = self.desired.deletion_requested_s is not None
        return is_deleted and (found is None or found.is_deleting)

    def is_fenced(self, name: str) -> bool:
        """Returns whether the pod has a fence, so its node has stopped or is about to."""
        return any(fence.name == name for fence in self.status.fences)

    def is_stranded(self, pod: Pod) -> bool:
        """Returns whether the pod is stuck terminating or cannot be scheduled with its volume."""
        is_held = pod.gone_by_s is not None and self.now_s > pod.gone_by_s
        return is_held or any(one in pod.waiting_message for one in VOLUME_ELSEWHERE)

    # Volumes --------------------------------------------------------------------------------

    def claim_of(self, pod_name: str) -> Claim | None:
        ordinal = self.desired.ordinal_of(pod_name)
        return next((claim for claim in self.observed.claims if claim.ordinal == ordinal), None)

    @cached_property
    def claims_in_use(self) -> tuple[Claim, ...]:
        """The PVCs of this cluster's desired pods, excluding any that are being deleted."""
        return tuple(
            claim
            for claim in self.observed.claims
            if claim.ordinal < self.replicas_wanted
            and claim.cluster_id in (None, self.status.cluster_id)
            and not claim.is_deleting
        )

    @cached_property
    def claims_of_another_class(self) -> tuple[Claim, ...]:
        """The PVCs to migrate. There are none while a new PVC would still get the old class."""
        if self.observed.is_stateful_set_held:
            return ()
        return tuple(claim for claim in self.claims_in_use if self.needs_another_class(claim))

    def needs_another_class(self, claim: Claim) -> bool:
        """Returns whether a new PVC would be closer to the spec. One that was made from the current
        template has the class that admission gave it, and so would its replacement."""
        found = self.stateful_set
        is_current = (
            found is not None
            and claim.owner_uid == self.desired.uid
            and claim.created_s > found.created_s
            and not (self.has_other_claim_template or self.observed.is_stateful_set_held)
        )
        wanted = self.desired.spec.storage.storage_class_name
        return claim.is_of_another_class(wanted) and not is_current

    @property
    def has_other_claim_template(self) -> bool:
        """Whether the PVC template's size or StorageClass differs from the spec and is to be
        updated."""
        found, storage = self.stateful_set, self.desired.spec.storage
        if found is None or found.claim_template is None or self.observed.is_stateful_set_held:
            return False
        if found.is_applied:
            return False  # Admission would change a new template in the same way.
        if self.desired.has_generated_key and not found.has_generated_key:
            return True
        return found.claim_template != (to_bytes(storage.size), storage.storage_class_name)

    def claim_uid_of(self, member: Member) -> str:
        """Returns the uid of the PVC that the member was using when it last responded."""
        recorded = (one.claim_uid for one in self.status.members if one.member_id == member.id)
        claim = self.claim_of(member.name)
        present = claim.uid if claim is not None else ""
        return present if member.id in self.pods_by_member_id else next(recorded, "") or present

    def is_volume_replaced(self, member: Member) -> bool:
        """Returns whether the member's PVC is gone or replaced. The new PVC may hold a copy."""
        claim = self.claim_of(member.name)
        return self.claim_uid_of(member) not in ("", claim.uid if claim is not None else "")

    # Membership, as confirmed by the leader (safety rule 2) ------------------------------------

    @cached_property
    def confirmed(self) -> ConfirmedMembers | None:
        """The confirmed membership, if a leader of this cluster has provided one."""
        membership = self.observed.members
        if (
            not isinstance(membership, ConfirmedMembers)
            or membership.cluster_id != self.status.cluster_id
        ):
            return None
        has_leader = any(
            member.id == membership.leader_id and member.state != "learner"
            for member in membership.members
        )
        return membership if has_leader else None

    @property
    def members(self) -> tuple[Member, ...]:
        return self.confirmed.members if self.confirmed is not None else ()

    @cached_property
    def voters(self) -> tuple[Member, ...]:
        """The members that currently vote, including those that are leaving."""
        return tuple(member for member in self.members if member.state != "learner")

    @cached_property
    def learners(self) -> tuple[Member, ...]:
        return tuple(member for member in self.members if member.state == "learner")

    @cached_property
    def leader(self) -> Member | None:
        membership = self.confirmed
        if membership is None:
            return None
        return next(member for member in membership.members if member.id == membership.leader_id)

    @cached_property
    def leader_pod(self) -> Pod | None:
        return self.pod_of(self.leader) if self.leader is not None else None

    @property
    def leader_identity(self) -> Identity | None:
        return self.leader_pod.identity if self.leader_pod is not None else None

    def is_leader(self, member: Member) -> bool:
        return self.confirmed is not None and member.id == self.confirmed.leader_id

    def is_healthy(self, member: Member) -> bool:
        """Returns whether the leader can reach the member."""
        return member.is_healthy or self.is_leader(member)

    def is_too_old(self, member: Member) -> bool:
        """Returns whether the member runs a version below the cluster's command level. The level
        of an unreachable member may date from before its restart."""
        if self.confirmed is None or member.level is None or not member.is_healthy:
            return False
        return member.level < self.confirmed.level

    def unready_reasons(self, member: Member) -> tuple[str, ...]:
        """Returns why a running voter says that it is not ready. A member that has only just been
        promoted, or is stopping, is not expected to be."""
        pod = self.pods_by_member_id.get(member.id)
        if pod is None or pod.identity is None or not pod.identity.unready_reasons:
            return ()
        is_established = any(
            one.member_id == member.id and one.role in VOTING_ROLES for one in self.status.members
        )
        return pod.identity.unready_reasons if is_established and not pod.is_deleting else ()

    def can_write(self, member: Member) -> bool:
        """Returns whether the member is reachable and reports nothing that stops its writes."""
        pod = self.pods_by_member_id.get(member.id)
        is_stuck = pod is not None and (pod.is_full or pod.halt is not None)
        return self.is_healthy(member) and not (is_stuck or self.unready_reasons(member))

    def is_fit(self, member: Member) -> bool:
        """Returns whether the member is healthy, has caught up and is not about to stop."""
        claim, is_stuck = self.claim_of(member.name), not self.can_write(member)
        if is_stuck or self.is_fenced(member.name) or (claim is not None and claim.is_released):
            return False
        return self.has_caught_up(member)

    def has_caught_up(self, member: Member) -> bool:
        is_close = member.lag is not None and member.lag <= LAG_ENTRIES_MAX
        return self.is_leader(member) or (member.is_healthy and is_close)

    # Pods and members, matched by id, or by name if the pod does not respond -------------------

    @cached_property
    def pods_by_member_id(self) -> dict[str, Pod]:
        return {
            pod.identity.member_id: pod for pod in self.observed.pods if pod.identity is not None
        }

    def member_of(self, pod: Pod) -> Member | None:
        if pod.identity is not None:
            return next((m for m in self.members if m.id == pod.identity.member_id), None)
        return self.member_named(pod.name)

    def member_named(self, name: str) -> Member | None:
        """Returns the member with this name. During a replacement, that is the successor."""
        named = [member for member in self.members if member.name == name]
        return min(named, key=lambda member: member.id in self.successors, default=None)

    def healthy_voter(self, name: str) -> Member | None:
        """Returns the voter with this name, if it is healthy."""
        return next((m for m in self.voters if m.name == name and self.is_healthy(m)), None)

    def pod_of(self, member: Member) -> Pod | None:
        known = self.pods_by_member_id.get(member.id)
        if known is not None or member.id in self.successors:
            return known
        named = self.pods.get(member.name)
        return named if named is not None and named.identity is None else None

    def ordinal_of(self, member: Member) -> int | None:
        """Returns the ordinal of the member's pod, or None if it cannot be one of our pods."""
        pod = self.pods_by_member_id.get(member.id)
        ordinal = pod.ordinal if pod is not None else self.desired.ordinal_of(member.name)
        return ordinal if ordinal is not None and ordinal < MEMBERS_MAX else None

    @cached_property
    def unknown_members(self) -> tuple[Member, ...]:
        """The members that do not correspond to any possible pod of this BarCluster."""
        return tuple(member for member in self.members if self.ordinal_of(member) is None)

    @cached_property
    def successors(self) -> dict[str, Member]:
        """The learners that will replace a member once caught up, keyed by that member's id."""
        return {member.replaces: member for member in self.members if member.replaces}

    @cached_property
    def lost_members(self) -> tuple[Member, ...]:
        """The members that have lost their disk, so that their pod restarted with a new id."""
        return tuple(member for member in self.members if self.is_lost(member))

    def is_lost(self, member: Member) -> bool:
        """Returns whether the member's pod responds with another id. Silence is not proof of loss.
        The leader is never lost, because its response is newer than the observation of its pod."""
        is_present = member.id in self.pods_by_member_id or self.is_leader(member)
        if is_present or self.ordinal_of(member) is None:
            return False
        named = self.pods.get(member.name)
        has_other_id = named is not None and named.identity is not None
        return has_other_id or (member.id in self.successors and not member.is_healthy)

    def is_claim_deleting(self, pod: Pod) -> bool:
        """Returns whether the pod's PVC has been deleted and will disappear when the pod stops."""
        return any(
            claim.ordinal == pod.ordinal and claim.is_deleting for claim in self.observed.claims
        )

    def is_pod_unhealthy(self, pod: Pod) -> bool:
        """Returns whether a member is unhealthy, or a pod that is not a member is not ready."""
        member = self.member_of(pod)
        return not self.is_healthy(member) if member is not None else not pod.is_ready

    # The last recorded membership, for use without a leader -------------------------------------

    @cached_property
    def recorded_voters(self) -> tuple[str, ...]:
        """The voters' names according to the status."""
        return tuple(member.name for member in self.status.members if member.role in VOTING_ROLES)

    @cached_property
    def recorded_lost(self) -> frozenset[str]:
        """The names of recorded voters whose pods restarted as non-voters with a new id. A promoted
        successor may be missing from the status, but it would report that it is a voter."""
        waiting = {
            pod.name
            for pod in self.observed.pods
            if pod.identity is not None and pod.identity.state not in ("voter", "leaving")
        }
        return frozenset(
            member.name
            for member in self.status.members
            if member.role in VOTING_ROLES
            and member.name in waiting
            and member.member_id not in self.pods_by_member_id
        )

    @cached_property
    def absent_voters(self) -> tuple[str, ...]:
        """The names of recorded voters that are neither ready nor responding, or lost their
        disk."""
        present = {
            pod.name for pod in self.observed.pods if pod.is_ready or pod.identity is not None
        }
        return tuple(one for one in self.recorded_voters if one not in present - self.recorded_lost)

    @property
    def is_quorum_lost(self) -> bool:
        """Whether there is no leader and too few voters are available to elect one."""
        voters = len(self.recorded_voters)
        if self.confirmed is not None or not self.absent_voters:
            return False
        return voters - len(self.absent_voters) < quorum_of(voters) or self._has_election_timed_out

    @property
    def _has_election_timed_out(self) -> bool:
        """Whether the election has timed out although a majority responds. A joint configuration
        also needs a majority of the old voters, and a member that lost its log does not vote."""
        known = self.status.condition(AVAILABLE)
        if known is None or known.reason not in ("NoLeader", "QuorumLost"):
            return False
        present = [
            self.pods[name] for name in self.recorded_voters if name not in self.absent_voters
        ]
        is_waiting = all(not pod.is_ready for pod in present)
        return is_waiting and self.now_s >= known.last_transition_s + ELECTION_S_MAX

    @cached_property
    def survivors(self) -> tuple[Identity, ...]:
        """The responding members that have this cluster's data and would keep it in a restart."""
        return tuple(
            pod.identity
            for pod in self.observed.pods
            if pod.identity is not None
            and pod.identity.cluster_id == self.status.cluster_id
            and pod.identity.has_data
            and not self.is_claim_deleting(pod)
        )

    @property
    def lineage(self) -> str:
        """The name of this cluster's history in a backup store."""
        return f"{int(self.status.cluster_id or 0):016x}"

    def is_leftover(self, claim: Claim) -> bool:
        """Returns whether the PVC was retired by an earlier cluster, and no pod needs it."""
        is_foreign = claim.cluster_id not in (None, self.status.cluster_id)
        return is_foreign and bool(claim.retired_member) and claim.ordinal >= self.replicas_wanted

    @property
    def previous_id(self) -> str | None:
        """The id of the cluster that this one was recovered from, if any."""
        recovery = self.status.recovery
        return recovery.previous_cluster_id if recovery is not None else None

    @cached_property
    def has_existing_data(self) -> bool:
        """Whether the PVCs suggest an existing cluster, regardless of the status: one is retired,
        comes from an earlier BarCluster, or has an ordinal above 0 and is not known to be empty."""
        return any(
            claim.retired_member is not None
            or claim.owner_uid not in (None, self.desired.uid)
            or (claim.ordinal > 0 and not self._is_known_to_be_empty(claim))
            for claim in self.observed.claims
        )

    def _is_known_to_be_empty(self, claim: Claim) -> bool:
        pod = self.pods.get(self.desired.pod_name(claim.ordinal))
        return pod is not None and pod.identity is not None and pod.identity.state == "outsider"

    @property
    def _recorded_names(self) -> list[str]:
        """The recorded members' names, plus a joining pod, which may be a voter by now."""
        names = [member.name for member in self.status.members]
        operation = self.recorded_operation
        is_joining = operation is not None and operation.type == "ScaleUp"
        return [*names, operation.member] if operation is not None and is_joining else names

    @cached_property
    def replicas_needed(self) -> int:
        """The replica count that gives every member a pod. Before the membership is known, it
        covers every PVC that may hold a member."""
        if self.confirmed is not None:
            ordinals = [self.ordinal_of(member) for member in self.members]
        elif self.status.is_initialized:
            ordinals = [self.desired.ordinal_of(name) for name in self._recorded_names]
        elif self.has_existing_data:
            ordinals = [one.ordinal for one in self.observed.claims if not self.is_leftover(one)]
        else:
            ordinals = []
        known = [ordinal for ordinal in ordinals if ordinal is not None and ordinal < MEMBERS_MAX]
        return max(known, default=0) + 1
