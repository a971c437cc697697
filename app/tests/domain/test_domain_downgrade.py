"""Tests that during an upgrade, a command is downgraded to the cluster's level or must wait."""

import hashlib
from typing import Any

import msgspec
import pytest
from msgspec.structs import replace

from bitebyte.domain.admin.account_deletion import CloseAccount
from bitebyte.domain.bars.bar_commands import OpenBar
from bitebyte.domain.bars.staff import ChangeStaffRole
from bitebyte.domain.bars.tables import CreateTable
from bitebyte.domain.billing.refunds import RefundPayment
from bitebyte.domain.billing.seating_commands import JoinTable, ReplaceTableCode, SendGuestAway
from bitebyte.domain.codec import decode_command, encode_command
from bitebyte.domain.commands import level_of
from bitebyte.domain.kernel.entity import Key
from bitebyte.domain.kernel.preconditions import field_read
from bitebyte.domain.legacy.downgrade import downgraded
from bitebyte.domain.menu.arrangement import LayOutMenu
from bitebyte.domain.menu.choices import Choice
from bitebyte.domain.menu.import_commands import CreateMenuImport
from bitebyte.domain.menu.menu_import import ImportProduct, NamedChoices
from bitebyte.domain.orders.placement import PlaceOrder
from bitebyte.domain.orders.transitions import ExpireUnclaimedOrder
from bitebyte.domain.renames import EditWithRenames
from bitebyte.service.kernel.request_hashes import command_hash

ORDER = PlaceOrder(bar_id="b", lines=(), idempotency_key="k", request_hash="h", business_day="d")
BAR = OpenBar(name="n", slug="s", currency="EUR", timezone="UTC", day_begins_at="00:00")
LEAVING = ChangeStaffRole(bar_id="b", account_id="a", role="", grant_ids=("g",))
NEW_CODE = ReplaceTableCode(bar_id="b", table_id="t", code_key="k")
UPLOAD = CreateMenuImport(bar_id="b", products=(), ingredients=(), errors=())
REFUND = RefundPayment(receipt_id="r", reason="why", in_cash=True)
READ = (field_read(Key("bar", ("b",)), "timezone", None),)
SEAT: Any = dict.fromkeys(("bar_id", "table_id", "code", "display_name", "token_hash"), "x")


@pytest.mark.parametrize(
    ("command", "first_level"),
    [
        (ORDER, 1),
        (replace(ORDER, total_minor_max=900), 1),
        (replace(ORDER, choices=((Choice("Size", ("Double",)),),)), 5),
        (UPLOAD, 1),
        (replace(UPLOAD, choices=(NamedChoices("Gimlet", ()),)), 5),
        (BAR, 1),
        (replace(BAR, day_begins_at="05:00"), 3),
        (replace(BAR, kind="home"), 10),
        (LEAVING, 1),
        (replace(LEAVING, replaces_permanent_codes=True), 7),
        (NEW_CODE, 1),
        (replace(NEW_CODE, is_permanent=False), 7),
        (CreateTable(bar_id="b", name="n", code_key="k", is_permanent=True), 7),
        (JoinTable(**SEAT, expires_at_ms=1, business_day="d"), 1),
        (SendGuestAway(guest_id="g", code_key="k"), 1),
        (CloseAccount(verified_password_hash="h", grant_ids=("g",)), 1),
        (ExpireUnclaimedOrder(order_id="o"), 1),
        (REFUND, 8),
    ],
)
def test_command_is_usable_from_the_level_that_added_it(command: Any, first_level: int) -> None:
    for level in range(1, 11):
        proposed = decode_command(encode_command(downgraded(command, level)))
        assert (level_of(proposed) <= level) == (level >= first_level), level
        if level >= 7:
            assert msgspec.structs.asdict(proposed) == msgspec.structs.asdict(command)
    assert downgraded(command, 10) is command


def test_the_total_that_a_guest_saw_is_checked_from_level_5() -> None:
    capped = replace(ORDER, total_minor_max=900)
    assert downgraded(capped, 4) == ORDER
    assert msgspec.structs.asdict(downgraded(capped, 5))["total_minor_max"] == 900


def test_a_refund_in_cash_keeps_the_request_hash_of_release_3() -> None:
    request = {"bar_id": "", "business_day": "", "idempotency_key": "", "request_hash": ""}
    released = {
        "c": "refund_in_cash", "id": "", "at_ms": 0, "actor_id": "", "request": request,
        "receipt_id": "r", "reason": "why", "lines": [], "amount_minor": None, "tip_minor": None,
        "is_owed_again": False,
    }  # fmt: skip
    assert command_hash(REFUND) == hashlib.sha256(msgspec.msgpack.encode(released)).hexdigest()


@pytest.mark.parametrize(
    "command",
    [
        replace(NEW_CODE, unchanged=READ),
        replace(UPLOAD, products=(ImportProduct("s", "n", "", 1, (), kept=("lines",)),)),
        replace(UPLOAD, choices=(NamedChoices("Gimlet", (), merged_into="d"),)),
        EditWithRenames(bar_id="b", edit=LayOutMenu(bar_id="b", sections=(), unchanged=READ)),
    ],
)
def test_a_precondition_is_dropped_until_every_member_can_check_it(command: Any) -> None:
    assert level_of(downgraded(command, 10)) <= 10
    assert downgraded(command, 11) is command
