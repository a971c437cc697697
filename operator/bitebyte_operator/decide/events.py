"""Derives Kubernetes events from status changes, so that they need no deduplication."""

from collections.abc import Iterator
from typing import Final

from bitebyte_operator.decide.backup_health import backups_off_message
from bitebyte_operator.decide.conditions import OPERATION_REASONS
from bitebyte_operator.decide.recovery_window import log_gap_message
from bitebyte_operator.model.decision import Event
from bitebyte_operator.model.status import (
    AVAILABLE,
    BACKED_UP,
    DEGRADED,
    INITIALIZED,
    PROGRESSING,
    Operation,
    StatusRecord,
)

REPORTED_ELSEWHERE: Final = {
    AVAILABLE: {
        "Deleting",
        "Hibernated",
        "NotInitialized",
        "PlannedDowntime",
        "Recovering",
        "Stopping",
        "Waking",
    },
    DEGRADED: {"QuorumLost", "Recovering"},
}

COMPLETION_REASONS: Final = {
    "Create": "Created",
    "ScaleUp": "ScaledUp",
    "ScaleDown": "ScaledDown",
    "Upgrade": "Upgraded",
    "Repair": "Repaired",
    "Recover": "Rebuilt",
    "Delete": "Deleted",
}


def events_between(old: StatusRecord, new: StatusRecord) -> tuple[Event, ...]:
    """Returns the events for the change from `old` to `new`, in reading order."""
    return (
        *_condition_events(old, new),
        *_consent_events(old, new),
        *_restore_events(old, new),
        *_backup_events(old, new),
        *_leader_events(old, new),
        *_operation_events(old, new),
        *_placement_events(old, new),
    )


def _consent_events(old: StatusRecord, new: StatusRecord) -> Iterator[Event]:
    """This event has the whole explanation, because its command is what the user needs."""
    after, text = new.condition(PROGRESSING), new.explanation(PROGRESSING)
    is_new = text != old.explanation(PROGRESSING)
    if after is not None and after.reason == "AwaitingConsent" and is_new:
        yield Event("Warning", after.reason, text)


def _restore_events(old: StatusRecord, new: StatusRecord) -> Iterator[Event]:
    # Without a bootstrap, the record describes an earlier BarCluster's restore.
    if new.restore is not None and old.restore is None and new.bootstrap is not None:
        text = f"Restored {new.restore}. {new.restore.warning}".strip()
        yield Event("Warning" if new.restore.warning else "Normal", "Restored", text)
    if new.restore_skipped and new.restore_skipped != old.restore_skipped:
        yield Event("Warning", "RestoreSkipped", new.restore_skipped)


def _backup_events(old: StatusRecord, new: StatusRecord) -> Iterator[Event]:
    if old.condition(BACKED_UP) is not None and new.condition(BACKED_UP) is None:
        yield Event("Warning", "BackupsTurnedOff", backups_off_message(new.own_backup))
    # A new backup repairs a gap within seconds, so BackupDamaged is often never observed.
    if new.last_log_gap is not None and new.last_log_gap != old.last_log_gap:
        yield Event("Warning", "BackupLogGap", log_gap_message(new.last_log_gap))


def _placement_events(old: StatusRecord, new: StatusRecord) -> Iterator[Event]:
    if new.placement_warning and not old.placement_warning:
        yield Event("Warning", "QuorumOnOneMachine", new.placement_warning)


def _condition_events(old: StatusRecord, new: StatusRecord) -> Iterator[Event]:
    available = new.condition(AVAILABLE)
    is_available = available is not None and available.status == "True"
    for condition_type in (INITIALIZED, AVAILABLE, DEGRADED, PROGRESSING):
        before, after = old.condition(condition_type), new.condition(condition_type)
        if before is None or after is None:
            continue
        if before.status == "Unknown" == after.status and before.reason != "Reconnecting":
            continue
        if (before.status, before.reason) == (after.status, after.reason):
            continue
        is_bad = after.status == ("True" if condition_type == DEGRADED else "False")
        was_bad = before.status == ("True" if condition_type == DEGRADED else "False")
        if condition_type == PROGRESSING:
            if after.reason.endswith("Refused"):
                yield Event("Warning", after.reason, after.message)
        elif condition_type == INITIALIZED:
            if after.status == "True" or after.reason == "BootstrapInterrupted":
                yield Event("Warning" if is_bad else "Normal", after.reason, after.message)
        elif (condition_type, after.reason) == (AVAILABLE, "NodesUnreachable") or (
            is_bad and after.reason not in REPORTED_ELSEWHERE[condition_type]
        ):
            yield Event("Warning", after.reason, after.message)
        elif after.status != "Unknown" and was_bad and not is_bad and is_available:
            reason = "Available" if condition_type == AVAILABLE else "Recovered"
            yield Event("Normal", reason, after.message)


def _leader_events(old: StatusRecord, new: StatusRecord) -> Iterator[Event]:
    if new.leader is None or old.leader is None or old.leader.member_id == new.leader.member_id:
        return
    yield Event(
        "Normal", "LeaderChanged", f"Leadership moved from {old.leader.name} to {new.leader.name}."
    )


def _operation_events(old: StatusRecord, new: StatusRecord) -> Iterator[Event]:
    before, after = old.operation, new.operation
    if after is not None and (
        before is None or (before.type, before.member) != (after.type, after.member)
    ):
        reason = "Reconfiguring" if after.settings_only else OPERATION_REASONS[after.type]
        yield Event("Normal", reason, after.message)
    degraded = new.condition(DEGRADED)
    is_healthy = degraded is not None and degraded.status == "False"
    if before is not None and is_healthy and (after is None or after.type != before.type):
        text = f"Voters: {new.voters}. Ready pods: {new.ready_replicas} of {new.replicas}."
        if reason := _completion_reason(before, old, new):
            yield Event("Normal", reason, text)


def _completion_reason(ended: Operation, old: StatusRecord, new: StatusRecord) -> str | None:
    """Returns None for an upgrade that is only interrupted, as by the check of another image."""
    if ended.settings_only:
        return "Reconfigured"
    if ended.type != "Upgrade" or new.rolled_out_images != old.rolled_out_images:
        return COMPLETION_REASONS[ended.type]
    progressing = new.condition(PROGRESSING)
    is_settled = progressing is not None and progressing.reason == "Settled"
    return "UpgradeReverted" if is_settled else None
