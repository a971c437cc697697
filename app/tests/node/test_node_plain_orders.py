"""The compiled way of plain orders is held to the rules in Python: nobody can tell which ran."""

import asyncio
import sys
from collections.abc import Sequence

import asyncpg
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from msgspec.structs import asdict, replace
from plain_order_scene import (
    ANNA,
    AT_MS,
    BAR,
    DAY,
    GIMLET,
    GIN,
    LIME,
    NEAT,
    ROWS,
    Member,
    id_of,
    order,
)
from structlog.testing import capture_logs

from bitebyte.domain.apply import apply
from bitebyte.domain.commands import AnyCommand
from bitebyte.domain.goods.ledger import Alert
from bitebyte.domain.kernel.entity import Entity, Key
from bitebyte.domain.kernel.idempotency import IdempotencyRecord
from bitebyte.domain.kernel.limits import IDEMPOTENCY_DELETE_AFTER_MS
from bitebyte.domain.kernel.view import Rows
from bitebyte.domain.menu.choices import Choice, ChoiceGroup, Option, ProductChoices
from bitebyte.domain.menu.prices import PriceRule, PriceRules
from bitebyte.domain.menu.product import RecipeLine
from bitebyte.domain.menu.product_details import ProductDetails, WeeklyHours
from bitebyte.domain.orders.moving import TransitionOrder
from bitebyte.domain.orders.order import Order, OrderLineInput
from bitebyte.domain.orders.placing import PlaceChosenOrder
from bitebyte.domain.people.guests import Guest
from bitebyte.domain.tabs.settings import TabSettings, Terms
from bitebyte.node import native, seen_keys
from bitebyte.node.identity_map import IdentityMap
from bitebyte.node.plain_orders import PlainOrders
from bitebyte.node.types import NodeStopped
from bitebyte.repository.applied_entries import kept_in
from bitebyte.repository.database import Database
from bitebyte.repository.state_store import COPY_ENTRIES_MIN

pytestmark = pytest.mark.anyio

Log = Sequence[Sequence[AnyCommand]]
"""Batch by batch."""


async def apply_both_ways(
    rows: Sequence[Entity], log: Log, flush_each: int = 2, expected: Log = (), **options: bool
) -> list[int]:
    """Fails if anything differs. Returns the indexes of what the compiled code has applied.
    `expected`: what is computed ahead of each batch."""
    known = []
    for is_compiled in (False, True):
        member = Member(rows, is_compiled=is_compiled, **options)
        for number, batch in enumerate(log, 1):
            if expected:
                await member.expect(expected[number - 1])
            await member.apply(batch)
            if number % flush_each == 0:
                await member.flush_now()
        known.append(await member.all_that_is_known())
    assert known[1] == known[0]
    return member.packed_indexes


def chosen(number: int, **more: object) -> PlaceChosenOrder:
    return PlaceChosenOrder(**asdict(order(number)), **more)


def cancellation(number: int) -> TransitionOrder:
    who = {"id": id_of(5000 + number), "at_ms": AT_MS, "actor_id": ANNA.id}
    return TransitionOrder(**who, order_id=order(number).id, to="cancelled", expected_version=1)


def line(quantity: int = 1, note: str = "") -> dict[str, object]:
    return {"lines": (OrderLineInput(GIMLET.id, quantity, note),)}


ALERT = Alert(id_of(8), BAR.id, GIN.id, "Gin", "open", "threshold", 0, 10**9, "ul", AT_MS)
GARNISH = RecipeLine(id_of(404), "1", "piece", 1000, is_optional=True)
ALL_DAY = ProductDetails(hours=(WeeklyHours((0,), 0, 0),))
SIZE = ChoiceGroup("Size", 1, 1, (Option("Double", 300, is_default=True),))

PLAIN = {
    "as it comes": ((), order(1)),
    "at a bar that accepts at once": ((replace(BAR, accepts_at_once=True),), order(1)),
    "on a new day": ((), order(1, business_day="2027-01-16")),
    "from a clock that is behind": ((), order(1, business_day="2027-01-14", at_ms=5)),
    "at the price that was seen": ((), chosen(1, choices=((), ()), total_minor_max=1900)),
    "with the longest note": ((), order(1, **line(note="🍋" * 280))),
    "with a note that needs escapes": ((), order(1, **line(note='"\\\n\t\x01\x7f\u2028/'))),
    "with the last drop": ((replace(GIN, on_hand=160_000),), order(1)),
    "just above the threshold": ((replace(GIN, threshold_base=10**9 - 160_001),), order(1)),
    "below it, with its alert open": (
        (replace(GIN, threshold_base=10**9, open_alert_id=ALERT.id), ALERT),
        order(1),
    ),
    "of what nobody counts": (tuple(replace(i, tracking="ample") for i in (GIN, LIME)), order(1)),
    "with a garnish that is optional": ((replace(NEAT, recipe=(GARNISH,)),), order(1)),
}

NOT_PLAIN = {
    "a repeat": ((), order(0, id=id_of(77))),
    "a key with another request": ((), order(1, idempotency_key="key-0", request_hash="1" * 64)),
    "an id that came before": ((), order(1, id=order(0).id)),
    "no key": ((), order(1, idempotency_key="")),
    "no lines": ((), order(1, lines=())),
    "too many lines": ((), order(1, lines=order(1).lines * 26)),
    "none of a drink": ((), order(1, **line(0))),
    "too many of it": ((), order(1, **line(1000))),
    "a note that is too long": ((), order(1, **line(note="a" * 281))),
    "a price that has risen": ((), chosen(1, total_minor_max=1899)),
    "a choice": ((), chosen(1, choices=((Choice("Size", ("Double",)),),))),
    "a drop too little": ((replace(GIN, on_hand=159_999),), order(1)),
    "the threshold": ((replace(GIN, threshold_base=10**9 - 160_000),), order(1)),
    "what is out": ((replace(LIME, tracking="binary", is_out=True),), order(1)),
    "a paused bar": ((replace(BAR, is_paused=True),), order(1)),
    "a limit of open orders": ((replace(BAR, open_orders_max=5),), order(1)),
    "tabs": ((TabSettings(BAR.id, Terms(is_on=True)),), order(1)),
    "a price rule": ((PriceRules(BAR.id, (PriceRule("Happy", "amount_off", 100),)),), order(1)),
    "a drink with choices": ((ProductChoices(NEAT.id, BAR.id, (SIZE,)),), order(1)),
    "a drink with hours": ((replace(NEAT, details=ALL_DAY),), order(1)),
    "a hidden drink": ((replace(NEAT, status="hidden"),), order(1)),
    "a drink that is off": ((replace(NEAT, is_eighty_sixed=True),), order(1)),
    "another bar's drink": ((replace(NEAT, bar_id=id_of(9)),), order(1)),
    "a total beyond 63 bits": ((replace(NEAT, price_minor=2**63 - 1),), order(1)),
    "a deleted account": ((replace(ANNA, is_deleted=True),), order(1)),
    "a guest at a table": (
        (replace(ANNA, role="guest"), Guest(ANNA.id, BAR.id, id_of(9), "1", "Anna", "", AT_MS)),
        order(1),
    ),
}


async def is_compiled(changed: Sequence[Entity], command: AnyCommand) -> bool:
    """After an order that brings the rows into memory, in the same batch and in the next."""
    found = {
        2 in await apply_both_ways((*ROWS, *changed), log)
        for log in ([[order(0), command]], [[order(0)], [command]])
    }
    assert len(found) == 1
    return found.pop()


@pytest.mark.parametrize("case", PLAIN)
async def test_a_plain_order_is_placed_by_the_compiled_code_as_the_rules_would(case: str) -> None:
    assert await is_compiled(*PLAIN[case])


@pytest.mark.parametrize("case", NOT_PLAIN)
async def test_any_other_order_is_left_to_the_rules(case: str) -> None:
    assert not await is_compiled(*NOT_PLAIN[case])


@pytest.mark.parametrize("has_filter", [True, False], ids=["new by the filter", "looked up"])
async def test_a_key_that_comes_twice_in_one_run_makes_one_order(has_filter: bool) -> None:
    log = [[order(0)], [order(1), order(2), order(2, id=id_of(77)), order(3)]]
    packed = await apply_both_ways(ROWS, log, has_filter=has_filter)
    assert [index for index in packed if index > 1] == [2, 3, 5]


async def test_an_order_that_is_left_to_the_rules_has_not_used_up_its_key() -> None:
    """They would ask the database for it."""
    member = Member((*ROWS, replace(GIN, on_hand=80_000)), is_compiled=True)
    await member.apply([order(0)])
    member.load = None
    await member.apply([order(1)])
    await member.applier.stop()
    assert (member.packed_indexes, member.failures) == ([1], [])


NUMBERS = st.one_of(st.integers(0, 300), st.integers(0, 70_000), st.integers(0, 2**40))
"""Across the sizes at which msgpack writes them in another way."""
TEXTS = st.text(max_size=40) | st.just("n" * 280)


@st.composite
def odd_rows(draw: st.DrawFn) -> list[Entity]:
    bar = replace(BAR, name=draw(TEXTS), order_number_last=draw(NUMBERS))
    rows = [*ROWS, replace(bar, accepts_at_once=draw(st.booleans()))]
    for row in (GIMLET, NEAT):
        recipe = tuple(replace(one, quantity_base=draw(st.integers(1, 999))) for one in row.recipe)
        rows.append(replace(row, name=draw(TEXTS), price_minor=draw(NUMBERS), recipe=recipe))
    for row in (GIN, LIME):
        reserved = draw(NUMBERS)
        stock = {"reserved": reserved, "on_hand": reserved + draw(NUMBERS) + 2000}
        rows.append(replace(row, **stock, threshold_base=draw(st.none() | st.integers(0, 3000))))
    oddities = [changed for changed, _ in (PLAIN | NOT_PLAIN).values() if changed]
    oddities.remove(NOT_PLAIN["a total beyond 63 bits"][0])
    return [*rows, *(draw(st.sampled_from(oddities)) if draw(st.integers(0, 3)) == 3 else ())]


LINES = st.builds(OrderLineInput, st.sampled_from((GIMLET.id, NEAT.id)), st.integers(1, 3), TEXTS)
ORDERS = st.builds(
    order,
    st.integers(0, 60),
    lines=st.lists(LINES, min_size=1, max_size=4).map(tuple),
    business_day=st.sampled_from((DAY, DAY, "2027-01-14", "2027-01-16")),
)
COMMANDS = st.one_of(ORDERS, st.integers(0, 60).map(order), st.integers(0, 60).map(cancellation))


@settings(max_examples=150, derandomize=True)
@given(
    odd_rows(),
    st.lists(st.lists(COMMANDS, min_size=1, max_size=12), min_size=1, max_size=6),
    st.integers(1, 4),
)
def test_any_evening_ends_the_same_both_ways(rows: list[Entity], log: Log, flush_each: int) -> None:
    asyncio.run(apply_both_ways(rows, log, flush_each))


@settings(max_examples=150, derandomize=True)
@given(odd_rows(), st.lists(st.tuples(*[st.lists(COMMANDS, max_size=3)] * 3), max_size=6))
def test_also_if_a_leader_has_expected_each_batch_to_end_otherwise(
    rows: list[Entity], batches: list[Log]
) -> None:
    log = [[order(0)], *([*kept, *instead, order(0)] for kept, _, instead in batches)]
    expected = [[], *([*kept, *lost] for kept, lost, _ in batches)]
    asyncio.run(apply_both_ways(rows, log, expected=expected))


def test_the_rules_read_no_row_that_the_compiled_code_does_not_look_at() -> None:
    """Whoever lets an order depend on one more kind of row tells `app/native/src/placing.rs`."""
    read = set[str]()

    class Watched(Rows):
        def get(self, key: Key) -> Entity | None:
            read.add(key.kind)
            return super().get(key)

    view = Watched()
    view.store(ROWS)
    apply(view, order(1), 1)
    assert read == {
        *("account", "bar", "idempotency", "ingredient", "product"),
        *("price_rules", "product_choices", "tab_settings"),
    }


async def test_a_packed_order_stays_in_memory_until_it_is_flushed() -> None:
    member = Member(ROWS, is_compiled=True)
    await member.apply([order(0), order(1), order(2)])
    await member.applier.stop()
    flushed, later = member.batches[0].applied[-2:]
    rows = IdentityMap(rows_per_kind_max={"order": 0, "idempotency": 0})
    rows.put_packed([flushed])
    rows.begin_flush()
    rows.put_packed([later])
    rows.end_flush()
    assert rows.count == 2
    assert rows.get(Order.at(order(2).id)) == later.order()
    assert rows.get(later.record().key) == later.record()


async def test_rows_that_have_left_memory_are_read_again_for_the_next_order() -> None:
    member = Member(ROWS, is_compiled=True)
    member.applier.rows = IdentityMap(rows_per_other_kind_max=0)
    for number in range(3):
        await member.apply([order(number)])
        await member.flush_now()
    await member.applier.stop()
    assert member.packed_indexes == [1, 2, 3]


async def test_a_panic_of_the_compiled_code_ends_the_member() -> None:
    member = Member((*ROWS, replace(BAR, order_number_last=2**63 - 2)), is_compiled=True)
    with pytest.raises(NodeStopped):
        await member.apply([order(0), order(1)])
    await member.applier.stop()
    assert [type(error) for error in member.failures] == [AssertionError]


def test_code_that_is_missing_or_of_another_version_is_done_without(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    assert PlainOrders.load() is not None
    with monkeypatch.context() as newer, capture_logs() as lines:
        newer.setattr(native, "INTERFACE", native.INTERFACE + 1)
        assert PlainOrders.load() is None
    assert [line["log_level"] for line in lines] == ["warning"]
    monkeypatch.setitem(sys.modules, native.NATIVE_MODULE, None)
    assert PlainOrders.load() is None


async def stored_by(dsn: str, log: Log, *, is_compiled: bool) -> dict[str, object]:
    """All that a database holds after the log, each batch flushed by itself."""
    member = Member(ROWS, is_compiled=is_compiled)
    for batch in log:
        await member.apply(batch)
        await member.flush_now()
        # Only what is in the database can be written again: memory forgets its orders.
        member.applier.rows.by_kind[Order.KIND].clear()
        member.applier.rows.by_kind[IdempotencyRecord.KIND].clear()
    await member.applier.stop()
    database, connection = await Database.open(dsn), await asyncpg.connect(dsn)
    try:
        for batch in member.batches:
            await database.state.flush(batch)
        digest = await database.state.begin_digest()
        digests = await digest.digests()
        await digest.close()
        rows = await connection.fetch(
            "SELECT index, state_hash, events, run FROM applied_entry ORDER BY index"
        )
        return {**digests, "entries": [entry for row in rows for entry in kept_in(*row)]}
    finally:
        await connection.close()
        await database.close()


RUSH = [order(n, **line(note=f'é "{n}"\\\n')) for n in range(2 * COPY_ENTRIES_MIN)]

DAYS_LATER = order(500, at_ms=AT_MS + 2 * IDEMPOTENCY_DELETE_AFTER_MS)


@pytest.mark.parametrize(
    "log",
    [
        [RUSH[:3]],
        [RUSH],
        [[*RUSH[:9], cancellation(5), *RUSH[9:]]],
        [RUSH[:2], [*RUSH[2:], order(500, id=RUSH[1].id)]],
        [RUSH[:3], [DAYS_LATER], [*RUSH[3:], order(0, id=id_of(77))]],
    ],
    ids=[
        "a few",
        "a rush",
        "one moves on before it is written",
        "an id comes twice",
        "a key comes again when the filter has forgotten it",
    ],
)
async def test_the_database_holds_the_same_bytes_both_ways(
    postgres_dsn: str, joiner_dsn: str, log: Log, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(seen_keys, "FILTER_KEYS_MAX", 2)
    compiled = await stored_by(postgres_dsn, log, is_compiled=True)
    assert compiled == await stored_by(joiner_dsn, log, is_compiled=False)
    assert len(compiled["entries"]) == sum(map(len, log))
