"""Routes for an account's sessions, password, two-factor authentication and deletion."""

from typing import Annotated, TypedDict

from fastapi import Path, Request
from pydantic import Field

from bitebyte.api.http.cookies import SESSION_COOKIE
from bitebyte.api.http.deps import (
    OwnRead,
    SignedIn,
    WithServices,
    WithState,
    address_of,
    set_cookie,
)
from bitebyte.api.http.qr_codes import qr_data_url
from bitebyte.api.http.response_types import NoContent
from bitebyte.api.http.routing import Routes
from bitebyte.api.routes.accounts.profile import AccountAnswer, account_answer
from bitebyte.api.schemas.fields import Id, Password, PasswordAttempt, RequestModel
from bitebyte.api.schemas.quantities import time_answer
from bitebyte.service.kernel.reads import At

router = Routes("accounts", prefix="/me")

SessionId = Annotated[Id, Path(description="Id of the session.")]


class PasswordChange(RequestModel):
    """The current and new passwords."""

    current_password: PasswordAttempt
    new_password: Password


class PasswordConfirmation(RequestModel):
    """Your password, to confirm your identity."""

    current_password: PasswordAttempt


class CodeRequest(RequestModel):
    """The code from your authenticator app."""

    code: Annotated[str, Field(min_length=6, max_length=10, examples=["492039"])]


class OpenSessionAnswer(TypedDict):
    """One of your sessions. `user_agent` is as reported by the client."""

    id: str
    created_at: str
    expires_at: str
    user_agent: str
    is_current: bool


class OpenSessionPage(TypedDict):
    """Newest first; there are at most 20, so there is one page."""

    items: list[OpenSessionAnswer]
    next_cursor: None


class SecondFactorAnswer(TypedDict):
    """Authenticator setup: scan `qr` (`uri` as a `data:` image), or enter `secret` manually."""

    secret: str
    uri: str
    qr: str


class RecoveryCodesAnswer(TypedDict):
    """Single-use recovery codes for signing in without the authenticator. Returned only once."""

    recovery_codes: list[str]


@router.on("GET /sessions", "List your sessions", "Your sessions")
async def list_sessions(
    caller: SignedIn, intent: OwnRead, services: WithServices
) -> At[OpenSessionPage]:
    """Returns all active sessions."""
    found = await services.sessions.all_live(caller, intent)
    items: list[OpenSessionAnswer] = [
        {
            "id": session.id,
            "created_at": time_answer(session.created_at_ms),
            "expires_at": time_answer(session.expires_at_ms),
            "user_agent": session.user_agent,
            "is_current": session.token_hash == caller.token_hash,
        }
        for session in found.value
    ]
    return At(OpenSessionPage(items=items, next_cursor=None), found.index)


@router.on("DELETE /sessions", "Sign out everywhere", "All your tokens are revoked on every node")
async def end_all_sessions(request: Request, caller: SignedIn, state: WithState) -> NoContent:
    """Includes the current session."""
    answer = NoContent(index=await state.services.sessions.end_all(caller))
    set_cookie(request, answer, SESSION_COOKIE, "", 0)
    return answer


@router.on(
    "DELETE /sessions/{session_id}", "Revoke a session", "The token is revoked on every node"
)
async def end_session(
    session_id: SessionId, caller: SignedIn, intent: OwnRead, services: WithServices
) -> NoContent:
    """Ends one of your sessions."""
    return NoContent(index=await services.sessions.end_one(caller, session_id, intent))


@router.on(
    "PUT /password",
    "Change your password",
    "Password changed; all your other sessions are revoked",
    429,
)
async def change_password(
    body: PasswordChange, request: Request, caller: SignedIn, services: WithServices
) -> At[AccountAnswer]:
    """403 `password_wrong` if the current password is incorrect."""
    changed = await services.sessions.change_password(
        caller, current=body.current_password, new=body.new_password, address=address_of(request)
    )
    return changed.to(account_answer)


@router.on(
    "POST /deletion", "Delete your account", "Deleted; you are signed out everywhere", 409, 429
)
async def delete_account(
    body: PasswordConfirmation, request: Request, caller: SignedIn, state: WithState
) -> NoContent:
    """Cannot be undone. Erases your name, e-mail address and credentials on every node; bars keep
    your orders without your name. 409 `last_owner` if you are a bar's only owner;
    `last_administrator` if you are the site's only administrator; `too_many_bars` if you must leave
    some bars first; `account_has_open_business` if you have a waiting order or an unpaid tab."""
    account = await state.services.sessions.confirm_password(
        caller, body.current_password, address=address_of(request)
    )
    answer = NoContent(index=await state.services.accounts.delete(account))
    set_cookie(request, answer, SESSION_COOKIE, "", 0)
    return answer


@router.on(
    "POST /second-factor",
    "Set up two-factor authentication",
    "A secret for your authenticator",
    409,
    429,
    status=201,
)
async def offer_second_factor(
    body: PasswordConfirmation, request: Request, caller: SignedIn, services: WithServices
) -> At[SecondFactorAnswer]:
    """Nothing changes until you confirm with an authenticator code."""
    account = await services.sessions.confirm_password(
        caller, body.current_password, address=address_of(request)
    )
    offered = await services.second_factors.offer(account)
    answer: SecondFactorAnswer = {
        "secret": offered.value.secret,
        "uri": offered.value.uri,
        "qr": qr_data_url(offered.value.uri),
    }
    return At(answer, offered.index)


@router.on(
    "POST /second-factor/activation", "Enable two-factor authentication", "Your recovery codes", 409
)
async def activate_second_factor(
    body: CodeRequest, caller: SignedIn, services: WithServices
) -> At[RecoveryCodesAnswer]:
    """Requires an authenticator code, as does every sign-in afterwards."""
    activated = await services.second_factors.activate(caller.account_id, body.code)
    answer = RecoveryCodesAnswer(recovery_codes=list(activated.value))
    return At(answer, activated.index)


@router.on(
    "POST /second-factor/deactivation",
    "Disable two-factor authentication",
    "Two-factor authentication is disabled",
    429,
)
async def end_second_factor(
    body: PasswordConfirmation, request: Request, caller: SignedIn, services: WithServices
) -> NoContent:
    """Also invalidates your recovery codes."""
    account = await services.sessions.confirm_password(
        caller, body.current_password, address=address_of(request)
    )
    return NoContent(index=await services.second_factors.end(account.id))
