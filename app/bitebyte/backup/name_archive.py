"""Keeps a home install's `.local` name in the backup store, so that printed codes work after a
restore."""

from bitebyte.backup.formats import LocalName, Origin, encode, local_name_path, origin_path
from bitebyte.backup.store import BackupStore


async def archive_local_name(store: BackupStore, cluster_id: int, name: str | None) -> None:
    """Writes the name unless the store has it. None keeps an earlier one. Raises BackupError."""
    if name is None:
        return
    path, record = local_name_path(cluster_id), LocalName(name=name)
    if await store.read_optional(path, LocalName) != record:
        await store.write(path, encode(record))


async def read_local_name(store: BackupStore, cluster_id: int) -> str | None:
    """Returns the name of the cluster, or else of its nearest ancestor that had one. Raises
    BackupError."""
    for _ in await store.cluster_ids():
        if record := await store.read_optional(local_name_path(cluster_id), LocalName):
            return record.name
        origin = await store.read_optional(origin_path(cluster_id), Origin)
        if origin is None:
            break
        cluster_id = origin.parent_id
    return None
