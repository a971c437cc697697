"""Keeps a node from spending itself on saying no (decision 0037)."""

from typing import Final

REFUSALS_PER_S_MAX: Final = 2000
"""About a tenth of a core."""

BURST_S: Final = 1.0
"""The refusals of so long may all leave at once."""

DELAY_S_MAX: Final = 1.0
"""What `Retry-After` asks for: who does not heed it comes back no sooner than who does."""


class RefusalPace:
    """Of one server, by the generic cell rate algorithm (ITU-T I.371). What waits is bounded by the
    server's connections."""

    def __init__(self) -> None:
        self._next_s = float("-inf")

    def take_delay_s(self, now_s: float) -> float:
        """How long one more refusal is held back: 0 to DELAY_S_MAX."""
        at_s = min(max(self._next_s, now_s - BURST_S), now_s + DELAY_S_MAX)
        self._next_s = at_s + 1 / REFUSALS_PER_S_MAX
        return max(0.0, at_s - now_s)
