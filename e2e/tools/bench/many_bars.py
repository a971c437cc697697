"""How many bars one cluster carries: `python -m bench.many_bars`.

Three nodes hold many bars (`bench.grown`), of which more and more open (`bench.open_bars`). Told
for each number are CPU, memory, how long answers took and what failed. Exit codes: 0 measured,
1 bars could not be opened, 2 wrong usage.
"""

import argparse
import asyncio
import contextlib
import gc
import sys
import tempfile
import time
from pathlib import Path
from typing import Final

import aiohttp
import uvloop

from bench import cpu, ours
from bench.grown import Grown, Size, grow
from bench.load import LoadFailed, allow_many_connections
from bench.open_bars import PHONES, STREAMS, WAITING, OpenBars
from bitebyte_e2e.cluster import Cluster, running_cluster

PRODUCTS_PER_BAR: Final = 72
"""About as many as the demo has."""
PAST_ORDERS_PER_BAR: Final = 32
"""All that a bar's pace is reckoned from."""

HEAD: Final = (
    "| open bars | phones | streams | orders/s | requests/s"
    f" | cores: {' | '.join(cpu.ROLES)} | step p50, p99 ms | read p50, p99 ms | MiB | failed |\n"
    + "|---:" * 12
    + "|"
)


def _shares(times_ms: list[float]) -> str:
    times_ms = sorted(times_ms)
    return ", ".join(
        f"{times_ms[int(one * len(times_ms))]:,.0f}" for one in (0.5, 0.99) if times_ms
    )


async def _measure(cluster: Cluster, bars: OpenBars, count: int, duration_s: int) -> str:
    """A row of the table."""
    await bars.open(count)
    gc.freeze()  # A pause of this program would count as the cluster's.
    leader = cluster.wait_leader()
    before, began_s = cpu.used_us(cluster, leader.name), time.perf_counter()
    await asyncio.gather(bars.play(duration_s), asyncio.sleep(duration_s))
    used, took_s = cpu.used_us(cluster, leader.name) - before, time.perf_counter() - began_s
    tally = bars.tally
    tally.failures["elections"] = cluster.wait_leader().term - leader.term
    cells = (
        *(f"{count * each:,}" for each in (1, PHONES, STREAMS)),
        f"{len(tally.steps_ms) / WAITING / took_s:.1f}",
        f"{(len(tally.steps_ms) + len(tally.reads_ms)) / took_s:,.0f}",
        *(f"{used[role] / took_s / 1e6:.2f}" for role in cpu.ROLES),
        *(_shares(tally.steps_ms), _shares(tally.reads_ms)),
        f"{max(node.pss_mib for node in ours.memory(cluster).values()):.0f}",
        ", ".join(f"{n} × {what}" for what, n in (+tally.failures).most_common(3)) or "0",
    )
    return f"| {' | '.join(cells)} |"


async def _run(cluster: Cluster, grown: Grown, counts: list[int], duration_s: int) -> None:
    print(HEAD)
    async with contextlib.AsyncExitStack() as stack:
        bars = OpenBars(grown, list(cluster.urls.values()))
        stack.push_async_callback(bars.close)
        for count in sorted(counts):
            print(await _measure(cluster, bars, count, duration_s), flush=True)


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m bench.many_bars", description=__doc__)
    parser.add_argument("--bars", type=int, default=2_000, help="that the cluster holds")
    parser.add_argument("--open", type=int, nargs="+", default=[0, 100, 200, 400, 600])
    parser.add_argument("--seconds", type=int, default=20, help="for each number of open bars")
    options = parser.parse_args()
    bars = options.bars
    if max(options.open) > bars:
        parser.error("more bars are to open than there are")
    size = Size(bars, PRODUCTS_PER_BAR, bars * PHONES, bars * PAST_ORDERS_PER_BAR)
    with (
        tempfile.TemporaryDirectory(prefix="bitebyte-bench-") as folder,
        running_cluster(Path(folder) / "ours", seed=1) as cluster,
    ):
        allow_many_connections()
        try:
            uvloop.run(_run(cluster, grow(cluster, size), options.open, options.seconds))
        except (LoadFailed, aiohttp.ClientError, TimeoutError) as problem:
            print(f"bench: bars could not be opened: {problem!r}", file=sys.stderr)
            return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
