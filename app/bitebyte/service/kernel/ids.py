"""UUIDv7 ids (RFC 9562 §5.7): opaque, unique without asking anybody, sorted by time."""

import os
from typing import Final, Protocol

_COUNTER_MAX: Final = (1 << 12) - 1
_DRAWN_COUNT: Final = 256
_SET_BACK_MS_MAX: Final = 60 * 60 * 1000
"""A clock that goes back further was wrong before: ids follow it, or they would carry the wrong
date until the process ends."""
_WITH_VARIANT: Final = bytes(0b10 << 6 | byte & 0b111111 for byte in range(256))


class IdSource(Protocol):
    """Makes the ids of commands."""

    def new_id(self, at_ms: int) -> str:
        """A UUIDv7 that carries `at_ms` and that was never made before."""
        ...


class Uuid7Source:
    """Ids of one process: they also sort by the order in which they were made, unless the
    clock is set back by more than an hour.

    The 12 bits beside the time count within a millisecond and run over into the time when they
    are used up (RFC 9562 §6.2, method 1); the other 62 bits are random.
    """

    def __init__(self) -> None:
        self._random_parts: list[str] = []
        self._time_part = _time_part(0)
        self._last_ms = 0
        self._counter = 0

    def new_id(self, at_ms: int) -> str:
        if not self._last_ms - _SET_BACK_MS_MAX <= at_ms <= self._last_ms:
            self._last_ms = at_ms
            self._counter = 0
        elif self._counter < _COUNTER_MAX:
            self._counter += 1
        else:
            self._last_ms += 1
            self._counter = 0
        if not self._counter:
            self._time_part = _time_part(self._last_ms)
        try:
            random_part = self._random_parts.pop()
        except IndexError:  # not asked beforehand: another thread may take the last one
            random_part, *self._random_parts = _draw_random_parts()
        return f"{self._time_part}-7{self._counter:03x}-{random_part}"


def _time_part(at_ms: int) -> str:
    return f"{at_ms >> 16 & 0xFFFF_FFFF:08x}-{at_ms & 0xFFFF:04x}"


def _draw_random_parts() -> list[str]:
    """The last two groups of many ids: asking the system costs more than all the rest of one."""
    drawn = bytearray(os.urandom(8 * _DRAWN_COUNT))
    drawn[::8] = drawn[::8].translate(_WITH_VARIANT)
    return [f"{digits[:4]}-{digits[4:]}" for digits in drawn.hex(" ", 8).split()]
