"""Loads the stored keys into the Bloom filters in the background.

A million keys take seconds to read, or a minute on a slow disk. Until all are loaded, the filter
reports every key as possibly used. That costs a lookup per key but changes no outcome.
"""

import asyncio
import contextlib
from collections.abc import AsyncGenerator, Callable, Sequence
from typing import Final

import structlog

from bitebyte.domain.kernel.entity import Key
from bitebyte.node.apply.idempotency_filter import CUSTOMER_KINDS, SeenKeys

WAIT_S_MAX: Final = 0.5
"""How long to wait for the keys before continuing without them. It is enough for a single bar."""

Pages = AsyncGenerator[Sequence[tuple[str, ...]]]

log = structlog.get_logger()


async def read_stored_keys(pages: Pages, keys_of: Callable[[str], Pages] | None = None) -> SeenKeys:
    """Returns a filter that is filled from `pages`, which must yield every stored idempotency key,
    and from `keys_of(kind)` for the customers' rows. Call it before applying more entries. Read
    errors propagate only if they occur within WAIT_S_MAX."""
    seen_keys = _FillingKeys(pages, keys_of)
    try:
        await asyncio.wait({seen_keys.filling}, timeout=WAIT_S_MAX)
    except asyncio.CancelledError:
        await seen_keys.stop_filling()
        raise
    if seen_keys.filling.done():
        seen_keys.filling.result()
    else:
        seen_keys.filling.add_done_callback(_log_end)
    return seen_keys


class _FillingKeys(SeenKeys):
    def __init__(self, pages: Pages, keys_of: Callable[[str], Pages] | None) -> None:
        super().__init__(is_complete=False)
        self.filling = asyncio.create_task(self._fill(pages, keys_of))

    async def _fill(self, pages: Pages, keys_of: Callable[[str], Pages] | None) -> None:
        async with contextlib.aclosing(pages):
            async for page in pages:
                for parts in page:
                    self.add(parts)
        self._is_complete = True
        if keys_of is not None:
            await self._fill_customers(keys_of)

    async def _fill_customers(self, keys_of: Callable[[str], Pages]) -> None:
        for kind in CUSTOMER_KINDS:
            async with contextlib.aclosing(keys_of(kind)) as pages:
                async for page in pages:
                    for parts in page:
                        self.customers.add(Key(kind, parts))
        self.customers.is_complete = True

    async def stop_filling(self) -> None:
        self.filling.cancel()
        await asyncio.gather(self.filling, return_exceptions=True)


def _log_end(filling: asyncio.Task[None]) -> None:
    if filling.cancelled():
        return
    if (error := filling.exception()) is None:
        log.info("node.keys_read")
    else:
        hint = "orders take more CPU until the next start"
        log.warning("node.keys_not_read", reason=str(error) or type(error).__name__, hint=hint)
