"""The state that the admin routes share."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Annotated, NamedTuple, Protocol

from fastapi import Depends, Request

from bitebyte.node.node import Node
from bitebyte.raft.types import Entry
from bitebyte.service.accounts.oidc_check import OidcProblem
from bitebyte.service.admin.key_check import KeyReport


class StoredEntries(Protocol):
    """Read access to this node's stored log."""

    @property
    def first_index(self) -> int:
        """The index of the oldest entry that has not been compacted."""
        ...

    @property
    def last_index(self) -> int:
        """The index of the newest durable entry."""
        ...

    async def fetch(self, low: int, high: int, bytes_max: int) -> Sequence[Entry]:
        """Returns entries [low, high), truncated to `bytes_max` but at least one. Returns none if
        `low` is compacted. Raises DatabaseUnavailable."""
        ...


class Diagnosis(NamedTuple):
    """The part of `GET /identity` that comes from the process around the node."""

    setup_problem: str = ""
    """Why `--setup-dir` could not be used, or an empty string."""
    settings_problem: str = ""
    """Why `--managed-settings-file` could not be applied, or an empty string."""
    oidc_problem: OidcProblem | None = None
    encryption: KeyReport | None = None
    restore: object = None
    """A JSON-encodable report on the backup that this member restored, if it did."""


@dataclass(frozen=True)
class AdminState:
    node: Node
    entries: StoredEntries
    diagnose: Callable[[], Diagnosis]


async def _state(request: Request) -> AdminState:
    return request.app.state.admin


WithAdmin = Annotated[AdminState, Depends(_state)]
