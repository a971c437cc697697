"""Computes the BackedUp condition from the backup status that the leader reports."""

from collections.abc import Iterator
from typing import Final

from bitebyte_operator.decide import remedies
from bitebyte_operator.decide.own_backup import is_in_store, own_backup
from bitebyte_operator.decide.situation import Situation
from bitebyte_operator.decide.verdict import ConditionState, Degradation
from bitebyte_operator.model.cluster import BackupSpec
from bitebyte_operator.model.observed import BackupHealth
from bitebyte_operator.model.status import BACKED_UP, OwnBackup
from bitebyte_operator.timestamps import to_text

FAILURE_REASONS: Final = frozenset(
    {
        "BackupStoreUnusable",
        "BackupStoreTaken",
        "BackupStoreShared",
        "BackupFailed",
        "BackupDamaged",
        "BackupOverdue",
        "BackupLogBehind",
    }
)

_SEE_LOG: Final = "The members log the cause as backup.not_made."
_SHARE: Final = "To share the store, run `bitebyte backup create --share-store` in a member's pod."


def backed_up(situation: Situation) -> ConditionState | None:
    """Returns the condition, or None if the spec has no backup store."""
    backup = situation.desired.spec.backup
    if backup is None:
        return None
    health = _reported(situation)
    leader = situation.leader_pod
    # The leader reports on the store that its pod was started with.
    store = (leader.backup_store if leader is not None else "") or backup.store
    pending = "" if store == backup.store else f"The leader does not use {backup.store} yet."
    if health is not None and (failure := _failure(situation, health, store, backup)):
        # The message may end with a command, which runs to the end of its line.
        return ConditionState("False", failure.reason, f"{failure.message}\n{pending}".strip())
    if health is not None and health.made_at_ms:
        text = f"{store} has a verified backup, and the log archive is up to date."
        sentences = (text, _gap_message(situation), pending)
        return ConditionState("True", "BackupVerified", " ".join(filter(None, sentences)))
    known = situation.status.condition(BACKED_UP)
    # Restarted members have not tried the store yet, so only a verified backup ends a failure.
    is_expected = health is not None or (situation.leader is None and not situation.is_hibernated)
    if known is not None and known.status == "False" and is_expected:
        return ConditionState("False", known.reason, situation.status.explanation(BACKED_UP))
    if health is None:
        return ConditionState("Unknown", "BackupNotReported", "No leader reports a backup status.")
    text = f"Waiting for a verified backup in {backup.store}."
    return ConditionState("Unknown", "AwaitingBackup", text)


def backup_degradations(situation: Situation) -> Iterator[Degradation]:
    """Reports failing backups. They block nothing, because the fix may be a change to the spec."""
    found = backed_up(situation)
    if found is not None and found.status == "False":
        yield Degradation(reason=found.reason, message=found.message, is_obstacle=False)


def backups_off_message(earlier: OwnBackup | None) -> str:
    """Returns the warning for a cluster whose spec no longer has a backup store."""
    kept = f" Earlier backups remain in {earlier.store}." if earlier is not None else ""
    return (
        f"Backups are turned off, because spec.backup was removed.{kept} If that was not "
        "intended, set it again. A Helm upgrade without --reset-then-reuse-values drops every "
        "value that it does not repeat."
    )


def last_verified_backup_s(situation: Situation) -> float | None:
    """Returns when the newest verified backup in the spec's store was made. Members forget this
    if they restart while the store is down, so the recorded value is kept."""
    spec, own = situation.desired.spec.backup, own_backup(situation)
    if spec is None or (own is not None and not is_in_store(own, spec)):
        return None
    health = _reported(situation)
    if health is None or not health.made_at_ms:
        return situation.status.last_verified_backup_s
    return health.made_at_ms // 1000


def _reported(situation: Situation) -> BackupHealth | None:
    leader = situation.leader_identity
    return None if leader is None else leader.backups


def _gap_message(situation: Situation) -> str:
    leader = situation.leader_identity
    window = None if leader is None else leader.recovery_window
    if window is None or not window.gap_to_s:
        return ""
    period = f"from {to_text(window.gap_from_s)} to {to_text(window.gap_to_s)}"
    return f"The log has a gap, so no time {period} can be restored."


def _failure(
    situation: Situation, health: BackupHealth, store: str, spec: BackupSpec
) -> ConditionState | None:
    if health.problem == "unreachable":
        text = (
            f"Nothing is being backed up: no member can use {store}. Check the store, "
            f"spec.backup.endpoint, and the credentials and password in Secret "
            f"{spec.secret_name}. Members read credentials only at startup, so put corrected ones "
            "in a new Secret and set spec.backup.secretName to it."
        )
        return ConditionState("False", "BackupStoreUnusable", f"{text} {_SEE_LOG}")
    if health.problem == "store_taken":
        return ConditionState("False", "BackupStoreTaken", _taken_message(situation, store, spec))
    if health.problem == "store_shared":
        return ConditionState("False", "BackupStoreShared", _shared_message(situation, store))
    if health.problem == "damaged":
        text = f"The newest backup in {store}, or the log after it, is damaged."
        return ConditionState("False", "BackupDamaged", f"{text} A member will make a new backup.")
    if health.problem is not None:
        text = f"The last backup to {store} failed."
        return ConditionState("False", "BackupFailed", f"{text} {_SEE_LOG}")
    if health.is_late:
        text = f"The newest verified backup in {store} is more than 36 hours old."
        return ConditionState("False", "BackupOverdue", f"{text} {_SEE_LOG}")
    if health.log_behind_since_ms is not None:
        text = f"Confirmed changes have waited over ten seconds to be archived to {store}."
        return ConditionState("False", "BackupLogBehind", f"{text} {_SEE_LOG}")
    return None


def _taken_message(situation: Situation, store: str, spec: BackupSpec) -> str:
    cluster = situation.desired
    source = {"store": store, "secretName": spec.secret_name}
    if spec.endpoint:
        source["endpoint"] = spec.endpoint
    return (
        f"Nothing is being backed up: {store} belongs to another cluster.\n"
        "To give this cluster its own store, fill in BUCKET and FOLDER: "
        f"{remedies.change_backup_store(cluster)}\n"
        f"{_SHARE}\n"
        "If this cluster should have the other one's data, it must be created again, because only "
        f"a new cluster is restored ({remedies.RESTORE}). Run `bitebyte backup list` in a member's "
        "pod to see the lineages. To delete all of this cluster's data and restore one of them, "
        f"fill in LINEAGE: {remedies.restore_another_lineage(cluster, source)}"
    )


def _shared_message(situation: Situation, store: str) -> str:
    leader = situation.leader_identity
    others = ", ".join(leader.store_shared_with if leader is not None else ()) or "unknown"
    return (
        f"Another running cluster (lineage {others}) also backs up to {store}. Every restore from "
        "that store must now name a lineage.\n"
        "If the other cluster is a test copy or has been replaced, stop it or change its store. "
        "If this one is the test copy, remove spec.backup, or fill in BUCKET and FOLDER: "
        f"{remedies.change_backup_store(situation.desired)}\n"
        f"{_SHARE}"
    )
