"""Reads beside the obvious alternative: `python -m bench.reads`.

The systems take turns in one run, at 64 connections. BiteByte is asked at its leader, and at all
three nodes at once; the alternative with one worker and with two, of which the better counts. It
reads at its primary, which stands for a linearizable read, too. Exit codes: 0 measured, 1 a run did
not count, 2 wrong usage.
"""

import argparse
import contextlib
import itertools
import subprocess
import sys
import tempfile
import threading
import uuid
from collections import defaultdict
from collections.abc import Generator, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path
from statistics import median_low
from typing import NamedTuple

from bench import ours
from bench.alternative.replicated import ReplicatedPostgres
from bench.alternative.system import Alternative
from bench.load import LoadFailed, Shop, require_wrk
from bench.menu import OrderLines, order_mix
from bench.report import OBVIOUS
from bitebyte_e2e.client import Client
from bitebyte_e2e.cluster import Cluster, running_cluster

CONNECTIONS = 64
BARS = 4
ACCOUNTS = 16
BETWEEN_ORDERS_S = 0.05
LEADER, ALL_NODES = "at the leader", "at all nodes"


class Read(NamedTuple):
    """What is asked for; `path` may name a `{bar}` or an `{order}`, which is read signed in."""

    name: str
    path: str
    has_orders_beside: bool = False


READS = (
    Read("menu", "/bars/{bar}/menu"),
    Read("menu while orders come", "/bars/{bar}/menu", has_orders_beside=True),
    Read("tracking", "/orders/{order}"),
    Read("tracking, linearizable", "/orders/{order}?consistency=linearizable"),
)


class Rate(NamedTuple):
    """One turn. Of several nodes, the sum and the worst p99."""

    per_s: float
    p99_ms: float

    def __str__(self) -> str:
        return f"{self.per_s:,.0f}/s, p99 {self.p99_ms:.0f} ms"


@dataclass(frozen=True)
class Filled:
    """A system's bars, and its orders: bar, order and the token of who placed it."""

    shops: list[Shop]
    orders: list[tuple[str, str, str]]


def _place(client: Client, shop: Shop, token: str, lines: OrderLines) -> str:
    client.token = token
    body = {"lines": [{"product_id": shop.products[name], "quantity": n} for name, n in lines]}
    key = {"Idempotency-Key": uuid.uuid4().hex}
    return client.expect(201, "POST", f"/bars/{shop.bar_id}/orders", json=body, headers=key)["id"]


def _with_orders(url: str, shops: list[Shop]) -> Filled:
    guests = itertools.cycle([(shop, token) for shop in shops for token in shop.tokens])
    with Client(url) as client:
        orders = [
            (shop.bar_id, _place(client, shop, token, lines), token)
            for lines, (shop, token) in zip(order_mix(1), guests, strict=False)
        ]
    return Filled(shops, orders)


@contextlib.contextmanager
def _ordering(url: str, shops: list[Shop]) -> Generator[None]:
    """Each order changes what a menu says is left, so that none can be kept for long."""
    is_over = threading.Event()

    def keep_ordering() -> None:
        with Client(url) as client:
            for shop in itertools.cycle(shops):
                _place(client, shop, shop.tokens[0], [("Negroni", 1)])
                if is_over.wait(BETWEEN_ORDERS_S):
                    return

    with ThreadPoolExecutor(1) as beside:
        ordered = beside.submit(keep_ordering)
        try:
            yield
        finally:
            is_over.set()
        ordered.result()


def _wrk(url: str, requests: str, connections: int, duration_s: int) -> Rate:
    command = [require_wrk(), "-t1", f"-c{connections}", f"-d{duration_s}s", "--timeout=10s"]
    command += ["-s", str(Path(__file__).with_name("read.lua")), url, "--", requests]
    done = subprocess.run(
        command, check=False, capture_output=True, text=True, timeout=duration_s + 60
    )
    _, found, result = done.stdout.partition("RESULT ")
    if not found:
        raise LoadFailed(f"wrk: {done.stdout}\n{done.stderr}")
    count, duration_us, p99_us, errors = map(int, result.split())
    if errors or not count:
        raise LoadFailed(f"{url}: {errors} of {count} requests failed")
    return Rate(count / duration_us * 1e6, p99_us / 1e3)


def _turn(read: Read, urls: Sequence[str], filled: Filled, duration_s: int) -> Rate:
    with contextlib.ExitStack() as stack:
        requests = stack.enter_context(tempfile.NamedTemporaryFile("w"))
        for bar, order, token in filled.orders:
            path = read.path.format(bar=bar, order=order)
            requests.write(f"/api/v1{path}\t{token if order in path else ''}\n")
        requests.flush()
        if read.has_orders_beside:
            stack.enter_context(_ordering(urls[0], filled.shops))
        pool = stack.enter_context(ThreadPoolExecutor(len(urls)))
        runs = [
            pool.submit(_wrk, url, requests.name, (CONNECTIONS + number) // len(urls), duration_s)
            for number, url in enumerate(urls)
        ]
        rates = [run.result() for run in runs]
    return Rate(sum(rate.per_s for rate in rates), max(rate.p99_ms for rate in rates))


def _compare(cluster: Cluster, alternative: Alternative, *, repeats: int, duration_s: int) -> None:
    shops = ours.fill(cluster, bars=BARS, accounts=ACCOUNTS)
    our = _with_orders(ours.settled_leader_url(cluster), shops)
    shops = alternative.fill(bars=BARS, accounts=ACCOUNTS)
    alternative.serve(workers=(1, 2))
    their = _with_orders(alternative.urls[1], shops)
    # Warms up: each connection of a pool prepares its statements once.
    for read in (READS[0], READS[-1]):
        _turn(read, list(cluster.urls.values()), our, 1)
        _turn(read, list(alternative.urls.values()), their, 1)
    print(f"| read | obvious alternative | {LEADER} | {ALL_NODES} |\n|---|---|---|---|")
    for read in READS:
        rates = defaultdict[str | int, list[Rate]](list)
        for _ in range(repeats):
            rates[LEADER].append(_turn(read, [ours.thaw(cluster)], our, duration_s))
            rates[ALL_NODES].append(_turn(read, list(cluster.urls.values()), our, duration_s))
            ours.freeze(cluster)
            for workers, url in alternative.urls.items():
                rates[workers].append(_turn(read, [url], their, duration_s))
        best = max(median_low(rates[workers]) for workers in alternative.urls)
        medians = (median_low(rates[where]) for where in (LEADER, ALL_NODES))
        cells = " | ".join(f"{rate}: {rate.per_s / best.per_s:.1f}×" for rate in medians)
        print(f"| {read.name} | {best} | {cells} |", flush=True)


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m bench.reads", description=__doc__)
    parser.add_argument("--repeats", type=int, default=3, help="of which the median counts")
    parser.add_argument("--seconds", type=int, default=4, help="of each turn")
    options = parser.parse_args()
    with contextlib.ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="bitebyte-bench-")))
        folder.chmod(0o755)
        cluster = stack.enter_context(running_cluster(folder / "ours", seed=1))
        for node in cluster.nodes.values():
            stack.callback(node.thaw)
        postgres = stack.enter_context(contextlib.closing(ReplicatedPostgres(folder / "theirs")))
        postgres.start()
        alternative = Alternative(OBVIOUS, postgres, folder / "theirs")
        stack.callback(alternative.close)
        try:
            _compare(cluster, alternative, repeats=options.repeats, duration_s=options.seconds)
        except LoadFailed as problem:
            print(f"bench: {problem}", file=sys.stderr)
            return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
