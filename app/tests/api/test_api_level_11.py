"""Tests the features of command level 12 while a member is still at level 11."""

from typing import Any

import pytest
from api_scene import BarScene, order
from msgspec.structs import replace

from bitebyte.main import OpenMember


@pytest.fixture(autouse=True)
def older_cluster(scene: BarScene, member: OpenMember, monkeypatch: pytest.MonkeyPatch) -> None:
    older = replace(member.node.cluster, cluster_version=11)
    monkeypatch.setattr(type(member.node), "cluster", older)
    monkeypatch.setattr("bitebyte.node.node.LEVEL_WAIT_S_MAX", 0)  # The level will never rise.


async def assert_refused(scene: BarScene, method: str, path: str, body: Any = None) -> None:
    refused = await scene.merchant.send(method, path, body, headers={"If-Match": "*"})
    assert (refused.status_code, refused.json()["code"]) == (503, "not_yet_supported")


async def test_bulk_menu_edits_get_503_until_the_cluster_is_upgraded(scene: BarScene) -> None:
    body = {"product_ids": [scene.bar.martini], "status": "hidden"}
    await assert_refused(scene, "PATCH", f"/bars/{scene.bar.slug}/products", body)


async def test_party_plans_get_503_until_the_cluster_is_upgraded(scene: BarScene) -> None:
    path = f"/bars/{scene.bar.slug}/party-plan"
    await assert_refused(scene, "PATCH", path, {"product_ids": [scene.bar.martini]})
    assert (await scene.merchant.get(path))["product_ids"] == []


async def test_marking_an_order_as_made_gets_503_until_the_cluster_is_upgraded(
    scene: BarScene,
) -> None:
    placed = await order(scene.customer, scene.bar.slug, scene.bar.martini)
    await assert_refused(scene, "POST", f"/orders/{placed['id']}/made")


async def test_a_classic_with_a_garnish_can_be_added_during_an_upgrade(scene: BarScene) -> None:
    for name in ("Campari", "Red vermouth"):
        bottle = {"name": name, "unit": "ml", "tracking": "ample"}
        await scene.merchant.post(f"/bars/{scene.bar.slug}/ingredients", bottle)
    body = {"drinks": [{"id": "Negroni", "price": "9"}]}
    added = await scene.merchant.post(f"/bars/{scene.bar.slug}/classics", body, status=200)
    assert added["added"] == ["Negroni"]
