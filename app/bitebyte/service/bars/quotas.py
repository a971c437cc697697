"""Quotas on bars per account and storage per bar. Usage is checked only if a quota is set."""

import asyncio
import contextlib
from collections.abc import AsyncGenerator
from typing import Final

from bitebyte.domain.accounts.account import Account
from bitebyte.domain.accounts.installation import Installation
from bitebyte.domain.accounts.moderation_status import BarStanding
from bitebyte.domain.kernel.preconditions import FieldRead
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.kernel.preconditions import watch
from bitebyte.service.kernel.reads import Consistency, ReadIntent

MIB: Final = 2**20

LARGE_BAR_BYTES: Final = 16 * MIB
SIZE_KEPT_MS: Final = 60_000
"""Measuring reads all of a bar's rows, so a large bar's size is cached for this long."""


class Quotas:
    """Quotas are checked before proposing a command, because stored sizes vary between members."""

    def __init__(self, backend: Backend) -> None:
        self._backend = backend
        self._opening = asyncio.Lock()
        self._measuring = asyncio.Lock()
        self._sizes: dict[str, int] = {}
        self._sizes_since_ms = 0

    @contextlib.asynccontextmanager
    async def opening_bar(self, account_id: str) -> AsyncGenerator[tuple[FieldRead, ...]]:
        """Wraps the creation of a bar, and yields its precondition. Raises Denied
        `bar_quota_reached`."""
        site = await self._backend.row_or(Installation())
        quota = site.settings.bars_per_account_max
        if not quota or account_id in site.administrator_ids:
            yield ()
            return
        async with self._opening:
            # The lock covers only this node. Opening a bar on any node increments this version.
            unchanged = await watch(self._backend, (Account.at(account_id), "version"))
            await self._backend.settle_flushed(ReadIntent(Consistency.LINEARIZABLE))
            if await self._backend.queries.owned_bar_count(account_id) >= quota:
                raise Denied(
                    "bar_quota_reached",
                    f"You have reached this site's limit on bars per account ({quota}).",
                )
            yield unchanged

    async def require_room(self, bar_id: str) -> None:
        """Raises Denied `storage_quota_reached` if the bar is full. The access gate calls this."""
        own = (await self._backend.row_or(BarStanding(bar_id))).storage_mib_max
        quota = own or (await self._backend.row_or(Installation())).settings.storage_mib_max
        if quota and await self.size_bytes(bar_id) >= quota * MIB:
            raise Denied(
                "storage_quota_reached",
                f"This bar has used its {quota} MiB of storage. Remove some pictures, or ask the "
                "site's administrator for more.",
            )

    async def size_bytes(self, bar_id: str) -> int:
        """Measures a bar's storage, one bar at a time to leave connections for other queries."""
        async with self._measuring:
            now_ms = self._backend.now_ms()
            if abs(now_ms - self._sizes_since_ms) >= SIZE_KEPT_MS:
                self._sizes, self._sizes_since_ms = {}, now_ms
            if bar_id in self._sizes:
                return self._sizes[bar_id]
            await self._backend.settle_flushed(ReadIntent())
            size = await self._backend.queries.bar_rows.size_bytes(bar_id)
            if size >= LARGE_BAR_BYTES:
                self._sizes[bar_id] = size
            return size
