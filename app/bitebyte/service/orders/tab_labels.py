"""Tells staff where to take an order that has no table, or whose tab has moved."""

from collections.abc import Iterable

from bitebyte.domain.accounts.account import Account
from bitebyte.domain.billing.tab import OrderTabs, Tab
from bitebyte.domain.billing.tab_summary import TabSummary
from bitebyte.domain.orders.order import Order
from bitebyte.service.kernel.backend import Backend


async def tab_labels(backend: Backend, orders: Iterable[Order]) -> dict[str, str]:
    """Returns, by order id, the table and name of the tab that the order was placed on. Later tabs
    only say who pays. An unnamed tab goes by its first guest, unless they placed the order.
    An order from a table gets a label only if its tab is at another table."""
    by_id = {order.id: order for order in orders}
    links = (await backend.rows([OrderTabs.at(order_id) for order_id in by_id])).values()
    tab_ids = {link.order_id: link.tab_ids[0] for link in links if isinstance(link, OrderTabs)}
    rows = await backend.rows(
        {kind.at(tab_id) for tab_id in tab_ids.values() for kind in (Tab, TabSummary)}
    )
    # A tab's row lacks the guests of its latest rounds, and an old tab has no summary.
    first_guests = {
        row.id: row.customer_ids[0]
        for row in rows.values()
        if isinstance(row, Tab | TabSummary) and row.customer_ids
    }
    accounts = await backend.rows(set(map(Account.at, first_guests.values())))
    names = {row.id: row.display_name for row in accounts.values() if isinstance(row, Account)}
    labels = dict[str, str]()
    for order_id, tab_id in tab_ids.items():
        if isinstance(tab := rows.get(Tab.at(tab_id)), Tab):
            order = by_id[order_id]
            if order.table_name and tab.table_name in ("", order.table_name):
                continue
            guest_id = first_guests.get(tab_id, "")
            guest = "" if guest_id == order.customer_id else names.get(guest_id, "")
            labels[order_id] = " · ".join(filter(None, (tab.table_name, tab.name or guest)))
    return labels
