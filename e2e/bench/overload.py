"""More orders than a cluster can take: what is still confirmed, and how soon the rest is refused.

Exit codes: 0 measured, 1 an election, or other orders stored than confirmed, 2 wrong usage.
"""

import argparse
import asyncio
import json
import secrets
import statistics
import sys
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from http.client import HTTPConnection
from pathlib import Path
from typing import Final
from urllib.parse import urlsplit

import httpx

from bench import cpu, ours
from bench.load import LoadFailed, Target, allow_many_connections, run_wrk
from bench.waterfall import Version, print_table, running_version
from bitebyte.service.orders.admission import WAITING_MAX
from bitebyte_e2e.bar import PASSWORD
from bitebyte_e2e.waiting import pause

PEAK_CONNECTIONS: Final = 256
FACTOR: Final = 10
CROWD: Final = FACTOR * PEAK_CONNECTIONS
RETRY_AFTER_MS: Final = 1000
PROBES: Final = 16
"""Half of them heed `Retry-After`."""
TOO_SOON: Final = "overloaded, asked too soon"
PROBE_PAUSE_S: Final = 0.2
ARRIVING_S: Final = 2
"""While the crowd connects nothing is timed."""


def probe(target: Target, duration_s: int, *, heeds: bool) -> list[tuple[str, float]]:
    """Outcome and milliseconds of the orders of one more customer: wrk times all answers alike."""
    token, path, body = target.load_file.read_text().partition("\n")[0].split("\t")
    headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/json"}
    until_s, seen = time.monotonic() + duration_s, list[tuple[str, float]]()
    # The plainest client: its own time is measured, too.
    with closing(HTTPConnection(urlsplit(target.url).netloc, timeout=30)) as client:
        client.connect()
        pause(ARRIVING_S)
        welcome_s = 0.0
        while (began_s := time.monotonic()) < until_s:
            client.request("POST", path, body, headers | {"Idempotency-Key": secrets.token_hex(8)})
            outcome = json.load(client.getresponse()).get("code", "confirmed")
            ended_s, is_refused = time.monotonic(), outcome == "overloaded"
            is_too_soon = is_refused and began_s < welcome_s
            seen.append((TOO_SOON if is_too_soon else outcome, (ended_s - began_s) * 1000))
            if is_refused:
                welcome_s = ended_s + RETRY_AFTER_MS / 1000
            pause(RETRY_AFTER_MS / 1000 if is_refused and heeds else PROBE_PAUSE_S)
    return seen


def crowd(version: Version, target: Target, *, pause_ms: int, duration_s: int) -> dict[str, float]:
    """Figures of a crowd in which whoever is refused pauses so long on average."""
    before, leader = _stored(version), version.cluster.wait_leader().name
    used_before = cpu.used_us(version.cluster, leader)
    with ThreadPoolExecutor(PROBES) as pool:
        probes = [pool.submit(probe, target, duration_s, heeds=n % 2 == 0) for n in range(PROBES)]
        counted = _order(target, CROWD, pause_ms, duration_s)
        seen = [one for done in probes for one in done.result()]
    ended_s, used = time.monotonic(), cpu.used_us(version.cluster, leader) - used_before
    ours.settled_leader_url(version.cluster)
    settled_ms = (time.monotonic() - ended_s) * 1000
    outcomes = Counter(outcome for outcome, _ in seen)
    confirmed = counted["requests"] - counted["status_errors"] + outcomes["confirmed"]
    stored = _stored(version) - before
    # Each connection may have had an order under way when wrk stopped.
    if not confirmed <= stored <= confirmed + CROWD:
        raise LoadFailed(f"{confirmed} orders were confirmed, and {stored} stored")
    seconds = counted["duration_us"] / 1e6
    figures = {"asked/s": counted["requests"] / seconds, "confirmed/s": confirmed / seconds}
    figures["cluster's µs an order"] = used.total() / confirmed
    for outcome in ("overloaded", TOO_SOON, "confirmed"):
        times_ms = sorted(ms for one, ms in seen if one == outcome) or [float("nan")]
        figures[f"{outcome}: answers timed"] = outcomes.pop(outcome, 0)
        figures[f"{outcome}: p50 ms"] = statistics.median(times_ms)
        figures[f"{outcome}: p99 ms"] = times_ms[len(times_ms) * 99 // 100]
    return figures | {"other answers timed": outcomes.total(), "all caught up, ms": settled_ms}


def peak(version: Version, target: Target, duration_s: int) -> tuple[float, float]:
    """Orders a second, and the cluster's microseconds of CPU for each, without a crowd. By the
    crowd's own script, which reads each answer on the cores that the cluster needs."""
    leader = version.cluster.wait_leader().name
    before = cpu.used_us(version.cluster, leader)
    counted = _order(target, PEAK_CONNECTIONS, RETRY_AFTER_MS, duration_s)
    used, orders = cpu.used_us(version.cluster, leader) - before, counted["requests"]
    if counted["status_errors"]:
        raise LoadFailed(f"{counted['status_errors']} orders were refused without a crowd")
    return 1e6 * orders / counted["duration_us"], used.total() / orders


def _order(target: Target, connections: int, pause_ms: int, duration_s: int) -> dict[str, int]:
    script, words = Path(__file__).with_name("overload.lua"), (secrets.token_hex(4), str(pause_ms))
    return run_wrk(script, target, words, connections=connections, duration_s=duration_s)


def _stored(version: Version) -> int:
    return ours.orders_count(version.cluster, at_least=version.cluster.wait_settled())


async def sign_in(url: str, count: int) -> float:
    """Seconds until so many who begin at once are signed in, as the 64 customers of the load."""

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


def measure(version: Version, options: argparse.Namespace) -> None:
    """Prints the figures. Each crowd is compared with the peak just before and just after it."""
    target = Target(ours.thaw(version.cluster), version.load_file)
    leader = version.cluster.wait_leader()
    version.load(leader.name, PEAK_CONNECTIONS, 1)
    before = peak(version, target, options.peak_seconds)
    flood_pause_ms = round(1000 * (CROWD - WAITING_MAX) / (FACTOR * before[0]))
    columns = dict[str, dict[str, float]]()
    for name, pause_ms in {"heed Retry-After": RETRY_AFTER_MS, "do not": flood_pause_ms}.items():
        figures = crowd(version, target, pause_ms=pause_ms, duration_s=options.seconds)
        after = peak(version, target, options.peak_seconds)
        peak_per_s, peak_us = map(statistics.mean, zip(before, after, strict=True))
        columns[name] = figures | {
            "peak before": before[0],
            "peak after": after[0],
            "% of peak": 100 * figures["confirmed/s"] / peak_per_s,
            # A crowd costs wrk more CPU than the peak does, on the same cores.
            "% of peak, for the same CPU": 100 * peak_us / figures["cluster's µs an order"],
        }
        before = after
        columns[name]["elections so far"] = version.cluster.wait_leader().term - leader.term
    print_table(f"{CROWD} clients who", columns)
    print("\nMiB:", {name: one.pss_mib for name, one in ours.memory(version.cluster).items()})
    took_s = asyncio.run(sign_in(target.url, options.sign_ins))
    print(f"{options.sign_ins} signed in within {took_s:.0f} s.")
    if version.cluster.wait_leader().term != leader.term:
        logs = "".join(node.log_path.read_text() for node in version.cluster.nodes.values())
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
        with running_version(None) as version:
            measure(version, options)
    except LoadFailed as problem:
        print(f"bench: {problem}", file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
