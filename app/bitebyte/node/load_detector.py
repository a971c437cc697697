"""Lengthens the delays of deferred work under high load (docs/internals/performance.md)."""

from collections.abc import Callable
from typing import Final

WINDOW_S: Final = 0.5
RUSH_ENTRIES_MIN = 50
"""This many entries in one window count as high load. Below 100 a second, batching gains little."""

QUIET_ENTRIES_MAX: Final = 10
"""Up to this many entries in one window, deferring messages saves too little to delay an event."""

RUSH_FACTOR: Final = 10
"""With this factor, a follower applies entries about every 40 ms."""


class LoadDetector:
    """Detects high load and lengthens delays during it and for one window afterwards. It never
    affects an outcome, so members need not agree on it."""

    def __init__(self, now_s: Callable[[], float]) -> None:
        self._now_s = now_s
        self._window_ends_s = self._rush_ends_s = self._quiet_from_s = now_s()
        self._entry_count = 0
        """The number of entries applied in the current window."""

    def note_applied(self, entry_count: int) -> None:
        now_s = self._now_s()
        if now_s >= self._window_ends_s:
            self._window_ends_s, self._entry_count = now_s + WINDOW_S, 0
        self._entry_count += entry_count
        if self._entry_count > QUIET_ENTRIES_MAX:
            self._quiet_from_s = self._window_ends_s + WINDOW_S
        if self._entry_count >= RUSH_ENTRIES_MIN:
            self._rush_ends_s = self._window_ends_s + WINDOW_S

    @property
    def is_quiet(self) -> bool:
        """Whether few entries were applied in this window and the previous one."""
        return self._now_s() >= self._quiet_from_s

    @property
    def is_rush(self) -> bool:
        """Whether the load is high now or was high in the previous window."""
        return self._now_s() < self._rush_ends_s

    def stretch(self, delay_s: float) -> float:
        """Returns the delay to use now, given the delay for low load."""
        return delay_s * RUSH_FACTOR if self.is_rush else delay_s
