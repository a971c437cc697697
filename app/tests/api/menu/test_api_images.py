import io

from api_scene import BarScene, Http, open_bar, sign_up
from PIL import Image
from upload_steps import picture


async def test_product_image_is_resized_and_served_until_it_is_replaced(http: Http) -> None:
    merchant = await sign_up(http, "merchant")
    bar = await open_bar(merchant)
    path = f"/products/{bar.martini}/image"
    headers = {"Content-Type": "image/png"}
    put = await merchant.send("PUT", path, content=picture("red"), headers=headers)
    assert put.status_code == 200, put.text
    image = put.json()["image"]
    assert (image["width"], image["height"]) == (300, 200)
    menu = await http.get(f"/bars/{bar.slug}/menu")
    assert menu["sections"][1]["products"][0]["image"] == image
    address = image["small"].removeprefix("/api/v1")
    shown = await http.send("GET", address)
    assert shown.headers["Content-Type"] == "image/webp"
    assert "immutable" in shown.headers["Cache-Control"]
    with Image.open(io.BytesIO(shown.content)) as opened:
        assert opened.size == (160, 107)
    await merchant.send("PUT", path, content=picture("blue"), headers=headers)
    gone = await http.send("GET", address)
    assert (gone.status_code, gone.json()["code"]) == (404, "image_not_found")
    removed = await merchant.send("DELETE", path)
    assert removed.json()["image"] is None


async def test_product_image_upload_requires_an_owner_and_a_valid_image(
    scene: BarScene, http: Http
) -> None:
    path = f"/products/{scene.bar.martini}/image"
    for who, status in (
        (http, 401),
        (scene.customer, 404),
        (scene.other_merchant, 404),
        (scene.bartender, 403),
        (scene.merchant, 422),
    ):
        for content_type in ("image/png", "image/webp"):
            answer = await who.send(
                "PUT", path, content=b"no picture", headers={"Content-Type": content_type}
            )
            assert answer.status_code == status, answer.text
    wrong = await scene.merchant.send(
        "PUT", path, content=b"<svg/>", headers={"Content-Type": "image/svg+xml"}
    )
    assert wrong.status_code == 415
