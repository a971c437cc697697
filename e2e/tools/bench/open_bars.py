"""Bars in their busiest hour, in real time: boards and phones that listen and ask as the site does.

Each has one board, phones that show the menu, and phones that follow an order. What they ask for,
on which event and how often besides, is as in `web/src/features`: board, alerts, inbox, menu and
ordering. Devices are spread evenly over the nodes.
"""

import asyncio
import itertools
import json
import random
import time
import uuid
from collections import Counter
from collections.abc import Awaitable, Callable, Coroutine, Sequence
from dataclasses import dataclass, field
from functools import partial
from typing import Any, Final

import aiohttp

from bench.grown import STEPS, Grown, token_of
from bench.load import LoadFailed

BROWSING: Final = 3
"""Phones of a bar that show the menu."""
WAITING: Final = 1 + len(STEPS)
"""Phones of a bar that follow an order: one in each state."""
STEP_S: Final = 60.0
"""From one state of an order to the next. So a bar has one order in this time."""
PHONES: Final = BROWSING + WAITING
STREAMS: Final = 2 + 2 * BROWSING + WAITING
"""Of one bar. Board and menu listen to the bar, and every page to its account."""

_OPENED_AT_ONCE: Final = 32
_ANSWER: Final = aiohttp.ClientTimeout(total=10)
_OWN_EVENTS: Final = "/api/v1/me/events"
_INBOX: Final = "/api/v1/notifications?limit=100"

Action = Callable[[], Awaitable[object]]


@dataclass
class Tally:
    """What happened in one turn."""

    steps_ms: list[float] = field(default_factory=list[float])
    """Until an order was placed or moved on."""
    reads_ms: list[float] = field(default_factory=list[float])
    failures: Counter[str] = field(default_factory=Counter[str])


@dataclass
class _Device:
    url: str
    token: str
    index: int = 0
    """The newest that it has heard of."""
    etags: dict[str, str] = field(default_factory=dict[str, str])
    order: dict[str, Any] = field(default_factory=lambda: {"status": STEPS[-1]})


class OpenBars:
    """Opens bars one after the other, and lets time pass in them. Needs a running event loop."""

    def __init__(self, grown: Grown, urls: Sequence[str]) -> None:
        self._grown = grown
        self._urls = urls
        self._http = aiohttp.ClientSession(
            connector=aiohttp.TCPConnector(limit=0, keepalive_timeout=2),
            cookie_jar=aiohttp.DummyCookieJar(),
            timeout=aiohttp.ClientTimeout(sock_connect=10, sock_read=120),
            auto_decompress=False,
        )
        self._count = 0
        self._numbers = itertools.count()
        self._timers = list[tuple[float, Action]]()
        self._streams = set[asyncio.Task[None]]()
        self._asking = set[asyncio.Task[None]]()
        self.tally = Tally()

    async def open(self, count: int) -> None:
        """Until so many are open. Raises LoadFailed, aiohttp.ClientError or TimeoutError."""
        closed = iter(range(self._count, count))
        self._count = count

        async def open_some() -> None:
            for bar in closed:
                await self._open(bar)

        await asyncio.gather(*(open_some() for _ in range(_OPENED_AT_ONCE)))

    async def play(self, duration_s: float, *, speed: float = 1.0) -> None:
        """Begins a new tally. All is begun when it is due, however late the answers are."""
        self.tally, chance = Tally(), random.Random(self._count)
        due = list[tuple[float, Action]]()
        for every_s, action in self._timers:
            at_s = chance.uniform(0, every_s)
            while at_s < duration_s:
                due.append((at_s / speed, action))
                at_s += every_s
        began_s = time.perf_counter()
        for at_s, action in sorted(due, key=lambda one: one[0]):
            await asyncio.sleep(began_s + at_s - time.perf_counter())
            _keep(self._asking, self._counted(action))
        while self._asking:
            await asyncio.wait(self._asking)

    async def close(self) -> None:
        """All leave."""
        tasks = self._streams | self._asking
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)
        await self._http.close()

    async def _open(self, bar: int) -> None:
        path, bars = self._grown.bar_path(bar), self._grown.size.bars
        tokens = [token_of("customer", bar + seat * bars) for seat in range(PHONES)]
        board, *phones = (
            _Device(self._urls[number % len(self._urls)], token)
            for number, token in enumerate([token_of("merchant", bar), *tokens], bar)
        )
        for steps, phone in enumerate(phones[:WAITING]):
            step, follow = partial(self._step, bar, board, phone), partial(self._follow, phone)
            for _ in range(steps):
                await step()
            inbox = partial(self._read, phone, _INBOX)
            news = {"order.": follow, "order.accepted": inbox, "order.ready": inbox}
            await self._listen(phone, _OWN_EVENTS, news)
            self._timers += [(STEP_S, step), (30, follow), (60, inbox)]
        for phone in phones[WAITING:]:
            menu = partial(self._read, phone, f"{path}/menu")
            await menu()
            await self._listen(phone, f"{path}/events", {"menu.": menu})
            self._timers.append((60, menu))
        ready = f"{path}/orders?status=ready&sort=oldest&limit=100"
        queue = partial(self._read, board, f"{path}/queue", ready)
        alerts = partial(self._read, board, f"{path}/alerts?limit=100")
        await self._listen(board, f"{path}/events", {"order.": queue, "stock.": alerts})
        self._timers += [(30, queue), (30, alerts)]
        for device in (board, *phones[WAITING:]):
            await self._listen(device, _OWN_EVENTS, {})
            self._timers.append((60, partial(self._read, device, _INBOX)))

    async def _step(self, bar: int, board: _Device, phone: _Device) -> None:
        """The bar moves the phone's order on; whoever was served orders again."""
        order, began_s = phone.order, time.perf_counter()
        if order["status"] == STEPS[-1]:
            who, path = phone, f"{self._grown.bar_path(bar)}/orders"
            body = self._grown.order_body(bar, next(self._numbers))
            headers = {"Idempotency-Key": uuid.uuid4().hex}
        else:
            who, path = board, f"/api/v1/orders/{order['id']}/transitions"
            body = json.dumps({"to": STEPS[("placed", *STEPS).index(order["status"])]})
            headers = {"If-Match": f'"{order["version"]}"'}
        headers |= _headers(who) | {"Content-Type": "application/json"}
        answer = await self._http.post(who.url + path, data=body, headers=headers, timeout=_ANSWER)
        phone.order = json.loads(await _body_of(answer))
        self.tally.steps_ms.append(1e3 * (time.perf_counter() - began_s))

    async def _follow(self, phone: _Device) -> None:
        if "id" in phone.order:
            path = f"/api/v1/orders/{phone.order['id']}"
            await self._read(phone, path)
            if phone.order["status"] in {"placed", "accepted"}:
                await self._read(phone, f"{path}/place")

    async def _read(self, device: _Device, *paths: str) -> None:
        for path in paths:
            began_s, headers = time.perf_counter(), _headers(device)
            if path in device.etags:
                headers["If-None-Match"] = device.etags[path]
            answer = await self._http.get(device.url + path, headers=headers, timeout=_ANSWER)
            await _body_of(answer)
            if "ETag" in answer.headers:
                device.etags = {path: answer.headers["ETag"]}
            self.tally.reads_ms.append(1e3 * (time.perf_counter() - began_s))

    async def _listen(self, device: _Device, path: str, actions: dict[str, Action]) -> None:
        """`actions` are by how the kind of an event begins."""
        answer = await self._http.get(device.url + path, headers=_headers(device))
        if not answer.ok:
            await _body_of(answer)

        async def hear() -> None:
            async with answer:
                async for line in answer.content:
                    if line.startswith(b"data: "):
                        event = json.loads(line[6:])
                        device.index = event["index"]
                        for beginning in filter(event["kind"].startswith, actions):
                            _keep(self._asking, self._counted(actions[beginning]))
            raise LoadFailed("a stream ended")

        _keep(self._streams, self._counted(hear))

    async def _counted(self, action: Action) -> None:
        try:
            await action()
        except (LoadFailed, aiohttp.ClientError, TimeoutError) as problem:
            self.tally.failures[str(problem) or type(problem).__name__] += 1


def _keep(tasks: set[asyncio.Task[None]], work: Coroutine[None, None, None]) -> None:
    task = asyncio.create_task(work)
    tasks.add(task)
    task.add_done_callback(tasks.discard)


def _headers(device: _Device) -> dict[str, str]:
    return {"Authorization": f"Bearer {device.token}", "BiteByte-Min-Index": str(device.index)}


async def _body_of(answer: aiohttp.ClientResponse) -> bytes:
    body = await answer.read()
    if not answer.ok:
        raise LoadFailed(f"{answer.status} at {answer.url.name}")
    return body
