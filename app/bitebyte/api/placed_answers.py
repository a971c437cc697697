"""The short way's answer to an order that was placed: what `orders.place_order` would send."""

from collections.abc import Callable
from typing import Final

import msgspec

from bitebyte.api.http.answers import RawAnswer, etag_of_version
from bitebyte.api.http.cookies import index_cookie
from bitebyte.api.routes.orders import order_answer
from bitebyte.api.schemas.quantities import time_answer
from bitebyte.domain.orders.order import Order
from bitebyte.node.native import import_native
from bitebyte.repository.packed import PackedEntry
from bitebyte.service.kernel.backend import Done
from bitebyte.service.people.sessions import SESSION_LIFETIME_MS

_HEADER_LINES: Final = (
    b"content-type: application/json\r\n"
    b"content-length: %d\r\n"
    b"bitebyte-index: %d\r\n"
    b"cache-control: no-store\r\n"
    b"location: /api/v1/orders/%b\r\n"
    b"etag: %b"
)


class PlacedAnswers:
    """Of one node."""

    def __init__(self, *, cluster_id: int, is_secure: bool) -> None:
        self._cluster_id = cluster_id
        self._is_secure = is_secure
        self._encode_packed: Callable[[bytes, str], tuple[bytes, int]] | None = None

    def of(self, placed: PackedEntry | Done[Order], *, has_cookie: bool) -> RawAnswer:
        """`has_cookie`: it was asked for with one, so the browser shall remember the index."""
        if isinstance(placed, PackedEntry):
            # Only compiled code packs an order, so it is there.
            encode = self._encode_packed = self._encode_packed or import_native().encode_answer
            body, version = encode(placed.answer, time_answer(placed.at_ms))
            order_id, is_replay = placed.order_parts[0], False
        else:
            order, is_replay = placed.value, placed.is_replay
            body = msgspec.json.encode(order_answer(order, is_staff=False))
            order_id, version = order.id, order.version
        etag = etag_of_version(version).encode()
        lines = _HEADER_LINES % (len(body), placed.index, order_id.encode(), etag)
        if is_replay:
            lines += b"\r\nidempotent-replayed: true"
        if has_cookie:
            cookie = index_cookie(
                self._cluster_id,
                placed.index,
                age_s_max=SESSION_LIFETIME_MS // 1000,
                is_secure=self._is_secure,
            )
            lines += b"\r\nset-cookie: " + cookie.encode()
        return 201, lines, body
