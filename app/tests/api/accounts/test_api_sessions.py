"""Tests sign-in and sign-out: cookies, bearer tokens, cross-site requests and throttling."""

import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

import httpx
import pyotp
import pytest
from api_scene import (
    PASSWORD,
    BarScene,
    Http,
    device,
    new_address,
    new_number,
    set_up_table,
    sign_up,
)

from bitebyte.domain.accounts.account import Account
from bitebyte.domain.accounts.sessions import Session
from bitebyte.domain.kernel.entity import Key
from bitebyte.main import OpenMember
from bitebyte.service.kernel.tokens import token_hash

OWN = {"Sec-Fetch-Site": "same-origin"}


@asynccontextmanager
async def _browser(
    base_url: str, email: str, *, address: str | None = None
) -> AsyncIterator[httpx.AsyncClient]:
    """A client that is signed in by cookie."""
    async with device(base_url, address=address) as client:
        answer = await client.post("/api/v1/session", json={"email": email, "password": PASSWORD})
        assert answer.status_code == 201
        yield client


@pytest.mark.security_check(31)
async def test_session_and_device_cookies_are_http_only_and_same_site(http: Http) -> None:
    customer = await sign_up(http, "customer")
    answer = await http.send(
        "POST", "/session", {"email": customer.account["email"], "password": PASSWORD}
    )
    cookies = answer.headers.get_list("set-cookie")
    session = next(cookie for cookie in cookies if cookie.startswith("bitebyte_session="))
    assert {part.strip() for part in session.split(";")[1:]} == {
        "Path=/", "Max-Age=43200", "HttpOnly", "SameSite=Lax",
    }  # fmt: skip
    assert any(cookie.startswith("bitebyte_index=") for cookie in cookies)
    known = next(cookie for cookie in cookies if cookie.startswith("bitebyte_device="))
    assert {"HttpOnly", "SameSite=Lax"} <= {part.strip() for part in known.split(";")[1:]}


async def test_session_cookie_authenticates_until_sign_out(base_url: str, customer: Http) -> None:
    async with _browser(base_url, customer.account["email"]) as browser:
        token = browser.cookies["bitebyte_session"]
        assert (await browser.get("/api/v1/me")).json()["id"] == customer.account["id"]
        answer = await browser.delete("/api/v1/session", headers=OWN)
        assert answer.status_code == 204
        assert "bitebyte_session" not in browser.cookies
        replayed = await browser.get("/api/v1/me", headers={"Authorization": f"Bearer {token}"})
        assert (replayed.status_code, replayed.json()["code"]) == (401, "not_authenticated")
        assert replayed.headers["WWW-Authenticate"].startswith("Bearer")


@pytest.mark.parametrize(
    ("headers", "status"),
    [
        ({"Sec-Fetch-Site": "same-origin"}, 200),
        ({"Sec-Fetch-Site": "cross-site"}, 403),
        ({"Sec-Fetch-Site": "same-site"}, 403),
        ({"Origin": "https://evil.example"}, 403),
        ({"Origin": "null"}, 403),
        ({"Origin": "http://HOST.evil.example"}, 403),
        ({"Origin": "http://HOST"}, 200),
        ({}, 200),
    ],
)
@pytest.mark.security_check(32)
async def test_cookie_authenticated_write_is_refused_from_another_origin(
    headers: dict[str, str], status: int, base_url: str, customer: Http
) -> None:
    host = base_url.removeprefix("http://")
    sent = {name: value.replace("HOST", host) for name, value in headers.items()}
    async with _browser(base_url, customer.account["email"]) as browser:
        answer = await browser.patch("/api/v1/me", json={"locale": "en"}, headers=sent)
        assert answer.status_code == status, answer.text
        # Reads are safe, because another site's script cannot see the response.
        assert (await browser.get("/api/v1/me", headers=sent)).status_code == 200


async def test_ordering_by_cookie_from_another_site_is_refused(
    base_url: str, scene: BarScene
) -> None:
    email = scene.customer.account["email"]
    async with _browser(base_url, email) as browser:
        answer = await browser.post(
            f"/api/v1/bars/{scene.bar.slug}/orders",
            json={"lines": [{"product_id": scene.bar.martini, "quantity": 1}]},
            headers={"Idempotency-Key": "cross", "Sec-Fetch-Site": "cross-site"},
        )
        assert (answer.status_code, answer.json()["code"]) == (403, "cross_site_request")


@pytest.mark.parametrize("token", ["x", "a" * 43, "a" * 44, "a\u00e9", "../../etc", "a b"])
async def test_invalid_bearer_token_gets_401(token: str, http: Http) -> None:
    answer = await http.client.get(
        "/api/v1/me", headers=[(b"authorization", f"Bearer {token}".encode())]
    )
    assert answer.status_code == 401


@pytest.mark.security_check(5)
async def test_wrong_password_and_unknown_email_get_the_same_response(http: Http) -> None:
    customer = await sign_up(http, "customer")
    answers = [
        await http.send("POST", "/session", {"email": email, "password": "not the right one"})
        for email in (customer.account["email"], f"nobody-{new_number()}@example.org")
    ]
    assert [answer.status_code for answer in answers] == [401, 401]
    one, other = ({**answer.json(), "request_id": ""} for answer in answers)
    assert one == other
    assert one["code"] == "invalid_credentials"


@pytest.mark.security_check(7, 42)
async def test_sign_in_gets_429_with_retry_after_following_ten_wrong_passwords(http: Http) -> None:
    customer = await sign_up(http, "customer")
    guess = {"email": customer.account["email"], "password": "not the right one"}
    for n in range(10):
        # Forged forwarding headers must not reset the count.
        claim = {"X-Forwarded-For": f"10.0.0.{n}", "X-Real-IP": f"10.0.0.{n}"}
        answer = await http.send("POST", "/session", guess, headers=claim)
        assert answer.status_code == 401
    stopped = await http.send("POST", "/session", {**guess, "password": PASSWORD})
    assert (stopped.status_code, stopped.json()["code"]) == (429, "too_many_attempts")
    assert 0 < int(stopped.headers["Retry-After"]) <= 601


async def _sign_in(
    client: httpx.AsyncClient, email: str, password: str = PASSWORD, *, code: str = ""
) -> str:
    """Signs in as a browser with its cookies. Returns "ok" or the error code."""
    body = {"email": email, "password": password, "code": code}
    answer = await client.post("/api/v1/session", json=body, headers=OWN)
    return "ok" if answer.status_code == 201 else answer.json()["code"]


@pytest.mark.parametrize("way", ["password", "table"])
@pytest.mark.parametrize("said", ["Sec-Fetch-Site", "Origin", "nothing"])
async def test_new_session_ends_a_browsers_previous_session_but_not_an_api_clients(
    way: str, said: str, base_url: str, http: Http, scene: BarScene
) -> None:
    elsewhere = await sign_up(http, "customer")
    path, body = "/session", {"email": elsewhere.account["email"], "password": PASSWORD}
    if way == "table":
        table = await set_up_table(scene.merchant, scene.bar.slug)
        path = f"/bars/{scene.bar.slug}/tables/{table['id']}/guests"
        body = {"code": table["code"], "display_name": "Ada"}
    headers = {"Sec-Fetch-Site": OWN, "Origin": {"Origin": base_url}, "nothing": {}}[said]
    async with _browser(base_url, elsewhere.account["email"]) as client:
        before = Http(http.client, client.cookies["bitebyte_session"])
        assert await _sign_in(client, elsewhere.account["email"], "wrong") == "invalid_credentials"
        await before.get("/me")
        await Http(client).post(path, body, headers=headers)
        await Http(client).get("/me")
    assert (await before.send("GET", "/me")).status_code == (200 if said == "nothing" else 401)
    await elsewhere.get("/me")


async def test_guest_who_joins_another_table_keeps_their_first_session(
    base_url: str, http: Http, scene: BarScene
) -> None:
    tokens = []
    async with device(base_url) as client:
        for _ in range(2):
            table = await set_up_table(scene.merchant, scene.bar.slug)
            path = f"/bars/{scene.bar.slug}/tables/{table['id']}/guests"
            body = {"code": table["code"], "display_name": "Ada"}
            tokens.append((await Http(client).post(path, body, headers=OWN))["token"])
    for token in tokens:
        await Http(http.client, token).get("/me")


async def _trigger_throttle(base_url: str, email: str, address: str) -> None:
    """Triggers the sign-in throttle with wrong passwords from an IP address that all share."""
    async with device(base_url, address=address) as stranger:
        for _ in range(10):
            assert await _sign_in(stranger, email, "not the right one") == "invalid_credentials"
        assert await _sign_in(stranger, email) == "too_many_attempts"


async def test_sign_in_throttle_does_not_lock_out_a_known_device(base_url: str, http: Http) -> None:
    email, address = (await sign_up(http, "merchant")).account["email"], new_address()
    async with _browser(base_url, email, address=address) as browser:
        assert (await browser.delete("/api/v1/session", headers=OWN)).status_code == 204
        await _trigger_throttle(base_url, email, address)
        # The device stays known after a sign-out and after a password change.
        for password in (PASSWORD, "quite another phrase"):
            assert await _sign_in(browser, email, password) == "ok"
            body = {"current_password": password, "new_password": "quite another phrase"}
            changed = await browser.put("/api/v1/me/password", json=body, headers=OWN)
            assert changed.status_code == 200, changed.text


async def test_device_cookie_skips_the_throttle_only_for_accounts_that_signed_in_there(
    base_url: str, http: Http
) -> None:
    ada, bob, eve = [(await sign_up(http, "merchant")).account["email"] for _ in range(3)]
    address = new_address()
    async with (
        _browser(base_url, ada, address=address) as tablet,
        _browser(base_url, eve, address=address) as other,
    ):
        assert await _sign_in(tablet, bob) == "ok"
        for email in (ada, bob):
            await _trigger_throttle(base_url, email, address)
        assert [await _sign_in(tablet, email) for email in (ada, bob, ada)] == ["ok"] * 3
        assert await _sign_in(other, ada) == "too_many_attempts"
        for made_up in ("a" * 64, "0" * 64 + "." + "f" * 64, "x", "." * 5_000, ""):
            other.cookies = httpx.Cookies({"bitebyte_device": made_up})
            assert await _sign_in(other, ada) == "too_many_attempts"


async def test_stolen_device_cookie_does_not_authenticate_and_allows_only_ten_guesses(
    base_url: str, http: Http
) -> None:
    email = (await sign_up(http, "merchant")).account["email"]
    async with _browser(base_url, email) as browser, device(base_url) as thief:
        stolen = browser.cookies["bitebyte_device"]
        thief.cookies.set("bitebyte_device", stolen)
        assert (await thief.get("/api/v1/me")).status_code == 401
        bearer = {"Authorization": f"Bearer {stolen}"}
        assert (await thief.get("/api/v1/me", headers=bearer)).status_code == 401
        heard = [await _sign_in(thief, email, "not the right one") for _ in range(11)]
        assert heard == ["invalid_credentials"] * 10 + ["too_many_attempts"]


async def test_one_time_code_guesses_are_throttled_on_a_known_device_too(
    base_url: str, owner: Http
) -> None:
    email = owner.account["email"]
    async with _browser(base_url, email) as browser:
        offer = await owner.post("/me/second-factor", {"current_password": PASSWORD})
        codes = pyotp.TOTP(offer["secret"])
        now_s = int(time.time())
        await owner.post("/me/second-factor/activation", {"code": codes.at(now_s - 30)}, status=200)
        heard = [await _sign_in(browser, email, code=f"{n:06}") for n in range(11)]
        assert heard == ["second_factor_invalid"] * 10 + ["too_many_attempts"]
        # A session on another device is not throttled.
        body = {"current_password": PASSWORD}
        assert (await owner.send("POST", "/me/second-factor/deactivation", body)).status_code == 204


@pytest.mark.parametrize(
    ("password", "reason"),
    [
        ("7 chars", "at least 8 characters"),
        ("a" * 129, "at most 128 characters"),
        ("Password123", "most common"),
        ("bitebyte2026", "most common"),
        ("greyhoun", "most common"),
        ("someone@example.org", "your e-mail address"),
        ("with a \x00 inside", "control characters"),
    ],
)
@pytest.mark.security_check(1, 2)
async def test_weak_or_invalid_password_is_refused_with_the_reason(
    password: str, reason: str, http: Http
) -> None:
    body = {"email": "someone@example.org", "display_name": "S", "role": "customer"}
    answer = await http.send("POST", "/accounts", {**body, "password": password})
    assert answer.status_code == 422
    fault = answer.json()["errors"][0]
    assert fault["pointer"] == "/password"
    assert reason in fault["message"]
    assert password not in answer.text


@pytest.mark.parametrize(
    "password", ["eight ch", "  spaces count  ", "🍸🍸🍸🍸🍸🍸🍸🍸", "a" * 128]
)
@pytest.mark.security_check(1, 3)
async def test_long_and_unusual_passwords_must_match_exactly(password: str, http: Http) -> None:
    email = f"odd-{new_number()}@example.org"
    await http.post(
        "/accounts",
        {"email": email, "password": password, "display_name": "O", "role": "customer"},
    )
    await http.post("/session", {"email": email, "password": password})
    for wrong in (password[:-1], password.strip() + "!", password.swapcase() + " "):
        answer = await http.send("POST", "/session", {"email": email, "password": wrong})
        # One of the wrong passwords exceeds the maximum length.
        assert answer.status_code == (401 if len(wrong) <= 128 else 422)


@pytest.mark.security_check(4, 9)
async def test_replicated_state_holds_no_plaintext_token_or_password(
    member: OpenMember, customer: Http
) -> None:
    assert customer.token is not None
    session_key = Key(Session.KIND, (token_hash(customer.token),))
    account_key = Key(Account.KIND, (customer.account["id"],))
    rows = await member.node.rows((session_key, account_key))
    assert set(rows) == {session_key, account_key}
    assert customer.token not in repr(rows)
    assert PASSWORD not in repr(rows)
    account = rows[account_key]
    assert isinstance(account, Account)
    assert account.password_hash.startswith("$argon2id$")
