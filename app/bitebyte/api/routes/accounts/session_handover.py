"""Carries a browser's session between members, whose hosts share no cookies."""

from typing import Annotated, TypedDict

from fastapi import Request

from bitebyte.api.http.access_rules import Access
from bitebyte.api.http.cookies import (
    SESSION_COOKIE,
)
from bitebyte.api.http.deps import (
    SignedIn,
    WithState,
    read_cookie,
    set_cookie,
    token_of,
)
from bitebyte.api.http.response_types import JsonAnswer
from bitebyte.api.http.routing import Routes
from bitebyte.service.kernel.errors import Denied

router = Routes("accounts")


class HandoverAnswer(TypedDict):
    """The bearer token of the current session."""

    token: str


@router.on("POST /session/handover", "Hand over the session", "The session's token", 404)
async def hand_over_own_session(
    request: Request,
    caller: Annotated[SignedIn, Access.PIN | Access.ANY_BAR | Access.WHILE_LOCKED],
    state: WithState,
) -> JsonAnswer[HandoverAnswer]:
    """Used by the site to fail over between members. Returns the cookie's session as a bearer
    token, or stores a bearer token's session in the cookie. 404 `not_found` where pages do not fail
    over, such as behind an ingress, so that scripts cannot read the cookie there."""
    if state.pages is None or not state.pages.addresses_for(request.headers.raw):
        raise Denied("not_found", "Pages opened at this address do not move between members.")
    token, in_cookie = token_of(request), read_cookie(request, SESSION_COOKIE)
    assert token, "the caller is signed in"
    answer = JsonAnswer(HandoverAnswer(token=token), index=state.services.cluster.applied_index)
    if token != in_cookie:
        if in_cookie:
            await state.services.sessions.end_replaced(in_cookie)
        age_s = state.services.sessions.remaining_ms(caller) // 1000
        set_cookie(request, answer, SESSION_COOKIE, token, age_s)
    return answer
