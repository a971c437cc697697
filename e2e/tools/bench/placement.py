"""Measures the CPU per process for realistic orders: `python -m bench.placement`.

Exit codes: 0 measured, 1 a run was invalid, 2 wrong usage.
"""

import argparse
import json
import secrets
import sys
import tempfile
from collections import Counter
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Final

from bench import cluster_setup, cpu
from bench.load import REQUESTS, LoadFailed, Target, run_load
from bench.menu import OrderLines, order_mix
from bench.venue import BROWSER_HEADERS, Venue, menu_file, open_venues
from bitebyte_e2e.api.client import Client
from bitebyte_e2e.nodes.cluster import Cluster, running_cluster

GUESTS_PER_BAR: Final = 64
LONG_TAB_LINES: Final = 400
_ORDERS_PER_TAB: Final = 10
"""The number of orders per tab in each round of `tab_costs_us`. A tab holds 500 lines."""


def order_headers(url: str, venue: Venue, token: str, lines: OrderLines) -> dict[str, str]:
    """Returns the headers that the site sends with an order, except the per-request ones."""
    return BROWSER_HEADERS | {
        "Origin": url,
        "Cookie": f"bitebyte_session={token}; bitebyte_index=1",
        "BiteByte-Total-Minor-Max": str(venue.total_minor(lines)),
    }


def seat_guests(url: str, venues: Sequence[Venue], mix: list[OrderLines], load_file: Path) -> None:
    """Seats new guests and writes their orders for wrk, rotating through bars and guests."""

    def seat(venue: Venue) -> list[str]:
        venue = venue.at_new_table(url)
        with Client(url) as client:
            return [venue.seat(client) for _ in range(GUESTS_PER_BAR)]

    with ThreadPoolExecutor() as pool:
        tokens = list(pool.map(seat, venues))
    with load_file.open("w") as file:
        for number in range(REQUESTS):
            turn, bar = divmod(number, len(venues))
            venue, lines = venues[bar], mix[number % len(mix)]
            headers = order_headers(url, venue, tokens[bar][turn % GUESTS_PER_BAR], lines)
            body = json.dumps(venue.cart(lines), separators=(",", ":"))
            more = (f"{name}: {value}" for name, value in headers.items())
            print("", f"/api/v1/bars/{venue.id}/orders", body, *more, sep="\t", file=file)


def tab_costs_us(
    cluster: Cluster, venue: Venue, *, tabs: int = 8, rounds: int = 5
) -> tuple[float, float]:
    """Returns the cluster's CPU per order on a new tab and on a tab of LONG_TAB_LINES lines.
    Orders are sent one at a time, and rounds alternate between the two kinds of tab."""
    leader = cluster.wait_leader().name
    url, drinks = cluster.urls[leader], list(venue.products)
    used = Counter[str]()
    with Client(url) as client:

        def order(tokens: list[str], *, times: int, quantity: int) -> None:
            for number, token in enumerate(tokens * times):
                lines = [(drinks[number // tabs % len(drinks)], quantity)]
                headers = order_headers(url, venue, token, lines)
                headers["Idempotency-Key"] = secrets.token_hex(16)
                path = f"/bars/{venue.id}/orders"
                client.expect(201, "POST", path, json=venue.cart(lines), headers=headers)

        def flushed_us() -> int:
            cluster_setup.wait_flushed(cluster, client.min_index)
            return cpu.used_us(cluster, leader).total()

        regulars = [venue.seat(client) for _ in range(tabs)]
        order(regulars, times=LONG_TAB_LINES // 4, quantity=4)
        for _ in range(rounds):
            newcomers = [venue.seat(client) for _ in range(tabs)]
            for kind, tokens in (("new", newcomers), ("long", regulars)):
                before_us = flushed_us()
                order(tokens, times=_ORDERS_PER_TAB, quantity=1)
                used[kind] += flushed_us() - before_us
    orders = rounds * tabs * _ORDERS_PER_TAB
    return used["new"] / orders, used["long"] / orders


def _measure(cluster: Cluster, load_file: Path, options: argparse.Namespace) -> None:
    url = cluster_setup.steady_leader_url(cluster)
    venues = open_venues(url, range(options.bars), menu_file(url))
    for connections in options.connections:
        seat_guests(cluster_setup.steady_leader_url(cluster), venues, order_mix(1), load_file)
        leader = cluster.wait_leader().name
        target = Target(cluster.urls[leader], load_file)
        run_load(target, connections=connections, duration_s=1, run_id=secrets.token_hex(4))
        cpu.announce(cluster, leader)
        before = cpu.used_us(cluster, leader)
        measured = run_load(
            target, connections=connections, duration_s=options.seconds, run_id=secrets.token_hex(4)
        )
        used = cpu.used_us(cluster, leader) - before
        parts = ", ".join(f"{role} {used[role] / measured.orders:,.0f}" for role in cpu.ROLES)
        print(
            f"{connections} connections: {measured.orders_per_s:,.0f} orders/s,"
            f" p50 {measured.p50_ms:.2f} ms, p99 {measured.p99_ms:.2f} ms;"
            f" µs of CPU per order: {used.total() / measured.orders:,.0f} ({parts})",
            flush=True,
        )
    if options.long_tabs:
        new_us, long_us = tab_costs_us(cluster, venues[0])
        print(f"µs of CPU per order: new tab {new_us:,.0f}, long tab {long_us:,.0f}")


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m bench.placement", description=__doc__)
    parser.add_argument("--connections", type=int, nargs="*", default=[1, 64])
    parser.add_argument("--seconds", type=int, default=4, help="for each number of connections")
    parser.add_argument("--bars", type=int, default=4)
    parser.add_argument("--long-tabs", action="store_true", help="also compare new and long tabs")
    parser.add_argument("--program", type=Path, help="another checkout to measure instead")
    options = parser.parse_args()
    program = options.program and options.program.absolute()
    if program and not (program / "app" / "bitebyte").is_dir():
        parser.error(f"--program: {program} has no app/bitebyte, so it is not a checkout")
    with tempfile.TemporaryDirectory(prefix="bitebyte-bench-") as name:
        folder = Path(name)
        folder.chmod(0o755)
        with running_cluster(folder / "ours", seed=1, program=program) as cluster:
            try:
                _measure(cluster, folder / "load", options)
            except LoadFailed as problem:
                print(f"bench: {problem}", file=sys.stderr)
                return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
