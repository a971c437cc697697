"""A phone or board that retries when a response is lost, as the site does."""

import asyncio
import json
import time
import uuid
from collections.abc import Awaitable, Callable, Collection, Mapping
from dataclasses import dataclass
from typing import Any, Final

import aiohttp

from bitebyte_e2e.api.client import UnexpectedResponse

PATIENCE_S: Final = 120.0
"""The timeout for any single step. It only catches hangs: even a slow election takes far less."""

_AGAIN_AFTER_S: Final = 0.25
_ANSWER: Final = aiohttp.ClientTimeout(total=30)
_UNAVAILABLE: Final = (503, 504)


@dataclass
class Device:
    """An HTTP client for one node. It sends the highest log index seen, so reads never go back."""

    http: aiohttp.ClientSession
    url: str
    on_repeat: Callable[[], None]
    token: str | None = None
    index: int = 0

    async def ask(
        self,
        request: str,
        body: object = None,
        *,
        headers: Mapping[str, str] = {},
        also_fine: Collection[int] = (),
    ) -> Any:
        """Sends a request such as `GET /path` and returns the decoded body. Raises
        UnexpectedResponse for an error status not in `also_fine`, or after retrying for
        `PATIENCE_S`."""
        method, path = request.split()
        deadline_s = time.monotonic() + PATIENCE_S
        while True:
            try:
                async with self.http.request(
                    method,
                    f"{self.url}/api/v1{path}",
                    json=body,
                    headers={"Content-Type": "application/json", **self._headers(), **headers},
                    timeout=_ANSWER,
                ) as answer:
                    content = await answer.read()
            except (aiohttp.ClientError, TimeoutError) as problem:
                said, may_repeat = repr(problem), True
            else:
                if answer.ok or answer.status in also_fine:
                    self.index = max(self.index, int(answer.headers.get("BiteByte-Index", 0)))
                    return json.loads(content)
                said = f"{answer.status} {content[:500]!r}"
                may_repeat = answer.status in _UNAVAILABLE
            if not may_repeat or time.monotonic() > deadline_s:
                raise UnexpectedResponse(f"{request} at {self.url}: {said}")
            self.on_repeat()
            await asyncio.sleep(_AGAIN_AFTER_S)

    async def listen(self, path: str, hear: Callable[[str], Awaitable[None]]) -> None:
        """Calls `hear` with the kind of each event from `index` on, until cancelled. Resumes a
        broken stream, and raises UnexpectedResponse if the request is refused."""
        position = str(self.index)
        while True:
            headers = self._headers() | {"Last-Event-ID": position}
            try:
                async with self.http.get(f"{self.url}/api/v1{path}", headers=headers) as answer:
                    if not answer.ok and answer.status not in _UNAVAILABLE:
                        raise UnexpectedResponse(f"GET {path} at {self.url}: {answer.status}")
                    async for line in answer.content:
                        field, _, value = line.decode().strip().partition(": ")
                        if field == "id":
                            position = value
                        elif field == "event":
                            await hear(value)
            except aiohttp.ClientError:
                pass  # reconnect, as after a stream that ended normally
            self.on_repeat()
            await asyncio.sleep(_AGAIN_AFTER_S)

    def _headers(self) -> dict[str, str]:
        headers = {"BiteByte-Min-Index": str(self.index)}
        return (
            headers if self.token is None else headers | {"Authorization": f"Bearer {self.token}"}
        )


def new_key() -> dict[str, str]:
    return {"Idempotency-Key": str(uuid.uuid4())}
