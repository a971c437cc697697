"""Log time moves back only through ResetLogTime, and identically on all members."""

import re

import msgspec
import pytest
import uvloop
from plain_order_scene import ANNA, AT_MS, ROWS, Member, id_of, order

from bitebyte.domain.accounts.failed_attempts import FailedAttempt, FailedAttempts
from bitebyte.domain.accounts.sessions import Session
from bitebyte.domain.cluster.log_time import (
    ORDER_CONTENTS,
    RedateRows,
    Redating,
    ResetLogTime,
    is_time_field,
    redated,
)
from bitebyte.domain.kernel.entity import Key
from bitebyte.domain.kernel.idempotency import IdempotencyRecord
from bitebyte.domain.memory import MemoryState
from bitebyte.domain.orders.order import Order
from bitebyte.node.members.peer_clocks import PeerClocks

FUTURE_MS = AT_MS + 3 * 365 * 24 * 3600 * 1000


def test_members_agree_after_a_log_time_reset_whether_or_not_they_pruned() -> None:
    async def hash_of(*, has_pruned: bool) -> bytes:
        member = Member(ROWS)
        await member.apply([order(1), order(2, at_ms=FUTURE_MS), order(3)])
        assert member.applier.log_time_ms == FUTURE_MS
        await member.flush_now()
        if has_pruned:
            await member.delete_expired(FUTURE_MS)
            member.applier.rows.evict_all()
        await member.apply([ResetLogTime(id=id_of(7), at_ms=AT_MS + 4)])
        assert member.applier.log_time_ms == AT_MS + 4
        await member.apply([order(1), order(3)])
        assert 6 not in member.accepted_indexes, "an order of the wrong time is not made twice"
        await member.applier.stop()
        return member.applier.state_hash

    assert uvloop.run(hash_of(has_pruned=True)) == uvloop.run(hash_of(has_pruned=False))


def test_redating_replaces_future_times_nested_in_a_row() -> None:
    row = FailedAttempts("abc", (FailedAttempt("a", AT_MS - 5), FailedAttempt("b", FUTURE_MS)))
    assert redated(row, Redating(row.key, AT_MS), AT_MS) == FailedAttempts(
        "abc", (FailedAttempt("a", AT_MS - 5), FailedAttempt("b", AT_MS))
    )


def test_redating_moves_only_an_expiry_set_by_the_wrong_clock() -> None:
    def expiry(expires_at_ms: int) -> int:
        before = Session("a", ANNA.id, FUTURE_MS, expires_at_ms)
        after = redated(before, Redating(before.key, AT_MS), AT_MS)
        assert isinstance(after, Session)
        return after.expires_at_ms

    assert expiry(FUTURE_MS + 9) == AT_MS + 9
    assert expiry(AT_MS + 7) == AT_MS + 7


def test_redating_ignores_past_rows_and_unknown_kinds() -> None:
    state = MemoryState()
    old = IdempotencyRecord(ANNA.id, "key", "", b"", AT_MS - 1)
    state.store([old])
    rows = (Redating(old.key, 0), Redating(Key("nonsense", ()), 0))
    assert state.execute(RedateRows(at_ms=AT_MS, rows=rows)).changes == ()


def test_clock_skew_is_measured_even_for_a_peer_behind_log_time() -> None:
    clocks = PeerClocks(1, lambda: 0.0)
    clocks.note(2, AT_MS - 90_000)
    clocks.note(3, FUTURE_MS)
    clocks.weigh({1, 2, 3}, FUTURE_MS)
    assert clocks.apart_ms(AT_MS, {1, 2}) == 90_000
    assert clocks.apart_ms(AT_MS, {1, 2, 3}) == FUTURE_MS - AT_MS


@pytest.mark.parametrize("name", ORDER_CONTENTS)
def test_order_fields_that_redating_skips_contain_no_timestamps(name: str) -> None:
    field = next(one for one in msgspec.structs.fields(Order) if one.name == name)
    names = re.findall(r"name='(\w+)'", repr(msgspec.inspect.type_info(field.type)))
    assert "ingredient_id" in names
    assert not any(map(is_time_field, names))
