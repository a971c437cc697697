"""A bar from before automatic thresholds keeps its levels, and is offered the new ones."""

import asyncio
from collections.abc import AsyncIterator, Iterator
from unittest.mock import Mock, patch

import pytest
from api_member import only_member
from api_scene import Http, sign_up
from home_bar import LATEST, new_bar

from bitebyte.main import OpenMember
from bitebyte.node.members.leader_duties import LeaderDuties
from bitebyte.repository.postgres.embedded import EmbeddedPostgres
from bitebyte.service.outbound.retry_policy import RetryPolicy
from bitebyte_e2e.waiting import DEADLINE_S


@pytest.fixture(scope="module")
def level_of_all() -> Iterator[Mock]:
    """Stands for a member of release 8 that has yet to be upgraded."""
    with patch.object(LeaderDuties, "_level_of_all", return_value=18) as level:
        yield level


@pytest.fixture(scope="module")
async def member(
    postgres_server: EmbeddedPostgres, tmp_path_factory: pytest.TempPathFactory, level_of_all: Mock
) -> AsyncIterator[OpenMember]:
    folder, pace = tmp_path_factory.mktemp("member"), RetryPolicy(look_every_s=0.05)
    with patch("api_member.LEVEL_NEWEST", level_of_all.return_value):
        async with only_member(postgres_server, folder, webhook_pace=pace) as opened:
            yield opened


async def test_one_request_makes_the_old_defaults_automatic(http: Http, level_of_all: Mock) -> None:
    home = await new_bar(await sign_up(http, "merchant"))
    await home.paste("Laphroaig\nTanqueray\nCampari")
    keg = {"name": "Keg", "unit": "cl", "default_threshold": True}
    await home.owner.post(f"{home.path}/ingredients", keg)
    for amount, name in (("7.5 ml", "Laphroaig"), ("50 ml", "Tanqueray"), ("500 ml", "Keg")):
        await home.drink(amount, name)
    gin_id = (await home.by_name("ingredients"))["Tanqueray"]["id"]
    own = {"low_stock_threshold": {"amount": "400", "unit": "ml"}}
    await home.owner.send("PATCH", f"/ingredients/{gin_id}", own)
    path = f"{home.path}/threshold-offers"
    assert (await home.owner.get(path))["items"] == []

    level_of_all.return_value = 19
    async with asyncio.timeout(DEADLINE_S):
        while not (offers := (await home.owner.get(path, params=LATEST))["items"]):
            pass
    assert {
        offer["name"]: (
            offer["current"]["amount"],
            offer["automatic"]["amount"],
            offer["is_default"],
        )
        for offer in offers
    } == {
        "Keg": ("18", "150", True),
        "Laphroaig": ("175", "22.5", True),
        "Tanqueray": ("400", "150", False),
    }

    items = [{"ingredient_id": x["ingredient_id"], "is_automatic": x["is_default"]} for x in offers]
    assert await home.owner.post(path, {"items": items}, status=200) == {"items": []}
    assert {
        name: (row["threshold_source"], row["low_stock_threshold"]["amount"])
        for name, row in (await home.by_name("ingredients")).items()
    } == {
        "Campari": (None, "175"),
        "Keg": ("automatic", "150"),
        "Laphroaig": ("automatic", "22.5"),
        "Tanqueray": ("owner", "400"),
    }
