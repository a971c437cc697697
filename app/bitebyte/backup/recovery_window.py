"""Finds the period to which one cluster's lineage can be restored. Read-only."""

import asyncio
from collections.abc import Sequence
from typing import Final

import msgspec

from bitebyte.backup.formats import BackupName, SegmentName
from bitebyte.backup.inspection import Gap, find_gaps, last_change_ms, read_lineage
from bitebyte.backup.lineages import Lineage, reach
from bitebyte.backup.store import BackupStore

FIRST_BACKUP_MS_MAX: Final = 5 * 60 * 1000
"""The time from a restore to its first backup, normally seconds, cannot be restored. The window
continues into the parent only across a pause this short."""


class RecoveryWindow(msgspec.Struct, frozen=True):
    """A period with no gaps but those of FIRST_BACKUP_MS_MAX. Both times are 0 if there is none."""

    first_ms: int = 0
    last_ms: int = 0
    """The time of the newest archived change, or `first_ms` if nothing has changed since."""


async def read_window(store: BackupStore, cluster_id: int) -> RecoveryWindow:
    """Lists the whole log of the cluster and its ancestors, which can take hundreds of requests.
    Raises BackupError."""
    lineage = await read_lineage(store, cluster_id)
    first_ms = await _first_ms(store, lineage)
    if first_ms is None:
        return RecoveryWindow()
    # A backup that is ahead of the log does not make the time between them restorable.
    logged = msgspec.structs.replace(lineage, backups=())
    last_ms = max(first_ms, await last_change_ms(store, logged))
    # A restore takes times before a lineage began from its parent.
    while (origin := lineage.origin) and first_ms <= origin.at_ms + FIRST_BACKUP_MS_MAX:
        lineage = await read_lineage(store, origin.parent_id)
        earlier_ms = await _first_ms(store, lineage)
        if earlier_ms is None or earlier_ms >= min(first_ms, origin.at_ms):
            break
        first_ms = earlier_ms
    return RecoveryWindow(first_ms, last_ms)


async def read_last_gap(store: BackupStore, cluster_id: int, window: RecoveryWindow) -> Gap | None:
    """Returns the newest gap before the window, until retention deletes the backups before it.
    Lists the cluster's whole log. Raises BackupError."""
    lineage = await read_lineage(store, cluster_id)
    # A later backup may just be ahead of the log.
    earlier = tuple(one for one in lineage.backups if one.name.made_at_s * 1000 <= window.first_ms)
    covered, _ = await find_gaps(store, msgspec.structs.replace(lineage, backups=earlier))
    return covered[-1] if covered else None


async def _first_ms(store: BackupStore, lineage: Lineage) -> int | None:
    """Returns the time of the lineage's oldest verified backup with an unbroken log."""
    intact = [
        backup.name
        for backup in lineage.backups
        if backup.is_whole and backup.is_verified and not backup.has_failed
    ]
    segments = await store.segments(lineage.cluster_id)
    first = await asyncio.to_thread(_oldest_reaching, intact, segments, lineage.log_index)
    return None if first is None else first.made_at_s * 1000


def _oldest_reaching(
    backups: Sequence[BackupName], segments: Sequence[SegmentName], log_index: int
) -> BackupName | None:
    """Returns the first of the sorted backups from which the log has no gap up to `log_index`."""
    reached = -1
    for backup in backups:
        if backup.index > reached:  # otherwise it leads to the same gap
            reached = reach(segments, backup.index)
            if reached >= log_index:
                return backup
    return None
