"""Finds the encryption keys that this member's database needs and the member lacks.

Requests would reveal a wrong key file only when a guest needs a secret. The operator has to know
sooner, before it restarts the next member with the same file.
"""

import asyncio
import contextlib
from typing import Final

import msgspec

from bitebyte.domain.admin.stored_secrets import with_secrets
from bitebyte.node.types import NodeError
from bitebyte.repository.errors import RepositoryError
from bitebyte.service.admin.key_rotation import AGAIN_AFTER_S, rows_with_secrets
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.encryption_keys import SealingKeys, key_id_of
from bitebyte.service.kernel.reads import FLUSH_TIMEOUT_S

REPORTED_KEYS_MAX: Final = 10
"""Keeps the operator's message short. Rotation leaves only one or two keys in use."""


class KeyReport(msgspec.Struct, frozen=True):
    file_problem: str
    """Why a key file cannot be used, or an empty string."""
    missing_key_ids: tuple[str, ...] | None
    """None until the database has been scanned."""


class KeyCheck:
    """Scans the database only while reports are requested, so an unwatched member does no work."""

    def __init__(self, backend: Backend) -> None:
        self._backend = backend
        self._is_due = asyncio.Event()
        self._missing: tuple[str, ...] | None = None
        self._scanned_with: SealingKeys | None = None
        self._scanned_at_s = 0.0

    def report(self) -> KeyReport:
        """Returns the last result at once, and requests a scan if that is old or the keys have
        changed."""
        backend = self._backend
        is_old = backend.clock.monotonic_s() >= self._scanned_at_s + AGAIN_AFTER_S
        if backend.node.is_caught_up and (is_old or backend.keyring.keys != self._scanned_with):
            self._is_due.set()
        return KeyReport(backend.keyring.file_problem, self._missing)

    async def run(self) -> None:
        """Runs the requested scans until cancelled. The next report repeats one that failed."""
        while True:
            await self._is_due.wait()
            try:
                with contextlib.suppress(NodeError, RepositoryError):
                    await self._scan()
            finally:
                self._is_due.clear()

    async def _scan(self) -> None:
        backend, keys = self._backend, self._backend.keyring.keys
        used = set[str]()

        def note(place: str, stored: str) -> str:
            if key_id := key_id_of(stored):
                used.add(key_id)
            return stored

        node = backend.node
        await node.progress.wait_flushed(node.applied_index, timeout_s=FLUSH_TIMEOUT_S)
        async for row in rows_with_secrets(backend.queries):
            with_secrets(row, note)
        missing = sorted(used - {key.id for key in keys.opening})
        self._missing = tuple(missing[:REPORTED_KEYS_MAX])
        self._scanned_with, self._scanned_at_s = keys, backend.clock.monotonic_s()
