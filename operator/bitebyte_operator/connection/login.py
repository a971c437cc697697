"""One credential for the whole process, renewed before it ends."""

import asyncio
import math
import time
from collections.abc import Awaitable, Callable
from typing import Final, Self

import structlog

from bitebyte_operator.connection.way import Connection, NoConnection

log = structlog.get_logger()

FILES_S_MAX: Final = 60.0
"""Files are read anew so often. A pod's token is replaced minutes before it ends."""
AHEAD_S: Final = 60.0
"""So long before its end a credential is renewed: twice what a plugin may take."""
PAUSE_S: Final = 1.0
"""Between two renewals, however many callers are refused: each may be a call to a cloud."""


class Login:
    """Hands out the connection. Used in one event loop; to be closed."""

    def __init__(
        self,
        find: Callable[[], Awaitable[Connection]],
        *,
        now_s: Callable[[], float] = time.time,
        pause_s: float = PAUSE_S,
    ) -> None:
        self._find = find
        self._now_s = now_s
        self._pause_s = pause_s
        self._found: Connection | None = None
        self._due_s = 0.0
        self._ends_s = 0.0
        self._tried_monotonic_s = -math.inf
        self._renewal: asyncio.Task[Connection | str] | None = None

    @classmethod
    def always(cls, connection: Connection) -> Self:
        """For a connection that never changes."""

        async def find() -> Connection:
            return connection

        return cls(find)

    @property
    def source(self) -> str:
        """Who gave the last credential, for people."""
        return self._found.source if self._found is not None else "the environment"

    async def current(self) -> Connection:
        """At once while the credential holds, also during its renewal: a slow plugin must not cost
        the Lease. Else after one renewal, which all callers share. Raises NoConnection."""
        now_s = self._now_s()
        if self._renewal is None or (self._renewal.done() and now_s >= self._due_s):
            self._renewal = asyncio.create_task(self._renew())
        if self._found is not None and now_s < self._ends_s:
            return self._found
        outcome = await asyncio.shield(self._renewal)
        if isinstance(outcome, str):
            raise NoConnection(outcome)
        return outcome

    def note_refusal(self, connection: Connection) -> None:
        """The API server has answered 401 to it: whoever asks next gets one that is found anew."""
        if connection is self._found:
            self._due_s = self._ends_s = 0.0

    async def close(self) -> None:
        """Ends a plugin that still runs."""
        if self._renewal is not None:
            self._renewal.cancel()
            await asyncio.gather(self._renewal, return_exceptions=True)

    async def _renew(self) -> Connection | str:
        """The new one, or why there is none: it may be that nobody waits for it."""
        await asyncio.sleep(max(0.0, self._tried_monotonic_s + self._pause_s - time.monotonic()))
        try:
            found = await self._find()
        except NoConnection as error:
            log.warning("login.failed", reason=str(error))
            return str(error)
        finally:
            self._tried_monotonic_s = time.monotonic()
        now_s = self._now_s()
        ends_s = found.expiration.timestamp() if found.expiration is not None else math.inf
        # Over when it comes: one of the clocks is wrong, and the API server's is what counts.
        self._found, self._ends_s = found, ends_s if ends_s > now_s else math.inf
        if found.is_of_plugin:
            # Halfway, because many plugins give the same credential again until it is nearly over.
            self._due_s = max(self._ends_s - AHEAD_S, (now_s + self._ends_s) / 2)
        else:
            self._due_s = now_s + FILES_S_MAX
        return found
