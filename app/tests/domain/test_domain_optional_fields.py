"""Tests that optional fields and reworded refusals keep the bytes and hashes of older releases."""

from typing import Annotated, Any

import msgspec
import pytest
from bar_scene import BarScene
from msgspec.structs import replace

from bitebyte.domain.apply import FieldTooNew
from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.bars.bar_commands import EditBar
from bitebyte.domain.codec import ROWS_AT_ONCE_MAX, encode_command, next_state_hash
from bitebyte.domain.commands import level_of
from bitebyte.domain.kernel.idempotency import apply_once, encode_rows, kept_row
from bitebyte.domain.kernel.optional_fields import Since, field_level, to_json, to_msgpack
from bitebyte.domain.kernel.results import Accepted, Applied, FieldError, Refused
from bitebyte.domain.kernel.roster import LEVEL_NEWEST, Cluster
from bitebyte.domain.kernel.view import Rows
from bitebyte.domain.orders.order import Order
from bitebyte.node import envelope
from bitebyte.repository.tables import Table


class Line(msgspec.Struct, frozen=True, array_like=True):
    name: str
    count: int = 1
    note: Annotated[str, Since(10)] = ""
    seat: Annotated[int | None, Since(11)] = None


class Ticket(msgspec.Struct, frozen=True, array_like=True):
    id: str
    lines: tuple[Line | None, ...]


@pytest.mark.parametrize(
    ("line", "encoded", "level"),
    [
        (Line("a"), b'["a",1]', 0),
        (Line("a", note="n"), b'["a",1,"n"]', 10),
        (Line("a", seat=0), b'["a",1,"",0]', 11),
    ],
)
def test_a_nested_array_ends_with_its_last_set_field(
    line: Line, encoded: bytes, level: int
) -> None:
    ticket = Ticket("t", (None, line))
    assert to_json(ticket) == b'["t",[null,%s]]' % encoded
    assert field_level({"any": [ticket]}) == level
    table = Table("tickets", Ticket, key=("id",))
    assert table.to_columns([ticket])[1] == f"[[null,{encoded.decode()}]]"
    assert table.to_entity(("t", b"[null,%s]" % encoded)) == ticket


@pytest.mark.parametrize("omit_defaults", [False, True])
@pytest.mark.parametrize("count", [2, 14, 15, 16])
def test_unset_optional_field_keeps_a_maps_released_bytes(count: int, omit_defaults: bool) -> None:
    """msgspec chooses a map's header by the number of declared fields."""
    fields: list[Any] = [(f"f{count - n}", int, 0) for n in range(count)]
    options: dict[str, Any] = {"tag": "t", "omit_defaults": omit_defaults}
    old = msgspec.defstruct("Old", fields, **options)
    new = msgspec.defstruct("New", [*fields, ("more", Annotated[int, Since(10)], 7)], **options)
    assert to_msgpack(new(f1=1)) == msgspec.msgpack.encode(old(f1=1))
    assert msgspec.msgpack.decode(to_msgpack(new(more=0)), type=new) == new(more=0)


@pytest.mark.parametrize("count", [1, ROWS_AT_ONCE_MAX + 1])
def test_a_set_field_is_hashed_and_stored_for_retries(count: int) -> None:
    venue = Bar("i", "s", "n", "EUR", "UTC", "o", 1)
    bars = (venue, replace(venue, kind="home"))
    assert len({next_state_hash(b"", 1, Applied(Accepted(0), (bar,) * count)) for bar in bars}) == 2
    assert tuple(kept_row(encode_rows([bar]), Bar) for bar in bars) == bars
    assert b"venue" not in encode_rows([venue])


def test_a_command_needs_the_level_of_the_fields_that_it_sets(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    plain, home = EditBar(bar_id="b"), EditBar(bar_id="b", kind="home")
    assert (level_of(plain), level_of(home)) == (8, 10)
    assert b"kind" not in encode_command(plain)
    assert envelope.decode_envelope(envelope.encode_envelope(1, 1, home))[1] == home
    monkeypatch.setattr(envelope, "_KNOWN_VERSIONS", (1,))  # as in release 3
    assert envelope.decode_envelope(envelope.encode_envelope(1, 1, plain))[1] == plain
    with pytest.raises(envelope.UnknownEntry):
        envelope.decode_envelope(envelope.encode_envelope(1, 1, home))


def test_a_handler_cannot_set_a_field_below_its_level(scene: BarScene) -> None:
    scene.upgrade(9)
    with pytest.raises(FieldTooNew):
        scene.do(scene.command(EditBar, kind="home"))
    scene.upgrade(10)
    assert scene.accept(EditBar, kind="home").answer.kind == "home"


def refused_twice(refusal: Refused, level: int) -> tuple[list[bytes], Any]:
    """Returns the hashes of a refused order, of its retry and of an entry that rewrites the stored
    refusal, as `RedateRows` does; and the result of the retry."""
    state, command = Rows(), BarScene().place_command(key="k")
    state.store([Cluster(cluster_version=level)])
    first = apply_once(state, command, lambda *_: Applied(refusal), Order)
    state.store(first.changes)
    retry = apply_once(state, command, lambda *_: pytest.fail("ran twice"), Order)
    entries = (first, retry, Applied(Accepted(None), first.changes))
    return [next_state_hash(b"", 1, entry, state) for entry in entries], retry.result


OLD = Refused("code", "Old.", (FieldError("/a", "old"),))


def test_from_level_10_only_the_wording_of_a_refusal_is_not_hashed() -> None:
    new = Refused("code", "New.", (FieldError("/a", "new"),))
    hashes, retried = refused_twice(new, LEVEL_NEWEST)
    assert hashes == refused_twice(OLD, LEVEL_NEWEST)[0]
    assert retried == replace(new, is_replay=True)
    for other in (replace(new, code="other"), replace(new, errors=(FieldError("/b", "new"),))):
        assert set(hashes).isdisjoint(refused_twice(other, LEVEL_NEWEST)[0])


def test_below_level_10_a_refusal_is_hashed_as_first_worded() -> None:
    hashes, _ = refused_twice(OLD, 9)
    assert hashes == refused_twice(replace(OLD, detail="New.", was="Old."), 9)[0]
    assert set(hashes).isdisjoint(refused_twice(replace(OLD, detail="New."), 9)[0])
