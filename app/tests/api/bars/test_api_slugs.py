import anyio
from api_scene import BarScene, Http, new_number


async def free_slug(http: Http, name: str) -> str:
    answer = await http.get("/free-slug", params={"name": name})
    return answer["slug"]


def bar(name: str, **fields: str) -> dict[str, str]:
    return {"name": name, "currency": "CNY", "timezone": "Asia/Shanghai", **fields}


async def test_bar_created_without_a_slug_gets_the_proposed_one(scene: BarScene) -> None:
    merchant = scene.merchant
    assert await free_slug(merchant, "阿明的酒吧") == "a-ming-de-jiu-ba"
    first = await merchant.post("/bars", bar("阿明的酒吧"))
    assert first["slug"] == "a-ming-de-jiu-ba"
    assert await free_slug(merchant, "阿明的酒吧") == "a-ming-de-jiu-ba-2"
    second = await merchant.post("/bars", bar("阿明的酒吧"))
    assert second["slug"] == "a-ming-de-jiu-ba-2"
    assert (await scene.customer.get(f"/bars/{second['slug']}"))["name"] == "阿明的酒吧"


async def test_chosen_slug_is_kept_or_refused_if_taken(scene: BarScene) -> None:
    slug = f"chosen-{new_number()}"
    assert (await scene.merchant.post("/bars", bar("Chosen", slug=slug)))["slug"] == slug
    refused = await scene.merchant.post("/bars", bar("Chosen", slug=slug), status=409)
    assert refused["code"] == "slug_taken"
    assert await free_slug(scene.merchant, slug) == f"{slug}-2"


async def test_bars_created_concurrently_with_one_name_get_distinct_slugs(scene: BarScene) -> None:
    opened: list[str] = []

    async def open_bar() -> None:
        opened.append((await scene.merchant.post("/bars", bar("Twins")))["slug"])

    async with anyio.create_task_group() as group:
        for _ in range(3):
            group.start_soon(open_bar)
    assert sorted(opened) == ["twins", "twins-2", "twins-3"]


async def test_slug_proposal_requires_sign_in(http: Http) -> None:
    answer = await http.send("GET", "/free-slug", params={"name": "Night Owl"})
    assert answer.status_code == 401
