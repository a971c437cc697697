"""Keeps release 6's names for the work after a stock command importable; see `moved.toml`.

The node uses none of this. Every command settles the stock itself, so no work is left for them.
"""

from collections.abc import Awaitable, Callable, Iterable

from bitebyte.service.kernel.backend import Backend


async def move_short_orders(backend: Backend, bar_id: str) -> int:
    """Returns 0, which means that no further command was needed."""
    del backend, bar_id
    return 0


replace_empty_bottles = move_short_orders


async def run_hooks(hooks: Iterable[Callable[[str], Awaitable[int]]], bar_id: str) -> int:
    """Returns the highest log index that a hook returns, or 0."""
    return max([await hook(bar_id) for hook in hooks], default=0)


class ReplacementSweep:
    def __init__(self, backend: Backend) -> None:
        del backend

    async def look(self) -> None:
        """Returns at once, because every bar is settled."""

    run = look
