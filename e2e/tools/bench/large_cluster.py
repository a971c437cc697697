"""A cluster with years of data: many bars, products, accounts and past orders.

One bar is created and served through the API. The rest are copies of its rows, written identically
into every node's database, because the API would take hours.

Past orders date from the last hours and have stored responses, so a starting node loads their
idempotency keys. They have no stock movements. Copied bars have no audit log or name claims.
"""

import asyncio
import json
import time
from dataclasses import dataclass
from typing import Final

import asyncpg

from bench.menu import BAR_INGREDIENTS, BAR_PRODUCTS, order_mix
from bitebyte_e2e.api.bar import Bar, open_bar, register_customers
from bitebyte_e2e.api.client import Client
from bitebyte_e2e.nodes.cluster import Cluster
from bitebyte_e2e.orders.database import dsn_of

STEPS: Final = ("accepted", "preparing", "ready", "completed")
"""The statuses that staff move an order through."""

_SERVED: Final = 13
"""The number of real orders that all past orders are copied from."""
_MIX: Final = order_mix(1)

# A copy's id is the original's id with the first 8 digits replaced by the copy's number.
_FUNCTIONS: Final = r"""
CREATE FUNCTION pg_temp.digits(n bigint) RETURNS text RETURN lpad(to_hex(n), 8, '0');
CREATE FUNCTION pg_temp.copied(id uuid, n bigint) RETURNS uuid
RETURN (pg_temp.digits(n) || substr(id::text, 9))::uuid;
CREATE FUNCTION pg_temp.marked(said json) RETURNS text
RETURN regexp_replace(said::text, '[0-9a-f]{8}(?=-[0-9a-f]{4}-)', '<copy>', 'g');
CREATE FUNCTION pg_temp.filled(marked text, n bigint) RETURNS json
RETURN replace(marked, '<copy>', pg_temp.digits(n))::json;
CREATE FUNCTION pg_temp.token_hash(role text, n bigint) RETURNS text
RETURN encode(sha256(lpad(role || n, 43, '_')::bytea), 'hex');
"""
_COLUMNS: Final = """
SELECT column_name, data_type FROM information_schema.columns
WHERE table_schema = 'public' AND table_name = $1 ORDER BY ordinal_position
"""


@dataclass(frozen=True)
class Size:
    """The size of the data set. Customer `n` orders at bar `n % bars`."""

    bars: int
    products_per_bar: int
    accounts: int
    orders: int


@dataclass(frozen=True)
class LargeCluster:
    """Builds request paths and bodies for the copied bars, which are numbered from 0."""

    size: Size
    original: Bar

    def bar_path(self, bar: int) -> str:
        """Returns the API path of a copied bar."""
        return f"/api/v1/bars/{_copied(self.original.id, bar)}"

    def order_body(self, bar: int, number: int) -> str:
        """Returns the JSON body of order `number`. Successive orders cover the whole menu."""
        variant = number % _variants(self.size)
        lines = [
            {
                "product_id": _copied(self.original.products[name], variant << 16 | bar),
                "quantity": n,
            }
            for name, n in _MIX[number % len(_MIX)]
        ]
        return json.dumps({"lines": lines})


def token_of(role: str, number: int) -> str:
    """Returns the session token of `customer` `number`, or of the `merchant` of bar `number`."""
    return f"{role}{number}".rjust(43, "_")


def grow(cluster: Cluster, size: Size) -> LargeCluster:
    """Fills a new cluster, rounding menus up to whole dozens. Nodes learn of the copied staff
    and idempotency keys only on `restart`."""
    assert size.bars <= 1 << 16, "a product's id has four digits for its bar"
    original = _serve_original(cluster)
    index = cluster.wait_settled()
    for url in cluster.urls.values():
        with Client(url) as client:  # A list request waits until the database has that index.
            client.expect(200, "GET", "/bars", headers={"BiteByte-Min-Index": str(index)})

    async def fill_all() -> None:
        await asyncio.gather(*(_fill(dsn_of(spec.data_dir), size) for spec in cluster.specs))

    asyncio.run(fill_all())
    return LargeCluster(size, original)


def restart(cluster: Cluster) -> float:
    """Restarts the nodes one by one, and returns the slowest start in seconds."""
    slowest_s = 0.0
    for name, node in cluster.nodes.items():
        node.stop()
        begin_s = time.monotonic()
        cluster.start(name)
        cluster.wait_ready(name, timeout_s=120)
        slowest_s = max(slowest_s, time.monotonic() - begin_s)
    return slowest_s


def _copied(original_id: str, number: int) -> str:
    return f"{number:08x}{original_id[8:]}"


def _variants(size: Size) -> int:
    return -(-size.products_per_bar // len(BAR_PRODUCTS))


def _serve_original(cluster: Cluster) -> Bar:
    with Client(cluster.urls[cluster.wait_leader().name]) as client:
        (customer,) = register_customers(client, slug="original", count=1)
        bar = open_bar(client, slug="original", ingredients=BAR_INGREDIENTS)
        owner = client.token
        for number, lines in enumerate(_MIX[:_SERVED]):
            body = {"lines": [{"product_id": bar.products[one], "quantity": n} for one, n in lines]}
            key = {"Idempotency-Key": f"original-{number}"}
            client.token = customer
            order = client.expect(201, "POST", f"/bars/{bar.id}/orders", json=body, headers=key)
            client.token = owner
            for step in STEPS:
                path = f"/orders/{order['id']}/transitions"
                client.expect(200, "POST", path, json={"to": step}, headers={"If-Match": "*"})
    return bar


async def _fill(dsn: str, size: Size) -> None:
    connection = await asyncpg.connect(dsn, timeout=5, command_timeout=900)
    try:
        await connection.execute(_FUNCTIONS)
        await _copy_people(connection, "merchant", size.bars)
        await _copy_people(connection, "customer", size.accounts)
        await _copy_bars(connection, size)
        await _copy_orders(connection, size)
        await connection.execute("VACUUM ANALYZE")
        await connection.execute("CHECKPOINT")
    finally:
        await connection.close()


async def _copy_people(connection: asyncpg.Connection, role: str, count: int) -> None:
    original = await connection.fetchval("SELECT id::text FROM accounts WHERE role = $1", role)
    hashed = f"pg_temp.token_hash('{role}', n)"
    for table, column, own in (
        ("accounts", "id", {"email": "n || email"}),
        ("sessions", "account_id", {"token_hash": hashed}),
        ("account_sessions", "account_id", {"token_hashes": f"json_build_array({hashed})"}),
        (
            *("name_claims", "holder_id"),
            {"name": "n || name", "holder_id": "pg_temp.copied(holder_id::uuid, n)"},
        ),
    ):
        await _copy(connection, table, count, own, where=f"{column} = '{original}'")


async def _copy_bars(connection: asyncpg.Connection, size: Size) -> None:
    await _copy(connection, "bars", size.bars, {"slug": "'copy-' || n"})
    for table in ("bar_members", "staff", "ingredients"):
        await _copy(connection, table, size.bars, {})
    variants = _variants(size)
    own = {
        "id": f"pg_temp.copied(id, n % {variants} * 65536 + n / {variants})",
        "name": f"name || ' ' || n % {variants}",
    }
    await _copy(connection, "products", size.bars * variants, own, of=f"n / {variants}")


async def _copy_orders(connection: asyncpg.Connection, size: Size) -> None:
    customer = f"n * {size.accounts} / {max(1, size.orders)}"
    one_each = f"k = n % {_SERVED}"
    own = {
        "id": "pg_temp.copied(id, n)",
        "number": "1 + n",
        "customer_id": f"pg_temp.copied(customer_id, {customer})",
        "placed_at_ms": f"placed_at_ms - {size.orders} + n",
    }
    await _copy(connection, "orders", size.orders, own, of=f"{customer} % {size.bars}", on=one_each)
    await _copy(
        *(connection, "idempotency_records", size.orders, {"idempotency_key": "md5(n::text)"}),
        where="idempotency_key LIKE 'original-%'",
        of=customer,
        on=one_each,
    )


async def _copy(
    connection: asyncpg.Connection,
    table: str,
    count: int,
    own: dict[str, str],
    *,
    where: str = "true",
    of: str = "n",
    on: str = "true",
) -> None:
    """Copies the rows that match `where`, once for each `n` below `count`. `on` can select a
    single row by its position `k`. Ids get copy number `of`, and `own` gives SQL for particular
    columns."""
    read, written = list[str](), list[str]()
    for name, kind in await connection.fetch(_COLUMNS, table):
        read.append(f'pg_temp.marked("{name}") AS "{name}"' if kind == "json" else f'"{name}"')
        by_kind = {
            "json": f'pg_temp.filled("{name}", {of})',
            "uuid": f'pg_temp.copied("{name}", {of})',
        }
        written.append(own.get(name) or by_kind.get(kind, f'"{name}"'))
    await connection.execute(
        f"WITH original AS MATERIALIZED"
        f" (SELECT row_number() OVER (ORDER BY {table}::text) - 1 AS k,"
        f" {', '.join(read)} FROM {table} WHERE {where})"
        f" INSERT INTO {table} SELECT {', '.join(written)}"
        f" FROM generate_series(0, {count}::bigint - 1) AS n JOIN original ON {on}"
    )
