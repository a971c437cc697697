"""The fifty checks of accounts, sessions, authorisation, browsers and HTTP that every release has
to pass (after ASVS 5.0 and the OWASP API top ten).

A test that covers a check is marked with its number: `security_check(13, 15)`. NOT_TESTED gives a
reason for each check without a test. The last test here fails if a number is in neither.
"""

import re
from pathlib import Path
from typing import Any, Final, cast

import pytest
import structlog
from api_scene import PASSWORD, BarScene, Http, new_number, order, sign_up
from fastapi import FastAPI, Request

from bitebyte.api.http.cookies import SESSION_COOKIE
from bitebyte.api.http.deps import AppState, address_of, expects_https
from bitebyte.api.http.event_stream import OpenStreams
from bitebyte.api.http.settings import ApiSettings
from bitebyte.telemetry.catalogue.orders import OrderMetrics
from bitebyte.telemetry.registry import Registry

NOT_TESTED: Final = {
    16: "Does not apply: sessions are opaque; no JWT is taken anywhere.",
    17: "Does not apply: there are no refresh tokens.",
    38: "The site's alone: `web/src/app/router.test.ts`.",
    49: "Imports are bounded and parsed off the event loop; tried with the menu files.",
}
PARTLY: Final = {
    12: "A session ends after four hours without use, not after thirty minutes: a phone in a pocket"
    " goes on through the evening.",
    13: "Accounts can be deleted by their owners, and not disabled.",
    20: "There is no first merchant with a setup secret: anybody may open a bar of their own.",
    29: "Ids hold 62 random bits; asking for unknown ones is not limited.",
    41: "Tried at a node, not through an ingress.",
    47: "Guests without an account are limited; who has one is where the bar says so.",
}
"""The checks that are tested but only partly met."""


@pytest.mark.security_check(10)
async def test_sign_in_issues_a_new_token_and_ignores_a_planted_cookie(http: Http) -> None:
    customer = await sign_up(http, "customer")
    planted = "a" * 43
    answer = await http.send(
        "POST",
        "/session",
        {"email": customer.account["email"], "password": PASSWORD},
        headers={"Cookie": f"bitebyte_session={planted}", "Sec-Fetch-Site": "same-origin"},
    )
    assert answer.json()["token"] not in {planted, customer.token}
    old = await http.send("GET", "/me", headers={"Authorization": f"Bearer {planted}"})
    assert old.status_code == 401


@pytest.mark.security_check(19, 50)
async def test_log_holds_no_password_token_or_email_address(http: Http) -> None:
    forged = f"mia-{new_number()}@example.org"
    with structlog.testing.capture_logs() as lines:
        customer = await sign_up(http, "customer")
        await http.send("POST", "/session", {"email": forged, "password": f"{PASSWORD}!"})
        await http.send("POST", "/accounts", {"email": forged, "password": PASSWORD, "role": 1})
        await http.send("GET", "/me", headers={"Authorization": f"Bearer {PASSWORD}"})
        await customer.send("DELETE", "/session")
    told = repr(lines)
    events = [line["event"] for line in lines]
    assert "session.opened" in events
    assert "session.refused" in events
    assert PASSWORD not in told
    assert customer.token is not None
    assert customer.token not in told
    assert forged not in told, "unknown addresses are personal data"


@pytest.mark.parametrize("name", ["admin", "root", "merchant", "demo"])
@pytest.mark.security_check(20)
async def test_there_are_no_default_accounts(name: str, http: Http) -> None:
    for email in (name, f"{name}@example.org", f"{name}@localhost"):
        answer = await http.send("POST", "/session", {"email": email, "password": name})
        assert answer.status_code in {401, 422}


@pytest.mark.security_check(26)
async def test_customer_responses_have_no_staff_only_fields(scene: BarScene) -> None:
    placed = await order(scene.customer, scene.bar.slug, scene.bar.martini)
    assert "customer_name" not in placed
    assert all("actor_id" not in step for step in placed["history"])
    menu = (await scene.customer.send("GET", f"/bars/{scene.bar.slug}/menu")).text
    for word in ("ingredient_id", "on_hand", "threshold", "cost", "password", "email"):
        assert word not in menu


@pytest.mark.security_check(31)
async def test_https_session_cookie_is_secure_and_host_only() -> None:
    cookie = SESSION_COOKIE.header("t", age_s_max=1, is_secure=True)
    assert cookie.startswith("__Host-")
    assert {"Path=/", "HttpOnly", "SameSite=Lax", "Secure"} <= set(cookie.split("; "))
    assert "Domain" not in cookie


@pytest.mark.parametrize(
    ("proxies", "told", "address"),
    [
        (0, "6.6.6.6", "10.0.0.9"),
        (1, "6.6.6.6, 1.2.3.4", "1.2.3.4"),
        (2, "6.6.6.6, 1.2.3.4, 10.0.0.1", "1.2.3.4"),
        (1, "", "10.0.0.9"),
        (2, "1.2.3.4", "10.0.0.9"),
    ],
)
@pytest.mark.security_check(42)
async def test_client_address_is_taken_only_from_trusted_proxies(
    proxies: int, told: str, address: str
) -> None:
    streams = OpenStreams(1, OrderMetrics(Registry()))
    state = AppState(cast("Any", None), ApiSettings(proxies=proxies), streams, 1)
    api = FastAPI()
    api.state.bitebyte = state
    headers = [(b"x-forwarded-for", told.encode())] if told else []
    scope = {"type": "http", "app": api, "headers": headers, "client": ("10.0.0.9", 1)}
    assert address_of(Request(scope)) == address


@pytest.mark.parametrize(
    ("headers", "is_secure"),
    [
        ({}, False),
        ({"origin": "http://127.0.0.1:8000", "cookie": "bitebyte_session=t"}, False),
        ({"host": "bar.example.com"}, True),
        ({"x-forwarded-for": "192.0.2.1"}, True),
        # By default, nginx replaces Host with the upstream's address and adds no X-Forwarded-For.
        ({"origin": "https://bar.example.com"}, True),
        ({"cookie": "__Host-bitebyte_session=t"}, True),
        ({"x-forwarded-proto": "https"}, True),
        ({"forwarded": "proto=https"}, True),
    ],
)
async def test_cookies_are_secure_behind_a_proxy_except_on_a_direct_port_forward(
    headers: dict[str, str], is_secure: bool
) -> None:
    streams = OpenStreams(1, OrderMetrics(Registry()))
    api = FastAPI()
    api.state.bitebyte = AppState(cast("Any", None), ApiSettings(proxies=1), streams, 1)
    sent = {"host": "127.0.0.1:8000"} | headers
    raw = [(name.encode(), value.encode()) for name, value in sent.items()]
    scope = {"type": "http", "scheme": "http", "app": api, "headers": raw}
    assert expects_https(Request(scope | {"client": ("127.0.0.1", 1)})) is is_secure


@pytest.mark.security_check(37)
async def test_markup_in_a_name_stays_text(customer: Http) -> None:
    name = "<img src=x onerror=alert(1)>"
    answer = await customer.send("PATCH", "/me", {"display_name": name})
    assert answer.json()["display_name"] == name
    assert answer.headers["Content-Type"] == "application/json"
    assert answer.headers["X-Content-Type-Options"] == "nosniff"


def test_every_check_has_a_test_or_a_reason() -> None:
    tested = set[int]()
    for file in Path(__file__).parents[1].rglob("test_*.py"):
        for numbers in re.findall(
            r"\n@pytest\.mark\.security_check\(([\d, ]+)\)", file.read_text(encoding="utf-8")
        ):
            tested |= set(map(int, numbers.split(",")))
    assert tested | NOT_TESTED.keys() == set(range(1, 51))
    assert not tested & NOT_TESTED.keys(), "remove tested checks from NOT_TESTED"
    assert PARTLY.keys() <= tested
