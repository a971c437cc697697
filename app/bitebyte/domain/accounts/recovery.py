"""Redeems reset and confirmation links, each only once, and changes email addresses."""

from typing import Final

from msgspec.structs import replace

from bitebyte.domain.accounts.account import EMAIL_SCOPE, Account
from bitebyte.domain.accounts.account_links import (
    RESETS,
    AccountLinks,
    credentials_hash,
    link_invalid,
)
from bitebyte.domain.accounts.installation import record
from bitebyte.domain.accounts.second_factor import SecondFactor, use_second_factor
from bitebyte.domain.accounts.sessions import AccountSessions, EndSessions, Session, end_sessions
from bitebyte.domain.kernel.changeset import Changeset, refuse
from bitebyte.domain.kernel.command import Command
from bitebyte.domain.kernel.handlers import OWN_BUSINESS, ReadSet, handles
from bitebyte.domain.kernel.names import NameClaim, fold, name_holder_id
from bitebyte.domain.kernel.results import Applied
from bitebyte.domain.kernel.view import View, find, find_or

_EMAIL_TAKEN: Final = ("email_taken", "Another account has this e-mail address.")


class ResetPassword(Command[Account], frozen=True, gc=False, tag="reset_password", kw_only=True):
    """Sets the actor's password, ends all their sessions and links, and returns the account.

    Refused: link_invalid; second_factor_required or second_factor_invalid, which keep the link
    valid.
    """

    token_hash: str
    password_hash: str
    factor_step: int = 0
    recovery_hash: str = ""
    """This and `factor_step` have the same meaning as in `OpenSession`."""


class ConfirmEmail(Command[Account], frozen=True, gc=False, tag="confirm_email", kw_only=True):
    """Makes the address that the link was mailed to the actor's verified address, and returns the
    account. Refused: link_invalid, email_taken."""

    token_hash: str


class ChangeEmail(Command[Account], frozen=True, gc=False, tag="change_email", kw_only=True):
    """Gives the actor an unverified address, ends their links, and returns the account. Refused:
    email_taken; password_wrong if the credentials have changed since the password was checked."""

    email: str
    credentials_hash: str


def reset_password(view: View, command: ResetPassword) -> Applied[Account]:
    """Requires the second factor too, unless the link is an administrator's that clears it."""
    account = find(view, Account, command.actor_id)
    row = find_or(view, AccountLinks(command.actor_id))
    link = account and row.find(account, command.token_hash, RESETS, command.at_ms)
    if account is None or link is None:
        return link_invalid()
    changes = Changeset(view, command.id)
    if link.clears_second_factor:
        changes.put(SecondFactor(account.id, ""))
    if refusal := use_second_factor(
        changes, account.id, command.factor_step, command.recovery_hash
    ):
        return refusal
    account = replace(account, password_hash=command.password_hash, version=account.version + 1)
    changes.put(account)
    changes.put(AccountLinks(account.id, link.email or row.verified_email))
    signing_out = EndSessions(id=command.id, at_ms=command.at_ms, actor_id=account.id)
    changes.take_over(end_sessions(changes, signing_out))
    if link.purpose == "granted_reset":
        record(changes, command, "reset_password", Account.KIND, account.id)
    return changes.close(account)


def confirm_email(view: View, command: ConfirmEmail) -> Applied[Account]:
    """A conflict is reported only at this step, so only the mailbox's owner can learn of it."""
    account = find(view, Account, command.actor_id)
    row = find_or(view, AccountLinks(command.actor_id))
    link = account and row.find(account, command.token_hash, ("confirmation",), command.at_ms)
    if account is None or link is None:
        return link_invalid()
    changes = Changeset(view, command.id)
    if link.email != account.email:
        if name_holder_id(view, EMAIL_SCOPE, fold(link.email)):
            return refuse(*_EMAIL_TAKEN)
        account = _set_email(changes, account, link.email)
    left = tuple(one for one in row.live(account, command.at_ms) if one != link)
    changes.put(AccountLinks(account.id, link.email, left))
    return changes.close(account)


def change_email(view: View, command: ChangeEmail) -> Applied[Account]:
    """Repeating the current address changes nothing, so a retry is safe."""
    account = find(view, Account, command.actor_id)
    if account is None or credentials_hash(account) != command.credentials_hash:
        return refuse("password_wrong", "The current password is wrong.")
    changes = Changeset(view, command.id)
    if command.email != account.email:
        if name_holder_id(view, EMAIL_SCOPE, fold(command.email)):
            return refuse(*_EMAIL_TAKEN)
        account = _set_email(changes, account, command.email)
        changes.put(AccountLinks(account.id))
    return changes.close(account)


def _set_email(changes: Changeset, account: Account, email: str) -> Account:
    changes.put(NameClaim(EMAIL_SCOPE, fold(account.email), ""))
    changes.put(NameClaim(EMAIL_SCOPE, fold(email), account.id))
    account = replace(account, email=email, version=account.version + 1)
    changes.put(account)
    return account


def _reads_change_email(_view: View, command: ChangeEmail) -> ReadSet:
    yield [Account.at(command.actor_id), NameClaim.at(EMAIL_SCOPE, fold(command.email))]


def _reads_reset_password(view: View, command: ResetPassword) -> ReadSet:
    kinds = (Account, AccountLinks, AccountSessions, SecondFactor)
    yield [kind.at(command.actor_id) for kind in kinds]
    yield [*map(Session.at, find_or(view, AccountSessions(command.actor_id)).token_hashes)]


def _reads_confirm_email(view: View, command: ConfirmEmail) -> ReadSet:
    yield [Account.at(command.actor_id), AccountLinks.at(command.actor_id)]
    links = find_or(view, AccountLinks(command.actor_id)).links
    yield [NameClaim.at(EMAIL_SCOPE, fold(link.email)) for link in links]


HANDLERS: Final = tuple(
    handles(kind, handler, reads=reads, area="account", audit=OWN_BUSINESS, level=level)
    for kind, handler, reads, level in (
        (ResetPassword, reset_password, _reads_reset_password, 8),
        (ConfirmEmail, confirm_email, _reads_confirm_email, 8),
        (ChangeEmail, change_email, _reads_change_email, 17),
    )
)
