"""A CPU time limit that catches quadratic parsers, however busy the machine is."""

import signal
from collections.abc import Iterator

import pytest

CPU_S_MAX = 30.0
"""On the tests' input, a linear parser takes under a second and a quadratic one takes minutes."""


@pytest.fixture
def cpu_budget() -> Iterator[None]:
    """Fails the test when it has used CPU_S_MAX. Time spent waiting for a core does not count."""
    previous = signal.signal(
        signal.SIGPROF, lambda *_: pytest.fail(f"used more than {CPU_S_MAX:g} s of CPU")
    )
    signal.setitimer(signal.ITIMER_PROF, CPU_S_MAX)
    yield
    signal.setitimer(signal.ITIMER_PROF, 0)
    signal.signal(signal.SIGPROF, previous)
