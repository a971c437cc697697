"""Tests that order numbers, reports and exports follow the start time of a bar's business day.
The tests set the member's clock, and only move it forward."""

from typing import Any

from api_scene import Bar, Http, open_bar, order, sign_up
from menu_steps import RULES, on_menu, put, send_order
from night_clock import NightClock, clock, member_at_night, sign_in_again

__all__ = ["clock", "member_at_night"]


async def ordered(owner: Http, bar: Bar) -> tuple[str, int]:
    placed = await order(owner, bar.slug, bar.martini)
    return placed["business_day"], placed["number"]


async def sold(owner: Http, bar: Bar, query: str = "") -> dict[str, int]:
    """Returns the sales report's order counts by business day."""
    report: Any = await owner.get(f"/bars/{bar.slug}/reports/sales{query}")
    return {day["business_day"]: day["orders"] for day in report["days"]}


async def test_orders_after_midnight_count_towards_the_previous_business_day(
    http: Http, clock: NightClock
) -> None:
    saturday = clock.set_to(0, "23:50")
    owner = await sign_up(http, "merchant")
    bar = await open_bar(owner)
    answer = await http.get(f"/bars/{bar.slug}")
    assert (answer["day_begins_at"], answer["day_begins_from"]) == ("05:00", None)
    told = [await ordered(owner, bar)]
    sunday = clock.set_to(1, "01:30")
    told.append(await ordered(owner, bar))
    spilt = {"ingredient_id": bar.gin, "kind": "waste", "amount": "20", "unit": "ml"}
    await owner.post(f"/bars/{bar.slug}/stock-movements", {**spilt, "reason": "spilt"})
    assert told == [(saturday, 1), (saturday, 2)]
    # By default, a report ends with the current business day.
    assert await sold(owner, bar) == {saturday: 2}
    assert (await owner.get(f"/bars/{bar.slug}/reports/sales"))["last_day"] == saturday

    clock.set_to(1, "04:59")
    owner = await sign_in_again(owner)
    assert await ordered(owner, bar) == (saturday, 3)
    clock.set_to(1, "05:00")
    assert await ordered(owner, bar) == (sunday, 1)
    for day, orders, wasted in ((saturday, 3, 1), (sunday, 1, 0)):
        period = f"?from={day}&to={day}"
        assert await sold(owner, bar, period) == {day: orders}
        waste = await owner.get(f"/bars/{bar.slug}/reports/waste{period}")
        assert len(waste["items"]) == wasted
        path = f"/bars/{bar.slug}/reports/sales{period}&format=csv"
        assert f"\n{day},{orders}," in (await owner.send("GET", path)).text.replace("\r", "")


async def test_new_day_start_time_takes_effect_from_the_next_business_day(
    http: Http, clock: NightClock
) -> None:
    friday = clock.set_to(6, "23:00")
    owner = await sign_up(http, "merchant")
    bar = await open_bar(owner)
    path = f"/bars/{bar.slug}"
    # Bars that predate this setting start their day at midnight.
    answer = await owner.send("PATCH", path, {"day_begins_at": "00:00"})
    assert answer.json()["day_begins_at"] == "00:00"
    saturday = answer.json()["day_begins_from"]
    told = [await ordered(owner, bar)]
    assert clock.set_to(7, "00:30") == saturday
    told += [await ordered(owner, bar), await ordered(owner, bar)]
    changed = (await owner.send("PATCH", path, {"day_begins_at": "05:00"})).json()
    told.append(await ordered(owner, bar))
    assert told == [(friday, 1), (saturday, 1), (saturday, 2), (saturday, 3)]

    # The Saturday that began at midnight lasts until Sunday at five.
    sunday = clock.set_to(8, "01:30")
    assert changed["day_begins_from"] == sunday
    owner = await sign_in_again(owner)
    assert await ordered(owner, bar) == (saturday, 4)
    clock.set_to(8, "05:00")
    owner = await sign_in_again(owner)
    assert await ordered(owner, bar) == (sunday, 1)
    assert await sold(owner, bar) == {friday: 1, saturday: 4, sunday: 1}
    assert await sold(owner, bar, f"?from={saturday}&to={saturday}") == {saturday: 4}
    log = await owner.get(f"{path}/audit")
    assert log["items"][0]["changes"] == [
        {"field": "begins_at", "before": "00:00", "after": "05:00"},
        {"field": "from_day", "before": saturday, "after": sunday},
    ]


async def test_shopping_list_and_forecast_need_a_week_of_history(
    http: Http, clock: NightClock
) -> None:
    clock.set_to(13, "21:00")
    owner = await sign_up(http, "merchant")
    bar = await open_bar(owner, gin_ml=1_000)
    placed = await order(owner, bar.slug, bar.martini, 2)
    for version, to in enumerate(("accepted", "preparing", "ready"), 1):
        headers = {"If-Match": f'"{version}"'}
        await owner.post(
            f"/orders/{placed['id']}/transitions", {"to": to}, status=200, headers=headers
        )

    async def asked(query: str) -> tuple[int, Any]:
        answer = await owner.get(f"/bars/{bar.slug}/{query}")
        assert answer["days_needed"] == 7
        return answer["days_known"], answer["items"]

    assert await asked("shopping-list?days=60") == (0, [])
    _, (gin, _) = await asked("stock-forecast")
    assert (gin["used"]["amount"], gin["hours_to_empty"]) == ("120", None)

    # At 120 ml every Friday, 880 ml last for seven Fridays and a third of the eighth.
    clock.set_to(20, "11:30")
    owner = await sign_in_again(owner)
    known, (gin, _) = await asked("stock-forecast")
    assert (known, gin["name"], gin["hours_to_empty"]) == (7, "Gin", 17 + 48 * 24 + 8)
    assert await asked("shopping-list?days=7") == (7, [])
    _, (gin,) = await asked("shopping-list?days=60")
    assert (gin["reason"], gin["quantity"]["amount"]) == ("runs_out", "300")


async def test_day_start_time_is_refused_if_invalid_or_set_by_another_merchant(http: Http) -> None:
    owner = await sign_up(http, "merchant")
    bar = await open_bar(owner)
    path = f"/bars/{bar.slug}"
    stranger = await sign_up(http, "merchant")
    refused = await stranger.send("PATCH", path, {"day_begins_at": "04:00"})
    assert refused.status_code == 404
    for wrong in ("12:00", "5:00", "05:00:00", "midnight", "", 5):
        refused = await owner.send("PATCH", path, {"day_begins_at": wrong})
        assert (refused.status_code, refused.json()["errors"][0]["pointer"]) == (
            422, "/day_begins_at",
        )  # fmt: skip


async def test_happy_hour_starts_and_ends_in_the_bars_local_time(
    http: Http, clock: NightClock
) -> None:
    clock.set_to(700, "16:59")
    owner, guest = await sign_up(http, "merchant"), await sign_up(http, "customer")
    bar = await open_bar(owner)
    await put(owner, f"/bars/{bar.slug}/price-rules", RULES)
    assert (await on_menu(guest, bar))["price_minor"] == 900

    clock.set_to(700, "17:00")
    drink = await on_menu(guest, bar)
    assert (drink["price_minor"], drink["price_rule"]) == (675, "Happy hour")
    placed = (await send_order(guest, bar, saw="675", key="in-time")).json()

    clock.set_to(700, "19:00")
    assert (await on_menu(guest, bar))["price_minor"] == 900
    assert (await send_order(guest, bar, saw="675")).json()["code"] == "price_changed"
    assert (await send_order(guest, bar, saw="675", key="in-time")).json() == placed
    assert placed["total_minor"] == 675
