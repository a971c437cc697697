"""Responses for tabs and receipts. Names, account ids and reasons are hidden from guests."""

from collections.abc import Iterable
from typing import Any, NotRequired, TypedDict

from msgspec.structs import asdict

from bitebyte.api.schemas.copying import copy_fields
from bitebyte.api.schemas.quantities import time_answer
from bitebyte.domain.billing.amounts import NOTHING, Amount, Tax, sum_by_tax
from bitebyte.domain.billing.tab import Tab, TabLineKind, TabPayment, TabStatus
from bitebyte.domain.billing.tab_access import reader_ids
from bitebyte.domain.billing.till import PaymentMethod, Receipt
from bitebyte.files.accounting.receipt_text import items_of, title_of
from bitebyte.service.billing.tabs import Seen
from bitebyte.service.kernel.offload import computed
from bitebyte.service.kernel.reads import At


class TaxAnswer(TypedDict):
    """`rate_ppm` is in millionths: 190000 is 19 %."""

    name: str
    rate_ppm: int


class TaxSumAnswer(TaxAnswer):
    """A tax, and the net amount that it is charged on."""

    net_minor: int
    tax_minor: int


class SellerAnswer(TypedDict):
    """Seller details printed on receipts."""

    name: str
    address: str
    country: str
    tax_id: str
    footer: str


class TabLineAnswer(TypedDict):
    """A serving or other charge, or a correction to the charge referenced by `corrects`.

    `price_minor` is the menu price; `total_minor` always includes tax. For a charge,
    `standing_minor` is the amount after corrections, and `due_minor` is that minus `paid_minor`.
    Those two include a share of any custom amount, for tax only: while `due_minor` is positive,
    the charge costs `standing_minor`, up to the tab's balance.
    `is_share`: part of a serving. `other_tab_id`: the tab it was moved to or from.
    A `tax_rounding` line has no price. It keeps added tax at that of the tab's total.
    """

    number: int
    kind: TabLineKind
    name: str
    price_minor: int
    total_minor: int
    standing_minor: int
    paid_minor: int
    due_minor: int
    is_share: bool
    corrects: int | None
    order_id: str | None
    order_number: int | None
    other_tab_id: str | None
    at: str
    is_mine: bool
    is_register_sale: NotRequired[bool]
    actor_id: str
    actor_name: str
    reason: str


class TabPaymentAnswer(TypedDict):
    """A payment, or a refund (negative, with `refund_of`). `number` is the receipt number."""

    receipt_id: str
    number: int
    method: PaymentMethod
    amount_minor: int
    tip_minor: int
    refundable_minor: int
    refundable_tip_minor: int
    refund_of: str | None
    at: str


class SplitPartAnswer(TypedDict):
    """A tab's place among the `count` parts of a split, from 1. A new name or a merge ends it."""

    number: int
    count: int


class TabAnswer(TypedDict):
    """`balance_minor` is total minus paid, negative if the bar owes a refund. `guest_names` lists
    who ordered the current items. `takes_my_orders`: the caller's next order goes on this tab.
    `bill_requested_at`: when a guest asked for the bill, while that request is pending.
    `is_partial` is present if your drinks were moved to someone else's tab: the lines and amounts
    are then only yours, and you cannot pay the tab or read its receipts."""

    id: str
    number: int
    status: TabStatus
    name: str
    table_id: str | None
    table_name: str
    guest_names: list[str]
    takes_my_orders: bool
    currency: str
    total_minor: int
    paid_minor: int
    balance_minor: int
    taxes: list[TaxSumAnswer]
    lines: list[TabLineAnswer]
    payments: list[TabPaymentAnswer]
    merged_into: str | None
    opened_at: str
    bill_requested_at: str | None
    split_part: SplitPartAnswer | None
    version: int
    is_partial: NotRequired[bool]


class ReceiptItemAnswer(TypedDict):
    """Identical tab `lines`, grouped. `price_minor` is their total at menu prices."""

    kind: TabLineKind
    name: str
    quantity: int
    lines: list[int]
    is_share: bool
    price_minor: int
    total_minor: int
    taxes: list[TaxAnswer]


class ReceiptAnswer(TypedDict):
    """`amount_minor` is the item prices plus `added_tax_minor`. `total_minor`, the amount paid,
    adds tip and rounding. All are negative in a refund. `title` is in English. `is_adjustment`:
    no payment, but a move of a custom amount and its tax between the tab's charges."""

    id: str
    number: int
    title: str
    is_adjustment: bool
    refund_of_number: int | None
    report_number: int
    tab_id: str
    tab_number: int
    at: str
    business_day: str
    seller: SellerAnswer
    billed_to: str
    currency: str
    items: list[ReceiptItemAnswer]
    taxes: list[TaxSumAnswer]
    added_tax_minor: int
    amount_minor: int
    tip_minor: int
    rounding_minor: int
    total_minor: int
    method: PaymentMethod
    tendered_minor: int | None
    change_minor: int | None
    reference: str
    certification: str
    actor_name: str
    reason: str


def taxes_answer(taxes: Iterable[Tax]) -> list[TaxAnswer]:
    return [copy_fields(TaxAnswer, tax) for tax in taxes]


def tax_sums_answer(lines: Iterable[tuple[tuple[Tax, ...], Amount]]) -> list[TaxSumAnswer]:
    """Returns the tax totals, grouped by name and rate."""
    return [
        {
            "name": one.tax.name,
            "rate_ppm": one.tax.rate_ppm,
            "net_minor": one.net_minor,
            "tax_minor": one.tax_minor,
        }
        for one in sum_by_tax(lines)
    ]


def tab_answer(seen: Seen[Any], one: Tab | None = None) -> TabAnswer:
    """Returns the tab in `seen`. If `seen` holds a page of tabs, pass the tab as `one`."""
    tab: Tab = one or seen.it
    charges = tab.charges()
    people = dict.fromkeys(tab.line(n).customer_id for n in charges if charges[n].total_minor)
    answer: TabAnswer = {
        "id": tab.id,
        "number": tab.number,
        "status": TabStatus(tab.status),
        "name": tab.name if seen.is_staff else "",
        "table_id": tab.table_id or None,
        "table_name": tab.table_name,
        "guest_names": list(filter(None, map(seen.names.get, people or tab.customer_ids))),
        "takes_my_orders": tab.is_open and seen.own_tab_id == tab.id,
        "currency": tab.currency,
        "total_minor": sum(line.amount.total_minor for line in tab.lines),
        "paid_minor": sum(payment.amount_minor for payment in tab.payments),
        "balance_minor": tab.balance_minor,
        "taxes": tax_sums_answer((line.taxes, line.amount) for line in tab.lines),
        "lines": [
            _line_answer(seen, tab, number, charges.get(number, NOTHING).total_minor)
            for number in range(1, len(tab.lines) + 1)
        ],
        "payments": [_payment_answer(tab, payment) for payment in tab.payments],
        "merged_into": tab.merged_into or None,
        "opened_at": time_answer(tab.opened_at_ms),
        "bill_requested_at": time_answer(at_ms) if (at_ms := tab.bill_requested_at_ms) else None,
        "split_part": SplitPartAnswer(number=tab.split_part_number, count=tab.split_part_count)
        if tab.split_part_count
        else None,
        "version": tab.version,
    }
    if not seen.is_staff and seen.viewer_id not in reader_ids(tab):
        answer["is_partial"] = True
        answer["paid_minor"] = answer["total_minor"] - answer["balance_minor"]
    return answer


async def shown_tab(found: At[Seen[Tab]]) -> At[TabAnswer]:
    """Returns `tab_answer`, computed off the event loop if the tab is long."""
    return await computed(lambda: found.to(tab_answer), lines=len(found.value.it.lines))


def _line_answer(seen: Seen[Any], tab: Tab, number: int, standing_minor: int) -> TabLineAnswer:
    line = tab.line(number)
    charge = tab.line(line.corrects or number)
    return {
        "number": number,
        "kind": TabLineKind(line.kind),
        "name": line.name,
        "price_minor": line.amount.price_minor(is_included=line.is_tax_included),
        "total_minor": line.amount.total_minor,
        "standing_minor": standing_minor,
        "paid_minor": line.paid.total_minor,
        "due_minor": standing_minor - line.paid.total_minor,
        "is_share": line.is_share,
        "corrects": line.corrects or None,
        "order_id": charge.order_id or None,
        "order_number": charge.order_number or None,
        "other_tab_id": line.other_tab_id or None,
        "at": time_answer(line.at_ms),
        "is_mine": charge.customer_id == seen.viewer_id,
        "is_register_sale": bool(charge.order_id) and not charge.customer_id,
        "actor_id": line.actor_id if seen.is_staff else "",
        "actor_name": seen.names.get(line.actor_id, ""),
        "reason": line.reason if seen.is_staff else "",
    }


def _payment_answer(tab: Tab, payment: TabPayment) -> TabPaymentAnswer:
    left_minor, tip_left_minor = tab.refundable(payment.receipt_id)
    return {
        **copy_fields(TabPaymentAnswer, payment),
        "method": PaymentMethod(payment.method),
        "refundable_minor": left_minor,
        "refundable_tip_minor": tip_left_minor,
        "refund_of": payment.refund_of or None,
        "at": time_answer(payment.at_ms),
    }


def receipt_answer(seen: Seen[Any], one: Receipt | None = None) -> ReceiptAnswer:
    """Returns the receipt in `seen`. If `seen` holds a page of them, pass the receipt as `one`."""
    receipt: Receipt = one or seen.it
    items, tendered_minor = items_of(receipt), receipt.tendered_minor
    return {
        **copy_fields(ReceiptAnswer, receipt),
        "title": title_of(receipt),
        "refund_of_number": receipt.refund_of_number or None,
        "at": time_answer(receipt.at_ms),
        "seller": SellerAnswer(**asdict(receipt.seller)),
        "items": [
            {
                "kind": TabLineKind(item.first.kind),
                "name": item.first.name,
                "quantity": len(item.numbers),
                "lines": list(item.numbers),
                "is_share": item.first.is_share,
                "price_minor": item.price_minor,
                "total_minor": item.amount.total_minor,
                "taxes": taxes_answer(item.first.taxes),
            }
            for item in items
        ],
        "taxes": tax_sums_answer((line.taxes, line.amount) for line in receipt.lines),
        "added_tax_minor": receipt.amount_minor - sum(item.price_minor for item in items),
        "method": PaymentMethod(receipt.method),
        "tendered_minor": tendered_minor or None,
        "change_minor": tendered_minor - receipt.total_minor if tendered_minor else None,
        "actor_name": seen.names.get(receipt.actor_id, ""),
        "reason": receipt.reason if seen.is_staff else "",
    }
