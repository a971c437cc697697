from api_scene import BarScene, Http, open_bar, sign_up

GIN = {"text": "Gin", "translations": [{"locale": "zh-CN", "name": "金酒"}]}
LONG = {
    "text": "Long",
    "translations": [{"locale": "de", "name": "Hohes Glas"}, {"locale": "fr", "name": "Allongé"}],
}


async def test_owners_translations_appear_in_the_menu_and_are_searchable(http: Http) -> None:
    merchant = await sign_up(http, "merchant")
    bar = await open_bar(merchant)
    path = f"/bars/{bar.slug}"
    before = await http.send("GET", f"{path}/menu")
    assert before.json()["sections"][0]["translations"] == []
    assert before.json()["ingredient_translations"] == []
    assert (await http.get(f"{path}/menu/search", params={"q": "金酒"}))["total"] == 0

    unused = {"text": "Absinthe", "translations": []}
    items = {"items": [GIN, LONG, unused]}
    put = await merchant.send("PUT", f"{path}/translations", items)
    assert (put.status_code, put.json()) == (200, items)
    assert await merchant.get(f"{path}/translations") == items

    seen = {"BiteByte-Min-Index": put.headers["BiteByte-Index"]}
    after = await http.send(
        "GET", f"{path}/menu", headers=seen | {"If-None-Match": before.headers["ETag"]}
    )
    long, short = after.json()["sections"]
    assert (long["translations"], short["translations"]) == (LONG["translations"], [])
    assert long["products"][0]["ingredients"] == ["Gin", "Tonic"]
    assert after.json()["ingredient_translations"] == [GIN], "listed once for two drinks"

    found = await http.get(f"{path}/menu/search", params={"q": "金酒"})
    assert [one["name"] for one in found["items"]] == ["Gin & Tonic", "Martini"]
    assert found["ingredient_translations"] == [GIN]
    by_section = await http.get(f"{path}/menu/search", params={"q": "allonge"})
    assert [one["name"] for one in by_section["items"]] == ["Gin & Tonic"]


async def test_duplicate_or_invalid_translation_gets_422_with_a_pointer(scene: BarScene) -> None:
    path = f"/bars/{scene.bar.slug}/translations"
    for items, pointer in (
        ([GIN, LONG, GIN | {"text": "gin "}], "/items/2/text"),
        ([GIN | {"translations": GIN["translations"] * 2}], "/items/0/translations"),
        ([GIN | {"translations": [{"locale": "Deutsch", "name": "Gin"}]}],
         "/items/0/translations/0/locale"),
        ([GIN | {"translations": [{"locale": "de", "name": " "}]}],
         "/items/0/translations/0/name"),
    ):  # fmt: skip
        answer = await scene.merchant.send("PUT", path, {"items": items})
        assert answer.status_code == 422, answer.text
        assert answer.json()["errors"][0]["pointer"] == pointer
    assert await scene.merchant.get(path) == {"items": []}
