"""What every use case works with."""

from typing import Any, Final, TypeVar

import msgspec

from bitebyte.domain.kernel.command import Command
from bitebyte.domain.kernel.results import Refused
from bitebyte.node.node import Node
from bitebyte.repository.queries import Queries
from bitebyte.service.kernel.caller import Caller
from bitebyte.service.kernel.clock import Clock
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.kernel.gathered_rows import GatheredRows
from bitebyte.service.kernel.ids import IdSource
from bitebyte.service.kernel.reading import At, Reader

PROPOSE_TIMEOUT_S: Final = 5.0
"""Several elections at the default timeouts; after it the outcome is told as unknown."""

R = TypeVar("R")


class Done(At[R], frozen=True):
    """What an accepted command answers with, and where it stands in the log."""

    is_replay: bool = False
    """It was done before, under the same idempotency key."""


class Backend(Reader):
    """Rows and lists as this node has them, commands to all nodes, the time, and new ids."""

    def __init__(self, *, node: Node, queries: Queries, clock: Clock, ids: IdSource) -> None:
        super().__init__(node)
        self.node = node
        self.gathered = GatheredRows(node)
        self.queries = queries
        self.clock = clock
        self.ids = ids

    def now_ms(self) -> int:
        """Milliseconds since 1970 UTC; may jump."""
        return self.clock.now_ms()

    async def propose(self, by: Caller | None, command: Command[R]) -> Done[R]:
        """Has the command replicated and applied. Its id, its time and who asks are filled in where
        it does not say them.

        Raises Denied if the domain refused it; NoLeader, Overloaded, NodeStopped, NotYetSupported
        (nothing was written) or OutcomeUnknown.
        """
        at_ms = command.at_ms or self.now_ms()
        complete = msgspec.structs.replace(
            command,
            id=command.id or self.ids.new_id(at_ms),
            at_ms=at_ms,
            actor_id=command.actor_id if by is None else by.account_id,
        )
        proposed = await self.node.propose(complete, timeout_s=PROPOSE_TIMEOUT_S)
        result: Any = proposed.result
        if isinstance(result, Refused):
            raise Denied.from_refused(result, proposed.index)
        return Done(result.answer, proposed.index, result.is_replay)
