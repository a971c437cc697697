"""What every phone asks for, without the framework's search for a route and for its arguments.

Those two cost several times what the answer does. The routes' own functions answer here, too, and
the framework's handlers turn what they raise into problems, so there is one law. Any address that
is not beyond doubt goes the long way; a test sends the same requests both ways.
"""

import re
from collections.abc import Awaitable, Callable
from typing import Any, Final

from fastapi import FastAPI
from fastapi.routing import APIRoute
from starlette.requests import Request
from starlette.responses import Response
from starlette.types import Receive, Scope, Send

from bitebyte.api.http.deps import (
    AppState,
    caller_of,
    caller_or_guest_of,
    own_read_of,
    public_read_of,
)
from bitebyte.api.http.problems import FORESEEN, answer_foreseen
from bitebyte.domain.kernel.ids import is_id
from bitebyte.service.kernel.reading import Consistency

_QUERIES: Final = {b"": None} | {f"consistency={one}".encode(): one for one in Consistency}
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


_ARGUMENTS: Final[dict[str, Arguments]] = {
    "get_order": _of_order,
    "get_menu": _of_menu,
    "stream_bar_events": _of_bar_events,
    "stream_my_events": _of_my_events,
}
"""By operation. Each finds them in the order of the route's parameters: the first fault is told."""


class HotReads:
    """`api`, with a short way for these."""

    def __init__(self, api: FastAPI, state: AppState) -> None:
        self._api = api
        self._state = state
        routes = {one.operation_id: one for one in api.routes if isinstance(one, APIRoute)}
        self._routes = [(routes[name], arguments) for name, arguments in _ARGUMENTS.items()]

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        await (await self._answer(scope) or self._api)(scope, receive, send)

    async def _answer(self, scope: Scope) -> Response | None:
        if scope["method"] != "GET" or scope["query_string"] not in _QUERIES:
            return None
        for route, arguments in self._routes:
            match = route.path_regex.match(scope["path"])
            if match is None:
                continue
            named = match.groupdict()
            for name, value in named.items():
                if not _IS_PLAIN[name](value):
                    return None
            scope["app"], scope["route"] = self._api, route
            request = Request(scope)
            try:
                given = await arguments(request, self._state, _QUERIES[scope["query_string"]])
                return await route.endpoint(**named, **given)
            except FORESEEN as error:
                return await answer_foreseen(request, error)
        return None
