"""Verifies and changes an account's e-mail address.

Confirming a link requires a session of its account. Otherwise the owner of a mistyped address could
confirm it and then reset the password.
"""

from dataclasses import dataclass

import msgspec
import structlog

from bitebyte.domain.accounts.account import Account
from bitebyte.domain.accounts.account_links import LINK_INVALID, credentials_hash
from bitebyte.domain.accounts.recovery import ChangeEmail, ConfirmEmail
from bitebyte.domain.accounts.recovery_links import IssueMailedLink
from bitebyte.service.accounts.mailed_links import mail_link
from bitebyte.service.accounts.mails import account_mail, link_origin
from bitebyte.service.accounts.verified_email import verified_email
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.caller import Caller
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.kernel.reads import At, ReadIntent
from bitebyte.service.kernel.tokens import TokenSource, is_token, token_hash
from bitebyte.service.outbound.mailer import Mailer

log = structlog.get_logger()


class EmailStatus(msgspec.Struct, frozen=True):
    email: str
    is_verified: bool


@dataclass(frozen=True)
class EmailAddresses:
    """All methods raise Denied `account_required` for table guests, who have no address."""

    _backend: Backend
    _mailer: Mailer
    _new_token: TokenSource

    async def status(self, caller: Caller, intent: ReadIntent) -> At[EmailStatus]:
        index = await self._backend.settle(intent)
        email = (await self._account(caller)).email
        return At(
            EmailStatus(email, email == await verified_email(self._backend, caller.account_id)),
            index,
        )

    async def verify(self, caller: Caller) -> int:
        """Mails a verification link to the caller's current address."""
        account = await self._account(caller)
        return await self.send_link(account, account.email)

    async def change(self, caller: Caller, account: Account, email: str) -> int:
        """Mails a confirmation link, or without a mail server changes the address at once.
        `account` comes from confirming the password. Raises Denied `email_taken` or
        `too_many_links`."""
        if await self._mailer.site_url() is not None:
            return await self.send_link(account, email)
        command = ChangeEmail(email=email, credentials_hash=credentials_hash(account))
        changed = await self._backend.propose(caller, command)
        if email != account.email:
            log.info("account.email_changed", account_id=account.id)
        return changed.index

    async def send_link(self, account: Account, email: str) -> int:
        """Mails a link that makes `email` the account's verified address. For a new address,
        confirm the password first. Raises Denied `mail_not_configured` or `too_many_links`."""
        origin, secret = await link_origin(self._mailer), self._new_token()
        command = IssueMailedLink(
            account_id=account.id,
            purpose="confirmation",
            token_hash=token_hash(secret),
            email=email,
            credentials_hash=credentials_hash(account),
        )
        issued = await self._backend.propose(None, command)
        url = f"{origin}/confirm-email#{secret}"
        mail = account_mail("confirm", to=email, locale=account.locale, url=url)
        await mail_link(self._backend, self._mailer, command, mail)
        return issued.index

    async def confirm(self, caller: Caller, token: str) -> At[Account]:
        """Redeems a link, and notifies the old address if the address changed. Raises Denied
        `link_invalid` or `email_taken`."""
        before = await self._account(caller)
        if not is_token(token):
            raise Denied(*LINK_INVALID)
        confirmed = await self._backend.propose(caller, ConfirmEmail(token_hash=token_hash(token)))
        if confirmed.value.email != before.email:
            log.info("account.email_changed", account_id=before.id)
            if url := await self._mailer.site_url():
                self._mailer.send_later(
                    account_mail("email_changed", to=before.email, locale=before.locale, url=url)
                )
        return confirmed

    async def _account(self, caller: Caller) -> Account:
        account = await self._backend.row(Account, (caller.account_id,), ReadIntent())
        if account is None or not account.email:
            raise Denied("account_required", "Table guests have no e-mail address.")
        return account
