"""Follows a bar's event stream in the background, and resumes it as a browser does."""

import contextlib
import threading

import httpx

from bitebyte_e2e.api.event_stream import open_events
from bitebyte_e2e.waiting import pause

_RETRY_S = 1.0
_ATTEMPT = httpx.Timeout(5.0, read=15.0)
"""These timeouts trigger a reconnect, as in the site. A healthy node sends a heartbeat every 10
s."""


class OrderFollower:
    """Collects the ids of placed orders from `start` until the first event after `stop`."""

    def __init__(self, url: str, token: str) -> None:
        self.order_ids: list[str] = []
        self.connections = 0
        self._url, self._token = url, token
        self._last_id: str | None = None
        self._stopping = threading.Event()

    def start(self) -> None:
        threading.Thread(target=self._follow, daemon=True).start()

    def stop(self) -> None:
        self._stopping.set()

    def _follow(self) -> None:
        while not self._stopping.is_set():
            # AssertionError is an error response, such as the proxy's during a failover.
            with contextlib.suppress(httpx.TransportError, AssertionError):
                self._read()
            pause(_RETRY_S)

    def _read(self) -> None:
        # Only the last event of a log entry has an id, so an unfinished entry is sent again.
        unfinished: list[str] = []
        with open_events(
            self._url, token=self._token, last_event_id=self._last_id, timeout=_ATTEMPT
        ) as events:
            self.connections += 1
            for event in events:
                if self._stopping.is_set():
                    return
                if event.kind == "order.placed":
                    unfinished.append(event.data["order_id"])
                if event.id and event.id != self._last_id:
                    self.order_ids += unfinished
                    self._last_id, unfinished = event.id, []
