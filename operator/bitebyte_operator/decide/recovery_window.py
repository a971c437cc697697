"""Decides which recovery window and log gap the status shows."""

from typing import Final

from bitebyte_operator.decide.situation import Situation
from bitebyte_operator.model.observed import WindowReport
from bitebyte_operator.model.status import ArchivePeriod
from bitebyte_operator.timestamps import to_text

REFRESH_S: Final = 60
"""Every order moves the end of the window. This limits the status writes that they cause."""
_HARMLESS_PROBLEMS: Final = (None, "failed", "store_shared")
"""These leave the cluster's earlier backups intact. Any other problem puts them in doubt."""


def recovery_window(situation: Situation) -> ArchivePeriod | None:
    """Returns the window that the leader reports, or the recorded one while there is no leader."""
    backup, recorded = situation.desired.spec.backup, situation.status.recovery_window
    if backup is None:
        return None
    if recorded is not None and recorded.store != backup.store:
        recorded = None
    if situation.leader_identity is None:
        return recorded
    reported = _reliable_report(situation, backup.store)
    if reported is None:
        return None
    if (
        recorded is not None
        and recorded.first_s == reported.first_s
        and abs(situation.now_s - recorded.last_s) < REFRESH_S
        and recorded.last_s <= reported.last_s
    ):
        return recorded
    return ArchivePeriod(store=backup.store, first_s=reported.first_s, last_s=reported.last_s)


def last_log_gap(situation: Situation) -> ArchivePeriod | None:
    """Returns the newest gap that the leader reports. The recorded one outlasts a time without a
    window, so that a restart or an outage of the store does not announce it again."""
    backup, recorded = situation.desired.spec.backup, situation.status.last_log_gap
    if backup is None:
        return None
    reported = _reliable_report(situation, backup.store)
    if reported is None:
        return recorded if recorded is not None and recorded.store == backup.store else None
    if not reported.gap_to_s:
        return None
    return ArchivePeriod(store=backup.store, first_s=reported.gap_from_s, last_s=reported.gap_to_s)


def log_gap_message(gap: ArchivePeriod) -> str:
    return (
        f"The archived log in {gap.store} has a gap, so no time from {to_text(gap.first_s)} to "
        f"{to_text(gap.last_s)} can be restored. A later backup includes those changes. The "
        "recovery window begins after the gap, but earlier backups can still be restored."
    )


def _reliable_report(situation: Situation, store: str) -> WindowReport | None:
    """Returns the leader's window, unless it is in doubt or may describe another store."""
    leader = situation.leader_identity
    if leader is None or leader.backups is None or leader.backups.problem not in _HARMLESS_PROBLEMS:
        return None
    # The leader merges all members' reports, which describe two stores until a rollout is done.
    if any(member.backup_store not in ("", store) for member in situation.observed.pods):
        return None
    return leader.recovery_window
