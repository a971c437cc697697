"""A fake of Stripe's Checkout Sessions API on loopback, written from Stripe's API reference.

It acts as an account with Managed Payments on by default, which its owner cannot turn off.
"""

import asyncio
import json
import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, closing, suppress
from typing import Any
from urllib.parse import parse_qsl

SECRET = "rk_test_double"
API_VERSION = "2026-12-16.endive"
"""The version of stripe-python 17.2.0, whose `SessionCreateParams` has all of these parameters."""
_PRICE = "line_items[0][price_data]"
_REQUIRED = {
    "mode",
    "success_url",
    "line_items[0][quantity]",
    f"{_PRICE}[currency]",
    f"{_PRICE}[product_data][name]",
}
_KNOWN = _REQUIRED | {
    "allowed_payment_method_types[0]",
    "cancel_url",
    "expires_at",
    "managed_payments[enabled]",
    f"{_PRICE}[unit_amount]",
}


class StripeDouble:
    """Stores checkout sessions. A test calls `pay` to simulate the guest's payment."""

    def __init__(self) -> None:
        self.url = ""
        self.sessions: list[dict[str, Any]] = []
        self.targets: list[str] = []
        """The method and path of each request."""

    def pay(self) -> None:
        """Marks the newest session as paid."""
        self.sessions[-1].update(
            status="complete", payment_status="paid", payment_intent="pi_1", url=None
        )

    async def answer(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with closing(writer), suppress(asyncio.IncompleteReadError, ConnectionError):
            target, *lines = (await reader.readuntil(b"\r\n\r\n")).decode().strip().split("\r\n")
            headers = {name.lower(): value for name, value in (x.split(": ", 1) for x in lines)}
            body = await reader.readexactly(int(headers.get("content-length", 0)))
            status, told = 401, {"error": {"message": f"Invalid: {headers['authorization']}"}}
            if headers["stripe-version"] != API_VERSION:
                status, told = 400, {"error": {"message": "This API version is not supported."}}
            elif headers["authorization"] == f"Bearer {SECRET}":
                status, told = self._route(target.rsplit(" ", 1)[0], dict(parse_qsl(body.decode())))
            writer.write(f"HTTP/1.1 {status} Told\r\n\r\n{json.dumps(told)}".encode())
            await writer.drain()

    def _route(self, target: str, form: dict[str, str]) -> tuple[int, Any]:
        self.targets.append(target)
        for one in self.sessions:
            if target == f"POST /v1/checkout/sessions/{one['id']}/expire":
                if one["status"] != "open":
                    return 400, {"error": {"message": "Only open sessions can be expired."}}
                one.update(status="expired", url=None)
                return 200, one
        if target != "POST /v1/checkout/sessions":
            found = [
                one for one in self.sessions if target == f"GET /v1/checkout/sessions/{one['id']}"
            ]
            return (200, found[0]) if found else (404, {"error": {"code": "resource_missing"}})
        if unknown := form.keys() - _KNOWN:
            return 400, {"error": {"message": f"Received unknown parameter: {min(unknown)}"}}
        if form.get("managed_payments[enabled]") != "false":
            return 400, {"error": {"message": "Managed Payments is enabled by default."}}
        amount, lifetime_s = (
            int(form[f"{_PRICE}[unit_amount]"]),
            int(form["expires_at"]) - time.time(),
        )
        if amount < 50:
            return 400, {"error": {"message": f"The total must be at least 0.50 for {SECRET}"}}
        if _REQUIRED - form.keys() or not 1800 <= lifetime_s <= 86_400:
            return 400, {"error": {"type": "invalid_request_error"}}
        name = f"cs_test_{len(self.sessions)}"
        session = {
            "id": name,
            "object": "checkout.session",
            "amount_total": amount,
            "currency": form[f"{_PRICE}[currency]"],
            "status": "open",
            "payment_status": "unpaid",
            "payment_intent": None,
            "url": f"https://checkout.invalid/c/pay/{name}",
        }
        self.sessions.append(session)
        return 200, session


@asynccontextmanager
async def stripe_double() -> AsyncIterator[StripeDouble]:
    double = StripeDouble()
    async with await asyncio.start_server(double.answer, "127.0.0.1", 0) as server:
        double.url = f"http://127.0.0.1:{server.sockets[0].getsockname()[1]}"
        yield double
