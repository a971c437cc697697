"""Caches one API server credential for the whole process, and renews it before it expires."""

import asyncio
import math
import time
from collections.abc import Awaitable, Callable
from typing import Final, Self

import structlog

from bitebyte_operator.connection.info import Connection, NoConnection

log = structlog.get_logger()

FILES_S_MAX: Final = 60.0
"""How often credential files are reread. A pod's token is replaced minutes before it expires."""
RENEW_BEFORE_S: Final = 60.0
"""How long before its expiry a credential is renewed: twice the plugin timeout."""
PAUSE_S: Final = 1.0
"""The minimum interval between renewals, each of which may call a cloud provider."""


class Login:
    """Provides the current connection. Use it in one event loop, and close it afterwards."""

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
        self._connection: Connection | None = None
        self._due_s = 0.0
        self._expires_s = 0.0
        self._tried_monotonic_s = -math.inf
        self._renewal: asyncio.Task[Connection | str] | None = None

    @classmethod
    def always(cls, connection: Connection) -> Self:
        """Returns an instance that always provides this connection."""

        async def find() -> Connection:
            return connection

        return cls(find)

    @property
    def source(self) -> str:
        """A description of the latest credential's origin, for messages."""
        return self._connection.source if self._connection is not None else "the environment"

    async def current(self) -> Connection:
        """Returns a valid connection at once, even during a renewal, so that a slow plugin cannot
        lose the Lease. Without one, all callers wait for a shared renewal. Raises NoConnection."""
        now_s = self._now_s()
        if self._renewal is None or (self._renewal.done() and now_s >= self._due_s):
            self._renewal = asyncio.create_task(self._renew())
        if self._connection is not None and now_s < self._expires_s:
            return self._connection
        outcome = await asyncio.shield(self._renewal)
        if isinstance(outcome, str):
            raise NoConnection(outcome)
        return outcome

    def note_refusal(self, connection: Connection) -> None:
        """Invalidates a connection after a 401, so that the next caller gets a fresh one."""
        if connection is self._connection:
            self._due_s = self._expires_s = 0.0

    async def close(self) -> None:
        """Cancels any renewal, which stops a running plugin."""
        if self._renewal is not None:
            self._renewal.cancel()
            await asyncio.gather(self._renewal, return_exceptions=True)

    async def _renew(self) -> Connection | str:
        """Returns the new connection or an error message. The task may never be awaited."""
        await asyncio.sleep(max(0.0, self._tried_monotonic_s + self._pause_s - time.monotonic()))
        try:
            found = await self._find()
        except NoConnection as error:
            log.warning("login.failed", reason=str(error))
            return str(error)
        finally:
            self._tried_monotonic_s = time.monotonic()
        now_s = self._now_s()
        expires_s = found.expiration.timestamp() if found.expiration is not None else math.inf
        # A credential that arrives expired indicates clock skew, so let the API server judge it.
        self._connection, self._expires_s = found, expires_s if expires_s > now_s else math.inf
        if found.is_of_plugin:
            # Not before halfway: many plugins return the same credential until it nearly expires.
            self._due_s = max(self._expires_s - RENEW_BEFORE_S, (now_s + self._expires_s) / 2)
        else:
            self._due_s = now_s + FILES_S_MAX
        return found
