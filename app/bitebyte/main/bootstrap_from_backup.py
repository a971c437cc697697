"""Bootstraps a new cluster from a backup."""

from functools import partial

import msgspec
import structlog

from bitebyte.backup.copies import describe_risks
from bitebyte.backup.errors import AmbiguousLineage, BackupError, LogGap
from bitebyte.backup.inspection import read_lineage
from bitebyte.backup.key_archive import read_archived_keys
from bitebyte.backup.restoration import Restored, first_intact, restore
from bitebyte.backup.store_survey import archived_copy, utc_text
from bitebyte.config import NodeConfig
from bitebyte.main.later_access import read_later_access
from bitebyte.main.restore_cleanup import RestoreCleanup, clean_up_restore, describe_lockout
from bitebyte.main.restore_plan import RestorePlan, plan_restore, request_of
from bitebyte.main.restore_secrets import Rekeying
from bitebyte.repository.errors import RepositoryError
from bitebyte.repository.maintenance.backup_source import BackupSource
from bitebyte.repository.maintenance.restore_report import RestoreReport, write_restore_report
from bitebyte.service.kernel.encryption_keys import BadKeys, SealingKeys, merge_keys
from bitebyte.service.kernel.keyring import read_key_file

LEFTOVER_WARNING = (
    "The same restore settings were carried out before, so the newest data since then was restored "
    "instead. To go back on purpose, set a different target time."
)

LOCKOUTS_NAMED_MAX = 10
"""The report becomes a Kubernetes event, whose text is limited. The site lists them all."""

log = structlog.get_logger()


async def begin_with_backup(config: NodeConfig, dsn: str) -> None:
    """Restores the configured backup into the waiting member's database, as the only voter.

    Raises RepositoryError. After a failure, a restarted process waits for the request again, or
    calls `resume_restore` if the database already had its identity.
    """
    new = await BackupSource(dsn).identity()
    try:
        plan = await plan_restore(config)
        rekeying = await _plan_rekeying(config, await read_archived_keys(plan.store))
        restore_one = partial(
            restore,
            plan.store,
            until=plan.until,
            dsn=dsn,
            new=new,
            allow_partial=config.restore_allow_partial,
            is_named=plan.is_named,
            read_later=read_later_access,
            replaces_unfinished=True,
        )
        restored = await first_intact(plan.backups, restore_one)
        report = await _report(plan, restored)
    except (BackupError, OSError) as error:
        raise RepositoryError(
            f"cannot bootstrap the cluster from the backup: {error}{_remedy(config, error)}"
        ) from error
    for reason in restored.skipped:
        log.warning("backup.skipped", reason=reason)
    if restored.lost is not None:
        log.warning("node.restored_partially", reason=str(restored.lost))
    await write_restore_report(dsn, request_of(config), report)
    settled = await clean_up_restore(dsn, rekeying)
    if warning := _access_warning(settled):
        # Written again for the status. It names people, so the log gets only `report.warning`.
        told = msgspec.structs.replace(report, warning=f"{report.warning} {warning}".strip())
        await write_restore_report(dsn, request_of(config), told)
    if rekeying.changed and rekeying.own.sealing is None:
        log.warning("sealing.restored_unencrypted", count=rekeying.changed)
    if report.warning:
        log.warning("node.restore_warning", reason=report.warning)
    log.info(
        "node.restored",
        store=report.store,
        backup=restored.backup.id,
        index=restored.index,
        sessions_ended=settled.sessions_ended,
    )


def _access_warning(settled: RestoreCleanup) -> str:
    named = [describe_lockout(one, one.display_name) for one in settled.lockouts]
    if more := len(named[LOCKOUTS_NAMED_MAX:]):
        named[LOCKOUTS_NAMED_MAX:] = [f"{more} more, which the site lists"]
    locked_out = f"Still locked out: {'; '.join(named)}." if named else ""
    return f"{locked_out} {settled.unread_warning}".strip()


async def resume_restore(config: NodeConfig, dsn: str) -> None:
    """Finishes a restore that was interrupted before its cleanup had ended. A configured restore
    starts over, because its target may have been corrected since. Raises RepositoryError."""
    log.warning("node.restore_resumed")
    if config.restore_backup is None:
        await clean_up_restore(dsn)
    else:
        await begin_with_backup(config, dsn)


async def _plan_rekeying(config: NodeConfig, archived: SealingKeys) -> Rekeying:
    """Raises BackupError if a key file is unusable, because secrets are re-encrypted only now."""
    own = SealingKeys()
    for file in (config.sealing_keys_file, config.generated_keys_file):
        try:
            own = merge_keys(own, await read_key_file(file))
        except (OSError, BadKeys) as error:
            if archived.opening:
                raise BackupError(
                    f"its secrets cannot be re-encrypted, because the key file {file} is unusable "
                    f"({error}). Provide that file or its Secret, with any key in use"
                ) from None
    return Rekeying(archived, own)


def _remedy(config: NodeConfig, error: Exception) -> str:
    """Returns advice for the error. The BarCluster field is first, as the operator drives this."""
    is_recovery = config.restore_store is not None
    if isinstance(error, AmbiguousLineage):
        field = "bootstrap.recovery.lineage" if is_recovery else "backup.restoreLineage"
        return (
            f"\nChoose one with spec.{field} (--restore-lineage). A BarCluster shows its own in "
            "status.ownBackup.lineage"
        )
    if isinstance(error, LogGap):
        field = "bootstrap.recovery.allowPartial" if is_recovery else "backup.restoreAllowPartial"
        return f". To restore everything before that, set spec.{field} (--restore-allow-partial)"
    return ""


async def _report(plan: RestorePlan, restored: Restored) -> RestoreReport:
    lineage = await read_lineage(plan.store, restored.backup.cluster_id)
    source = await archived_copy(plan.store, lineage)
    kept = msgspec.structs.replace(
        source, last_index=restored.index, last_change=utc_text(restored.time_ms)
    )
    risks = describe_risks(list(dict.fromkeys((source, *plan.copies))), kept)
    return RestoreReport(
        store=kept.place,
        lineage=kept.lineage,
        backup=restored.backup.id,
        last_index=kept.last_index,
        last_change=kept.last_change,
        warning=" ".join([LEFTOVER_WARNING, *risks] if plan.is_leftover else risks),
    )
