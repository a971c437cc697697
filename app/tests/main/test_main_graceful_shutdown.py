"""A stopping node transfers leadership, reports not ready, and keeps serving until load
balancers have noticed, so that no request fails."""

import asyncio
import contextlib
import itertools
from collections.abc import AsyncGenerator
from pathlib import Path

import httpx
import pytest
from endpoint_slice_server import SliceServer
from member_waiting import until
from node_processes import ServedNode, found, joining, serving, until_state

from bitebyte_e2e.waiting import DEADLINE_S

DELAY_S = 1.5
SLICE = "bar/night-owl-leader"


async def add_voter(leader: ServedNode, node: ServedNode) -> None:
    said = await node.identity()
    new = {key: said[key] for key in ("id", "name", "peer_address")}
    assert (await leader.answer("POST", "/members", new)).status_code == 200
    await until_state(node, "voter")
    await node.until_ready()


@contextlib.asynccontextmanager
async def on_kubernetes(
    folder: Path, monkeypatch: pytest.MonkeyPatch
) -> AsyncGenerator[SliceServer]:
    """Runs a fake API server and sets the environment variables that a pod has."""
    server = SliceServer(folder)
    monkeypatch.setenv("KUBERNETES_SERVICE_HOST", "localhost")
    monkeypatch.setenv("KUBERNETES_SERVICE_PORT", str(server.port))
    async with server.serving():
        yield server


async def test_no_request_fails_while_a_leader_shuts_down(
    postgres_dsn: str, joiner_dsn: str, tmp_path: Path
) -> None:
    options = joining(tmp_path, "node-1", postgres_dsn, shutdown_delay_s=DELAY_S)
    async with (
        serving(**joining(tmp_path, "node-2", joiner_dsn)) as second,
        serving(**options) as first,
    ):
        await found(first)
        await add_voter(first, second)
        loop = asyncio.get_running_loop()
        answered: list[int] = []

        async def place_orders() -> None:
            # Use keep-alive connections, as an ingress does.
            for number in itertools.count():
                try:
                    answer = await first.http.post(
                        "/api/v1/accounts",
                        json={
                            "email": f"guest-{number}@example.org",
                            "password": "a long enough pass phrase",
                            "display_name": "Guest",
                            "role": "customer",
                        },
                        headers={"Idempotency-Key": f"key-{number}"},
                    )
                except httpx.ConnectError:
                    return
                assert answer.status_code == 201, answer.text
                answered.append(number)
                if first.stop.is_set():
                    assert answer.headers["connection"] == "close"

        orders = asyncio.create_task(place_orders())
        while len(answered) < 3:
            await asyncio.sleep(0.01)
        told_s = loop.time()
        first.stop.set()
        async with asyncio.timeout(DEADLINE_S):
            while (unready := await first.http.get("/readyz")).is_success:
                await asyncio.sleep(0.01)
        assert (unready.status_code, unready.json()["reasons"]) == (503, ["stopping"])
        assert (await first.http.get("/livez")).status_code == 200
        await orders
        assert loop.time() - told_s >= DELAY_S, "it refused a connection before its delay was over"
        assert (await second.identity())["state"] == "voter"


async def test_endpoint_slice_lists_the_sole_member_and_is_emptied_when_it_stops(
    postgres_dsn: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    async with on_kubernetes(tmp_path / "account", monkeypatch) as server:
        options = joining(tmp_path, "node-1", postgres_dsn)
        options |= {
            "leader_endpointslice": SLICE,
            "pod_ip": "10.0.0.1",
            "service_account_dir": server.folder,
        }
        async with serving(**options) as node:
            await asyncio.sleep(0)
            assert server.addresses == [], "a node that has not joined must not publish itself"
            member_id = await found(node)
            await until(lambda: server.addresses == ["10.0.0.1"])
            assert server.annotations["bitebyte.io/leader-member-id"] == member_id
        assert server.addresses == []


async def test_leadership_transfer_updates_the_endpoint_slice_without_emptying_it(
    postgres_dsn: str, joiner_dsn: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    async with on_kubernetes(tmp_path / "account", monkeypatch) as server:

        def options(name: str, dsn: str, ip: str) -> dict[str, object]:
            return joining(
                tmp_path,
                name,
                dsn,
                leader_endpointslice=SLICE,
                pod_ip=ip,
                service_account_dir=server.folder,
                shutdown_delay_s=0.3,
            )

        async with contextlib.AsyncExitStack() as stack:
            second = await stack.enter_async_context(
                serving(**options("node-2", joiner_dsn, "10.0.0.2"))
            )
            async with serving(**options("node-1", postgres_dsn, "10.0.0.1")) as first:
                await found(first)
                await add_voter(first, second)
                await until(lambda: server.addresses == ["10.0.0.1"])
                server.writes.clear()
            await until(lambda: server.addresses == ["10.0.0.2"])
            assert all(len(write["endpoints"]) == 1 for write in server.writes)

            # One of two members is no quorum, so the survivor steps down and then publishes its
            # address as a stand-in.
            async with asyncio.timeout(DEADLINE_S):
                while (await second.http.get("/readyz")).is_success:
                    await asyncio.sleep(0.05)
                server.write({"endpoints": []})
                while server.addresses != ["10.0.0.2"]:
                    await asyncio.sleep(0.05)
            assert (await second.http.get("/api/v1/cluster")).json()["node"]["role"] != "leader"
