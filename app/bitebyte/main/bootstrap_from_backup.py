"""Bootstraps a new cluster from a backup."""

import structlog

from bitebyte.backup.errors import AmbiguousLineage, BackupError, LogGap
from bitebyte.backup.foreign_store import open_foreign_store
from bitebyte.backup.key_archive import read_archived_keys
from bitebyte.backup.reading import RestoreTarget
from bitebyte.backup.restoration import choose_backups, restore_first_intact
from bitebyte.backup.store import BackupStore
from bitebyte.config import NodeConfig
from bitebyte.main.restore_cleanup import clean_up_restore
from bitebyte.main.restore_secrets import Rekeying
from bitebyte.repository.errors import RepositoryError
from bitebyte.repository.maintenance.backup_source import BackupSource
from bitebyte.service.kernel.encryption_keys import BadKeys, SealingKeys, merge_keys
from bitebyte.service.kernel.keyring import read_key_file

NEWEST = "newest"

log = structlog.get_logger()


async def begin_with_backup(config: NodeConfig, dsn: str) -> None:
    """Restores the configured backup into the waiting member's database, as the only voter.

    Raises RepositoryError. After a failure, a restarted process waits for the request again, or
    calls `resume_restore` if the database already had its identity.
    """
    until = config.restore_until
    moment = RestoreTarget(None if until is None else int(until.timestamp() * 1000))
    wanted = None if config.restore_backup == NEWEST else config.restore_backup
    new = await BackupSource(dsn).identity()
    try:
        store = await _open_store(config)
        names = await choose_backups(store, wanted, moment, config.restore_lineage)
        name = names[0]
        if config.restore_store and not moment.allows(name.index, name.made_at_s * 1000):
            raise BackupError(
                f"backup {name.id} was made after {until}: name an older one, or none"
            )
        rekeying = await _plan_rekeying(config, await read_archived_keys(store))
        restored = await restore_first_intact(
            store,
            names,
            until=moment,
            dsn=dsn,
            new=new,
            allow_partial=config.restore_allow_partial,
            is_named=wanted is not None,
            replaces_unfinished=True,
        )
    except (BackupError, OSError) as error:
        raise RepositoryError(
            f"cannot bootstrap the cluster from the backup: {error}{_remedy(config, error)}"
        ) from error
    for reason in restored.skipped:
        log.warning("backup.skipped", reason=reason)
    if restored.lost is not None:
        log.warning("node.restored_partially", reason=str(restored.lost))
    settled = await clean_up_restore(dsn, rekeying)
    if rekeying.changed and rekeying.own.sealing is None:
        log.warning("sealing.restored_unencrypted", count=rekeying.changed)
    log.info(
        "node.restored",
        backup=restored.backup.id,
        index=restored.index,
        sessions_ended=settled.sessions_ended,
    )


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
        return f"\nChoose one with spec.{field} (--restore-lineage)"
    if isinstance(error, LogGap):
        field = "bootstrap.recovery.allowPartial" if is_recovery else "backup.restoreAllowPartial"
        return f". To restore everything before that, set spec.{field} (--restore-allow-partial)"
    return ""


async def _open_store(config: NodeConfig) -> BackupStore:
    if config.restore_store is not None and config.restore_secret_dir is not None:
        return await open_foreign_store(
            config.restore_store, config.restore_secret_dir, config.restore_endpoint
        )
    assert config.backup_store is not None, "the configuration was checked"
    assert config.backup_password_file is not None, "the same"
    return await BackupStore.open_with_file(config.backup_store, config.backup_password_file)
