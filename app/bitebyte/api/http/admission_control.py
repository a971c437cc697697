"""Admission control: decides when a request may start (docs/operating/load-shedding.md).

Only a few requests start in each event loop iteration, so that heartbeats go out between them; a
thousand at once would cause an election timeout. Excess orders are refused before their body is
read.
"""

import asyncio
import math
import re
from collections import deque
from functools import partial
from typing import Final

from starlette.types import ASGIApp, Message, Receive, Scope, Send

from bitebyte.api.http.errors import problem_of_outage
from bitebyte.api.http.load_shedding import RefusalThrottle
from bitebyte.api.http.middleware import HEALTH_PATHS, send_problem
from bitebyte.api.http.request_meter import ROUTE
from bitebyte.api.http.strict_route import BASE_PATH
from bitebyte.service.kernel.errors import Busy
from bitebyte.service.orders.placement import OrderPlacement

BEGUN_PER_TURN_MAX: Final = 64
"""About ten milliseconds of work."""

WAITING_MAX: Final = 8192
"""Room for all streams of a failed node to reconnect here at once. Further requests get 503."""

CONNECTION_STATE: Final = "bitebyte.connection_state"
"""An optional ASGI scope key. Its value is a dict shared by the requests of one connection."""

_ORDERS_ROUTE: Final = BASE_PATH + "/bars/{bar}/orders"
_ORDERS_PATH: Final = re.compile(_ORDERS_ROUTE.format(bar="[^/]+") + "/?")


class AdmissionControl:
    """Middleware that admits requests in FIFO order. Health probes skip the queue."""

    def __init__(self, inner: ASGIApp, placing: OrderPlacement | None = None) -> None:
        self._inner = inner
        self._placing = placing
        self._pace = RefusalThrottle()
        self._begun_count = 0
        self._turn_number = 0
        self._waiting = deque[asyncio.Future[None]]()

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        is_order = scope.get("method") == "POST" and _ORDERS_PATH.fullmatch(scope["path"])
        placing = self._placing if is_order else None
        if placing is not None and placing.admission.is_full:
            await self._shed(placing, scope, send)
            return
        if self._begun_count < BEGUN_PER_TURN_MAX or scope["path"] in HEALTH_PATHS:
            self._note_begun()
        elif len(self._waiting) < WAITING_MAX:
            await self._wait(placing)
        else:
            busy = Busy("Too many requests are waiting.")
            await send_problem(send, problem_of_outage(busy, scope["state"]["request_id"]))
            return
        await self._inner(scope, partial(self._receive, receive), send)

    async def _wait(self, placing: OrderPlacement | None) -> None:
        """Waits for admission. A waiting order counts towards the limit on pending orders."""
        ticket = placing and placing.admission.enter()
        self._waiting.append(asyncio.Future())
        try:
            await self._waiting[-1]
        finally:
            if placing is not None:
                placing.admission.leave(ticket)

    async def _shed(self, placing: OrderPlacement, scope: Scope, send: Send) -> None:
        scope[ROUTE] = _ORDERS_ROUTE
        refusal = problem_of_outage(placing.turn_away(), scope["state"]["request_id"])
        connection: dict[str, float] = scope.get(CONNECTION_STATE, {})
        now_s, refused_s = asyncio.get_running_loop().time(), connection.get("refused_s", -math.inf)
        delay_s = self._pace.take_delay_s(now_s, refused_s=refused_s)
        connection["refused_s"] = now_s + delay_s
        if delay_s:
            await asyncio.sleep(delay_s)
        await send_problem(send, refusal)

    async def _receive(self, receive: Receive) -> Message:
        """Admits a request again if its body arrives late, ahead of those that have not started.

        Otherwise many bodies arriving together would bypass the limit. At most one request per
        connection waits here.
        """
        asked_in = self._turn_number
        message = await receive()
        is_whole = message["type"] == "http.request" and not message.get("more_body")
        if is_whole and asked_in != self._turn_number:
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
        self._turn_number += 1
        while self._waiting and self._begun_count < BEGUN_PER_TURN_MAX:
            waiting = self._waiting.popleft()
            if not waiting.done():
                waiting.set_result(None)
                self._begun_count += 1
        if self._begun_count:
            # Scheduled after the requests just woken, so that they count towards this iteration.
            asyncio.get_running_loop().call_soon(self._turn)
