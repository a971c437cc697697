"""Whether a node takes one more order (decision 0037)."""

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
        self._entered_s = OrderedDict[object, float]()

    @property
    def is_full(self) -> bool:
        """Whether the next one would wait too long."""
        count = len(self._entered_s)
        return count >= WAITING_MAX or (
            count >= WAITING_MIN
            and self._now_s() - next(iter(self._entered_s.values())) > WAIT_S_MAX
        )

    def enter(self) -> object:
        """One more waits, until it leaves with this ticket."""
        ticket = object()
        self._entered_s[ticket] = self._now_s()
        return ticket

    def leave(self, ticket: object) -> None:
        """With whatever outcome."""
        del self._entered_s[ticket]
