"""Tells staff where to take an order that was not placed at a table."""

from collections.abc import Iterable

from bitebyte.domain.accounts.account import Account
from bitebyte.domain.billing.tab import OrderTabs, Tab
from bitebyte.domain.billing.tab_summary import TabSummary
from bitebyte.domain.orders.order import Order
from bitebyte.service.kernel.backend import Backend


async def tab_labels(backend: Backend, orders: Iterable[Order]) -> dict[str, str]:
    """Returns, by order id, the table and name of the tab that the order was placed on. Later tabs
    only say who pays. An unnamed tab goes by its first guest, unless they placed the order."""
    placed_by = {order.id: order.customer_id for order in orders if not order.table_name}
    links = (await backend.rows([OrderTabs.at(order_id) for order_id in placed_by])).values()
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
            guest_id = first_guests.get(tab_id, "")
            guest = "" if guest_id == placed_by[order_id] else names.get(guest_id, "")
            labels[order_id] = " · ".join(filter(None, (tab.table_name, tab.name or guest)))
    return labels
