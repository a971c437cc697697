"""An order's payment state, derived from its charges on every tab that it has been on."""

from collections import Counter
from collections.abc import Sequence
from typing import Literal

import msgspec

from bitebyte.domain.billing.tab import Tab, TabLineKind
from bitebyte.domain.orders.order import Order
from bitebyte.domain.orders.status import LOST, OrderStatus


class OrderPayment(msgspec.Struct, frozen=True):
    """`credited` is money paid for the order that now counts towards the rest of its tab."""

    state: Literal["due", "paid", "refund_due", "credited", "nothing_due"]
    amount_minor: int = 0


def order_payment(order: Order, tabs: Sequence[Tab]) -> OrderPayment:
    """Returns what the guest most needs to know. Without tabs, no payment is ever recorded."""
    if not tabs:
        is_due = order.total_minor and OrderStatus(order.status).phase not in LOST
        return OrderPayment("due", order.total_minor) if is_due else OrderPayment("nothing_due")
    due = credit = refund = paid = 0
    is_written_off = False
    for tab in tabs:
        own = {n: line for n, line in enumerate(tab.lines, 1) if line.order_id == order.id}
        balance, covered = _balance_and_cover(tab, order.id)
        if balance > covered:
            # A custom amount pays for no particular order, and only caps what is due for it.
            spread = sum(own[n].paid.total_minor for n in tab.unpaid() if n in own)
            due += min(balance - covered + spread, tab.balance_minor)
        credit += max(0, -balance)
        refund += max(0, min(-balance, -tab.balance_minor))
        paid += covered + sum(line.paid.total_minor for line in own.values())
        is_written_off |= any(
            line.kind == TabLineKind.WRITE_OFF and line.corrects in own for line in tab.lines
        )
    if refund:
        return OrderPayment("refund_due", refund)
    if due:
        return OrderPayment("due", due)
    if credit:
        return OrderPayment("credited", credit)
    is_paid = paid and not is_written_off
    return OrderPayment("paid", paid) if is_paid else OrderPayment("nothing_due")


def _balance_and_cover(tab: Tab, order_id: str) -> tuple[int, int]:
    """Returns the order's balance on the tab, and how much of it the tab's credit pays. Credit goes
    to the oldest orders first, so that together they never ask for more than the tab."""
    balances = Counter[str]()
    for number, due in tab.dues().items():
        balances[tab.line(number).order_id] += due.total_minor
    credit = (-balances).total()
    for other_id, balance in (+balances).items():
        if other_id == order_id:
            return balance, min(balance, credit)
        credit = max(credit - balance, 0)
    return balances[order_id], 0
