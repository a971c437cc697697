"""The compiled readers read what those in Python do, and leave alone what those leave."""

import json
import sys
from collections.abc import Callable, Iterable, Iterator

import pytest

from bitebyte.api import order_request
from bitebyte.api.order_request import BODY_BYTES_MAX, OrderHead
from bitebyte.api.wire import whole_request
from bitebyte.api.wire.readers import Readers, load_readers, python_readers
from bitebyte.api.wire.whole_request import HEAD_BYTES_MAX, HEADERS_MAX
from bitebyte.domain.orders.plain import LIMITS
from bitebyte.node.native import NATIVE_MODULE

ID = "0192f3a4-5b6c-7d8e-9f01-23456789abcd"
LINE = {"product_id": ID, "quantity": 2, "note": "no ice"}
PATH = "/api/v1/bars/night-owl/orders"
HEADERS = {
    b"authorization": b"Bearer " + b"t" * 43,
    b"content-type": b"application/json; charset=utf-8",
    b"content-length": b"%d" % BODY_BYTES_MAX,
    b"idempotency-key": b"k",
    b"bitebyte-total-minor-max": b"950",
    b"cookie": b"a=b",
    b"accept": b"*/*",
}


def near(sample: bytes) -> Iterator[bytes]:
    """It, its beginnings, and all that differs by one byte or by a run of one of its bytes."""
    for at in range(len(sample) + 1):
        before, here, after = sample[:at], sample[at : at + 1], sample[at + 1 :]
        yield before
        yield from (before + here * count + after for count in range(300))
        for byte in range(256):
            yield before + bytes([byte]) + after
            yield before + bytes([byte]) + here + after


def assert_same(read: Callable[[Readers, object], object], inputs: Iterable[object]) -> None:
    compiled, reference = load_readers(), python_readers()
    assert compiled != reference, "`make setup` builds app/native, with Rust 1.85"
    were_taken = set()
    for given in inputs:
        expected = read(reference, given)
        assert read(compiled, given) == expected, given
        were_taken.add(expected is not None)
    assert were_taken == {True, False}


@pytest.mark.parametrize(
    "sample",
    [
        b"POST /a?b=c HTTP/1.1\r\nConnection: keep-alive\r\nContent-Length: 2\r\n\r\n{}",
        b"GET / HTTP/1.1\r\nA: b: c\r\nB: d\r\n\r\n",
        *(
            b"GET / HTTP/1.1\r\n%b: a\r\n\r\n" % name
            for name in (b"Expect", b"Proxy-Connection", b"Transfer-Encoding", b"Upgrade")
        ),
    ],
)
def test_damaged_requests(sample: bytes) -> None:
    assert_same(lambda readers, data: readers.read_whole(data), near(sample))


def test_requests_at_their_bounds() -> None:
    many = [b"".join(b"h%d: 1\r\n" % n for n in range(count)) for count in range(HEADERS_MAX + 2)]
    large = [b"a: %b\r\n" % (b"b" * (HEAD_BYTES_MAX - less)) for less in range(32)]
    requests = [b"GET / HTTP/1.1\r\n%b\r\n" % headers for headers in many + large]
    assert_same(lambda readers, data: readers.read_whole(data), requests)


def test_the_head_of_an_order() -> None:
    head = load_readers().read_head(PATH, list(HEADERS.items()))
    assert head == OrderHead("t" * 43, "night-owl", "k", 950)


def test_damaged_paths() -> None:
    paths = [path.decode("latin-1") for path in near(b"/api/v1/bars/owl/orders")]
    assert_same(lambda readers, path: readers.read_head(path, list(HEADERS.items())), paths)


def test_headers_that_are_damaged_missing_repeated_or_for_the_long_way() -> None:
    whole = list(HEADERS.items())
    others = (b"bitebyte-min-index", b"content-encoding", b"transfer-encoding", b"expect")
    heads = [[*whole, (name, b"1")] for name in others] + [[*whole, one] for one in whole]
    for name, value in [*whole, (b"content-length", b"01")]:
        rest = [one for one in whole if one[0] != name]
        heads += [rest, *([*rest, (name, damaged)] for damaged in near(value))]
    assert_same(lambda readers, headers: readers.read_head(PATH, headers), heads)


def test_no_header_that_python_heeds_is_forgotten() -> None:
    assert HEADERS.keys() >= order_request._READ_HEADERS
    changes = [{name: b"1"} for name in order_request._LONG_WAY_HEADERS]
    changes += [{b"content-type": kind} for kind in order_request._JSON_TYPES]
    heads = [list((HEADERS | change).items()) for change in changes]
    assert_same(lambda readers, headers: readers.read_head(PATH, headers), heads)
    names = (b"host", *whole_request._FOR_THE_PARSER)
    requests = [b"GET / HTTP/1.1\r\n%b: a\r\n\r\n" % name for name in names]
    assert_same(lambda readers, data: readers.read_whole(data), requests)


def test_damaged_bodies() -> None:
    body = json.dumps({"lines": [LINE, {"quantity": 10, "product_id": ID}]}).encode()
    assert_same(lambda readers, body: readers.decode_lines(body), near(body))


def test_bodies_of_other_shapes_and_at_their_bounds() -> None:
    values = (None, True, 2.0, "2", "", "é", [], {}, 2**64, *range(LIMITS.line_quantity_max + 2))
    shapes = [
        [[LINE]],
        {"lines": [list(LINE.values())]},
        {"lines": [LINE], "more": 1},
        *({"lines": [LINE] * count} for count in range(LIMITS.lines_max + 2)),
        *({"lines": [LINE | {name: value}]} for name in (*LINE, "more") for value in values),
    ]
    bodies = [json.dumps(shape, ensure_ascii=False) for shape in shapes]
    body = json.dumps({"lines": [LINE]})
    for name, value in (LINE | {"lines": [LINE]}).items():
        bodies.append(body.replace(f'"{name}"', f'"{name}": {json.dumps(value)}, "{name}"'))
        bodies.append(body.replace(name, f"\\u{ord(name[0]):04x}{name[1:]}"))
    assert_same(lambda readers, body: readers.decode_lines(body.encode()), bodies)


def test_without_compiled_code_python_reads(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setitem(sys.modules, NATIVE_MODULE, None)
    assert load_readers() == python_readers()
