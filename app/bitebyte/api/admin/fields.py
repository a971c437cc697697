"""Parameter types of the admin routes. Ids are strings in bodies, because they have 63 bits."""

from typing import Annotated, Final

from fastapi import Path, Query
from pydantic import AfterValidator, Field

MEMBER_ID_MAX: Final = 2**63 - 1

TIMEOUT_S_DEFAULT: Final = 10.0
TIMEOUT_S_MAX: Final = 60.0


def _check_id(text: str) -> str:
    if not (text.isascii() and text.isdigit() and 0 < int(text) <= MEMBER_ID_MAX):
        raise ValueError("must be a decimal id, as text")
    return text


IdText = Annotated[str, Field(max_length=19), AfterValidator(_check_id)]
"""The id of a cluster or a member."""
MemberIdPath = Annotated[int, Path(gt=0, le=MEMBER_ID_MAX, description="Id of a member.")]

TimeoutS = Annotated[
    float,
    Query(
        gt=0,
        le=TIMEOUT_S_MAX,
        description="Seconds to wait before reporting the outcome so far.",
    ),
]
Confirmed = Annotated[
    bool,
    Query(description="Confirm the leader with a quorum first (a linearizable read)."),
]
Force = Annotated[
    bool,
    Query(description="Proceed even if the remaining voters have no quorum right now."),
]
