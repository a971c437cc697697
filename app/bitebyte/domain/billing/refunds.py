"""Refunds. They reuse the payment's tax and rounding instead of recomputing them, so the refunds of
a fully refunded payment add up to exactly that payment."""

from collections.abc import Mapping
from typing import Annotated, Final

from msgspec.structs import replace

from bitebyte.domain.billing.amounts import NOTHING, Amount, round_cash, total_of
from bitebyte.domain.billing.custom_amounts import ADJUSTMENTS_LEVEL
from bitebyte.domain.billing.payments import draft_receipt, find_receipt, issue
from bitebyte.domain.billing.tab import TAB_LINES_MAX, TAB_RECEIPTS_MAX, Tab, TabLineKind
from bitebyte.domain.billing.tab_writer import TabWriter, chosen, expect, expect_within, tab_full
from bitebyte.domain.billing.till import PaymentMethod, Receipt
from bitebyte.domain.billing.till_requests import EMPTY_TILL_REQUEST, TillRequest, till_handler
from bitebyte.domain.kernel.command import Command
from bitebyte.domain.kernel.optional_fields import Since
from bitebyte.domain.kernel.results import Refusal
from bitebyte.domain.kernel.roster import has_level


class RefundPayment(Command[Receipt], frozen=True, gc=False, tag="refund_payment", kw_only=True):
    """Refunds a payment. With no lines, amount or tip given, it refunds all that remains.

    `is_owed_again` means that the payment was a mistake, so the charges become due again. Refusals:
    receipt_not_found, refund_exceeds_payment, tab_changed, tab_full.
    """

    request: TillRequest = EMPTY_TILL_REQUEST
    receipt_id: str
    reason: str
    lines: tuple[int, ...] = ()
    amount_minor: int | None = None
    tip_minor: int | None = None
    is_owed_again: bool = False
    in_cash: Annotated[bool, Since(10)] = False
    """Whether it is paid from the cash drawer, whatever the original method."""

    @property
    def audit_action(self) -> str:
        return "refund_in_cash" if self.in_cash else "refund_payment"


def refund_payment(books: TabWriter, command: RefundPayment) -> Receipt:
    """Books the refund in the current shift. Closed reports never change."""
    payment = find_receipt(books, command.receipt_id)
    tab = books.tab(payment.tab_id)
    expect(command.reason, "/reason", "must say why")
    left_minor, tip_left_minor = tab.refundable(payment.id)
    paid = _paid(tab)
    if not command.lines and has_level(books.changes, ADJUSTMENTS_LEVEL):
        paid = _sparing_others(tab, payment, command.amount_minor or left_minor)
    if not command.lines and command.amount_minor is None and command.tip_minor is None:
        amounts, tip_minor = _all_of(tab, payment, paid, left_minor), tip_left_minor
    else:
        amounts, tip_minor = _part_of(tab, payment, paid, command), command.tip_minor or 0
    back_minor = total_of(amounts) + tip_minor
    if total_of(amounts) > left_minor or tip_minor > tip_left_minor or not back_minor:
        raise _exceeds(payment)
    method, step_minor = payment.method, payment.cash_step_minor
    if command.in_cash and method != PaymentMethod.CASH:
        method, step_minor = PaymentMethod.CASH.value, books.settings.terms.cash_step_minor
    before_minor = -sum(
        one.amount_minor + one.tip_minor
        for one in tab.payments
        if one.refund_of == payment.id and one.method == method
    )
    cash_minor = round_cash(before_minor + back_minor, step_minor) - round_cash(
        before_minor, step_minor
    )
    turned = {number: -amount for number, amount in amounts.items()}
    receipt = replace(
        draft_receipt(books, command.request, tab, turned, method),
        tip_minor=-tip_minor,
        rounding_minor=back_minor - cash_minor,
        cash_step_minor=step_minor,
        reference=payment.reference,
        billed_to=payment.billed_to,
        refund_of_number=payment.number,
        reason=command.reason,
    )
    if not command.is_owed_again:
        tab = books.corrected(tab, TabLineKind.REFUND, _undone(tab, amounts), command.reason)
    return issue(books, command, tab, receipt, payment.id)


def _undone(tab: Tab, amounts: Mapping[int, Amount]) -> dict[int, Amount]:
    """Returns the charges that the refund removes from the tab. A deposit return is kept, and so is
    owed to the guest again, unless the same refund also pays back a deposit."""
    charges, undone = tab.charges(), dict[int, Amount]()
    deposits_minor = sum(
        one.total_minor for n, one in amounts.items() if tab.line(n).kind == TabLineKind.DEPOSIT
    )
    for number, amount in amounts.items():
        if tab.line(number).kind == TabLineKind.DEPOSIT_RETURN:
            if deposits_minor <= 0:
                continue
            deposits_minor += amount.total_minor
        if charges[number].total_minor:
            undone[number] = amount
    return undone


def _exceeds(payment: Receipt) -> Refusal:
    return Refusal(
        "refund_exceeds_payment",
        f"This is more than is refundable on receipt {payment.number}.",
        was=f"Not so much is left of receipt {payment.number}.",
    )


def _paid(tab: Tab) -> dict[int, Amount]:
    return {n: line.paid for n, line in enumerate(tab.lines, 1) if line.paid.total_minor > 0}


def _sparing_others(tab: Tab, payment: Receipt, amount_minor: int) -> dict[int, Amount]:
    """Returns `_paid` without the charges that other payments settled, if the rest has enough. A
    custom amount may have moved on from the charges on its receipt."""
    paid, dues, own = _paid(tab), tab.dues(), payment.amounts()
    rest = {
        number: amount
        for number, amount in paid.items()
        if number in dues or own.get(number, NOTHING).total_minor >= amount.total_minor
    }
    has_credit = any(amount.total_minor < 0 for amount in own.values())
    return paid if has_credit or total_of(rest) < amount_minor else rest


def _own(payment: Receipt, paid: Mapping[int, Amount]) -> dict[int, Amount]:
    """Returns the part of each charge that this payment paid, capped by what is still paid."""
    return {
        number: min(paid[number], amount, key=lambda one: one.total_minor)
        for number, amount in payment.amounts().items()
        if amount.total_minor > 0 and number in paid
    }


def _all_of(
    tab: Tab, payment: Receipt, paid: Mapping[int, Amount], left_minor: int
) -> dict[int, Amount]:
    set_off = {number: one for number, one in payment.amounts().items() if one.total_minor < 0}
    mirrored = _own(payment, paid) | set_off
    if left_minor and total_of(mirrored) == left_minor:
        return mirrored
    return _so_much(tab, payment, paid, left_minor)


def _part_of(
    tab: Tab, payment: Receipt, paid: Mapping[int, Amount], command: RefundPayment
) -> dict[int, Amount]:
    if len(tab.payments) >= TAB_RECEIPTS_MAX or len(tab.lines) > TAB_LINES_MAX:
        raise tab_full()
    expect_within(command.tip_minor or 0, "/tip_minor")
    least_minor = 0 if command.tip_minor else 1
    if command.lines and command.amount_minor is None:
        return chosen(tab, _own(payment, paid), command.lines)
    expect_within(command.amount_minor or 0, "/amount_minor", least_minor)
    return _so_much(tab, payment, chosen(tab, paid, command.lines), command.amount_minor or 0)


def _so_much(
    tab: Tab, payment: Receipt, paid: Mapping[int, Amount], amount_minor: int
) -> dict[int, Amount]:
    """Allocates a refund: first to credit on the tab, then to the charges that this payment paid,
    then to other charges, since the payment may have been offset against another drink."""
    if amount_minor > total_of(paid):
        raise _exceeds(payment)
    charges, taken = tab.charges(), dict[int, Amount]()

    def take(amounts: Mapping[int, Amount]) -> dict[int, Amount]:
        wanted_minor = min(amount_minor - total_of(taken), total_of(amounts))
        for number, share in tab.share_of(amounts, wanted_minor).items():
            taken[number] = taken.get(number, NOTHING) + share
        return {number: one - taken.get(number, NOTHING) for number, one in paid.items()}

    rest = take({number: one for number, one in paid.items() if not charges[number].total_minor})
    take(take(_own(payment, rest)))
    return taken


HANDLERS: Final = (
    till_handler(RefundPayment, refund_payment, "owner", lambda one: [Receipt.at(one.receipt_id)]),
)
