import asyncio
import time
from typing import Any

import httpx
from member_waiting import until
from node_cluster import Cluster

from bitebyte_e2e.waiting import DEADLINE_S

PASSWORD = "a long enough pass phrase"


class Client:
    """Calls each member's ASGI app directly, without a network. `door` is the member's index."""

    def __init__(self, cluster: Cluster) -> None:
        self._cluster = cluster
        self._doors = [
            httpx.AsyncClient(transport=httpx.ASGITransport(member.app), base_url="http://bar")
            for member in cluster.members.values()
        ]
        self.door_count = len(self._doors)

    async def send(
        self,
        door: int,
        method: str,
        path: str,
        json: Any = None,
        *,
        token: str = "",
        **headers: str,
    ) -> httpx.Response:
        if token:
            headers["Authorization"] = f"Bearer {token}"
        client = self._doors[door]
        return await client.request(method, f"/api/v1{path}", json=json, headers=headers)

    def forget_devices(self) -> None:
        """Clears all cookies, so that later requests come from an unknown device."""
        for door in self._doors:
            door.cookies.clear()

    async def post(self, door: int, path: str, json: Any, *, token: str = "") -> Any:
        answer = await self.send(door, "POST", path, json, token=token)
        assert answer.is_success, answer.text
        return answer.json()

    async def statuses(self, path: str, token: str) -> list[int]:
        """Returns each member's HTTP status for a GET with this token."""
        return [
            (await self.send(door, "GET", path, token=token)).status_code
            for door in range(self.door_count)
        ]

    async def until_all_respond(self, status: int, path: str, token: str) -> None:
        """Waits until every member responds with `status`."""
        deadline_s = time.monotonic() + DEADLINE_S
        while (seen := await self.statuses(path, token)) != [status] * self.door_count:
            assert time.monotonic() < deadline_s, f"a member's view is still stale: {seen}"
            # These requests never block on I/O, so yield to let the members run.
            await asyncio.sleep(0.01)

    async def until_all_applied(self) -> None:
        """Waits until every member has reached the leader's applied index."""
        index = self._cluster.leader.applied_index
        nodes = self._cluster.nodes
        await until(lambda: all(node.applied_index >= index for node in nodes), "all to know")

    async def sign_in(self, door: int, email: str, code: str = "") -> httpx.Response:
        body = {"email": email, "password": PASSWORD, "code": code}
        return await self.send(door, "POST", "/session", body)

    async def register(self, door: int, name: str, role: str) -> tuple[str, str]:
        """Creates an account, signs in, and returns the email address and the session token."""
        email = f"{name}@example.org"
        person = {"email": email, "password": PASSWORD, "display_name": name, "role": role}
        await self.post(door, "/accounts", person)
        return email, (await self.sign_in(door, email)).json()["token"]
