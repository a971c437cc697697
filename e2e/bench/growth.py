"""CPU per order of a grown cluster and of an empty one, which are loaded at the same time: a
machine that changes its speed does so for both."""

import random
import uuid
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from typing import Final

from bench import cpu, ours
from bench.grown import Grown, token_of
from bench.load import Measured, Target, run_load
from bitebyte_e2e.cluster import Cluster

REGULARS: Final = 64
"""The customers of the empty cluster."""
TONIGHT: Final = 5_000
"""Customers of one evening, who order more than once."""
WARM_UP_ORDERS: Final = 15_000
"""They fill the caches of a node, and name nine products of ten."""
CONNECTIONS: Final = (64, 1)
_ORDERS_PER_S_MAX: Final = 5_000
"""Requests that are made ready for a second of load; wrk would begin again after the last."""


@dataclass(frozen=True)
class Cost:
    """Of one cluster in one turn."""

    measured: Measured
    order_us: dict[str, float]
    """By `cpu.ROLES`."""

    @property
    def total_us(self) -> float:
        """Of all nodes and databases."""
        return sum(self.order_us.values())


@dataclass(frozen=True)
class Compared:
    """One turn, in which so many accounts of the grown cluster took turns to order."""

    accounts: int
    empty: Cost
    grown: Cost


class Customers:
    """Accounts from all over a cluster's tables. Each orders again when all others have."""

    def __init__(self, cluster: Cluster, grown: Grown, count: int) -> None:
        self._cluster = cluster
        self._grown = grown
        self._accounts = random.Random(count).sample(range(grown.size.accounts), count)
        self.orders = 0
        """Confirmed so far."""

    def prepare(self, duration_s: int) -> Target:
        """Their next orders, for the leader."""
        path, grown = self._cluster.folder / "orders.load", self._grown
        with path.open("w") as file:
            for number in range(self.orders, self.orders + duration_s * _ORDERS_PER_S_MAX):
                account = self._accounts[number % len(self._accounts)]
                bar, token = account % grown.size.bars, token_of("customer", account)
                file.write(f"{token}\t{grown.bar_path(bar)}/orders\t")
                file.write(f"{grown.order_body(bar, number)}\n")
        return Target(ours.steady_leader_url(self._cluster), path)

    def order(self, target: Target, connections: int, duration_s: int) -> Measured:
        """Sends what was prepared. Raises LoadFailed."""
        run_id = uuid.uuid4().hex
        measured = run_load(target, connections=connections, duration_s=duration_s, run_id=run_id)
        self.orders += measured.orders
        return measured

    def warm_up(self, orders: int) -> None:
        """Places so many, or some more."""
        while self.orders < orders:
            self.order(self.prepare(2), max(CONNECTIONS), 2)
        self._cluster.wait_settled()

    def cost(self, target: Target, connections: int, duration_s: int) -> Cost:
        """`order`, with the CPU that was used until all nodes have applied it."""
        leader = self._cluster.wait_leader().name
        before = cpu.used_us(self._cluster, leader)
        measured = self.order(target, connections, duration_s)
        self._cluster.wait_settled()
        used = cpu.used_us(self._cluster, leader) - before
        return Cost(measured, {role: used[role] / measured.orders for role in cpu.ROLES})


def compare(empty: Customers, cluster: Cluster, grown: Grown, duration_s: int) -> list[Compared]:
    """A turn for each number of connections: with customers who have ordered before, few and many,
    then with all accounts, of which nearly none has."""
    turns = list[Compared]()
    everybody = grown.size.accounts
    empty.warm_up(min(everybody, WARM_UP_ORDERS))
    for count in sorted({min(one, everybody) for one in (REGULARS, TONIGHT, everybody)}):
        customers = Customers(cluster, grown, count)
        customers.warm_up(min(everybody, TONIGHT if count == TONIGHT else WARM_UP_ORDERS))
        for connections in CONNECTIONS:
            turns.append(Compared(count, *_at_once((empty, customers), connections, duration_s)))
    return turns


def _at_once(crowds: tuple[Customers, ...], connections: int, duration_s: int) -> list[Cost]:
    targets = {crowd: crowd.prepare(duration_s) for crowd in crowds}
    with ThreadPoolExecutor(len(crowds)) as pool:
        return list(pool.map(lambda one: one.cost(targets[one], connections, duration_s), crowds))


def table(turns: list[Compared]) -> str:
    """The turns, for people."""
    lines = [
        "| accounts that order | connections | µs an order, empty | grown | times empty |"
        f" {' | '.join(cpu.ROLES)} |",
        "|---:" * 8 + "|",
    ]
    for turn in turns:
        empty, grown = turn.empty, turn.grown
        more = (f"{grown.order_us[role] - empty.order_us[role]:+,.0f}" for role in cpu.ROLES)
        lines.append(
            f"| {turn.accounts:,} | {grown.measured.connections} | {empty.total_us:,.0f}"
            f" | {grown.total_us:,.0f} | {grown.total_us / empty.total_us:.2f}"
            f" | {' | '.join(more)} |"
        )
    return "\n".join(lines)
