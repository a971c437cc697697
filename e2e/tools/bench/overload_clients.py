"""Thousands of clients that order repeatedly and pause when they are rejected.

wrk does not fit: it times all responses together, and scans a list of all pauses whenever it wakes,
which took a sixth of a core from the cluster.
"""

import heapq
import os
import random
import select
import socket
import time
from collections import defaultdict
from contextlib import ExitStack
from dataclasses import dataclass
from itertools import cycle
from typing import Final
from urllib.parse import urlsplit

from bench.load import LoadFailed, Target

RETRY_AFTER_S: Final = 1.0
ARRIVING_S: Final = 2.0
"""The ramp-up time. First orders are spread over its first half, and timing starts at its end."""
ANSWERED_WITHIN_S: Final = 30.0

CONFIRMED: Final = "confirmed"
REFUSED: Final = "overloaded"
TOO_SOON: Final = "overloaded, asked too soon"
OTHER: Final = "other"


@dataclass(frozen=True)
class CrowdResult:
    """The results of one run, in which every order got a response."""

    counts: dict[str, int]
    """The number of responses by outcome, including the ramp-up."""
    times_ms: dict[str, list[float]]
    """Latencies by outcome, for the responses that arrived within `duration_s`."""


@dataclass(slots=True)
class _Customer:
    pause_s: float
    asked_s: float = 0.0
    welcome_s: float = 0.0
    unfinished: bytes = b""


def order_as_crowd(target: Target, pauses_s: list[float], duration_s: float) -> CrowdResult:
    """Opens one connection per entry of `pauses_s`. After a refusal, it pauses for that time
    plus up to 20% jitter. The run takes ARRIVING_S longer than `duration_s`. Raises LoadFailed
    if a request gets no response."""
    address = urlsplit(target.url)
    with ExitStack() as stack:
        poll, customers = stack.enter_context(select.epoll()), dict[int, _Customer]()
        for pause_s in pauses_s:
            connected = socket.create_connection((address.hostname, address.port or 80))
            poll.register(stack.enter_context(connected), select.EPOLLIN)
            customers[connected.fileno()] = _Customer(pause_s)
        return _order(poll, customers, _requests(target), duration_s)


def _requests(target: Target) -> list[tuple[bytes, bytes]]:
    """Returns each request as the bytes before and after its idempotency key."""
    lines = (line.split(b"\t") for line in target.load_file.read_bytes().splitlines())
    head = (
        b"POST %b HTTP/1.1\r\nHost: bar\r\nAuthorization: Bearer %b\r\n"
        b"Content-Type: application/json\r\nContent-Length: %d\r\nIdempotency-Key: "
    )
    return [(head % (path, token, len(body)), b"\r\n\r\n" + body) for token, path, body in lines]


def _order(
    poll: select.epoll,
    customers: dict[int, _Customer],
    requests: list[tuple[bytes, bytes]],
    duration_s: float,
) -> CrowdResult:
    told, turns, now_s = (
        CrowdResult(defaultdict(int), defaultdict(list)),
        cycle(requests),
        time.monotonic(),
    )
    from_s, until_s = now_s + ARRIVING_S, now_s + ARRIVING_S + duration_s
    pausing = sorted((now_s + random.random() * ARRIVING_S / 2, number) for number in customers)

    def ask(number: int) -> None:
        before, after = next(turns)
        customers[number].asked_s = asked_s = time.monotonic()
        if asked_s < until_s:
            os.write(number, b"%b%x%b" % (before, random.getrandbits(96), after))
        else:
            del customers[number]
            poll.unregister(number)

    while customers:
        wait_s = max(0, pausing[0][0] - time.monotonic()) if pausing else ANSWERED_WITHIN_S
        ready = poll.poll(wait_s)
        if not ready and not pausing:
            raise LoadFailed(f"{len(customers)} orders have no answer")
        for number, _ in ready:
            customer = customers[number]
            outcome, now_s = _read(number, customer), time.monotonic()
            if outcome is None:
                continue
            told.counts[outcome] += 1
            if from_s <= now_s < until_s:
                told.times_ms[outcome].append(1e3 * (now_s - customer.asked_s))
            if outcome == CONFIRMED:
                ask(number)
            else:
                customer.welcome_s = now_s + RETRY_AFTER_S
                again_s = now_s + customer.pause_s * random.uniform(1, 1.2)
                heapq.heappush(pausing, (min(again_s, until_s), number))
        while pausing and pausing[0][0] <= time.monotonic():
            ask(heapq.heappop(pausing)[1])
    return told


def _read(number: int, customer: _Customer) -> str | None:
    """Reads from the socket and returns the outcome, or None if the response is incomplete."""
    more = os.read(number, 8192)
    if not more:
        raise LoadFailed("the node has closed a connection")
    data = customer.unfinished = customer.unfinished + more
    head, _, body = data.partition(b"\r\n\r\n")
    if b"content-length: %d\r" % len(body) not in head:
        return None
    customer.unfinished = b""
    if head.startswith(b"HTTP/1.1 201"):
        return CONFIRMED
    if b'"code":"overloaded"' not in body or b"retry-after: 1\r" not in head:
        return OTHER
    return TOO_SOON if customer.asked_s < customer.welcome_s else REFUSED
