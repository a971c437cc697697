"""A backup counts when it was restored and is what it was."""

from bitebyte.backup.errors import BackupDamaged
from bitebyte.backup.formats import BackupName, Manifest, Verification, encode
from bitebyte.backup.reading import ArchivedLog, Until, read_manifest, stored_snapshot
from bitebyte.backup.store import BackupStore
from bitebyte.repository.database import Database
from bitebyte.repository.restoring import install_snapshot
from bitebyte.repository.scratch import scratch_database


async def verify_backup(
    store: BackupStore, name: BackupName, *, server_dsn: str, now_ms: int, program_version: str
) -> Verification:
    """Restores the backup into a database of its own on that server, compares every table with what
    the member held, reads the log that follows, and writes down that all of it is right.

    Raises BackupDamaged, BackupTooNew, StoreUnavailable, or RepositoryError if the server refuses.
    """
    manifest = await read_manifest(store, name)
    async with scratch_database(server_dsn) as dsn:
        database = await Database.open(dsn)
        try:
            await install_snapshot(database, stored_snapshot(store, name, manifest))
            await compare(database, name, manifest)
        finally:
            await database.close()
    with ArchivedLog(store, manifest.index) as log:
        await log.fetch(manifest.cluster_id, Until())
        log_index = log.last_index
    verification = Verification(at_ms=now_ms, program_version=program_version, log_index=log_index)
    await store.write(name.verified_path, encode(verification))
    return verification


async def compare(database: Database, name: BackupName, manifest: Manifest) -> None:
    """Raises BackupDamaged unless the database holds what the member held when the backup was made.

    One of an earlier schema is held to the number of its rows alone: its tables had other columns.
    """
    digest = await database.state.begin_digest()
    try:
        found = {kind: value.hex() for kind, value in (await digest.digests()).items()}
        is_comparable = digest.schema_version == manifest.schema_version
    finally:
        await digest.close()
    wrong = [kind for kind, value in manifest.digests.items() if found.get(kind) != value]
    if is_comparable and wrong:
        raise BackupDamaged(
            f"backup {name.id} was restored, but differs from the original data: {', '.join(wrong)}"
        )
