"""Tests that a new password revokes the credentials created under the old one."""

from typing import Any

import pytest
from administrator_steps import new_administrator, outcome
from api_scene import PASSWORD, BarScene, Http, hire, sign_in, sign_up
from counter_steps import SWITCH, with_pin
from tab_counter import Counter, open_counter

from bitebyte.main import OpenMember
from bitebyte.service.accounts.passwords import Passwords

NEW_PASSWORD = "juniper-and-lime-42"


async def reset(member: OpenMember, who: Http) -> Http:
    """Resets the account's password and returns a client signed in with the new one."""
    email = who.account["email"]
    link = await member.app.services.password_resets.grant(email, clears_second_factor=False)
    body = {"token": link.path.partition("#")[2], "new_password": NEW_PASSWORD}
    assert await outcome(Http(who.client), "POST /password-resets", body) == "ok"
    return await sign_in(who, email, NEW_PASSWORD)


async def change(member: OpenMember, who: Http) -> Http:
    body = {"current_password": PASSWORD, "new_password": NEW_PASSWORD}
    assert await outcome(who, "PUT /me/password", body) == "ok"
    return who


async def co_owner(at: Counter, who: Http) -> Http:
    await hire(at.scene.merchant, at.bar.slug, who, "owner")
    return who


@pytest.mark.parametrize("replace_password", [reset, change])
async def test_new_password_revokes_pins_and_handed_over_sessions(
    scene: BarScene, member: OpenMember, http: Http, replace_password: Any
) -> None:
    owner, counters = await sign_up(http, "merchant"), [await open_counter(scene) for _ in range(2)]
    pins = [await with_pin(at, await co_owner(at, owner)) for at in counters]
    at = counters[0]
    colleague, tablets = await with_pin(at, scene.bartender), list[Http]()
    for first in (owner, scene.merchant):
        tablet = await sign_in(http, first.account["email"])
        for _ in range(2):
            tablet = Http(http.client, (await at.do(SWITCH, colleague, by=tablet))["token"])
        tablets.append(tablet)
    await replace_password(member, owner)
    for one, pin in zip(counters, pins, strict=True):
        assert await one.refused(SWITCH, pin, by=scene.bartender) == "pin_not_set"
    assert [await outcome(one, "GET /me") for one in tablets] == ["not_authenticated", "ok"]
    await at.do(SWITCH, colleague, by=tablets[1])


async def test_password_reset_revokes_only_that_accounts_invitations_links_and_webhooks(
    scene: BarScene, member: OpenMember, http: Http, base_url: str
) -> None:
    at = await open_counter(scene)
    owner = await co_owner(at, await new_administrator(member, http))
    invitations = list[dict[str, str]]()
    for number, who in enumerate((owner, scene.merchant)):
        invitations.append(await at.do("POST /invitations", {"role": "owner"}, by=who))
        hook = {"url": f"{base_url}/{number}", "events": ["stock.low"]}
        await at.do("POST /webhooks", hook, by=who)
    await owner.post("/admin/invitations", {})
    service = {"name": "Chat", "url": base_url.replace("http", "ntfy") + "/alerts?mode=private"}
    await owner.post("/admin/notification-services", service | {"email": owner.account["email"]})
    assert owner.token
    services = member.app.services
    caller = await services.sessions.authenticate(owner.token)
    granted = await services.password_resets.grant_as(caller, scene.customer.account["id"])
    owner = await reset(member, owner)
    redeeming = {"token": granted.value.path.partition("#")[2], "new_password": NEW_PASSWORD}
    assert await outcome(http, "POST /password-resets", redeeming) == "link_invalid"
    assert [one["id"] for one in (await at.do("GET /invitations"))["items"]] == [
        invitations[1]["id"]
    ]
    assert [one["state"] for one in (await at.do("GET /webhooks"))["items"]] == ["off", "on"]
    logged = {one["action"] for one in (await at.do("GET /audit"))["items"][:2]}
    assert logged == {"withdraw_invitation", "change_webhook"}
    assert (await owner.get("/admin/invitations"))["items"] == []
    assert [one["topics"] for one in (await owner.get("/me/destinations"))["items"]] == [[]]


async def test_pin_set_concurrently_with_a_password_reset_is_refused(
    scene: BarScene, member: OpenMember, http: Http, monkeypatch: pytest.MonkeyPatch
) -> None:
    at, real_hash = await open_counter(scene), Passwords.hash
    owner = await co_owner(at, await sign_up(http, "merchant"))

    async def hash_after_reset(passwords: Passwords, secret: str) -> str:
        monkeypatch.undo()
        await reset(member, owner)
        return await real_hash(passwords, secret)

    monkeypatch.setattr(Passwords, "hash", hash_after_reset)
    pin = {"current_password": PASSWORD, "pin": "2580"}
    assert await at.refused("PUT /register/pin", pin, by=owner) == "not_authenticated"
    switch = {"account_id": owner.account["id"], "pin": "2580"}
    assert await at.refused(SWITCH, switch, by=scene.bartender) == "pin_not_set"
