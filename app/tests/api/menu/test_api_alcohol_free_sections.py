"""Guests never see a drink under an alcohol-free heading unless it is known to have no alcohol."""

from typing import Any

from api_scene import BarScene, Http, open_bar
from menu_steps import declare

FRESH = "consistency=linearizable"


async def change(owner: Http, method: str, path: str, **body: Any) -> None:
    answer = await owner.send(method, path, body)
    assert answer.status_code == 200, answer.text


async def test_drink_leaves_an_alcohol_free_section_whenever_it_may_contain_alcohol(
    scene: BarScene,
) -> None:
    owner, guest = scene.merchant, scene.customer
    bar = await open_bar(owner)
    path, drink = f"/bars/{bar.slug}", f"/products/{bar.martini}"
    body = {"name": "Soda", "unit": "ml", "tracking": "ample"}
    soda = (await owner.post(f"{path}/ingredients", body))["id"]
    line = {"ingredient_id": soda, "amount": "50", "unit": "ml"}

    async def reason() -> tuple[bool, list[str], list[str]] | None:
        """Checks that the menu and search agree, and returns why the drink was moved, or None."""
        listed = await owner.get(f"{path}/products?{FRESH}")
        assert listed["alcohol_free_sections"] == ["Mocktails"]
        menu = await guest.get(f"{path}/menu?{FRESH}")
        shown = {one["id"]: part["name"] for part in menu["sections"] for one in part["products"]}
        assert shown[bar.martini] == ("Other drinks" if listed["moved"] else "Mocktails")
        found = await guest.get(f"{path}/menu/search?section=Mocktails&{FRESH}")
        assert found["total"] == 1 - len(listed["moved"])
        for one in listed["moved"]:
            return one["has_alcohol"], one["with_alcohol"], one["unknown_strength"]
        return None

    await change(owner, "PATCH", drink, section="Mocktails", recipe=[])
    assert await reason() == (False, [], [])
    await change(owner, "PATCH", drink, abv_permille=50)
    assert await reason() == (True, [], [])
    await change(owner, "PATCH", drink, abv_permille=0)
    assert await reason() is None

    await change(owner, "PATCH", drink, recipe=[line])
    assert await reason() == (False, [], ["Soda"])
    await declare(owner, soda, 0, None)
    assert await reason() is None
    await declare(owner, soda, 45, None)
    assert await reason() == (True, ["Soda"], [])
    await declare(owner, soda, 0, None)

    await declare(owner, bar.gin, 400, None)
    await change(owner, "PATCH", drink, recipe=[{**line, "substitutes": [bar.gin]}])
    assert await reason() == (True, ["Gin"], [])
    await change(owner, "PATCH", drink, recipe=[line])
    assert await reason() is None

    shot = {"kind": "add", "ingredient": "Gin", "amount": "20", "unit": "ml"}
    group = {"name": "Extras", "min": 0, "options": [{"name": "Shot", "changes": [shot]}]}
    await change(owner, "PUT", f"{drink}/choices", choices=[group])
    assert await reason() == (True, ["Gin"], [])


async def test_translated_alcohol_free_heading_applies_and_a_moved_drink_keeps_its_price(
    scene: BarScene,
) -> None:
    owner = scene.merchant
    bar = await open_bar(owner)
    path = f"/bars/{bar.slug}"
    await change(owner, "PATCH", f"/products/{bar.martini}", section="Leicht", price_minor=1000)
    await change(owner, "PATCH", path, language="de")
    rule = {"name": "Half", "kind": "percent_off", "percent": 50, "sections": ["Leicht"]}
    await change(owner, "PUT", f"{path}/price-rules", rules=[rule])
    text = {"text": "Leicht", "translations": [{"locale": "fr", "name": "Sans alcool"}]}
    await change(owner, "PUT", f"{path}/translations", items=[text])

    sections = (await scene.customer.get(f"{path}/menu?{FRESH}"))["sections"]
    (other,) = (one for one in sections if one["name"] == "Weitere Getränke")
    assert {"locale": "fr", "name": "Autres boissons"} in other["translations"]
    assert [(one["name"], one["price_minor"]) for one in other["products"]] == [("Martini", 500)]
