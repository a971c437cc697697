"""Exactly once: a request that comes again gets the first answer and does nothing.

(account, key) → hash of the request and its answer is replicated state, so a repeat is recognised
at any node and across leader changes.
"""

from collections.abc import Callable
from typing import Any, ClassVar, Final, Protocol, TypeVar

import msgspec

from bitebyte.domain.kernel.changeset import refuse
from bitebyte.domain.kernel.entity import Entity, Key
from bitebyte.domain.kernel.limits import IDEMPOTENCY_WINDOW_MS
from bitebyte.domain.kernel.results import Accepted, Applied, Refused
from bitebyte.domain.kernel.view import View, find


class Repeatable(Protocol):
    """A command that may come again."""

    @property
    def at_ms(self) -> int: ...
    @property
    def actor_id(self) -> str: ...
    @property
    def idempotency_key(self) -> str: ...
    @property
    def request_hash(self) -> str: ...


C = TypeVar("C", bound=Repeatable)
E = TypeVar("E", bound=Entity)

_NAMES: Final = {
    "order": "order",
    "stock_movement": "movement",
    "product": "product",
    "delivery": "delivery",
}
"""What stored answers call the row that they hold, by its kind."""


_encoder = msgspec.msgpack.Encoder()
_ACCEPTED: Final = b"\xde\x00\x02" + _encoder.encode("r") + _encoder.encode("accepted")
"""How stored answers begin: a map of two, whose size takes two bytes ever since the release."""
_refused = msgspec.msgpack.Decoder(Refused)
_fields = msgspec.msgpack.Decoder(dict[str, msgspec.Raw])


class IdempotencyRecord(Entity, frozen=True, array_like=True, gc=False):
    """The answer to a request that may be repeated. (account, key) is unique."""

    KIND: ClassVar[str] = "idempotency"
    account_id: str
    idempotency_key: str
    request_hash: str
    """SHA-256 of method, path and body, in hex."""
    answer: bytes
    """The answer to the first execution (`encode_answer`)."""
    created_at_ms: int

    @property
    def key(self) -> Key:
        return Key(self.KIND, (self.account_id, self.idempotency_key))


def apply_once(
    view: View, command: C, run: Callable[[View, C], Applied[E]], kind: type[E]
) -> Applied[E]:
    """Runs the command the first time, and keeps its answer, be it accepted or refused.

    A record older than the window counts as absent and is replaced. A key that came with another
    request is refused and changes nothing.
    """
    record = find(view, IdempotencyRecord, command.actor_id, command.idempotency_key)
    if record is not None and command.at_ms - record.created_at_ms <= IDEMPOTENCY_WINDOW_MS:
        if record.request_hash != command.request_hash or _is_of_other_kind(record.answer, kind):
            return refuse(
                "idempotency_key_reused",
                "This Idempotency-Key was used with another request. Use a new key.",
            )
        first = decode_answer(record.answer, kind)
        return Applied(msgspec.structs.replace(first, is_replay=True))
    applied = run(view, command)
    kept = IdempotencyRecord(
        command.actor_id,
        command.idempotency_key,
        command.request_hash,
        encode_answer(applied.result),
        command.at_ms,
    )
    return Applied(applied.result, (*applied.changes, kept), applied.events)


def _is_of_other_kind(answer: bytes, kind: type[Entity]) -> bool:
    return answer.startswith(_ACCEPTED) and _NAMES[kind.KIND] not in _fields.decode(answer)


def encode_answer(result: Accepted[Any] | Refused) -> bytes:
    """The stored form of an answer: msgpack, tagged `r`."""
    if isinstance(result, Refused):
        return _encoder.encode(result)
    return answer_before_row(result.answer.KIND) + _encoder.encode(result.answer)


def answer_before_row(kind: str) -> bytes:
    """All of a stored answer but the row of that kind, with which it ends."""
    return _ACCEPTED + _encoder.encode(_NAMES[kind])


def kept_row(answer: bytes, kind: type[E]) -> E | None:
    """The row that a stored answer holds; None for a refusal, or if it is of another kind."""
    row = _fields.decode(answer).get(_NAMES[kind.KIND])
    return None if row is None else msgspec.msgpack.decode(row, type=kind)


def decode_answer(answer: bytes, kind: type[E]) -> Accepted[E] | Refused:
    """The inverse of `encode_answer`, for a command that answers with a row of that kind."""
    row = kept_row(answer, kind)
    return _refused.decode(answer) if row is None else Accepted(row)
