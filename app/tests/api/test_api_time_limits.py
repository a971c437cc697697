"""Tests session and order expiry, by calling one member's services with a clock hours ahead.

Log time never goes back, so these tests have their own member, and each must use a later time
than the tests before it.
"""

import pytest
from api_scene import Bar, Http, order
from member_waiting import until

from bitebyte.domain.accounts.sessions import Session
from bitebyte.domain.kernel.entity import Key
from bitebyte.main import OpenMember
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.clock import SystemClock
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.kernel.ids import Uuid7Source
from bitebyte.service.kernel.reads import ReadIntent
from bitebyte.service.kernel.tokens import new_token, token_hash
from bitebyte.service.orders.order_expiry import OrderExpiry
from bitebyte.service.outbound.public_client import PublicClient
from bitebyte.service.services import Services
from bitebyte.telemetry.metrics import Metrics


class LaterClock(SystemClock):
    """A clock that runs `hours` ahead of the system clock."""

    def __init__(self, hours: int) -> None:
        self._ahead_ms = hours * 3_600_000

    def now_ms(self) -> int:
        return super().now_ms() + self._ahead_ms


def _later_backend(member: OpenMember, hours: int) -> Backend:
    return Backend(
        node=member.node,
        queries=member.database.queries,
        clock=LaterClock(hours),
        ids=Uuid7Source(),
    )


def _later(member: OpenMember, hours: int) -> Services:
    return Services(
        _later_backend(member, hours),
        new_token=new_token,
        metrics=Metrics(),
        webhook_client=PublicClient(),
    )


@pytest.mark.security_check(12)
async def test_session_expires_when_idle_and_is_extended_by_use(
    member: OpenMember, customer: Http
) -> None:
    assert customer.token is not None
    key = Key(Session.KIND, (token_hash(customer.token),))
    with pytest.raises(Denied, match="Sign in first"):
        await _later(member, 4).sessions.authenticate(customer.token)
    soon = _later(member, 3).sessions
    assert soon.authenticate_at_once(customer.token) is None, "this path records no activity"
    await soon.authenticate(customer.token)
    await until(lambda: soon.authenticate_at_once(customer.token) is not None)
    seen = member.node.row_in_memory(key)
    assert isinstance(seen, Session)
    assert seen.seen_at_ms > seen.created_at_ms
    assert (await _later(member, 6).sessions.authenticate(customer.token)).account_id


async def test_leader_expires_an_unaccepted_order_and_releases_its_stock(
    member: OpenMember, owner: Http, customer: Http, bar: Bar
) -> None:
    await owner.send("PATCH", f"/bars/{bar.slug}", {"accept_within_s": 60})
    placed = await order(customer, bar.slug, bar.martini)
    # Reading a list waits for the flush.
    assert len((await owner.get(f"/bars/{bar.slug}/orders?status=placed"))["items"]) == 1
    expiry = OrderExpiry(_later_backend(member, 7))
    assert await expiry.look() == 1
    seen = await customer.get(f"/orders/{placed['id']}")
    assert seen["status"] == "expired"
    (ingredient, *_) = (await owner.get(f"/bars/{bar.slug}/ingredients"))["items"]
    assert ingredient["stock"]["reserved"]["base"] == 0


async def test_uncollected_order_leaves_the_pickup_screen_after_an_hour(
    member: OpenMember, owner: Http, bar: Bar
) -> None:
    placed = await order(owner, bar.slug, bar.martini)
    for to in ("accepted", "preparing", "ready"):
        path = f"/orders/{placed['id']}/transitions"
        await owner.post(path, {"to": to}, status=200, headers={"If-Match": "*"})
    for hours, ready in ((7, (1,)), (9, ())):
        shown = await _later(member, hours).queueing.pickup(bar.slug, ReadIntent())
        assert shown.value.ready == ready
