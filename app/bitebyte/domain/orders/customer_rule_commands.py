"""Commands with which an owner sets the ordering rules and blocks customers."""

from typing import Any, Final

from msgspec.structs import replace

from bitebyte.domain.accounts.account import Account, undeleted_account
from bitebyte.domain.bars.guests import Guest
from bitebyte.domain.bars.membership import BarMember, refuse_blocking_staff, refuse_unless_owner
from bitebyte.domain.kernel.changeset import Changeset, refuse
from bitebyte.domain.kernel.command import Command
from bitebyte.domain.kernel.handlers import ReadSet, handles
from bitebyte.domain.kernel.results import Applied, FieldError
from bitebyte.domain.kernel.view import View, find, find_or
from bitebyte.domain.orders.customer_rules import (
    BLOCKED_CUSTOMERS_MAX,
    OPEN_DRINKS_MAX_MAX,
    OrderingRules,
)


class SetOrderingRules(
    Command[OrderingRules], frozen=True, gc=False, tag="set_ordering_rules", kw_only=True
):
    """Updates the bar's ordering rules. Fields that are None stay unchanged.

    Refusals: bar_not_found, owner_required, invalid_bar.
    """

    bar_id: str
    open_drinks_max: int | None = None
    guests_and_members_only: bool | None = None


class BlockCustomer(
    Command[OrderingRules], frozen=True, gc=False, tag="block_customer", kw_only=True
):
    """Blocks a customer from ordering. Their open orders remain for staff to serve or reject.

    Refusals: bar_not_found, owner_required, account_not_found, customer_is_staff,
    block_limit_reached.
    """

    bar_id: str
    account_id: str


class UnblockCustomer(
    Command[OrderingRules], frozen=True, gc=False, tag="unblock_customer", kw_only=True
):
    """Lets a blocked customer order again, including a registered guest who was blocked at a table.

    Refusals: bar_not_found, owner_required.
    """

    bar_id: str
    account_id: str


def set_ordering_rules(view: View, command: SetOrderingRules) -> Applied[OrderingRules]:
    """Updates the rules. Orders placed while there was no cap do not count towards a new cap."""
    if refusal := refuse_unless_owner(view, command.bar_id, command.actor_id):
        return refusal
    rules = find_or(view, OrderingRules(command.bar_id))
    if command.open_drinks_max is not None:
        if not 0 <= command.open_drinks_max <= OPEN_DRINKS_MAX_MAX:
            allowed = f"must be 1 to {OPEN_DRINKS_MAX_MAX}, or 0 for no limit"
            return refuse(
                "invalid_bar",
                f"Open drinks per customer {allowed}.",
                errors=(FieldError("/open_drinks_max", allowed),),
            )
        rules = replace(rules, open_drinks_max=command.open_drinks_max)
    if command.guests_and_members_only is not None:
        rules = replace(rules, guests_and_members_only=command.guests_and_members_only)
    return _save(view, command, rules)


def block_customer(view: View, command: BlockCustomer) -> Applied[OrderingRules]:
    """Blocks the customer. Does nothing if they are already blocked."""
    if refusal := refuse_unless_owner(view, command.bar_id, command.actor_id):
        return refusal
    if undeleted_account(view, command.account_id) is None:
        return refuse("account_not_found", "This account does not exist.")
    if refusal := refuse_blocking_staff(view, command.bar_id, command.account_id):
        return refusal
    rules = find_or(view, OrderingRules(command.bar_id))
    blocked_ids = tuple(dict.fromkeys((*rules.blocked_ids, command.account_id)))
    if len(blocked_ids) > BLOCKED_CUSTOMERS_MAX:
        return refuse(
            "block_limit_reached",
            f"A bar can block {BLOCKED_CUSTOMERS_MAX} customers. Unblock someone first.",
        )
    return _save(view, command, replace(rules, blocked_ids=blocked_ids))


def unblock_customer(view: View, command: UnblockCustomer) -> Applied[OrderingRules]:
    """Unblocks the customer. Does nothing if they are not blocked."""
    if refusal := refuse_unless_owner(view, command.bar_id, command.actor_id):
        return refusal
    rules = find_or(view, OrderingRules(command.bar_id))
    blocked_ids = tuple(one for one in rules.blocked_ids if one != command.account_id)
    rules = replace(rules, blocked_ids=blocked_ids)
    guest = _registered_guest(view, command.bar_id, command.account_id)
    if guest is None or not guest.is_blocked:
        return _save(view, command, rules)
    changes = Changeset(view, command.id)
    changes.put(replace(guest, is_blocked=False))
    changes.put(rules)  # The audit event is derived from this row, even if it is unchanged.
    return changes.close(rules)


def _registered_guest(view: View, bar_id: str, account_id: str) -> Guest | None:
    """Returns the guest if they registered at one of this bar's tables, which needs level 16."""
    account = undeleted_account(view, account_id)
    return find(view, Guest, account_id) if account and account.seat_bar_id == bar_id else None


def _save(view: View, command: Command[Any], rules: OrderingRules) -> Applied[OrderingRules]:
    changes = Changeset(view, command.id)
    if rules != find_or(view, OrderingRules(rules.bar_id)):
        changes.put(rules)
    return changes.close(rules)


def _reads(view: View, command: SetOrderingRules | BlockCustomer | UnblockCustomer) -> ReadSet:
    keys = [BarMember.at(command.bar_id, command.actor_id), OrderingRules.at(command.bar_id)]
    if isinstance(command, BlockCustomer):
        keys += [Account.at(command.account_id), BarMember.at(command.bar_id, command.account_id)]
    if isinstance(command, UnblockCustomer):
        keys += [Account.at(command.account_id), Guest.at(command.account_id)]
    yield keys


HANDLERS: Final = tuple(
    handles(kind, handler, reads=_reads, area="account", audit=OrderingRules, level=8)
    for kind, handler in (
        (SetOrderingRules, set_ordering_rules),
        (BlockCustomer, block_customer),
        (UnblockCustomer, unblock_customer),
    )
)
