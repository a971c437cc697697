import pytest
from bar_scene import DAY, BarScene, numbered_id, takes
from tab_scene import TabScene

from bitebyte.domain.bars.bar_commands import SetOrdering
from bitebyte.domain.kernel.view import require
from bitebyte.domain.menu.price_commands import AddToClub, RemoveFromClub
from bitebyte.domain.orders.customer_rule_commands import (
    BlockCustomer,
    SetOrderingRules,
    UnblockCustomer,
)
from bitebyte.domain.orders.customer_rules import (
    BLOCKED_CUSTOMERS_MAX,
    OPEN_DRINKS_MAX_MAX,
    CustomerOrders,
    OrderingRules,
)
from bitebyte.domain.orders.edits import EditOrder, LineEdit


class RuledBar(BarScene):
    def __init__(self, **rules: object) -> None:
        super().__init__()
        self.gin = self.ingredient("Gin", "10000")
        self.neat = self.product(takes(self.gin, "1"))
        self.owner_does(SetOrderingRules, **rules)

    def owner_does(self, kind: type, **fields: object) -> None:
        self.accept(kind, **fields)

    def refusal_of(self, quantity: int) -> str:
        return self.refused(self.place_command((self.neat, quantity))).code


def test_an_order_of_5000_drinks_reserves_nothing_under_a_cap() -> None:
    bar = RuledBar(open_drinks_max=20)
    refused = bar.refused(bar.place_command(*[(bar.neat, 100)] * 50))
    assert refused.code == "open_drinks_limit_reached"
    assert bar.stock(bar.gin) == (10_000, 0)


@pytest.mark.parametrize(
    "path", [("cancelled",), ("rejected",), ("accepted", "preparing", "ready")]
)
def test_open_drinks_count_across_orders_until_made_or_cancelled(path: tuple[str, ...]) -> None:
    bar = RuledBar(open_drinks_max=5)
    first, second = bar.order((bar.neat, 2), (bar.neat, 1)), bar.order((bar.neat, 2))
    bar.order((bar.neat, 5), actor_id=bar.other_guest_id)
    bar.move(first.id, *path[:-1])
    assert bar.refusal_of(1) == "open_drinks_limit_reached"
    bar.move(first.id, path[-1])
    assert "You can order 3 more" in bar.refused(bar.place_command((bar.neat, 4))).detail
    third = bar.order((bar.neat, 3))
    listed = require(bar.state, CustomerOrders, bar.bar_id, bar.guest_id)
    assert listed.order_ids == (second.id, third.id)


@pytest.mark.parametrize(
    ("action", "quantity", "left"),
    [
        ("set_quantity", 1, 4),
        ("set_quantity", 9, 0),
        ("void", 2, 3),
        ("remake", 1, 1),
        ("serve", 3, 4),
    ],
)
def test_open_drink_count_follows_staff_edits(action: str, quantity: int, left: int) -> None:
    bar = TabScene()
    bar.accept(SetOrderingRules, open_drinks_max=5)
    neat = bar.product(takes(bar.ingredient("Mezcal", "1000"), "1"))
    order = bar.move(bar.order((neat, 4)).id, "accepted", "preparing")
    changes = (LineEdit(0, action, quantity),)
    bar.submit(EditOrder, order_id=order.id, expected_version=None, changes=changes, reason="Asked")
    assert f"You can order {left} more" in bar.refused(bar.place_command((neat, 5))).detail


@pytest.mark.parametrize("limit", ["open_drinks", "open_orders"])
@pytest.mark.parametrize(
    ("level", "day", "minutes_later", "still_counts"),
    [
        (12, "2099-01-01", 121, False),
        (12, "2099-01-01", 119, True),
        (12, DAY, 600, True),
        (11, "2099-01-01", 121, True),
    ],
)
def test_a_left_over_order_does_not_count_towards_a_customers_limits(
    limit: str, level: int, day: str, minutes_later: int, still_counts: bool
) -> None:
    bar = RuledBar()
    bar.upgrade(level)
    bar.owner_does(
        SetOrderingRules if limit == "open_drinks" else SetOrdering, **{f"{limit}_max": 1}
    )
    first = bar.order((bar.neat, 1))
    bar.at_ms += minutes_later * 60_000
    if not still_counts:
        second = bar.accepted(bar.place_command((bar.neat, 1), business_day=day)).answer
        listed = require(bar.state, CustomerOrders, bar.bar_id, bar.guest_id)
        assert second is not None
        assert listed.order_ids == (second.id,)
        bar.move(first.id, "rejected")
    refused = bar.refused(bar.place_command((bar.neat, 1), business_day=day))
    assert refused.code == f"{limit}_limit_reached"


def test_retry_at_the_cap_returns_the_original_order() -> None:
    bar = RuledBar(open_drinks_max=2)
    assert bar.order((bar.neat, 2), key="once").id == bar.order((bar.neat, 2), key="once").id


def test_staff_are_exempt_from_ordering_rules_and_cannot_be_blocked() -> None:
    bar = RuledBar(open_drinks_max=1, guests_and_members_only=True)
    bar.order((bar.neat, 50), actor_id=bar.merchant_id)
    blocking = bar.command(BlockCustomer, account_id=bar.merchant_id)
    assert bar.refused(blocking).code == "customer_is_staff"


def test_a_restricted_bar_serves_customers_while_they_are_members() -> None:
    bar = RuledBar(guests_and_members_only=True)
    bar.owner_does(AddToClub, account_id=bar.guest_id)
    bar.order((bar.neat, 1))
    bar.owner_does(RemoveFromClub, account_id=bar.guest_id)
    assert bar.refusal_of(1) == "table_or_membership_required"


def test_a_block_stops_one_customer_until_it_is_lifted() -> None:
    bar = RuledBar()
    bar.owner_does(BlockCustomer, account_id=bar.guest_id)
    assert bar.refusal_of(1) == "customer_blocked"
    bar.order((bar.neat, 1), actor_id=bar.other_guest_id)
    bar.owner_does(UnblockCustomer, account_id=bar.guest_id)
    bar.order((bar.neat, 1))


def test_the_cap_and_the_block_list_are_bounded() -> None:
    bar = RuledBar()
    for cap in (-1, OPEN_DRINKS_MAX_MAX + 1):
        capping = bar.command(SetOrderingRules, open_drinks_max=cap)
        assert bar.refused(capping).errors[0].pointer == "/open_drinks_max"
    others = tuple(numbered_id(10_000 + n) for n in range(BLOCKED_CUSTOMERS_MAX))
    bar.state.store([OrderingRules(bar.bar_id, blocked_ids=others)])
    blocking = bar.command(BlockCustomer, account_id=bar.guest_id)
    assert bar.refused(blocking).code == "block_limit_reached"
