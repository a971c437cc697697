"""The one place that asks what time it is."""

import time
from datetime import UTC, datetime, timedelta
from functools import lru_cache
from typing import Final, Protocol

_EPOCH: Final = datetime(1970, 1, 1, tzinfo=UTC)

SECONDS_CACHED_MAX: Final = 256
"""Nearly all times that are told are of the last minutes, and each order tells three."""


class Clock(Protocol):
    """Two clocks: one to write down, one to measure with."""

    def now_ms(self) -> int:
        """Milliseconds since 1970 UTC; may jump."""
        ...

    def monotonic_s(self) -> float:
        """Seconds that never jump; meaningless outside this process."""
        ...


class SystemClock:
    """The machine's own clocks."""

    def now_ms(self) -> int:
        return time.time_ns() // 1_000_000

    def monotonic_s(self) -> float:
        return time.monotonic()


def time_text(at_ms: int) -> str:
    """RFC 3339 in UTC with milliseconds, as everybody outside is told a time."""
    return f"{_second_text(at_ms // 1000)}.{at_ms % 1000:03d}Z"


@lru_cache(maxsize=SECONDS_CACHED_MAX)
def _second_text(at_s: int) -> str:
    return f"{_EPOCH + timedelta(seconds=at_s):%Y-%m-%dT%H:%M:%S}"
