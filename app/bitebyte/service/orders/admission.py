"""Whether a node takes one more order (docs/internals/performance.md)."""

import time
from collections import OrderedDict
from collections.abc import Callable
from typing import Final

WAITING_MAX: Final = 1024
"""Half a second of work on two cores, and an eighth of what may wait at a node: the bar can still
move orders on, and pause."""

WAIT_S_MAX: Final = 1.0
"""On a slower machine fewer may wait. A fifth of the time after which an outcome is unknown."""

WAITING_MIN: Final = 128
"""So many may wait however long it takes: an election is no overload."""


class Admission:
    """The orders that wait for their outcome at one node."""

    def __init__(self, now_s: Callable[[], float] = time.monotonic) -> None:
        self._now_s = now_s
        self._waiting = OrderedDict[object, tuple[float, int]]()
        """Since when, and how many."""
        self._count = 0

    @property
    def room_count(self) -> int:
        """How many more may wait: the one after them would wait too long."""
        if not self._waiting:
            return WAITING_MAX
        oldest_s, _ = next(iter(self._waiting.values()))
        is_slow = self._now_s() - oldest_s > WAIT_S_MAX
        return max(0, (WAITING_MIN if is_slow else WAITING_MAX) - self._count)

    @property
    def is_full(self) -> bool:
        """Whether the next one would wait too long."""
        return not self.room_count

    def enter(self, count: int = 1) -> object:
        """So many more wait, until they leave with this ticket."""
        ticket = object()
        self._waiting[ticket] = self._now_s(), count
        self._count += count
        return ticket

    def leave(self, ticket: object) -> None:
        """With whatever outcome."""
        self._count -= self._waiting.pop(ticket)[1]
