"""Head and body of an ordinary order, read without a framework (docs/internals/performance.md).

Nothing is refused here: what is not beyond doubt is left to `orders.place_order`.
"""

import re
from collections.abc import Sequence
from typing import Annotated, Final

import msgspec

from bitebyte.api.http.headers import Header
from bitebyte.api.http.idempotency import IDEMPOTENCY_KEY
from bitebyte.api.routes.orders import TOTAL_PATTERN
from bitebyte.domain.kernel.ids import is_id
from bitebyte.domain.kernel.limits import (
    ORDER_LINE_QUANTITY_MAX,
    ORDER_LINES_MAX,
    ORDER_NOTE_LENGTH_MAX,
)
from bitebyte.domain.orders.order import OrderLineInput
from bitebyte.service.kernel.tokens import is_token

BODY_BYTES_MAX: Final = 32 * 1024
"""Fifty lines with notes of 280 characters; what is larger goes the long way."""

ORDERS_PATH: Final = re.compile(r"/api/v1/bars/([0-9a-z-]{3,40})/orders")

_JSON_TYPES: Final = frozenset({b"application/json", b"application/json; charset=utf-8"})

_TOTAL_HEADER: Final = b"bitebyte-total-minor-max"
_TOTAL: Final = re.compile(TOTAL_PATTERN.encode())

_LONG_WAY_HEADERS: Final = frozenset(
    {b"bitebyte-min-index", b"content-encoding", b"transfer-encoding", b"expect"}
)
_READ_HEADERS: Final = frozenset(
    {
        b"authorization",
        b"cookie",
        b"content-type",
        b"content-length",
        b"idempotency-key",
        _TOTAL_HEADER,
    }
)


class _Line(msgspec.Struct, forbid_unknown_fields=True, gc=False):
    product_id: str
    quantity: Annotated[int, msgspec.Meta(ge=1, le=ORDER_LINE_QUANTITY_MAX)]
    note: str | msgspec.UnsetType = msgspec.UNSET


class _Order(msgspec.Struct, forbid_unknown_fields=True, gc=False):
    lines: Annotated[list[_Line], msgspec.Meta(min_length=1, max_length=ORDER_LINES_MAX)]


_ORDER_DECODER: Final = msgspec.json.Decoder(_Order)


class OrderHead(msgspec.Struct, frozen=True, gc=False):
    """An ordinary request, but for its body."""

    token: str
    """Empty without `Authorization`, until the cookie was looked at."""
    bar_ref: str
    idempotency_key: str
    total_minor_max: int | None
    has_cookie: bool = False


def read_head(path: str, raw_headers: Sequence[Header]) -> OrderHead | None:
    """An ordinary order by its path (without a query) and headers (lower-case names)."""
    match = ORDERS_PATH.fullmatch(path)
    if match is None:
        return None
    headers = dict(raw_headers)
    if not _LONG_WAY_HEADERS.isdisjoint(headers) or (
        len(headers) < len(raw_headers) and _repeats_what_is_read(raw_headers)
    ):
        return None
    length = headers.get(b"content-length", b"")
    if (
        headers.get(b"content-type", b"").lower() not in _JSON_TYPES
        or not length.isdigit()
        or len(length) > 6
        or not 0 < int(length) <= BODY_BYTES_MAX
    ):
        return None
    key = headers.get(b"idempotency-key", b"").decode("latin-1")
    total = headers.get(_TOTAL_HEADER)
    if IDEMPOTENCY_KEY.fullmatch(key) is None or not (total is None or _TOTAL.fullmatch(total)):
        return None
    scheme, _, token = headers.get(b"authorization", b"").decode("latin-1").partition(" ")
    if b"authorization" in headers and (scheme != "Bearer" or not is_token(token)):
        return None
    return OrderHead(token, match[1], key, None if total is None else int(total))


def _repeats_what_is_read(headers: Sequence[Header]) -> bool:
    names = [name for name, _ in headers if name in _READ_HEADERS]
    return len(set(names)) < len(names)


def decode_lines(body: bytes) -> tuple[OrderLineInput, ...] | None:
    """The lines, if the body is beyond doubt; None says nothing."""
    # An escape could hide a name or a control character: the long way looks at those.
    if b"\\" in body:
        return None
    try:
        lines = _ORDER_DECODER.decode(body).lines
    except (msgspec.DecodeError, UnicodeDecodeError):
        return None
    notes = sum(line.note is not msgspec.UNSET for line in lines)
    # The decoder takes the last of two equal keys, so they are counted. A note that holds
    # such a text as well only makes the count too large, and the way longer.
    if (
        body.count(b'"lines"') != 1
        or body.count(b'"product_id"') != len(lines)
        or body.count(b'"quantity"') != len(lines)
        or body.count(b'"note"') != notes
    ):
        return None
    inputs: list[OrderLineInput] = []
    for line in lines:
        note = "" if line.note is msgspec.UNSET else line.note
        if not is_id(line.product_id) or (note and not _is_plain(note)):
            return None
        inputs.append(OrderLineInput(line.product_id, line.quantity, note))
    return tuple(inputs)


def _is_plain(note: str) -> bool:
    """Whether a note needs no cleaning."""
    return (
        len(note) <= ORDER_NOTE_LENGTH_MAX
        and note.isascii()
        and note.isprintable()
        and note == note.strip()
    )
