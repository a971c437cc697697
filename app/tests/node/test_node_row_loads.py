"""Uncached rows are loaded completely, in few database reads and within the cache limit."""

import asyncio

import pytest
from msgspec.structs import replace
from plain_order_scene import ANNA, BAR, GIN, NEAT, ROWS, Member, id_of, order

from bitebyte.domain.accounts.account import Account
from bitebyte.domain.orders.order import OrderLineInput
from bitebyte.node.apply.identity_map import IdentityMap

pytestmark = pytest.mark.anyio


@pytest.fixture
async def forgetful():
    """Yields a member that caches no clean account, bar, product or ingredient."""
    member = Member(ROWS)
    member.applier.rows = IdentityMap(rows_per_other_kind_max=0)
    yield member
    await member.applier.stop()


def hold_next(member: Member, method: str) -> tuple[asyncio.Event, asyncio.Event]:
    """Pauses the next load or flush: it sets the first event, then waits for the second."""
    has_begun, may_end, real = asyncio.Event(), asyncio.Event(), getattr(member, method)

    async def held(argument: object) -> object:
        setattr(member, method, real)
        has_begun.set()
        await may_end.wait()
        return await real(argument)

    setattr(member, method, held)
    return has_begun, may_end


async def test_row_evicted_during_another_rows_load_is_still_returned(forgetful) -> None:
    await forgetful.apply([order(0)])
    has_begun, may_end = hold_next(forgetful, "load")
    reading = asyncio.create_task(forgetful.applier.load_rows([ANNA.key, Account.at(id_of(77))]))
    await has_begun.wait()
    await forgetful.flush_now()
    may_end.set()
    assert await reading == {ANNA.key: ANNA}


async def test_reads_on_an_idle_member_respect_the_cache_limit(forgetful) -> None:
    for number in range(100, 200):
        found = await forgetful.applier.load_rows([ANNA.key, Account.at(id_of(number))])
        assert found == {ANNA.key: ANNA}
    assert forgetful.applier.rows.count == 0


async def test_read_during_a_flush_does_not_lose_a_stock_reservation(forgetful) -> None:
    has_begun, may_end = hold_next(forgetful, "flush")
    await forgetful.apply([order(0)])
    await has_begun.wait()
    await forgetful.applier.load_rows([Account.at(id_of(77))])
    found = await forgetful.applier.load_rows([GIN.key])
    may_end.set()
    assert found[GIN.key].reserved == 80_000


async def test_read_does_not_evict_rows_of_an_order_that_is_still_loading(forgetful) -> None:
    load, kept = forgetful.load, []

    async def beside_a_reader(keys):
        if GIN.key in keys and not kept:
            await forgetful.applier.load_rows([Account.at(id_of(77))])
            kept.append(forgetful.applier.rows.peek(BAR.key))
        return await load(keys)

    forgetful.load = beside_a_reader
    await forgetful.apply([order(0)])
    assert kept == [BAR]


async def test_customers_of_a_batch_are_loaded_in_one_read_and_other_rows_in_a_second() -> None:
    customers = [replace(ANNA, id=id_of(number)) for number in range(100, 120)]
    new_drink = replace(NEAT, id=id_of(77))
    member = Member([*ROWS, *customers, new_drink])
    await member.apply([order(0)])
    load, reads = member.load, []

    async def noting(keys):
        reads.append(keys)
        return await load(keys)

    member.load = noting
    orders = [order(number, actor_id=one.id) for number, one in enumerate(customers, 1)]
    await member.apply([*orders, order(21, lines=(OrderLineInput(new_drink.id, 1),))])
    await member.applier.stop()
    first, second = reads
    assert first == {one.key for one in customers}
    assert new_drink.key in second
    assert member.accepted_indexes == list(range(1, 23))
