import pytest
from api_scene import BarScene, Http


async def mark(who: Http, product_id: str, method: str = "PUT") -> int:
    return (await who.send(method, f"/me/favourites/{product_id}")).status_code


async def liked(who: Http, query: str = "") -> list[tuple[str, str]]:
    found = await who.get(f"/me/favourites{query}")
    return [(one["product_id"], one["bar_id"]) for one in found["items"]]


@pytest.mark.parametrize("who", ["customer", "guest"])
async def test_customers_and_guests_each_have_their_own_favourites(
    scene: BarScene, who: str
) -> None:
    person: Http = getattr(scene, who)
    bar, other = scene.bar, scene.other_bar
    for product_id in (bar.martini, other.martini, other.martini):
        assert await mark(person, product_id) == 204
    here, there = (bar.martini, bar.id), (other.martini, other.id)
    assert await liked(person) == [there, here]
    assert await liked(person, f"?bar={bar.slug}") == [here]
    assert await liked(person, f"?bar={other.id}") == [there]
    assert await liked(scene.bartender) == []
    for _ in range(2):
        assert await mark(person, other.martini, "DELETE") == 204
    assert await liked(person) == [here]


async def test_favourites_return_404_for_an_unknown_drink_or_bar_and_422_for_a_bad_id(
    scene: BarScene,
) -> None:
    unknown = "01890000-0000-7000-8000-000000000000"
    refused = await scene.customer.send("PUT", f"/me/favourites/{unknown}")
    assert (refused.status_code, refused.json()["code"]) == (404, "product_not_found")
    assert await mark(scene.customer, unknown, "DELETE") == 204
    refused = await scene.customer.send("GET", "/me/favourites?bar=no-such-bar")
    assert (refused.status_code, refused.json()["code"]) == (404, "bar_not_found")
    for bad in ("/me/favourites/martini", "/me/favourites/%00"):
        assert (await scene.customer.send("PUT", bad)).status_code == 422
    assert (await scene.customer.send("GET", "/me/favourites?bar=a%20b")).status_code == 422
