"""Measures garbage collection pauses. The node's tick measures event loop lag."""

import contextlib
import gc
import time
from collections.abc import AsyncGenerator

from bitebyte.telemetry.catalogue.runtime import RuntimeMetrics


@contextlib.asynccontextmanager
async def watching_runtime(metrics: RuntimeMetrics) -> AsyncGenerator[None]:
    """Records the pauses for the duration of the context."""
    pauses = _Pauses(metrics)
    gc.callbacks.append(pauses.note)
    try:
        yield
    finally:
        gc.callbacks.remove(pauses.note)


class _Pauses:
    def __init__(self, metrics: RuntimeMetrics) -> None:
        self._series = tuple(metrics.gc_pause.at(str(generation)) for generation in range(3))
        self._began_s = 0.0

    def note(self, phase: str, info: dict[str, int]) -> None:
        """The garbage collector's callback. It can run at any point, so it must not block."""
        if phase == "start":
            self._began_s = time.perf_counter()
        else:
            self._series[info["generation"]].observe(time.perf_counter() - self._began_s)
