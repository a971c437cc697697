"""Runs a node on the test's event loop, with real listeners and its own database, or as a process
that can be killed."""

import asyncio
import contextlib
import sys
from collections.abc import AsyncGenerator, Iterator, Sequence
from pathlib import Path
from typing import Any

import httpx

from bitebyte.config import NodeConfig, load_node_config
from bitebyte.main.certificates import LOOK_EVERY_S
from bitebyte.main.process import NodeProcess
from bitebyte_e2e.nodes.node_deaths import WatchedProcess
from bitebyte_e2e.ports import free_ports
from bitebyte_e2e.waiting import DEADLINE_S

CLUSTER_ID = 4242


class ServedNode:
    def __init__(self, config: NodeConfig) -> None:
        assert config.admin_listen is not None
        self.config = config
        self.stop = asyncio.Event()
        self.admin = httpx.AsyncClient(base_url=f"http://{config.admin_listen}/admin/v1")
        self.http = httpx.AsyncClient(base_url=f"http://{config.http_listen}")

    async def answer(self, method: str, path: str, body: object = None) -> httpx.Response:
        """Sends a request to the admin API, retrying until the starting node is listening."""
        async with asyncio.timeout(DEADLINE_S):
            while True:
                try:
                    return await self.admin.request(method, path, json=body)
                except httpx.TransportError:
                    await asyncio.sleep(0.01)

    async def identity(self) -> dict[str, str]:
        """Waits until the node has an identity, and returns it."""
        async with asyncio.timeout(DEADLINE_S):
            while (answer := await self.answer("GET", "/identity")).status_code != 200:
                await asyncio.sleep(0.01)
        return answer.json()

    async def order(self, cluster_id: object, member_id: object) -> httpx.Response:
        """Sends the admin request that bootstraps a cluster."""
        body = {"cluster_id": str(cluster_id), "member_id": str(member_id)}
        return await self.answer("POST", "/bootstrap", body)

    async def until_ready(self) -> None:
        async with asyncio.timeout(DEADLINE_S):
            while True:
                with contextlib.suppress(httpx.TransportError):
                    if (await self.http.get("/readyz")).status_code == 200:
                        return
                await asyncio.sleep(0.01)


async def found(node: ServedNode) -> str:
    """Bootstraps a cluster on the node and returns its member id."""
    own_id = (await node.identity())["id"]
    assert (await node.order(CLUSTER_ID, own_id)).status_code == 200
    await node.until_ready()
    return own_id


def joining(folder: Path, name: str, dsn: str, **changes: object) -> dict[str, Any]:
    """Returns the options for a node that waits to join a cluster, with free ports."""
    folder.mkdir(parents=True, exist_ok=True)
    dsn_file = folder / f"{name}.dsn"
    dsn_file.write_text(dsn)
    http, peer, admin = free_ports(3)
    return {
        "name": name,
        "cluster_id": CLUSTER_ID,
        "join": True,
        "database_dsn_file": dsn_file,
        "http_listen": f"127.0.0.1:{http}",
        "peer_listen": f"127.0.0.1:{peer}",
        "admin_listen": f"127.0.0.1:{admin}",
        **changes,
    }


@contextlib.asynccontextmanager
async def serving(
    *, ends_with: int = 0, certificates_every_s: float = LOOK_EVERY_S, **options: object
) -> AsyncGenerator[ServedNode]:
    """Runs a node until the context exits, then asserts that its exit code is `ends_with`."""
    config = load_node_config(**options)
    node = ServedNode(config)
    process = NodeProcess(config, node.stop, certificates_every_s=certificates_every_s)
    running = asyncio.create_task(process.run())
    try:
        yield node
    finally:
        node.stop.set()
        await node.admin.aclose()
        await node.http.aclose()
        async with asyncio.timeout(DEADLINE_S):
            assert await running == ends_with


def command_line(options: dict[str, Any]) -> list[str]:
    """Converts the options to the arguments of `bitebyte node`."""

    def flags() -> Iterator[str]:
        for key, value in options.items():
            flag = "--" + key.replace("_", "-")
            yield from [flag] if value is True else [flag, str(value)]

    return ["node", *flags()]


def start_process(
    arguments: Sequence[str], log_file: Path, program: Sequence[str] = ("-m", "bitebyte")
) -> WatchedProcess:
    return WatchedProcess([sys.executable, *program, *arguments], name="the node", output=log_file)


async def until_state(node: ServedNode, state: str, *, not_id: str = "") -> dict[str, str]:
    async with asyncio.timeout(DEADLINE_S):
        while True:
            identity = await node.identity()
            if identity["state"] == state and identity["id"] != not_id:
                return identity
            await asyncio.sleep(0.02)
