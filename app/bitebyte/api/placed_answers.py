"""The short way's answer to an order that was placed: what `orders.place_order` would send."""

from typing import Final

import msgspec

from bitebyte.api.http.answers import RawAnswer, etag_of_version
from bitebyte.api.http.cookies import index_cookie
from bitebyte.api.routes.orders import order_answer
from bitebyte.domain.orders.order import Order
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

    def of(self, placed: Done[Order], *, has_cookie: bool) -> RawAnswer:
        """`has_cookie`: it was asked for with one, so the browser shall remember the index."""
        order = placed.value
        body = msgspec.json.encode(order_answer(order, is_staff=False))
        etag = etag_of_version(order.version).encode()
        lines = _HEADER_LINES % (len(body), placed.index, order.id.encode(), etag)
        if placed.is_replay:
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
