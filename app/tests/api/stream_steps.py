"""Reads event streams and live views as a browser does."""

import asyncio
import json
from collections.abc import AsyncGenerator, AsyncIterator, Callable
from contextlib import asynccontextmanager
from dataclasses import dataclass
from typing import Any

from api_scene import Http

from bitebyte_e2e.waiting import DEADLINE_S


@dataclass
class StreamEvent:
    id: str | None
    kind: str
    data: dict[str, Any]


class Stream:
    def __init__(self, lines: AsyncIterator[str]) -> None:
        self._lines = lines

    async def next(self) -> StreamEvent:
        """Reads the next event, or raises EOFError if the stream ends."""
        async with asyncio.timeout(DEADLINE_S):
            fields: dict[str, str] = {}
            async for line in self._lines:
                if line == "" and "data" in fields:
                    return StreamEvent(
                        fields.get("id"), fields["event"], json.loads(fields["data"])
                    )
                if line == "":
                    fields = {}
                elif not line.startswith(":"):
                    name, _, value = line.partition(": ")
                    fields[name] = value
        raise EOFError("the stream ended")

    async def until(self, kind: str) -> list[StreamEvent]:
        """Returns the events up to and including the first one of `kind`."""
        seen = [await self.next()]
        while seen[-1].kind != kind:
            seen.append(await self.next())
        return seen

    async def ends(self) -> None:
        """Waits until the server closes the stream."""
        async with asyncio.timeout(DEADLINE_S):
            async for _ in self._lines:
                pass


@asynccontextmanager
async def watch(
    who: Http, path: str, *, after: str | None = None, by_query: bool = False
) -> AsyncIterator[Stream]:
    headers = {} if who.token is None else {"Authorization": f"Bearer {who.token}"}
    url = f"/api/v1{path}"
    if after is not None and by_query:
        url += f"?last_event_id={after}"
    elif after is not None:
        headers["Last-Event-ID"] = after
    async with who.client.stream("GET", url, headers=headers) as answer:
        assert answer.status_code == 200
        assert answer.headers["Content-Type"].startswith("text/event-stream")
        assert "no-store" in answer.headers["Cache-Control"]
        yield Stream(answer.aiter_lines())


class Page:
    def __init__(self, stream: Stream) -> None:
        self.stream = stream
        self.items = dict[str, Any]()
        self.last = dict[str, Any]()

    async def until(self, holds: Callable[[dict[str, Any]], object]) -> dict[str, Any]:
        async with asyncio.timeout(DEADLINE_S):
            while not holds(self.items):
                self.last = (await self.stream.next()).data.get("items", {})
                merged = self.items | self.last
                self.items = {name: item for name, item in merged.items() if item is not None}
        return self.items

    async def shows(self, name: str, item: object) -> None:
        await self.until(lambda items: items.get(name) == item)


@asynccontextmanager
async def follow(who: Http, topic: str) -> AsyncGenerator[Page]:
    async with watch(who, f"/live?topics={topic}") as stream:
        page = Page(stream)
        await page.until(bool)
        yield page


async def move(by: Http, placed: Any, *steps: str) -> Any:
    """Moves an order, whatever its version, and returns it. The step "back" recalls it."""
    for to in steps:
        action, body = ("recall", {}) if to == "back" else ("transitions", {"to": to})
        path = f"/orders/{placed['id']}/{action}"
        placed = await by.post(path, body, status=200, headers={"If-Match": "*"})
    return placed
