"""The histories in a store, and which one a restore may take without asking. Pure.

Every restore and every recovery starts a cluster with a new id, and so a new lineage. A test
restore and the live bar may both write to one store; the newest backup can be either one's.
"""

from collections.abc import Sequence

import msgspec

from bitebyte.backup.formats import (
    BackupName,
    FoundBackup,
    Head,
    Origin,
    SegmentName,
    lineage_id,
)


class Lineage(msgspec.Struct, frozen=True, kw_only=True):
    """What a store holds of one cluster."""

    cluster_id: int
    backups: tuple[FoundBackup, ...]
    """In the order of the log, which a wrong clock does not change."""
    origin: Origin | None = None
    """None for a bar's first cluster, and for one that an older version restored."""
    head: Head | None = None
    log_index: int = 0
    """The log is known to have been archived this far, whether or not it is still there."""

    @property
    def id(self) -> str:
        """What people call it."""
        return lineage_id(self.cluster_id)

    @property
    def whole(self) -> tuple[BackupName, ...]:
        """The backups that can be restored unless they are damaged."""
        return tuple(one.name for one in self.backups if one.is_whole)

    @property
    def finished(self) -> tuple[FoundBackup, ...]:
        """Those, and the ones that have lost their manifest since."""
        return tuple(
            one for one in self.backups if one.is_whole or one.is_verified or one.has_failed
        )

    @property
    def last_index(self) -> int:
        """Of the newest entry that the store was ever given."""
        return max((self.log_index, *(one.name.index for one in self.finished)))


def successor_of(lineage: Lineage, lineages: Sequence[Lineage]) -> Lineage | None:
    """A lineage that began with everything that this one holds, so that it replaces it."""
    for other in lineages:
        origin = other.origin
        is_child = origin is not None and origin.parent_id == lineage.cluster_id
        if origin is not None and is_child and origin.index >= lineage.last_index:
            return other
    return None


def current(lineages: Sequence[Lineage]) -> tuple[Lineage, ...]:
    """Those that hold changes which no other one has. With several, a restore must choose."""
    return tuple(one for one in lineages if successor_of(one, lineages) is None)


def families(lineages: Sequence[Lineage]) -> tuple[tuple[Lineage, ...], ...]:
    """Each current lineage, followed by those that it replaces. Retention counts them together."""

    def family(heir: Lineage) -> tuple[Lineage, ...]:
        parents = (one for one in lineages if successor_of(one, lineages) is heir)
        return (heir, *(member for parent in parents for member in family(parent)))

    return tuple(family(one) for one in current(lineages))


def unbroken(segments: Sequence[SegmentName], after_index: int) -> tuple[SegmentName, ...]:
    """Of sorted segments, those that continue the log after `after_index`, up to the first gap."""
    chain: list[SegmentName] = []
    for name in segments:
        if name.first_index > after_index + 1:
            break
        if name.last_index > after_index:
            chain.append(name)
            after_index = name.last_index
    return tuple(chain)


def reach(segments: Sequence[SegmentName], after_index: int) -> int:
    """The last entry of `unbroken`."""
    chain = unbroken(segments, after_index)
    return chain[-1].last_index if chain else after_index
