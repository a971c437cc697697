"""Computes a BarCluster's conditions, whose messages give the cause and then the remedy.

`status` publishes each message as an explanation, and leaves only a summary in the condition.
Messages omit values that change on their own, such as lag or age, so an idle cluster's status is
never rewritten.
"""

from typing import Final

import msgspec

from bitebyte_operator.decide import operator_conflict, remedies
from bitebyte_operator.decide.availability import availability, members_still_waking
from bitebyte_operator.decide.backup_health import backed_up
from bitebyte_operator.decide.creation import interrupted_bootstrap_message
from bitebyte_operator.decide.diagnosis import (
    degradations,
    is_expired,
    why_not_running,
)
from bitebyte_operator.decide.image_change import assess_image
from bitebyte_operator.decide.placement import placement_warning
from bitebyte_operator.decide.restores import restore_skipped, start_over_advice
from bitebyte_operator.decide.situation import Situation
from bitebyte_operator.decide.verdict import ConditionState, Degradation, Refusal
from bitebyte_operator.model.status import (
    AVAILABLE,
    BACKED_UP,
    CONDITION_TYPES,
    DEGRADED,
    INITIALIZED,
    PAUSED,
    PROGRESSING,
    READY,
    STALLED,
    Condition,
    Operation,
)

MESSAGE_LENGTH_MAX: Final = 4096
"""The CRD's limit. Remedies come last in a message, and truncation would break their commands."""

OPERATION_REASONS: Final = {
    "Create": "Creating",
    "ScaleUp": "ScalingUp",
    "ScaleDown": "ScalingDown",
    "Upgrade": "Upgrading",
    "Repair": "Repairing",
    "Recover": "Recovering",
    "Delete": "Deleting",
}

REASONS_NEEDING_QUORUM: Final = frozenset({"ScalingUp", "ScalingDown", "Repairing"})
"""The operations that change the membership."""

REASONS_NEEDING_INTERVENTION: Final = frozenset(
    {
        "AwaitingConsent",
        "BootstrapInterrupted",
        "DowngradeRefused",
        "EncryptionKeyMissing",
        "ForeignClaim",
        "ForeignCluster",
        "Halted",
        "LearnerStuck",
        "MemberHalted",
        "ObjectsInTheWay",
        "OidcMisconfigured",
        "ProgressDeadlineExceeded",
        "QuorumLost",
        "ReleaseCheckFailed",
        "RolloutFailed",
        "RouteConflict",
        "SettingsRejected",
        "SetupFailed",
        "UnknownMember",
        "VersionTooOld",
        "VolumeCannotGrow",
        "VolumeDeleted",
        "VolumeFull",
    }
)
"""Reasons that the operator cannot resolve by itself. A missing reference is not among them,
because another controller, such as cert-manager, may be about to create the object."""


def problems_during(situation: Situation, operation: Operation | None) -> tuple[Degradation, ...]:
    """Returns the problems to report, which exclude planned absences."""
    if situation.is_stopped_by_deletion:
        return ()
    is_away = operation is not None and operation.type in ("Upgrade", "ScaleDown")
    excused = operation.member if operation is not None and is_away else ""
    found = degradations(situation, operation, excused=excused)
    held = assess_image(situation).progressing
    if held is not None and held.reason == "ReleaseCheckFailed":
        found = (*found, Degradation(reason=held.reason, message=held.message, is_obstacle=False))
    waking = members_still_waking(situation)
    return tuple(
        one
        for one in found
        if one.reason != "MemberUnhealthy" or not (situation.is_stopping or one.member in waking)
    )


def conditions_after(
    situation: Situation,
    operation: Operation | None,
    refusal: Refusal | None,
    problems: tuple[Degradation, ...],
) -> tuple[Condition, ...]:
    """Returns all conditions in a fixed order, given the `operation` in progress."""
    if situation.status.condition(INITIALIZED) is None:
        unknown = ConditionState(
            "Unknown", "NotYetObserved", "Waiting for the first reconciliation."
        )
        return tuple(_to_condition(one, unknown, situation) for one in CONDITION_TYPES)
    initialized = _initialized(situation, operation)
    available = availability(
        situation, operation, problems, is_initialized=initialized.status == "True"
    )
    degraded = _degraded(problems, available)
    progressing = _progressing(situation, operation, refusal)
    is_late = progressing.reason == "ProgressDeadlineExceeded"
    is_planned = available.reason == "Hibernated" or (
        available.reason in ("Stopping", "Waking") and not is_late
    )
    if is_planned and progressing.reason != "Paused":
        is_moving = available.reason != "Hibernated"
        progressing = msgspec.structs.replace(available, status="True" if is_moving else "False")
    elif available.reason == "QuorumLost" and progressing.reason in REASONS_NEEDING_QUORUM:
        # The operation's own message would describe a step that cannot be taken now.
        text = f"{progressing.reason} is suspended until quorum is restored."
        progressing = msgspec.structs.replace(progressing, message=text)
    states = {
        INITIALIZED: initialized,
        AVAILABLE: available,
        READY: _ready(situation, (initialized, available), degraded, progressing),
        PROGRESSING: progressing,
        DEGRADED: degraded,
        PAUSED: _paused(situation),
    }
    if (backups := backed_up(situation)) is not None:
        states[BACKED_UP] = backups
    causes = (initialized, available, *problems, progressing)
    cause = next((one for one in causes if one.reason in REASONS_NEEDING_INTERVENTION), None)
    # The operation in progress may be the fix, which a GitOps tool must not fail and roll back.
    if cause is not None and progressing.status != "True":
        states[STALLED] = ConditionState("True", cause.reason, cause.message)
    conditions = [_to_condition(one, state, situation) for one, state in states.items()]
    return tuple(filter(None, (*conditions, operator_conflict.owner_condition(situation))))


def _to_condition(condition_type: str, state: ConditionState, situation: Situation) -> Condition:
    known = situation.status.condition(condition_type)
    is_unchanged = known is not None and known.status == state.status
    if known is not None and (condition_type, state.reason) == (PROGRESSING, "Waking"):
        # The deadline for waking counts from this time, however long the pods took to stop.
        is_unchanged = known.reason == "Waking"
    return Condition(
        type=condition_type,
        status=state.status,
        reason=state.reason,
        message=state.message[:MESSAGE_LENGTH_MAX],
        observed_generation=situation.desired.generation,
        last_transition_s=known.last_transition_s
        if known is not None and is_unchanged
        else situation.now_s,
    )


def _initialized(situation: Situation, operation: Operation | None) -> ConditionState:
    status = situation.status
    if status.is_initialized or situation.confirmed is not None:
        return ConditionState(
            "True", "ClusterFormed", f"Cluster {status.cluster_id} is initialized."
        )
    interrupted = interrupted_bootstrap_message(situation)
    if interrupted is not None:
        return ConditionState("False", "BootstrapInterrupted", interrupted)
    if status.cluster_id and status.bootstrap is None and situation.has_existing_data:
        return ConditionState(
            "False",
            "AwaitingData",
            f"The PVCs may hold data from cluster {status.cluster_id}. Waiting for enough of its "
            f"members to elect a leader.{_awaiting_data_advice(situation)}",
        )
    message = (
        operation.message if operation is not None else "The cluster has not been initialized yet."
    )
    return ConditionState("False", "Bootstrapping", message)


def _awaiting_data_advice(situation: Situation) -> str:
    """Suggests deleting the volumes only if every one of them has been read and has no member."""
    empty = {
        pod.ordinal
        for pod in situation.observed.pods
        if pod.identity is not None and pod.identity.state in ("outsider", "removed")
    }
    if all(one.ordinal in empty or situation.is_leftover(one) for one in situation.observed.claims):
        return f" None of the volumes holds a member.{start_over_advice(situation)}"
    return f" If too few of them are left, a recovery is offered ({remedies.RECOVERY})."


def _degraded(problems: tuple[Degradation, ...], available: ConditionState) -> ConditionState:
    texts = list(dict.fromkeys(one.message for one in problems))
    if available.reason in ("QuorumLost", "Recovering"):
        return ConditionState("True", available.reason, "\n".join([available.message, *texts]))
    if problems:
        return ConditionState("True", problems[0].reason, "\n".join(texts))
    if available.status == "Unknown" or available.reason == "NoLeader":
        # Only a leader knows the members' health.
        return msgspec.structs.replace(available, status="Unknown")
    return ConditionState("False", "AsWanted", "No problems detected.")


def _progressing(
    situation: Situation, operation: Operation | None, refusal: Refusal | None
) -> ConditionState:
    if situation.desired.spec.paused and situation.desired.deletion_requested_s is None:
        return ConditionState(
            "False", "Paused", "The operator makes no changes while spec.paused is true."
        )
    held = assess_image(situation).progressing
    if held is not None and (operation is None or operation.type == "Upgrade"):
        return held
    if operation is None and (waking := members_still_waking(situation)):
        return ConditionState("True", "Waking", f"Waiting for {', '.join(waking)} to start.")
    if operation is not None and is_expired(operation, situation):
        return ConditionState("False", "ProgressDeadlineExceeded", operation.message)
    if operation is not None:
        return ConditionState("True", OPERATION_REASONS[operation.type], operation.message)
    known = situation.status.condition(PROGRESSING)
    if situation.observed.is_tried_again and known is not None:
        # The retry will probably be rejected too, and it preempts the rules that report refusals.
        return ConditionState(known.status, known.reason, situation.status.explanation(PROGRESSING))
    if situation.is_applying:
        return ConditionState("True", "Applying", "Applying the spec to the StatefulSet.")
    if refusal is not None:
        return ConditionState("False", refusal.reason, refusal.message)
    return ConditionState("False", "Settled", "No operation is in progress.")


def _ready(
    situation: Situation,
    needed: tuple[ConditionState, ...],
    degraded: ConditionState,
    progressing: ConditionState,
) -> ConditionState:
    for state in needed:
        if state.status != "True":
            is_explained = state.reason == "Bootstrapping" and degraded.status == "True"
            cause = degraded if is_explained else state
            return ConditionState("False", cause.reason, cause.message)
    if degraded.status == "True":
        return ConditionState("False", degraded.reason, degraded.message)
    if progressing.reason not in ("Settled", "Paused"):
        # Progressing keeps the reason Upgrading for any rollout, because alerts rely on it.
        if progressing.reason == "Upgrading" and situation.is_settings_change:
            return ConditionState("False", "Reconfiguring", progressing.message)
        return ConditionState("False", progressing.reason, progressing.message)
    if progressing.reason == "Settled" and situation.outdated_pods:
        # A step that belongs to no operation, such as updating a Service, precedes the rollout.
        outdated = ", ".join(pod.name for pod in situation.outdated_pods)
        text = f"Not updated yet: {outdated}."
        if situation.is_settings_change:
            return ConditionState("False", "Reconfiguring", text)
        return ConditionState("False", "Upgrading", text)
    wanted = situation.replicas_wanted
    names = [situation.desired.pod_name(ordinal) for ordinal in range(wanted)]
    waiting = [
        name for name in names if (pod := situation.pods.get(name)) is None or not pod.is_ready
    ]
    if waiting:
        causes = ((name, why_not_running(situation.pods.get(name))) for name in waiting)
        text = ", ".join(f"{name} ({why})" if why else name for name, why in causes)
        return ConditionState("False", "PodsNotReady", f"Not ready: {text}.")
    if len(situation.voters) != wanted:
        text = f"Voters: {len(situation.voters)}, desired: {wanted}."
        return ConditionState("False", "MembersDiffer", text)
    backups = backed_up(situation)
    if backups is not None and backups.reason == "AwaitingBackup":
        return ConditionState("False", backups.reason, backups.message)
    text = f"Ready members: {wanted} of {wanted}."
    warning = placement_warning(situation)
    sentences = (text, restore_skipped(situation), warning and f"However, {warning}")
    return ConditionState("True", "AllReady", " ".join(filter(None, sentences)))


def _paused(situation: Situation) -> ConditionState:
    if situation.desired.spec.paused:
        return ConditionState(
            "True",
            "PausedBySpec",
            "spec.paused is true: the operator updates the status but makes no other changes. "
            f"To resume: {remedies.resume(situation.desired)}",
        )
    return ConditionState("False", "NotPaused", "Reconciliation is active.")
