"""Tests the cluster health summary, which only merchants may see."""

import time

from api_scene import BarScene, Http, sign_up

from bitebyte.main import OpenMember
from bitebyte.transport.frames import BackupReport


async def test_health_summary_is_shown_only_to_merchants(
    scene: BarScene, http: Http, member: OpenMember
) -> None:
    upkeep = (await scene.merchant.get("/cluster"))["upkeep"]
    own = {"name": member.node.identity.name, "answers": True, "silent_since": None}
    assert upkeep == {
        "takes_orders": True,
        "outage": None,
        "may_fail": 0,
        "machines": [own],
        "backups": None,
    }
    forged = Http(http.client, "x" * 43)
    for other in (http, forged, scene.customer, scene.guest):
        assert (await other.get("/cluster"))["upkeep"] is None


async def test_health_summary_is_hidden_after_sign_out(http: Http) -> None:
    signed_out = await sign_up(http, "merchant")
    assert (await signed_out.get("/cluster"))["upkeep"] is not None
    await signed_out.send("DELETE", "/session")
    assert (await signed_out.get("/cluster"))["upkeep"] is None


async def test_health_summary_shows_the_time_of_the_last_backup(
    scene: BarScene, member: OpenMember
) -> None:
    keeper = member.node.keeper
    keeper.own_backups = BackupReport(made_at_s=1_800_000_000, log_copied_at_s=int(time.time()))
    try:
        backups = (await scene.merchant.get("/cluster"))["upkeep"]["backups"]
    finally:
        keeper.own_backups = None
    assert backups["last_at"].startswith("2027-01-15T08:00:00")
    assert backups["log_behind_since"] is None
