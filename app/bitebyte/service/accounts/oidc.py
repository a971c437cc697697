"""Single sign-on: signs in, registers, links and confirms with a verified ID token.

The provider only identifies people. Roles, the second factor and sessions remain ours.
"""

import contextlib
from collections.abc import Generator
from typing import Final

import msgspec
import structlog
from msgspec.structs import replace

from bitebyte.domain.accounts.account import Account
from bitebyte.domain.accounts.identities import (
    IDENTITY_SCOPE,
    NOT_LINKED,
    AccountIdentity,
    ConfirmIdentity,
    IdentityProof,
    LinkIdentity,
    OpenIdentitySession,
    UnlinkIdentity,
    identity_hash,
)
from bitebyte.domain.accounts.second_factor import SecondFactor
from bitebyte.domain.admin.identity_registration import RegisterIdentity
from bitebyte.domain.kernel.limits import NAME_LENGTH_MAX
from bitebyte.domain.kernel.names import NameClaim, TextError, clean_email, clean_text, fold
from bitebyte.service.accounts.id_tokens import IdClaims, Profile
from bitebyte.service.accounts.oidc_provider import OidcProvider
from bitebyte.service.accounts.passwords import Passwords
from bitebyte.service.accounts.second_factor import prove
from bitebyte.service.accounts.sessions import (
    SignedIn,
    counting_sign_in,
    not_authenticated,
    session_lifetime_ms,
)
from bitebyte.service.accounts.throttle import AttemptThrottle, source_of, throttled_name
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.caller import Caller
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.kernel.reads import At, ReadIntent
from bitebyte.service.kernel.tokens import TokenSource, token_hash
from bitebyte.service.outbound.call_limit import OutboundCallLimiter
from bitebyte.telemetry.catalogue.requests import RequestMetrics

CALLS_MAX: Final = 40
CALLS_PER_ADDRESS_MAX: Final = 10
"""The limits on requests that wait for the provider. A bar's whole staff may share one address."""


log = structlog.get_logger()


class Browser(msgspec.Struct, frozen=True):
    """The client of one sign-in. `secret` is its cookie, to which the ID token is bound."""

    secret: str
    address: str
    user_agent: str = ""


class Identified(msgspec.Struct, frozen=True):
    """A user who has returned from the provider. The name and address only prefill a form."""

    id_token: str
    has_account: bool
    display_name: str
    email: str


class NewAccount(msgspec.Struct, frozen=True, kw_only=True):
    email: str
    display_name: str
    role: str
    invitation: str | None = None
    bar_id: str = ""
    """The bar to whose staff `invitation` invites, or empty for an invitation to the site."""


class IdentityStatus(msgspec.Struct, frozen=True):
    is_linked: bool
    has_password: bool
    confirmed_for_ms: int


class SingleSignOn:
    """Methods that take a `Browser` also raise the errors of `OidcProvider`, and Busy."""

    def __init__(
        self,
        backend: Backend,
        provider: OidcProvider,
        passwords: Passwords,
        new_token: TokenSource,
        metrics: RequestMetrics,
    ) -> None:
        self.settings = provider.settings
        self._backend = backend
        self._provider = provider
        self._passwords = passwords
        self._throttle = AttemptThrottle(backend)
        self._new_token = new_token
        self._metrics = metrics
        self._calls = OutboundCallLimiter(total_max=CALLS_MAX, each_max=CALLS_PER_ADDRESS_MAX)

    async def begin(self, address: str, *, is_fresh: bool) -> tuple[str, str]:
        """Returns the browser's new secret and the URL to send it to."""
        secret = self._new_token()
        with self._calling(address):
            return secret, await self._provider.authorization_url(secret, is_fresh=is_fresh)

    async def identify(
        self, browser: Browser, *, code: str, state: str, issuer: str | None
    ) -> Identified:
        """Redeems the provider's code. It works only once, so the later steps use the ID token."""
        await self._backend.catch_up()  # Without a leader, fail while the code is still usable.
        with self._calling(browser.address):
            tokens = await self._provider.redeem(
                browser.secret, code=code, state=state, issuer=issuer
            )
            has_account = await self._account_of(_proof_of(tokens.claims)) is not None
            profiles: list[Profile] = [tokens.claims]
            is_complete = has_account or (tokens.claims.name and tokens.claims.email)
            if not is_complete and (userinfo := await self._provider.userinfo(tokens)):
                profiles.append(userinfo)
        name, email = _suggested_name(profiles), _suggested_email(profiles)
        return Identified(tokens.id_token, has_account, name, email)

    async def sign_in(self, browser: Browser, id_token: str, *, code: str) -> At[SignedIn]:
        """Raises Denied `too_many_attempts`, or as `OpenIdentitySession` is refused."""
        with counting_sign_in(self._metrics):
            proof = await self._verify(browser, id_token)
            await self._backend.catch_up()
            account = await self._account_of(proof)
            if account is None:
                raise Denied(*NOT_LINKED)
            return await self._open(browser, account, proof, code)

    async def register(self, browser: Browser, id_token: str, new: NewAccount) -> At[SignedIn]:
        """Creates an account and signs in. If the identity already has one, as on a retry, it only
        signs in. Raises Denied as `RegisterIdentity` is refused, and as `sign_in`."""
        proof = await self._verify(browser, id_token)
        await self._backend.catch_up()
        account = await self._account_of(proof) or await self._create(browser, proof, new)
        with counting_sign_in(self._metrics):
            return await self._open(browser, account, proof, "")

    async def status(self, caller: Caller, intent: ReadIntent) -> At[IdentityStatus]:
        index = await self._backend.settle(intent)
        row = await self._backend.row_or(AccountIdentity(caller.account_id))
        return await self._status(caller, At(row, index))

    async def link(
        self, caller: Caller, account: Account, browser: Browser, id_token: str
    ) -> At[IdentityStatus]:
        """Links the identity to an account whose password was just confirmed."""
        proof = await self._verify(browser, id_token)
        command = LinkIdentity(proof=proof, verified_password_hash=account.password_hash)
        linked = await self._backend.propose(caller, command)
        log.info("account.identity_linked", account_id=account.id, address=browser.address)
        return await self._status(caller, linked)

    async def unlink(self, caller: Caller, account: Account) -> At[IdentityStatus]:
        """Unlinks the identity of an account whose password was just confirmed."""
        command = UnlinkIdentity(verified_password_hash=account.password_hash)
        unlinked = await self._backend.propose(caller, command)
        log.info("account.identity_unlinked", account_id=account.id)
        return await self._status(caller, unlinked)

    async def confirm(self, caller: Caller, browser: Browser, id_token: str) -> At[IdentityStatus]:
        """Lets the caller's session skip the password for a few minutes.

        If the provider never says when a user authenticated, a new, unused token is the best proof
        that it can give. One that lists `auth_time` must send it: otherwise, removing `max_age`
        from the provider's URL would skip the authentication.
        """
        proof = await self._verify(browser, id_token)
        with self._calling(browser.address):
            if not proof.authenticated_at_ms and not await self._provider.reports_auth_time():
                proof = replace(proof, authenticated_at_ms=self._backend.now_ms())
        command = ConfirmIdentity(proof=proof, token_hash=caller.token_hash)
        return await self._status(caller, await self._backend.propose(caller, command))

    async def _status(self, caller: Caller, found: At[AccountIdentity]) -> At[IdentityStatus]:
        """An identity at a formerly configured issuer does not count as linked."""
        account = await self._backend.row(Account, (caller.account_id,), ReadIntent())
        if account is None:
            raise not_authenticated()
        row, now_ms = found.value, self._backend.now_ms()
        left_ms = row.confirmed_until_ms - now_ms if row.confirms(caller.token_hash, now_ms) else 0
        is_linked = row.issuer == self.settings.issuer
        return At(IdentityStatus(is_linked, row.has_password(account), left_ms), found.index)

    async def _verify(self, browser: Browser, id_token: str) -> IdentityProof:
        with self._calling(browser.address):
            return _proof_of(await self._provider.verify(browser.secret, id_token))

    async def _account_of(self, proof: IdentityProof) -> Account | None:
        claim = await self._backend.row_or(NameClaim(IDENTITY_SCOPE, proof.identity_hash, ""))
        if not claim.holder_id:
            return None
        return await self._backend.row(Account, (claim.holder_id,), ReadIntent())

    async def _create(self, browser: Browser, proof: IdentityProof, new: NewAccount) -> Account:
        account_id = self._backend.ids.new_id(self._backend.now_ms())
        command = RegisterIdentity(
            id=account_id,
            actor_id=account_id,
            email=fold(new.email),
            display_name=new.display_name,
            role=new.role,
            password_hash=await self._passwords.hash(self._new_token()),
            code_hash="" if new.invitation is None else token_hash(new.invitation),
            bar_id=new.bar_id,
            proof=proof,
        )
        async with self._throttle.guarding_registration(browser.address):
            return (await self._backend.propose(None, command)).value

    async def _open(
        self, browser: Browser, account: Account, proof: IdentityProof, code: str
    ) -> At[SignedIn]:
        """Wrong one-time codes count against the identity, which nobody else can present. So other
        people's wrong passwords at the same address do not block single sign-on."""
        name, token = throttled_name(account), self._new_token()
        guard = self._throttle.guarding(name, browser.address, device=proof.identity_hash)
        async with guard as still_allowed:
            factor = await self._backend.row(SecondFactor, (account.id,), ReadIntent())
            now_ms = self._backend.now_ms()
            factor_proof = prove(factor, code, now_ms, self._backend.keyring)
            await still_allowed()
            command = OpenIdentitySession(
                at_ms=now_ms,
                actor_id=account.id,
                proof=proof,
                token_hash=token_hash(token),
                expires_at_ms=now_ms + session_lifetime_ms(account),
                user_agent=browser.user_agent,
                factor_step=factor_proof.step,
                recovery_hash=factor_proof.recovery_hash,
            )
            opened = await self._backend.propose(None, command)
        log.info("session.opened", account_id=account.id, address=browser.address, method="oidc")
        return At(SignedIn(token=token, session=opened.value, account=account), opened.index)

    @contextlib.contextmanager
    def _calling(self, address: str) -> Generator[None]:
        """Wraps the calls to the provider, and logs why they failed."""
        try:
            with self._calls.by(source_of(address)):
                yield
        except Denied as denied:
            log.warning("oidc.failed", code=denied.code, reason=denied.detail, address=address)
            raise


def _proof_of(claims: IdClaims) -> IdentityProof:
    authenticated_at_ms = round(1000 * (claims.auth_time or 0))
    return IdentityProof(
        claims.iss, identity_hash(claims.iss, claims.sub), claims.nonce, authenticated_at_ms
    )


def _suggested_name(profiles: list[Profile]) -> str:
    full_names = [profile.name for profile in profiles]
    for name in full_names + [profile.preferred_username for profile in profiles]:
        if isinstance(name, str):
            with contextlib.suppress(TextError):
                return clean_text(name, length_max=NAME_LENGTH_MAX)
    return ""


def _suggested_email(profiles: list[Profile]) -> str:
    for profile in profiles:
        if isinstance(profile.email, str):
            with contextlib.suppress(TextError):
                return clean_email(profile.email)
    return ""
