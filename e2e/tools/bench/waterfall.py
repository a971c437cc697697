"""Where the microseconds of one order go: `make profile`.

The kernel says how much CPU each process uses while nobody looks into it. A second cluster, with a
probe in each node, says how a node's share divides. With --beside, another checkout takes turns
with this one.
Exit codes: 0 measured, 1 a run did not count, 2 wrong usage.
"""

import argparse
import secrets
import statistics
import sys
import tempfile
from collections import Counter
from collections.abc import Generator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from pathlib import Path

from bench import cpu, ours, stacks
from bench.load import LoadFailed, Measured, Target, run_load, write_load_file
from bench.menu import order_mix
from bench.probe.inside import Block
from bench.probe.outside import PROBED, count_both_ways, read_probe, samples_of
from bitebyte_e2e.cluster import Cluster, running_cluster


@dataclass(frozen=True)
class Version:
    """A filled cluster of one checkout, stopped while it is not its turn."""

    cluster: Cluster
    load_file: Path

    @contextmanager
    def turn(self, connections: int) -> Generator[str]:
        """Running and warm; yields the leader's name."""
        ours.thaw(self.cluster)
        leader = self.cluster.wait_leader().name
        self.load(leader, connections, 1)
        yield leader
        ours.freeze(self.cluster)

    def load(self, leader: str, connections: int, duration_s: int) -> Measured:
        """Orders at the leader."""
        target = Target(self.cluster.urls[leader], self.load_file)
        run_id = secrets.token_hex(4)
        return run_load(target, connections=connections, duration_s=duration_s, run_id=run_id)

    def cost(self, connections: int, duration_s: int) -> tuple[Measured, Counter[str]]:
        """`load`, and the microseconds of CPU that all of it took, by role."""
        leader = self.cluster.wait_leader().name
        before = cpu.used_us(self.cluster, leader)
        measured = self.load(leader, connections, duration_s)
        return measured, cpu.used_us(self.cluster, leader) - before

    def count(self, connections: int, duration_s: int) -> dict[str, float]:
        """Rate, latency, and microseconds of CPU an order."""
        with self.turn(connections):
            measured, used = self.cost(connections, duration_s)
        return {
            "orders/s": measured.orders_per_s,
            "p99 ms": measured.p99_ms,
            **{role: used[role] / measured.orders for role in cpu.ROLES},
            "all": used.total() / measured.orders,
        }

    def probe(self, connections: int, duration_s: int) -> dict[str, list[list[Block]]]:
        """What the probes count, by role and node. For a version that runs PROBED."""
        with self.turn(connections) as leader:
            for node in self.cluster.nodes.values():
                read_probe(node)
            self.load(leader, connections, duration_s)
            found = {name: read_probe(node) for name, node in self.cluster.nodes.items()}
        return {cpu.LEADER: [found.pop(leader)], cpu.FOLLOWERS: list(found.values())}


@contextmanager
def running_version(program: Path | None) -> Generator[Version]:
    """With the bars and customers of `make bench`. `program`: a checkout; None: this one."""
    with tempfile.TemporaryDirectory(prefix="bitebyte-bench-") as name:
        folder = Path(name)
        folder.chmod(0o755)
        with running_cluster(folder / "ours", seed=1, program=program) as cluster:
            shops = ours.fill(cluster, bars=8, accounts=64)
            write_load_file(folder / "load", shops=shops, mix=order_mix(1))
            ours.freeze(cluster)
            try:
                yield Version(cluster, folder / "load")
            finally:
                for node in cluster.nodes.values():
                    node.thaw()


def print_table(title: str, columns: dict[str, dict[str, float]]) -> None:
    """In Markdown; all columns have the same rows."""
    print(f"\n| {title} | {' | '.join(columns)} |\n|---|{'---:|' * len(columns)}")
    for row in next(iter(columns.values())):
        print(f"| {row} | {' | '.join(f'{column[row]:,.0f}' for column in columns.values())} |")


def measure(
    versions: dict[str, Version], probed: Version, connections: int, options: argparse.Namespace
) -> None:
    """Prints the medians of all versions, and the parts of this one."""
    turns = [
        {name: version.count(connections, options.seconds) for name, version in versions.items()}
        for _ in range(options.repeats)
    ]
    medians = {
        name: {row: statistics.median(turn[name][row] for turn in turns) for row in rows}
        for name, rows in turns[0].items()
    }
    print_table(f"at {connections}, µs of CPU an order", medians)
    parts, checks = dict[str, dict[str, float]](), dict[str, dict[str, float]]()
    for role, nodes in probed.probe(connections, options.probe_seconds).items():
        samples = samples_of((block for node in nodes for block in node), is_lacking=False)
        folded = "".join(f"{stack} {count}\n" for stack, count in samples.items())
        (options.out / f"{connections}-{role.split()[-1]}.txt").write_text(folded)
        shares, whole_us = count_both_ways(nodes), medians["this"][role]
        parts[role] = {part: share * whole_us for part, share in stacks.shares_of(samples).items()}
        checks[role] = {way: share * whole_us for way, share in shares.items()}
    print_table("of which", parts)
    print_table("rules, memory and state, both ways", checks)


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m bench.waterfall", description=__doc__)
    parser.add_argument("--connections", type=int, nargs="+", default=[1, 64])
    parser.add_argument("--seconds", type=int, default=4, help="of each turn")
    parser.add_argument("--probe-seconds", type=int, default=80)
    parser.add_argument("--repeats", type=int, default=3)
    parser.add_argument("--beside", type=Path, help="another checkout, to compare with")
    parser.add_argument("--out", type=Path, default=Path("build/profile"), help="for the stacks")
    options = parser.parse_args()
    programs: dict[str, Path | None] = {"this": None}
    if options.beside is not None:
        if not (options.beside / "app" / "bitebyte").is_dir():
            parser.error(f"--beside: {options.beside} has no app/bitebyte, so it is no checkout")
        programs["beside"] = options.beside.absolute()
    options.out.mkdir(parents=True, exist_ok=True)
    try:
        with ExitStack() as stack:
            versions = {
                name: stack.enter_context(running_version(program))
                for name, program in programs.items()
            }
            probed = stack.enter_context(running_version(PROBED))
            for connections in options.connections:
                measure(versions, probed, connections, options)
    except LoadFailed as problem:
        print(f"bench: {problem}", file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
