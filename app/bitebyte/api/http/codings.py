"""Compressed answers (RFC 9110 §8.4.1 and §12.5.3).

Only what is public is compressed: the length of a compressed secret can give it away (BREACH).
"""

import gzip
import re
from typing import Final, Literal, TypeVar

from starlette.requests import Request
from starlette.responses import Response

Coding = Literal["br", "gzip"]

GZIP_LEVEL: Final = 3
"""It runs on the node's loop, and higher levels cost more time than they save bytes."""

Answer = TypeVar("Answer", bound=Response)


def takes(accept_encoding: str, coding: Coding) -> bool:
    """Whether a client with this header reads `coding`: `q=0` means that it does not.

    `*` stands for gzip alone, since whoever says it has hardly thought of anything newer.
    """
    weights = dict[str, str]()
    for part in accept_encoding.lower().split(","):
        name, _, weight = part.partition(";")
        weights[name.strip().removeprefix("x-")] = weight.replace(" ", "")
    otherwise = weights.get("*", "q=0") if coding == "gzip" else "q=0"
    return re.fullmatch(r"q=0(\.0*)?", weights.get(coding, otherwise)) is None


def compress_public(request: Request, answer: Answer) -> Answer:
    """`answer`, compressed if the client takes that. Its tag stays: it names what is said, and no
    ranges of bytes are served."""
    answer.headers["Vary"] = "Accept-Encoding"
    if answer.body and takes(request.headers.get("accept-encoding", ""), "gzip"):
        answer.body = gzip.compress(answer.body, GZIP_LEVEL, mtime=0)
        answer.headers.update({"Content-Encoding": "gzip", "Content-Length": str(len(answer.body))})
    return answer
