"""Routes for registering, signing in and out, and the caller's profile."""

from typing import Annotated, Final, Literal, NotRequired, TypedDict

from fastapi import Request, Response
from pydantic import Field

from bitebyte.api.http.access_rules import Access
from bitebyte.api.http.cookies import (
    DEVICE_COOKIE,
    SESSION_COOKIE,
    cookie_of_devices,
    devices_of_cookie,
)
from bitebyte.api.http.cross_site import is_from_browser
from bitebyte.api.http.deps import (
    OwnRead,
    SignedIn,
    WithServices,
    WithState,
    address_of,
    app_state,
    expects_https,
    limit_rate,
    read_cookie,
    set_cookie,
    user_agent_of,
)
from bitebyte.api.http.response_types import JsonAnswer
from bitebyte.api.http.routing import Routes
from bitebyte.api.schemas.copying import copy_fields
from bitebyte.api.schemas.fields import Email, Name, Password, PasswordAttempt, RequestModel
from bitebyte.api.schemas.menu.product_details import AllergenName
from bitebyte.api.schemas.quantities import time_answer
from bitebyte.domain.accounts.account import Account, UpdateProfile
from bitebyte.domain.kernel.languages import Language
from bitebyte.service.accounts.accounts import Membership
from bitebyte.service.accounts.sessions import DEVICE_KNOWN_S, session_lifetime_ms
from bitebyte.service.accounts.sessions import SignedIn as NewSession
from bitebyte.service.kernel.reads import At, ReadIntent
from bitebyte.service.outbound.hold import is_sending_held

router = Routes("accounts")

RegisteredRole = Literal["customer", "merchant"]
RoleName = Literal["customer", "merchant", "guest"]
InvitationCode = Annotated[str, Field(pattern="^[A-Za-z0-9_-]{1,64}$")]
UnitSystem = Literal["ml", "oz"]


_ROLES: Final[dict[str, RoleName]] = {
    "customer": "customer",
    "merchant": "merchant",
    "guest": "guest",
}


class RegisterInvitation(RequestModel):
    """The code from an invitation link. For an invitation to a bar's staff, also its id or slug."""

    code: InvitationCode
    bar: Annotated[str, Field(pattern="^[a-z0-9-]{1,64}$")] | None = None


class RegisterGuestRequest(RequestModel):
    """A new account. The password must have 8 to 128 characters and not be a common one."""

    email: Email
    password: Password
    display_name: Name
    role: RegisteredRole


class RegisterRequest(RegisterGuestRequest):
    """A new account. The password must have 8 to 128 characters and not be a common one."""

    invitation: RegisterInvitation | None = None


class SignInRequest(RequestModel):
    """Sign-in credentials."""

    email: Annotated[str, Field(max_length=254)]
    password: PasswordAttempt
    code: Annotated[
        str,
        Field(
            max_length=32,
            description="Authenticator or recovery code, for accounts with two-factor "
            "authentication.",
            examples=["", "492039"],
        ),
    ] = ""


class ProfileUpdate(RequestModel):
    """Omitted fields are unchanged."""

    display_name: Name | None = None
    locale: Language | None = None
    units: UnitSystem | None = None
    allergens: Annotated[
        list[AllergenName] | None,
        Field(
            max_length=14,
            description="Your allergies. Drinks that contain these allergens are flagged.",
        ),
    ] = None


class AccountAnswer(TypedDict):
    """Your own account. A `guest` at a table has no e-mail address."""

    id: str
    email: str
    display_name: str
    role: RoleName
    locale: str
    units: str
    allergens: list[str]
    created_at: str


class MembershipAnswer(TypedDict):
    """A bar that you work at."""

    id: str
    slug: str
    name: str
    currency: str
    timezone: str
    role: str


class SeatAnswer(TypedDict):
    """The table that a guest has joined. `bar` is the bar's slug."""

    bar_id: str
    bar: str
    table_id: str
    table_name: str


class ProfileAnswer(AccountAnswer):
    """Your account and the bars you work at. `has_second_factor`: sign-in requires a code.
    `is_pin_session`: this session was opened by PIN, and `bars` lists only that bar. `seat` is
    null unless you are a guest at a table. `is_sending_held`: the site was restored, and sends no
    messages until that is confirmed."""

    bars: list[MembershipAnswer]
    has_second_factor: bool
    is_administrator: bool
    may_open_bar: bool
    is_pin_session: bool
    is_sending_held: NotRequired[bool]
    seat: SeatAnswer | None


class SessionAnswer(TypedDict):
    """A new session. `token` is returned only once. With `is_cookie_secure`, a browser needs HTTPS
    to keep the session's cookie."""

    token: str
    expires_at: str
    account: AccountAnswer
    is_cookie_secure: bool


@router.on(
    "POST /accounts", "Register", "Registered", 403, 404, 409, 429, status=201, location="/me"
)
async def register_account(
    body: RegisterRequest, request: Request, services: WithServices
) -> At[AccountAnswer]:
    """Creates an account without signing in. 409 `email_taken`. Depending on `GET /policies`, 403
    `invitation_required` or `registration_closed`; 404 `invitation_not_found`."""
    limit_rate(request, "accounts")
    invitation, bar_id = body.invitation, ""
    if invitation is not None and invitation.bar is not None:
        bar_id = (await services.bars.find(invitation.bar, ReadIntent())).value.id
    registered = await services.accounts.register(
        email=body.email,
        password=body.password,
        display_name=body.display_name,
        role=body.role,
        invitation=None if invitation is None else invitation.code,
        bar_id=bar_id,
        address=address_of(request),
    )
    return registered.to(account_answer)


@router.on("POST /me/registration", "Register as a table guest", "Registered", 403, 404, 409, 429)
async def register_guest(
    body: RegisterGuestRequest, request: Request, caller: SignedIn, services: WithServices
) -> At[AccountAnswer]:
    """Turns your guest account into a registered one with the same id, orders, tabs and session.
    You stay at your table, within the limits for guests, until 12 hours after you joined it.
    Refused like `POST /accounts`, or with 404 `guest_not_found` if you are not a table guest."""
    limit_rate(request, "accounts")
    registered = await services.accounts.register(
        email=body.email,
        password=body.password,
        display_name=body.display_name,
        role=body.role,
        guest=caller,
        address=address_of(request),
    )
    return registered.to(account_answer)


@router.on(
    "POST /session", "Sign in", "Signed in; sets the session cookie", 401, 403, 429, status=201
)
async def sign_in(
    body: SignInRequest, request: Request, state: WithState
) -> JsonAnswer[SessionAnswer]:
    """Creates a session, returned as a bearer token and a cookie. It expires after 4 hours of
    inactivity, and at the latest after 12 hours, or 30 days for a merchant. 401
    `second_factor_required`: retry with a `code`. 429 `too_many_attempts`: too many failures from
    your IP address; other clients' failures do not block a browser that has signed in to this
    account before."""
    devices = devices_of_cookie(read_cookie(request, DEVICE_COOKIE) or "")
    signed_in = await state.services.sessions.sign_in(
        body.email,
        body.password,
        code=body.code,
        address=address_of(request),
        user_agent=user_agent_of(request),
        devices=devices,
    )
    answer = await hand_over_session(request, signed_in)
    others = tuple(device for device in devices if device != signed_in.value.known_device)
    known = (signed_in.value.session.token_hash, *others)
    set_cookie(request, answer, DEVICE_COOKIE, cookie_of_devices(known), DEVICE_KNOWN_S)
    return answer


@router.on("DELETE /session", "Sign out", "The token is revoked on every node", status=204)
async def sign_out(
    request: Request,
    caller: Annotated[SignedIn, Access.PIN | Access.ANY_BAR | Access.WHILE_LOCKED],
    state: WithState,
) -> Response:
    """Revokes the current session."""
    index = await state.services.sessions.sign_out(caller)
    answer = Response(status_code=204, headers={"BiteByte-Index": str(index)})
    set_cookie(request, answer, SESSION_COOKIE, "", 0)
    return answer


@router.on("GET /me", "Get your profile", "Get your profile")
async def get_profile(
    caller: Annotated[SignedIn, Access.PIN_OR_KEY | Access.ANY_BAR | Access.WHILE_LOCKED],
    intent: OwnRead,
    services: WithServices,
) -> At[ProfileAnswer]:
    """Your account and the bars that you work at."""
    profile = await services.accounts.profile(caller, intent)
    seat = profile.value.seat
    return At(
        ProfileAnswer(
            **account_answer(profile.value.account),
            bars=[_membership_answer(membership) for membership in profile.value.memberships],
            has_second_factor=profile.value.has_second_factor,
            is_administrator=await services.administrators.includes(caller.account_id),
            may_open_bar=await services.policies.may_open_bar(profile.value.account.id),
            is_pin_session=bool(caller.pin_bar_id),
            is_sending_held=await is_sending_held(services.bars.backend),
            seat=seat
            and SeatAnswer(
                bar_id=seat.bar.id,
                bar=seat.bar.slug,
                table_id=seat.table_id,
                table_name=seat.table_name,
            ),
        ),
        profile.index,
    )


@router.on("PATCH /me", "Update your profile", "The updated account")
async def update_profile(
    body: ProfileUpdate, caller: SignedIn, services: WithServices
) -> At[AccountAnswer]:
    """Updates only the fields in the body."""
    allergens = None if body.allergens is None else tuple(body.allergens)
    change = UpdateProfile(**body.model_dump(exclude={"allergens"}), allergens=allergens)
    return (await services.accounts.update_profile(caller, change)).to(account_answer)


async def hand_over_session(request: Request, opened: At[NewSession]) -> JsonAnswer[SessionAnswer]:
    """Returns the new session as a token and a cookie, and ends the session whose cookie it
    replaces.

    That applies only to browsers. Another client's HTTP library may send cookies automatically
    while the client uses the tokens of several accounts.
    """
    state, signed_in = app_state(request), opened.value
    if is_from_browser(request.headers.raw) and (replaced := read_cookie(request, SESSION_COOKIE)):
        await state.services.sessions.end_replaced(replaced)
    answer = JsonAnswer(
        SessionAnswer(
            token=signed_in.token,
            expires_at=time_answer(signed_in.session.expires_at_ms),
            account=account_answer(signed_in.account),
            is_cookie_secure=expects_https(request),
        ),
        index=opened.index,
        status=201,
        is_write=True,
    )
    age_s = session_lifetime_ms(signed_in.account) // 1000
    set_cookie(request, answer, SESSION_COOKIE, signed_in.token, age_s)
    return answer


def account_answer(account: Account) -> AccountAnswer:
    """Returns the account without its password hash."""
    return {
        **copy_fields(AccountAnswer, account),
        "role": _ROLES[account.role],
        "created_at": time_answer(account.created_at_ms),
    }


def _membership_answer(membership: Membership) -> MembershipAnswer:
    return copy_fields(MembershipAnswer, membership.bar, membership)
