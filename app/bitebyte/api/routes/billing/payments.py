"""Routes for payments, bank transfers, payment links, receipts and refunds."""

import asyncio
import re
from typing import Annotated, Final, Literal, TypedDict

from fastapi import Path, Query, Request
from pydantic import AfterValidator, Field

from bitebyte.api.http.access_rules import Access
from bitebyte.api.http.deps import Paging, WithServices, shared_url_of
from bitebyte.api.http.idempotency import RequiredKey
from bitebyte.api.http.qr_codes import qr_svg
from bitebyte.api.http.response_types import FileAnswer
from bitebyte.api.http.routing import Routes
from bitebyte.api.routes.billing.tabs import (
    AtBar,
    Count,
    Lines,
    Minor,
    PinOrKeyAtBar,
    PrintedNumber,
    SignedMinor,
    TabId,
    Why,
)
from bitebyte.api.schemas.billing.tabs import ReceiptAnswer, receipt_answer
from bitebyte.api.schemas.copying import copy_fields
from bitebyte.api.schemas.fields import Description, Id, Reason, RequestModel
from bitebyte.domain.billing.payment_links import AddPaymentLink, PaymentLink
from bitebyte.domain.billing.payments import CertifyReceipt, PayTab
from bitebyte.domain.billing.refunds import RefundPayment
from bitebyte.domain.billing.till import PaymentMethod, Receipt
from bitebyte.files.accounting.receipt_text import receipt_text
from bitebyte.service.billing.payment_codes import (
    TRANSFER_MINOR_MAX,
    transfer_payload,
    transfer_scheme,
)
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.kernel.reads import At

router = Routes("tabs")

ReceiptId = Annotated[Id, Path(description="Id of the receipt.")]
LinkId = Annotated[Id, Path(description="Id of the payment link.")]
TransferMinor = Annotated[
    int | None,
    Query(
        ge=1, le=TRANSFER_MINOR_MAX, description="Amount including any tip. Default: the balance."
    ),
]
_TEXT: Final = {"schema": {"type": "string"}}
_SVG: Final = "image/svg+xml"


def _without_card(text: str) -> str:
    """Raises ValueError if the text contains a card number: 15 or 16 digits with an issuer prefix
    and a valid Luhn checksum (ISO/IEC 7812-1)."""
    for run in re.findall(r"[0-9](?:[ -]?[0-9])*", text):
        digits = [int(one) for one in reversed(run) if one.isdigit()]
        check = sum(sum(divmod(digit * (1 + n % 2), 10)) for n, digit in enumerate(digits))
        if len(digits) in {15, 16} and run[0] in "23456" and check % 10 == 0:
            raise ValueError("must not be a full card number; use the last four digits")
    return text


class NewPayment(RequestModel):
    """`amount_minor` is deducted from the tab, before tip and rounding; a negative amount pays out
    deposits. `lines` limits the payment to those charges, which cost their `standing_minor` even
    after a custom amount, up to the balance. `payments_seen` is the length of the
    tab's `payments` when the money was taken. `tendered_minor` is the cash tendered. `reference` is
    the terminal or bank reference, never a card number. `billed_to` is printed as the buyer."""

    method: Annotated[PaymentMethod, Field(strict=False)]
    amount_minor: SignedMinor
    payments_seen: Count
    lines: Lines | None = None
    tip_minor: Minor = 0
    tendered_minor: Minor | None = None
    reference: Annotated[Reason, AfterValidator(_without_card)] = ""
    billed_to: Reason = ""


class NewRefund(RequestModel):
    """With only a reason, refunds the remaining payment and tip. An amount goes first towards any
    credit on the tab. `is_owed_again`: the payment was a mistake, so the drinks become due
    again. `in_cash`: pay it from the drawer, whatever the payment's method."""

    reason: Why
    lines: Lines | None = None
    amount_minor: Minor | None = None
    tip_minor: Minor | None = None
    is_owed_again: bool = False
    in_cash: bool = False


class Certification(RequestModel):
    """Data from a certified fiscal device, to print on the receipt."""

    text: Annotated[Description, Field(min_length=1)]


class NewPaymentLink(RequestModel):
    """The guest pays the amount plus the tip."""

    amount_minor: Annotated[Minor, Field(ge=1)]
    tip_minor: Minor = 0


class PaymentLinkAnswer(TypedDict):
    """`url` is the provider's checkout page. `status` is `pending`, `paid` or `expired`."""

    id: str
    tab_id: str
    url: str
    amount_minor: int
    tip_minor: int
    status: str
    receipt_id: str | None


class TransferAnswer(TypedDict):
    """`payload` is the QR code's content, which for UPI is also a link. The other fields are for
    manual entry."""

    scheme: Literal["sepa", "upi"]
    payee: str
    account: str
    amount_minor: int
    reference: str
    payload: str


class ReceiptPage(TypedDict):
    """Highest number first."""

    items: list[ReceiptAnswer]
    next_cursor: str | None


@router.on(
    "POST /bars/{bar}/tabs/{tab_id}/payments",
    "Take a payment",
    "The payment's receipt",
    401,
    403,
    409,
    status=201,
)
async def pay_tab(
    asking: PinOrKeyAtBar, tab_id: TabId, body: NewPayment, key: RequiredKey, services: WithServices
) -> At[ReceiptAnswer]:
    """Staff only. If two payments for a tab are concurrent, one gets `tab_paid_meanwhile`."""
    fields = body.model_dump(mode="json", exclude_none=True, exclude={"lines"})
    command = PayTab(tab_id=tab_id, lines=tuple(body.lines or ()), **fields)
    return (await services.tabs.book(asking, command, key)).to(receipt_answer)


@router.on(
    "GET /bars/{bar}/tabs/{tab_id}/transfer", "Get bank transfer details", "The transfer", 401, 409
)
async def get_tab_transfer(
    asking: PinOrKeyAtBar, tab_id: TabId, services: WithServices, amount_minor: TransferMinor = None
) -> At[TransferAnswer]:
    """Does not record a payment. Staff do that once the money arrives."""
    found = await services.tabs.tab(asking, tab_id)
    tab, bar = found.value.it, found.value.bar
    terms = (await services.tabs.public_settings(bar.id, asking.intent)).value.terms
    scheme, amount_minor = transfer_scheme(terms), amount_minor or tab.balance_minor
    if scheme is None:
        raise Denied("transfers_off", "This bar has not set up a bank account for transfers.")
    if tab.balance_minor <= 0:
        raise Denied("tab_settled", "Nothing is due.")
    payee, reference = terms.seller.name or bar.name, f"Tab {tab.number}"
    answer = TransferAnswer(
        scheme=scheme,
        payee=payee,
        account=terms.iban or terms.upi_id,
        amount_minor=amount_minor,
        reference=reference,
        payload=transfer_payload(terms, payee, amount_minor, reference),
    )
    return At(answer, found.index)


@router.on(
    "GET /bars/{bar}/tabs/{tab_id}/transfer/qr",
    "Get a bank transfer QR code",
    "A QR code",
    401,
    409,
    content={_SVG: _TEXT},
)
async def get_tab_transfer_qr(
    asking: PinOrKeyAtBar, tab_id: TabId, services: WithServices, amount_minor: TransferMinor = None
) -> FileAnswer:
    """For banking apps."""
    found = await get_tab_transfer(asking, tab_id, services, amount_minor)
    drawn = qr_svg(found.value["payload"], is_for_banks=True)
    return FileAnswer(drawn, _SVG, index=found.index)


@router.on(
    "POST /bars/{bar}/tabs/{tab_id}/payment-links",
    "Create a payment link",
    "The link",
    401,
    403,
    409,
    status=201,
)
async def create_payment_link(
    asking: PinOrKeyAtBar,
    tab_id: TabId,
    body: NewPaymentLink,
    key: RequiredKey,
    request: Request,
    services: WithServices,
) -> At[PaymentLinkAnswer]:
    """Available to anyone who can view the tab. The payment is recorded automatically within
    seconds."""
    command = AddPaymentLink(tab_id=tab_id, **body.model_dump())
    made = await services.payment_links.create(asking, command, key, shared_url_of(request))
    return made.to(_link_answer)


@router.on(
    "POST /bars/{bar}/payment-links/{link_id}/check",
    "Check a payment link's status",
    "The link",
    401,
    403,
    409,
)
async def check_payment_link(
    asking: PinOrKeyAtBar, link_id: LinkId, services: WithServices
) -> At[PaymentLinkAnswer]:
    """Queries the provider immediately. The payment is never recorded twice."""
    return (await services.payment_links.check(asking, link_id)).to(_link_answer)


@router.on(
    "GET /bars/{bar}/payment-links/{link_id}/qr",
    "Get a payment link's QR code",
    "A QR code",
    401,
    content={_SVG: _TEXT},
)
async def get_payment_link_qr(
    asking: Annotated[AtBar, Access.PIN_OR_KEY | Access.SECRET],
    link_id: LinkId,
    services: WithServices,
) -> FileAnswer:
    """Links to the provider's checkout page."""
    found = await services.tabs.of_tab(asking, PaymentLink, link_id)
    return FileAnswer(await asyncio.to_thread(qr_svg, found.value.it.url), _SVG, index=found.index)


def _link_answer(link: PaymentLink) -> PaymentLinkAnswer:
    return {**copy_fields(PaymentLinkAnswer, link), "receipt_id": link.receipt_id or None}


@router.on("GET /bars/{bar}/receipts", "List receipts", "A page of receipts", 401)
async def list_receipts(
    asking: PinOrKeyAtBar, page: Paging, services: WithServices, number: PrintedNumber = None
) -> At[ReceiptPage]:
    """Staff only. Covers payments and refunds. Each new receipt emits `receipt.issued`."""
    found = await services.tabs.receipts(asking, page.limit, page.cursor, number)
    items = [receipt_answer(found.value, one) for one in found.value.it.items]
    return At(ReceiptPage(items=items, next_cursor=found.value.it.next_cursor), found.index)


@router.on("GET /bars/{bar}/receipts/{receipt_id}", "Get a receipt", "The receipt", 401)
async def get_receipt(
    asking: PinOrKeyAtBar, receipt_id: ReceiptId, services: WithServices
) -> At[ReceiptAnswer]:
    """Available to anyone who can view the tab."""
    return (await services.tabs.of_tab(asking, Receipt, receipt_id)).to(receipt_answer)


@router.on(
    "GET /bars/{bar}/receipts/{receipt_id}/file",
    "Get a receipt to print",
    "The receipt",
    401,
    content={"text/plain": _TEXT},
)
async def get_receipt_file(
    asking: PinOrKeyAtBar, receipt_id: ReceiptId, services: WithServices
) -> FileAnswer:
    """The text is 42 columns wide, for receipt printers."""
    found = await services.tabs.of_tab(asking, Receipt, receipt_id)
    receipt, bar, index = found.value.it, found.value.bar, found.index
    zone = (await services.bars.business_days(bar.id)).timezone_at(receipt.at_ms, bar.timezone)
    return FileAnswer(receipt_text(receipt, zone), "text/plain; charset=utf-8", index=index)


@router.on(
    "POST /bars/{bar}/receipts/{receipt_id}/refunds",
    "Refund a payment",
    "The refund's receipt",
    401,
    403,
    409,
    status=201,
)
async def refund_payment(
    asking: PinOrKeyAtBar,
    receipt_id: ReceiptId,
    body: NewRefund,
    key: RequiredKey,
    services: WithServices,
) -> At[ReceiptAnswer]:
    """Owners only. Records the refund but moves no money: return it by the original payment method
    (cash, terminal, bank or provider), or from the drawer with `in_cash`."""
    fields = body.model_dump(exclude={"lines"})
    command = RefundPayment(receipt_id=receipt_id, lines=tuple(body.lines or ()), **fields)
    return (await services.tabs.book(asking, command, key)).to(receipt_answer)


@router.on(
    "PUT /bars/{bar}/receipts/{receipt_id}/certification",
    "Add a fiscal signature to a receipt",
    "The receipt",
    401,
    403,
    409,
)
async def certify_receipt(
    asking: PinOrKeyAtBar, receipt_id: ReceiptId, body: Certification, services: WithServices
) -> At[ReceiptAnswer]:
    """For certified fiscal devices, once per receipt. BiteByte itself is not certified."""
    command = CertifyReceipt(receipt_id=receipt_id, text=body.text)
    return (await services.tabs.book(asking, command)).to(receipt_answer)
