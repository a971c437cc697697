"""Applies a tab's credit to its unpaid charges.

A tab gains credit when a drink is removed that is paid, or that a custom amount was spread over. A
zero-amount receipt (the *set-off*) moves the sale and its tax to the drinks that the guest is still
charged for. It is issued when a partly paid drink is removed, and whenever a swap, an order or
a refund brings the balance to zero, since no payment will follow that could do the same.
"""

from typing import Any, Final

from msgspec.structs import replace

from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.billing.custom_amounts import ADJUSTMENTS_LEVEL
from bitebyte.domain.billing.manual_charges import CorrectTab
from bitebyte.domain.billing.on_account import credit_of, reallocate, set_off_amounts, zero_payment
from bitebyte.domain.billing.payments import PayTab, pay_tab
from bitebyte.domain.billing.tab import ON_ACCOUNT_LEVEL, Tab
from bitebyte.domain.billing.tab_storage import find_summary, find_tab, reads_tabs
from bitebyte.domain.billing.tab_summary import TabSummary
from bitebyte.domain.billing.tab_writer import TabWriter, expect
from bitebyte.domain.billing.till import Receipt
from bitebyte.domain.billing.till_requests import TillRequest
from bitebyte.domain.kernel.changeset import Changeset
from bitebyte.domain.kernel.command import Command
from bitebyte.domain.kernel.handlers import Area, HandlerSpec, ReadSet
from bitebyte.domain.kernel.ids import derive_id
from bitebyte.domain.kernel.results import Accepted, Applied, Refusal
from bitebyte.domain.kernel.roster import has_level
from bitebyte.domain.kernel.view import View
from bitebyte.domain.orders.edits import EditAction, EditOrder
from bitebyte.domain.orders.order import Order
from bitebyte.domain.sales.ledger_posting import sales_entries

SET_OFF_LEVEL: Final = 9

_WRITING_TABS: Final[frozenset[Area]] = frozenset({"tab", "order", "order_transition", "stock"})
_ENDING_ORDERS: Final[frozenset[Area]] = frozenset({"order_transition", "stock"})


def with_set_off(handling: HandlerSpec) -> HandlerSpec:
    """Wraps a handler to issue the set-offs that its changes to tabs call for."""
    if handling.area not in _WRITING_TABS:
        return handling

    def apply(view: View, command: Any) -> Applied[Any]:
        applied = handling.apply(view, command)
        for row in applied.changes:
            if type(row) is TabSummary and _may_need_set_off(view, command, row, handling.area):
                applied = _set_off(view, command, applied, row.id)
        return applied

    def reads(view: View, command: Any) -> ReadSet:
        tab_ids = set[str]()
        for hop in handling.reads(view, command):
            tab_ids.update([key.parts[0] for key in hop if key.kind == TabSummary.KIND])
            yield hop
        if tab_ids and has_level(view, SET_OFF_LEVEL):
            yield from _reads_set_off(view, tab_ids, only_charges=handling.area == "order")

    return replace(handling, apply=apply, reads=reads)


def _may_need_set_off(view: View, command: Command[Any], tab: TabSummary, area: Area) -> bool:
    if not (tab.payment_count and tab.is_open):
        return False
    if not tab.balance_minor:
        return has_level(view, SET_OFF_LEVEL)
    if area in _ENDING_ORDERS and has_level(view, ADJUSTMENTS_LEVEL):
        return True
    edits = command.changes if isinstance(command, EditOrder) else ()
    is_void = any(edit.action in {EditAction.VOID, EditAction.SET_QUANTITY} for edit in edits)
    return (is_void or isinstance(command, CorrectTab)) and has_level(view, ON_ACCOUNT_LEVEL)


def _pay_from_credit(books: TabWriter, payment: PayTab) -> Receipt | Tab:
    """Pays as much of the tab as its credit covers. Raises `Refusal` if that is nothing."""
    tab = books.tab(payment.tab_id)
    # A drink that was paid in full keeps its payment for now, because its guest may want that back.
    removed_minor = {line.corrects: -line.amount.total_minor for line in tab.lines}
    credit = {
        number: paid
        for number, paid in credit_of(tab).items()
        if paid.total_minor != removed_minor.get(number)
    }
    if tab.balance_minor:
        amounts = set_off_amounts(tab, credit)
    elif credit and has_level(books.changes, ADJUSTMENTS_LEVEL):
        amounts = tab.dues()
    else:
        return pay_tab(books, payment)  # The guest gets a receipt for an exchange of paid drinks.
    expect(amounts, "/tab_id", "must have both credit and unpaid charges")
    return reallocate(books, payment.request, tab, amounts, payment)


def _set_off(view: View, command: Command[Any], applied: Applied[Any], tab_id: str) -> Applied[Any]:
    after = Changeset(view, command.id)
    after.take_over(applied)
    tab = find_tab(after, tab_id)
    assert tab is not None, "a summary has a tab"
    if tab.dues() == tab.unpaid():
        return applied  # No credit, other than returned deposits, which staff record as a payment.
    changes = Changeset(after, derive_id(f"{command.id}/set-off", tab.number))
    books = TabWriter(changes, tab.bar_id, command)
    request: TillRequest | None = getattr(command, "request", None)
    if request is None:
        # This command carries no business day, and its actor may be a guest.
        request = TillRequest(tab.bar_id, max(books.bar.order_day, books.till.shift.business_day))
        books.actor_id = ""
    payment = zero_payment(books, request, tab)
    try:
        paid = changes.close(_pay_from_credit(books, payment))
    except Refusal:
        return applied  # A full tab or till must not cause the original command to be refused.
    entries = tuple(sales_entries(after, payment, paid))
    after.take_over(replace(paid, changes=(*paid.changes, *entries)))
    assert isinstance(applied.result, Accepted), "a refusal writes no tab"
    answer = applied.result.answer
    is_this_tab = isinstance(answer, Tab) and answer.id == tab.id
    return after.close(books.tab(tab.id) if is_this_tab else answer)


def _reads_set_off(view: View, tab_ids: set[str], *, only_charges: bool) -> ReadSet:
    """Yields the keys for a set-off. With `only_charges`, only a tab in credit can reach zero."""
    summaries = filter(None, (find_summary(view, one) for one in sorted(tab_ids)))
    paid_ids = [
        tab.id
        for tab in summaries
        if tab.payment_count and (tab.balance_minor < 0 or not only_charges)
    ]
    if paid_ids:
        yield from reads_tabs(view, paid_ids)
        tabs = [tab for one in paid_ids if (tab := find_tab(view, one)) is not None]
        order_ids = {tab.line(number).order_id for tab in tabs for number in tab.dues()}
        yield [*(Bar.at(tab.bar_id) for tab in tabs), *map(Order.at, order_ids - {""})]
