"""Password resets and address changes, with a real SMTP server."""

import asyncio
from collections.abc import AsyncIterator
from pathlib import Path

import httpx
import pytest
from account_mail import mailed_link, token_of, verify_address
from api_scene import PASSWORD, Http, device, new_number, sign_in, sign_up
from member_waiting import until
from pyotp.totp import TOTP
from smtp_server import SmtpServer, smtp_server

from bitebyte.domain.accounts.account_links import MAILED_LINKS_MAX, AccountLinks
from bitebyte.domain.accounts.installation import INSTALLATION_ID
from bitebyte.main import OpenMember
from bitebyte.service.accounts.administrators import OPERATOR
from bitebyte.service.accounts.throttle import FAILURES_PER_NAME_MAX
from bitebyte.service.kernel.errors import Denied

NEW_PASSWORD = "juniper-and-lime-42"


@pytest.fixture(scope="module")
async def administrator(member: OpenMember, base_url: str) -> AsyncIterator[Http]:
    async with device(base_url) as client:
        person = await sign_up(Http(client), "merchant")
        await member.app.services.moderation.change_account(
            OPERATOR, person.account["id"], is_administrator=True
        )
        yield person


@pytest.fixture
async def smtp(administrator: Http, tmp_path: Path) -> AsyncIterator[SmtpServer]:
    with smtp_server(tmp_path) as server:
        assert (await administrator.send("PUT", "/admin/mail", server.settings())).is_success
        yield server
        assert (await administrator.send("DELETE", "/admin/mail")).is_success


@pytest.fixture
async def user(http: Http) -> Http:
    return await sign_up(http, "customer")


async def request_reset_link(http: Http, email: str, **headers: str) -> httpx.Response:
    return await http.send("POST", "/password-reset-links", {"email": email}, headers=headers)


async def reset(http: Http, link: str, **fields: str) -> str:
    body = {"token": token_of(link), "new_password": NEW_PASSWORD} | fields
    answer = await http.send("POST", "/password-resets", body)
    return "done" if answer.is_success else answer.json()["code"]


async def add_second_factor(user: Http) -> list[str]:
    offer = await user.post("/me/second-factor", {"current_password": PASSWORD})
    code = {"code": TOTP(offer["secret"]).now()}
    return (await user.post("/me/second-factor/activation", code, status=200))["recovery_codes"]


async def change_address(user: Http, smtp: SmtpServer, email: str) -> dict[str, str]:
    change = {"email": email, "current_password": PASSWORD}
    assert (await user.send("POST", "/me/email/change", change)).status_code == 204
    return {"token": token_of(await mailed_link(smtp, email, "confirm-email"))}


async def test_reset_link_works_once_and_ends_all_sessions(
    http: Http, user: Http, smtp: SmtpServer
) -> None:
    email = user.account["email"]
    await request_reset_link(http, email.upper(), Host="elsewhere.example")
    link = await mailed_link(smtp, email, "reset-password")
    assert link.startswith("https://bar.example.org/reset-password#")
    assert await reset(http, link, new_password="password") == "validation_failed"
    await user.get("/me")
    assert sorted(await asyncio.gather(reset(http, link), reset(http, link))) == [
        "done",
        "link_invalid",
    ]
    assert (await user.send("GET", "/me")).status_code == 401
    await http.post("/session", {"email": email, "password": PASSWORD}, status=401)
    assert (await (await sign_in(http, email, NEW_PASSWORD)).get("/me/email"))["is_verified"]
    await asyncio.to_thread(smtp.wait_for, email, "Your password was reset")


async def test_reset_request_does_not_reveal_accounts_by_response_or_log_index(
    http: Http, user: Http, smtp: SmtpServer, member: OpenMember
) -> None:
    count = MAILED_LINKS_MAX + 1
    for email in ("nobody@example.org", user.account["email"]):
        before = member.node.applied_index
        answers = await asyncio.gather(*(request_reset_link(http, email) for _ in range(count)))
        assert {(one.status_code, one.text) for one in answers} == {(204, "")}
        assert member.node.applied_index - before >= count
    await until(lambda: len(smtp.messages) >= MAILED_LINKS_MAX, "the mails")
    assert smtp.recipients == [user.account["email"]] * MAILED_LINKS_MAX


async def test_password_reset_does_not_bypass_the_second_factor(
    http: Http, user: Http, smtp: SmtpServer
) -> None:
    email, codes = user.account["email"], await add_second_factor(user)
    await request_reset_link(http, email)
    link = await mailed_link(smtp, email, "reset-password")
    assert await reset(http, link) == "second_factor_required"
    assert await reset(http, link, code="wrong") == "second_factor_invalid"
    assert await reset(http, link, code=codes[0]) == "done"
    await http.post(
        "/session", {"email": email, "password": NEW_PASSWORD, "code": codes[0]}, status=401
    )
    await sign_in(http, email, NEW_PASSWORD, code=codes[1])
    await asyncio.to_thread(smtp.wait_for, email, "Your password was reset")


async def test_wrong_second_factor_codes_in_a_reset_are_throttled_across_ip_addresses(
    http: Http, user: Http, member: OpenMember, base_url: str
) -> None:
    codes = await add_second_factor(user)
    link = await member.app.services.password_resets.grant(
        user.account["email"], clears_second_factor=False
    )
    assert link.needs_second_factor
    for _ in range(FAILURES_PER_NAME_MAX):
        assert await reset(http, link.path, code="wrong") == "second_factor_invalid"
    async with device(base_url) as elsewhere:
        assert await reset(Http(elsewhere), link.path, code=codes[0]) == "too_many_attempts"


async def test_granted_reset_link_can_clear_a_lost_second_factor_and_is_audited(
    http: Http, user: Http, member: OpenMember, administrator: Http
) -> None:
    email = user.account["email"]
    await add_second_factor(user)
    assert (await request_reset_link(http, email)).json()["code"] == "mail_not_configured"
    link = await member.app.services.password_resets.grant(email, clears_second_factor=True)
    assert (await user.get("/me"))["has_second_factor"]
    assert await reset(http, link.path) == "done"
    assert not (await (await sign_in(http, email, NEW_PASSWORD)).get("/me/email"))["is_verified"]
    events = (await administrator.get("/admin/audit"))["items"]
    actions = [one["action"] for one in events if one["target_id"] == user.account["id"]]
    assert actions == ["reset_password", "grant_password_and_factor_reset"]


async def test_administrator_needs_their_own_password_to_create_a_reset_link(
    http: Http, user: Http, administrator: Http
) -> None:
    path = f"/admin/accounts/{user.account['id']}/password-reset-links"
    body, codes = {"current_password": PASSWORD}, await add_second_factor(user)
    assert (await user.post(path, body, status=403))["code"] == "administrator_required"
    wrong = await administrator.post(path, {"current_password": "wrong"}, status=403)
    assert wrong["code"] == "password_wrong"
    await administrator.post(path.replace(user.account["id"], INSTALLATION_ID), body, status=404)
    link = await administrator.post(path, body)
    assert link["needs_second_factor"]
    assert await reset(http, link["path"]) == "second_factor_required"
    assert await reset(http, link["path"], code=codes[0]) == "done"
    events = (await administrator.get("/admin/audit"))["items"]
    assert [
        (one["action"], one["actor_id"]) for one in events if one["target_id"] == user.account["id"]
    ] == [
        ("reset_password", user.account["id"]),
        ("grant_password_reset", administrator.account["id"]),
    ]


@pytest.mark.parametrize("is_known_device", [False, True])
async def test_a_reset_lifts_the_sign_in_throttle(
    user: Http, member: OpenMember, is_known_device: bool
) -> None:
    services, email, address = member.app.services, user.account["email"], f"hall {new_number()}"
    devices = tuple[str, ...]()

    async def attempt(email: str, password: str) -> str:
        try:
            signed_in = await services.sessions.sign_in(
                email, password, code="", address=address, user_agent="", devices=devices
            )
        except Denied as denied:
            return denied.code
        return signed_in.value.session.token_hash

    if is_known_device:
        devices = (await attempt(email, PASSWORD),)
    for _ in range(FAILURES_PER_NAME_MAX):
        assert await attempt(email, "wrong") == "invalid_credentials"
    assert await attempt(email, PASSWORD) == "too_many_attempts"
    link = await services.password_resets.grant(email, clears_second_factor=False)
    await services.password_resets.reset(token_of(link.path), NEW_PASSWORD, code="", address="away")
    assert await attempt(email, "wrong") == "invalid_credentials"


async def test_undelivered_reset_emails_do_not_count_towards_the_link_limit(
    http: Http, user: Http, smtp: SmtpServer, member: OpenMember
) -> None:
    email, key = user.account["email"], AccountLinks.at(user.account["id"])
    smtp.fail_next(MAILED_LINKS_MAX, 550)
    await asyncio.gather(*(request_reset_link(http, email) for _ in range(MAILED_LINKS_MAX)))

    def purposes() -> set[str]:
        return {link.purpose for link in getattr(member.node.row_in_memory(key), "links", ())}

    await until(lambda: purposes() == {"undelivered"}, "the links to be withdrawn")
    await request_reset_link(http, email)
    assert await reset(http, await mailed_link(smtp, email, "reset-password")) == "done"
    await asyncio.to_thread(smtp.wait_for, email, "Your password was reset")


async def test_malformed_reset_or_confirmation_token_is_refused(http: Http, user: Http) -> None:
    for token in ("", ".", f"{user.account['id']}.{'A' * 43}", f"{user.account['id']}.é"):
        assert await reset(http, f"#{token}") == "link_invalid"
        await user.post("/me/email/confirmation", {"token": token}, status=403)


async def test_verification_email_uses_the_accounts_language_and_verifies_the_address(
    user: Http, smtp: SmtpServer
) -> None:
    await user.send("PATCH", "/me", {"locale": "de"})
    assert not (await user.get("/me/email"))["is_verified"]
    await verify_address(user, smtp)
    assert (await user.get("/me/email"))["is_verified"]
    assert smtp.sent_to(user.account["email"], "E-Mail-Adresse bestätigen")


async def test_email_address_changes_only_when_the_same_account_confirms_it(
    http: Http, user: Http, smtp: SmtpServer, administrator: Http
) -> None:
    old, new = user.account["email"], f"moved-{new_number()}@example.org"
    await user.post("/me/email/change", {"email": new, "current_password": "wrong"}, status=403)
    token = await change_address(user, smtp, new)
    await administrator.post("/me/email/confirmation", token, status=403)
    assert (await user.get("/me"))["email"] == old
    await user.post("/me/email/confirmation", token, status=200)
    await user.post("/me/email/confirmation", token, status=403)
    assert await (await sign_in(http, new)).get("/me/email") == {"email": new, "is_verified": True}
    await http.post("/session", {"email": old, "password": PASSWORD}, status=401)
    await asyncio.to_thread(smtp.wait_for, old, "Your email address was changed")


async def test_email_address_changes_at_once_without_a_mail_server(
    http: Http, user: Http, administrator: Http
) -> None:
    old, new = user.account["email"], f"moved-{new_number()}@example.org"
    path, change = "/me/email/change", {"email": new.upper(), "current_password": PASSWORD}
    await user.post(path, change | {"current_password": "wrong"}, status=403)
    taken = change | {"email": administrator.account["email"].upper()}
    assert (await user.post(path, taken, status=409))["code"] == "email_taken"
    for _ in range(2):
        assert (await user.send("POST", path, change)).status_code == 204
    assert await (await sign_in(http, new)).get("/me/email") == {"email": new, "is_verified": False}
    await http.post("/session", {"email": old, "password": PASSWORD}, status=401)


async def test_taken_email_address_is_reported_only_at_confirmation(
    user: Http, smtp: SmtpServer, administrator: Http
) -> None:
    token = await change_address(user, smtp, administrator.account["email"])
    assert (await user.post("/me/email/confirmation", token, status=409))["code"] == "email_taken"
