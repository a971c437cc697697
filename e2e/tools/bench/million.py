"""What a million orders leave behind: `python -m bench.million`.

They are placed through the API in one rush and stay open, so no vacuum has seen them; those of
`bench.large` are tidy copies. Then the cluster is loaded at the same time as a new one, is started
again, and gets a fourth member. Exit codes: 0 measured, 1 a run did not count, 2 wrong usage.
"""

import argparse
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from typing import Final

from bench import ours
from bench.grown import restart
from bench.load import LoadFailed
from bench.report import memory_line
from bench.waterfall import Version, running_version
from bitebyte_e2e import operators
from bitebyte_e2e.waiting import wait_until

FILLING_CONNECTIONS: Final = 256
FILLING_TURN_S: Final = 10


def cost_us(version: Version, connections: int, duration_s: int) -> float:
    """CPU an order, of all nodes and databases."""
    measured, used = version.cost(connections, duration_s)
    return used.total() / measured.orders


def compare(full: Version, duration_s: int) -> None:
    """Prints its cost beside that of a new cluster."""
    with running_version(None) as new, ThreadPoolExecutor(2) as pool:
        ours.thaw(new.cluster)
        cost_us(new, FILLING_CONNECTIONS, 1)
        for connections in (64, 1):
            turns = [pool.submit(cost_us, one, connections, duration_s) for one in (full, new)]
            full_us, new_us = (turn.result() for turn in turns)
            print(
                f"At {connections}: {full_us:,.0f} µs an order, {full_us / new_us:.2f} times"
                " a new cluster's."
            )


def measure(full: Version, options: argparse.Namespace) -> None:
    """Prints the figures."""
    cluster, placed = full.cluster, 0
    ours.thaw(cluster)
    while placed < options.orders:
        placed += full.load(cluster.wait_leader().name, FILLING_CONNECTIONS, FILLING_TURN_S).orders
    print(f"{placed:,} orders. Memory: {memory_line(ours.memory(cluster))}.", flush=True)
    compare(full, options.seconds)
    print(f"Ready {restart(cluster):.1f} s after a start.", flush=True)
    joiner = cluster.start_joiner("node-4")
    wait_until(lambda: cluster.answers_admin(joiner), what="the newcomer waits", timeout_s=60)
    began_s = time.monotonic()
    operators.add(cluster, joiner)
    print(f"A new member votes after {time.monotonic() - began_s:.0f} s.")


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m bench.million", description=__doc__)
    parser.add_argument("--orders", type=int, default=1_000_000)
    parser.add_argument("--seconds", type=int, default=30, help="of each comparison")
    options = parser.parse_args()
    try:
        with running_version(None) as full:
            measure(full, options)
    except LoadFailed as problem:
        print(f"bench: {problem}", file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
