"""A single node with one bar and years of past orders, which are written in SQL.

The past orders are copies of real ones. Every five share a guest, a table and a tab.
"""

import asyncio
import time
from collections.abc import Generator
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import date
from pathlib import Path
from typing import Final

import asyncpg

from bench.load import Shop
from bench.menu import BAR_INGREDIENTS, order_mix
from bitebyte.domain.accounts.account import Account
from bitebyte.domain.billing.tab import OrderTabs, Tab
from bitebyte.repository.migrations import MIGRATION_S_MAX, load_migrations
from bitebyte.repository.tables import ORDERS, TABLES, Table
from bitebyte_e2e.api.bar import open_bar, register_customers
from bitebyte_e2e.api.client import Client
from bitebyte_e2e.nodes.database_template import make_data_dir
from bitebyte_e2e.nodes.node_process import NodeProcess, NodeSpec
from bitebyte_e2e.orders.database import dsn_of
from bitebyte_e2e.ports import free_ports
from bitebyte_e2e.waiting import wait_until

SLUG: Final = "old-bar"
EMPTY_SLUG: Final = "empty-bar"
ORDERS_PER_DAY: Final = 250
"""Ten thousand orders then span more days than a search by name."""
_ORIGINALS: Final = 13
_INDEXES: Final = "orders_by_day, orders_by_number"


@dataclass(frozen=True)
class OldBar:
    node: NodeProcess
    owner: Client
    regular: Client
    """A guest who placed 200 of the last 10,000 past orders."""
    shop: Shop
    today: date

    def execute(self, sql: str) -> None:
        async def run() -> None:
            connection = await asyncpg.connect(dsn_of(self.node.spec.data_dir))
            try:
                await connection.execute(sql, timeout=MIGRATION_S_MAX)
            finally:
                await connection.close()

        asyncio.run(run())

    def set_index_upkeep(self, *, is_on: bool) -> None:
        """Decides whether new orders enter the history's indexes, which queries then never use
        again. Dropping and rebuilding them would block the node's writes for too long."""
        self.execute(
            f"UPDATE pg_index SET indisready = {is_on}, indisvalid = false"
            f" WHERE indexrelid = ANY ('{{{_INDEXES}}}'::regclass[])"
        )

    def build_indexes(self) -> float:
        """Runs the history's migration, and returns the seconds that it took."""
        (migration,) = (step for step in load_migrations() if step.name == "order_history")
        began_s = time.monotonic()
        self.execute(migration.sql)
        return time.monotonic() - began_s


@contextmanager
def old_bar(folder: Path, orders: int) -> Generator[OldBar]:
    with (
        _single_node(folder) as node,
        Client(node.spec.url) as owner,
        Client(node.spec.url) as regular,
    ):
        tokens = register_customers(regular, slug=SLUG, count=8)
        regular.token = tokens[0]
        bar = open_bar(owner, slug=SLUG, ingredients=BAR_INGREDIENTS)
        owner.create_bar(name="Empty", slug=EMPTY_SLUG, currency="EUR", timezone="UTC")
        path = f"/bars/{SLUG}"
        owner.expect(200, "PUT", f"{path}/tab-settings", json={"is_on": True})
        for number, lines in enumerate(order_mix(1)[:_ORIGINALS]):
            body = {
                "lines": [{"product_id": bar.products[name], "quantity": n} for name, n in lines]
            }
            key = {"Idempotency-Key": f"original-{number}"}
            regular.expect(201, "POST", f"{path}/orders", json=body, headers=key)
        owner.expect(200, "PUT", f"{path}/tab-settings", json={"is_on": False})
        today = owner.expect(200, "GET", f"{path}/orders")["items"][0]["business_day"]
        old = OldBar(
            node, owner, regular, Shop(bar.id, bar.products, tokens), date.fromisoformat(today)
        )
        old.execute(f"DROP INDEX {_INDEXES}")
        old.execute(_past(orders))
        print(f"Indexing {orders:,} orders took {old.build_indexes():.1f} s.\n", flush=True)
        old.execute("ANALYZE")
        yield old


@contextmanager
def _single_node(folder: Path) -> Generator[NodeProcess]:
    ports = http, peer, admin, metrics = free_ports(4)
    spec = NodeSpec("node-1", 1, http, peer, admin, metrics, folder / "data")
    make_data_dir(spec.data_dir, migrated=True)
    arguments = ["--name", spec.name, "--data-dir", str(spec.data_dir), "--member", spec.member]
    for listener, port in zip(("http", "peer", "admin", "metrics"), ports, strict=True):
        arguments += [f"--{listener}-listen", f"{spec.host}:{port}"]
    node = NodeProcess(spec, (*arguments, "--cluster-id", "1"), folder / "node.out")

    def is_upgraded() -> bool:
        assert node.is_running, node.log_tail()
        return "cluster.version" in node.log_tail()

    node.start("--bootstrap")
    try:
        wait_until(is_upgraded, what="the node leads at the newest command level")
        yield node
    finally:
        node.stop()


def _past(orders: int) -> str:
    """Returns SQL for the past orders. `age` counts back from 0, yesterday's last order."""
    parties = orders // 5
    days = f"(1 + age / {ORDERS_PER_DAY})"
    party_id = _id("age / 5")
    guest = {"id": _id("age"), "email": "age || email"}
    guest["display_name"] = "(ARRAY['Ada', 'Zoë'])[1 + (age % 20 = 0)::int] || ' ' || age"
    tab = {"id": _id("age"), "number": "age + 2", "status": "'settled'", "lines": "'[]'::json"}
    tab["customer_ids"] = f"json_build_array({_id('age')})"
    is_regular = "age < 10000 AND age % 50 = 0"
    order = {
        "id": _id("age"),
        "number": f"{ORDERS_PER_DAY} - age % {ORDERS_PER_DAY}",
        "business_day": f"(business_day::date - {days})::text",
        "placed_at_ms": f"placed_at_ms - ({days} * 1440 + age % {ORDERS_PER_DAY}) * 60000::bigint",
        "customer_id": f"CASE WHEN {is_regular} THEN customer_id ELSE {party_id} END",
        "status": "CASE WHEN age % 47 = 0 THEN 'cancelled' ELSE 'completed' END",
        "table_name": "'Table ' || 1 + age / 5 % 20",
    }
    link = {"order_id": _id("age"), "tab_ids": f"json_build_array({party_id})"}
    return ";".join(
        (
            _copies(TABLES[Account.KIND], parties, guest),
            _copies(TABLES[Tab.KIND], parties, tab),
            _copies(TABLES[OrderTabs.KIND], orders, link),
            _copies(ORDERS, orders, order, originals=_ORIGINALS),
        )
    )


def _id(age: str) -> str:
    """Returns SQL for an id that sorts by time, as real ones do."""
    return f"('00000000000070008000' || lpad(to_hex(2000000000 - {age}), 12, '0'))::uuid"


def _copies(table: Table, count: int, changed: dict[str, str], *, originals: int = 1) -> str:
    values = ", ".join(changed.get(column, column) for column in table.columns)
    return f"""
    WITH original AS MATERIALIZED (
        SELECT row_number() OVER () - 1 AS position, * FROM {table.name} LIMIT {originals}
    )
    INSERT INTO {table.name} ({", ".join(table.columns)}) SELECT {values}
    FROM generate_series({count - 1}, 0, -1) AS age JOIN original ON position = age % {originals}
    """
