"""Plain orders as bytes, which become objects only for whoever looks at them (decision 0045)."""

from typing import Final

import msgspec

from bitebyte.domain.kernel.idempotency import IdempotencyRecord, answer_before_row
from bitebyte.domain.orders.order import Order

_BEFORE_ORDER: Final = answer_before_row(Order.KIND)
_order_decoder: Final = msgspec.msgpack.Decoder(Order)


class PackedEntry(msgspec.Struct, frozen=True, gc=False):
    """An applied entry that has placed an order, with the two rows that it has made."""

    index: int
    state_hash: bytes
    events: bytes
    """As `stored_events` has them."""
    at_ms: int
    origin: int
    sequence: int
    """Of its envelope, as `origin`."""
    order_parts: tuple[str]
    record_parts: tuple[str, str]
    """Of the key of its idempotency record."""
    request_hash: str
    answer: bytes
    total_minor: int
    currency: str
    """Of the order, for metrics."""
    applied_s: float = 0.0
    """By `time.perf_counter`, for the same."""

    def order(self) -> Order:
        """As it was placed."""
        assert self.answer.startswith(_BEFORE_ORDER), "a plain order is accepted"
        return _order_decoder.decode(self.answer[len(_BEFORE_ORDER) :])

    def record(self) -> IdempotencyRecord:
        """What a repeat is answered by."""
        return IdempotencyRecord(*self.record_parts, self.request_hash, self.answer, self.at_ms)


class CopyRows(msgspec.Struct, frozen=True, gc=False):
    """The same for the database: of some packed entries, rows in the binary format of COPY."""

    orders: bytes
    idempotency_records: bytes
