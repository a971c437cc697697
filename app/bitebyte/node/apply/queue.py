"""Passes committed entries to the applier: at once if a caller waits, otherwise in batches."""

import asyncio
from collections.abc import Callable, Sequence
from typing import Final

from bitebyte.node.load_detector import LoadDetector
from bitebyte.raft.types import Entry

APPLY_DELAY_S = 0.004
"""How long a follower may delay applying while no local caller waits. Under low load, only entries
that closely follow others are delayed. The longer delay under high load counts from the previous
apply, so that entries which the leader has already batched are not held back twice."""

APPLY_ENTRIES_MAX = 96
"""This many queued entries (a few milliseconds of work) are applied without the delay."""

WRITING_FACTOR: Final = 4
"""Multiplies that limit during a log write, whose acknowledgement the leader is waiting for."""

EARLY_SHARE: Final = 0.75
"""Once this fraction of the delay has passed, entries are applied early. Under high load that
happens only at the end of a log write, when the leader is busy responding; the timer might instead
fire just as more entries arrive."""


class ApplyQueue:
    """Buffers committed entries and passes them to `submit` in order."""

    def __init__(self, submit: Callable[[Sequence[Entry]], None], pace: LoadDetector) -> None:
        self._loop = asyncio.get_running_loop()
        self._submit = submit
        self._pace = pace
        self._waiting: list[Entry] = []
        self._timer: asyncio.TimerHandle | None = None
        self._applied_s = self._loop.time()
        self._was_writing = self._is_stopped = False

    @property
    def is_empty(self) -> bool:
        return not self._waiting

    @property
    def is_delayed(self) -> bool:
        """Whether entries are waiting for the delay timer."""
        return self._timer is not None

    def add(self, entries: Sequence[Entry]) -> None:
        self._waiting.extend(entries)

    def plan(self, *, is_awaited: bool, is_writing: bool) -> None:
        """Applies the queued entries now or schedules them. `is_writing` refers to the log."""
        has_written, self._was_writing = self._was_writing and not is_writing, is_writing
        if not is_awaited and not self._is_due(is_writing=is_writing, has_written=has_written):
            # An entry applied in a batch costs a third as much as one applied alone.
            if self._timer is None:
                rest_s = self._applied_s + self._pace.stretch(APPLY_DELAY_S) - self._loop.time()
                self._timer = self._loop.call_later(max(APPLY_DELAY_S, rest_s), self.apply)
        elif is_writing:
            # Applying takes as long as all other work together, so start the log write first.
            # Applying then overlaps with the wait for the disk and the peers.
            self._loop.call_soon(self.apply)
        else:
            self.apply()

    def _is_due(self, *, is_writing: bool, has_written: bool) -> bool:
        if has_written and len(self._waiting) == 1:
            # A single client sends nothing until it has its response, so applying now delays no
            # acknowledgement. A batch applied later would.
            return True
        if has_written or not self._pace.is_rush:
            waited_s = self._loop.time() - self._applied_s
            if waited_s >= EARLY_SHARE * self._pace.stretch(APPLY_DELAY_S):
                return True
        return len(self._waiting) >= APPLY_ENTRIES_MAX * (WRITING_FACTOR if is_writing else 1)

    def apply(self) -> None:
        """Submits all queued entries now."""
        if self._timer is not None:
            self._timer.cancel()
            self._timer = None
        if self._is_stopped:
            return
        waiting, self._waiting = self._waiting, []
        if waiting:
            self._applied_s = self._loop.time()
            self._submit(waiting)

    def clear(self) -> None:
        """Drops the queued entries, because a snapshot includes them."""
        self._waiting = []

    def stop(self) -> None:
        self._is_stopped = True
        if self._timer is not None:
            self._timer.cancel()
