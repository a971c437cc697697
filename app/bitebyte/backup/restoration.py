"""Point-in-time recovery: restores a backup and its log as the first member of a new cluster."""

from collections.abc import Awaitable, Callable, Sequence

import msgspec

from bitebyte.backup.errors import AmbiguousLineage, BackupDamaged, BackupNotFound, LogGap
from bitebyte.backup.formats import BackupName
from bitebyte.backup.inspection import (
    Gap,
    Summary,
    last_change_ms,
    read_lineage,
    read_lineages,
    summarize,
)
from bitebyte.backup.intact_log import fetch_intact, gap_error
from bitebyte.backup.lineages import Lineage, current
from bitebyte.backup.reading import ArchivedLog, RestoreTarget, read_manifest, stored_snapshot
from bitebyte.backup.store import BackupStore
from bitebyte.backup.verification import compare
from bitebyte.repository.database import Database
from bitebyte.repository.maintenance.restoring import (
    disown_unfinished_restore,
    require_empty,
    restore_into,
)
from bitebyte.repository.maintenance.site_access import LaterAccess
from bitebyte.repository.types import Identity


class Restored(msgspec.Struct, frozen=True):
    """The result of a restore."""

    backup: BackupName
    index: int
    """The last restored index of the old log."""
    time_ms: int
    """The time of the newest restored command."""
    lost: Gap | None = None
    """The period that a partial restore left out."""
    skipped: tuple[str, ...] = ()
    """The reasons why newer backups could not be used."""


ReadLater = Callable[[BackupStore, Restored, str, Identity], Awaitable[LaterAccess]]
"""Reads the history after a restore point. It may leave a half-restored state at the DSN."""


async def choose_backups(
    store: BackupStore, backup_id: str | None, until: RestoreTarget, lineage_id: str | None = None
) -> tuple[BackupName, ...]:
    """Returns the backup `backup_id`, or else one lineage's backups before `until`, newest first.

    A time before `lineage_id` began belongs to the ancestor that it was restored or recovered from.
    Raises BackupNotFound or AmbiguousLineage, whose messages say what the store holds.
    """
    lineages = await read_lineages(store)
    if lineage_id is not None:
        named = await find_lineage(store, lineages, lineage_id)
        lineages = (named if backup_id is not None else _as_of(until, named, lineages),)

    def fitting(lineage: Lineage) -> list[BackupName]:
        if backup_id is not None:
            return [name for name in lineage.whole if name.id == backup_id]
        return [name for name in lineage.whole if until.allows(name.index, name.made_at_s * 1000)]

    def had_begun(lineage: Lineage) -> bool:
        """A lineage that existed at `until` may hold unique orders even without a backup yet."""
        origin = lineage.origin
        return origin is not None and until.allows(origin.index + 1, origin.at_ms)

    if not any(fitting(one) for one in lineages):
        raise _not_found(store, lineages, backup_id)
    if backup_id is not None:
        rivals = tuple(one for one in lineages if fitting(one))
    else:
        begun = [one for one in lineages if fitting(one) or had_begun(one)]
        rivals = current(begun)
        if not all(fitting(one) for one in rivals):
            rivals = tuple(begun)
        if len(rivals) == 1 and lineage_id is None:
            rivals += await _longer_logs(store, lineages, rivals[0], until)
    if len(rivals) > 1:
        summaries = await _newest_first(store, rivals)
        error = AmbiguousLineage(
            f"{store.place} holds {len(rivals)} lineages with different changes, for example the "
            "bar's own and that of a test restore. The one that changed last is listed first."
            + _listing(summaries)
        )
        error.details = {"lineages": [one.as_json() for one in summaries]}
        raise error
    return tuple(name for one in rivals for name in reversed(fitting(one)))


def _as_of(until: RestoreTarget, lineage: Lineage, lineages: Sequence[Lineage]) -> Lineage:
    """Returns the lineage or, if it had not begun by `until`, its ancestor at that point."""
    by_id = {one.cluster_id: one for one in lineages}
    while (origin := lineage.origin) and not until.allows(origin.index + 1, origin.at_ms):
        if origin.parent_id not in by_id:
            break
        lineage = by_id.pop(origin.parent_id)
    return lineage


async def _longer_logs(
    store: BackupStore, known: Sequence[Lineage], chosen: Lineage, until: RestoreTarget
) -> tuple[Lineage, ...]:
    """Returns the folders that hold only a log, if it has wanted changes that `chosen` lacks. A
    running cluster writes such a folder after its backups have been deleted."""
    ids = set(await store.cluster_ids()) - {one.cluster_id for one in known}
    if not ids or not until.allows(chosen.last_index + 1, await last_change_ms(store, chosen) + 1):
        return ()
    logs = [await read_lineage(store, one) for one in sorted(ids)]
    return tuple(one for one in logs if one.last_index > chosen.last_index)


async def find_lineage(store: BackupStore, lineages: Sequence[Lineage], lineage_id: str) -> Lineage:
    """Returns the lineage with that id. Raises BackupNotFound, which lists the others."""
    for lineage in lineages:
        if lineage.id == lineage_id:
            return lineage
    others = _listing(await _newest_first(store, lineages))
    raise BackupNotFound(
        f"{store.place} holds no lineage {lineage_id}. It holds:{others or ' nothing yet'}"
    )


async def _newest_first(store: BackupStore, lineages: Sequence[Lineage]) -> list[Summary]:
    summaries = [await summarize(store, lineage) for lineage in lineages]
    return sorted(summaries, key=lambda summary: summary.last_change_ms, reverse=True)


def _listing(summaries: Sequence[Summary]) -> str:
    """Each lineage is a sentence, so that it stays apart where Kubernetes joins the lines."""
    return "".join(f"\n  {summary}." for summary in summaries)


def _not_found(
    store: BackupStore, lineages: Sequence[Lineage], backup_id: str | None
) -> BackupNotFound:
    whole = sorted(name for lineage in lineages for name in lineage.whole)
    if not whole:
        of = "".join(f" of lineage {one.id}" for one in lineages if len(lineages) == 1)
        return BackupNotFound(f"{store.place} holds no complete backup{of} yet")
    what = f"no backup {backup_id}" if backup_id is not None else "no backup that old"
    return BackupNotFound(
        f"{store.place} holds {what}. The oldest is {whole[0].id}, the newest {whole[-1].id}"
    )


async def first_intact(
    names: Sequence[BackupName], restore_one: Callable[[BackupName], Awaitable[Restored]]
) -> Restored:
    """Restores each name in turn, skipping damaged backups: an older one plus the log will do."""
    skipped: list[str] = []
    for name in names:
        try:
            restored = await restore_one(name)
        except LogGap as error:
            error.args = ("; ".join((*skipped, str(error))),)
            raise
        except BackupDamaged as error:
            skipped.append(str(error))
        else:
            return msgspec.structs.replace(restored, skipped=tuple(skipped))
    raise BackupDamaged("; ".join(skipped))


async def restore(
    store: BackupStore,
    name: BackupName,
    *,
    until: RestoreTarget,
    dsn: str,
    new: Identity,
    allow_partial: bool = False,
    is_named: bool = True,
    read_later: ReadLater | None = None,
    replaces_unfinished: bool = False,
) -> Restored:
    """Restores up to `until` into an empty database, with `new` as the new cluster's only member.

    The log is validated before the database is touched, and the snapshot before it is installed.
    Raises LogGap if the log has a gap, unless `allow_partial` accepts what precedes it (see
    `fetch_intact`). Also raises other BackupErrors, or RepositoryError if the database is not empty
    or fails. With `replaces_unfinished`, a restore that was never cleaned up counts as empty.
    """
    manifest = await read_manifest(store, name)
    with ArchivedLog(store, manifest.index) as log:
        gap = await fetch_intact(store, log, manifest, until, is_named=is_named)
        if gap is not None and not allow_partial:
            raise gap_error(gap)
        if gap is None and until.index is not None and log.last_index < until.index:
            raise BackupNotFound(
                f"the log that follows backup {name.id} is archived up to entry {log.last_index},"
                f" not {until.index}"
            )
        if replaces_unfinished:
            await disown_unfinished_restore(dsn)
        restored = Restored(name, log.last_index, max(log.last_time_ms, manifest.log_time_ms), gap)
        later = None if read_later is None else await read_later(store, restored, dsn, new)
        await Database.clear_half_restored(dsn)
        database = await Database.open(dsn)
        try:
            await require_empty(database, new)
            former = Identity(manifest.cluster_id, manifest.member_id, manifest.member_name)
            snapshot = stored_snapshot(store, name, manifest)
            await restore_into(
                database,
                snapshot,
                log.batches(),
                former=former,
                new=new,
                check=lambda: compare(database, name, manifest),
                later=later,
            )
        finally:
            await database.close()
        return restored
