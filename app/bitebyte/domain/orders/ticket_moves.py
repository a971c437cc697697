"""An open order's ticket follows its tab to another table, and its drinks to another tab.

A ticket names one table, so it stays while any of its drinks do. As with a change of bottle, the
order keeps its version, so that a bartender's next step does not conflict.
"""

from typing import Final

from msgspec.structs import replace

from bitebyte.domain.bars.guests import PARTIES_LEVEL
from bitebyte.domain.billing.tab import OrderTabs, Tab, TabLineKind
from bitebyte.domain.billing.tab_commands import MOVING_HANDLERS, ChangeTab, MoveTabLines, SplitTab
from bitebyte.domain.billing.tab_storage import find_tab
from bitebyte.domain.kernel.changeset import Changeset
from bitebyte.domain.kernel.handlers import HandlerSpec
from bitebyte.domain.kernel.results import Accepted, Applied
from bitebyte.domain.kernel.roster import has_level
from bitebyte.domain.kernel.view import View, require
from bitebyte.domain.orders.order import Order
from bitebyte.domain.orders.status import OPEN, OrderStatus

TICKET_MOVED: Final = "ticket.moved"


def _with_tickets(handling: HandlerSpec) -> HandlerSpec:
    def apply(view: View, command: ChangeTab | MoveTabLines | SplitTab) -> Applied[Tab]:
        applied = handling.apply(view, command)
        result = applied.result
        if (
            not isinstance(result, Accepted)
            or result.is_replay
            or not has_level(view, PARTIES_LEVEL)
        ):
            return applied
        changes = Changeset(view, command.id)
        changes.take_over(applied)
        before, after = find_tab(view, command.tab_id), require(changes, Tab, command.tab_id)
        assert before is not None, "the command was accepted"
        for order_id, to_id in _destinations(before, after).items():
            _move_ticket(changes, order_id, before.id, require(changes, Tab, to_id))
        return changes.close(result.answer)

    return replace(handling, apply=apply)


def _destinations(before: Tab, tab: Tab) -> dict[str, str]:
    """Returns the tab id for each order that has left the tab, or moved with it."""
    drinks = {
        n: line.order_id for n, line in enumerate(tab.lines, 1) if line.kind == TabLineKind.DRINK
    }
    if tab.table_id != before.table_id:
        return dict.fromkeys(drinks.values(), tab.id)
    if tab.merged_into != before.merged_into:
        return dict.fromkeys(drinks.values(), tab.merged_into)
    charges = tab.charges()
    staying = {order_id for number, order_id in drinks.items() if charges[number].total_minor}
    return {
        drinks[line.corrects]: line.other_tab_id
        for line in tab.lines[len(before.lines) :]
        if line.other_tab_id and line.corrects in drinks and drinks[line.corrects] not in staying
    }


def _move_ticket(changes: Changeset, order_id: str, from_id: str, to: Tab) -> None:
    order, link = require(changes, Order, order_id), require(changes, OrderTabs, order_id)
    if link.ticket_tab_id != from_id or OrderStatus(order.status).phase not in OPEN:
        return
    if to.id != from_id:
        changes.put(replace(link, moved_to_id=to.id))
    if to.table_name not in ("", order.table_name):
        changes.put(replace(order, table_name=to.table_name))
        payload = {"order_id": order.id}
        changes.emit(TICKET_MOVED, order.bar_id, payload, account_id=order.customer_id)


HANDLERS: Final = tuple(map(_with_tickets, MOVING_HANDLERS))
