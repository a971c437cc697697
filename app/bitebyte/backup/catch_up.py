"""Brings a stopped member up to date from its cluster's archive, as a leader would.

The archive holds only committed entries, and each step is one transaction. An interrupted catch-up
therefore leaves a valid member of the same cluster, and can be repeated.
"""

import contextlib
import itertools

import msgspec

from bitebyte.backup.errors import BackupDamaged, BackupError
from bitebyte.backup.inspection import read_lineage
from bitebyte.backup.reading import ArchivedLog, RestoreTarget, read_manifest, stored_snapshot
from bitebyte.backup.store import BackupStore
from bitebyte.backup.store_survey import StoreOpener
from bitebyte.raft.messages import StorageAppend
from bitebyte.raft.types import HardState
from bitebyte.repository.database import Database
from bitebyte.repository.errors import SnapshotDamaged
from bitebyte.repository.maintenance.recovery import has_entry
from bitebyte.repository.maintenance.restoring import install_snapshot


async def catch_up(
    database: Database, cluster_id: int, open_store: StoreOpener, *, promised_index: int
) -> str:
    """Fetches all that it can. Returns why the archive may hold more, or "".

    Raises BackupError if it cannot reach `promised_index`, because the user has not accepted the
    loss of those entries. Also raises RepositoryError.
    """
    problem = ""
    try:
        await _fetch(database, cluster_id, await open_store())
    except (BackupError, OSError, UnicodeDecodeError) as error:
        problem = str(error)
    reached = (await database.log.load()).hard_state.commit
    if reached < promised_index:
        raise BackupError(
            f"the recovery was confirmed up to entry {promised_index}, but reaches only entry "
            f"{reached}: {problem or 'the archive no longer has the rest'}"
        )
    return problem


async def _fetch(database: Database, cluster_id: int, store: BackupStore) -> None:
    lineage = await read_lineage(store, cluster_id)
    stored = await database.log.load()
    # A full backup bridges gaps in the log, and limits how much of the log has to be replayed.
    for name in reversed(lineage.whole):
        with contextlib.suppress(BackupDamaged, SnapshotDamaged):
            manifest = await read_manifest(store, name)
            committed = _committed(stored.hard_state, manifest.term, manifest.index)
            if has_entry(stored, manifest.term, manifest.index):
                await database.log.append([StorageAppend((), committed, ())])
            else:
                await install_snapshot(database, stored_snapshot(store, name, manifest), committed)
            break
    with ArchivedLog(store, (await database.log.load()).hard_state.commit) as log:
        try:
            await log.fetch(cluster_id, RestoreTarget(), known_index=lineage.last_index)
        except BackupError:
            await _append(database, log)
            raise
        await _append(database, log)


async def _append(database: Database, log: ArchivedLog) -> None:
    """Skips the entries that the member has, because appending them would cut off later ones."""
    stored = await database.log.load()
    for batch in log.batches():
        new = itertools.dropwhile(lambda entry: has_entry(stored, entry.term, entry.index), batch)
        committed = _committed(stored.hard_state, batch[-1].term, batch[-1].index)
        await database.log.append([StorageAppend(tuple(new), committed, ())])


def _committed(before: HardState, term: int, index: int) -> HardState:
    return msgspec.structs.replace(
        before,
        term=max(term, before.term),
        vote=before.vote if term <= before.term else 0,
        commit=max(index, before.commit),
    )
