"""Persists the peers' known log progress across restarts (docs/internals/replication.md)."""

import asyncio
import contextlib
from collections.abc import AsyncGenerator
from typing import Final

import structlog

from bitebyte.main.background import in_background
from bitebyte.node.apply.configuration import is_voter
from bitebyte.node.node import Node
from bitebyte.repository.log.held_indexes import HeldIndexStore

SAVE_EVERY_S: Final = 1.0
"""At most one small write per interval, and none when idle. A crash loses up to one interval."""

SAVE_S_MAX: Final = 2.0
"""A hung database must not keep the member from stopping."""

log = structlog.get_logger()


@contextlib.asynccontextmanager
async def persisting_peer_progress(node: Node, store: HeldIndexStore) -> AsyncGenerator[None]:
    """Loads the saved progress into a node that has not started, and saves updates until the
    context ends. Raises RepositoryError only on entry.

    Only voters load it, and saved indexes are capped at the member's own applied index. So if all
    volumes are restored from different times, the voter with the newest log is never told that it
    is behind.
    """
    notes = _Notes(node, store)
    if is_voter(node.conf_state, node.identity.member_id):
        await notes.recall()
    try:
        async with in_background(notes.save_forever()):
            yield
    finally:
        await notes.save()


class _Notes:
    def __init__(self, node: Node, store: HeldIndexStore) -> None:
        self._node = node
        self._store = store
        self._saved: dict[int, int] = {}
        self._is_failing = False

    async def recall(self) -> None:
        self._saved = await self._store.load()
        self._node.keeper.note_held(self._saved.items())

    async def save_forever(self) -> None:
        while True:
            await asyncio.sleep(SAVE_EVERY_S)
            await self.save()

    async def save(self) -> None:
        keeper, own_index = self._node.keeper, self._node.applied_index
        held = {one: min(index, own_index) for one, index in keeper.held_indexes.items()}
        if held == self._saved or keeper.is_full:
            return
        try:
            async with asyncio.timeout(SAVE_S_MAX):
                await self._store.save(held)
        except Exception as error:  # noqa: BLE001  the log or scrubber detects fatal errors
            if not self._is_failing:
                log.warning("node.held_indexes_not_saved", reason=str(error) or "timeout")
            self._is_failing = True
        else:
            self._saved, self._is_failing = held, False
