"""Runs a steady load on three real nodes and reports which measurements grow.

Exit codes: 0 if all is as expected; 1 for unexpected growth, a missing order or an outage; 2 for
bad options, no C compiler for --speed, or an interruption.
"""

import argparse
import shutil
import signal
import sys
import tempfile
import time
from collections import Counter
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

from bitebyte_cluster.commands import ClusterError
from bitebyte_e2e.nodes.released_program import REPOSITORY
from bitebyte_e2e.options import positive
from bitebyte_soak.expectations import expected, is_timing
from bitebyte_soak.run import Run, soak
from bitebyte_soak.steady_bar import ORDERS_PER_HOUR
from bitebyte_soak.verdict import Finding, Grows, Outcome, judge


def _line(finding: Finding) -> str:
    line = (
        f"{finding.outcome:<10} {finding.name:<36} {finding.first:>13,.0f} {finding.last:>13,.0f}"
    )
    if finding.outcome in (Outcome.FLAT, Outcome.NOT_JUDGED):
        return line
    per_day = 24 * ORDERS_PER_HOUR * finding.per_order
    line += f" {finding.per_order:>10,.2f} {per_day:>13,.0f}"
    return f"{line}  expected: {finding.expectation}" if finding.outcome == Outcome.FAILS else line


def _is_still_table(finding: Finding) -> bool:
    return finding.outcome == Outcome.FLAT and isinstance(finding.expectation, Grows)


def _print_findings(run: Run, hours: int, *, is_timed: bool) -> str:
    """Prints the findings, and returns the overall result."""
    findings = [
        one if is_timed or not is_timing(one.name) else replace(one, outcome=Outcome.NOT_JUDGED)
        for one in judge(run.samples, expected)
    ]
    print(f"{'':<47} {'from':>13} {'to':>13} {'an order':>10} {'a day':>13}")
    for outcome in reversed(Outcome):
        for finding in findings:
            if finding.outcome == outcome and not _is_still_table(finding):
                print(_line(finding))
    counts = Counter(finding.outcome for finding in findings)
    print("series:", ", ".join(f"{counts[outcome]} {outcome.lower()}" for outcome in Outcome))
    print(f"requests repeated: {run.repeats}; elections: {run.elections}")
    for promise in run.broken:
        print(f"BROKEN: {promise}")
    if not run.broken:
        print(f"{run.samples[-1].orders:,} orders, each once in every database")
    if run.broken or counts[Outcome.FAILS]:
        return "FAILED"
    return "PASSED" if run.samples[-1].orders == hours * ORDERS_PER_HOUR else "INTERRUPTED"


def _causes(problem: BaseException) -> Iterator[BaseException]:
    if isinstance(problem, BaseExceptionGroup):
        for inner in problem.exceptions:
            yield from _causes(inner)
    else:
        yield problem


def _play(folder: Path, results: Path, options: argparse.Namespace) -> str:
    try:
        journal = results / "samples.jsonl"
        run = soak(
            folder, journal, hours=options.hours, speed=options.speed, cached_rows_max=options.cache
        )
        return _print_findings(run, options.hours, is_timed=options.timing == "on")
    except* AssertionError as problems:
        print(f"STUCK: {next(_causes(problems))}")
    finally:
        for output in folder.glob("*.out"):
            shutil.copy(output, results)
    return "FAILED"


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m bitebyte_soak", description=__doc__)
    parser.add_argument("--hours", type=positive, default=24, help="that pass in the bar")
    parser.add_argument("--speed", type=positive, default=1, help="of its guests and wall clocks")
    parser.add_argument("--cache", type=positive, help="rows of each kind that a node caches")
    parser.add_argument(
        "--timing",
        choices=("on", "off"),
        default="on",
        help="judge response times and CPU time; turn it off if the machine is saturated",
    )
    options, began_s = parser.parse_args(), time.monotonic()
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # so that the nodes are stopped too
    results = REPOSITORY / "build" / "soak" / f"{options.hours}h-{options.speed}x"
    shutil.rmtree(results, ignore_errors=True)
    results.mkdir(parents=True)
    try:
        with tempfile.TemporaryDirectory(prefix="bitebyte-soak-") as folder:
            Path(folder).chmod(0o755)  # PostgreSQL may run as another account
            word = _play(Path(folder), results, options)
    except (ClusterError, KeyboardInterrupt) as problem:
        print(f"soak: {str(problem) or 'interrupted'}", file=sys.stderr)
        return 2
    print(f"Samples and the nodes' output: {results}")
    print(f"{word} after {time.monotonic() - began_s:.0f} s")
    return ("PASSED", "FAILED", "INTERRUPTED").index(word)


if __name__ == "__main__":
    sys.exit(main())
