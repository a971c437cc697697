"""Registers and deletes accounts, and reads and updates their profiles."""

from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from functools import partial
from typing import Final

import msgspec
import structlog

from bitebyte.domain.accounts.account import Account, RegisterAccount, Role, UpdateProfile
from bitebyte.domain.accounts.second_factor import SecondFactor
from bitebyte.domain.admin.account_deletion import CloseAccount, EraseAccount
from bitebyte.domain.admin.policies import RegisterInvited
from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.bars.guest_registration import RegisterGuest
from bitebyte.domain.bars.guests import Guest
from bitebyte.domain.bars.membership import BarMember
from bitebyte.domain.kernel.entity import Key
from bitebyte.domain.kernel.names import fold
from bitebyte.repository.reads.queries import PAGE_ITEMS_MAX
from bitebyte.service.accounts.grants import grants_of
from bitebyte.service.accounts.passwords import Passwords
from bitebyte.service.accounts.sessions import Caller, not_authenticated
from bitebyte.service.accounts.throttle import AttemptThrottle
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.errors import Busy, Denied
from bitebyte.service.kernel.reads import At, Consistency, ReadIntent
from bitebyte.service.kernel.tokens import token_hash

DELETION_ATTEMPTS_MAX: Final = 3
"""A deletion is retried if the account changed or joined a bar in the meantime."""

log = structlog.get_logger()


class Membership(msgspec.Struct, frozen=True):
    bar: Bar
    role: str


class Seat(msgspec.Struct, frozen=True):
    """The table that a guest has joined."""

    bar: Bar
    table_id: str
    table_name: str = ""


class Profile(msgspec.Struct, frozen=True):
    account: Account
    memberships: tuple[Membership, ...]
    has_second_factor: bool = False
    seat: Seat | None = None


@dataclass(frozen=True)
class Accounts:
    _backend: Backend
    _passwords: Passwords
    _throttle: AttemptThrottle

    async def register(
        self,
        *,
        email: str,
        password: str,
        display_name: str,
        role: str,
        address: str,
        invitation: str | None = None,
        bar_id: str = "",
        guest: Caller | None = None,
    ) -> At[Account]:
        """Creates an account and accepts any `invitation`, to the bar `bar_id` or to the site.
        Without an invitation, a table `guest` can become the account.

        Raises Denied `email_taken`, `validation_failed`, or `too_many_attempts` if the client keeps
        probing for registered e-mail addresses; or Busy.
        """
        email = fold(email)
        password_hash = await self._passwords.hash_new(password, email=email)
        command = (RegisterAccount if guest is None else RegisterGuest)(
            email=email, display_name=display_name, role=role, password_hash=password_hash
        )
        if invitation is not None:
            account_id = self._backend.ids.new_id(self._backend.now_ms())
            own = msgspec.structs.replace(command, id=account_id, actor_id=account_id)
            command = RegisterInvited(
                **msgspec.structs.asdict(own), code_hash=token_hash(invitation), bar_id=bar_id
            )
        async with self._throttle.guarding_registration(address):
            return await self._backend.propose(guest, command)

    async def profile(self, caller: Caller, intent: ReadIntent) -> At[Profile]:
        await self._backend.settle(intent)
        account = await self._backend.row(Account, (caller.account_id,), intent)
        if account is None:
            raise not_authenticated()
        # A table guest cannot have a second factor, and a missing row costs a call to the leader.
        is_guest = account.role == Role.GUEST
        factor = None if is_guest else await self._backend.row(SecondFactor, (account.id,), intent)
        has_second_factor = factor is not None and factor.is_active
        is_seated = account.orders_as_guest(account.seat_bar_id, self._backend.now_ms())
        guest = await self._backend.row(Guest, (account.id,), intent) if is_seated else None
        bar = guest and await self._backend.row(Bar, (guest.bar_id,), intent)
        seat = guest and bar and Seat(bar, guest.table_id, guest.table_name)
        if account.role != Role.MERCHANT:
            index = await self._backend.settle(intent)
            return At(Profile(account, (), has_second_factor, seat), index)
        index = await self._backend.settle_flushed(intent)
        bars = await self._backend.queries.bars_of_member(caller.account_id)
        bars = [bar for bar in bars if caller.may_see(bar.id)]
        keys = {bar.id: Key(BarMember.KIND, (bar.id, caller.account_id)) for bar in bars}
        members = await self._backend.rows(tuple(keys.values()))
        memberships = tuple(
            Membership(bar, member.role)
            for bar in bars
            if isinstance(member := members.get(keys[bar.id]), BarMember) and member.role
        )
        return At(Profile(account, memberships, has_second_factor, seat), index)

    async def delete(self, account: Account) -> int:
        """Deletes an account whose password was just confirmed, and returns the log index.

        Raises Denied `account_has_open_business`, `last_owner`, `last_administrator`,
        `too_many_bars`, or `password_wrong` if the password has changed in the meantime; or Busy.
        """
        return await self._remove(account.id, partial(self._close, account))

    async def erase(self, administrator: Caller, account_id: str) -> int:
        """Deletes someone's account and returns the log index. `OrphanedOrders` then cancels their
        waiting orders. The caller must be authorised already. Raises Denied as `EraseAccount` does,
        or `too_many_bars`; or Busy."""
        return await self._remove(account_id, partial(self._erase, administrator, account_id))

    async def _remove(self, account_id: str, attempt: Callable[[], Awaitable[int]]) -> int:
        for _ in range(DELETION_ATTEMPTS_MAX):
            try:
                index = await attempt()
            except Denied as denied:
                if denied.code != "stale_version":
                    raise
            else:
                log.info("account.deleted", account_id=account_id)
                return index
        raise Busy("The account is being updated. Try again in a second.")

    async def _close(self, account: Account) -> int:
        version, bar_ids = await self._workplaces(account.id)
        grant_ids, unchanged = await grants_of(self._backend, bar_ids, account.id)
        access = self._backend.queries.access
        command = CloseAccount(
            actor_id=account.id,
            verified_password_hash=account.password_hash,
            bar_ids=bar_ids,
            account_version=version,
            grant_ids=grant_ids,
            unchanged=unchanged,
            order_ids=await access.unmade_order_ids(account.id),
            tab_ids=await access.open_tab_ids(account.id),
        )
        return (await self._backend.propose(None, command)).index

    async def _erase(self, administrator: Caller, account_id: str) -> int:
        version, bar_ids = await self._workplaces(account_id)
        grant_ids, unchanged = await grants_of(self._backend, bar_ids, account_id)
        command = EraseAccount(
            account_id=account_id,
            bar_ids=bar_ids,
            account_version=version,
            grant_ids=grant_ids,
            unchanged=unchanged,
        )
        return (await self._backend.propose(administrator, command)).index

    async def _workplaces(self, account_id: str) -> tuple[int, tuple[str, ...]]:
        """Returns the account's version, and the ids of the bars where it works."""
        # Read the version first: joining a bar after the query below then makes it stale.
        newest = await self._backend.row(Account, (account_id,), ReadIntent())
        if newest is None:
            raise Denied("account_not_found", "This account does not exist.")
        await self._backend.settle_flushed(ReadIntent(Consistency.LINEARIZABLE))
        bars = await self._backend.queries.bars_of_member(account_id)
        if len(bars) == PAGE_ITEMS_MAX:
            raise Denied(
                "too_many_bars",
                f"You work at {PAGE_ITEMS_MAX} bars or more. Leave some of them first; then delete"
                " your account.",
            )
        return newest.version, tuple(bar.id for bar in bars)

    async def update_profile(self, caller: Caller, change: UpdateProfile) -> At[Account]:
        return await self._backend.propose(caller, change)
