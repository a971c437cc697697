"""Measures how long a member's database has left its requests without any response."""

import contextlib
from collections.abc import Generator


class DatabaseSilence:
    """Counts the ticks in which a request was waiting, since the last response to any request.

    A busy database therefore never counts as silent, however long its queue is, and neither does a
    pause of this process. A request that times out is no response, so the count stays.
    """

    def __init__(self) -> None:
        self.ticks = 0
        self._waiting_count = 0

    @contextlib.contextmanager
    def waiting(self) -> Generator[None]:
        """Wraps a request that a healthy database completes at once."""
        self._waiting_count += 1
        try:
            yield
        finally:
            self._waiting_count -= 1

    def note_response(self) -> None:
        self.ticks = 0

    def tick(self) -> None:
        if self._waiting_count:
            self.ticks += 1
