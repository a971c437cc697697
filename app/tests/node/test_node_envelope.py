"""A log entry can carry a trace context, and stays readable by versions without tracing."""

import msgspec

from bitebyte.domain.accounts.sessions import EndSession
from bitebyte.node.envelope import TraceNote, decode_envelope, encode_envelope, open_traced
from bitebyte.raft.types import Entry
from bitebyte.telemetry.tracing import SpanContext

COMMAND = EndSession(id="a", at_ms=1, token_hash="s")
NOTE = TraceNote(SpanContext(2**127 + 5, 2**63 + 7), 1_700_000_000_000)


class FormerEnvelope(msgspec.Struct, frozen=True, array_like=True):
    """The envelope format from before tracing was added."""

    version: int
    origin: int
    sequence: int
    command: bytes


def test_trace_context_survives_an_envelope_round_trip() -> None:
    found = open_traced(Entry(1, 1, encode_envelope(3, 4, COMMAND, NOTE)))
    assert found is not None
    envelope, note = found
    assert (envelope.origin, envelope.sequence, note) == (3, 4, NOTE)


def test_previous_version_can_decode_a_traced_entry() -> None:
    former = msgspec.msgpack.decode(encode_envelope(3, 4, COMMAND, NOTE), type=FormerEnvelope)
    assert former.command == decode_envelope(encode_envelope(3, 4, COMMAND))[0].command


def test_untraced_entry_is_encoded_exactly_as_in_the_previous_version() -> None:
    envelope, command = decode_envelope(encode_envelope(3, 4, COMMAND))
    former = FormerEnvelope(envelope.version, 3, 4, envelope.command)
    assert msgspec.msgpack.encode(former) == encode_envelope(3, 4, COMMAND)
    assert command == COMMAND
    assert open_traced(Entry(1, 1, encode_envelope(3, 4, COMMAND))) is None


def test_trace_note_from_a_later_version_is_decoded_ignoring_extra_fields() -> None:
    sealed = msgspec.msgpack.decode(encode_envelope(3, 4, COMMAND, NOTE))
    sealed[4] += b"more"
    found = open_traced(Entry(1, 1, msgspec.msgpack.encode([*sealed, "a sixth field"])))
    assert found is not None
    assert found[1] == NOTE


def test_entry_that_is_not_a_command_has_no_trace() -> None:
    assert open_traced(Entry(1, 1)) is None
    assert open_traced(Entry(1, 1, b"\x95 something else")) is None
