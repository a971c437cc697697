"""Tests that an ordinary owner gets alerts for new orders through an ntfy server on loopback."""

import re
from collections.abc import AsyncIterator

import pytest
from api_member import only_member
from api_scene import BarScene, order
from webhook_receiver import FAST, Receiver, receiving

from bitebyte.main import OpenMember
from bitebyte.repository.postgres.embedded import EmbeddedPostgres

pytestmark = [pytest.mark.part("components", order=2), pytest.mark.anyio]


@pytest.fixture(scope="module")
async def ntfy(anyio_backend: object) -> AsyncIterator[Receiver]:
    async with receiving() as receiver:
        yield receiver


@pytest.fixture(scope="module")
async def member(
    ntfy: Receiver, postgres_server: EmbeddedPostgres, tmp_path_factory: pytest.TempPathFactory
) -> AsyncIterator[OpenMember]:
    async with only_member(
        postgres_server,
        tmp_path_factory.mktemp("member"),
        webhook_pace=FAST,
        ntfy_server=ntfy.url.removesuffix("/hook"),
    ) as opened:
        yield opened


async def test_an_owner_sets_up_tests_and_turns_off_phone_alerts(
    scene: BarScene, ntfy: Receiver
) -> None:
    owner = scene.merchant
    replaced, phone = [await owner.post("/me/destinations/phone", {"name": "P"}) for _ in range(2)]
    assert re.fullmatch(r"bitebyte-[a-z2-7]{24}", phone["topic"])
    assert phone["topic"] != replaced["topic"]
    listed = await owner.get("/me/destinations")
    assert [one["id"] for one in listed["items"]] == [listed["phone_id"]]
    assert phone["topic"] not in str(listed)

    path = f"/destinations/{phone['destination_id']}"
    ntfy.statuses, ntfy.status = [500], 200
    assert (await owner.post(f"{path}/test", status=200))["error"] is not None
    assert (await owner.post(f"{path}/test", status=200))["error"] is None

    placed = await order(scene.customer, scene.bar.slug, scene.bar.martini)
    await ntfy.until_count(3)
    alert = ntfy.events[2]
    assert alert["topic"] == phone["topic"]
    assert alert["title"].startswith(f"New order: #{placed['number']}")
    assert placed["lines"][0]["name"] in alert["message"]
    assert scene.customer.account["display_name"] not in str(ntfy.received)

    assert (await owner.send("DELETE", path)).is_success
    assert (await owner.get("/me/destinations"))["items"] == []
