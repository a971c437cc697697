"""Reads a server-sent event stream (HTML standard, section 9.2) with a deadline."""

import json
import time
from collections.abc import Generator, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any

import httpx

from bitebyte_e2e.waiting import DEADLINE_S


@dataclass(frozen=True)
class StreamEvent:
    """A server-sent event. `id` is the last id seen, which a browser would send to reconnect."""

    kind: str
    id: str
    data: Any


@contextmanager
def open_events(
    url: str,
    *,
    token: str,
    last_event_id: str | None = None,
    timeout: httpx.Timeout | float = DEADLINE_S,
) -> Generator[Iterator[StreamEvent]]:
    """Yields an iterator over the stream's events. Raises httpx errors, or AssertionError for an
    error response."""
    headers = {"Authorization": f"Bearer {token}", "Accept": "text/event-stream"}
    if last_event_id is not None:
        headers["Last-Event-ID"] = last_event_id
    with httpx.stream("GET", url, headers=headers, timeout=timeout) as response:
        assert response.status_code == 200, response.read()
        assert response.headers["Content-Type"].startswith("text/event-stream")
        yield _parse(response.iter_lines(), last_event_id or "")


def _parse(lines: Iterator[str], last_id: str) -> Iterator[StreamEvent]:
    kind, data = "message", list[str]()
    for line in lines:
        if not line:
            if data:
                yield StreamEvent(kind, last_id, json.loads("\n".join(data)))
            kind, data = "message", []
            continue
        name, _, value = line.partition(":")
        value = value.removeprefix(" ")
        if name == "event":
            kind = value
        elif name == "data":
            data.append(value)
        elif name == "id":
            last_id = value


def wait_event(
    events: Iterator[StreamEvent], kind: str, *, timeout_s: float = DEADLINE_S
) -> StreamEvent:
    """Returns the next event of this kind. Fails if only other events arrive for `timeout_s`."""
    deadline = time.monotonic() + timeout_s
    for event in events:
        if event.kind == kind:
            return event
        assert time.monotonic() < deadline, f"no {kind} within {timeout_s:g} s, last: {event}"
    raise AssertionError(f"the stream ended before a {kind}")
