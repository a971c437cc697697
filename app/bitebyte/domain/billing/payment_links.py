"""Links to a payment provider's checkout page. The service layer calls the provider, and these
commands only record the results."""

from typing import ClassVar, Final

from msgspec.structs import replace

from bitebyte.domain.billing.amounts import NOTHING, Amount
from bitebyte.domain.billing.payments import covered_by, draft_receipt, issue
from bitebyte.domain.billing.tab import Tab, TabLine, TabLineKind
from bitebyte.domain.billing.tab_storage import store_tab
from bitebyte.domain.billing.tab_writer import TabWriter, expect_within
from bitebyte.domain.billing.till import PaymentMethod
from bitebyte.domain.billing.till_requests import (
    EMPTY_TILL_REQUEST,
    TillRequest,
    audit,
    reads_tab,
    till_handler,
)
from bitebyte.domain.kernel.command import Command
from bitebyte.domain.kernel.entity import Entity, Key
from bitebyte.domain.kernel.results import Refusal
from bitebyte.domain.kernel.view import find

TAB_LINKS_MAX: Final = 30
"""The limit per tab. The provider is polled for each link until it is paid or expires."""

PENDING: Final = "pending"


class PaymentLink(Entity, frozen=True, array_like=True, gc=False):
    """A checkout link. Its status starts as `pending` and becomes `paid` or `expired`."""

    KIND: ClassVar[str] = "payment_link"
    id: str
    bar_id: str
    tab_id: str
    amount_minor: int
    tip_minor: int
    reference: str
    """The provider's id for the link."""
    url: str
    created_at_ms: int
    status: str = PENDING
    receipt_id: str = ""

    @property
    def key(self) -> Key:
        return Key(self.KIND, (self.id,))


class AddPaymentLink(
    Command[PaymentLink], frozen=True, gc=False, tag="add_payment_link", kw_only=True
):
    """Records a link before any guest sees it. Refusals: tab_not_found, and see `check_link`."""

    request: TillRequest = EMPTY_TILL_REQUEST
    tab_id: str
    amount_minor: int
    tip_minor: int = 0
    reference: str = ""
    url: str = ""


class EndPaymentLink(
    Command[PaymentLink], frozen=True, gc=False, tag="end_payment_link", kw_only=True
):
    """Marks a link as paid or expired, unless already paid. Refusals: payment_link_not_found."""

    request: TillRequest = EMPTY_TILL_REQUEST
    link_id: str
    is_paid: bool
    reference: str = ""


def check_link(tab: Tab, command: AddPaymentLink) -> None:
    """Validates a new link. Raises `Refusal` (amount_exceeds_balance, tab_full)."""
    expect_within(command.amount_minor, "/amount_minor", 1)
    expect_within(command.tip_minor, "/tip_minor")
    if command.amount_minor > tab.balance_minor:
        raise Refusal("amount_exceeds_balance", "This is more than is due.")
    if tab.link_count >= TAB_LINKS_MAX:
        raise Refusal("tab_full", "This tab has had too many payment links. Pay at the bar.")


def add_payment_link(books: TabWriter, command: AddPaymentLink) -> PaymentLink:
    """Stores the link. The tab is not locked, so it can still be paid in other ways."""
    tab = books.tab(command.tab_id)
    check_link(tab, command)
    link = PaymentLink(
        command.id,
        tab.bar_id,
        tab.id,
        command.amount_minor,
        command.tip_minor,
        command.reference,
        command.url,
        command.at_ms,
    )
    books.changes.put(link)
    store_tab(books.changes, replace(tab, link_count=tab.link_count + 1))
    audit(books, command, tab, tab.number, amount_minor=link.amount_minor + link.tip_minor)
    return link


def end_payment_link(books: TabWriter, command: EndPaymentLink) -> PaymentLink:
    """Ends the link. A payment is booked whatever the tab's state; any excess becomes credit."""
    link = find(books.changes, PaymentLink, command.link_id)
    if link is None or link.bar_id != books.bar_id:
        raise Refusal("payment_link_not_found", "This payment link does not exist.")
    if link.receipt_id:
        return link
    link = replace(link, status="expired")
    if command.is_paid:
        tab = books.tab(link.tab_id)
        due_minor = max(0, min(link.amount_minor, tab.balance_minor))
        amounts = covered_by(tab, due_minor) if due_minor else {}
        if due_minor < link.amount_minor:
            line = TabLine(TabLineKind.OVERPAYMENT.value, "", (), NOTHING, books.at_ms, "")
            tab = replace(tab, lines=(*tab.lines, line))
            amounts[len(tab.lines)] = Amount(link.amount_minor - due_minor)
        draft = draft_receipt(books, command.request, tab, amounts, PaymentMethod.LINK.value)
        receipt = replace(draft, tip_minor=link.tip_minor, reference=command.reference)
        link = replace(link, status="paid", receipt_id=issue(books, command, tab, receipt).id)
    books.changes.put(link)
    return link


HANDLERS: Final = (
    till_handler(AddPaymentLink, add_payment_link, "anybody", reads_tab),
    till_handler(
        EndPaymentLink, end_payment_link, "anybody", lambda one: [PaymentLink.at(one.link_id)]
    ),
)
