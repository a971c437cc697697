"""Formats a cluster's status as text tables. Pure."""

from collections.abc import Iterable, Sequence

from bitebyte_kubectl.cluster import ClusterState
from bitebyte_kubectl.operator_liveness import OperatorLiveness
from bitebyte_operator.decide import remedies
from bitebyte_operator.model.status import (
    AVAILABLE,
    BACKED_UP,
    OPERATOR_CONFLICT,
    PROGRESSING,
    READY,
    Condition,
    MemberRecord,
    RecoveryOffer,
    StatusRecord,
)
from bitebyte_operator.timestamps import to_text


def table(rows: Iterable[Sequence[object]]) -> str:
    """Aligns the rows in columns that are three spaces apart, as kubectl does."""
    cells = [[str(cell) or "-" for cell in row] for row in rows]
    widths = [max(map(len, column)) for column in zip(*cells, strict=True)]
    return "\n".join("   ".join(map(str.ljust, row, widths, strict=True)).rstrip() for row in cells)


def format_status(cluster_state: ClusterState, operator: OperatorLiveness) -> str:
    status, leader = cluster_state.status, cluster_state.status.leader
    is_unknown = status.are_members_unreachable
    no_leader = "unknown" if is_unknown else "none"
    rows = [
        ("Cluster:", f"{cluster_state.name} in namespace {cluster_state.cluster.namespace}"),
        ("Ready:", _condition(cluster_state, READY)),
        ("Accepting orders:", _condition(cluster_state, AVAILABLE)),
        ("Leader:", f"{leader.name} (term {leader.term})" if leader else no_leader),
        (
            "Voters:",
            f"{status.voters} of {cluster_state.cluster.spec.replicas}, fault tolerance "
            f"{'unknown' if is_unknown else status.fault_tolerance}",
        ),
        ("Can lose:", "unknown" if is_unknown else _tolerance(cluster_state)),
        *_backup_rows(cluster_state),
        *([("Restored:", str(status.restore))] if status.restore else []),
        ("Operator:", operator.text),
    ]
    available = status.condition(AVAILABLE)
    if status.operation is not None:
        is_quorum_lost = available is not None and available.reason == "QuorumLost"
        is_blocked = is_quorum_lost and not cluster_state.deletion_notice
        since = to_text(status.operation.started_s)
        title = "Waiting for quorum:" if is_blocked else "In progress:"
        what = status.operation.type if is_blocked else status.operation.message
        rows.append((title, f"{what} (since {since})"))
    parts = [
        cluster_state.deletion_notice,
        table(rows),
        format_members(cluster_state),
        cluster_state.backup_warning or _no_store_warning(cluster_state),
    ]
    if status.placement_warning and leader is not None:
        parts.append(f"Warning: {status.placement_warning}")
    if status.restore is not None and status.restore.warning:
        parts.append(f"Note on the restore: {status.restore.warning}")
    if status.restore_skipped:
        parts.append(f"Warning: {status.restore_skipped}")
    if (conflict := status.condition(OPERATOR_CONFLICT)) is not None:
        parts.append(f"Warning: {conflict.message}")
    if (held := status.condition(PROGRESSING)) is not None and held.reason == "AwaitingConsent":
        parts.append(status.explanation(PROGRESSING))
    if status.unchecked_references:
        unchecked = ", ".join(status.unchecked_references)
        parts.append(f"Not checked, because the operator may not read them: {unchecked}")
    if available is not None and available.status != "True" and not cluster_state.deletion_notice:
        parts.append(_outage(status, available))
    explain = cluster_state.command("explain")
    if operator.is_alive is False or not cluster_state.is_observed:
        parts.append(f"This may be out of date: {explain}")
    elif not cluster_state.is_true(READY):
        parts.append(f"For causes and next steps: {explain}")
    return "\n\n".join(filter(None, parts))


def _outage(status: StatusRecord, available: Condition) -> str:
    """Leaves the messages with a destructive command to `explain`, which gives their context."""
    if absent := status.absent_voters:
        reached, needed = status.voters - len(absent), status.voters // 2 + 1
        shortfall = f"quorum requires {needed}" if reached < needed else "they have no leader"
        return (
            f"{reached} of {status.voters} voters are reachable, but {shortfall}.\n"
            f"Unavailable: {', '.join(absent)}."
        )
    return "" if available.reason in ("QuorumLost", "Halted", "MemberHalted") else available.message


def format_members(cluster_state: ClusterState) -> str:
    """Returns a table with one row per member."""
    if not cluster_state.status.members:
        return f"{cluster_state.name} has no members yet."
    head = ("NAME", "ROLE", "STATE", "LAG", "VERSION", "NODE", "ID")
    rows = [
        (
            one.name,
            one.role,
            _state(one, cluster_state),
            one.lag if one.lag >= 0 else "",
            one.version,
            one.node,
            one.member_id,
        )
        for one in cluster_state.status.members
    ]
    zones = [one.zone for one in cluster_state.status.members]
    if any(zones):
        return table(
            (*row, zone) for row, zone in zip([head, *rows], ["ZONE", *zones], strict=True)
        )
    return table([head, *rows])


def format_offer(offer: RecoveryOffer) -> str:
    """Returns a table of the copies of the data, and what a recovery would lose."""
    head = ("COPY", "KIND", "LINEAGE", "LAST TERM", "LAST ENTRY", "AS OF", "CHOSEN")
    rows = [
        (
            one.place,
            one.kind,
            one.lineage,
            one.last_term or "",
            "unknown" if one.problem else one.last_index,
            one.last_change,
            "yes" if one.chosen else "",
        )
        for one in offer.copies
    ]
    return f"{table([head, *rows])}\n\n{offer.message}"


def _backup_rows(cluster_state: ClusterState) -> list[tuple[str, str]]:
    backup = cluster_state.cluster.spec.backup
    if backup is None:
        return [("Backups:", "none")]
    return [
        ("Backups:", backup.store),
        ("Backed up:", _condition(cluster_state, BACKED_UP)),
        ("Last verified backup:", cluster_state.last_verified_backup),
        ("Recovery window:", cluster_state.recovery_window),
    ]


def _no_store_warning(cluster_state: ClusterState) -> str:
    cluster = cluster_state.cluster
    if cluster.spec.backup is not None or cluster_state.deletion_notice:
        return ""
    return (
        "Warning: There is no backup store, so the volumes hold the only copies of the data. "
        f"To add one, write backups.env as in {remedies.BACKUPS}, then run:\n"
        f"  {cluster_state.kubectl.with_flags(remedies.add_backup_store(cluster))}"
    )


def _tolerance(cluster_state: ClusterState) -> str:
    counts = {
        "member": cluster_state.status.fault_tolerance,
        "machine": cluster_state.status.machine_fault_tolerance,
        "zone": cluster_state.status.zone_fault_tolerance,
    }
    return ", ".join(
        f"{unit}s unknown" if count is None else f"{count} {unit}{'' if count == 1 else 's'}"
        for unit, count in counts.items()
    )


def _condition(cluster_state: ClusterState, condition_type: str) -> str:
    found = cluster_state.status.condition(condition_type)
    if found is None:
        return "unknown"
    if found.status != "True" and cluster_state.deletion_notice:
        return "no (Deleting)"
    word = {"True": "yes", "False": "no", "Unknown": "unknown"}[found.status]
    return word if word == "yes" else f"{word} ({found.reason})"


def _state(member: MemberRecord, cluster_state: ClusterState) -> str:
    if member.fenced:
        return "Fenced"
    if cluster_state.cluster.spec.hibernated and not cluster_state.status.replicas:
        return "Hibernated"
    if cluster_state.status.leader is None:
        return "Unknown"
    if not member.healthy:
        return "Unreachable"
    return "Healthy" if member.ready else "NotReady"
