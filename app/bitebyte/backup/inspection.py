"""Inspects a store's contents and gaps, using only listings and a few small objects. Read-only."""

import contextlib
import itertools
from collections.abc import Sequence
from datetime import UTC, datetime
from typing import Any, Final

import msgspec

from bitebyte.backup.errors import BackupDamaged, BackupTooNew
from bitebyte.backup.formats import (
    BackupName,
    FoundBackup,
    Head,
    Manifest,
    Origin,
    Presence,
    SegmentName,
    Verification,
    decode_segment,
    head_path,
    lineage_id,
    origin_path,
    presence_path,
)
from bitebyte.backup.lineages import Lineage, reach, unbroken
from bitebyte.backup.reading import missing_entries, newest_time_ms
from bitebyte.backup.store import BackupStore

_EMPTY_ENTRIES_MAX: Final = 1000
"""How far back to search for a command. Each restart or election adds an entry without one."""


class Gap(msgspec.Struct, frozen=True):
    """A period whose changes cannot be restored."""

    reason: str
    from_ms: int
    """The last time that can be restored before the gap."""
    to_ms: int

    def __str__(self) -> str:
        return (
            f"{self.reason}. Changes from {local_time(self.from_ms)} to {local_time(self.to_ms)} "
            "cannot be replayed"
        )

    def as_json(self) -> dict[str, Any]:
        return {"reason": self.reason, "from": _iso(self.from_ms), "to": _iso(self.to_ms)}


class Summary(msgspec.Struct, frozen=True):
    """The details that help a user to tell lineages apart."""

    lineage: Lineage
    machine: str
    """The machine that made the newest backup, or "" if unknown."""
    last_change_ms: int

    def __str__(self) -> str:
        origin = self.lineage.origin
        began = (
            ""
            if origin is None
            else f"; restored from {lineage_id(origin.parent_id)} on {local_time(origin.at_ms)}"
        )
        began += ", which kept running" if self.lineage.is_fork else ""
        made = f"backed up by {self.machine or 'an unknown machine'}"
        return (
            f"{self.lineage.id}: last change {local_time(self.last_change_ms)} (entry "
            f"{self.lineage.last_index:,}); {made if self.lineage.whole else 'no backup'}{began}"
        )

    def as_json(self) -> dict[str, Any]:
        origin = self.lineage.origin
        return {
            "id": self.lineage.id,
            "cluster_id": str(self.lineage.cluster_id),
            "machine": self.machine,
            "index": self.lineage.last_index,
            "last_change_at": _iso(self.last_change_ms),
            "parent": None if origin is None else lineage_id(origin.parent_id),
            "restored_at": None if origin is None else _iso(origin.at_ms),
        }


class Health(msgspec.Struct, frozen=True):
    """The status of one cluster's backups."""

    newest: BackupName | None
    """The newest verified backup."""
    damaged: BackupName | None
    """The newest backup, if it has failed verification or the log after it has a gap."""
    log_index: int
    verified: tuple[BackupName, ...] = ()
    """The verified backups of all lineages in the store."""


async def read_lineages(store: BackupStore) -> tuple[Lineage, ...]:
    """Returns all lineages, oldest first, ignoring leftover folders with no backup or origin."""
    backups = await store.backups()
    found = [await _lineage(store, one, backups) for one in await store.cluster_ids()]
    return tuple(sorted((one for one in found if one.finished or one.origin), key=_began_s))


async def read_lineage(store: BackupStore, cluster_id: int) -> Lineage:
    """Returns one cluster's lineage, which is empty if the cluster has written nothing."""
    return await _lineage(store, cluster_id, await store.backups())


async def _lineage(store: BackupStore, cluster_id: int, backups: Sequence[FoundBackup]) -> Lineage:
    own = (one for one in backups if one.name.cluster_id == cluster_id)
    head = await store.read_optional(head_path(cluster_id), Head)
    origin = await store.read_optional(origin_path(cluster_id), Origin)
    lineage = Lineage(
        cluster_id=cluster_id,
        backups=tuple(sorted(own, key=lambda one: (one.name.index, one.name.made_at_s))),
        origin=origin,
        is_fork=origin is not None and await _has_parent_run_since(store, cluster_id, origin),
        head=head,
        log_index=0 if head is None else head.index,
    )
    known = [lineage.log_index]
    known += (one.last_index for one in await store.segments(cluster_id, lineage.last_index))
    if lineage.whole:  # without a head, only a verification reveals a lost last segment
        verified = await store.read_optional(lineage.whole[-1].verified_path, Verification)
        if verified is not None and verified.log_index > lineage.whole[-1].index:
            known.append(verified.log_index)
    return msgspec.structs.replace(lineage, log_index=max(known))


async def _has_parent_run_since(store: BackupStore, cluster_id: int, origin: Origin) -> bool:
    presence = await store.read_optional(presence_path(origin.parent_id), Presence)
    if presence is not None and cluster_id in presence.beside_ids:
        return True
    # The parent may be too old to write a Presence.
    head = await store.read_optional(head_path(origin.parent_id), Head)
    return head is not None and head.index > origin.index and head.at_ms > origin.at_ms


async def read_health(store: BackupStore, cluster_id: int, *, now_s: int) -> Health:
    """Ignores backups that a wrong clock dated over a day ahead, or no new one would fall due."""
    await store.check()
    found = await store.backups()
    lineage = await _lineage(store, cluster_id, found)
    backups = [one for one in lineage.finished if one.name.made_at_s < now_s + 24 * 3600]
    verified = [one.name for one in backups if one.is_verified and one.is_whole]
    # A backup that is still being verified does not yet supersede a damaged one.
    judged = [one for one in backups if one.is_verified or one.has_failed]
    damaged = None
    if judged:
        last = judged[-1]
        reached = reach(await store.segments(cluster_id, last.name.index), last.name.index)
        if last.has_failed or not last.is_whole or reached < lineage.log_index:
            damaged = last.name
    in_store = tuple(one.name for one in found if one.is_verified and one.is_whole)
    return Health(verified[-1] if verified else None, damaged, lineage.last_index, in_store)


async def summarize(store: BackupStore, lineage: Lineage) -> Summary:
    """Summarises a lineage from its newest manifest and segment, if they are readable."""
    manifest = await _manifest(store, lineage.whole[-1]) if lineage.whole else None
    machine = "" if manifest is None else manifest.member_name
    return Summary(lineage, machine, await last_change_ms(store, lineage))


async def last_change_ms(store: BackupStore, lineage: Lineage) -> int:
    """Returns the time of the lineage's newest command or, if that is lost, when it was stored."""
    index = lineage.last_index
    times = [await _last_command_ms(store, lineage.cluster_id, index)]
    if not any(times) and lineage.head is not None and lineage.head.index == index:
        times.append(lineage.head.at_ms)
    if not any(times) and lineage.finished:
        name = lineage.finished[-1].name
        manifest = await _manifest(store, name)
        times.append((manifest and manifest.log_time_ms) or name.made_at_s * 1000)
    return max(times)


async def _last_command_ms(store: BackupStore, cluster_id: int, index: int) -> int:
    """Returns the time of the last command up to `index`, or 0 if it is lost or there is none."""
    segments = await store.segments(cluster_id, max(0, index - _EMPTY_ENTRIES_MAX))
    for name in sorted(segments, key=lambda name: name.last_index, reverse=True):
        if name.last_index < index:
            break
        with contextlib.suppress(BackupDamaged, BackupTooNew):  # another segment may overlap it
            if at_ms := newest_time_ms(decode_segment(await store.read(name.path), name), name):
                return at_ms
            index = min(index, name.first_index - 1)
    return 0


async def find_gaps(store: BackupStore, lineage: Lineage) -> tuple[tuple[Gap, ...], Gap | None]:
    """Returns the log gaps that a later backup covers, and the gap after the newest, if any."""
    segments = await store.segments(lineage.cluster_id)
    whole = lineage.whole
    if not whole or not (segments or lineage.log_index):
        return (), None  # only full backups were ever made

    async def gap_after(backup: BackupName, until_index: int, to_ms: int) -> Gap | None:
        reached = reach(segments, backup.index)
        if reached >= until_index:
            return None
        manifest = await _manifest(store, backup)
        times = [(manifest and manifest.log_time_ms) or backup.made_at_s * 1000]
        times += [await _segment_time_ms(store, x) for x in unbroken(segments, backup.index)[-1:]]
        reason = missing_entries(segments, reached, until_index)
        return Gap(reason, max(times), max(*times, to_ms))

    covered = [
        await gap_after(backup, later.index, later.made_at_s * 1000)
        for backup, later in itertools.pairwise(whole)
    ]
    last = await gap_after(whole[-1], lineage.last_index, await last_change_ms(store, lineage))
    return tuple(one for one in covered if one is not None), last


def local_time(at_ms: int) -> str:
    """Formats a time in the local zone, in the form that `--until` accepts."""
    return datetime.fromtimestamp(at_ms // 1000).astimezone().isoformat(" ")


def _iso(at_ms: int) -> str:
    return datetime.fromtimestamp(at_ms / 1000, UTC).isoformat()


def _began_s(lineage: Lineage) -> int:
    if lineage.origin is not None:
        return lineage.origin.at_ms // 1000
    return lineage.finished[0].name.made_at_s


async def _manifest(store: BackupStore, name: BackupName) -> Manifest | None:
    with contextlib.suppress(BackupTooNew):
        return await store.read_optional(name.manifest_path, Manifest)
    return None


async def _segment_time_ms(store: BackupStore, name: SegmentName) -> int:
    with contextlib.suppress(BackupDamaged, BackupTooNew):
        return newest_time_ms(decode_segment(await store.read(name.path), name), name)
    return 0
