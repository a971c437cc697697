"""Only the simplest spelling of one complete request is read without the parser."""

import pytest

from bitebyte.api.wire.whole_request import HEAD_BYTES_MAX, HEADERS_MAX, WholeRequest, read_whole

REQUEST = b"POST /a?b=c HTTP/1.1\r\nHost: bar\r\nContent-Length: 2\r\n\r\n{}"


def test_it_is_read_with_lower_case_names() -> None:
    headers = [(b"host", b"bar"), (b"content-length", b"2")]
    assert read_whole(REQUEST) == WholeRequest(b"POST", "/a?b=c", headers, b"{}")


@pytest.mark.parametrize(
    ("part", "instead"),
    [
        (b"{}", b"{"),
        (b"{}", b"{}" + REQUEST),
        (b"POST", b"\r\nPOST"),
        (b"1.1", b"1.0"),
        (b"bar\r\n", b"bar\n"),
        (b"bar", b"bar "),
        (b"bar", b" bar"),
        (b"bar", b"b\r\n ar"),
        (b"Host:", b"Host :"),
        (b"2\r\n\r\n", b"2\r\nA: b \r\n"),
        (b": 2", b": 02"),
        (b"Content-Length: 2\r\n", b""),
        (b"Host: bar", b"content-length: 2"),
        (b"Host: bar", b"Transfer-Encoding: chunked"),
        (b"Host: bar", b"Connection: close"),
        (b"Host: bar", b"Proxy-Connection: close"),
        (b"Host: bar", b"Upgrade: h2c"),
        (b"Host: bar", b"Expect: 100-continue"),
        pytest.param(b"bar", b"b" * HEAD_BYTES_MAX, id="too large"),
        pytest.param(
            b"Host: bar\r\n", b"".join(b"h%d: 1\r\n" % n for n in range(HEADERS_MAX)), id="too many"
        ),
    ],
)
def test_all_else_is_left_to_the_parser(part: bytes, instead: bytes) -> None:
    assert read_whole(REQUEST.replace(part, instead)) is None
