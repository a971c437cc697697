"""The idempotency key filter has no false negatives and few false positives at any size."""

from unittest.mock import AsyncMock

import pytest
from hypothesis import given
from hypothesis import strategies as st
from plain_order_scene import AT_MS, ROWS, Member, id_of, order

from bitebyte.domain.kernel.limits import IDEMPOTENCY_DELETE_AFTER_MS
from bitebyte.node.apply import idempotency_filter as module
from bitebyte.node.apply.idempotency_filter import FILTER_KEYS_MAX, FILTERS_MAX, SeenKeys

KEYS = [("ada", f"{number}") for number in range(30)]


@pytest.fixture
def filters_of_two(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(module, "FILTER_KEYS_MAX", 2)


@given(st.sets(st.tuples(st.text(), st.text()), max_size=50))
def test_key_filter_has_no_false_negatives(keys: set[tuple[str, str]]) -> None:
    seen_keys = SeenKeys()
    for key in keys:
        seen_keys.add(key)
    assert all(seen_keys.may_hold(key) for key in keys)


def test_key_filter_has_few_false_positives() -> None:
    seen_keys = SeenKeys()
    for n in range(100_000):
        seen_keys.add(("ada", f"{n}"))
    wrong = sum(seen_keys.may_hold(("bob", f"{n}")) for n in range(10_000))
    assert wrong < 10


@pytest.mark.part("components")
def test_key_filter_has_few_false_positives_after_millions_of_keys() -> None:
    seen_keys = SeenKeys()
    for number in range(2 * FILTER_KEYS_MAX):
        seen_keys.add(("ada", f"{number}"))
    assert sum(seen_keys.may_hold(("bob", f"{number}")) for number in range(100_000)) < 500


@pytest.mark.usefixtures("filters_of_two")
def test_full_filters_expire_with_their_records_and_the_last_takes_the_overflow() -> None:
    seen_keys = SeenKeys()
    for key in KEYS:
        assert not seen_keys.may_hold(key)
        seen_keys.add(key)
    seen_keys.note_log_time(AT_MS)
    seen_keys.note_log_time(AT_MS + IDEMPOTENCY_DELETE_AFTER_MS)
    assert all(map(seen_keys.may_hold, KEYS))
    seen_keys.add(KEYS[0])
    seen_keys.note_log_time(AT_MS + IDEMPOTENCY_DELETE_AFTER_MS + 1)
    assert list(filter(seen_keys.may_hold, KEYS)) == [KEYS[0], *KEYS[2 * (FILTERS_MAX - 1) :]]


@pytest.mark.anyio
@pytest.mark.usefixtures("filters_of_two")
async def test_days_later_expired_keys_count_as_new_and_recent_keys_as_used() -> None:
    later_ms = AT_MS + 2 * IDEMPOTENCY_DELETE_AFTER_MS
    late = [order(number, at_ms=later_ms) for number in (3, 4, 5)]
    again = [order(number, at_ms=later_ms, id=id_of(70 + number)) for number in (0, 3, 4, 5)]
    member = Member(ROWS)
    member.applier.rows._rows_per_kind_max = {"idempotency": 0}
    reference = Member(ROWS, has_filter=False)
    for one in (member, reference):
        await one.apply([order(0), order(1), order(2)])
        await one.flush_now()
        await one.apply(late)
        await one.flush_now()
        await one.apply(again)
    assert not member.seen_keys.may_hold((order(1).actor_id, order(1).idempotency_key))
    known, expected = await member.stop_and_dump(), await reference.stop_and_dump()
    assert (known["entries"], known["stored"]) == (expected["entries"], expected["stored"])


@pytest.mark.anyio
async def test_possibly_used_keys_of_a_batch_are_looked_up_in_one_read() -> None:
    member = Member(ROWS, has_filter=False)
    await member.apply([order(0)])
    member.load = load = AsyncMock(wraps=member.load)
    await member.apply([order(number) for number in range(1, 21)])
    await member.applier.stop()
    assert [len(call.args[0]) for call in load.mock_calls] == [20]
