import asyncio
import time
from collections.abc import Callable

from bitebyte_e2e.waiting import DEADLINE_S


async def until(condition: Callable[[], object], what: str = "the condition") -> None:
    """Waits for the condition. On timeout, the failure message includes `what`."""
    deadline = time.monotonic() + DEADLINE_S
    while not condition():
        assert time.monotonic() < deadline, f"waited {DEADLINE_S:g} s for {what}"
        await asyncio.sleep(0.005)
