"""Measures a node's event loop pauses from outside.

The loop serves `/livez` without waiting for anything else, so its latency is the loop's pause plus
scheduler delay. An idle run measures that delay.
"""

import http.client
import threading
import time
from collections.abc import Generator
from contextlib import contextmanager
from urllib.parse import urlsplit

ASK_EVERY_S = 0.005
ASK_TIMEOUT_S = 10.0
"""The longest pause that the benchmark can measure."""


class Pauses:
    """Collects `/livez` latencies in milliseconds."""

    def __init__(self) -> None:
        self._latencies_ms: list[float] = []

    def add(self, latency_ms: float) -> None:
        self._latencies_ms.append(latency_ms)

    def longest_ms(self) -> float:
        """Returns the longest latency. Raises AssertionError if there are no samples."""
        assert self._latencies_ms, "no request was measured"
        return max(self._latencies_ms)

    def p999_ms(self) -> float:
        assert self._latencies_ms, "no request was measured"
        ordered = sorted(self._latencies_ms)
        return ordered[min(len(ordered) - 1, int(len(ordered) * 0.999))]


@contextmanager
def watching_pauses(url: str) -> Generator[Pauses]:
    """Polls the node at `url` in a background thread, and yields the latencies so far."""
    pauses = Pauses()
    stopping = threading.Event()
    thread = threading.Thread(target=_poll, args=(url, pauses, stopping), daemon=True)
    thread.start()
    try:
        yield pauses
    finally:
        stopping.set()
        thread.join(ASK_TIMEOUT_S + 1)


def _poll(url: str, pauses: Pauses, stopping: threading.Event) -> None:
    address = urlsplit(url)
    assert address.hostname is not None
    connection = http.client.HTTPConnection(address.hostname, address.port, timeout=ASK_TIMEOUT_S)
    while not stopping.wait(ASK_EVERY_S):
        begin_s = time.perf_counter()
        connection.request("GET", "/livez")
        connection.getresponse().read()
        pauses.add((time.perf_counter() - begin_s) * 1e3)
    connection.close()
