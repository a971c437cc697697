"""Archives committed log entries to the store, within seconds of their commit."""

import contextlib
import time
from typing import Final

import msgspec

from bitebyte.backup.errors import BackupTooNew
from bitebyte.backup.formats import Head, SegmentName, encode, encode_segment, head_path
from bitebyte.backup.lineages import reach
from bitebyte.backup.reading import newest_time_ms
from bitebyte.backup.store import SEGMENT_ENTRIES_MAX, BackupStore
from bitebyte.raft.types import Entry
from bitebyte.repository.maintenance.backup_source import BackupSource, CommittedEntries

SEGMENT_BYTES_MAX: Final = 4 * 1024 * 1024
"""The limit on entry data per segment: about a second's work for a small machine."""


class Archived(msgspec.Struct, frozen=True):
    """How far the log has been archived."""

    index: int
    has_gap: bool
    """Whether entries were compacted before they were archived. Only a new backup covers them."""


class LogArchive:
    """Continues archiving from the end of the stored log, whichever member wrote it."""

    def __init__(self, source: BackupSource, store: BackupStore, cluster_id: int) -> None:
        self._source = source
        self._store = store
        self._cluster_id = cluster_id
        self._index: int | None = None
        self.last_change_ms = 0
        """The time of the newest command that this object has archived, or 0."""

    @property
    def index(self) -> int:
        """The end of the archive when this object last read or wrote it, or 0."""
        return self._index or 0

    async def look(self) -> int:
        """Returns the last index in the store, which another member may have advanced. If that
        member has left a gap since the last look, fills it first if this log has the entries."""
        segments = await self._store.segments(self._cluster_id, self.index)
        end = max((name.last_index for name in segments), default=self.index)
        reached = reach(segments, self._index) if self._index else end
        while reached < end:
            found = await self._source.committed_after(reached, SEGMENT_BYTES_MAX)
            if not found.entries:
                break
            reached = reach(segments, await self._write_segment(found.entries))
        self._index = end
        return end

    async def copy_held(self) -> Archived | None:
        """Archives new entries, or returns None if this log lacks the next one. Raises
        StoreUnavailable or RepositoryError; a retry resumes."""
        found = await self._copy_consecutive()
        return None if self._lacks_next(found) else Archived(self.index, has_gap=False)

    async def copy(self) -> Archived:
        """Like `copy_held`, but skips the entries that this log lacks."""
        has_gap = False
        while self._lacks_next(found := await self._copy_consecutive()):
            index = self.index
            if await self.look() == index:  # otherwise another member has archived more meanwhile
                has_gap |= index > 0
                # The head reveals the gap to every reader, even if no entry follows it.
                await self._advance(found.first_index - 1)
        return Archived(self.index, has_gap)

    def _lacks_next(self, found: CommittedEntries) -> bool:
        return self.index < found.applied_index and self.index + 1 < found.first_index

    async def _copy_consecutive(self) -> CommittedEntries:
        """Archives until the log has no next entry, and returns that last, empty read."""
        if self._index is None:
            await self.look()
        while (found := await self._source.committed_after(self.index, SEGMENT_BYTES_MAX)).entries:
            await self._advance(await self._write_segment(found.entries))
        return found

    async def _write_segment(self, entries: tuple[Entry, ...]) -> int:
        """Writes as many entries as fit into a segment, and returns the index of the last."""
        entries = entries[:SEGMENT_ENTRIES_MAX]
        name = SegmentName(self._cluster_id, entries[0].index, entries[-1].index)
        await self._store.write(name.path, encode_segment(self._cluster_id, entries))
        with contextlib.suppress(BackupTooNew):  # it is archived all the same
            self.last_change_ms = max(self.last_change_ms, newest_time_ms(entries, name))
        return name.last_index

    async def _advance(self, index: int) -> None:
        head = Head(index=index, at_ms=time.time_ns() // 1_000_000)
        await self._store.write(head_path(self._cluster_id), encode(head))
        self._index = index
