"""Waiting for something that has to be read from an API server."""

from collections.abc import Callable
from typing import TypeVar

from bitebyte_e2e.waiting import DEADLINE_S, wait_until

T = TypeVar("T")

INTERVAL_S = 0.25
"""A read costs milliseconds of CPU in three processes; faster polling starves what is tested."""


def poll_until(condition: Callable[[], T | None], *, what: str, timeout_s: float = DEADLINE_S) -> T:
    """`wait_until` at a slower pace. Not for states that pass quickly."""
    return wait_until(condition, what=what, timeout_s=timeout_s, interval_s=INTERVAL_S)
