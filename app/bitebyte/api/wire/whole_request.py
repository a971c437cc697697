"""Requests that arrive in one piece and in their simplest spelling, read without the parser.

The parser calls back for each part of a request, which costs four times as much. What is read here
is a narrow part of HTTP/1.1 (RFC 9112), on which no two parsers differ; all else is the parser's.
A test holds both to the same result (docs/internals/performance.md).
"""

import re
from typing import Final

import msgspec

from bitebyte.api.http.headers import Header

HEAD_BYTES_MAX: Final = 8 * 1024
HEADERS_MAX: Final = 64
"""Twice what a browser sends through a proxy, and within the bounds of `http_protocol`."""

# A line can be matched in one way only, so the time is linear. No possessive quantifiers: on a
# group, those of Python 3.11.2 keep a part of a repetition that has failed.
_HEAD: Final = re.compile(
    rb"(GET|POST) (/[\w/?=&,.%%+-]*) HTTP/1\.1\r\n"
    rb"((?:[A-Za-z0-9-]+: [!-~][ -~]*(?<! )\r\n){1,%d})\r\n" % HEADERS_MAX
)

_FOR_THE_PARSER: Final = frozenset(
    {b"expect", b"proxy-connection", b"transfer-encoding", b"upgrade"}
)
"""They change where a request ends, or what follows it."""


class WholeRequest(msgspec.Struct, frozen=True, gc=False):
    """After which the connection stays open."""

    method: bytes
    target: str
    headers: list[Header]
    """With lower-case names, none twice."""
    body: bytes


def read_whole(data: bytes) -> WholeRequest | None:
    """The request, if `data` is one from its first byte to its last; None says nothing."""
    head = _HEAD.match(data, 0, HEAD_BYTES_MAX)
    if head is None:
        return None
    method, target, lines = head.groups()
    headers = [
        (name.lower(), value)
        for line in lines.splitlines()
        for name, _, value in (line.partition(b": "),)
    ]
    named, body = dict(headers), data[head.end() :]
    if (
        len(named) < len(headers)
        or not _FOR_THE_PARSER.isdisjoint(named)
        or named.get(b"connection", b"keep-alive").lower() != b"keep-alive"
        or named.get(b"content-length", b"0") != b"%d" % len(body)
    ):
        return None
    return WholeRequest(method, target.decode(), headers, body)
