"""Compares the CPU per order of a large cluster and an empty one. Both are loaded at the same
time, so that changes in the machine's speed affect them equally."""

import random
import uuid
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from typing import Final

from bench import cluster_setup, cpu
from bench.large_cluster import LargeCluster, token_of
from bench.load import Measured, Target, run_load
from bitebyte_e2e.nodes.cluster import Cluster

REGULARS: Final = 64
"""The number of customers in the empty cluster."""
TONIGHT: Final = 5_000
"""The number of customers in one evening. Each orders more than once."""
WARM_UP_ORDERS: Final = 15_000
"""This many orders fill a node's caches of orders and idempotency keys."""
WARM_UP_ORDERS_PER_PRODUCT: Final = 6
"""This is enough to order even the rarest product. After a start, a node loads each product on
first use, and the batch that needs it waits."""
CONNECTIONS: Final = (64, 1)
_ORDERS_PER_S_MAX: Final = 5_000
"""The number of requests prepared per second of load. wrk starts over if it runs out."""


@dataclass(frozen=True)
class Cost:
    measured: Measured
    order_us: dict[str, float]
    """CPU microseconds per order, keyed by `cpu.ROLES`."""

    @property
    def total_us(self) -> float:
        """CPU microseconds per order, summed over all nodes and databases."""
        return sum(self.order_us.values())


@dataclass(frozen=True)
class Compared:
    """One measurement of both clusters, with `accounts` customers ordering at the large one."""

    accounts: int
    orders_before: int
    """The number of orders that these accounts had placed since the nodes started."""
    empty: Cost
    grown: Cost


class Customers:
    """A random sample of a cluster's accounts, which order in rotation."""

    def __init__(self, cluster: Cluster, grown: LargeCluster, count: int) -> None:
        self._cluster = cluster
        self._grown = grown
        self._accounts = random.Random(count).sample(range(grown.size.accounts), count)
        self.orders = 0
        """The number of orders confirmed so far."""

    def prepare(self, duration_s: int) -> Target:
        """Writes the customers' next orders to a load file that targets the leader."""
        path, grown = self._cluster.folder / "orders.load", self._grown
        with path.open("w") as file:
            for number in range(self.orders, self.orders + duration_s * _ORDERS_PER_S_MAX):
                account = self._accounts[number % len(self._accounts)]
                bar, token = account % grown.size.bars, token_of("customer", account)
                file.write(f"{token}\t{grown.bar_path(bar)}/orders\t")
                file.write(f"{grown.order_body(bar, number)}\n")
        return Target(cluster_setup.steady_leader_url(self._cluster), path)

    def order(self, target: Target, connections: int, duration_s: int) -> Measured:
        """Sends the orders that `prepare` wrote. Raises LoadFailed."""
        run_id = uuid.uuid4().hex[:16]
        measured = run_load(target, connections=connections, duration_s=duration_s, run_id=run_id)
        self.orders += measured.orders
        return measured

    def warm_up(self, orders: int) -> None:
        """Places orders until at least `orders` are confirmed."""
        while self.orders < orders:
            self.order(self.prepare(2), max(CONNECTIONS), 2)
        self._cluster.wait_settled()

    def cost(self, target: Target, connections: int, duration_s: int) -> Cost:
        """Runs `order` and measures the CPU used until all nodes have applied the orders."""
        leader = self._cluster.wait_leader().name
        before = cpu.used_us(self._cluster, leader)
        measured = self.order(target, connections, duration_s)
        self._cluster.wait_settled()
        used = cpu.used_us(self._cluster, leader) - before
        return Cost(measured, {role: used[role] / measured.orders for role in cpu.ROLES})


def compare(
    empty: Customers, cluster: Cluster, grown: LargeCluster, duration_s: int
) -> list[Compared]:
    """Measures once with a cold product cache. Then, for each number of connections, measures
    few returning customers, many returning customers, and all accounts (mostly first orders)."""
    size = grown.size
    everybody = size.accounts

    def turn(count: int, connections: int) -> Compared:
        customers = crowds[count]
        return Compared(
            count, customers.orders, *_measure_together((empty, customers), connections, duration_s)
        )

    counts = sorted({min(one, everybody) for one in (REGULARS, TONIGHT, everybody)})
    crowds = {count: Customers(cluster, grown, count) for count in counts}
    regulars = crowds[counts[0]]
    for customers in (empty, regulars):
        customers.warm_up(min(everybody, WARM_UP_ORDERS))
    turns = [turn(counts[0], max(CONNECTIONS))]
    regulars.warm_up(WARM_UP_ORDERS_PER_PRODUCT * size.bars * size.products_per_bar)
    for count, customers in crowds.items():
        customers.warm_up(min(everybody, TONIGHT if count == TONIGHT else WARM_UP_ORDERS))
        turns += [turn(count, connections) for connections in CONNECTIONS]
    return turns


def _measure_together(
    crowds: tuple[Customers, ...], connections: int, duration_s: int
) -> list[Cost]:
    targets = {crowd: crowd.prepare(duration_s) for crowd in crowds}
    with ThreadPoolExecutor(len(crowds)) as pool:
        return list(pool.map(lambda one: one.cost(targets[one], connections, duration_s), crowds))


def table(turns: list[Compared]) -> str:
    lines = [
        "| accounts that order | their orders before | connections | µs an order, empty | grown |"
        f" times empty | {' | '.join(cpu.ROLES)} |",
        "|---:" * 9 + "|",
    ]
    for turn in turns:
        empty, grown = turn.empty, turn.grown
        more = (f"{grown.order_us[role] - empty.order_us[role]:+,.0f}" for role in cpu.ROLES)
        lines.append(
            f"| {turn.accounts:,} | {turn.orders_before:,} | {grown.measured.connections}"
            f" | {empty.total_us:,.0f} | {grown.total_us:,.0f}"
            f" | {grown.total_us / empty.total_us:.2f} | {' | '.join(more)} |"
        )
    return "\n".join(lines)
