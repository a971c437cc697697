"""Tracks on-demand backups. A backup outlasts an HTTP request, so the client polls for it."""

import asyncio
from collections.abc import Awaitable, Callable
from typing import Final, Literal

import msgspec
import structlog

from bitebyte.backup.formats import FoundBackup
from bitebyte.backup.store_survey import PolledSurvey

REMEMBERED_MAX: Final = 64
"""The number of outcomes kept in memory. An evicted backup is found again in the store."""
BACKUP_S_MAX: Final = 6 * 3600
"""Allows for gigabytes on a slow link, but stops a hung backup from blocking all later ones."""

log = structlog.get_logger()


class Outcome(msgspec.Struct, frozen=True):
    """A request's status. `busy` means that it was not started because another one is running."""

    state: Literal["running", "busy", "done", "failed", "other_store"]
    backup: FoundBackup | None = None
    reason: str = ""


class BackupRequests:
    """Runs one member's on-demand backups, one at a time. Call `close` when done."""

    def __init__(
        self,
        place: str,
        make_once: Callable[[str], Awaitable[FoundBackup]],
        survey: PolledSurvey | None = None,
    ) -> None:
        self.place = place
        self.survey = survey
        self._make_once = make_once
        self._tasks: dict[tuple[str, int], asyncio.Task[Outcome]] = {}

    def ask(self, key: str, attempt: int) -> Outcome:
        """Starts the backup if it is new, and returns its status. A new `attempt` retries it."""
        task = self._tasks.get((key, attempt))
        if task is None:
            if not all(other.done() for other in self._tasks.values()):
                return Outcome("busy")
            if len(self._tasks) >= REMEMBERED_MAX:
                del self._tasks[next(iter(self._tasks))]
            task = self._tasks[key, attempt] = asyncio.create_task(self._work(key))
        return task.result() if task.done() and not task.cancelled() else Outcome("running")

    async def close(self) -> None:
        """Cancels the running backup."""
        for task in self._tasks.values():
            task.cancel()
        await asyncio.gather(*self._tasks.values(), return_exceptions=True)

    async def _work(self, key: str) -> Outcome:
        try:
            async with asyncio.timeout(BACKUP_S_MAX):
                return Outcome("done", await self._make_once(key))
        except Exception as error:  # noqa: BLE001  reported to the client, never fatal
            reason = str(error) or type(error).__name__
            log.warning("backup.not_made", what="request", reason=reason)
            return Outcome("failed", reason=reason)
