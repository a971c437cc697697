"""Implements `--recover-from`: bootstraps a new cluster from a survivor of quorum loss."""

import contextlib
from functools import partial
from typing import Final

import structlog

from bitebyte.backup.catch_up import catch_up
from bitebyte.backup.errors import BackupError
from bitebyte.backup.store import BackupStore
from bitebyte.config import NodeConfig
from bitebyte.main.passive_listener import listening_passively, wait_for_any
from bitebyte.repository.database import Database
from bitebyte.repository.errors import RecoveryRefused
from bitebyte.repository.maintenance.recovery import recover_into
from bitebyte.transport import ReloadingTls

LISTEN_S: Final = 4.0
"""Long enough to hear a member: they dial every 1 s, time out after 2 s and report every 0.5 s."""

log = structlog.get_logger()


async def leave_lost_cluster(
    config: NodeConfig,
    dsn: str,
    tls: ReloadingTls | None,
    catching_up: contextlib.AbstractAsyncContextManager[object] | None = None,
) -> None:
    """Recovers the survivor's database, or marks any other member of the lost cluster as retired.

    The survivor first catches up from the backup store, inside the context `catching_up`. Databases
    of other clusters are left unchanged. Raises RepositoryError, or OSError if the peer address is
    in use.
    """
    if config.survivor is None:
        return
    lost_cluster_id, survivor_id = config.survivor
    database = await Database.open(dsn)
    try:
        old = await database.identity()
        if old is None or old.cluster_id != lost_cluster_id:
            return
        if old.member_id != survivor_id or await _has_begun(config, tls):
            await database.note_retired(old.member_id)
            return
        async with catching_up or contextlib.nullcontext():
            await _catch_up(config, database, lost_cluster_id)
        new, report = await recover_into(database, config.cluster_id)
    finally:
        await database.close()
    log.warning(
        "node.recovered",
        cluster_id=str(new.cluster_id),
        member_id=str(new.member_id),
        last_index=report.last_index,
        uncertain_entries=report.uncertain_entries,
    )


async def _catch_up(config: NodeConfig, database: Database, cluster_id: int) -> None:
    if config.backup_store is None or config.backup_password_file is None:
        return
    opener = partial(BackupStore.open_with_file, config.backup_store, config.backup_password_file)
    try:
        problem = await catch_up(database, cluster_id, opener, promised_index=config.promised_index)
    except BackupError as error:
        raise RecoveryRefused(
            f"{error}. Fix the store or, to accept the loss, remove spec.backup (--backup-store) "
            "until the cluster is rebuilt"
        ) from error
    if problem:
        log.warning("node.restored_partially", reason=problem)


async def _has_begun(config: NodeConfig, tls: ReloadingTls | None) -> bool:
    """Returns whether the new cluster is already running. A stale copy of the survivor's volume
    must not bootstrap it a second time."""
    async with listening_passively(config, tls) as heard:
        await wait_for_any(heard.member, timeout_s=LISTEN_S)
    return heard.member.is_set()
