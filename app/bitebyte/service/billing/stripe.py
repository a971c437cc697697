"""Stripe Checkout as a payment provider (docs.stripe.com/api/checkout/sessions).

Stripe's library is not used, because it would bypass the address checks in `outbound`.
"""

import re
from dataclasses import dataclass, field
from typing import Annotated, Final
from urllib.parse import urlencode

import msgspec

from bitebyte.service.billing.payment_provider import Charge, Checkout, ProviderError
from bitebyte.service.outbound.public_client import PublicClient

API_URL: Final = "https://api.stripe.com"
_API_VERSION: Final = "2026-12-16.endive"
"""Check every parameter against Stripe's SDK when changing this: versions remove some."""

_HUNDREDTHS: Final = {"ISK": 10_000, "MGA": 1}
"""Hundredths of Stripe's unit per ISO 4217 minor unit, if not 100 (docs.stripe.com/currencies)."""

_THREE_DECIMALS: Final = frozenset({"BHD", "JOD", "KWD", "OMR", "TND"})
"""Stripe takes these in thousandths, and the last digit must be 0 (docs.stripe.com/currencies)."""

_REASON_LENGTH_MAX: Final = 300
"""Two or three sentences, which fit on a phone screen."""
_KEY: Final = re.compile(r"\b[a-z]k_(?:live|test)_\S+")

_PAGE: Final = re.compile(r"https://(?P<host>[a-z0-9.-]+)/")
"""Deliberately strict, so that no browser can parse a different host from the URL."""

_Id = Annotated[str, msgspec.Meta(pattern=r"\A[A-Za-z0-9_]{1,255}\Z")]


class _Session(msgspec.Struct, frozen=True):
    id: _Id
    payment_status: str
    status: str | None = None
    url: Annotated[str, msgspec.Meta(pattern=r"\Ahttps://[!-~]{1,2000}\Z")] | None = None
    payment_intent: _Id | None = None


class _Error(msgspec.Struct, frozen=True):
    message: str


class _Rejection(msgspec.Struct, frozen=True):
    error: _Error


@dataclass(frozen=True)
class Stripe:
    """A `PaymentProvider` for cards and wallets only, because a direct debit takes days."""

    _client: PublicClient
    _url: str
    _secret: str = field(repr=False)

    async def create(self, charge: Charge) -> Checkout:
        if charge.currency == "UGX":
            # Stripe documents UGX with both 0 and 2 decimals. A wrong guess charges a hundredfold.
            raise ProviderError("There are no payment links in UGX. Pay at the bar.")
        amount, rest = divmod(charge.total_minor * _HUNDREDTHS.get(charge.currency, 100), 100)
        if rest:
            raise ProviderError(f"Stripe takes whole {charge.currency} only.")
        if charge.currency in _THREE_DECIMALS and amount % 10:
            raise ProviderError(
                f"Stripe takes {charge.currency} in steps of 0.010 only. Adjust the amount or tip."
            )
        form = {
            "mode": "payment",
            # New accounts can default to Managed Payments, which makes Stripe the seller.
            "managed_payments[enabled]": "false",
            "allowed_payment_method_types[0]": "card",
            "line_items[0][quantity]": 1,
            "line_items[0][price_data][currency]": charge.currency.lower(),
            "line_items[0][price_data][unit_amount]": amount,
            "line_items[0][price_data][product_data][name]": charge.title,
            "success_url": charge.return_url,
            "cancel_url": charge.return_url,
            "expires_at": charge.expires_at_ms // 1000,
        }
        made = await self._call("POST", "", urlencode(form).encode())
        # A mock of Stripe, which only a development node can call, hosts its own pages.
        if self._url == API_URL and self._client.has_list and not self._is_trusted(made.url):
            raise ProviderError(
                "Stripe's checkout page is not at stripe.com. Allow the custom domain with "
                "--outbound-host."
            )
        return made

    async def look_up(self, reference: str) -> Checkout:
        """Uses `payment_status`, because a session can be complete but unpaid."""
        return await self._call("GET", f"/{reference}", b"")

    async def cancel(self, reference: str) -> Checkout:
        """Stripe expires a session only while it is open."""
        return await self._call("POST", f"/{reference}/expire", b"")

    def _reason_in(self, body: bytes) -> str:
        """Returns Stripe's message from a 400 response, with API keys redacted."""
        try:
            message = msgspec.json.decode(body, type=_Rejection).error.message
        except msgspec.DecodeError:
            return "no reason was given."
        hidden = _KEY.sub("…", message.replace(self._secret, "…"))
        return " ".join(hidden.split())[:_REASON_LENGTH_MAX]

    def _is_trusted(self, page_url: str) -> bool:
        """Returns whether a guest may be redirected to the page."""
        page = _PAGE.match(page_url)
        return page is not None and (
            page["host"].endswith(".stripe.com") or self._client.is_listed(page["host"], 443)
        )

    async def _call(self, method: str, path: str, body: bytes) -> Checkout:
        headers = {
            "Authorization": f"Bearer {self._secret}",
            "Stripe-Version": _API_VERSION,
            "Content-Type": "application/x-www-form-urlencoded",
        }
        url = f"{self._url}/v1/checkout/sessions{path}"
        answer = await self._client.ask(method, url, body, headers)
        if answer.status in {401, 403}:
            raise ProviderError("Stripe does not accept the bar's key.")
        if answer.status == 400:
            raise ProviderError(f"Stripe rejected the request: {self._reason_in(answer.body)}")
        if answer.outcome != "accepted":
            raise ProviderError(f"Stripe did not respond ({answer.status or answer.outcome}).")
        try:
            session = msgspec.json.decode(answer.body, type=_Session)
        except msgspec.DecodeError:
            raise ProviderError("Stripe returned an invalid response.") from None
        unpaid = "expired" if session.status == "expired" else "pending"
        status = "paid" if session.payment_status == "paid" else unpaid
        return Checkout(session.id, session.url or "", status, session.payment_intent or "")
