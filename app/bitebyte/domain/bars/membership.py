"""Staff roles, and the permission checks based on them."""

import enum
from typing import Any, ClassVar

from bitebyte.domain.kernel.changeset import refuse
from bitebyte.domain.kernel.entity import Entity, Key
from bitebyte.domain.kernel.results import Applied
from bitebyte.domain.kernel.view import View


class StaffRole(enum.StrEnum):
    OWNER = "owner"
    """Has all permissions at the bar. Every bar has at least one owner."""
    BARTENDER = "bartender"
    """Handles orders, tabs and stock, and changes the fields that `permissions.py` lists."""


class BarMember(Entity, frozen=True, array_like=True, gc=False):
    """An account's `StaffRole` at a bar, for authorisation. It is empty for former staff."""

    KIND: ClassVar[str] = "bar_member"
    bar_id: str
    account_id: str
    role: str

    @property
    def key(self) -> Key:
        return Key(self.KIND, (self.bar_id, self.account_id))


def bar_not_found() -> Applied[Any]:
    """Returns the refusal for a bar that does not exist or that the actor may not access."""
    return refuse("bar_not_found", "This bar does not exist.")


def staff_role(view: View, bar_id: str, account_id: str) -> str:
    """Returns the account's role at the bar, or an empty string if it is not on the staff."""
    row = view.get(BarMember.at(bar_id, account_id))
    assert row is None or isinstance(row, BarMember)
    return "" if row is None else row.role


def is_member(view: View, bar_id: str, account_id: str) -> bool:
    """Returns whether the account is on the bar's staff, in any role."""
    return bool(staff_role(view, bar_id, account_id))


def is_owner(view: View, bar_id: str, account_id: str) -> bool:
    return staff_role(view, bar_id, account_id) == StaffRole.OWNER


def refuse_unless_owner(view: View, bar_id: str, actor_id: str) -> Applied[Any] | None:
    """Returns a refusal unless the actor owns the bar."""
    role = staff_role(view, bar_id, actor_id)
    if role == StaffRole.OWNER:
        return None
    if not role:
        return bar_not_found()
    return refuse("owner_required", "Only an owner of the bar can do this.")


def refuse_blocking_staff(view: View, bar_id: str, account_id: str) -> Applied[Any] | None:
    """Returns a refusal if the account to be blocked is on the bar's staff."""
    if not is_member(view, bar_id, account_id):
        return None
    return refuse("customer_is_staff", "Staff cannot be blocked. Remove them from the staff.")
