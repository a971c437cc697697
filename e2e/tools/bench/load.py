"""Places orders with wrk at a fixed number of connections, and parses the results."""

import json
import resource
import shutil
import subprocess
from dataclasses import dataclass
from pathlib import Path

from bench.menu import OrderLines

_SCRIPT = Path(__file__).with_name("order.lua")
_TIMEOUT_S = 10
"""wrk counts a request as timed out after this long."""


REQUESTS = 4096
"""The number of distinct requests that wrk cycles through, each time with a new idempotency key."""


class LoadFailed(Exception):
    """The run is invalid, usually because a response was not a confirmed order."""


@dataclass(frozen=True)
class Target:
    """The URL that receives the orders, and the request file that wrk reads."""

    url: str
    load_file: Path


@dataclass(frozen=True)
class Shop:
    """A bar's ids in one benchmarked system, and its customers' session tokens."""

    bar_id: str
    products: dict[str, str]
    """Product id by name."""
    tokens: list[str]


@dataclass(frozen=True)
class Measured:
    """The results of one wrk run. Rates count confirmed orders."""

    connections: int
    duration_s: float
    orders: int
    orders_per_s: float
    p50_ms: float
    p90_ms: float
    p99_ms: float
    max_ms: float


def require_wrk() -> str:
    """Returns the path of wrk, or raises LoadFailed with installation advice."""
    found = shutil.which("wrk")
    if found is None:
        raise LoadFailed("wrk is not installed: `apt-get install wrk` (or your system's way)")
    return found


def allow_many_connections() -> None:
    """Raises the open file limit to its maximum for this process and its children."""
    _, files_max = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (files_max, files_max))


def write_load_file(path: Path, *, shops: list[Shop], mix: list[OrderLines]) -> None:
    """Writes one tab-separated request per line: token, path and body. The requests rotate
    through the shops and their customers."""
    lines: list[str] = []
    for number in range(REQUESTS):
        shop = shops[number % len(shops)]
        token = shop.tokens[number // len(shops) % len(shop.tokens)]
        body = {
            "lines": [
                {"product_id": shop.products[name], "quantity": quantity, "note": ""}
                for name, quantity in mix[number % len(mix)]
            ]
        }
        lines.append(f"{token}\t/api/v1/bars/{shop.bar_id}/orders\t{json.dumps(body)}")
    path.write_text("\n".join(lines) + "\n")


def _run_wrk(target: Target, run_id: str, *, connections: int, duration_s: int) -> dict[str, int]:
    """Runs wrk and returns the counters from `order.lua`. Raises LoadFailed if wrk fails."""
    command = [require_wrk(), "-t1", f"-c{connections}", f"-d{duration_s}s"]
    command += [f"--timeout={_TIMEOUT_S}s", "-s", str(_SCRIPT), target.url]
    command += ["--", str(target.load_file), run_id]
    done = subprocess.run(
        command, check=False, capture_output=True, text=True, timeout=duration_s + 60
    )
    results = [line for line in done.stdout.splitlines() if line.startswith("RESULT ")]
    if done.returncode != 0 or not results:
        raise LoadFailed(f"wrk: {done.stdout}\n{done.stderr}")
    return json.loads(results[0].removeprefix("RESULT "))


def run_load(target: Target, *, connections: int, duration_s: int, run_id: str) -> Measured:
    """Places orders for `duration_s`. `run_id` makes the run's idempotency keys unique.

    Raises LoadFailed if any request fails or gets an error response.
    """
    result = _run_wrk(target, run_id, connections=connections, duration_s=duration_s)
    bad = {name: count for name, count in result.items() if _is_error(name) and count}
    if bad or result["requests"] == 0:
        raise LoadFailed(f"{target.url} at {connections} connections: {bad or 'no answer at all'}")
    duration = result["duration_us"] / 1e6
    return Measured(
        connections=connections,
        duration_s=duration,
        orders=result["requests"],
        orders_per_s=result["requests"] / duration,
        p50_ms=result["p50_us"] / 1e3,
        p90_ms=result["p90_us"] / 1e3,
        p99_ms=result["p99_us"] / 1e3,
        max_ms=result["max_us"] / 1e3,
    )


def _is_error(name: str) -> bool:
    return name.endswith("_errors") or name == "timeouts"
