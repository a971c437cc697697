"""Tests that the menu tells a drink outside its serving hours from one that is sold out."""

from datetime import UTC, datetime

from api_scene import Http, open_bar, sign_up
from stream_steps import follow

from bitebyte.files.menus.details_text import DAYS
from bitebyte.service.kernel.clock import SystemClock


async def test_a_drink_is_marked_while_only_its_hours_make_it_unavailable(http: Http) -> None:
    owner = await sign_up(http, "merchant")
    bar = await open_bar(owner)
    drink_id, path = bar.gin_and_tonic, f"/bars/{bar.slug}/menu"
    today = datetime.fromtimestamp(SystemClock().now_ms() / 1000, UTC).weekday()
    day = DAYS[(today + 3) % 7]  # Not today in any time zone.
    change = {"hours": [{"days": [day], "from": "17:00", "until": "19:00"}]}
    await owner.send("PATCH", f"/products/{drink_id}", change, headers={"If-Match": "*"})

    async def marked_ids() -> list[str]:
        sections = (await http.get(path))["sections"]
        drinks = (drink for section in sections for drink in section["products"])
        return [drink["id"] for drink in drinks if drink.get("outside_hours")]

    assert await marked_ids() == [drink_id]
    async with follow(http, f"menu:{bar.slug}") as page:
        await page.until(lambda items: "outside_hours" in items.get(drink_id, ()))

    await owner.send("POST", f"/ingredients/{bar.tonic}/level", {"correction": "empty"})
    assert await marked_ids() == []
