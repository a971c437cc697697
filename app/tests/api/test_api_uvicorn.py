"""A node reaches into the one version of uvicorn that it knows, and serves with any other."""

import sys

import pytest
import uvicorn
from api_member import serving
from api_scene import order, stocked
from structlog.testing import capture_logs

from bitebyte.api.wire.options import UVICORN_KNOWN
from bitebyte.main import OpenMember

pytestmark = pytest.mark.anyio


async def test_the_installed_version_is_the_known_one() -> None:
    assert uvicorn.__version__ == UVICORN_KNOWN, "read its HttpToolsProtocol beside api/wire first"


async def test_with_another_version_guests_order_and_are_told_all_the_same(
    member: OpenMember, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(uvicorn, "__version__", "99.0")
    monkeypatch.setitem(sys.modules, "bitebyte.api.wire.short_way", None)  # importing it fails
    with capture_logs() as lines:
        async with serving(member) as url, stocked(url) as scene:
            guest, own = scene.customer, {"Authorization": f"Bearer {scene.customer.token}"}
            async with guest.client.stream("GET", "/api/v1/me/events", headers=own) as stream:
                told = stream.aiter_lines()
                while await anext(told) != "event: hello":
                    pass
                placed = await order(guest, scene.bar.slug, scene.bar.martini)
                assert await guest.get(f"/orders/{placed['id']}") == placed
                member.app.close_streams()
                assert "event: order.placed" in [line async for line in told]
    assert [one["found"] for one in lines if one["event"] == "http.unknown_uvicorn"] == ["99.0"]
