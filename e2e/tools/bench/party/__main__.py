"""Measures a party on home installs with a fraction of a core and a slow card that stalls.

It needs root, curl and a C compiler, and runs in namespaces of its own. Exit codes: 0 measured;
1 a request failed, there was an election, or memory or idle writes were too high; 2 wrong usage.
"""

import argparse
import contextlib
import gc
import statistics
import subprocess
import sys
import tempfile
from collections import Counter
from collections.abc import Sequence
from pathlib import Path
from typing import Final

import uvloop

from bench.device import Network
from bench.open_bars import MENU_COPIES, STEPS
from bench.party import cpu_limit, wear
from bench.party.evening import Evening
from bench.party.figures import ORDER, latency_rows, summary
from bench.party.people import Party
from bench.party.small_machine import SmallMachine, install
from bench.venue import menu_file, open_venues
from bitebyte_cluster.commands import ClusterError
from bitebyte_e2e.environment import child_environment
from bitebyte_e2e.nodes.home_network import running_home_network
from bitebyte_nemesis.prerequisites import check_machine
from bitebyte_nemesis.sandbox import UNSHARE, mount_scratch

MEMORY_MIB_MAX: Final = 400
"""Leaves room for the operating system on a machine with 1 GB."""
IDLE_DAY_MB_MAX: Final = 50
_BASELINE_ORDERS: Final = 9


def _print(label: str, value: object) -> None:
    print(f"| {label} | {value} |", flush=True)


async def _measure_party(
    network: Network, party: Party, machines: Sequence[SmallMachine], duration_s: int
) -> None:
    for number in range(-len(machines), _BASELINE_ORDERS):
        if number == 0:
            party.requests.clear()  # each machine's first order only warms it up
        await party.serve(party.guests[number % len(machines)], [0.1] * len(STEPS))
    _print("orders on a fast disk", summary(one for one in party.requests if one.name == ORDER))
    party.requests.clear()
    evening = Evening(network, party, machines)
    await evening.play(duration_s)
    for label, value in latency_rows(party.requests, evening.stalls, evening.chores).items():
        _print(label, value)
    for chore in evening.chores:
        _print(chore.name, f"{chore.ms / 1e3:.1f} s")
    usual_mib, peak_mib = statistics.median(evening.memory_mib), max(evening.memory_mib)
    _print("memory", f"median {usual_mib:.0f}, peak {peak_mib:.0f} MiB")
    network.tally.failures["too much memory"] = peak_mib >= MEMORY_MIB_MAX
    _print("written in an evening", f"{await wear.evening_mb(machines, party):.0f} MB")


async def _measure(machines: Sequence[SmallMachine], options: argparse.Namespace) -> Counter[str]:
    """Prints the figures and returns the failures."""
    urls = [machine.url for machine in machines]
    (venue,) = open_venues(urls[0], [0], menu_file(urls[0], copies=MENU_COPIES))
    backup_mb = await wear.backup_mb(machines)
    _print("written by a nightly backup", f"{backup_mb:.0f} MB")
    for machine in machines:
        cpu_limit.limit(options.cgroup / machine.shell.name, machine.pids(), options.cores)
    term = machines[0].status()["term"]
    async with contextlib.aclosing(Network()) as network:
        if options.seconds:
            party = Party(network, urls, venue)
            await party.open()
            gc.freeze()  # A GC pause in this client would count as the cluster's latency.
            await _measure_party(network, party, machines, options.seconds)
    failures = network.tally.failures
    if options.idle_seconds:
        idle_mb = backup_mb + await wear.idle_day_mb(machines, options.idle_seconds)
        _print("written in an idle day, with that backup", f"{idle_mb:.0f} MB")
        failures["too many idle writes"] = idle_mb > IDLE_DAY_MB_MAX
    failures["elections"] = max(machine.status()["term"] for machine in machines) - term
    return +failures


def _run_in_sandbox(options: argparse.Namespace) -> int:
    scratch, has_failed = mount_scratch(), False
    for count in options.nodes:
        print(f"\n| machines | {count} |\n|---|---|", flush=True)
        folder = Path(tempfile.mkdtemp(dir=scratch))
        with running_home_network(folder) as network:
            failures = uvloop.run(_measure(install(network, folder, count), options))
        _print("failures", ", ".join(f"{n:d} × {what}" for what, n in failures.items()) or 0)
        has_failed |= bool(failures)
    return int(has_failed)


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m bench.party", description=__doc__)
    parser.add_argument("--nodes", type=int, nargs="+", choices=(1, 3), default=[1, 3])
    parser.add_argument("--cores", type=float, default=0.25, help="per node and its PostgreSQL")
    parser.add_argument("--seconds", type=int, default=300, help="of the party; 0 skips it")
    parser.add_argument("--idle-seconds", type=int, default=900, help="of idling; 0 skips it")
    parser.add_argument("--cgroup", type=Path, help=argparse.SUPPRESS)
    options = parser.parse_args()
    if options.cores < cpu_limit.CORES_MIN or min(options.seconds, options.idle_seconds) < 0:
        parser.error(f"--cores must be {cpu_limit.CORES_MIN} or more, and times 0 or more")
    if options.cgroup:
        return _run_in_sandbox(options)
    try:
        check_machine()
    except ClusterError as problem:
        parser.error(str(problem))
    with cpu_limit.parent_group() as group:
        again = [sys.executable, "-m", "bench.party", *sys.argv[1:], f"--cgroup={group}"]
        return subprocess.run([*UNSHARE, *again], env=child_environment(), check=False).returncode


if __name__ == "__main__":
    sys.exit(main())
