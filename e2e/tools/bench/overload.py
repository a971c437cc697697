"""Overloads a cluster, and measures the confirmed orders and how fast the rest are refused.

Exit codes: 0 measured, 1 an election happened or the stored and confirmed orders differ, 2 wrong
usage.
"""

import argparse
import asyncio
import statistics
import sys
import time
from typing import Final

import httpx

from bench import cluster_setup
from bench.load import LoadFailed, Target, allow_many_connections
from bench.overload_clients import (
    CONFIRMED,
    OTHER,
    REFUSED,
    RETRY_AFTER_S,
    TOO_SOON,
    order_as_crowd,
)
from bench.overload_cluster import OverloadCluster, filled_cluster
from bitebyte.service.orders.admission import WAITING_MAX
from bitebyte_e2e.api.bar import PASSWORD

PEAK_CONNECTIONS: Final = 256
FACTOR: Final = 10
CROWD: Final = FACTOR * PEAK_CONNECTIONS
PATIENT: Final = 64
"""The number of clients in every crowd that obey `Retry-After`."""


def crowd(
    filled: OverloadCluster, target: Target, *, pause_s: float, duration_s: int
) -> dict[str, float]:
    """Measures a crowd of clients that pause for `pause_s` after a refusal."""
    before = _stored(filled)
    pauses_s = [RETRY_AFTER_S] * PATIENT + [pause_s] * (CROWD - PATIENT)
    told, ended_s = order_as_crowd(target, pauses_s, duration_s), time.monotonic()
    cluster_setup.settled_leader_url(filled.cluster)
    settled_ms = (time.monotonic() - ended_s) * 1000
    confirmed, stored = told.counts[CONFIRMED], _stored(filled) - before
    # Any other response may mean that the outcome is unknown, so that order may be stored.
    if not confirmed <= stored <= confirmed + told.counts[OTHER]:
        raise LoadFailed(f"{confirmed} orders were confirmed, and {stored} stored")
    figures = {"asked/s": sum(map(len, told.times_ms.values())) / duration_s}
    for outcome in (CONFIRMED, REFUSED, TOO_SOON):
        times_ms = sorted(told.times_ms[outcome]) or [float("nan")]
        figures[f"{outcome}/s"] = len(told.times_ms[outcome]) / duration_s
        figures[f"{outcome}: p50 ms"] = statistics.median(times_ms)
        figures[f"{outcome}: p99 ms"] = times_ms[len(times_ms) * 99 // 100]
        figures[f"{outcome}: slowest ms"] = times_ms[-1]
    return figures | {"other answers": told.counts[OTHER], "all caught up, ms": settled_ms}


def peak(target: Target, duration_s: int) -> float:
    """Measures orders per second without overload, using the same client."""
    told = order_as_crowd(target, [RETRY_AFTER_S] * PEAK_CONNECTIONS, duration_s)
    if told.counts.keys() != {CONFIRMED}:
        raise LoadFailed(f"orders were refused without a crowd: {dict(told.counts)}")
    return len(told.times_ms[CONFIRMED]) / duration_s


def _stored(filled: OverloadCluster) -> int:
    return cluster_setup.orders_count(filled.cluster, at_least=filled.cluster.wait_settled())


async def sign_in(url: str, count: int) -> float:
    """Returns the seconds that `count` simultaneous sign-ins of the 64 customers take."""

    async def one(number: int) -> None:
        given = {"email": f"guest-{number % 8}@bench-{number // 8 % 8}.example"}
        async with httpx.AsyncClient(verify=tls, trust_env=False, timeout=60) as client:
            while True:
                answer = await client.post(f"{url}/api/v1/session", json=given | password)
                if answer.is_success:
                    return
                if "Retry-After" not in answer.headers:
                    raise LoadFailed(f"signing in: {answer.text}")
                await asyncio.sleep(int(answer.headers["Retry-After"]) + number % 10)

    tls, password, began_s = httpx.create_ssl_context(), {"password": PASSWORD}, time.monotonic()
    async with asyncio.timeout(300):
        await asyncio.gather(*map(one, range(count)))
    return time.monotonic() - began_s


def print_table(title: str, columns: dict[str, dict[str, float]]) -> None:
    """Prints a Markdown table. All columns must have the same rows."""
    print(f"\n| {title} | {' | '.join(columns)} |\n|---|{'---:|' * len(columns)}")
    for row in next(iter(columns.values())):
        print(f"| {row} | {' | '.join(f'{column[row]:,.0f}' for column in columns.values())} |")


def measure(filled: OverloadCluster, options: argparse.Namespace) -> None:
    """Prints the figures. Each crowd is compared with the peak just before and just after it."""
    target = Target(cluster_setup.thaw(filled.cluster), filled.load_file)
    leader = filled.cluster.wait_leader()
    filled.load(leader.name, PEAK_CONNECTIONS, 1)
    before = peak(target, options.peak_seconds)
    flood_pause_s = (CROWD - WAITING_MAX) / (FACTOR * before)
    columns = dict[str, dict[str, float]]()
    for name, pause_s in {"heed Retry-After": RETRY_AFTER_S, "do not": flood_pause_s}.items():
        figures = crowd(filled, target, pause_s=pause_s, duration_s=options.seconds)
        after = peak(target, options.peak_seconds)
        columns[name] = figures | {
            "peak before": before,
            "peak after": after,
            "% of peak": 100 * figures["confirmed/s"] / statistics.mean((before, after)),
        }
        before = after
        columns[name]["elections so far"] = filled.cluster.wait_leader().term - leader.term
    print_table(f"{CROWD} clients who", columns)
    print(
        "\nMiB:", {name: one.pss_mib for name, one in cluster_setup.memory(filled.cluster).items()}
    )
    took_s = asyncio.run(sign_in(target.url, options.sign_ins))
    print(f"{options.sign_ins} signed in within {took_s:.0f} s.")
    if filled.cluster.wait_leader().term != leader.term:
        logs = "".join(node.log_path.read_text() for node in filled.cluster.nodes.values())
        roles = sorted(line for line in logs.splitlines() if "raft.role" in line)
        raise LoadFailed("\n".join(("there was an election", *roles)))
    print("No election.")


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m bench.overload", description=__doc__)
    parser.add_argument("--seconds", type=int, default=15, help="of each of the two crowds")
    parser.add_argument("--peak-seconds", type=int, default=5)
    parser.add_argument("--sign-ins", type=int, default=1000, help="at once, after the crowds")
    options = parser.parse_args()
    allow_many_connections()
    try:
        with filled_cluster() as filled:
            measure(filled, options)
    except LoadFailed as problem:
        print(f"bench: {problem}", file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
