"""Measures event delivery latency with many listeners: `python -m bench.listeners`.

All listeners are signed in and connect to one follower of three nodes. Latency runs from sending
the command to reading the event, so it includes replication. Exit codes: 0 measured, 1 a
listener was refused, dropped or missed an event, 2 wrong usage.
"""

import argparse
import contextlib
import os
import select
import socket
import sys
import tempfile
import time
import uuid
from collections import Counter
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, replace
from pathlib import Path
from urllib.parse import urlsplit

from bench import cluster_setup
from bench.load import LoadFailed, allow_many_connections
from bench.menu import BAR_INGREDIENTS
from bitebyte_e2e.api.bar import open_bar, register_customers
from bitebyte_e2e.api.client import Client
from bitebyte_e2e.nodes.cluster import Cluster, running_cluster
from bitebyte_e2e.waiting import pause

OPENED_AT_ONCE = 250
"""This stays well below the node's listen backlog."""

TOLD_WITHIN_S = 20.0
BETWEEN_EVENTS_S = 0.23
"""This interval divides none of a node's periodic tasks, so events coincide with each of them."""

BETWEEN_LOOKS_S = 0.001
"""The client polls, because waking a blocked local reader costs the writer CPU. Phones do not."""

REST_S = 2.0

ROUND_ORDERS = 10
"""The number of back-to-back orders from one table. Only the last one's latency is measured."""


@dataclass(frozen=True)
class Case:
    """A set of listeners, the action that causes an event, and how many must receive it."""

    name: str
    path: str
    tokens: Sequence[str]
    cause: Callable[[], object]
    kind: str
    told: int
    events: int = 1
    """The number of events caused in a row."""


class Listeners:
    """Listeners on raw sockets. A client library would read more slowly than the node writes."""

    def __init__(self) -> None:
        self._poll = select.epoll()
        self._sockets: dict[int, socket.socket] = {}

    def open(self, url: str, path: str, tokens: Sequence[str]) -> None:
        """Opens one event stream per token, and waits for each `hello` event."""
        address = urlsplit(url)
        for first in range(0, len(tokens), OPENED_AT_ONCE):
            some = tokens[first : first + OPENED_AT_ONCE]
            for token in some:
                connected = socket.create_connection((address.hostname, address.port or 80))
                self._sockets[connected.fileno()] = connected
                self._poll.register(connected, select.EPOLLIN)
                head = f"Host: {address.netloc}\r\nAuthorization: Bearer {token}"
                connected.sendall(f"GET /api/v1{path} HTTP/1.1\r\n{head}\r\n\r\n".encode())
            self.receive("hello", len(some))

    def receive(self, kind: str, count: int, events: int = 1) -> list[float]:
        """Returns the times at which `count` listeners had received `events` events of `kind`.
        Raises LoadFailed."""
        wanted = f"event: {kind}\n".encode()
        heard: dict[int, float] = {}
        counts = Counter[int]()
        until_s = time.perf_counter() + TOLD_WITHIN_S
        while len(heard) < count:
            if time.perf_counter() > until_s:
                raise LoadFailed(f"{len(heard)} of {count} were told of {kind}")
            pause(BETWEEN_LOOKS_S)
            for number, _ in self._poll.poll(0, len(self._sockets)):
                data = os.read(number, 65_536)
                if found := data.count(wanted):
                    counts[number] += found
                    if counts[number] >= events:
                        heard[number] = time.perf_counter()
                elif not data or data.startswith((b"HTTP/1.1 4", b"HTTP/1.1 5")):
                    raise LoadFailed(f"a listener was refused or dropped: {data[-300:]!r}")
        return list(heard.values())

    def close(self) -> None:
        self._poll.close()
        for connected in self._sockets.values():
            connected.close()


def _cases(client: Client, count: int) -> list[Case]:
    guest, *others = register_customers(client, slug="heard", count=4)
    bar = open_bar(client, slug="heard", ingredients=BAR_INGREDIENTS)
    owner, drink = client.token or "", bar.products["Negroni"]
    crowd = [others[number % len(others)] for number in range(count)]

    def change_menu() -> None:
        client.token = owner
        client.expect(200, "PATCH", f"/products/{drink}", json={"description": uuid.uuid4().hex})

    def order() -> None:
        client.token = guest
        body = {"lines": [{"product_id": drink, "quantity": 1}]}
        key = {"Idempotency-Key": uuid.uuid4().hex}
        client.expect(201, "POST", f"/bars/{bar.id}/orders", json=body, headers=key)

    at_bar = f"/bars/{bar.id}/events"
    staff = Case("all staff, of an order", at_bar, [owner] * count, order, "order.placed", count)
    return [
        Case("one guest, of an order", "/me/events", [guest, *crowd[1:]], order, "order.placed", 1),
        Case("all guests, of a new menu", at_bar, crowd, change_menu, "menu.published", count),
        staff,
        replace(staff, name=f"all staff, of the last of {ROUND_ORDERS}", events=ROUND_ORDERS),
    ]


def _bare_writes_ms(count: int) -> float:
    """Times one raw write to each of `count` connections, which is a lower bound for a node."""
    with contextlib.ExitStack() as stack:
        listening = stack.enter_context(socket.create_server(("127.0.0.1", 0)))
        served: list[socket.socket] = []
        for _ in range(count):
            stack.enter_context(socket.create_connection(listening.getsockname()))
            served.append(stack.enter_context(listening.accept()[0]))
        began_s = time.perf_counter()
        for connected in served:
            connected.send(bytes(100))
        return 1e3 * (time.perf_counter() - began_s)


def _cpu_s(pid: int) -> float:
    fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def _cause(case: Case) -> float:
    """Causes the case's events and returns the time at which the last command was sent."""
    for _ in range(case.events - 1):
        case.cause()
    began_s = time.perf_counter()
    case.cause()
    return began_s


def _measure(cluster: Cluster, name: str, case: Case, events: int) -> str:
    """Measures one case and returns its table row."""
    pid = cluster.nodes[name].pid
    delays_ms: list[float] = []
    with contextlib.closing(Listeners()) as listeners, ThreadPoolExecutor(1) as beside:
        began_s = time.perf_counter()
        listeners.open(cluster.urls[name], case.path, case.tokens)
        opening_s, cpu_s = time.perf_counter() - began_s, _cpu_s(pid)
        pause(REST_S)
        resting = (_cpu_s(pid) - cpu_s) / REST_S
        for _ in range(events):
            caused = beside.submit(_cause, case)
            heard_s = listeners.receive(case.kind, case.told, case.events)
            began_s = caused.result()
            delays_ms += [1e3 * (at_s - began_s) for at_s in heard_s]
            pause(BETWEEN_EVENTS_S)
        memory = cluster_setup.memory(cluster)[name]
    pause(REST_S)
    delays_ms.sort()
    shares = (delays_ms[round(share * (len(delays_ms) - 1))] for share in (0.5, 0.99, 1))
    return (
        f"| {case.name} | {' | '.join(f'{delay:.0f} ms' for delay in shares)}"
        f" | {opening_s:.1f} s | {resting:.0%} | {memory.pss_mib:.0f} MiB |"
    )


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m bench.listeners", description=__doc__)
    parser.add_argument("--listeners", type=int, default=5_000, help="at once")
    parser.add_argument("--events", type=int, default=20, help="in each case")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory(prefix="bitebyte-bench-") as folder:
        Path(folder).chmod(0o755)
        with running_cluster(Path(folder) / "ours", seed=1) as cluster:
            # The file limit is raised after the nodes start, because they must raise their own.
            allow_many_connections()
            leader = cluster.wait_leader().name
            follower = next(name for name in cluster.nodes if name != leader)
            with Client(cluster.urls[leader]) as client:
                cases = _cases(client, options.listeners)
                idle = cluster_setup.memory(cluster)[follower]
                print(f"without listeners: {idle.pss_mib:.0f} MiB\n")
                print("| who is told | p50 | p99 | last | all connect | CPU at rest | memory |")
                print("|---" * 7 + "|")
                try:
                    for case in cases:
                        print(_measure(cluster, follower, case, options.events), flush=True)
                    print(f"\nbare writes to as many: {_bare_writes_ms(options.listeners):.0f} ms")
                except (LoadFailed, OSError) as problem:
                    print(f"bench: {problem}", file=sys.stderr)
                    return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
