"""Quotes and labels take time in proportion to the recipes, so long ones leave the event loop."""

import asyncio
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from typing import Final, TypeVar

T = TypeVar("T")

RECIPE_LINES_ON_LOOP_MAX: Final = 500
"""Some ten milliseconds. An order at the limits has fifty times as many."""

_thread: Final = ThreadPoolExecutor(1, thread_name_prefix="recipes")
"""Only one, because each further thread makes the loop wait longer for the GIL."""


async def computed(work: Callable[[], T], *, recipe_lines: int) -> T:
    """The result of `work`, which may read only frozen rows."""
    if recipe_lines <= RECIPE_LINES_ON_LOOP_MAX:
        return work()
    return await asyncio.get_running_loop().run_in_executor(_thread, work)
