"""Committed entries on their way to the applier: at once where somebody waits, else a little later
and together."""

import asyncio
from collections.abc import Callable, Sequence

from bitebyte.node.pace import Pace
from bitebyte.raft.types import Entry

APPLY_DELAY_S = 0.004
"""How long a follower leaves committed entries unapplied while nobody there waits for them. What a
rush adds counts from the last applying: what the leader has gathered is not held back again."""

APPLY_ENTRIES_MAX = 96
"""So many unapplied entries are applied at once, whoever waits: a few milliseconds of work. More
than a batch of a rush: its commitment comes with the next one, whose answer must not wait."""


class ApplyQueue:
    """`submit` gives entries to the applier, in order."""

    def __init__(self, submit: Callable[[Sequence[Entry]], None], pace: Pace) -> None:
        self._loop = asyncio.get_running_loop()
        self._submit = submit
        self._pace = pace
        self._waiting: list[Sequence[Entry]] = []
        self._timer: asyncio.TimerHandle | None = None
        self._applied_s = self._loop.time()
        self._is_stopped = False

    @property
    def is_empty(self) -> bool:
        """Whether nothing waits here."""
        return not self._waiting

    @property
    def is_delayed(self) -> bool:
        """Whether entries wait for the end of the delay."""
        return self._timer is not None

    def add(self, entries: Sequence[Entry]) -> None:
        """More entries are committed."""
        self._waiting.append(entries)

    def plan(self, *, is_awaited: bool, is_writing: bool) -> None:
        """Has what waits applied in due time. `is_writing`: the log, at this moment."""
        if not is_awaited and sum(map(len, self._waiting)) < APPLY_ENTRIES_MAX:
            # Many entries applied together cost a third of each alone.
            if self._timer is None:
                rest_s = self._applied_s + self._pace.stretch(APPLY_DELAY_S) - self._loop.time()
                self._timer = self._loop.call_later(max(APPLY_DELAY_S, rest_s), self.apply)
        elif is_writing:
            # Applying takes as long as all the rest, so what others wait for goes first: the write
            # is on its way to the database when the loop comes to this callback. Applying then
            # fills the time that disk and peers need.
            self._loop.call_soon(self.apply)
        else:
            self.apply()

    def apply(self) -> None:
        """Gives everything to the applier now."""
        if self._timer is not None:
            self._timer.cancel()
            self._timer = None
        if self._is_stopped:
            return
        waiting, self._waiting = self._waiting, []
        if waiting:
            self._applied_s = self._loop.time()
            self._submit([entry for entries in waiting for entry in entries])

    def clear(self) -> None:
        """A snapshot brings what waits here."""
        self._waiting = []

    def stop(self) -> None:
        """Nothing is applied any more."""
        self._is_stopped = True
        if self._timer is not None:
            self._timer.cancel()
