"""Keeps a cluster out of another cluster's store, where it would make restores ambiguous.

A cluster may write to a store that is empty, that already has its own lineage, or that has the
lineage of a cluster that it was restored or recovered from. One forced backup therefore shares a
store for good, and stores that older versions shared keep working.
"""

import contextlib
from collections.abc import Collection

from bitebyte.backup.errors import BackupNameTaken, StoreTaken
from bitebyte.backup.formats import OWNER_PATH, Owner, encode, lineage_id
from bitebyte.backup.store import BackupStore
from bitebyte.repository.maintenance.backup_source import BackupSource


async def claim_store(source: BackupSource, store: BackupStore) -> None:
    """Call this before the first write. Raises StoreTaken, StoreUnavailable or RepositoryError."""
    cluster_id = (await source.identity()).cluster_id
    await store.check()
    owners = await store.cluster_ids() or await _claim_empty(store, cluster_id)
    if {cluster_id, *await source.former_cluster_ids()}.isdisjoint(owners):
        raise StoreTaken(describe_refusal(store.place, owners))


def describe_refusal(place: str, owners: Collection[int]) -> str:
    """Returns two sentences: why nothing is backed up, and what to do about it."""
    lineages = ", ".join(map(lineage_id, sorted(owners))) or "unknown"
    return (
        f"{place} belongs to another cluster (lineage {lineages}), so nothing is backed up. "
        "Choose another location, or run `bitebyte backup create --share-store` to share this one"
    )


async def _claim_empty(store: BackupStore, cluster_id: int) -> tuple[int, ...]:
    """Returns the cluster that claimed the store first, or nothing if that record is damaged."""
    if (owner := await store.read_optional(OWNER_PATH, Owner)) is None:
        with contextlib.suppress(BackupNameTaken):
            await store.write(OWNER_PATH, encode(Owner(cluster_id=cluster_id)), is_first=True)
        owner = await store.read_optional(OWNER_PATH, Owner)
    return () if owner is None else (owner.cluster_id,)
