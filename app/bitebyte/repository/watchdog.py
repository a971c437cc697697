"""A time limit for many short statements, with one timer for all of them.

The driver starts and cancels a timer for each, which is 3 % of the CPU of an order that comes
alone.
"""

import asyncio
from typing import Any, Final

import asyncpg.protocol

WITHOUT_OWN_TIMER: Final[Any] = getattr(asyncpg.protocol, "NO_TIMEOUT", None)
"""The `timeout` of a watched statement. asyncpg exports this but does not document it: in a version
without it, the statement has the connection's timer besides."""


class Watchdog:
    """A context around one statement at a time. If that takes more than `timeout_s`, it ends the
    connection and raises TimeoutError; the server may carry the statement out all the same."""

    def __init__(self, connection: asyncpg.Connection, timeout_s: float) -> None:
        self._loop = asyncio.get_running_loop()
        self._connection = connection
        self._timeout_s = timeout_s
        self._deadline_s: float | None = None
        self._is_armed = self._has_expired = False

    def __enter__(self) -> None:
        self._deadline_s = self._loop.time() + self._timeout_s
        if not self._is_armed:
            self._is_armed = True
            self._loop.call_at(self._deadline_s, self._look)

    def __exit__(self, _kind: object, error: BaseException | None, _traceback: object) -> None:
        self._deadline_s = None
        if self._has_expired and isinstance(error, Exception):
            raise TimeoutError from error

    def _look(self) -> None:
        if self._deadline_s is None:
            self._is_armed = False
        elif self._loop.time() < self._deadline_s:
            self._loop.call_at(self._deadline_s, self._look)
        else:
            self._has_expired = True
            self._connection.terminate()
