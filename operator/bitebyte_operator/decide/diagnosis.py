"""Finds a cluster's problems, most severe first, and describes how to fix each."""

import re
from collections.abc import Iterator
from typing import Final

from bitebyte_operator.decide import remedies
from bitebyte_operator.decide.backup_health import backup_degradations
from bitebyte_operator.decide.capacity import volume_degradations
from bitebyte_operator.decide.collisions import collision_degradations
from bitebyte_operator.decide.crashes import describe_crash
from bitebyte_operator.decide.deleted_volumes import deleted_volume_degradations
from bitebyte_operator.decide.encryption import encryption_degradations
from bitebyte_operator.decide.halted_members import halt_degradations
from bitebyte_operator.decide.single_sign_on import oidc_degradations
from bitebyte_operator.decide.situation import Situation, quorum_of
from bitebyte_operator.decide.verdict import Degradation
from bitebyte_operator.model.admin_requests import FENCE
from bitebyte_operator.model.observed import (
    QUOTA_REJECTION,
    UNLABELLED_POD,
    ConfirmedMembers,
    Member,
    Pod,
)
from bitebyte_operator.model.status import DEGRADED, Operation
from bitebyte_operator.model.summaries import shorten

FAILING_REASONS: Final = frozenset(
    {
        "CrashLoopBackOff",
        "CreateContainerConfigError",
        "CreateContainerError",
        "ErrImageNeverPull",
        "ErrImagePull",
        "ImagePullBackOff",
        "InvalidImageName",
        "RunContainerError",
    }
)
"""Container waiting reasons that do not usually resolve on their own."""

NOT_RUNNING_REASONS: Final = FAILING_REASONS | {"Unschedulable"}
"""Waiting reasons that prove the node is not running, so deleting its pod interrupts nothing."""

_CHANGING_FIGURE: Final = re.compile(r"(?<![\w.:-])\d+(\.\d+)? (s|entries)\b")

WAITING_TEXT_MAX: Final = 200
"""The maximum length of a quoted waiting message. The scheduler's lists every machine."""

UNSCHEDULABLE_S_MAX: Final = 60.0
"""A new pod is unschedulable for a while if its volume or its machine is being provisioned."""


def is_expired(operation: Operation | None, situation: Situation) -> bool:
    """Returns whether the deadline has passed with no spec change since (safety rule 9)."""
    return (
        operation is not None
        and operation.generation == situation.desired.generation
        and situation.now_s >= operation.deadline_s
    )


def degradations(
    situation: Situation, operation: Operation | None, *, excused: str = ""
) -> tuple[Degradation, ...]:
    """Returns all current problems. The `excused` pod is not reported as unreachable, because
    `operation` is restarting or removing it."""
    return (
        *_conflict_degradations(situation),
        *_old_version_degradations(situation),
        *halt_degradations(situation),
        *_membership_degradations(situation, operation),
        *deleted_volume_degradations(situation),
        *_rejected_pod_degradations(situation),
        *_rollout_degradations(situation, operation),
        *_deadline_degradations(situation, operation),
        *_fence_degradations(situation),
        *_health_degradations(situation, excused),
        *_stranded_learner_degradations(situation),
        *volume_degradations(situation),
        *collision_degradations(situation),
        *_route_degradations(situation),
        *_reference_degradations(situation),
        *_new_pod_degradations(situation, operation),
        *_edited_template_degradations(situation),
        *encryption_degradations(situation),
        *_settings_degradations(situation),
        *backup_degradations(situation),
        *oidc_degradations(situation),
        *_stuck_step_degradations(situation),
    )


def why_not_running(pod: Pod | None) -> str:
    """Returns a clause that explains why the pod is not running, or "" if that is unknown. The text
    is stable for as long as the cause is."""
    if pod is None:
        return "the pod does not exist yet"
    if pod.is_node_down:
        return f"its node {pod.node} is NotReady"
    if pod.waiting_reason in ("ErrImagePull", "ImagePullBackOff"):
        return f"its image cannot be pulled (ImagePullBackOff: {pod.waiting_image or pod.image})"
    if pod.waiting_reason in ("ErrImageNeverPull", "InvalidImageName"):
        return f"its image cannot be used ({pod.waiting_reason}: {pod.waiting_image or pod.image})"
    quoted = shorten(pod.waiting_message, WAITING_TEXT_MAX)
    if pod.waiting_reason == "Unschedulable":
        return f"it cannot be scheduled (Unschedulable: {quoted})"
    container = (
        f"its {pod.waiting_container} container" if pod.waiting_container else "its container"
    )
    if pod.waiting_reason == "CreateContainerConfigError":
        # The message names the cause, such as a missing Secret.
        return f"{container} is waiting ({pod.waiting_reason}: {quoted})"
    if pod.crash is not None:
        return describe_crash(pod.crash)
    return f"{container} is waiting ({pod.waiting_reason})" if pod.waiting_reason else ""


def with_reason(sentence: str, reason: str) -> str:
    """Ends the sentence with the reason, if there is one."""
    return f"{sentence}: {reason}." if reason else f"{sentence}."


def unready_message(name: str, reasons: tuple[str, ...]) -> str:
    """Quotes a node's `/readyz` reasons, without figures that would keep rewriting the status."""
    text = _CHANGING_FIGURE.sub(
        lambda found: "some seconds" if found[2] == "s" else "some entries", "; ".join(reasons)
    )
    return with_reason(f"{name} is not ready", shorten(text, WAITING_TEXT_MAX).rstrip("."))


def unreachable_learner_message(learner: Member) -> str:
    """Every new learner is unreachable for a moment, so this describes a wait, not a failure."""
    return (
        f"Waiting for the leader to reach {learner.name}. If this persists, check the cluster's "
        "DNS and network policies. The leader logs the cause as peer.unreachable."
    )


def _conflict_degradations(situation: Situation) -> Iterator[Degradation]:
    if situation.observed.objects_in_the_way:
        yield Degradation(
            reason="ObjectsInTheWay", message=" ".join(situation.observed.objects_in_the_way)
        )
    own_id = situation.status.cluster_id
    for claim in situation.observed.claims:
        is_foreign = claim.cluster_id not in (None, own_id, situation.previous_id)
        if own_id is not None and is_foreign and not situation.is_leftover(claim):
            yield Degradation(
                reason="ForeignClaim",
                message=f"PVC {claim.name} contains data from cluster {claim.cluster_id}, but "
                f"this cluster is {own_id}. Back up that data, then give the member a "
                "new volume: "
                f"{remedies.recreate_volume(situation.desired, claim.ordinal)}",
                member=situation.desired.pod_name(claim.ordinal),
            )


def _old_version_degradations(situation: Situation) -> Iterator[Degradation]:
    """Reports members that a rollback has left unable to follow the leader. One with an outdated
    template is about to get another version."""
    confirmed = situation.confirmed
    if confirmed is None:
        return
    for member in filter(situation.is_too_old, confirmed.members):
        pod = situation.pod_of(member)
        if pod is None or pod.is_deleting or situation.is_outdated(pod):
            continue
        yield Degradation(
            reason="VersionTooOld",
            message=f"{member.name} runs version {member.version}, which supports command level "
            f"{member.level}, but the cluster is at level {confirmed.level}. It is sent no "
            "snapshots or log entries, and cannot be promoted to voter. Roll forward: set "
            "spec.image to the newer version again. A new volume does not help.",
            member=member.name,
        )


def _stuck_step_degradations(situation: Situation) -> Iterator[Degradation]:
    for stuck in sorted(situation.observed.stuck_steps, key=lambda one: one.name):
        message = with_reason(f"The step {stuck.name} makes no progress", stuck.error.rstrip("."))
        yield Degradation(reason="ObjectsInTheWay", message=message, is_obstacle=False)


def _route_degradations(situation: Situation) -> Iterator[Degradation]:
    blocked = (
        f"{one.reference} does not exist, so the NetworkPolicy blocks new connections from your "
        "ingress controller. Correct the spec, or label the controller's namespace."
        for one in situation.observed.missing_references
        if one.reference.kind == "Namespace"
    )
    for fault in (*blocked, *situation.observed.route_faults):
        message = f"Guests may not be able to reach the site. {fault}"
        yield Degradation(reason="RouteBroken", message=message, is_obstacle=False)


def _reference_degradations(situation: Situation) -> Iterator[Degradation]:
    for missing in situation.observed.missing_references:
        reference = missing.reference
        if reference.kind == "Namespace":
            continue
        problem = (
            f"has no key {' and no key '.join(missing.absent_keys)}. Add it"
            if missing.absent_keys
            else "does not exist. Create it"
        )
        is_held = reference.holds is not None and situation.status.is_initialized
        held = (
            f" Until then, the operator does not update the {reference.holds}." if is_held else ""
        )
        message = f"{reference} {problem}, or correct the spec.{held}"
        if reference.is_issued:
            message = (
                f"Waiting for cert-manager to issue {reference}. An HTTP-01 challenge needs the "
                "host's DNS record first. If this persists, see the events of Certificate "
                f"{reference.name}."
            )
        yield Degradation(
            reason="ReferenceMissing",
            message=message,
            is_obstacle=False,
            blocks_upgrade=reference.holds == "StatefulSet",
        )


def _rejected_pod_degradations(situation: Situation) -> Iterator[Degradation]:
    for name, why in situation.observed.pod_rejections:
        fix = (
            "Raise that ResourceQuota, or adjust spec.resources, spec.postgres.resources or "
            "spec.replicas. Unused PVCs also count towards a storage quota."
            if QUOTA_REJECTION in why
            else "Change the spec or the policy that rejects it."
        )
        message = (
            f"Kubernetes cannot create {name} or its PVC: {why.rstrip('.')}. {fix} Then make "
            f"Kubernetes retry at once: {remedies.retry_pod_creation(situation.desired)}"
        )
        if why == UNLABELLED_POD:
            message = (
                f"Pod {name} exists without the labels app.kubernetes.io/name=bitebyte and "
                f"app.kubernetes.io/instance={situation.desired.name}, so the cluster can neither "
                "use nor recreate it. Restore the labels, or delete the pod."
            )
        yield Degradation(reason="PodRejected", message=message, member=name, is_obstacle=False)


def _edited_template_degradations(situation: Situation) -> Iterator[Degradation]:
    """Names other writers' additions to a failing pod, because no change to the spec undoes
    them."""
    found = situation.stateful_set
    if found is None or not found.added_pod_fields:
        return
    for pod in situation.observed.pods:
        is_failing = pod.crash is not None or pod.waiting_reason in NOT_RUNNING_REASONS
        if is_failing and not situation.is_outdated(pod):
            fields = shorten(", ".join(found.added_pod_fields), WAITING_TEXT_MAX)
            yield Degradation(
                reason="PodCannotStart",
                message=f"{pod.name} cannot start, and has fields that were added outside the "
                f"BarCluster: {fields}. If they are the cause, remove them from the pod template "
                f"of StatefulSet {situation.desired.name}.",
                member=pod.name,
                is_obstacle=False,
            )
            return


def _new_pod_degradations(
    situation: Situation, operation: Operation | None
) -> Iterator[Degradation]:
    """Reports pods that fail before they become voters, without waiting for the deadline."""
    recovery = situation.status.recovery if operation and operation.type == "Recover" else None
    is_forming = not situation.status.is_initialized or (recovery and recovery.is_fenced)
    if situation.confirmed is None and not is_forming:
        return
    for pod in situation.observed.pods:
        member = situation.member_of(pod)
        is_voter = member is not None and member.state != "learner"
        is_leaving = pod.is_deleting or pod.ordinal >= situation.replicas_wanted
        if is_voter or is_leaving or pod.is_ready or situation.is_outdated(pod):
            continue
        subject = f"{pod.name} cannot start"
        # A crash-looping pod runs briefly between crashes, so keep reporting an earlier failure.
        message = _reported_message("PodCannotStart", pod, situation)
        if pod.crash or _cannot_start(pod, situation):
            see = remedies.describe_pod(situation.desired, pod.name)
            message = f"{with_reason(subject, why_not_running(pod))} See: {see}"
        elif _is_start_overdue(pod, situation) and (why := _why_without_volume(pod, situation)):
            message = with_reason(subject, why)
        if message:
            yield Degradation(
                reason="PodCannotStart", message=message, member=pod.name, is_obstacle=False
            )


def _cannot_start(pod: Pod, situation: Situation) -> bool:
    """The scheduler gets time to find a machine, unless an outage lasts until it has."""
    if pod.waiting_reason != "Unschedulable":
        return pod.waiting_reason in FAILING_REASONS
    is_outage = situation.is_quorum_lost and pod.name in situation.absent_voters
    return is_outage or _is_start_overdue(pod, situation)


def _is_start_overdue(pod: Pod, situation: Situation) -> bool:
    since_s = pod.away_since_s
    return since_s is not None and situation.now_s >= since_s + UNSCHEDULABLE_S_MAX


def _why_without_volume(pod: Pod, situation: Situation) -> str:
    """A pod has no condition or event while the scheduler waits for its volume's provisioner."""
    for claim in situation.observed.claims:
        is_unbound = claim.ordinal == pod.ordinal and not claim.volume_name
        if is_unbound and claim.storage_class and not pod.node:
            return (
                f"PVC {claim.name} has no volume from StorageClass {claim.storage_class}. Check "
                "the PVC's events and that class's provisioner, or change "
                "spec.storage.storageClassName"
            )
    return ""


def _reported_message(reason: str, pod: Pod, situation: Situation) -> str:
    """Returns the pod's problem with this reason from the status, unless the spec has changed."""
    known = situation.status.condition(DEGRADED)
    if known is None or known.observed_generation != situation.desired.generation:
        return ""
    same = (one for one in situation.status.problems if (one.reason, one.pod) == (reason, pod.name))
    return next((one.message for one in same), "")


def _settings_degradations(situation: Situation) -> Iterator[Degradation]:
    """Reports the settings that the leader cannot apply. A rollout may be the fix."""
    spec, pod = situation.desired.spec, situation.leader_pod
    # An outdated pod may not have the file or the Secret mounted yet.
    if pod is None or pod.identity is None or situation.is_outdated(pod):
        return
    if (secret := spec.administrator_secret_name) and (problem := pod.identity.setup_problem):
        text = f"Secret {secret} (spec.administratorSecretName) cannot be used"
        message = f"{text}: {problem.rstrip('.')}."
        yield Degradation(reason="SetupFailed", message=message, is_obstacle=False)
    problem = pod.identity.settings_problem
    if problem and spec.has_managed_settings and not situation.is_applying:
        message = f"spec.mail or spec.policies is not in effect: {problem.rstrip('.')}."
        yield Degradation(reason="SettingsRejected", message=message, is_obstacle=False)


def _membership_degradations(
    situation: Situation, operation: Operation | None
) -> Iterator[Degradation]:
    membership = situation.observed.members
    own_id = situation.status.cluster_id
    ours = (own_id, situation.previous_id)
    if isinstance(membership, ConfirmedMembers) and own_id and membership.cluster_id not in ours:
        yield Degradation(
            reason="ForeignCluster",
            message=f"The pods belong to cluster {membership.cluster_id}, but this cluster is "
            f"{own_id}. The operator makes no changes until this is resolved.",
        )
    for member in situation.unknown_members:
        yield Degradation(
            reason="UnknownMember",
            message=f"Member {member.id} ({member.name}) does not match any pod in this "
            "BarCluster. If you did not add it, remove it: "
            f"{remedies.remove_member(situation.desired, member.id)}",
        )
    for member in situation.lost_members:
        if member.state == "learner":
            continue  # A lost learner does not affect quorum and is repaired at once.
        message = _lost_voter_message(member, situation, operation)
        yield Degradation(reason="MemberLost", message=message, member=member.name)


def _lost_voter_message(member: Member, situation: Situation, operation: Operation | None) -> str:
    pod = situation.pods.get(member.name)
    identity = pod.identity if pod is not None else None
    lost = (
        f"{member.name} restarted without the data of member {member.id}, which still counts as a "
        "voter."
    )
    if identity is not None and identity.cluster_id != situation.status.cluster_id:
        return f"{lost} {foreign_database_message(situation, member.name, identity.cluster_id)}"
    if situation.desired.spec.paused:
        return f"{lost} The operator will replace it once spec.paused is false."
    is_own_repair = (
        operation is not None
        and (operation.type, operation.member) == ("Repair", member.name)
        and not is_expired(operation, situation)
    )
    successor = situation.successors.get(member.id)
    if successor is None:
        is_moving = not situation.observed.stuck_steps
    else:
        is_moving = successor.is_healthy and not situation.is_too_old(successor)
    if is_own_repair and is_moving:
        return f"{lost} The operator is replacing it from the healthy members."
    return f"{lost} It is waiting to be replaced."


def foreign_database_message(situation: Situation, pod_name: str, cluster_id: str) -> str:
    """Returns the message for a pod that started with another cluster's data."""
    ordinal = situation.desired.ordinal_of(pod_name) or 0
    return (
        f"The database on {pod_name} belongs to cluster {cluster_id}, but this cluster is "
        f"{situation.status.cluster_id}. Back it up, then give the member a new volume: "
        f"{remedies.recreate_volume(situation.desired, ordinal)}"
    )


def _rollout_degradations(
    situation: Situation, operation: Operation | None
) -> Iterator[Degradation]:
    is_upgrade = operation is not None and operation.type == "Upgrade"
    if not situation.status.is_initialized or not (situation.outdated_pods or is_upgrade):
        return
    for pod in situation.observed.pods:
        if pod.is_ready or situation.is_outdated(pod) or pod.is_deleting:
            continue
        is_being_processed = operation is not None and is_upgrade and operation.member == pod.name
        is_late = is_being_processed and is_expired(operation, situation)
        # A crash-looping pod runs briefly between crashes, so keep reporting an earlier failure.
        # That would block a new pod for good, because it cannot be ready before it has joined.
        is_waiting_to_join = pod.identity is not None and pod.identity.state == "outsider"
        message = "" if is_waiting_to_join else _reported_message("RolloutFailed", pod, situation)
        is_out_of_memory = pod.crash is not None and pod.crash.is_out_of_memory
        if is_out_of_memory or _cannot_start(pod, situation) or (is_late and not message):
            message = _failed_rollout_message(pod, situation)
        if message:
            yield Degradation(reason="RolloutFailed", message=message, member=pod.name)


def _failed_rollout_message(pod: Pod, situation: Situation) -> str:
    subject = f"{pod.name} was updated but is not becoming ready"
    why, remedy = why_not_running(pod), "Fix or revert the spec"
    if pod.crash is not None and pod.crash.is_out_of_memory:
        why, remedy = describe_crash(pod.crash), "Change the spec"
    elif pod.waiting_container not in ("", "node", "postgres"):
        return (
            f"The rollout has stopped at {pod.name}: {why}. The operator did not add that "
            "container. Fix the webhook or the edit of the StatefulSet that did, then delete the "
            "pod."
        )
    elif not situation.is_settings_change:
        remedy = (
            "If a newer version has migrated its database, roll forward to that version: an empty "
            "database does not help once every member has run it. Otherwise, fix or revert the spec"
        )
    return (
        f"{with_reason(subject, why)} The rollout has stopped. {remedy}, and "
        f"{pod.name} follows by itself."
    )


def _deadline_degradations(
    situation: Situation, operation: Operation | None
) -> Iterator[Degradation]:
    if operation is None or not is_expired(operation, situation):
        return
    deadline_s = situation.desired.spec.progress_deadline_seconds
    is_learner = operation.type == "ScaleUp" and bool(operation.member)
    yield Degradation(
        reason="LearnerStuck" if is_learner else "ProgressDeadlineExceeded",
        message=f"Not finished within {deadline_s} s: {operation.message}\nThe operation "
        "resumes once the cause is fixed, and no other operation starts until then. "
        "If a change started it, revert the spec to cancel it.",
        member=operation.member,
        operation=operation.type,
    )


def _fence_degradations(situation: Situation) -> Iterator[Degradation]:
    if situation.status.fences:
        names = ", ".join(fence.name for fence in situation.status.fences)
        yield Degradation(
            reason="MemberFenced",
            message=f"Fenced (PostgreSQL running, BiteByte stopped): {names}. To unfence: "
            f"{remedies.cancel_request(situation.desired, FENCE)}",
        )


def _health_degradations(situation: Situation, excused: str) -> Iterator[Degradation]:
    if situation.status.is_initialized and situation.confirmed is None:
        return  # The Available condition reports this.
    for member in situation.voters:
        if member.name == excused or situation.is_lost(member) or situation.is_fenced(member.name):
            continue
        pod, reasons = situation.pod_of(member), situation.unready_reasons(member)
        sentences: list[str] = []
        if not situation.is_healthy(member):
            unreachable = f"The leader cannot reach {member.name} (member {member.id})"
            sentences.append(with_reason(unreachable, why_not_running(pod)))
        # A full volume and a halt have condition reasons of their own.
        if pod is not None and reasons and not pod.is_full and pod.halt is None:
            sentences.append(unready_message(member.name, reasons))
        if sentences:
            message = " ".join(sentences) + _remedy_message(member, pod, situation)
            yield Degradation(reason="MemberUnhealthy", message=message, member=member.name)


def _stranded_learner_degradations(situation: Situation) -> Iterator[Degradation]:
    """Reports joining pods that are stranded. They have no vote and no unique data."""
    if situation.confirmed is None:
        return
    for pod in situation.observed.pods:
        member = situation.member_of(pod)
        is_new = member is None or member.state == "learner"
        if is_new and pod.ordinal < situation.replicas_wanted and situation.is_stranded(pod):
            yield Degradation(
                reason="LearnerStuck",
                message=f"{pod.name} cannot join.{_remedy_message(member, pod, situation)}",
                member=pod.name,
                operation="ScaleUp",
            )


def _remedy_message(member: Member | None, pod: Pod | None, situation: Situation) -> str:
    cluster = situation.desired
    name = pod.name if pod is not None else member.name if member is not None else ""
    claim, see = situation.claim_of(name), f" See: {remedies.describe_pod(cluster, name)}"
    is_kept = claim is not None and claim.volume is not None
    replace_command = ""
    if pod is not None and pod.crash is not None and pod.crash.is_out_of_memory:
        return ""  # The message already has the remedy, and a new volume would not help.
    if is_kept and member is not None and not situation.is_volume_replaced(member):
        replace_command = remedies.replace_member(cluster, member.id)
    if pod is None or not (pod.is_node_down or situation.is_stranded(pod)):
        is_overdue = name in situation.observed.overdue_pods
        steps = [" Check the namespace's quotas and admission policies." if is_overdue else see]
        is_unready = member is not None and situation.unready_reasons(member)
        if is_unready and claim is not None and not claim.is_deleting:
            steps.append(
                f"If it hangs, restart it: {remedies.recreate_object(cluster, 'pod', name)}"
            )
        writing = sum(map(situation.can_write, situation.voters))
        if replace_command and writing >= quorum_of(len(situation.voters)):
            steps.append(f"If it does not recover, replace it: {replace_command}")
        return "\n".join(steps)
    grace_s = cluster.spec.repair.machine_away_seconds
    automatic_repair = (
        f" It will be replaced automatically after {grace_s} s." if is_kept and grace_s else ""
    )
    return (
        f" Its node or volume is unavailable.{automatic_repair} Bring it back or, if it is "
        "permanently gone, give the member a new volume: "
        f"{replace_command or remedies.recreate_volume(cluster, pod.ordinal)}"
    )
