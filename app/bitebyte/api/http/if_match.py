"""`If-Match`: only if the version still is the one that the client knows (RFC 9110 §13.1.1)."""

import re
from typing import Annotated, Final

from fastapi import Depends, Header

from bitebyte.api.http.entity_tags import ANY, tags_in
from bitebyte.service.kernel.errors import Denied

_VERSION: Final = re.compile(r"[1-9][0-9]{0,17}")
NEVER: Final = 0
"""Versions begin at 1, so a tag that is not one of ours matches nothing."""


def parse_if_match(header: str | None) -> int | None:
    """The version that is expected; None for any, without the header as with `*`.

    Versions only rise, so of several that a client has seen only the newest can be there still.
    Raises Denied `if_match_invalid`.
    """
    if header is None:
        return None
    tags = tags_in(header)
    if tags is None:
        raise Denied(
            "if_match_invalid",
            'If-Match must be an ETag from a response, for example "3" including the quotes, or *.',
        )
    if tags == ANY:
        return None
    return max(int(tag) if _VERSION.fullmatch(tag) else NEVER for tag in tags)


async def _optional_version(
    if_match: Annotated[
        str | None,
        Header(alias="If-Match", description="Apply the change only if the ETag still matches."),
    ] = None,
) -> int | None:
    return parse_if_match(if_match)


ExpectedVersion = Annotated[int | None, Depends(_optional_version)]
"""None for any."""
