"""Payments. Each lists the charges that it covers, so a partial receipt shows the right taxes."""

from collections.abc import Mapping
from typing import Any, Final

from msgspec.structs import replace

from bitebyte.domain.billing.amounts import Amount, round_cash, total_of
from bitebyte.domain.billing.custom_amounts import ADJUSTMENTS_LEVEL, shift_away
from bitebyte.domain.billing.receipt_lines import ITEMISING_LEVEL, itemised
from bitebyte.domain.billing.tab import (
    SERVINGS_LEVEL,
    TAB_PAYMENTS_MAX,
    TAB_RECEIPTS_MAX,
    Tab,
    TabPayment,
)
from bitebyte.domain.billing.tab_writer import TabWriter, chosen, expect, expect_within, tab_full
from bitebyte.domain.billing.till import SALES_SUMS_MAX, PaymentMethod, Receipt, ReceiptLine
from bitebyte.domain.billing.till_requests import (
    EMPTY_TILL_REQUEST,
    TillRequest,
    audit,
    name_lines,
    reads_tab,
    till_handler,
)
from bitebyte.domain.kernel.command import Command
from bitebyte.domain.kernel.results import Refusal
from bitebyte.domain.kernel.roster import has_level
from bitebyte.domain.kernel.view import find


class PayTab(Command[Receipt], frozen=True, gc=False, tag="pay_tab", kw_only=True):
    """Takes a payment and returns its receipt.

    `payments_seen` is the number of payments that the client saw on the tab. It detects concurrent
    payments without conflicting with new orders. Refusals: tab_not_found, tab_paid_meanwhile,
    tab_settled, tab_changed, amount_exceeds_balance, refund_required, tab_full, till_full.
    """

    request: TillRequest = EMPTY_TILL_REQUEST
    tab_id: str
    method: str
    amount_minor: int
    payments_seen: int
    lines: tuple[int, ...] = ()
    tip_minor: int = 0
    tendered_minor: int = 0
    reference: str = ""
    billed_to: str = ""


class CertifyReceipt(Command[Receipt], frozen=True, gc=False, tag="certify_receipt", kw_only=True):
    """Adds a certified fiscal device's text to a receipt. Refusals: receipt_not_found,
    receipt_certified."""

    request: TillRequest = EMPTY_TILL_REQUEST
    receipt_id: str
    text: str


def pay_tab(books: TabWriter, command: PayTab) -> Receipt:
    """Takes the payment. Cash rounding does not affect tax. A settled tab can still take a tip."""
    tab, amount_minor = books.tab(command.tab_id), command.amount_minor
    expect(
        command.method in tuple(PaymentMethod), "/method", "must be cash, card, transfer or link"
    )
    expect_within(command.tip_minor, "/tip_minor")
    if command.payments_seen != len(tab.payments):
        raise Refusal(
            "tab_paid_meanwhile",
            f"The payments on tab {tab.number} have changed. This one was not recorded: check the"
            " balance.",
            was=f"Tab {tab.number} has other payments than you saw. Nothing was booked:"
            " look again.",
        )
    is_tip_alone = command.tip_minor and not amount_minor
    if not is_tip_alone:
        books.require_open_tab(tab.id)
    if len(tab.payments) >= TAB_PAYMENTS_MAX:
        raise Refusal("tab_full", "The tab has too many payments. Move what is due to a new one.")
    if len(tab.payments) >= TAB_RECEIPTS_MAX and (
        is_tip_alone or amount_minor != tab.balance_minor
    ):
        raise tab_full()
    if command.lines and has_level(books.changes, ADJUSTMENTS_LEVEL):
        dues = chosen(tab, tab.dues(), command.lines)
        unpaid = [number for number, due in dues.items() if due.total_minor > 0]
        shifts = shift_away(tab, unpaid, amount_minor - total_of(dues))
        tab = adjust(books, command.request, tab, shifts)
    covered = covered_by(tab, amount_minor, command.lines)
    expect(covered or is_tip_alone or not tab.lines, "/amount_minor", "must be more than 0")
    is_cash = command.method == PaymentMethod.CASH
    step_minor = books.settings.terms.cash_step_minor if is_cash else 1
    exact_minor = amount_minor + command.tip_minor
    receipt = replace(
        draft_receipt(books, command.request, tab, covered, command.method),
        tip_minor=command.tip_minor,
        rounding_minor=round_cash(exact_minor, step_minor) - exact_minor,
        cash_step_minor=step_minor,
        tendered_minor=command.tendered_minor,
        reference=command.reference,
        billed_to=command.billed_to,
    )
    if command.tendered_minor:
        expect(is_cash, "/tendered_minor", "is for cash only")
        expect_within(command.tendered_minor, "/tendered_minor", max(0, receipt.total_minor))
    return issue(books, command, tab, receipt)


def covered_by(tab: Tab, amount_minor: int, lines: tuple[int, ...] = ()) -> dict[int, Amount]:
    """Allocates a payment to the charges in `lines`, or to all charges. Credit is offset in full,
    and the rest is spread proportionally. Raises `Refusal`."""
    dues = chosen(tab, tab.dues(), lines)
    owed = {number: due for number, due in dues.items() if due.total_minor < 0}
    # Credit with no refundable payment came from returned deposits, and is paid out like them.
    is_refundable = any(tab.refundable(one.receipt_id)[0] for one in tab.payments)
    is_overpaid = bool(owed.keys() - tab.unpaid().keys())
    if min(amount_minor, total_of(dues)) < 0 and is_overpaid and is_refundable:
        raise Refusal(
            "refund_required",
            "This tab is overpaid. An owner must issue a refund.",
            was="More was paid than is owed. An owner refunds it.",
        )
    if amount_minor > total_of(dues):
        raise Refusal(
            "amount_exceeds_balance",
            "This is more than the balance. Enter the extra as a tip.",
            was="This is more than is due. What is more is a tip.",
        )
    expect_within(amount_minor, "/amount_minor", min(0, total_of(dues)), total_of(dues))
    return owed | tab.share_of(dues, amount_minor - total_of(owed))


def draft_receipt(
    books: TabWriter, request: TillRequest, tab: Tab, amounts: Mapping[int, Amount], method: str
) -> Receipt:
    """Builds the next receipt for these amounts, keyed by charge number, without storing it."""
    shift, seller = books.open_shift(request.business_day), books.settings.terms.seller
    charges = tab.charges()
    shared = {line.corrects for line in tab.lines if line.other_tab_id}
    lines = list[ReceiptLine]()
    for number in sorted(amounts):
        line, amount = tab.line(number), amounts[number]
        whole_minor = charges[number].total_minor or line.amount.total_minor
        is_share = line.is_share or number in shared or abs(amount.total_minor) < whole_minor
        lines.append(
            ReceiptLine(
                number, line.kind, line.name, line.taxes, amount, line.is_tax_included, is_share
            )
        )
    return Receipt(
        id=books.changes.next_id(),
        bar_id=books.bar_id,
        number=shift.receipt_number_last + 1,
        report_number=shift.number,
        business_day=request.business_day,
        at_ms=books.at_ms,
        actor_id=books.actor_id,
        tab_id=tab.id,
        tab_number=tab.number,
        currency=tab.currency,
        seller=replace(seller, name=seller.name or books.bar.name),
        lines=tuple(lines),
        method=method,
    )


def issue(
    books: TabWriter, command: Command[Any], tab: Tab, receipt: Receipt, refund_of: str = ""
) -> Receipt:
    """Stores the receipt and updates the tab, till and audit log. Raises `Refusal` (till_full)."""
    payment = TabPayment(
        receipt.id,
        receipt.number,
        receipt.method,
        receipt.amount_minor,
        receipt.tip_minor,
        receipt.at_ms,
        refund_of,
    )
    printed = receipt
    if has_level(books.changes, ITEMISING_LEVEL):
        printed = itemised(tab, receipt, names_comps=has_level(books.changes, SERVINGS_LEVEL))
    _book(books, replace(tab, payments=(*tab.payments, payment)), receipt, printed)
    said = {"method": receipt.method, "amount_minor": receipt.total_minor, "reason": receipt.reason}
    refunded = name_lines(books, tab, (one.number for one in receipt.lines if refund_of))
    audit(books, command, tab, tab.number, receipt=f"#{receipt.number}", **said, lines=refunded)
    return printed


def adjust(books: TabWriter, request: TillRequest, tab: Tab, shifts: Mapping[int, Amount]) -> Tab:
    """Moves money between the charges of a stored tab, and returns it as stored. A receipt records
    the move, because it can change the tax. Raises `Refusal` (till_full)."""
    if not shifts:
        return tab
    draft = draft_receipt(books, request, tab, shifts, tab.payments[-1].method)
    receipt = replace(draft, is_adjustment=True)
    _book(books, tab, receipt, receipt)
    return books.tab(tab.id)


def _book(books: TabWriter, tab: Tab, receipt: Receipt, printed: Receipt) -> None:
    books.check_turnover()
    if len(books.till.shift.sales) >= SALES_SUMS_MAX:
        raise Refusal("till_full", "The taxes were changed too often. Close the till.")
    lines = list(tab.lines)
    for paid in receipt.lines:
        line = tab.line(paid.number)
        lines[paid.number - 1] = replace(line, paid=line.paid + paid.amount)
    books.changes.put(printed)
    books.put_tab(replace(tab, lines=tuple(lines)))
    books.put_shift(books.open_shift(receipt.business_day).with_receipt(receipt))
    told = {"receipt_id": receipt.id, "number": receipt.number, "tab_id": tab.id}
    books.changes.emit("receipt.issued", books.bar_id, told)


def find_receipt(books: TabWriter, receipt_id: str) -> Receipt:
    """Returns one of the bar's receipts. Raises `Refusal` (receipt_not_found)."""
    receipt = find(books.changes, Receipt, receipt_id)
    if receipt is None or receipt.bar_id != books.bar_id:
        raise Refusal("receipt_not_found", "This receipt does not exist.")
    return receipt


def certify_receipt(books: TabWriter, command: CertifyReceipt) -> Receipt:
    """Sets the certification, which is then final. Repeating the same text has no effect."""
    receipt = find_receipt(books, command.receipt_id)
    if receipt.certification == command.text:
        return receipt
    if receipt.certification:
        raise Refusal("receipt_certified", "This receipt has another certification, which stays.")
    receipt = replace(receipt, certification=command.text)
    books.changes.put(receipt)
    audit(books, command, receipt, receipt.number)
    return receipt


HANDLERS: Final = (
    till_handler(PayTab, pay_tab, "staff", reads_tab),
    till_handler(
        CertifyReceipt, certify_receipt, "staff", lambda one: [Receipt.at(one.receipt_id)]
    ),
)
