"""Routes for single sign-on with OpenID Connect, and for an account's identity at the provider."""

from typing import Annotated, Final, TypedDict

from fastapi import Request
from pydantic import Field

from bitebyte.api.http.cookies import (
    OIDC_COOKIE,
)
from bitebyte.api.http.deps import (
    OwnRead,
    SignedIn,
    WithServices,
    address_of,
    limit_rate,
    read_cookie,
    set_cookie,
    user_agent_of,
)
from bitebyte.api.http.response_types import JsonAnswer
from bitebyte.api.http.routing import Routes
from bitebyte.api.routes.accounts.profile import (
    RegisteredRole,
    RegisterInvitation,
    SessionAnswer,
    hand_over_session,
)
from bitebyte.api.routes.accounts.security import PasswordConfirmation
from bitebyte.api.schemas.fields import Email, Name, PasswordAttempt, RequestModel
from bitebyte.domain.accounts.identities import EXPIRED
from bitebyte.service.accounts.oidc import Browser, IdentityStatus, NewAccount, SingleSignOn
from bitebyte.service.accounts.sessions import SignedIn as NewSession
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.kernel.reads import At, ReadIntent
from bitebyte.service.kernel.tokens import is_token
from bitebyte.service.services import Services

router = Routes("accounts")

COOKIE_AGE_S: Final = 600
"""The time to sign in at the provider, and again for the steps after the return."""


class OidcStartRequest(RequestModel):
    """Options for the visit to the provider."""

    is_fresh: Annotated[
        bool, Field(description="Authenticate again, for `POST /me/identity/confirmation`.")
    ] = False


class OidcCodeRequest(RequestModel):
    """The query parameters with which the provider sent the browser back."""

    code: Annotated[str, Field(min_length=1, max_length=4096)]
    state: Annotated[str, Field(max_length=128)]
    iss: Annotated[str, Field(max_length=1024)] | None = None


class IdTokenRequest(RequestModel):
    """The result of `POST /session/oidc/token`. It works once, with the same browser's cookie."""

    id_token: Annotated[str, Field(max_length=32_768)]


class OidcSignInRequest(IdTokenRequest):
    """An ID token, and a code for accounts with two-factor authentication."""

    code: Annotated[str, Field(max_length=32, description="Authenticator or recovery code.")] = ""


class OidcRegisterRequest(IdTokenRequest):
    """An ID token, and the details of the new account."""

    email: Email
    display_name: Name
    role: RegisteredRole
    invitation: RegisterInvitation | None = None


class LinkIdentityRequest(IdTokenRequest):
    """An ID token, and your password to confirm that the account is yours."""

    current_password: PasswordAttempt


class OidcProviderAnswer(TypedDict):
    """`name` labels the sign-in button, if one is configured. `redirect_uri` is the address to
    register at the provider, or null while single sign-on is off."""

    is_enabled: bool
    name: str | None
    redirect_uri: str | None


class OidcStartAnswer(TypedDict):
    """The provider's page to open."""

    url: str


class OidcTokenAnswer(TypedDict):
    """A verified ID token. Unless `has_account`, register with it or link it. `display_name` and
    `email` are the provider's suggestions for a new account, and may be empty."""

    id_token: str
    has_account: bool
    display_name: str
    email: str


class IdentityAnswer(TypedDict):
    """An account that single sign-on created has no password until you set one. For the next
    `confirmed_for_s` seconds, this session may send an empty `current_password`."""

    is_linked: bool
    has_password: bool
    confirmed_for_s: int


@router.on("GET /session/oidc", "Get the single sign-on provider", "The provider")
async def get_oidc_provider(services: WithServices) -> At[OidcProviderAnswer]:
    """Public. Does not contact the provider."""
    settings = services.oidc and services.oidc.settings
    answer = OidcProviderAnswer(
        is_enabled=settings is not None,
        name=settings and settings.name,
        redirect_uri=settings and settings.redirect_uri,
    )
    return At(answer, services.cluster.applied_index)


@router.on(
    "POST /session/oidc/start", "Start single sign-on", "Where to go; sets a cookie", 409, 429
)
async def start_oidc(
    body: OidcStartRequest, request: Request, services: WithServices
) -> JsonAnswer[OidcStartAnswer]:
    """The cookie binds the following steps to this browser, on any node, for ten minutes. 409
    `oidc_not_configured`, `oidc_unreachable`, `oidc_certificate_untrusted`, `oidc_redirect_refused`
    or `oidc_misconfigured`."""
    oidc = _configured(services)
    limit_rate(request, "sign-ins")
    secret, url = await oidc.begin(address_of(request), is_fresh=body.is_fresh)
    answer = JsonAnswer(OidcStartAnswer(url=url), index=services.cluster.applied_index)
    set_cookie(request, answer, OIDC_COOKIE, secret, COOKIE_AGE_S)
    return answer


@router.on("POST /session/oidc/token", "Redeem the provider's code", "The ID token", 403, 409, 429)
async def redeem_oidc_code(
    body: OidcCodeRequest, request: Request, services: WithServices
) -> JsonAnswer[OidcTokenAnswer]:
    """Does not sign in yet. 403 `oidc_expired` or `oidc_token_invalid`. 409 `oidc_secret_refused`,
    `oidc_clock_skew`, or as `POST /session/oidc/start`."""
    oidc, browser = _configured(services), _browser(request)
    found = await oidc.identify(browser, code=body.code, state=body.state, issuer=body.iss)
    token = OidcTokenAnswer(
        id_token=found.id_token,
        has_account=found.has_account,
        display_name=found.display_name,
        email=found.email,
    )
    answer = JsonAnswer(token, index=services.cluster.applied_index)
    set_cookie(request, answer, OIDC_COOKIE, browser.secret, COOKIE_AGE_S)
    return answer


@router.on(
    "POST /session/oidc",
    "Sign in with an ID token",
    "Signed in; sets the session cookie",
    401,
    403,
    409,
    429,
    status=201,
)
async def sign_in_with_oidc(
    body: OidcSignInRequest, request: Request, services: WithServices
) -> JsonAnswer[SessionAnswer]:
    """Creates a session like `POST /session`. 401 `second_factor_required`: retry with a `code`.
    403 `identity_not_linked`, `oidc_expired` or `oidc_token_invalid`."""
    opened = await _configured(services).sign_in(_browser(request), body.id_token, code=body.code)
    return await _finish(request, opened)


@router.on(
    "POST /session/oidc/registration",
    "Register with an ID token",
    "Registered and signed in",
    401,
    403,
    404,
    409,
    429,
    status=201,
)
async def register_with_oidc(
    body: OidcRegisterRequest, request: Request, services: WithServices
) -> JsonAnswer[SessionAnswer]:
    """Creates an account without a password. Refused like `POST /accounts`. After 409
    `email_taken`, sign in with that account's password and use `POST /me/identity`."""
    oidc, browser = _configured(services), _browser(request)
    limit_rate(request, "accounts")
    invitation, bar_id = body.invitation, ""
    if invitation is not None and invitation.bar is not None:
        bar_id = (await services.bars.find(invitation.bar, ReadIntent())).value.id
    new = NewAccount(
        email=body.email,
        display_name=body.display_name,
        role=body.role,
        invitation=None if invitation is None else invitation.code,
        bar_id=bar_id,
    )
    return await _finish(request, await oidc.register(browser, body.id_token, new))


@router.on("GET /me/identity", "Get your single sign-on status", "The status", 409)
async def get_identity(
    caller: SignedIn, intent: OwnRead, services: WithServices
) -> At[IdentityAnswer]:
    """409 `oidc_not_configured`."""
    return (await _configured(services).status(caller, intent)).to(_identity_answer)


@router.on("POST /me/identity", "Link single sign-on", "The new status", 403, 409, 429)
async def link_identity(
    body: LinkIdentityRequest, request: Request, caller: SignedIn, services: WithServices
) -> At[IdentityAnswer]:
    """Replaces any identity that was linked before. 403 `password_wrong`. 409 `identity_taken`."""
    oidc, browser = _configured(services), _browser(request)
    account = await services.sessions.confirm_password(
        caller, body.current_password, address=browser.address
    )
    return (await oidc.link(caller, account, browser, body.id_token)).to(_identity_answer)


@router.on("POST /me/identity/removal", "Unlink single sign-on", "The new status", 403, 409, 429)
async def unlink_identity(
    body: PasswordConfirmation, request: Request, caller: SignedIn, services: WithServices
) -> At[IdentityAnswer]:
    """Your sessions stay open. 403 `password_wrong`. 409 `password_not_set`."""
    oidc = _configured(services)
    account = await services.sessions.confirm_password(
        caller, body.current_password, address=address_of(request)
    )
    return (await oidc.unlink(caller, account)).to(_identity_answer)


@router.on(
    "POST /me/identity/confirmation",
    "Confirm it is you by single sign-on",
    "The new status",
    403,
    409,
    429,
)
async def confirm_identity(
    body: IdTokenRequest, request: Request, caller: SignedIn, services: WithServices
) -> At[IdentityAnswer]:
    """For five minutes after you authenticated at the provider, this session may leave
    `current_password` empty. 403 `identity_not_linked`, or `oidc_not_fresh` if the token's
    `auth_time` is older. The claim may be missing only if the provider's `claims_supported` lacks
    it, and the five minutes then start now."""
    confirmed = await _configured(services).confirm(caller, _browser(request), body.id_token)
    return confirmed.to(_identity_answer)


def _configured(services: Services) -> SingleSignOn:
    if services.oidc is None:
        raise Denied("oidc_not_configured", "Single sign-on is not set up on this server.")
    return services.oidc


def _browser(request: Request) -> Browser:
    """Identifies the sign-in by its cookie, and counts the step against the client's rate limit."""
    secret = read_cookie(request, OIDC_COOKIE) or ""
    if not is_token(secret):
        raise Denied(*EXPIRED)
    limit_rate(request, "sign-ins")
    return Browser(secret, address_of(request), user_agent_of(request))


async def _finish(request: Request, opened: At[NewSession]) -> JsonAnswer[SessionAnswer]:
    answer = await hand_over_session(request, opened)
    set_cookie(request, answer, OIDC_COOKIE, "", 0)
    return answer


def _identity_answer(status: IdentityStatus) -> IdentityAnswer:
    return IdentityAnswer(
        is_linked=status.is_linked,
        has_password=status.has_password,
        confirmed_for_s=status.confirmed_for_ms // 1000,
    )
