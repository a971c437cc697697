"""A stream that holds an access lease still ends as soon as its viewer loses access."""

from unittest.mock import AsyncMock, patch

import pytest
from api_scene import BarScene, Http, hire, open_bar, sign_up
from member_waiting import until
from stream_steps import follow
from test_api_access_states import suspended

from bitebyte.api.http import event_stream
from bitebyte.api.http.event_stream import Viewer
from bitebyte.main import OpenMember
from bitebyte.node.types import NoLeader
from bitebyte.service.accounts.sessions import SESSION_LIFETIME_MS, Sessions
from bitebyte.service.notifications import access_leases
from bitebyte.service.notifications.access_leases import LeaseRound

pytestmark = pytest.mark.anyio


@pytest.mark.parametrize("loss", ["sign-out", "dismissal", "suspension", "expiry", "no leader"])
async def test_a_lease_saves_checks_until_access_is_lost(
    member: OpenMember, scene: BarScene, http: Http, monkeypatch: pytest.MonkeyPatch, loss: str
) -> None:
    monkeypatch.setattr(event_stream, "PERMISSION_CHECK_S", 0.01)
    monkeypatch.setattr(access_leases, "LEASE_MS", 2 * SESSION_LIFETIME_MS)
    owner, backend = scene.merchant, member.app.services.bars.backend
    bar, bartender = await open_bar(owner), await sign_up(http, "customer")
    await hire(owner, bar.slug, bartender)
    with (
        patch.object(LeaseRound, "holds", autospec=True, side_effect=LeaseRound.holds) as holds,
        patch.object(
            Viewer, "is_allowed_at_once", autospec=True, side_effect=Viewer.is_allowed_at_once
        ) as checks,
    ):
        async with follow(bartender, f"tabs:{bar.slug}") as page:
            await until(lambda: holds.call_count > 5, "several rounds have passed")
            assert checks.call_count <= 2
            if loss == "sign-out":
                await bartender.send("DELETE", "/session")
            elif loss == "dismissal":
                await owner.send("DELETE", f"/bars/{bar.slug}/staff/{bartender.account['id']}")
            elif loss == "suspension":
                async with suspended(member, bar.slug):
                    await page.stream.ends()
                return
            elif loss == "expiry":
                later_ms = backend.now_ms() + SESSION_LIFETIME_MS
                monkeypatch.setattr(backend, "now_ms", lambda: later_ms)
            else:
                monkeypatch.setattr(Sessions, "is_in_touch", lambda _: False)
                monkeypatch.setattr(backend, "catch_up", AsyncMock(side_effect=NoLeader("cut off")))
            await page.stream.ends()
