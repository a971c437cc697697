"""Price rules such as happy hours and discounts, and the members of a bar's club."""

from collections.abc import Awaitable, Callable, Iterable
from dataclasses import dataclass

import msgspec

from bitebyte.domain.accounts.account import EMAIL_SCOPE, Account
from bitebyte.domain.billing.settings import TabSettings
from bitebyte.domain.billing.tab import TabHolder
from bitebyte.domain.billing.tab_storage import reads_summaries
from bitebyte.domain.kernel.names import NameClaim, fold
from bitebyte.domain.kernel.results import FieldError
from bitebyte.domain.kernel.view import Rows, find_or
from bitebyte.domain.menu.price_commands import AddToClub, RemoveFromClub, SetPriceRules
from bitebyte.domain.menu.prices import (
    PARTY_RULE,
    Club,
    PriceRule,
    PriceRules,
    audience_keys,
    is_party_rule,
)
from bitebyte.domain.menu.product import ProductStatus
from bitebyte.domain.menu.product_details import NO_PRICE_LEVEL
from bitebyte.domain.orders.line_pricing import rules_in_force
from bitebyte.service.bars.bars import Bars
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.caller import Caller
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.kernel.preconditions import until_unchanged
from bitebyte.service.kernel.reads import At, ReadIntent
from bitebyte.service.kernel.renames import watch_menu

Identify = Callable[[], Awaitable[Caller | None]]
"""Authenticates the caller lazily, so that the cost is paid only if a price depends on it."""


class ActivePriceRules(msgspec.Struct, frozen=True):
    """The price rules that currently apply to a caller."""

    rules: tuple[PriceRule, ...] = ()
    is_personal: bool = False
    """True if other callers may get different rules."""
    public: tuple[PriceRule, ...] = ()
    """The rules that apply to everyone."""


async def in_force(
    backend: Backend, bar_id: str, minute: int, identify: Identify
) -> ActivePriceRules:
    """Returns the rules that would apply to an order at that minute of the week."""
    rules = await backend.row_or(PriceRules(bar_id))
    if not rules.rules:
        return ActivePriceRules()
    caller = await identify() if rules.is_personal else None
    account_id = "" if caller is None else caller.account_id
    state = Rows()
    state.store((rules,))
    if account_id:
        holder = TabHolder(bar_id, account_id)
        keys = [*audience_keys(rules, account_id), TabSettings.at(bar_id), holder.key]
        state.store((await backend.rows(keys)).values())
        if tab_id := find_or(state, holder).tab_id:
            for hop in reads_summaries(state, [tab_id]):
                state.store((await backend.rows(hop)).values())
    public = rules_in_force(state, bar_id, "", minute)
    own = rules_in_force(state, bar_id, account_id, minute) if account_id else public
    return ActivePriceRules(own, rules.is_personal, public)


async def is_party(backend: Backend, bar_id: str) -> bool:
    return (await backend.row_or(PriceRules(bar_id))).is_party


@dataclass(frozen=True)
class Prices:
    """Methods raise Denied `bar_not_found`. Changes and member lists raise `owner_required` too."""

    _backend: Backend
    _bars: Bars

    async def rules(self, caller: Caller, bar_ref: str, intent: ReadIntent) -> At[PriceRules]:
        bar = await self._bars.find_as_staff(caller, bar_ref, intent)
        return At(await self._backend.row_or(PriceRules(bar.value.id)), bar.index)

    async def replace(
        self,
        caller: Caller,
        bar_ref: str,
        intent: ReadIntent,
        read: Callable[[str], tuple[PriceRule, ...]],
        expected_version: int | None,
    ) -> At[PriceRules]:
        """Replaces all rules with those that `read` parses in the bar's currency. Raises Denied
        `stale_version` or `invalid_price_rules`."""
        bar = (await self._bars.find_as_owner(caller, bar_ref, intent)).value
        rules = read(bar.currency)
        return await self._set(caller, bar.id, lambda _: rules, expected_version)

    async def _set(
        self,
        caller: Caller,
        bar_id: str,
        change: Callable[[PriceRules], tuple[PriceRule, ...]],
        expected_version: int | None = None,
    ) -> At[PriceRules]:
        """`change` returns the new rules, given the current ones."""
        backend = self._backend

        async def attempt() -> At[PriceRules]:
            unchanged = await watch_menu(backend, bar_id)
            before = await backend.row_or(PriceRules(bar_id))
            version = before.version if expected_version is None else expected_version
            command = SetPriceRules(bar_id=bar_id, rules=change(before), expected_version=version)
            if backend.node.cluster.cluster_version >= NO_PRICE_LEVEL:
                await backend.settle_flushed(ReadIntent())
                products = await backend.queries.products(bar_id, statuses=tuple(ProductStatus))
                ids = tuple(product.id for product in products if not product.price_minor)
                command = msgspec.structs.replace(command, product_ids=ids, unchanged=unchanged)
            return await backend.propose(caller, command)

        return await until_unchanged(
            backend, attempt, has_callers_version=expected_version is not None
        )

    async def in_party_mode(self, bar_ids: Iterable[str]) -> set[str]:
        """Returns the ids of the bars where all drinks are free. Needs no authorisation."""
        rows = await self._backend.rows([PriceRules.at(bar_id) for bar_id in bar_ids])
        return {row.bar_id for row in rows.values() if isinstance(row, PriceRules) and row.is_party}

    async def set_party_mode(
        self, caller: Caller, bar_ref: str, intent: ReadIntent, *, is_on: bool
    ) -> int:
        """Switches party mode, keeping prices and other rules, and returns the log index. Raises
        Denied `invalid_price_rules`, or Busy."""
        bar = (await self._bars.find_as_owner(caller, bar_ref, intent)).value

        def change(before: PriceRules) -> tuple[PriceRule, ...]:
            others = tuple(rule for rule in before.rules if not is_party_rule(rule))
            return (PARTY_RULE, *others) if is_on else others

        # Proposed even if it seems to change nothing: this node may not have the latest rules.
        return (await self._set(caller, bar.id, change)).index

    async def start_in_party_mode(self, caller: Caller, bar_id: str, intent: ReadIntent) -> int:
        """Switches party mode on, unless the bar has saved price rules. Returns the log index."""
        if await self._backend.rows([PriceRules.at(bar_id)]):
            return intent.min_index
        return await self.set_party_mode(caller, bar_id, intent, is_on=True)

    async def members(self, caller: Caller, bar_ref: str, intent: ReadIntent) -> At[list[Account]]:
        """Lists the club's members, newest first."""
        bar = await self._bars.find_as_owner(caller, bar_ref, intent)
        club = await self._backend.row_or(Club(bar.value.id))
        return At(await self._accounts(club), bar.index)

    async def add_member(
        self, caller: Caller, bar_ref: str, intent: ReadIntent, email: str
    ) -> At[list[Account]]:
        """Adds a member and returns all members. Raises Denied `validation_failed` if no account
        has that address, or `club_limit_reached`."""
        bar = (await self._bars.find_as_owner(caller, bar_ref, intent)).value
        claim = await self._backend.row(NameClaim, (EMAIL_SCOPE, fold(email)), intent)
        if claim is None or not claim.holder_id:
            raise Denied(
                "validation_failed",
                "No account has this e-mail address. Ask them to register first.",
                errors=(FieldError("/email", "must be the address of an account"),),
            )
        added = await self._backend.propose(
            caller, AddToClub(bar_id=bar.id, account_id=claim.holder_id)
        )
        return At(await self._accounts(added.value), added.index)

    async def remove_member(
        self, caller: Caller, bar_ref: str, intent: ReadIntent, account_id: str
    ) -> At[Club]:
        """Removing an account that is not a member has no effect."""
        bar = (await self._bars.find_as_owner(caller, bar_ref, intent)).value
        return await self._backend.propose(
            caller, RemoveFromClub(bar_id=bar.id, account_id=account_id)
        )

    async def _accounts(self, club: Club) -> list[Account]:
        keys = [Account.at(account_id) for account_id in club.account_ids]
        rows = await self._backend.rows(keys)
        return [row for key in keys if isinstance(row := rows.get(key), Account)]
