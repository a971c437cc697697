"""Tests switching staff by PIN, and bartender permissions."""

import asyncio
from collections import Counter as Tally

from api_scene import PASSWORD, BarScene, Http, hire, sign_in
from counter_steps import SWITCH, with_pin
from tab_counter import open_counter


async def test_pin_switch_replaces_the_session_and_limits_it_to_this_bar(
    scene: BarScene, http: Http
) -> None:
    at = await open_counter(scene)
    credentials = {"email": scene.bartender.account["email"], "password": PASSWORD}
    first = await http.post("/session", credentials)
    before = Http(http.client, first["token"])
    second = await at.do(SWITCH, await with_pin(at, scene.merchant), by=before)
    owner = Http(http.client, second["token"])
    assert second["expires_at"] == first["expires_at"]
    assert await at.refused("GET /till", by=before) == "not_authenticated"
    await at.do("GET /till/reports", by=owner)
    assert (await owner.get(f"/ingredients/{at.bar.gin}"))["name"] == "Gin"
    order = {"lines": [{"product_id": scene.bar.martini, "quantity": 1}]}
    for method, path, body in (
        ("GET", f"/bars/{scene.bar.slug}/till", None),
        ("GET", f"/bars/{scene.bar.slug}/queue", None),
        ("POST", f"/bars/{scene.bar.slug}/orders", order),
        ("GET", f"/ingredients/{scene.bar.gin}", None),
        ("GET", "/me/sessions", None),
        ("PATCH", "/me", {"display_name": "Somebody"}),
        ("POST", f"/bars/{at.bar.slug}/invitations", {"role": "owner"}),
    ):
        response = await owner.send(method, path, body, headers={"Idempotency-Key": "by-pin"})
        assert response.json().get("code") == "password_required", path


async def test_five_wrong_pins_lock_the_pin_until_it_is_set_again(
    scene: BarScene, http: Http
) -> None:
    at = await open_counter(scene)
    tablet = await sign_in(http, scene.merchant.account["email"])
    right = await with_pin(at, scene.bartender)
    wrong = right | {"pin": "0000"}
    codes = await asyncio.gather(*(at.refused(SWITCH, wrong, by=tablet) for _ in range(7)))
    assert Tally(codes) == {"pin_wrong": 4, "pin_locked": 3}
    assert await at.refused(SWITCH, right, by=tablet) == "pin_locked"
    await with_pin(at, scene.bartender)
    assert await at.refused(SWITCH, wrong, by=tablet) == "pin_wrong"
    assert "4 to 8 digits" in (await at.send(SWITCH, right | {"pin": "12"}, by=tablet)).text
    await at.do(SWITCH, right, by=tablet)
    staff = (await at.do("GET /register"))["staff"]
    assert [one["pin_attempts_left"] for one in staff] == [None, 5]


async def test_permission_to_close_the_till_ends_when_the_bartender_leaves(scene: BarScene) -> None:
    at, bartender = await open_counter(scene), scene.bartender
    path, closing = f"/staff/{bartender.account['id']}", {"number": 1, "counted_minor": 0}
    switch = await with_pin(at, bartender)
    assert await at.refused("POST /till/reports", closing, by=bartender) == "owner_required"
    await at.do(f"PUT {path}/permissions", {"may_close_till": True})
    assert (await at.do("GET /audit"))["items"][0]["action"] == "set_permissions"
    assert (await at.do("POST /till/reports", closing, by=bartender))["number"] == 1

    assert (await at.send(f"DELETE {path}")).is_success
    await hire(scene.merchant, at.bar.slug, bartender)
    closing["number"] = 2
    assert await at.refused("POST /till/reports", closing, by=bartender) == "owner_required"
    assert await at.refused(SWITCH, switch) == "pin_not_set"
