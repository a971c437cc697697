"""FastAPI dependencies for handlers: services, the caller, read consistency and paging."""

import re
from typing import Annotated, Final

import msgspec
from fastapi import Depends, Header, Query, Request, Response, Security
from fastapi.security import APIKeyCookie, HTTPBearer
from pydantic import WithJsonSchema

from bitebyte.api.http.access_rules import Access, check_key_scope, check_pin_scope
from bitebyte.api.http.body_memory_budget import BodyMemoryBudget
from bitebyte.api.http.compression import ResponseBodyCache
from bitebyte.api.http.cookies import (
    INDEX_COOKIE,
    SESSION_COOKIE,
    Cookie,
    cookie_value,
    index_of_cookie,
    parse_index,
)
from bitebyte.api.http.cors import MemberOrigins
from bitebyte.api.http.event_stream import OpenStreams
from bitebyte.api.http.proxies import client_address, is_https, is_proxied
from bitebyte.api.http.rate_limits import LimitedResource, RateLimits
from bitebyte.api.http.refusal_log import RefusalLog
from bitebyte.api.http.settings import ApiSettings
from bitebyte.node.types import NodeError
from bitebyte.service.accounts.sessions import not_authenticated
from bitebyte.service.kernel.caller import Caller
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.kernel.loopback import is_loopback_url
from bitebyte.service.kernel.reads import Consistency, ReadIntent
from bitebyte.service.kernel.tokens import is_api_key
from bitebyte.service.services import Services

MIN_INDEX_HEADER: Final = "BiteByte-Min-Index"
PAGE_LIMIT_MAX: Final = 200
PAGE_LIMIT_DEFAULT: Final = 50

_HOST: Final = re.compile(r"[A-Za-z0-9.-]{1,253}(:\d{1,5})?|\[[0-9A-Fa-f:.]{2,45}\](:\d{1,5})?")


class AppState(msgspec.Struct, frozen=True):
    """The state that all handlers share."""

    services: Services
    settings: ApiSettings
    streams: OpenStreams
    cluster_id: int
    rates: RateLimits = msgspec.field(default_factory=RateLimits)
    bodies: ResponseBodyCache = msgspec.field(default_factory=ResponseBodyCache)
    body_room: BodyMemoryBudget = msgspec.field(default_factory=BodyMemoryBudget)
    refusals: RefusalLog = msgspec.field(default_factory=RefusalLog)
    pages: MemberOrigins | None = None


def is_public(request: Request) -> bool:
    """Returns False for the admin API, which has neither sessions nor an `app_state`."""
    return hasattr(request.app.state, "bitebyte")


def app_state(request: Request) -> AppState:
    state = request.scope["app"].state["bitebyte"]
    assert isinstance(state, AppState), "create_app sets the state"
    return state


async def _state(request: Request) -> AppState:
    # FastAPI runs plain functions in a thread, so every dependency here is a coroutine.
    return app_state(request)


async def _services(request: Request) -> Services:
    return app_state(request).services


_bearer = HTTPBearer(auto_error=False, description="An API key, or the `token` of `POST /session`.")
_cookie = APIKeyCookie(
    name=SESSION_COOKIE.secure_name,
    auto_error=False,
    description="Set by `POST /session`. On plain HTTP its name is `bitebyte_session`.",
)
DOCUMENTED_SCHEMES: Final = (_bearer, _cookie)
"""These are declared only for OpenAPI, so a `CallPlan` need not call them."""


def token_of(request: Request) -> str | None:
    """Returns the request's session token. An Authorization header takes precedence over a
    cookie."""
    authorization = request.headers.get("authorization")
    if authorization is not None:
        scheme, _, token = authorization.partition(" ")
        return token.strip() if scheme.lower() == "bearer" else ""
    return read_cookie(request, SESSION_COOKIE)


def expects_https(request: Request) -> bool:
    """Returns whether the client's cookies are `Secure`."""
    return is_https(request, app_state(request).settings)


def read_cookie(request: Request, cookie: Cookie) -> str | None:
    name = cookie.name(is_secure=expects_https(request))
    return cookie_value(request.headers.get("cookie", ""), name)


def set_cookie(request: Request, answer: Response, cookie: Cookie, value: str, age_s: int) -> None:
    """Adds the cookie to `answer`. An age of 0 deletes it."""
    header = cookie.header(value, age_s_max=age_s, is_secure=expects_https(request))
    answer.headers.append("Set-Cookie", header)


def address_of(request: Request) -> str:
    """Returns the client's address, from the connection or from a trusted proxy."""
    return client_address(request, app_state(request).settings)


def limit_rate(request: Request, made: LimitedResource, caller: Caller | None = None) -> None:
    """Counts a creation; call it before doing the work. Raises Denied `too_many_requests`."""
    state = app_state(request)
    state.rates.count(
        made, address_of(request), caller, is_proxied=is_proxied(request, state.settings)
    )


def site_url_of(request: Request) -> str:
    """Returns the public URL, or else the scheme and host as the client sees them, without a
    trailing slash. Raises Denied `validation_failed`."""
    if (public_url := app_state(request).settings.public_url) is not None:
        return public_url
    host = request.headers.get("host", "")
    if _HOST.fullmatch(host) is None:
        raise Denied("validation_failed", "The Host header is not valid.")
    scheme = "https" if expects_https(request) else "http"
    return f"{scheme}://{host}"


def shared_url_of(request: Request) -> str:
    """Returns `site_url_of` for a link that another device opens. A loopback address is replaced
    with one on the network, if the member knows one."""
    own, pages = site_url_of(request), app_state(request).pages
    origins = pages and pages.link_origins_for(request.headers.raw)
    return origins.name if origins and is_loopback_url(own) else own


def user_agent_of(request: Request) -> str:
    """Returns the User-Agent, reduced to printable ASCII for display."""
    told = request.headers.get("user-agent", "")
    return "".join(one for one in told if one.isascii() and one.isprintable())


async def _min_index(
    request: Request,
    min_index: Annotated[
        str | None,
        WithJsonSchema({"type": "string", "pattern": "^[0-9]{1,19}$"}),
        Header(
            alias=MIN_INDEX_HEADER,
            description="Wait for this log index to be applied; 503 `node_behind` on timeout.",
        ),
    ] = None,
) -> int:
    if min_index is not None:
        index = parse_index(min_index)
        if index is None:
            raise Denied("min_index_invalid", f"{MIN_INDEX_HEADER} must be a log index.")
        return index
    value = cookie_value(request.headers.get("cookie", ""), INDEX_COOKIE.plain_name)
    return 0 if value is None else index_of_cookie(value, app_state(request).cluster_id)


ConsistencyParameter = Annotated[
    Consistency | None,
    Query(
        description="`linearizable`: sees all confirmed writes. `session` (default when "
        "signed in): sees your own writes. `stale` (default otherwise): reads the node's "
        "local state."
    ),
]


async def _caller(
    request: Request,
    bearer: Annotated[object, Security(_bearer)],
    cookie: Annotated[object, Security(_cookie)],
) -> Caller:
    del bearer, cookie  # Declared only for OpenAPI; `token_of` reads the token.
    return await caller_of(request)


async def caller_of(request: Request) -> Caller:
    """The `SignedIn` dependency, as a plain function."""
    token = token_of(request)
    if not token:
        raise not_authenticated()
    services, path = app_state(request).services, request.scope["path"]
    access: Access = request.scope["route"].access
    if is_api_key(token) and "authorization" in request.headers:
        caller = await services.sessions.authenticate_key(token)
        await check_key_scope(services, caller, access, request.method, path)
        return caller
    caller = await services.sessions.authenticate(token)
    if caller.pin_bar_id:
        await check_pin_scope(services, caller, access, path)
    return caller


async def _caller_or_guest(
    request: Request,
    bearer: Annotated[object, Security(_bearer)],
    cookie: Annotated[object, Security(_cookie)],
) -> Caller | None:
    del bearer, cookie
    return await caller_or_guest_of(request)


async def caller_or_guest_of(request: Request) -> Caller | None:
    """The `MaybeSignedIn` dependency, as a plain function."""
    token = token_of(request)
    if not token:
        return None
    try:
        return await caller_of(request)
    except Denied as denied:
        # A browser keeps sending an expired session's cookie and must still see public pages. An
        # explicit bearer token must be valid, and a locked device does not count as signed out.
        if "authorization" in request.headers or denied.code == "register_locked":
            raise
        return None


async def caller_if_known(request: Request) -> Caller | None:
    """Returns the caller, for personal prices on public pages. Returns None instead of failing, so
    that those pages work with an invalid token or without a quorum."""
    try:
        return await caller_or_guest_of(request)
    except Denied, NodeError:
        return None


async def _signed_in_intent(
    min_index: Annotated[int, Depends(_min_index)], consistency: ConsistencyParameter = None
) -> ReadIntent:
    return _intent(consistency, Consistency.SESSION, min_index)


async def _public_intent(
    request: Request,
    min_index: Annotated[int, Depends(_min_index)],
    consistency: ConsistencyParameter = None,
) -> ReadIntent:
    default = Consistency.SESSION if token_of(request) else Consistency.STALE
    return _intent(consistency, default, min_index)


def _intent(asked: Consistency | None, default: Consistency, min_index: int) -> ReadIntent:
    return ReadIntent(asked or default, min_index, denies_at_once=asked is Consistency.STALE)


class PageRequest(msgspec.Struct, frozen=True):
    limit: int
    cursor: str | None


async def _page(
    limit: Annotated[int, Query(ge=1, le=PAGE_LIMIT_MAX)] = PAGE_LIMIT_DEFAULT,
    cursor: Annotated[
        str | None,
        Query(max_length=1024, description="`next_cursor` from the previous page."),
    ] = None,
) -> PageRequest:
    return PageRequest(limit, cursor)


WithServices = Annotated[Services, Depends(_services)]
WithState = Annotated[AppState, Depends(_state)]
SignedIn = Annotated[Caller, Depends(_caller)]
"""Accepts only a password session, unless the route adds an `Access`."""
PinOrKey = Annotated[SignedIn, Access.PIN_OR_KEY]
MaybeSignedIn = Annotated[Caller | None, Depends(_caller_or_guest)]
OwnRead = Annotated[ReadIntent, Depends(_signed_in_intent)]
PublicRead = Annotated[ReadIntent, Depends(_public_intent)]
Paging = Annotated[PageRequest, Depends(_page)]
