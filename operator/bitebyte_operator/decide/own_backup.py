"""Records where a cluster's own backups are. The store in the spec may be another cluster's, may
also hold copies of this one, or may have been changed since the last backup."""

from bitebyte_operator.decide.situation import Situation
from bitebyte_operator.model.cluster import BackupSpec
from bitebyte_operator.model.copies import Copy
from bitebyte_operator.model.status import BACKED_UP, OwnBackup


def own_backup(situation: Situation) -> OwnBackup | None:
    """Returns the newest lineage that this cluster is known to have backed up. After a recovery,
    that is the previous lineage until the new one has a full backup."""
    known, spec = situation.status.own_backup, situation.desired.spec.backup
    if spec is None:
        return known
    is_moving = known is not None and not is_in_store(known, spec) and _is_rolling_out(situation)
    if not is_moving and _leader_reports_backup(situation, spec):
        return _located(spec, situation.lineage)
    listed = {one.lineage for one in _listing(situation, spec) or () if one.has_backup}
    if situation.lineage in listed:
        return _located(spec, situation.lineage)
    if known is not None:
        return _located(spec, known.lineage) if is_in_store(known, spec) else known
    if (recovery := situation.status.recovery) is not None:
        previous = f"{int(recovery.previous_cluster_id):016x}"
        if previous in listed:
            return _located(spec, previous)
    # A status that release 7 or earlier stored has only the time.
    return _located(spec, situation.lineage) if situation.status.last_verified_backup_s else None


def possible_backup(situation: Situation) -> OwnBackup | None:
    """Returns where a backup that nobody has reported would be, unless that is ruled out."""
    status, spec = situation.status, situation.desired.spec.backup
    if spec is None or _listing(situation, spec) is not None:
        return None
    condition = status.condition(BACKED_UP)
    is_refused = condition is not None and condition.reason == "BackupStoreTaken"
    has_never_run = status.bootstrap is not None and not status.is_initialized
    return None if is_refused or has_never_run else _located(spec, situation.lineage)


def is_in_store(backup: OwnBackup, spec: BackupSpec) -> bool:
    return (backup.store, backup.endpoint) == (spec.store, spec.endpoint or "")


def _is_rolling_out(situation: Situation) -> bool:
    """The leader merges all members' reports, which describe two stores until a rollout is done."""
    operation = situation.recorded_operation
    is_restarting = operation is not None and operation.type == "Upgrade"
    return is_restarting or situation.is_applying or bool(situation.outdated_pods)


def _leader_reports_backup(situation: Situation, spec: BackupSpec) -> bool:
    pod = situation.leader_pod
    if pod is None or pod.identity is None or pod.backup_store not in ("", spec.store):
        return False
    health = pod.identity.backups
    is_usable = health is not None and health.problem not in ("unreachable", "store_taken")
    return health is not None and is_usable and bool(health.made_at_ms)


def _listing(situation: Situation, spec: BackupSpec) -> tuple[Copy, ...] | None:
    """Returns the store's lineages if a pod has read them, which it does only without a leader."""
    for pod in situation.observed.pods:
        archives = None if pod.identity is None else pod.identity.archives
        is_read = archives is not None and not any(one.problem for one in archives)
        if is_read and pod.backup_store in ("", spec.store):
            return archives
    return None


def _located(spec: BackupSpec, lineage: str) -> OwnBackup:
    return OwnBackup(
        store=spec.store,
        secret_name=spec.secret_name,
        endpoint=spec.endpoint or "",
        lineage=lineage,
    )
