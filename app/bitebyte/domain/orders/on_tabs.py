"""An order goes on a tab with the command that places it, and off with the one that ends it. At a
bar without tabs nothing here writes anything."""

from collections.abc import Sequence
from typing import Any, Final

from msgspec.structs import replace

from bitebyte.domain.kernel.changeset import Changeset, refuse
from bitebyte.domain.kernel.command import Command
from bitebyte.domain.kernel.entity import Key
from bitebyte.domain.kernel.handling import Hops
from bitebyte.domain.kernel.results import Applied
from bitebyte.domain.kernel.view import View, find, find_or, require
from bitebyte.domain.menu.product import Product
from bitebyte.domain.orders.order import Order, OrderLine
from bitebyte.domain.orders.status import LOST, OrderStatus, Phase
from bitebyte.domain.people.guests import Guest
from bitebyte.domain.people.membership import BarMember, is_member
from bitebyte.domain.seating import parties
from bitebyte.domain.seating.parties import PartyMember, Seating, is_abandoned, shared_holder_id
from bitebyte.domain.tabs.amounts import Amount
from bitebyte.domain.tabs.books import Books, Refusal, with_charges
from bitebyte.domain.tabs.charging import deposit_line, rounding_of
from bitebyte.domain.tabs.settings import TabSettings
from bitebyte.domain.tabs.tab import (
    TAB_CHARGES_MAX,
    OrderTabs,
    Tab,
    TabHolder,
    TabLine,
    TabLineKind,
)
from bitebyte.domain.tabs.till import Till

TABLE_IDLE_MS: Final = parties.TABLE_IDLE_MS
"""Where released programs import it from."""


def put_on_tab(changes: Changeset, command: Command[Any], order: Order) -> Applied[Any] | None:
    """Charges each serving and its deposits. Returns the refusal of an order that no tab holds."""
    settings = find(changes, TabSettings, order.bar_id)
    if settings is None or not settings.terms.is_on:
        return None
    books, terms = Books(changes, order.bar_id, command), settings.terms
    deposits = [_deposits_of(books, line) for line in order.lines]
    if not order.total_minor and not any(deposits):
        return None
    count = sum(line.quantity * (1 + len(deposits[n])) for n, line in enumerate(order.lines))
    if count > TAB_CHARGES_MAX:
        return refuse("tab_full", f"An order can have {TAB_CHARGES_MAX} drinks and deposits here.")
    try:
        books.check_turnover()
    except Refusal as refusal:
        return Applied(refusal.refused)
    tab = _tab_for(books, order, count)
    rounding, is_included = rounding_of(tab), terms.prices_include_tax
    kind, lines = TabLineKind.DRINK.value, list[TabLine]()
    for line, beside in zip(order.lines, deposits, strict=True):
        taxes = terms.taxes_of(line.product_id, require(changes, Product, line.product_id).section)
        for _ in range(line.quantity):
            amount = rounding.charge(line.unit_price_minor, taxes, is_included=is_included)
            drink = TabLine(
                kind, line.full_name, taxes, amount, books.at_ms, books.actor_id, is_included
            )
            lines += [drink, *beside]
    of_order = {
        "order_id": order.id,
        "order_number": order.number,
        "customer_id": order.customer_id,
    }
    books.put_tab(with_charges(tab, [replace(line, **of_order) for line in lines]))
    is_staff = is_member(changes, order.bar_id, order.customer_id)
    books.hold(order.customer_id, tab.id, is_as_staff=is_staff)
    changes.put(OrderTabs(order.id, (tab.id,)))
    return None


def _deposits_of(books: Books, line: OrderLine) -> list[TabLine]:
    section = require(books.changes, Product, line.product_id).section
    return [
        deposit_line(books, deposit)
        for deposit in books.settings.terms.deposits
        if line.product_id in deposit.product_ids or section in deposit.sections
    ]


def _tab_for(books: Books, order: Order, count: int) -> Tab:
    """The guest's own, else their party's, else a new one."""
    guest_id = order.customer_id
    table_id = require(books.changes, Guest, guest_id).table_id if order.table_name else ""
    is_shared = bool(table_id) and books.settings.terms.shares_by_table
    shared_id = shared_holder_id(books.changes, table_id, guest_id) if is_shared else ""
    name = ""
    for holder_id in (guest_id, shared_id) if shared_id else (guest_id,):
        tab = books.held_by(holder_id)
        if tab is not None and (holder_id == guest_id or _may_share(books, tab, guest_id)):
            if len(tab.charges()) + count <= TAB_CHARGES_MAX:
                return tab
            name = tab.name
    tab = books.new_tab(name, table_id, order.table_name)
    if shared_id:
        books.hold(shared_id, tab.id)
    return tab


def _may_share(books: Books, tab: Tab, guest_id: str) -> bool:
    """A tab that is open only for a refund is its payers', even if the guest sat down before they
    paid. Guests without a party are served as released members serve them."""
    if is_abandoned(tab, books.at_ms):
        return False
    is_others_refund = tab.payments and guest_id not in tab.customer_ids and tab.balance_minor <= 0
    return not is_others_refund or find(books.changes, PartyMember, guest_id) is None


def take_off_tabs(changes: Changeset, command: Command[Any], order: Order) -> None:
    """If nobody pays for the order any more, wherever its parts are by now. What was paid for
    drinks that were never made, the bar owes; for those that were left standing, it keeps."""
    phase = OrderStatus(order.status).phase
    if phase not in LOST or find(changes, TabSettings, order.bar_id) is None:
        return
    books = Books(changes, order.bar_id, command)
    for tab in map(books.tab, find_or(changes, OrderTabs(order.id)).tab_ids):
        standing = tab.charges() if phase is Phase.CALLED_OFF else tab.dues()
        amounts = {
            number: amount
            for number, amount in standing.items()
            if tab.line(number).order_id == order.id and amount.total_minor > 0
        }
        if amounts:
            books.put_tab(books.corrected(tab, TabLineKind.CALLED_OFF, amounts, order.status))


def put_back_on_tabs(
    changes: Changeset, command: Command[Any], order: Order
) -> Applied[Any] | None:
    """Reverses `take_off_tabs`, so splits and discounts hold as before, and a settled tab opens
    again. Returns the refusal of a till that counts no more."""
    if find(changes, TabSettings, order.bar_id) is None:
        return None
    books = Books(changes, order.bar_id, command)
    for tab in map(books.tab, find_or(changes, OrderTabs(order.id)).tab_ids):
        taken_off = dict[int, Amount]()
        for line in tab.lines:
            if line.kind == TabLineKind.CALLED_OFF and tab.line(line.corrects).order_id == order.id:
                before = taken_off.get(line.corrects)
                taken_off[line.corrects] = line.amount if before is None else before + line.amount
        amounts = {number: amount for number, amount in taken_off.items() if amount.total_minor}
        if amounts:
            try:
                books.check_turnover()
            except Refusal as refusal:
                return Applied(refusal.refused)
            books.put_tab(books.corrected(tab, TabLineKind.CALLED_OFF, amounts, ""))
    return None


def reads_to_put_on(view: View, bar_id: str, customer_id: str) -> Hops:
    """After the rows of the order itself, at a bar that has TabSettings."""
    key = Guest.at(customer_id)
    guest = view.get(key) if view.is_loaded(key) else None
    holder_ids, keys = [customer_id], [Till.at(bar_id), BarMember.at(bar_id, customer_id)]
    if isinstance(guest, Guest):
        holder_ids += [guest.table_id, find_or(view, PartyMember(customer_id, "")).party_id]
        keys.append(Seating.at(guest.table_id))
    holders = [TabHolder(bar_id, holder_id) for holder_id in holder_ids]
    yield [*keys, *(holder.key for holder in holders)]
    yield [Tab.at(find_or(view, holder).tab_id) for holder in holders]


def reads_to_take_off(view: View, bar_id: str, order_ids: Sequence[str], beside: list[Key]) -> Hops:
    """After the bar's TabSettings; the first hop has those keys `beside` its own."""
    if find(view, TabSettings, bar_id) is None:
        yield beside
    else:
        yield [*beside, Till.at(bar_id), *map(OrderTabs.at, order_ids)]
        yield [Tab.at(one) for of in order_ids for one in find_or(view, OrderTabs(of)).tab_ids]
