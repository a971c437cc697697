"""A database that takes no new connections is reported, and an embedded one is restarted."""

import asyncio
import contextlib
import os
import signal
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import httpx
import pytest
from member_waiting import until
from node_processes import CLUSTER_ID, ServedNode, joining, serving
from structlog.testing import capture_logs
from test_main_database_late import LateServer

from bitebyte.main import database_probe
from bitebyte_e2e.waiting import DEADLINE_S

REFUSES = ["its database refuses connections"]


@pytest.fixture
def folder(monkeypatch: pytest.MonkeyPatch) -> Iterator[Path]:
    """A folder whose path is short enough for a socket. Also shortens the probe intervals."""
    monkeypatch.setattr(database_probe, "INTERVAL_S", 0.1)
    monkeypatch.setattr(database_probe, "AGAIN_S", 0.3)
    with tempfile.TemporaryDirectory(prefix="bb-") as made:
        yield Path(made)


async def found_cluster(node: ServedNode) -> dict[str, str]:
    await node.order(CLUSTER_ID, (await node.identity())["id"])
    await node.until_ready()
    return await node.identity()


async def until_unready_for(node: ServedNode, reasons: list[str]) -> None:
    async with asyncio.timeout(DEADLINE_S):
        while True:
            with contextlib.suppress(httpx.TransportError):
                if (await node.http.get("/readyz")).json()["reasons"] == reasons:
                    return
            await asyncio.sleep(0.01)


def postmaster_of(data_dir: Path) -> int:
    return int((data_dir / "postgres" / "postmaster.pid").read_text().split()[0])


async def test_embedded_database_that_refuses_connections_is_restarted(folder: Path) -> None:
    data_dir = folder / "data"
    options: dict[str, Any] = joining(folder, "node-1", "", data_dir=data_dir)
    del options["database_dsn_file"]
    with capture_logs() as lines:
        async with serving(**options) as node:
            before, postmaster = await found_cluster(node), postmaster_of(data_dir)
            (data_dir / "postgres" / "pg_hba.conf").write_text("local all all reject\n")
            os.kill(postmaster, signal.SIGHUP)
            await until_unready_for(node, REFUSES)
            await until(
                lambda: any(line["event"] == "database.restarting" for line in lines), "a restart"
            )
            await node.until_ready()
            assert postmaster_of(data_dir) != postmaster
            assert (await node.identity())["id"] == before["id"]


async def test_node_is_unready_while_an_external_database_refuses_connections(
    folder: Path, postgres_dsn: str
) -> None:
    way = LateServer(postgres_dsn, folder)
    way.open()
    async with serving(**joining(folder, "node-1", way.dsn)) as node:
        await found_cluster(node)
        (folder / "way").unlink()
        await until_unready_for(node, REFUSES)
        way.open()
        await node.until_ready()


async def test_idle_node_is_unready_while_its_database_is_frozen(folder: Path) -> None:
    data_dir = folder / "data"
    options: dict[str, Any] = joining(folder, "node-1", "", data_dir=data_dir)
    del options["database_dsn_file"]
    async with serving(**options) as node:
        await found_cluster(node)
        postmaster = postmaster_of(data_dir)
        os.kill(postmaster, signal.SIGSTOP)
        try:
            await until_unready_for(node, ["its database is not responding"])
        finally:
            os.kill(postmaster, signal.SIGCONT)
        await node.until_ready()
