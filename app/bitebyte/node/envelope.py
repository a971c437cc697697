"""What an entry of the log holds: a command, which waiting caller it belongs to, and, if the
request is sampled, where its trace goes on."""

import struct

import msgspec

from bitebyte.domain.codec import CodecError, decode_command, encode_command
from bitebyte.domain.commands import AnyCommand
from bitebyte.raft.types import Entry, EntryKind
from bitebyte.telemetry.tracing import SpanContext

ENVELOPE_VERSION = 1
"""Version of this wrapping. A node that meets a newer one must not guess: it stops."""


class Envelope(msgspec.Struct, frozen=True, array_like=True, gc=False):
    """`origin` is the member that holds the caller, `sequence` its number for the call. `trace` is
    for people who look on: it has no part in what the entry does, nor in the state's hash."""

    version: int
    origin: int
    sequence: int
    command: bytes
    trace: bytes = b""
    """A `TraceNote`; only where a request is sampled. A program that does not know it reads the
    rest."""


class TraceNote(msgspec.Struct, frozen=True, gc=False):
    """The step of a sampled trace that an entry comes from."""

    context: SpanContext
    at_ms: int
    """When it was proposed, by the clock of that member."""


class UnknownEntry(Exception):
    """An entry that this program cannot read: it was written by a newer one."""


_encoder = msgspec.msgpack.Encoder()
_decoder = msgspec.msgpack.Decoder(Envelope)

_FOUR_FIELDS = b"\x94"
"""How an envelope without a trace begins, in msgpack: an array of four."""

_NOTE = struct.Struct(">QQQQ")


def seal(origin: int, sequence: int, command: AnyCommand, trace: TraceNote | None = None) -> bytes:
    """The data of an entry."""
    fields = (ENVELOPE_VERSION, origin, sequence, encode_command(command))
    return _encoder.encode(fields if trace is None else (*fields, _encode_note(trace)))


def open_envelope(data: bytes) -> tuple[Envelope, AnyCommand]:
    """The inverse of `seal`. Raises UnknownEntry, or UnknownCommand of the domain."""
    try:
        envelope = _decoder.decode(data)
    except msgspec.MsgspecError as error:
        raise UnknownEntry(f"an entry that does not decode: {error}") from error
    if envelope.version != ENVELOPE_VERSION:
        raise UnknownEntry(
            f"an entry of format {envelope.version}; this program knows {ENVELOPE_VERSION}"
        )
    return envelope, decode_command(envelope.command)


def command_in(entry: Entry) -> AnyCommand | None:
    """None for a no-op, a configuration change, and what this program cannot decode."""
    if not entry.data or entry.kind != EntryKind.NORMAL:
        return None
    try:
        return open_envelope(entry.data)[1]
    except (UnknownEntry, CodecError):
        return None


def is_garbled(entry: Entry) -> bool:
    """Whether no version of the program can have written it. What a newer one writes may be
    unknown here, but is msgpack."""
    if not entry.data or entry.kind != EntryKind.NORMAL:
        return False
    try:
        match msgspec.msgpack.decode(entry.data):
            case [version, _, _, bytes(command), *_] if version == ENVELOPE_VERSION:
                msgspec.msgpack.decode(command)
            case _:
                pass
    except (msgspec.DecodeError, UnicodeDecodeError, RecursionError):
        return True
    return False


def open_traced(entry: Entry) -> tuple[Envelope, TraceNote] | None:
    """The envelope of a command whose request is sampled. All others cost one comparison."""
    if entry.data[:1] <= _FOUR_FIELDS or entry.kind != EntryKind.NORMAL:
        return None
    try:
        envelope = _decoder.decode(entry.data)
        high, low, span_id, at_ms = _NOTE.unpack_from(envelope.trace)
    except (msgspec.MsgspecError, struct.error):
        return None  # whoever applies it will say so
    return envelope, TraceNote(SpanContext(high << 64 | low, span_id), at_ms)


def _encode_note(note: TraceNote) -> bytes:
    trace_id = note.context.trace_id
    return _NOTE.pack(trace_id >> 64, trace_id & (2**64 - 1), note.context.span_id, note.at_ms)
