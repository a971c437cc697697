"""A bar as it was at a moment, as the first member of a new cluster."""

import msgspec

from bitebyte.backup.errors import BackupNotFound
from bitebyte.backup.formats import BackupName
from bitebyte.backup.reading import ArchivedLog, Until, read_manifest, stored_snapshot
from bitebyte.backup.store import BackupStore
from bitebyte.backup.verification import compare
from bitebyte.repository.database import Database
from bitebyte.repository.restoring import begin_again, require_empty
from bitebyte.repository.types import Identity


class Restored(msgspec.Struct, frozen=True):
    """What a bar was put back to."""

    backup: BackupName
    index: int
    """The last entry of the old log that counts."""
    time_ms: int
    """Of the newest command that counts."""


async def choose_backup(store: BackupStore, backup_id: str | None, until: Until) -> BackupName:
    """The one of that id, or the newest from which `until` can be reached. Raises BackupNotFound,
    which names those that there are."""
    whole = [found.name for found in await store.backups() if found.is_whole]
    if backup_id is not None:
        fitting = [name for name in whole if name.id == backup_id]
    else:
        fitting = [name for name in whole if until.allows(name.index, name.made_at_s * 1000)]
    if fitting:
        return fitting[-1]
    if not whole:
        raise BackupNotFound(f"{store.place} holds no complete backup yet")
    what = f"no backup {backup_id}" if backup_id is not None else "no backup that old"
    raise BackupNotFound(
        f"{store.place} holds {what}. The oldest is {whole[0].id}, the newest {whole[-1].id}"
    )


async def restore(
    store: BackupStore, name: BackupName, *, until: Until, dsn: str, new: Identity
) -> Restored:
    """Makes the empty database that of `new`, the only member of a new cluster, as of `until`.

    All of backup and log is read and checked before the database is touched. Raises BackupError, or
    RepositoryError if the database is not empty, or refuses.
    """
    manifest = await read_manifest(store, name)
    with ArchivedLog(store, manifest.index) as log:
        await log.fetch(manifest.cluster_id, until)
        if until.index is not None and log.last_index < until.index:
            raise BackupNotFound(
                f"the log that follows backup {name.id} is archived up to entry {log.last_index},"
                f" not {until.index}"
            )
        await Database.clear_half_restored(dsn)
        database = await Database.open(dsn)
        try:
            await require_empty(database, new)
            former = Identity(manifest.cluster_id, manifest.member_id, manifest.member_name)
            snapshot = stored_snapshot(store, name, manifest)
            await begin_again(
                database,
                snapshot,
                log.batches(),
                former=former,
                new=new,
                check=lambda: compare(database, name, manifest),
            )
        finally:
            await database.close()
        return Restored(name, log.last_index, max(log.last_time_ms, manifest.log_time_ms))
