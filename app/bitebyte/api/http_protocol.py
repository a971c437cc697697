"""uvicorn's HTTP protocol, with a short way for ordinary orders and fewer system calls.

Measured: of the time that a leader spends on an order, half went into HTTP, and most of that
into what uvicorn and ASGI do for any request: a cycle object, several nested callables and
messages, two regular expressions a header, two writes. An ordinary order (`HotOrders` says which
those are) is answered here, straight from the parser to the socket. Everything else, and an order
whose body turns out to be out of the ordinary, goes uvicorn's way, as if it had been there from
the start; both ways give the same answers, and a test compares them.
"""

import asyncio
from functools import partial
from http import HTTPStatus
from itertools import chain
from typing import Any, Final, cast

import structlog
from uvicorn._types import ASGI3Application
from uvicorn.protocols.http.httptools_impl import HttpToolsProtocol, RequestResponseCycle

from bitebyte.api.hot_orders import (
    BODY_BYTES_MAX,
    ORDERS_ROUTE,
    Answer,
    HotOrders,
    Recognised,
    answer_of,
    decode_lines,
)
from bitebyte.api.http.edge import API_PREFIX, Edge
from bitebyte.api.http.errors import problem_of_denied, problem_of_unforeseen
from bitebyte.api.http.route import BODY_TIMEOUT_S
from bitebyte.api.idle_connections import IDLE_S_MAX, IdleConnections, has_unread
from bitebyte.domain.orders.order import OrderLineInput
from bitebyte.service.kernel.errors import Denied
from bitebyte.telemetry.tracing import Span

JOINED_BYTES_MAX: Final = 64 * 1024
"""More than this is sent without waiting for the end of the loop's turn."""

CONNECTIONS_MAX: Final = 12_000
"""Two for each event stream that a node serves. Each takes 8 KiB while nothing happens. One more
takes the place of the one that has been idle for longest, if there is any."""

HEADERS_MAX: Final = 100
HEAD_BYTES_MAX: Final = 32 * 1024
"""Of all headers together, and of whatever else is no body. Browsers send a tenth; nobody fills the
memory with what never ends."""

HEAD_TIMEOUT_S: Final = 10.0
"""From the first byte of a request to the end of its headers."""

UNWANTED_BODY_TIMEOUT_S: Final = 60.0
"""From an answer that came before the end of the body to that end. Whoever is cut off in the middle
never learns why: a phone that sends a picture that is too large, say."""

PIPELINED_MAX: Final = 16
"""Requests that wait for the answer to one before them. Browsers send none; one read could hold ten
thousand, and nothing else happens while they are parsed."""

_STATUS_LINES: Final = {
    status.value: f"HTTP/1.1 {status.value} {status.phrase}\r\n".encode() for status in HTTPStatus
}

_API_SCOPE: Final[dict[str, Any]] = {"path": API_PREFIX}
"""What `Edge.finish_headers` wants to know of the request."""

log = structlog.get_logger()


class HeadTooLarge(Exception):
    """Ends the parser's work, and the connection with a 400."""


class TooManyPipelined(Exception):
    """Ends the parser's work. The connection is closed already."""


class JoinedWrites:
    """A transport that gathers what is written in one turn of the loop and sends it in one go.

    uvicorn writes head and body of an answer one after the other, and uvloop sends each at once.
    Everything but writing and closing goes straight to the transport underneath.
    """

    def __init__(self, transport: asyncio.Transport, loop: asyncio.AbstractEventLoop) -> None:
        self._transport = transport
        self._loop = loop
        self._parts: list[bytes] = []
        self._bytes = 0
        self.is_closing = transport.is_closing  # asked for each request: `__getattr__` is slow

    def write(self, data: bytes) -> None:
        """Sends `data` at the end of this turn of the loop, after what was written before."""
        if not self._parts:
            self._loop.call_soon(self.flush)
        self._parts.append(data)
        self._bytes += len(data)
        if self._bytes > JOINED_BYTES_MAX:
            self.flush()

    def flush(self) -> None:
        """Sends what was gathered."""
        if not self._parts:
            return
        data = b"".join(self._parts)
        self._parts.clear()
        self._bytes = 0
        # A connection that was lost meanwhile takes nothing, as it would have before.
        if not self._transport.is_closing():
            self._transport.write(data)

    def close(self) -> None:
        """Sends what was gathered, then closes."""
        self.flush()
        self._transport.close()

    def __getattr__(self, name: str) -> Any:
        return getattr(self._transport, name)


class _DirectCycle:
    """Stands where uvicorn keeps the request under way, so that a pipelined one waits for it,
    a shutdown lets it finish, and a lost connection is noticed."""

    def __init__(self) -> None:
        self.response_complete = False
        self.disconnected = False
        self.keep_alive = True
        self.message_event = self

    def set(self) -> None:
        """uvicorn wakes whoever waits for the body; nobody does here."""


class NodeHttpProtocol(HttpToolsProtocol):
    """One connection of a node, closed at once if `connections_max` others are in use."""

    def __init__(
        self,
        *args: Any,
        orders: HotOrders,
        edge: Edge,
        idle: IdleConnections,
        connections_max: int,
        **kwargs: Any,
    ) -> None:
        super().__init__(*args, **kwargs)
        self.timeout_keep_alive = IDLE_S_MAX
        self._idle = idle
        self._is_last_call = False
        self._is_astray = False
        """Whether it speaks plain HTTP at an address for HTTPS. The application says so."""
        self._connections_max = connections_max
        self._orders = orders
        self._edge = edge
        self._recognised: Recognised | None = None
        self._began_s = 0.0
        self._body = b""
        self._body_deadline: asyncio.TimerHandle | None = None
        self._is_in_head = False
        self._is_in_body = False
        self._head_deadline: asyncio.TimerHandle | None = None
        self._loose_bytes = 0
        """Read since a request began, its headers ended or a part of its body came."""
        self._served: RequestResponseCycle | None = None
        """The newest that the application was given; uvicorn's `cycle` may still wait behind it."""

    def connection_made(self, transport: asyncio.Transport) -> None:  # pyright: ignore[reportIncompatibleMethodOverride]  as in uvicorn
        super().connection_made(cast("asyncio.Transport", JoinedWrites(transport, self.loop)))
        self._is_astray = self.config.is_ssl and self.scheme == "http"
        if len(self.connections) > self._connections_max and not self._idle.close_longest():
            self.transport.close()
        else:
            # Proxies open connections before they need them.
            self._keep_idle()

    def data_received(self, data: bytes) -> None:
        self._loose_bytes += len(data)
        super().data_received(data)
        if self._loose_bytes > HEAD_BYTES_MAX and not self.transport.is_closing():
            self.send_400_response("The headers are too large.")
        if self._recognised is None:
            if self._is_free():
                self._await_head()
        elif self._body_deadline is None:
            self._body_deadline = self.loop.call_later(BODY_TIMEOUT_S, self._give_up_on_body)

    def connection_lost(self, exc: Exception | None) -> None:
        self._forget_request()
        self._forget_head_deadline()
        self._unset_keepalive_if_required()
        if self._served is not None:
            self._served.disconnected = True
            self._served.message_event.set()
        super().connection_lost(exc)

    # Called by the parser.

    def on_message_begin(self) -> None:
        super().on_message_begin()
        self._is_in_head = True
        self._loose_bytes = 0

    def on_header(self, name: bytes, value: bytes) -> None:
        # What follows a body is dropped: a proxy says before it where the request is from.
        if self._is_in_head:
            super().on_header(name, value)

    def on_headers_complete(self) -> None:
        self._is_in_head = False
        self._is_in_body = True
        self._loose_bytes = 0
        self._forget_head_deadline()
        size = sum(map(len, chain.from_iterable(self.headers)))
        if size > HEAD_BYTES_MAX or len(self.headers) > HEADERS_MAX:
            raise HeadTooLarge
        if len(self.pipeline) >= PIPELINED_MAX:
            # Without a 400, which would be taken for the answer to the first of them.
            self.transport.close()
            raise TooManyPipelined
        if self._is_ordinary():
            self._recognised = self._orders.recognise(self.url.decode("ascii"), self.headers)
        if self._recognised is None:
            super().on_headers_complete()
            if self.expect_100_continue:
                # Who is refused before the body may send it or not, so nothing could follow.
                self.cycle.keep_alive = False
        else:
            self._began_s = self._edge.meter.now_s()

    def on_body(self, body: bytes) -> None:
        self._loose_bytes = 0
        if self._recognised is None:
            if self.expect_100_continue and not self.cycle.response_started:
                self.cycle.keep_alive = cast("Any", self.parser).should_keep_alive()
            super().on_body(body)
            return
        self._body += body
        assert len(self._body) <= BODY_BYTES_MAX, "the parser holds a body to its declared length"

    def on_message_complete(self) -> None:
        self._is_in_body = False
        self._forget_head_deadline()
        recognised, body = self._recognised, self._body
        if recognised is None:
            super().on_message_complete()
            return
        self._forget_request()
        lines = decode_lines(body)
        if lines is None:
            super().on_headers_complete()
            super().on_body(body)
            super().on_message_complete()
            return
        cycle = _DirectCycle()
        self.cycle = cast("Any", cycle)
        traces = self._edge.traces
        span = None
        if traces is not None:
            span = traces.begin("POST", self.url.decode("ascii"), self.headers)
        task = self.loop.create_task(self._place(recognised, lines, cycle, self._began_s, span))
        self.tasks.add(task)
        task.add_done_callback(self.tasks.discard)

    # Called by uvicorn.

    def _start_asgi_task(self, cycle: RequestResponseCycle, app: ASGI3Application) -> None:
        self._served = cycle
        super()._start_asgi_task(cycle, app)

    def on_response_complete(self) -> None:
        super().on_response_complete()
        if self.timeout_keep_alive_task is None:
            return
        if self._is_last_call:
            self.transport.close()
        elif self._is_in_body:
            self._unset_keepalive_if_required()
            self._await_head()
        else:
            self._idle.add(self)

    def shutdown(self) -> None:
        if not self._is_free():
            super().shutdown()
        elif self._recognised is not None or not self.close_idle():
            self._is_last_call = True

    def timeout_keep_alive_handler(self) -> None:
        self.close_idle()

    def _unset_keepalive_if_required(self) -> None:
        super()._unset_keepalive_if_required()
        self._idle.remove(self)

    # While nothing is asked.

    def _keep_idle(self) -> None:
        self.timeout_keep_alive_task = self.loop.call_later(
            self.timeout_keep_alive, self.timeout_keep_alive_handler
        )
        self._idle.add(self)

    def close_idle(self) -> bool:
        """Closes the connection, unless a request has come meanwhile; whether it did."""
        if not self.transport.is_closing() and has_unread(self.transport):
            return False
        self._unset_keepalive_if_required()
        self.transport.close()
        return True

    # What a client has to finish in time.

    def _is_free(self) -> bool:
        """Whether nothing is being answered."""
        cycle = cast("Any", self.cycle)
        return cycle is None or cycle.response_complete

    def _await_head(self) -> None:
        if self._head_deadline is None:
            timeout_s = UNWANTED_BODY_TIMEOUT_S if self._is_in_body else HEAD_TIMEOUT_S
            self._head_deadline = self.loop.call_later(timeout_s, self.transport.close)

    def _forget_head_deadline(self) -> None:
        if self._head_deadline is not None:
            self._head_deadline.cancel()
            self._head_deadline = None

    # The short way.

    def _is_ordinary(self) -> bool:
        parser = cast("Any", self.parser)
        return (
            self._is_free()
            and not self._is_astray
            and parser.get_method() == b"POST"
            and self.url.isascii()
            and not self.expect_100_continue
            and parser.get_http_version() == "1.1"
            and parser.should_keep_alive()
            and not parser.should_upgrade()
        )

    def _forget_request(self) -> None:
        self._recognised = None
        self._body = b""
        if self._body_deadline is not None:
            self._body_deadline.cancel()
            self._body_deadline = None

    def _give_up_on_body(self) -> None:
        began_s = self._began_s
        self._forget_request()
        late = Denied("body_timeout", "The body did not arrive in time.")
        request_id = self._edge.new_request_id()
        answer = answer_of(problem_of_denied(late, request_id))
        self._write(answer, request_id)
        self._edge.meter.note_answer("POST", ORDERS_ROUTE, answer[0], began_s)
        self.transport.close()

    async def _place(
        self,
        recognised: Recognised,
        lines: tuple[OrderLineInput, ...],
        cycle: _DirectCycle,
        began_s: float,
        span: Span | None,
    ) -> None:
        request_id = self._edge.new_request_id()
        if span is not None and self._edge.traces is not None:
            self._edge.traces.serve(span)
        meter = self._edge.meter
        meter.active_count += 1
        try:
            answer = await self._orders.answer(recognised, lines, request_id)
        except Exception as error:  # noqa: BLE001  one request must not end another
            answer = _fail(error, request_id)
        finally:
            meter.active_count -= 1
        if span is not None and self._edge.traces is not None:
            end = partial(self._edge.traces.end, span, route=ORDERS_ROUTE, status=answer[0])
            # When the answer is on its way.
            self.loop.call_soon(partial(end, request_id=request_id))
        # `self.cycle` may be that of a pipelined request by now, which waits for this one.
        cycle.response_complete = True
        if cycle.disconnected:
            return
        is_last = self._edge.is_leaving() or not cycle.keep_alive
        self._write(answer, request_id)
        meter.note_answer("POST", ORDERS_ROUTE, answer[0], began_s)
        if is_last:
            self.transport.close()
        self.on_response_complete()

    def _write(self, answer: Answer, request_id: str) -> None:
        status, headers, body = answer
        finished = self._edge.finish_headers(_API_SCOPE, headers, request_id)
        head = b"\r\n".join(map(b": ".join, self.server_state.default_headers + finished))
        self.transport.write(b"%b%b\r\n\r\n%b" % (_STATUS_LINES[status], head, body))


def _fail(error: Exception, request_id: str) -> Answer:
    log.error("http.internal_error", request_id=request_id, method="POST", exc_info=error)
    return answer_of(problem_of_unforeseen(request_id))
