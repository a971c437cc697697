"""Fails if anything holds the event loop for over a quarter of the default election timeout, or if
a command has no case. See docs/reference/benchmarks.md."""

import argparse
import gc
import sys
import tempfile
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Final

import uvloop

from bench.limits.cases import CASES
from bench.limits.commands import longest_hold_s
from bench.limits.full_bar import FullBar
from bench.limits.requests import silences_s
from bitebyte.domain.commands import HANDLERS
from bitebyte.main.process import GC_THRESHOLDS, SWITCH_INTERVAL_S
from bitebyte.node.types import NodeOptions
from bitebyte_e2e.nodes.cluster import running_cluster

_DEFAULTS: Final = NodeOptions()
BUDGET_S: Final = _DEFAULTS.election_ticks * _DEFAULTS.tick_s / 4


def _commands(names: list[str]) -> Iterator[tuple[str, float]]:
    """Yields the longest event loop block for each command type in each case."""
    full, missing = FullBar(), set(HANDLERS)
    gc.freeze()
    gc.set_threshold(*GC_THRESHOLDS)
    sys.setswitchinterval(SWITCH_INTERVAL_S)
    for name in names or CASES:
        bar, longest_s = full.fork(), dict[type, float]()
        for command in CASES[name](bar):
            held_s = uvloop.run(longest_hold_s(bar, command))
            longest_s[type(command)] = max(held_s, longest_s.get(type(command), 0))
        missing.difference_update(longest_s)
        yield from ((f"{kind.__name__}: {name}", held_s) for kind, held_s in longest_s.items())
    if missing and not names:
        sys.exit(f"Add to bench/limits/cases.py: {', '.join(sorted(k.__name__ for k in missing))}")


def _requests() -> Iterator[tuple[str, float]]:
    with (
        tempfile.TemporaryDirectory(prefix="bitebyte-limits-") as folder,
        running_cluster(Path(folder) / "ours", seed=1) as cluster,
    ):
        yield from silences_s(cluster)


def _report(title: str, figures: Iterable[tuple[str, float]]) -> int:
    """Prints the figures and returns how many are over the budget."""
    print(f"{title} (budget: {BUDGET_S * 1000:.0f} ms)")
    over = 0
    for name, held_s in figures:
        over += held_s > BUDGET_S
        print(f"{held_s * 1000:6.0f} ms  {name}{'  OVER' * (held_s > BUDGET_S)}", flush=True)
    return over


def main() -> None:
    parser = argparse.ArgumentParser(prog="python -m bench.limits", description=__doc__)
    parser.add_argument("--only", choices=("commands", "requests"), help="run one half")
    parser.add_argument(
        "--case", action="append", choices=CASES, default=[], help="run only these commands"
    )
    arguments, over = parser.parse_args(), 0
    if arguments.only != "requests":
        over += _report("Longest event loop turn", _commands(arguments.case))
    if arguments.only != "commands" and not arguments.case:
        over += _report("Longest silence of /livez", _requests())
    if over:
        sys.exit(f"{over} over the budget.")


if __name__ == "__main__":
    main()
