"""Lets a few requests begin in each turn of the loop, so that heartbeats go out between them.

The framework takes most of a millisecond for one. A thousand in one turn are an election timeout.
"""

import asyncio
from collections import deque
from functools import partial
from typing import Final

from starlette.types import ASGIApp, Message, Receive, Scope, Send

from bitebyte.api.http.edge import HEALTH_PATHS, send_problem
from bitebyte.api.http.errors import problem_of_node_error
from bitebyte.service.kernel.errors import Busy

BEGUN_PER_TURN_MAX: Final = 16
"""Some ten milliseconds."""

WAITING_MAX: Final = 8192
"""All streams of a node that has died may come here at once. One more is answered with 503."""


class Turnstile:
    """Serves `inner`, first come, first served. Probes do not wait."""

    def __init__(self, inner: ASGIApp) -> None:
        self._inner = inner
        self._begun_count = 0
        self._waiting = deque[asyncio.Future[None]]()

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if self._begun_count < BEGUN_PER_TURN_MAX or scope["path"] in HEALTH_PATHS:
            self._note_begun()
        elif len(self._waiting) < WAITING_MAX:
            self._waiting.append(asyncio.Future())
            await self._waiting[-1]
        else:
            busy = Busy("Too many requests are waiting.")
            await send_problem(send, problem_of_node_error(busy, scope["state"]["request_id"]))
            return
        await self._inner(scope, partial(self._receive, receive), send)

    async def _receive(self, receive: Receive) -> Message:
        """Heads may trickle in, and all their bodies come at once: with its body a request passes
        again, ahead of those that have not begun. One for each connection waits here at most."""
        message = await receive()
        if message["type"] == "http.request" and not message.get("more_body"):
            if self._begun_count < BEGUN_PER_TURN_MAX:
                self._note_begun()
            else:
                self._waiting.appendleft(asyncio.Future())
                await self._waiting[0]
        return message

    def _note_begun(self) -> None:
        if not self._begun_count:
            asyncio.get_running_loop().call_soon(self._turn)
        self._begun_count += 1

    def _turn(self) -> None:
        self._begun_count = 0
        while self._waiting and self._begun_count < BEGUN_PER_TURN_MAX:
            waiting = self._waiting.popleft()
            if not waiting.done():
                waiting.set_result(None)
                self._note_begun()
