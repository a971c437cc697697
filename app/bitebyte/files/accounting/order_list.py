"""Exports the order history as CSV, with one row per order. Amounts use a decimal point."""

import csv
import io
from collections.abc import Iterable
from typing import Final

import msgspec

from bitebyte.domain.kernel.currencies import format_signed
from bitebyte.domain.orders.order import Order
from bitebyte.files.accounting.receipt_text import local_time
from bitebyte.files.tables.formula_escaping import escape_cell

HEADER: Final = (
    "business_day,number,time,status,guest,table,tab,drinks,total,currency,id\r\n"
).encode("utf-8-sig")
"""Without the byte order mark, Excel would not read the names as UTF-8."""


class ListedOrder(msgspec.Struct, frozen=True):
    order: Order
    timezone: str
    guest: str
    tab: str


def order_rows(orders: Iterable[ListedOrder]) -> bytes:
    """Returns rows to append to `HEADER`."""
    text = io.StringIO()
    csv.writer(text).writerows(map(_cells, orders))
    return text.getvalue().encode()


def _cells(listed: ListedOrder) -> tuple[object, ...]:
    order = listed.order
    drinks = ", ".join(f"{line.quantity} × {line.full_name}" for line in order.lines)
    return (
        order.business_day,
        order.number,
        local_time(order.placed_at_ms, listed.timezone).isoformat(),
        order.status,
        *map(escape_cell, (listed.guest, order.table_name, listed.tab, drinks)),
        format_signed(order.total_minor, order.currency),
        order.currency,
        order.id,
    )
