"""Password resets, by a link that is mailed or that an administrator hands over.

A link ends in `#ACCOUNT_ID.SECRET`. Browsers do not send the fragment, so it reaches no access log.
"""

import asyncio
from dataclasses import dataclass
from typing import Final

import msgspec
import structlog

from bitebyte.domain.accounts.account import Account
from bitebyte.domain.accounts.account_links import (
    LINK_INVALID,
    RESETS,
    AccountLink,
    AccountLinks,
    credentials_hash,
)
from bitebyte.domain.accounts.recovery import ResetPassword
from bitebyte.domain.accounts.recovery_links import GrantReset, IssueMailedLink
from bitebyte.domain.accounts.second_factor import SecondFactor
from bitebyte.domain.kernel.ids import is_id
from bitebyte.service.accounts.credentials import replace_password
from bitebyte.service.accounts.mailed_links import mail_link
from bitebyte.service.accounts.mails import account_mail, link_origin
from bitebyte.service.accounts.passwords import Passwords
from bitebyte.service.accounts.second_factor import prove
from bitebyte.service.accounts.sessions import account_of_email
from bitebyte.service.accounts.throttle import AttemptThrottle, throttled_name
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.caller import Caller
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.kernel.reads import At, ReadIntent
from bitebyte.service.kernel.tokens import TokenSource, is_token, token_hash
from bitebyte.service.outbound.mailer import Mailer

REQUEST_DURATION_S_MIN: Final = 0.25
"""Far longer than the work takes, so that response times do not reveal who has an account."""

_CAUGHT_UP: Final = ReadIntent(denies_at_once=True)

log = structlog.get_logger()


class GrantedReset(msgspec.Struct, frozen=True):
    """A reset link, as a path relative to the site's address. Only its hash is stored."""

    path: str
    expires_at_ms: int
    needs_second_factor: bool


@dataclass(frozen=True)
class PasswordResets:
    _backend: Backend
    _passwords: Passwords
    _throttle: AttemptThrottle
    _mailer: Mailer
    _new_token: TokenSource

    async def is_mailed(self, intent: ReadIntent) -> At[bool]:
        """Returns whether a reset link can be requested by mail."""
        index = await self._backend.settle(intent)
        return At(await self._mailer.site_url() is not None, index)

    async def request(self, email: str) -> int:
        """Mails a link if the address has an account, without revealing whether it does. Raises
        Denied `mail_not_configured`."""
        mailing = self._mail_link(email, await link_origin(self._mailer))
        await asyncio.gather(asyncio.sleep(REQUEST_DURATION_S_MIN), mailing)
        return self._backend.node.applied_index

    async def _mail_link(self, email: str, origin: str) -> None:
        account, secret = await self._account_of(email), self._new_token()
        # An unknown address also gets a log entry, because anyone can watch the log index.
        command = IssueMailedLink(
            account_id=account.id if account else "",
            purpose="mailed_reset",
            token_hash=token_hash(secret),
            email=account.email if account else "",
            credentials_hash=credentials_hash(account) if account else "",
        )
        try:
            await self._backend.propose(None, command)
        except Denied as denied:
            log.info("account.reset_not_mailed", account_id=command.account_id, code=denied.code)
            return
        assert account is not None, "the command is refused without one"
        url = origin + _path(account.id, secret)
        mail = account_mail("reset", to=account.email, locale=account.locale, url=url)
        await mail_link(self._backend, self._mailer, command, mail)
        log.info("account.reset_requested", account_id=account.id)

    async def grant(self, email: str, *, clears_second_factor: bool) -> GrantedReset:
        """Issues a link for the admin listener only. Raises Denied `account_not_found`."""
        account = await self._account_of(email)
        if account is None:
            raise Denied("account_not_found", f"No account has the address {email}.")
        return (await self._grant(None, account.id, clears_second_factor)).value

    async def grant_as(self, administrator: Caller, account_id: str) -> At[GrantedReset]:
        """Issues a link for an administrator whose role and password were confirmed. The link never
        clears the second factor. Raises Denied `account_not_found`."""
        return await self._grant(administrator, account_id, clears_second_factor=False)

    async def _grant(
        self, by: Caller | None, account_id: str, clears_second_factor: bool
    ) -> At[GrantedReset]:
        secret = self._new_token()
        command = GrantReset(
            account_id=account_id,
            token_hash=token_hash(secret),
            clears_second_factor=clears_second_factor,
        )
        link = await self._backend.propose(by, command)
        log.info(
            "account.reset_granted",
            account_id=account_id,
            clears_second_factor=clears_second_factor,
        )
        factor = await self._backend.row(SecondFactor, (account_id,), _CAUGHT_UP)
        needs_factor = factor is not None and factor.is_active and not clears_second_factor
        path = _path(account_id, secret)
        return link.to(lambda it: GrantedReset(path, it.expires_at_ms, needs_factor))

    async def reset(self, token: str, password: str, *, code: str, address: str) -> At[Account]:
        """Sets a new password, revokes the old one's credentials and lifts the sign-in throttle.

        Raises Denied `link_invalid`, `validation_failed`, `second_factor_required`,
        `second_factor_invalid` or `too_many_attempts`; or Busy.
        """
        account, link = await self._find_link(token)
        # Wrong codes count per account, from any address: only a link's holder gets this far.
        holder = f"{link.purpose} {account.id}"
        async with self._throttle.guarding(account.id, address, device=holder) as still_allowed:
            password_hash = await self._passwords.hash_new(
                password, email=account.email, pointer="/new_password"
            )
            factor = await self._backend.row(SecondFactor, (account.id,), _CAUGHT_UP)
            proof = prove(factor, code, self._backend.now_ms(), self._backend.keyring)
            await still_allowed()
            command = ResetPassword(
                actor_id=account.id,
                token_hash=link.token_hash,
                password_hash=password_hash,
                factor_step=proof.step,
                recovery_hash=proof.recovery_hash,
            )
            changed = await replace_password(self._backend, command)
        await self._throttle.exempt(throttled_name(changed.value), address)
        log.info("account.password_reset", account_id=account.id, address=address)
        if url := await self._mailer.site_url():
            self._mailer.send_later(
                account_mail("password_changed", to=account.email, locale=account.locale, url=url)
            )
        return changed

    async def _find_link(self, token: str) -> tuple[Account, AccountLink]:
        """Validates the link before any password hashing, so that a forged one is cheap."""
        account_id, _, secret = token.partition(".")
        if is_id(account_id) and is_token(secret):
            await self._backend.catch_up()
            account = await self._backend.row(Account, (account_id,), _CAUGHT_UP)
            links = await self._backend.row(AccountLinks, (account_id,), _CAUGHT_UP)
            now_ms = self._backend.now_ms()
            if (
                account
                and links
                and (link := links.find(account, token_hash(secret), RESETS, now_ms))
            ):
                return account, link
        raise Denied(*LINK_INVALID)

    async def _account_of(self, email: str) -> Account | None:
        await self._backend.catch_up()
        return await account_of_email(self._backend, email)


def _path(account_id: str, secret: str) -> str:
    return f"/reset-password#{account_id}.{secret}"
