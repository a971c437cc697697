"""Ordinary orders and reads, answered straight from the parser to the socket
(docs/internals/performance.md).

`read_head` and `HotReads` say which those are. Everything else, and an order whose body turns out
to be out of the ordinary, goes uvicorn's way, as if it had been there from the start. Both ways
give the same answers, and tests compare them.
"""

import asyncio
from collections.abc import Awaitable, Callable, Coroutine
from functools import partial
from http import HTTPStatus
from typing import Any, Final, cast

from bitebyte.api.hot_orders import ORDERS_ROUTE, AskedOrder, HotOrders
from bitebyte.api.hot_reads import HotReads, Read
from bitebyte.api.http.answers import RawAnswer, answer_of
from bitebyte.api.http.edge import Edge, answer_unforeseen
from bitebyte.api.http.errors import problem_of_denied
from bitebyte.api.http.headers import Header
from bitebyte.api.http.route import BODY_TIMEOUT_S
from bitebyte.api.order_request import BODY_BYTES_MAX, OrderHead, decode_lines, read_head
from bitebyte.api.wire.http_protocol import BoundedProtocol
from bitebyte.api.wire.order_groups import OrderGroups, WaitingOrder
from bitebyte.api.wire.refusal_pace import RefusalPace
from bitebyte.api.wire.whole_request import read_whole
from bitebyte.service.kernel.errors import Denied
from bitebyte.telemetry.tracing import Span

_STATUS_LINES: Final = {
    status.value: f"HTTP/1.1 {status.value} {status.phrase}\r\n".encode() for status in HTTPStatus
}


class _Exchange:
    """A request on the short way. It stands where uvicorn keeps the one under way, so that a
    pipelined one waits for it, a shutdown lets it finish, and a lost connection is noticed."""

    response_complete = False
    disconnected = False
    keep_alive = True
    body = b""

    def __init__(self, method: str, route: str, asked: OrderHead | Read | None, edge: Edge) -> None:
        self.method = method
        self.route = route
        self.asked = asked
        """None: an order for which there is no room."""
        self.began_s = edge.meter.now_s()
        self.request_id = edge.new_request_id()

    @property
    def message_event(self) -> asyncio.Event:
        """uvicorn wakes whoever waits for the body; nobody does here."""
        return asyncio.Event()


class ShortWayProtocol(BoundedProtocol):
    """One connection of a node."""

    __slots__ = (
        "_arriving",
        "_edge",
        "_groups",
        "_orders",
        "_pace",
        "_reads",
        "_refused_s",
        "_unwanted",
    )

    def __init__(
        self,
        *args: Any,
        edge: Edge,
        orders: HotOrders,
        reads: HotReads,
        groups: OrderGroups,
        pace: RefusalPace,
        **kwargs: Any,
    ) -> None:
        super().__init__(*args, **kwargs)
        self._edge = edge
        self._orders = orders
        self._reads = reads
        self._groups = groups
        self._arriving: _Exchange | None = None
        """From the end of its head to the end of its body."""
        self._pace = pace
        self._refused_s = float("-inf")
        self._unwanted: _Exchange | None = None

    def data_received(self, data: bytes) -> None:
        if not self._take_whole(data):
            super().data_received(data)
        # After the parser, so that what is pipelined behind it waits like any other request.
        if self._unwanted is not None:
            exchange, self._unwanted = self._unwanted, None
            refusal = self._orders.turn_away(exchange.request_id)
            now_s = self.loop.time()
            delay_s = self._pace.take_delay_s(now_s, refused_s=self._refused_s)
            self._refused_s = now_s + delay_s
            if delay_s:
                self.loop.call_later(delay_s, self._finish, exchange, refusal)
            else:
                self._finish(exchange, refusal)

    def _take_whole(self, data: bytes) -> bool:
        """Whether it is one ordinary request, of which the parser then never hears."""
        whole = read_whole(data) if self._is_between_requests() else None
        exchange = whole and self._recognise(whole.method, whole.target, whole.headers)
        if whole is None or exchange is None:
            return False
        exchange.body = whole.body
        if not self._take(exchange, whole.target, whole.headers):
            return False
        self._idle.remove(self)
        return True

    def _begin_request(self) -> None:
        parser: Any = self.parser
        if (
            self._is_free()
            and not self.expect_100_continue
            and self.url.isascii()
            and parser.get_http_version() == "1.1"
            and parser.should_keep_alive()
            and not parser.should_upgrade()
        ):
            self._arriving = self._recognise(parser.get_method(), self.url.decode(), self.headers)
        if self._arriving is None:
            super()._begin_request()

    def _recognise(self, method: bytes, target: str, headers: list[Header]) -> _Exchange | None:
        if self._is_astray or self.flow.write_paused or self._edge.cors_headers(headers):
            return None
        if method == b"POST":
            if self._orders.has_no_room_for(target, ahead_count=self._groups.gathered_count):
                return _Exchange("POST", ORDERS_ROUTE, None, self._edge)
            head = read_head(target, headers)
            if head is not None and not head.token:
                head = self._orders.with_cookie(head, headers)
            if head is not None:
                return _Exchange("POST", ORDERS_ROUTE, head, self._edge)
        elif method == b"GET" and (read := self._reads.recognise(target, headers)):
            return _Exchange("GET", read.route.path, read, self._edge)
        return None

    def on_body(self, body: bytes) -> None:
        exchange = self._arriving
        if exchange is None:
            super().on_body(body)
            return
        self._loose_bytes = 0
        if exchange.asked is not None:
            exchange.body += body
            assert len(exchange.body) <= BODY_BYTES_MAX, "the parser holds it to what was declared"

    def _end_request(self) -> None:
        exchange, self._arriving = self._arriving, None
        if exchange is None:
            super()._end_request()
        elif not self._take(exchange, self.url.decode(), self.headers):
            super()._begin_request()
            super().on_body(exchange.body)
            super()._end_request()

    def _take(self, exchange: _Exchange, target: str, headers: list[Header]) -> bool:
        """Has the complete request answered; False if its body is out of the ordinary."""
        asked, request_id = exchange.asked, exchange.request_id
        if asked is None:
            self._unwanted = exchange
        elif isinstance(asked, Read):
            answer = partial(self._reads.answer, asked, headers, request_id)
            self._start(self._serve(exchange, answer, self._begin_span(exchange, target, headers)))
        elif lines := decode_lines(exchange.body):
            order = AskedOrder(asked, lines, request_id)
            if span := self._begin_span(exchange, target, headers):
                # A trace follows a task, so the order has its own.
                self._start(self._serve(exchange, partial(self._orders.answer, order), span))
            else:
                self._groups.add(WaitingOrder(order, partial(self._finish, exchange)), self._start)
        else:
            return False
        self.cycle = cast("Any", exchange)
        return True

    def _begin_span(self, exchange: _Exchange, target: str, headers: list[Header]) -> Span | None:
        traces = self._edge.traces
        return traces and traces.begin(exchange.method, target.partition("?")[0], headers)

    def _start(self, serving: Coroutine[Any, Any, None]) -> None:
        task = self.loop.create_task(serving)
        self.tasks.add(task)
        task.add_done_callback(self.tasks.discard)

    async def _serve(
        self, exchange: _Exchange, answer: Callable[[], Awaitable[RawAnswer]], span: Span | None
    ) -> None:
        meter, traces, request_id = self._edge.meter, self._edge.traces, exchange.request_id
        if traces and span:
            traces.serve(span)
        meter.active_count += 1
        try:
            answered = await answer()
        except Exception as error:  # noqa: BLE001  one request must not end another
            answered = answer_unforeseen(error, exchange.method, request_id)
        finally:
            meter.active_count -= 1
        # The answers of one turn leave together: each write may hand the core to whoever reads it.
        self.loop.call_soon(self._finish, exchange, answered)
        if traces and span:
            end = partial(traces.end, span, route=exchange.route, status=answered[0])
            self.loop.call_soon(partial(end, request_id=request_id))

    def _finish(self, exchange: _Exchange, answer: RawAnswer) -> None:
        # `self.cycle` may be that of a pipelined request by now, which waits for this one.
        exchange.response_complete = True
        if self.transport.is_closing():
            return
        status, headers, body = answer
        is_last = self._edge.is_leaving() or not exchange.keep_alive
        head = self._edge.api_head(
            self.server_state.default_headers, headers, exchange.request_id, is_last=is_last
        )
        self._writes.write_now(b"".join((_STATUS_LINES[status], head, body)))
        self._edge.meter.note_answer(exchange.method, exchange.route, status, exchange.began_s)
        if is_last:
            self.transport.close()
        self.on_response_complete()

    def _new_deadline(self) -> asyncio.TimerHandle:
        if self._arriving is None:
            return super()._new_deadline()
        return self.loop.call_later(BODY_TIMEOUT_S, self._give_up_on_body, self._arriving)

    def _give_up_on_body(self, exchange: _Exchange) -> None:
        exchange.keep_alive = False
        late = Denied("body_timeout", "The body did not arrive in time.")
        self._finish(exchange, answer_of(problem_of_denied(late, exchange.request_id)))

    def shutdown(self) -> None:
        if self._arriving is None:
            super().shutdown()
        else:
            self._is_last_call = True
