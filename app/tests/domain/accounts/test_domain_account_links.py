"""Tests when password reset and email confirmation links stop working."""

import pytest
from bar_scene import BarScene

from bitebyte.domain.accounts.account import Account
from bitebyte.domain.accounts.account_links import (
    LINK_LIFETIME_MS,
    MAILED_LINKS_MAX,
    UNDELIVERED_LIFETIME_MS,
    UNDELIVERED_LINKS_MAX,
    AccountLinks,
    credentials_hash,
)
from bitebyte.domain.accounts.recovery import ChangeEmail, ConfirmEmail, ResetPassword
from bitebyte.domain.accounts.recovery_links import GrantReset, IssueMailedLink, WithdrawMailedLink
from bitebyte.domain.accounts.sessions import ChangePassword
from bitebyte.domain.commands import AnyCommand
from bitebyte.domain.kernel.view import require
from bitebyte.domain.legacy.commands import DeleteAccount


class LinkScene(BarScene):
    """A scene whose customer has been emailed a reset link with the token `mailed`."""

    def __init__(self) -> None:
        super().__init__()
        self.accepted(self.issue_link_command("mailed"))

    @property
    def account(self) -> Account:
        return require(self.state, Account, self.guest_id)

    def issue_link_command(self, token: str, *, new_email: str = "") -> AnyCommand:
        return self.command(
            IssueMailedLink,
            account_id=self.guest_id,
            purpose="confirmation" if new_email else "mailed_reset",
            token_hash=token,
            email=new_email or self.account.email,
            credentials_hash=credentials_hash(self.account),
        )

    def reset_command(self, token: str) -> AnyCommand:
        return self.command(
            ResetPassword, actor_id=self.guest_id, token_hash=token, password_hash="new"
        )

    def confirm_command(self, token: str) -> AnyCommand:
        return self.command(ConfirmEmail, actor_id=self.guest_id, token_hash=token)


@pytest.mark.parametrize(
    ("age_ms", "works"), [(LINK_LIFETIME_MS - 1, True), (LINK_LIFETIME_MS, False)]
)
def test_reset_link_expires_after_an_hour(age_ms: int, works: bool) -> None:
    holder = LinkScene()
    holder.at_ms += age_ms - 1_000  # Building a command advances the clock by a second.
    holder.do(holder.reset_command("mailed"))
    assert (holder.account.password_hash == "new") is works


def test_password_change_revokes_every_link() -> None:
    holder = LinkScene()
    holder.accepted(holder.issue_link_command("moving", new_email="new@example.org"))
    hashes = {"verified_password_hash": holder.account.password_hash, "password_hash": "other"}
    holder.accept(ChangePassword, actor_id=holder.guest_id, kept_token_hash="", **hashes)
    assert holder.refused(holder.reset_command("mailed")).code == "link_invalid"
    assert holder.refused(holder.confirm_command("moving")).code == "link_invalid"


def test_email_change_invalidates_links_for_the_old_address() -> None:
    holder = LinkScene()
    holder.accepted(holder.issue_link_command("moving", new_email="new@example.org"))
    overtaken = holder.issue_link_command("late")
    holder.accepted(holder.confirm_command("moving"))
    assert holder.refused(holder.reset_command("mailed")).code == "link_invalid"
    assert holder.refused(overtaken).code == "account_not_found"


def test_reset_and_confirmation_tokens_are_not_interchangeable() -> None:
    holder = LinkScene()
    holder.accepted(holder.issue_link_command("moving", new_email="mistyped@example.org"))
    assert holder.refused(holder.reset_command("moving")).code == "link_invalid"
    assert holder.refused(holder.confirm_command("mailed")).code == "link_invalid"


def test_limit_on_emailed_links_does_not_block_an_administrator_reset() -> None:
    holder = LinkScene()
    for n in range(MAILED_LINKS_MAX - 1):
        holder.accepted(holder.issue_link_command(str(n)))
    assert holder.refused(holder.issue_link_command("more")).code == "too_many_links"
    for token in ("first", "second"):
        granting = GrantReset(
            id=holder.new_id(), at_ms=holder.at_ms, account_id=holder.guest_id, token_hash=token
        )
        holder.accepted(granting)
    assert holder.refused(holder.reset_command("first")).code == "link_invalid"
    holder.accepted(holder.reset_command("second"))


def test_deleting_an_account_erases_its_addresses_and_links() -> None:
    holder = LinkScene()
    known = holder.account.password_hash
    holder.accept(DeleteAccount, actor_id=holder.guest_id, verified_password_hash=known)
    assert require(holder.state, AccountLinks, holder.guest_id) == AccountLinks(holder.guest_id)
    assert holder.refused(holder.reset_command("mailed")).code == "link_invalid"


def test_undelivered_links_are_invalid_and_have_a_separate_short_lived_limit() -> None:
    holder = LinkScene()
    for n in range(UNDELIVERED_LINKS_MAX):
        holder.accepted(holder.issue_link_command(f"{n}"))
        holder.do(holder.command(WithdrawMailedLink, account_id=holder.guest_id, token_hash=f"{n}"))
    assert holder.refused(holder.reset_command("0")).code == "link_invalid"
    assert holder.refused(holder.issue_link_command("more")).code == "too_many_links"
    holder.at_ms += UNDELIVERED_LIFETIME_MS
    holder.accepted(holder.issue_link_command("more"))
    links = require(holder.state, AccountLinks, holder.guest_id).links
    assert [link.token_hash for link in links] == ["mailed", "more"]


def test_changing_an_address_back_restores_neither_its_verification_nor_its_links() -> None:
    holder = LinkScene()
    holder.upgrade()
    first = holder.account.email
    holder.accepted(holder.issue_link_command("verify", new_email=first))
    holder.accepted(holder.confirm_command("verify"))
    for email in ("new@example.org", first):
        checked = {
            "actor_id": holder.guest_id,
            "credentials_hash": credentials_hash(holder.account),
        }
        holder.accept(ChangeEmail, email=email, **checked)
        overtaken = holder.command(ChangeEmail, email="late@example.org", **checked)
        assert holder.refused(overtaken).code == "password_wrong"
    assert require(holder.state, AccountLinks, holder.guest_id).verified_email == ""
    assert holder.refused(holder.reset_command("mailed")).code == "link_invalid"
