"""What makes a reset or confirmation link stop working."""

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
from bitebyte.domain.accounts.recovery import ConfirmEmail, ResetPassword
from bitebyte.domain.accounts.recovery_links import GrantReset, IssueMailedLink, WithdrawMailedLink
from bitebyte.domain.accounts.sessions import ChangePassword
from bitebyte.domain.commands import AnyCommand
from bitebyte.domain.kernel.view import require
from bitebyte.domain.legacy.commands import DeleteAccount


class Holder(BarScene):
    """A customer who was mailed the reset link `mailed`."""

    def __init__(self) -> None:
        super().__init__()
        self.accepted(self.mailing("mailed"))

    @property
    def account(self) -> Account:
        return require(self.state, Account, self.guest_id)

    def mailing(self, token: str, *, new_email: str = "") -> AnyCommand:
        return self.command(
            IssueMailedLink,
            account_id=self.guest_id,
            purpose="confirmation" if new_email else "mailed_reset",
            token_hash=token,
            email=new_email or self.account.email,
            credentials_hash=credentials_hash(self.account),
        )

    def resetting(self, token: str) -> AnyCommand:
        return self.command(
            ResetPassword, actor_id=self.guest_id, token_hash=token, password_hash="new"
        )

    def confirming(self, token: str) -> AnyCommand:
        return self.command(ConfirmEmail, actor_id=self.guest_id, token_hash=token)


@pytest.mark.parametrize(
    ("age_ms", "works"), [(LINK_LIFETIME_MS - 1, True), (LINK_LIFETIME_MS, False)]
)
def test_a_link_expires_after_an_hour(age_ms: int, works: bool) -> None:
    holder = Holder()
    holder.at_ms += age_ms - 1_000  # A command takes the scene a second.
    holder.do(holder.resetting("mailed"))
    assert (holder.account.password_hash == "new") is works


def test_a_new_password_revokes_every_link() -> None:
    holder = Holder()
    holder.accepted(holder.mailing("moving", new_email="new@example.org"))
    hashes = {"verified_password_hash": holder.account.password_hash, "password_hash": "other"}
    holder.accepted(
        holder.command(ChangePassword, actor_id=holder.guest_id, kept_token_hash="", **hashes)
    )
    assert holder.refused(holder.resetting("mailed")).code == "link_invalid"
    assert holder.refused(holder.confirming("moving")).code == "link_invalid"


def test_the_old_address_gets_no_working_link_after_a_change() -> None:
    holder = Holder()
    holder.accepted(holder.mailing("moving", new_email="new@example.org"))
    overtaken = holder.mailing("late")
    holder.accepted(holder.confirming("moving"))
    assert holder.refused(holder.resetting("mailed")).code == "link_invalid"
    assert holder.refused(overtaken).code == "account_not_found"


def test_a_link_serves_only_its_purpose() -> None:
    holder = Holder()
    holder.accepted(holder.mailing("moving", new_email="mistyped@example.org"))
    assert holder.refused(holder.resetting("moving")).code == "link_invalid"
    assert holder.refused(holder.confirming("mailed")).code == "link_invalid"


def test_requests_for_mail_are_limited_and_do_not_hinder_the_administrator() -> None:
    holder = Holder()
    for n in range(MAILED_LINKS_MAX - 1):
        holder.accepted(holder.mailing(str(n)))
    assert holder.refused(holder.mailing("more")).code == "too_many_links"
    for token in ("first", "second"):
        granting = GrantReset(
            id=holder.new_id(), at_ms=holder.at_ms, account_id=holder.guest_id, token_hash=token
        )
        holder.accepted(granting)
    assert holder.refused(holder.resetting("first")).code == "link_invalid"
    holder.accepted(holder.resetting("second"))


def test_deleting_an_account_erases_its_addresses_and_links() -> None:
    holder = Holder()
    known = holder.account.password_hash
    holder.accepted(
        holder.command(DeleteAccount, actor_id=holder.guest_id, verified_password_hash=known)
    )
    assert require(holder.state, AccountLinks, holder.guest_id) == AccountLinks(holder.guest_id)
    assert holder.refused(holder.resetting("mailed")).code == "link_invalid"


def test_undelivered_links_open_nothing_and_have_a_short_limit_of_their_own() -> None:
    holder = Holder()
    for n in range(UNDELIVERED_LINKS_MAX):
        holder.accepted(holder.mailing(f"{n}"))
        holder.do(holder.command(WithdrawMailedLink, account_id=holder.guest_id, token_hash=f"{n}"))
    assert holder.refused(holder.resetting("0")).code == "link_invalid"
    assert holder.refused(holder.mailing("more")).code == "too_many_links"
    holder.at_ms += UNDELIVERED_LIFETIME_MS
    holder.accepted(holder.mailing("more"))
    links = require(holder.state, AccountLinks, holder.guest_id).links
    assert [link.token_hash for link in links] == ["mailed", "more"]
