"""What it costs not to ask the leader: `python -m bench.any_node`.

One follower is in the leader's quorum and the other is told later, so both are
asked. Exit codes: 0 measured, 1 a run did not count, 2 wrong usage.
"""

import argparse
import statistics
import sys
from concurrent.futures import ThreadPoolExecutor
from typing import Final

from bench import ours
from bench.load import LoadFailed
from bench.waterfall import Version, running_version

SPREADS: Final = (
    *((1, 0, 0), (0, 1, 0), (0, 0, 1), (1, 1, 1)),
    *((64, 0, 0), (0, 64, 0), (0, 0, 64), (22, 21, 21)),
)
"""Connections at the leader, and at each follower."""


def turn(version: Version, spread: tuple[int, ...], duration_s: int) -> tuple[float, float, float]:
    """Orders a second of all nodes; p50 and p99 of the slowest, in milliseconds."""
    leader = version.cluster.wait_leader().name
    names = sorted(version.cluster.nodes, key=lambda name: name != leader)
    with ThreadPoolExecutor(len(names)) as pool:
        running = [
            pool.submit(version.load, name, connections, duration_s)
            for name, connections in zip(names, spread, strict=True)
            if connections
        ]
    runs = [one.result() for one in running]
    return (
        sum(run.orders_per_s for run in runs),
        max(run.p50_ms for run in runs),
        max(run.p99_ms for run in runs),
    )


def measure(version: Version, options: argparse.Namespace) -> None:
    """Prints the medians."""
    ours.thaw(version.cluster)
    turn(version, SPREADS[-1], 1)
    rounds = [
        {spread: turn(version, spread, options.seconds) for spread in SPREADS}
        for _ in range(options.repeats)
    ]
    print("| connections at leader, followers | orders/s | p50 ms | p99 ms |\n|---|---:|---:|---:|")
    for spread in SPREADS:
        rate, p50, p99 = map(statistics.median, zip(*(one[spread] for one in rounds), strict=True))
        print(f"| {', '.join(map(str, spread))} | {rate:,.0f} | {p50:.1f} | {p99:.0f} |")


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m bench.any_node", description=__doc__)
    parser.add_argument("--seconds", type=int, default=4, help="of each turn")
    parser.add_argument("--repeats", type=int, default=3)
    options = parser.parse_args()
    try:
        with running_version(None) as version:
            measure(version, options)
    except LoadFailed as problem:
        print(f"bench: {problem}", file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
