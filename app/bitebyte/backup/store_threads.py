"""Lets the storage library's threads leave Python before the interpreter ends.

One that has just handed its result to the event loop may not have run again when the program is
done. Python would end it in the middle of Rust code, which aborts the process: a backup that is
right would look failed.
"""

import asyncio
import atexit
import sys
import time
import traceback
from typing import Final

WAIT_S_MAX: Final = 5.0
"""Such a thread only needs its turn at a core."""


def wait_for_them_at_exit() -> None:
    """Once, however often it is asked for."""
    atexit.unregister(_wait)
    atexit.register(_wait)


def _wait() -> None:
    until_s = time.monotonic() + WAIT_S_MAX
    while _is_one_handing_over() and time.monotonic() < until_s:
        time.sleep(0.001)  # noqa: TID251  a thread that Python did not start cannot be joined


def _is_one_handing_over() -> bool:
    handing_over = asyncio.BaseEventLoop.call_soon_threadsafe.__code__
    tops = sys._current_frames().values()  # pyright: ignore[reportPrivateUsage]  documented
    return any(one.f_code is handing_over for top in tops for one, _ in traceback.walk_stack(top))
