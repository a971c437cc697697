"""Measures the overhead of tracing: `python -m bench.traced`. One cluster is restarted for each
measurement, alternately with and without a collector. Two separate clusters would differ by more
than the overhead itself."""

import random
import statistics
import tempfile
from collections.abc import Iterator, Mapping, Sequence
from contextlib import ExitStack
from dataclasses import dataclass
from pathlib import Path
from typing import Final

from bench.cluster_setup import fill, settled_leader_url
from bench.load import Measured, Target, run_load, write_load_file
from bench.menu import order_mix
from bitebyte_e2e.monitoring.otlp_receiver import receiving
from bitebyte_e2e.nodes.cluster import Cluster, running_cluster

ROUNDS: Final = 20
WARM_UP_S: Final = 2
"""A node traces all of its first ten requests, so they must fall into the warm-up."""
DURATION_S: Final = 4
CONNECTIONS: Final = (1, 16)

RESAMPLED: Final = 2_000


@dataclass(frozen=True)
class Measurement:
    """The latency and CPU of orders after one restart of the cluster."""

    run: Measured
    cpu_us: float
    """CPU microseconds per order, summed over the nodes' Python processes."""


Turns = Mapping[int, list[Measurement]]
"""Measurements keyed by the number of connections."""


def main() -> None:
    """Prints the ratio of traced to untraced for latency and CPU."""
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        receiver = stack.enter_context(receiving())
        cluster = stack.enter_context(running_cluster(folder / "cluster", seed=1))
        load_file = folder / "orders.load"
        write_load_file(load_file, shops=fill(cluster, bars=1, accounts=8), mix=order_mix(1))
        untraced: Turns = {connections: [] for connections in CONNECTIONS}
        traced: Turns = {connections: [] for connections in CONNECTIONS}
        for number in range(ROUNDS):
            pair = ((untraced, ()), (traced, ("--otlp-endpoint", receiver.url)))
            for turns, arguments in pair if number % 2 else reversed(pair):
                target = Target(_restart(cluster, arguments), load_file)
                run_id = f"{'traced' if turns is traced else 'untraced'}-{number}"
                _measure(cluster, target, turns, run_id=run_id)
        for connections in CONNECTIONS:
            told = "; ".join(ratios(traced[connections], untraced[connections]))
            print(f"{connections} connections: {told}")
        print(f"{len(receiver.spans)} spans arrived")


def _restart(cluster: Cluster, arguments: Sequence[str]) -> str:
    """Restarts all nodes with `arguments` and returns the leader's URL."""
    for node in cluster.nodes.values():
        node.stop()
    for node in cluster.nodes.values():
        node.start(*arguments)
    return settled_leader_url(cluster)


def _measure(cluster: Cluster, target: Target, turns: Turns, *, run_id: str) -> None:
    run_load(target, connections=16, duration_s=WARM_UP_S, run_id=f"{run_id}-warm")
    for connections, found in turns.items():
        before_s = _cpu_s(cluster)
        run = run_load(
            target,
            connections=connections,
            duration_s=DURATION_S,
            run_id=f"{run_id}-{connections}",
        )
        cpu_us = (_cpu_s(cluster) - before_s) * 1e6 / run.orders
        found.append(Measurement(run, cpu_us))


def ratios(traced: Sequence[Measurement], untraced: Sequence[Measurement]) -> Iterator[str]:
    """Yields each figure's median ratio with its 95% bootstrap confidence interval."""
    pairs = list(zip(traced, untraced, strict=True))
    chance = random.Random(1)
    for name, values in {
        "p50": [on.run.p50_ms / off.run.p50_ms for on, off in pairs],
        "p99": [on.run.p99_ms / off.run.p99_ms for on, off in pairs],
        "CPU per order": [on.cpu_us / off.cpu_us for on, off in pairs],
    }.items():
        medians = sorted(
            statistics.median(chance.choices(values, k=len(values))) for _ in range(RESAMPLED)
        )
        low, high = medians[RESAMPLED // 40], medians[-RESAMPLED // 40]
        yield f"{name} x{statistics.median(values):.3f} ({low:.3f} to {high:.3f})"


def _cpu_s(cluster: Cluster) -> float:
    """Returns the CPU seconds that the nodes' Python processes have used so far."""
    total_ns = 0
    for node in cluster.nodes.values():
        for task in Path(f"/proc/{node.pid}/task").iterdir():
            total_ns += int((task / "schedstat").read_text().split()[0])
    return total_ns / 1e9


if __name__ == "__main__":
    main()
