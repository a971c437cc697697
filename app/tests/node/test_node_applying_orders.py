"""Tests how the applier applies batches of orders and flushes them to the database."""

import pytest
from plain_order_scene import ANNA, AT_MS, GIMLET, ROWS, Member, id_of, order

from bitebyte.domain.commands import AnyCommand
from bitebyte.domain.kernel.limits import IDEMPOTENCY_DELETE_AFTER_MS
from bitebyte.domain.orders.order import OrderLineInput
from bitebyte.domain.orders.transitions import TransitionOrder
from bitebyte.node.apply import idempotency_filter
from bitebyte.node.apply.identity_map import IdentityMap
from bitebyte.repository.database import Database

pytestmark = pytest.mark.anyio


@pytest.mark.parametrize("has_filter", [True, False], ids=["new by the filter", "looked up"])
async def test_idempotency_key_repeated_within_a_batch_creates_one_order(has_filter: bool) -> None:
    member = Member(ROWS, has_filter=has_filter)
    await member.apply([order(0)])
    await member.apply([order(1), order(2), order(2, id=id_of(77)), order(3)])
    await member.applier.stop()
    assert member.accepted_indexes == [1, 2, 3, 5]


async def test_order_with_a_new_idempotency_key_needs_no_database_read() -> None:
    member = Member(ROWS)
    await member.apply([order(0)])
    member.load = None
    await member.apply([order(1)])
    await member.applier.stop()
    assert (member.accepted_indexes, member.failures) == ([1, 2], [])


async def test_evicted_rows_are_reloaded_for_the_next_order() -> None:
    member = Member(ROWS)
    member.applier.rows = IdentityMap(rows_per_other_kind_max=0)
    for number in range(3):
        await member.apply([order(number)])
        await member.flush_now()
    await member.applier.stop()
    assert member.accepted_indexes == [1, 2, 3]


MANY = [order(n, lines=(OrderLineInput(GIMLET.id, 1, f'é "{n}"\\\n'),)) for n in range(96)]
DAYS_LATER = order(500, at_ms=AT_MS + 2 * IDEMPOTENCY_DELETE_AFTER_MS)
CANCEL = TransitionOrder(
    id=id_of(5000),
    at_ms=AT_MS,
    actor_id=ANNA.id,
    order_id=MANY[5].id,
    to="cancelled",
    expected_version=1,
)
LOGS = {
    "a few": [MANY[:3]],
    "many": [MANY],
    "one is cancelled before it is written": [[*MANY[:9], CANCEL, *MANY[9:]]],
    "an id comes twice": [MANY[:2], [*MANY[2:], order(500, id=MANY[1].id)]],
    "an expired key comes again": [MANY[:3], [DAYS_LATER], [*MANY[3:], order(0, id=id_of(77))]],
}


@pytest.mark.parametrize("log", LOGS.values(), ids=LOGS)
async def test_database_contains_exactly_the_flushed_rows(
    postgres_dsn: str, log: list[list[AnyCommand]], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(idempotency_filter, "FILTER_KEYS_MAX", 2)
    member = Member(ROWS)
    member.applier.rows._rows_per_kind_max = {"order": 0, "idempotency": 0}
    for commands in log:
        await member.apply(commands)
        await member.flush_now()
    await member.applier.stop()
    written = {row.key: row for batch in member.batches for row in batch.rows}
    database = await Database.open(postgres_dsn)
    try:
        for batch in member.batches:
            await database.state.flush(batch)
        assert {row.key: row async for row in database.state.all_rows()} == written
        assert len(await database.state.hashes(1000)) == sum(map(len, log))
    finally:
        await database.close()
