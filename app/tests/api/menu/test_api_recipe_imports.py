import json

from api_scene import Bar, Http, open_bar, sign_up

RECIPE = {
    "@context": "https://schema.org",
    "@type": "Recipe",
    "name": "Gimlet",
    "recipeIngredient": ["60 ml gin", "20 ml lime cordial", "Ice"],
}


async def test_recipe_imported_from_a_web_page_is_hidden_until_it_has_a_price(http: Http) -> None:
    merchant = await sign_up(http, "merchant")
    bar = await open_bar(merchant)
    page = f'<html><script type="application/ld+json">{json.dumps(RECIPE)}</script></html>'
    uploaded = await merchant.post(
        f"/bars/{bar.slug}/menu-imports",
        content=page.encode(),
        headers={"Content-Type": "application/octet-stream"},
    )
    assert (uploaded["errors"], uploaded["without_price"]) == ([], ["Gimlet"])
    assert uploaded["new_ingredients"] == ["Lime cordial"]
    path = f"/bars/{bar.slug}/menu-imports/{uploaded['id']}"
    committed = await merchant.post(f"{path}/commit", status=200)
    assert committed["state"] == "committed"
    products = (await merchant.get(f"/bars/{bar.slug}/products"))["items"]
    (gimlet,) = (product for product in products if product["name"] == "Gimlet")
    assert (gimlet["status"], gimlet["needs_price"]) == ("hidden", True)
    menu = await merchant.get(f"/bars/{bar.slug}/menu")
    assert "Gimlet" not in json.dumps(menu)
    priced = await merchant.send("PATCH", f"/products/{gimlet['id']}", {"price_minor": 900})
    assert (priced.json()["status"], priced.json()["needs_price"]) == ("active", False)
    menu = await merchant.get(f"/bars/{bar.slug}/menu")
    assert "Gimlet" in json.dumps(menu)


async def test_photo_uploaded_as_a_menu_is_refused_with_advice(owner: Http, bar: Bar) -> None:
    refused = await owner.send(
        "POST",
        f"/bars/{bar.slug}/menu-imports",
        content=b"\xff\xd8\xff\xe0\x00\x10JFIF\x00",
        headers={"Content-Type": "image/jpeg"},
    )
    assert refused.status_code == 422
    assert "it is a picture. Type the drinks in" in refused.json()["detail"]
