"""Response classes, and the schema of error responses."""

from collections.abc import Mapping
from contextlib import AbstractAsyncContextManager, nullcontext
from typing import Final, Literal, NotRequired, TypedDict

import msgspec
from starlette.responses import ContentStream, Response, StreamingResponse
from starlette.types import Receive, Scope, Send

from bitebyte.api.http.errors import Problem
from bitebyte.api.http.headers import Header
from bitebyte.api.schemas.column_mappings import MappingAnswer
from bitebyte.api.schemas.inventory.shortages import ShortageAnswer

INDEX_HEADER: Final = "BiteByte-Index"


FaultAnswer = TypedDict(
    "FaultAnswer",
    {
        "pointer": str,
        "message": str,
        "code": NotRequired[str],
        "values": NotRequired[dict[str, str]],
        "in": NotRequired[Literal["path", "query", "header"]],
    },
)
"""An invalid field, identified by JSON pointer (RFC 6901). `in` is absent for the body. The other
keys are described in `FieldFault`."""


class AffectedOrderAnswer(TypedDict):
    """An order that has reserved the missing stock."""

    id: str
    number: int
    status: str


class ProblemAnswer(TypedDict):
    """Problem details (RFC 9457). `code` is stable; `detail` is human-readable and may change."""

    type: str
    title: str
    status: int
    detail: str
    code: str
    request_id: str
    errors: NotRequired[list[FaultAnswer]]
    shortages: NotRequired[list[ShortageAnswer]]
    orders: NotRequired[list[AffectedOrderAnswer]]
    short_order_ids: NotRequired[list[str]]
    current_version: NotRequired[int]
    mapping: NotRequired[MappingAnswer]


class JsonAnswer[Content](Response):
    """A JSON response with the log index that it reflects. `is_write` marks a command's response,
    whose index a browser stores in a cookie."""

    media_type = "application/json"

    def __init__(
        self,
        content: Content,
        *,
        index: int,
        status: int = 200,
        headers: Mapping[str, str] | None = None,
        is_write: bool = False,
    ) -> None:
        super().__init__(
            msgspec.json.encode(content),
            status_code=status,
            headers={INDEX_HEADER: str(index), "Cache-Control": "no-store", **(headers or {})},
        )
        self.written_index = index if is_write else None


class FileAnswer(Response):
    """A non-JSON response with the log index that it reflects. With `name`, it is a download."""

    def __init__(
        self,
        content: bytes | str,
        media_type: str,
        *,
        index: int,
        name: str = "",
        cache_control: str = "no-store",
    ) -> None:
        headers = {INDEX_HEADER: str(index), "Cache-Control": cache_control}
        if name:
            headers["Content-Disposition"] = f'attachment; filename="{name}"'
        super().__init__(content, media_type=media_type, headers=headers)


class StreamedFile(StreamingResponse):
    """A download that is sent while it is written or read. It exits `source` at the end, even if
    the client has disconnected."""

    def __init__(
        self,
        pieces: ContentStream,
        media_type: str,
        *,
        index: int,
        name: str,
        source: AbstractAsyncContextManager[object] | None = None,
    ) -> None:
        headers = {
            INDEX_HEADER: str(index),
            "Cache-Control": "no-store",
            "Content-Disposition": f'attachment; filename="{name}"',
        }
        super().__init__(pieces, media_type=media_type, headers=headers)
        self._source = source or nullcontext()

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        async with self._source:
            await super().__call__(scope, receive, send)


class NoContent(Response):
    """A 204 response to a command."""

    def __init__(self, *, index: int) -> None:
        super().__init__(status_code=204, headers={INDEX_HEADER: str(index)})
        self.written_index: int | None = index


def answer_of(sent: Problem) -> tuple[int, list[Header], bytes]:
    """Returns the status, headers and body of the problem's response."""
    return sent.status, [(b"content-length", b"%d" % len(sent.body)), *sent.headers], sent.body


class ProblemResponse(Response):
    """A problem as a Starlette response."""

    def __init__(self, problem: Problem) -> None:
        super().__init__(problem.body, status_code=problem.status)
        # Replace the raw headers, since the problem has them all, including the content type.
        _, self.raw_headers, _ = answer_of(problem)


def etag_of_version(version: int) -> str:
    """Returns a strong entity tag (RFC 9110 §8.8.3)."""
    return f'"{version}"'
