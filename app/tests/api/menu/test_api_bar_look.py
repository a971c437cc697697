"""Tests a bar's branding: accent colour, language, logo and photograph."""

import io

from api_scene import BarScene, Http, open_bar, sign_up
from PIL import Image
from stream_steps import watch

NOTHING = {"accent_color": None, "language": None, "logo": None, "photograph": None}
PNG = {"Content-Type": "image/png"}


def rgba_png(colour: tuple[int, int, int, int]) -> bytes:
    file = io.BytesIO()
    Image.new("RGBA", (300, 200), colour).save(file, "PNG")
    return file.getvalue()


async def test_branding_change_notifies_guests_and_updates_the_menu(http: Http) -> None:
    merchant = await sign_up(http, "merchant")
    bar = await open_bar(merchant)
    path = f"/bars/{bar.slug}"
    before = await http.send("GET", f"{path}/menu")
    assert before.json()["bar"]["look"] == NOTHING
    async with watch(http, f"{path}/events") as stream:
        assert (await stream.next()).kind == "hello"
        changed = await merchant.send(
            "PATCH", path, {"accent_color": "#B4531F", "language": "zh-CN"}
        )
        assert changed.status_code == 200, changed.text
        told = await stream.until("menu.published")
    look = NOTHING | {"accent_color": "#b4531f", "language": "zh-CN"}
    assert changed.json()["look"] == look
    headers = {"If-None-Match": before.headers["ETag"], "BiteByte-Min-Index": str(told[-1].id)}
    after = await http.send("GET", f"{path}/menu", headers=headers)
    assert after.status_code == 200
    assert after.json()["bar"]["look"] == look
    listed = (await http.get("/bars", params={"limit": 200}))["items"]
    assert next(one for one in listed if one["id"] == bar.id)["look"] == look
    cleared = await merchant.send("PATCH", path, {"accent_color": "", "language": ""})
    assert cleared.json()["look"] == NOTHING


async def test_branding_change_requires_an_owner_and_valid_values(scene: BarScene) -> None:
    path = f"/bars/{scene.bar.slug}"
    refused = await scene.bartender.send("PATCH", path, {"accent_color": "#b4531f"})
    assert (refused.status_code, refused.json()["code"]) == (403, "owner_required")
    for field, text in (("accent_color", "red"), ("accent_color", "#b4531"), ("language", "it")):
        # The valid field in the same request must not be applied either.
        answer = await scene.merchant.send("PATCH", path, {"ordering_state": "paused", field: text})
        assert answer.status_code == 422, answer.text
        assert answer.json()["errors"][0]["pointer"] == f"/{field}"
    shown = await scene.merchant.get(path)
    assert (shown["look"], shown["ordering_state"]) == (NOTHING, "open")


async def test_a_logo_stays_transparent_and_is_shown_until_it_is_replaced(http: Http) -> None:
    merchant = await sign_up(http, "merchant")
    bar = await open_bar(merchant)
    path = f"/bars/{bar.slug}/pictures/logo"
    menu = await http.send("GET", f"/bars/{bar.slug}/menu")
    put = await merchant.send("PUT", path, content=rgba_png((255, 0, 0, 0)), headers=PNG)
    assert put.status_code == 200, put.text
    logo = put.json()["look"]["logo"]
    assert (logo["width"], logo["height"]) == (300, 200)
    again = await merchant.send(
        "GET", f"/bars/{bar.slug}/menu", headers={"If-None-Match": menu.headers["ETag"]}
    )
    assert again.json()["bar"]["look"] == NOTHING | {"logo": logo}
    address = logo["small"].removeprefix("/api/v1")
    shown = await http.send("GET", address)
    assert shown.headers["Content-Type"] == "image/webp"
    assert "immutable" in shown.headers["Cache-Control"]
    with Image.open(io.BytesIO(shown.content)) as opened:
        assert (opened.mode, opened.size) == ("RGBA", (160, 107))
        assert opened.getextrema()[3] == (0, 0)
    await merchant.send("PUT", path, content=rgba_png((0, 0, 255, 255)), headers=PNG)
    gone = await http.send("GET", address)
    assert (gone.status_code, gone.json()["code"]) == (404, "image_not_found")
    removed = await merchant.send("DELETE", path)
    assert removed.json()["look"] == NOTHING


async def test_bar_picture_upload_requires_an_owner_and_a_valid_image(
    scene: BarScene, http: Http
) -> None:
    path = f"/bars/{scene.bar.slug}/pictures/photograph"
    for who, status in (
        (http, 401),
        (scene.customer, 404),
        (scene.other_merchant, 404),
        (scene.bartender, 403),
        (scene.merchant, 422),
    ):
        answer = await who.send("PUT", path, content=b"no picture", headers=PNG)
        assert answer.status_code == status, answer.text
    banner = f"/bars/{scene.bar.slug}/pictures/banner"
    answer = await scene.merchant.send("PUT", banner, content=b"no picture", headers=PNG)
    assert (answer.status_code, answer.json()["errors"][0]["pointer"]) == (422, "/role")
