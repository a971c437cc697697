"""Keeps constant-size totals of the confirmed orders, and compares them with a database."""

from collections import Counter
from dataclasses import dataclass, field
from typing import Final

import asyncpg

from bitebyte_e2e.api.bar import Bar
from bitebyte_e2e.api.client import Json

_ID_DIGITS: Final = 12
"""The number of random hex digits to sum from each id. The sum reveals a lost order even if a
duplicate keeps the count right."""

_SUMS: Final = f"""
SELECT count(*) AS "orders",
       count(*) FILTER (WHERE status = 'completed') AS "served orders",
       sum(('x' || right(id::text, {_ID_DIGITS}))::bit({4 * _ID_DIGITS})::bigint) AS "sum of ids",
       sum(total_minor) AS "sum of prices",
       (SELECT count(*) FROM receipts) AS "receipts",
       (SELECT count(*) FROM tabs WHERE status = 'open') AS "open tabs",
       (SELECT sum(reserved) FROM ingredients) AS "reserved stock",
       (SELECT sum(on_hand) FROM ingredients) AS "stock on hand",
       (SELECT sum(delta_base) FROM stock_movements) AS "sum of the ledger"
FROM orders
"""


@dataclass
class OrderTotals:
    """The expected totals of a bar in which every order is served and every tab is settled."""

    bar: Bar
    orders: int = 0
    ids_sum: int = 0
    total_minor: int = 0
    receipts: int = 0
    missing_base: Counter[str] = field(default_factory=Counter[str])
    """The stock that has been used and not yet restocked, by ingredient id."""

    def note_served(self, order: Json) -> None:
        self.orders += 1
        self.ids_sum += int(order["id"][-_ID_DIGITS:], 16)
        self.total_minor += order["total_minor"]
        for line in order["lines"]:
            for ingredient_id, base in self.bar.demand_base[line["product_id"]].items():
                self.missing_base[ingredient_id] += line["quantity"] * base

    async def differences(self, dsn: str) -> list[str]:
        """Returns the mismatches with a database. Call it after the last guest and a flush."""
        on_hand_base = sum(self.bar.initial_base.values()) - self.missing_base.total()
        told = {
            "orders": self.orders,
            "served orders": self.orders,
            "sum of ids": self.ids_sum,
            "sum of prices": self.total_minor,
            "receipts": self.receipts,
            "open tabs": 0,
            "reserved stock": 0,
            "stock on hand": on_hand_base,
            "sum of the ledger": on_hand_base,
        }
        connection = await asyncpg.connect(dsn)
        try:
            (found,) = await connection.fetch(_SUMS)
        finally:
            await connection.close()
        return [
            f"{what}: {found[what]} in the database, {value} by the answers"
            for what, value in told.items()
            if found[what] != value
        ]
