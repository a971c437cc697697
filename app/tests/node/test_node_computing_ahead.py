"""What a leader computes while it writes counts only if just that is committed (decision 0051)."""

import time
from collections.abc import AsyncIterator, Sequence
from unittest.mock import Mock

import pytest
from msgspec.structs import replace
from plain_order_scene import GIN, ROWS, Member, id_of, order

from bitebyte.domain.commands import AnyCommand
from bitebyte.domain.orders.order import Order

pytestmark = pytest.mark.anyio

FOR_FOUR = (*ROWS, replace(GIN, on_hand=4 * 80_000))
EXPECTED = [order(1), order(2)]


@pytest.fixture
async def leader() -> AsyncIterator[Member]:
    """It has placed one order, and has computed EXPECTED."""
    member = Member(FOR_FOUR, is_compiled=True)
    await member.apply([order(0)])
    await member.expect(EXPECTED)
    yield member
    await member.applier.stop()


async def assert_ends_as_the_rules(leader: Member, *log: Sequence[AnyCommand]) -> None:
    reference = Member(FOR_FOUR, is_compiled=False)
    await reference.apply([order(0)])
    for batch in log:
        await leader.apply(batch)
        await reference.apply(batch)
    assert await leader.all_that_is_known() == await reference.all_that_is_known()


async def test_nothing_shows_before_it_is_committed(leader: Member) -> None:
    assert await leader.applier.load_rows([Order.at(one.id) for one in EXPECTED]) == {}
    await assert_ends_as_the_rules(leader)


async def test_it_is_not_computed_again_and_has_the_time_of_its_applying(leader: Member) -> None:
    leader.applier.plain_orders._placer = placer = Mock()
    committed_s = time.perf_counter()
    await assert_ends_as_the_rules(leader, EXPECTED)
    assert placer.mock_calls == []
    assert leader.batches[-1].applied[-1].applied_s >= committed_s


@pytest.mark.parametrize(
    "log",
    [
        pytest.param([[*EXPECTED, order(3), order(4)]], id="more, until the gin is out"),
        pytest.param([[order(1)], [order(2)]], id="one after the other"),
        pytest.param([[order(1), order(3)]], id="the first alone"),
        pytest.param([[order(3), order(4), order(5)]], id="others, which get the gin"),
        pytest.param([[order(3)], EXPECTED], id="later"),
        pytest.param([[order(1, id=id_of(77)), order(1)]], id="a repeat first"),
    ],
)
async def test_whatever_is_committed_counts(leader: Member, log: list[list[AnyCommand]]) -> None:
    await assert_ends_as_the_rules(leader, *log)


async def test_entries_that_replace_others_are_computed_without_them(leader: Member) -> None:
    await leader.expect([order(3)])
    await assert_ends_as_the_rules(leader, [order(3)])


async def test_what_was_computed_for_another_state_does_not_count(leader: Member) -> None:
    reference = Member(FOR_FOUR, is_compiled=False)
    await reference.apply([order(0)])
    for member in (leader, reference):
        member.applier.state_hash = 32 * b"x"
        await member.apply(EXPECTED)
    assert await leader.all_that_is_known() == await reference.all_that_is_known()


async def test_rows_may_leave_memory_meanwhile(leader: Member) -> None:
    await leader.flush_now()
    leader.applier.rows._rows_per_other_kind_max = 0
    leader.applier.rows.trim()
    await assert_ends_as_the_rules(leader, EXPECTED)
