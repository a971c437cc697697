"""What every phone asks for, without the framework's search for a route and for its arguments.

Those two cost several times what the answer does. The routes' own functions answer here, too, and
the framework's handlers turn what they raise into problems, so there is one law. Any address that
is not beyond doubt goes the long way; a test sends the same requests both ways.
"""

import re
from collections.abc import Awaitable, Callable
from typing import Any, Final

import msgspec
from fastapi import FastAPI
from fastapi.routing import APIRoute
from starlette.datastructures import Headers
from starlette.requests import Request
from starlette.responses import Response
from starlette.types import Receive, Scope, Send

from bitebyte.api.http.answers import RawAnswer
from bitebyte.api.http.deps import (
    AppState,
    caller_of,
    caller_or_guest_of,
    own_read_of,
    public_read_of,
)
from bitebyte.api.http.headers import Header
from bitebyte.api.http.problems import FORESEEN, answer_foreseen
from bitebyte.domain.kernel.ids import is_id
from bitebyte.service.kernel.reading import Consistency

_QUERIES: Final = {"": None} | {f"consistency={one}": one for one in Consistency}
_BAR_REF: Final = re.compile(r"[0-9a-z-]{1,64}")
_IS_PLAIN: Final[dict[str, Callable[[str], object]]] = {
    "bar": _BAR_REF.fullmatch,
    "order_id": is_id,
}

Arguments = Callable[[Request, AppState, Consistency | None], Awaitable[dict[str, Any]]]


async def _of_order(request: Request, state: AppState, asked: Consistency | None) -> dict[str, Any]:
    return {
        "caller": await caller_of(request),
        "intent": await own_read_of(request, asked),
        "services": state.services,
    }


async def _of_menu(request: Request, state: AppState, asked: Consistency | None) -> dict[str, Any]:
    return {
        "request": request,
        "intent": await public_read_of(request, asked),
        "state": state,
        "if_none_match": request.headers.get("if-none-match"),
    }


async def _of_bar_events(
    request: Request, state: AppState, asked: Consistency | None
) -> dict[str, Any]:
    return {
        "caller": await caller_or_guest_of(request),
        "intent": await public_read_of(request, asked),
        "state": state,
        "last_event_id": request.headers.get("last-event-id"),
    }


async def _of_my_events(request: Request, state: AppState, _: Consistency | None) -> dict[str, Any]:
    return {
        "caller": await caller_of(request),
        "state": state,
        "last_event_id": request.headers.get("last-event-id"),
    }


_WHOLE: Final[dict[str, Arguments]] = {"get_order": _of_order, "get_menu": _of_menu}
"""By operation. Each finds them in the order of the route's parameters: the first fault is told."""

_STREAMS: Final[dict[str, Arguments]] = {
    "stream_bar_events": _of_bar_events,
    "stream_my_events": _of_my_events,
}

_BODY_HEADERS: Final = frozenset({b"content-length", b"transfer-encoding"})


class Read(msgspec.Struct, gc=False):
    """What an address asks for."""

    route: APIRoute
    arguments: Arguments
    named: dict[str, str]
    consistency: Consistency | None


class HotReads:
    """`api`, with a short way for these."""

    def __init__(self, api: FastAPI, state: AppState) -> None:
        self._api = api
        self._state = state
        routes = {one.operation_id: one for one in api.routes if isinstance(one, APIRoute)}
        self._whole = [(routes[name], arguments) for name, arguments in _WHOLE.items()]
        self._all = [(routes[name], arguments) for name, arguments in (_WHOLE | _STREAMS).items()]

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        query = scope["query_string"].decode("latin-1")
        read = _find(self._all, scope["path"], query) if scope["method"] == "GET" else None
        answer = self._api if read is None else await self._respond(read, scope)
        await answer(scope, receive, send)

    def recognise(self, target: str, headers: list[Header]) -> Read | None:
        """A GET that needs no ASGI either: it has no body, and its answer comes in one piece."""
        path, _, query = target.partition("?")
        return _find(self._whole, path, query) if _BODY_HEADERS.isdisjoint(dict(headers)) else None

    async def answer(self, read: Read, headers: list[Header], request_id: str) -> RawAnswer:
        """To what was recognised."""
        scope = {"type": "http", "headers": headers, "state": {"request_id": request_id}}
        response = await self._respond(read, scope)
        return response.status_code, response.raw_headers, bytes(response.body)

    async def _respond(self, read: Read, scope: Scope) -> Response:
        scope["app"], scope["route"] = self._api, read.route
        request = _Request(scope)
        try:
            given = await read.arguments(request, self._state, read.consistency)
            return await read.route.endpoint(**read.named, **given)
        except FORESEEN as error:
            return await answer_foreseen(request, error)


class _Headers(Headers):
    def get(self, key: str, default: Any = None) -> Any:
        """Without an exception for each header that is missing, as most are."""
        wanted = key.lower().encode()
        for name, value in self.raw:
            if name == wanted:
                return value.decode("latin-1")
        return default


class _Request(Request):
    def __init__(self, scope: Scope) -> None:
        super().__init__(scope)
        self._own_headers = _Headers(raw=scope["headers"])

    @property
    def headers(self) -> Headers:
        return self._own_headers


def _find(routes: list[tuple[APIRoute, Arguments]], path: str, query: str) -> Read | None:
    if query not in _QUERIES:
        return None
    for route, arguments in routes:
        match = route.path_regex.match(path)
        if match is not None:
            named = match.groupdict()
            for name, value in named.items():
                if not _IS_PLAIN[name](value):
                    return None
            return Read(route, arguments, named, _QUERIES[query])
    return None
