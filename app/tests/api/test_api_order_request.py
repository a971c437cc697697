"""Which order headers the fast path reads, and which it leaves to the general path."""

import pytest

from bitebyte.api.order_request import BODY_BYTES_MAX, OrderHead, read_head

PATH = "/api/v1/bars/night-owl/orders"
HEADERS = [
    (b"authorization", b"Bearer " + b"t" * 43),
    (b"content-type", b"application/json; charset=utf-8"),
    (b"content-length", b"%d" % BODY_BYTES_MAX),
    (b"idempotency-key", b"k"),
    (b"bitebyte-total-minor-max", b"950"),
]
UNUSUAL = (b"bitebyte-min-index", b"content-encoding", b"transfer-encoding", b"expect")


def test_the_head_of_an_order() -> None:
    head = read_head(PATH, [*HEADERS, (b"cookie", b"a=b"), (b"accept", b"*/*")])
    assert head == OrderHead("t" * 43, "night-owl", "k", 950)


@pytest.mark.parametrize("extra", [*HEADERS, *((name, b"1") for name in UNUSUAL)])
def test_a_repeated_or_unusual_header_takes_the_general_path(extra: tuple[bytes, bytes]) -> None:
    assert read_head(PATH, [*HEADERS, extra]) is None
