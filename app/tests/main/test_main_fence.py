"""A member that is listed in the `fenced` file does not run, and keeps its identity for later."""

import asyncio
import contextlib
from pathlib import Path

import httpx
import pytest
from node_processes import ServedNode, joining, serving

from bitebyte_e2e.waiting import DEADLINE_S


async def why_not_ready(node: ServedNode) -> str:
    async with asyncio.timeout(DEADLINE_S):
        while True:
            with contextlib.suppress(httpx.TransportError):
                return (await node.http.get("/readyz")).text


async def test_a_fence_stops_its_member_until_it_is_lifted(
    postgres_dsn: str, tmp_path: Path
) -> None:
    options, fenced = joining(tmp_path, "node-1", postgres_dsn), tmp_path / "fenced"
    fenced.write_text("node-10")
    async with serving(**options) as node:
        before = await node.identity()
        fenced.write_text("node-10\nnode-1")
        await asyncio.wait_for(node.stop.wait(), DEADLINE_S)
    async with serving(**options) as node:
        assert "fenced" in await why_not_ready(node)
        assert (await node.http.get("/livez")).status_code == 200
        with pytest.raises(httpx.ConnectError):
            await node.admin.get("/identity")
        fenced.unlink()
        assert (await node.identity())["id"] == before["id"]


async def test_a_fenced_member_can_be_told_to_stop(postgres_dsn: str, tmp_path: Path) -> None:
    (tmp_path / "fenced").write_text("node-1")
    async with serving(ends_with=0, **joining(tmp_path, "node-1", postgres_dsn)) as node:
        assert "fenced" in await why_not_ready(node)
