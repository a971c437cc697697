"""Bytes of commands in the log, and the chained hash that proves replicas equal.

CodecError
├── UnknownCommand     a tag that this program does not know: the log is of a newer program
└── MalformedCommand   not the bytes of any command
"""

from collections.abc import Iterator
from functools import reduce
from hashlib import sha256
from operator import or_
from typing import Any, Final

import msgspec

from bitebyte.domain.commands import HANDLINGS, AnyCommand
from bitebyte.domain.kernel.entity import Entity
from bitebyte.domain.kernel.results import Applied, Event, Refused

EMPTY_STATE_HASH: Final = bytes(32)
"""The hash before the first entry."""

ROWS_AT_ONCE_MAX: Final = 16
"""More are encoded one by one: the encoder holds the GIL, also in a bulk command's thread."""

_encoder = msgspec.msgpack.Encoder(order="deterministic")
_unordered_encoder = msgspec.msgpack.Encoder()


_decoder = msgspec.msgpack.Decoder[AnyCommand](reduce(or_, HANDLINGS))


_tags: Final = frozenset(kind.__struct_config__.tag for kind in HANDLINGS)


class CodecError(Exception):
    """A log entry that this program cannot read. The node must stop: applying nothing instead
    would let it differ from the others."""


class UnknownCommand(CodecError):
    """A command kind that this program does not know."""

    def __init__(self, tag: str) -> None:
        self.tag = tag
        super().__init__(
            f"the log holds the command '{tag}', which this version does not know:"
            " run the version that the other members run"
        )


class MalformedCommand(CodecError):
    """The bytes are not a command; the message says where they go wrong."""


def encode_command(command: AnyCommand) -> bytes:
    """The bytes of a command for `Entry.data`: msgpack, tagged `c`, never empty."""
    return _encoder.encode(command)


def decode_command(data: bytes) -> AnyCommand:
    """The inverse of `encode_command`; fields that this version does not know are dropped.

    Raises UnknownCommand or MalformedCommand.
    """
    try:
        return _decoder.decode(data)
    except (msgspec.DecodeError, UnicodeDecodeError) as error:
        tag = _tag_of(data)
        if tag is not None and tag not in _tags:
            raise UnknownCommand(tag) from None
        raise MalformedCommand(f"unreadable command in the log: {error}") from error


def _tag_of(data: bytes) -> str | None:
    try:
        fields = msgspec.msgpack.decode(data, type=dict[str, object])
    except (msgspec.DecodeError, UnicodeDecodeError):
        return None
    tag = fields.get("c")
    return tag if isinstance(tag, str) else None


def encode_changes(changes: tuple[Entity, ...], events: tuple[Event, ...]) -> bytes:
    """Canonical bytes of what an entry did. Kinds go along because rows encode without theirs."""
    return _encoder.encode(([row.KIND for row in changes], changes, events))


def check_encodable(applied: Applied[Any]) -> None:
    """Raises OverflowError if `next_state_hash` would, for an integer of more than 64 bits."""
    refusal = applied.result if isinstance(applied.result, Refused) else None
    if len(applied.changes) <= ROWS_AT_ONCE_MAX:
        _unordered_encoder.encode((applied.changes, applied.events, refusal))
        return
    for part in (*applied.changes, applied.events, refusal):
        _unordered_encoder.encode(part)


def _pieces_of(changes: tuple[Entity, ...], events: tuple[Event, ...]) -> Iterator[bytes]:
    """`encode_changes`, row by row."""
    yield _array_header(3) + _encoder.encode([row.KIND for row in changes])
    yield _array_header(len(changes))
    for row in changes:
        yield _encoder.encode(row)
    yield _encoder.encode(events)


def _array_header(length: int) -> bytes:
    return _encoder.encode([None] * length)[:-length]


def next_state_hash(previous: bytes, index: int, applied: Applied[Any]) -> bytes:
    """The state hash after `index`: SHA-256 over the hash before, the index, the rows and the
    events, and the answer where it is a refusal (an accepted one shows in its rows).

    Equal hashes at an index mean equal histories up to it. SHA-256 and not BLAKE2 because today's
    processors compute it: 2.5 µs against 7 µs for the 3 KB of an order.
    """
    digest = sha256(previous)
    digest.update(index.to_bytes(8, "big"))
    if len(applied.changes) <= ROWS_AT_ONCE_MAX:
        digest.update(encode_changes(applied.changes, applied.events))
    else:
        for piece in _pieces_of(applied.changes, applied.events):
            digest.update(piece)
    if isinstance(applied.result, Refused):
        digest.update(_encoder.encode(applied.result))
    return digest.digest()
