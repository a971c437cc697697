from api_scene import PASSWORD, BarScene, Http, advance, hire, open_bar, order, sign_in, sign_up
from stream_steps import watch


async def notifications_of(who: Http, query: str = "") -> list[tuple[str, str]]:
    inbox = await who.get(f"/notifications{query}")
    return [(one["kind"], one["subject_name"]) for one in inbox["items"]]


async def read(who: Http, path: str) -> None:
    assert (await who.send("POST", path)).status_code == 204


async def test_customer_is_notified_when_the_bar_changes_their_order(
    scene: BarScene, http: Http, customer: Http
) -> None:
    served = await order(customer, scene.bar.slug, scene.bar.martini)
    await advance(scene.merchant, served, "accepted", "preparing", "ready", "completed")
    refused = await order(customer, scene.bar.slug, scene.bar.martini)
    await advance(scene.merchant, refused, "rejected", reason="out of olives")
    own = await order(customer, scene.bar.slug, scene.bar.martini)
    await advance(customer, own, "cancelled")
    inbox = await customer.get("/notifications")
    assert [(one["kind"], one["subject_id"]) for one in inbox["items"]] == [
        ("order.rejected", refused["id"]),
        ("order.ready", served["id"]),
        ("order.accepted", served["id"]),
    ]
    assert [one["is_read"] for one in inbox["items"]] == [False, True, True]
    assert inbox["unread_count"] == 1, "a served order must leave nothing unread"
    assert inbox["items"][0]["reason"] == "out of olives"
    assert inbox["items"][0]["bar"]["slug"] == scene.bar.slug
    assert await notifications_of(await sign_up(http, "customer")) == []


async def test_staff_are_notified_of_events_that_others_caused(scene: BarScene, http: Http) -> None:
    owner, friend = await sign_up(http, "merchant"), await sign_up(http, "customer")
    bar = await open_bar(owner, gin_ml=220)
    async with watch(owner, "/me/events") as stream:
        await hire(owner, bar.slug, friend)
        joined = (await stream.until("notification.created"))[-1]
    assert (joined.data["about"], joined.data["bar_id"]) == ("staff.joined", bar.id)
    placed = await order(scene.customer, bar.slug, bar.martini, 2)
    await advance(scene.customer, placed, "cancelled")
    name = friend.account["display_name"]
    seen = [("order.cancelled", str(placed["number"])), ("stock.low", "Gin")]
    assert await notifications_of(owner) == [*seen, ("staff.joined", name)]
    assert await notifications_of(friend) == seen, "one's own actions must not notify"
    await owner.send("DELETE", f"/bars/{bar.slug}/staff/{friend.account['id']}")
    assert await notifications_of(friend) == [], "former staff must get no notifications"
    await friend.send("POST", "/me/deletion", {"current_password": PASSWORD})
    assert await notifications_of(owner) == seen, "a deleted account must not notify"


async def test_notification_read_state_is_shared_by_all_devices(
    scene: BarScene, http: Http, customer: Http
) -> None:
    for _ in range(2):
        placed = await order(customer, scene.bar.slug, scene.bar.martini)
        await advance(scene.merchant, placed, "accepted", "preparing", "ready")
    phone = await sign_in(http, customer.account["email"])
    first = await phone.get("/notifications?limit=3")
    assert first["unread_count"] == 4
    async with watch(phone, "/me/events") as stream:
        await stream.next()
        await read(customer, f"/notifications/{first['items'][1]['id']}/read")
        assert (await stream.next()).kind == "notification.read"
    seen = await phone.get("/notifications?limit=3")
    assert [one["is_read"] for one in seen["items"]] == [False, True, False]
    assert seen["unread_count"] == 3
    rest = await phone.get(f"/notifications?cursor={seen['next_cursor']}")
    assert (len(rest["items"]), rest["next_cursor"]) == (1, None)
    await read(phone, "/notifications/read")
    assert (await customer.get("/notifications"))["unread_count"] == 0
