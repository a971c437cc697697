"""Tests the log encoding of commands, and the state hash that replicas compare."""

from hashlib import sha256
from typing import Any

import msgspec
import pytest
from bar_scene import BarScene, ColdView, takes
from hypothesis import given
from hypothesis import strategies as st

from bitebyte.domain.accounts.account import Account
from bitebyte.domain.accounts.sessions import EndSession
from bitebyte.domain.apply import apply, needs
from bitebyte.domain.codec import (
    ROWS_AT_ONCE_MAX,
    CodecError,
    MalformedCommand,
    UnknownCommand,
    decode_command,
    encode_changes,
    encode_command,
    next_state_hash,
    with_encoding,
)
from bitebyte.domain.commands import HANDLERS, all_subclasses
from bitebyte.domain.inventory.ledger import StockMovement
from bitebyte.domain.kernel.command import Command
from bitebyte.domain.kernel.entity import Entity
from bitebyte.domain.kernel.idempotency import decode_answer, encode_answer
from bitebyte.domain.kernel.names import NameClaim
from bitebyte.domain.kernel.results import Accepted, Applied, Refused
from bitebyte.domain.kernel.view import NotLoaded

START = bytes(32)


def test_every_command_has_a_handler_and_a_unique_tag() -> None:
    assert set(HANDLERS) == all_subclasses(Command)
    tags = [kind.__struct_config__.tag for kind in HANDLERS]
    assert len(set(tags)) == len(tags)


def test_unknown_command_error_names_its_tag() -> None:
    data = msgspec.msgpack.encode({"c": "brew_coffee", "id": "x", "at_ms": 1})
    with pytest.raises(UnknownCommand, match="brew_coffee"):
        decode_command(data)


@pytest.mark.parametrize(
    "data",
    [b"", b"\xc1", b"\x01", msgspec.msgpack.encode({"c": "place_order"}),
     msgspec.msgpack.encode({"c": 5}), msgspec.msgpack.encode({"id": "x"}),
     encode_command(EndSession(id="x", at_ms=1, token_hash="y"))[:-1]],
)  # fmt: skip
def test_malformed_command_bytes_are_refused(data: bytes) -> None:
    with pytest.raises(MalformedCommand):
        decode_command(data)


def test_unknown_command_field_is_ignored() -> None:
    command = EndSession(id="x", at_ms=1, token_hash="y")
    fields = msgspec.msgpack.decode(encode_command(command)) | {"flavour": "mint"}
    assert decode_command(msgspec.msgpack.encode(fields)) == command


@given(st.binary(max_size=100))
def test_decoding_arbitrary_bytes_raises_only_codec_errors(data: bytes) -> None:
    try:
        decode_command(data)
    except CodecError:
        return


def test_stored_idempotency_results_round_trip() -> None:
    movement = StockMovement("a", "b", "c", "receive", 5, "5", "ml", "", "d", None, 1)
    for result in (Accepted(movement), Refused("code", "detail", current_version=3)):
        assert decode_answer(encode_answer(result), StockMovement) == result


def test_encoding_of_stored_idempotency_results_never_changes() -> None:
    """Stored results are part of a row, so they affect the state hash."""
    movement = StockMovement("a", "b", "c", "receive", 5, "5", "ml", "", "d", None, 1)
    assert encode_answer(Accepted(movement)).hex() == (
        "de0002a172a86163636570746564a86d6f76656d656e749ba161a162a163a77265636569766505a135a26d6ca0a164c001"
    )


account = Account("a", "e", "d", "customer", "h", "en", "ml", 1)
claim = NameClaim("email", "e", "a")


@pytest.mark.parametrize(
    "other",
    [
        next_state_hash(START, 2, Applied(Accepted(None), (account,))),
        next_state_hash(bytes(31) + b"\1", 1, Applied(Accepted(None), (account,))),
        next_state_hash(START, 1, Applied(Accepted(None), (account, claim))),
        next_state_hash(START, 1, Applied(Accepted(None))),
        next_state_hash(START, 1, Applied(Refused("a", "b"), (account,))),
    ],
)
def test_state_hash_depends_on_the_index_the_previous_hash_and_the_changes(other: bytes) -> None:
    assert next_state_hash(START, 1, Applied(Accepted(None), (account,))) != other
    assert len(other) == 32


def test_equal_rows_of_different_kinds_encode_differently() -> None:
    class Twin(NameClaim, frozen=True, array_like=True):
        KIND = "twin"

    twin: Entity = Twin("email", "e", "a")
    assert encode_changes((claim,), ()) != encode_changes((twin,), ())


def test_encoding_of_changed_rows_never_changes() -> None:
    """Different releases compare the state hash, so its input is a stable format."""
    assert (
        encode_changes((claim,), ()).hex() == "9391aa6e616d655f636c61696d9193a5656d61696ca165a16190"
    )


def test_apply_reports_all_known_missing_rows_at_once(scene: BarScene) -> None:
    gin = scene.ingredient("Gin", "700")
    product = scene.product(takes(gin, "60"))
    command = scene.place_command((product, 1))
    view = ColdView(scene.state)
    with pytest.raises(NotLoaded) as raised:
        apply(view, command, 1)
    assert {key.kind for key in raised.value.keys} == {
        "bar_kinds",
        "cluster",
        "ordering_rules",
        "party_plan",
        "price_rules",
        "product_choices",
        "bar",
        "account",
        "idempotency",
        "product",
        "tab_settings",
    }
    view.load(raised.value.keys)
    with pytest.raises(NotLoaded) as raised:
        apply(view, command, 1)
    assert [key.parts for key in raised.value.keys] == [(gin,)]
    assert needs(view, command) == raised.value.keys
    view.load(raised.value.keys)
    assert needs(view, command) == frozenset()
    assert isinstance(apply(view, command, 1).result, Accepted)


@pytest.mark.parametrize("count", [ROWS_AT_ONCE_MAX, ROWS_AT_ONCE_MAX + 1, 2**16])
def test_many_rows_are_hashed_as_if_encoded_at_once(count: int) -> None:
    rows = tuple(NameClaim("email", str(n), "a") for n in range(count))
    whole = sha256(START + (1).to_bytes(8, "big") + encode_changes(rows, ())).digest()
    assert next_state_hash(START, 1, Applied(Accepted(None), rows)) == whole
    too_large: Any = 2**64
    with pytest.raises(OverflowError):
        with_encoding(Applied(Accepted(None), (*rows[1:], NameClaim("email", "a", too_large))))
