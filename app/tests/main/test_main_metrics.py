"""A node serves metrics on a separate port in every state."""

import asyncio
import contextlib
import os
from pathlib import Path
from unittest.mock import AsyncMock

import asyncpg
import httpx
import pytest
from node_processes import CLUSTER_ID, joining, serving
from prometheus_client.parser import text_string_to_metric_families
from prometheus_client.samples import Sample

from bitebyte.main import process
from bitebyte.telemetry.definitions import OTHER
from bitebyte_e2e.ports import free_ports
from bitebyte_e2e.waiting import DEADLINE_S


async def samples(port: int) -> list[Sample]:
    async with httpx.AsyncClient() as client:
        answer = await client.get(f"http://127.0.0.1:{port}/metrics")
    assert answer.status_code == 200
    families = text_string_to_metric_families(answer.text)
    return [sample for family in families for sample in family.samples]


async def readings(port: int) -> dict[str, float]:
    """Returns the value of every series that has no labels."""
    return {one.name: one.value for one in await samples(port) if not one.labels}


async def until_reads(port: int, **wanted: float) -> None:
    async with asyncio.timeout(DEADLINE_S):
        while True:
            with contextlib.suppress(httpx.TransportError):
                if wanted.items() <= (await readings(port)).items():
                    return
            await asyncio.sleep(0.05)


async def test_node_serves_metrics_before_and_after_it_becomes_leader(
    postgres_dsn: str, tmp_path: Path
) -> None:
    (port,) = free_ports(1)
    options = joining(tmp_path, "node-1", postgres_dsn, metrics_listen=f"127.0.0.1:{port}")
    volume = os.statvfs(tmp_path)
    async with serving(**options, database_volume=tmp_path) as node:
        await until_reads(port, bitebyte_pg_up=1, bitebyte_ready=0, bitebyte_raft_has_leader=0)
        size_bytes = volume.f_blocks * volume.f_frsize
        await until_reads(port, bitebyte_pg_volume_size_bytes=size_bytes)
        assert 0 < (await readings(port))["bitebyte_pg_volume_available_bytes"] < size_bytes
        identity = await node.identity()
        await node.order(CLUSTER_ID, identity["id"])
        await node.until_ready()
        await until_reads(port, bitebyte_ready=1, bitebyte_raft_is_leader=1, bitebyte_pg_up=1)
        assert (await readings(port))["bitebyte_event_loop_delay_seconds_count"] > 0
        unnamed = {one.name for one in await samples(port) if OTHER in one.labels.values()}
        assert not unnamed, "a label has more values than the catalogue allows"
        async with httpx.AsyncClient(base_url=f"http://127.0.0.1:{port}") as client:
            assert (await client.get("/")).status_code == 404
            assert (await client.post("/metrics")).status_code == 405


async def test_node_without_a_metrics_listener_opens_no_metrics_database_connection(
    postgres_dsn: str, tmp_path: Path
) -> None:
    async with serving(**joining(tmp_path, "node-1", postgres_dsn)) as node:
        identity = await node.identity()
        await node.order(CLUSTER_ID, identity["id"])
        await node.until_ready()
        connection = await asyncpg.connect(postgres_dsn)
        try:
            found = await connection.fetch(
                "select application_name from pg_stat_activity where datname = current_database()"
            )
        finally:
            await connection.close()
        names = {row["application_name"] for row in found}
        assert any(name.startswith("bitebyte") for name in names), names
        assert "bitebyte metrics" not in names


async def test_the_heap_is_trimmed_without_metrics(
    postgres_dsn: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    trimming = AsyncMock()
    monkeypatch.setattr(process, "keep_heap_trimmed", trimming)
    async with serving(**joining(tmp_path, "node-1", postgres_dsn)) as node:
        await node.identity()
        trimming.assert_awaited_once()
