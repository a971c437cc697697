"""Parses the `Idempotency-Key` header (draft-ietf-httpapi-idempotency-key-header)."""

import re
from collections.abc import Awaitable, Callable
from typing import Annotated, Final

from fastapi import Depends, Header
from pydantic import WithJsonSchema

from bitebyte.api.schemas.fields import required_text
from bitebyte.service.kernel.errors import Denied

IDEMPOTENCY_KEY: Final = re.compile(r"[\x21-\x7e]{1,128}")
"""1 to 128 visible ASCII characters. The draft puts the key in quotes; we treat any quotes as part
of the key, which does not affect comparison."""


def parse_idempotency_key(header: str | None) -> str:
    """Returns the key. Raises Denied `idempotency_key_required` or `idempotency_key_invalid`."""
    if header is None or header == "":
        raise Denied(
            "idempotency_key_required",
            "Send an Idempotency-Key header: a unique value for each order, reused when you "
            "retry it.",
        )
    if IDEMPOTENCY_KEY.fullmatch(header) is None:
        raise Denied(
            "idempotency_key_invalid",
            "Idempotency-Key must be 1 to 128 visible ASCII characters.",
        )
    return header


async def _optional_key(
    idempotency_key: Annotated[
        str | None,
        Header(
            alias="Idempotency-Key",
            description="Optional. A retry with the same key returns the original result.",
        ),
    ] = None,
) -> str:
    return "" if idempotency_key is None else parse_idempotency_key(idempotency_key)


OptionalKey = Annotated[str, Depends(_optional_key)]
"""An empty string if the request has no key."""


def _required_key(description: str) -> Callable[..., Awaitable[str]]:
    async def required_key(
        idempotency_key: Annotated[
            str | None,
            WithJsonSchema(required_text(f"^{IDEMPOTENCY_KEY.pattern}$")),
            Header(
                alias="Idempotency-Key",
                description=f"Required; a UUID is recommended. {description}",
            ),
        ] = None,
    ) -> str:
        return parse_idempotency_key(idempotency_key)

    return required_key


_FOR_EVER: Final = "A key takes effect once per bar, whoever retries it, and never expires."
RequiredKey = Annotated[str, Depends(_required_key(_FOR_EVER))]
"""Used by tabs and the till."""

_FOR_A_DAY: Final = (
    "For 24 hours, a retry by any of the bar's staff with the same key returns the original result."
)
RequiredAccountKey = Annotated[str, Depends(_required_key(_FOR_A_DAY))]
"""Used by deliveries and batches."""
