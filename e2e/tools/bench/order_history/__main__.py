"""Compares the history's first page at 10,000 and 1,000,000 orders, for every filter, and placement
with and without the history's indexes. Exits with 1 if a page takes more than twice as long.

The two sides of each comparison take turns, so that changes in the machine's speed affect both.
"""

import argparse
import sys
import tempfile
import time
import uuid
from collections import Counter
from datetime import date, timedelta
from pathlib import Path
from statistics import median
from typing import Final

from bench import cpu
from bench.load import Target, run_load, write_load_file
from bench.menu import order_mix
from bench.order_history.old_bar import EMPTY_SLUG, ORDERS_PER_DAY, SLUG, OldBar, old_bar

FEW_ORDERS: Final = 10_000
RATIO_MAX: Final = 2
PAGE_ITEMS: Final = 25
"""As on the staff's page."""
WARM_UPS: Final = 7
"""PostgreSQL may switch to a generic plan after five runs."""
ROUNDS: Final = 21
LOAD_S: Final = 5


def requests(today: date, orders: int) -> dict[str, tuple[str, str]]:
    """Returns, by filter, a path that finds orders and one that finds none."""

    def days(first_ago: int, last_ago: int) -> str:
        return f"from={today - timedelta(first_ago)}&to={today - timedelta(last_ago)}"

    oldest = orders // ORDERS_PER_DAY
    staff = {
        "none, or open orders": ("sort=newest", "open=left_over"),
        "a recent day": (days(7, 7), days(-7, -7)),
        "the oldest day": (days(oldest, oldest), days(oldest + 1, oldest + 1)),
        "a year": (days(365, 0), f"{days(365, 0)}&status=expired"),
        "status": ("status=cancelled", "status=expired"),
        "number": ("number=17", "number=9999"),
        "number and status": ("number=17&status=completed", "number=17&status=expired"),
        "number and year": (f"number=17&{days(365, 0)}", f"number=9999&{days(365, 0)}"),
        "guest": ("guest=zoe", "guest=nobody"),
        "table": ("table=4", "table=99"),
        "drink": ("drink=negroni", "drink=nothing"),
        "table and day": (f"table=4&{days(7, 7)}", f"table=99&{days(7, 7)}"),
    }
    own = {
        "own orders: bar": (f"bar={SLUG}", f"bar={EMPTY_SLUG}"),
        "own orders: day": (days(7, 7), days(-7, -7)),
        "own orders: drink": ("drink=negroni", "drink=nothing"),
    }
    return {
        name: (f"{path}?limit={PAGE_ITEMS}&{some}", f"{path}?limit={PAGE_ITEMS}&{none}")
        for path, filters in ((f"/bars/{SLUG}/orders", staff), ("/me/orders", own))
        for name, (some, none) in filters.items()
    }


def page_ms(bar: OldBar, path: str, *, has_matches: bool) -> float:
    client = bar.regular if path.startswith("/me/") else bar.owner
    began_s = time.perf_counter()
    page = client.expect(200, "GET", path)
    assert bool(page["items"]) == has_matches, path
    return (time.perf_counter() - began_s) * 1000


def compare_pages(small: OldBar, large: OldBar, orders: int) -> float:
    """Prints the median times, and returns the worst ratio."""
    print(f"| Filter | ms at {FEW_ORDERS:,} → {orders:,} | Ratio | Without a match | Ratio |")
    print("|---|---:|---:|---:|---:|")
    sides = ((small, requests(small.today, FEW_ORDERS)), (large, requests(large.today, orders)))
    worst = 0.0
    for name in sides[0][1]:
        cells = [name]
        for case, has_matches in enumerate((True, False)):
            rounds = [
                [page_ms(bar, paths[name][case], has_matches=has_matches) for bar, paths in sides]
                for _ in range(WARM_UPS + ROUNDS)
            ]
            few_ms, many_ms = (median(times) for times in zip(*rounds[WARM_UPS:], strict=True))
            cells += [f"{few_ms:.1f} → {many_ms:.1f}", f"{many_ms / few_ms:.2f}"]
            worst = max(worst, many_ms / few_ms)
        print(f"| {' | '.join(cells)} |", flush=True)
    return worst


def place_orders(bar: OldBar, target: Target) -> Counter[str]:
    """Returns the orders placed, and the CPU microseconds used until they are flushed."""
    before = cpu.of_node_us(bar.node.pid)
    load = run_load(target, connections=64, duration_s=LOAD_S, run_id=uuid.uuid4().hex[:16])
    bar.owner.expect(200, "GET", f"/bars/{SLUG}/orders?limit=1&consistency=linearizable")
    return cpu.of_node_us(bar.node.pid) - before + Counter(orders=load.orders)


def compare_placement(bar: OldBar, folder: Path) -> None:
    target = Target(bar.node.spec.url, folder / "orders.load")
    write_load_file(target.load_file, shops=[bar.shop], mix=order_mix(1))
    bar.execute("CHECKPOINT")
    place_orders(bar, target)
    indexed, plain = Counter[str](), Counter[str]()
    for is_on in (True, False, False, True) * 2:
        bar.set_index_upkeep(is_on=is_on)
        (indexed if is_on else plain).update(place_orders(bar, target))
    print(
        "\n| CPU per order placed | Without the indexes | With them | Ratio |\n|---|---:|---:|---:|"
    )
    for parts in (("database",), ("node",), ("database", "node")):
        old, new = (sum(used[part] for part in parts) / used["orders"] for used in (plain, indexed))
        print(f"| {' and '.join(parts)} | {old:.0f} µs | {new:.0f} µs | {new / old:.2f} |")


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m bench.order_history", description=__doc__)
    parser.add_argument("--orders", type=int, default=1_000_000, help="in the large database")
    orders: int = parser.parse_args().orders
    with tempfile.TemporaryDirectory() as folder, old_bar(Path(folder, "large"), orders) as large:
        with old_bar(Path(folder, "small"), FEW_ORDERS) as small:
            worst = compare_pages(small, large, orders)
        compare_placement(large, Path(folder))
    return int(worst > RATIO_MAX)


if __name__ == "__main__":
    sys.exit(main())
