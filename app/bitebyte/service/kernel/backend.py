"""The services' interface to the node: propose a command, or read at a log index."""

import asyncio
from collections.abc import Awaitable, Callable
from typing import Any, Final

import msgspec

from bitebyte.domain.codec import decode_command, encode_command
from bitebyte.domain.commands import HANDLERS
from bitebyte.domain.kernel.command import Command
from bitebyte.domain.kernel.results import Refused
from bitebyte.domain.orders.placement import PlaceOrder
from bitebyte.node.members.peer_clocks import AHEAD_MS_MAX
from bitebyte.node.node import Node
from bitebyte.node.types import CannotJudge, NoLeader
from bitebyte.repository.reads.queries import Queries
from bitebyte.service.kernel.bar_views import BarViews
from bitebyte.service.kernel.batched_reads import BatchedRowReader
from bitebyte.service.kernel.caller import Caller
from bitebyte.service.kernel.clock import Clock
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.kernel.ids import IdSource
from bitebyte.service.kernel.keyring import Keyring
from bitebyte.service.kernel.managed_settings import ManagedSettings
from bitebyte.service.kernel.reads import At, Reader

PROPOSE_TIMEOUT_S: Final = 5.0
"""Allows several elections at the default timeouts. After that, the outcome is unknown."""

LEAP_MS_MAX: Final = 3600 * 1000
"""How far a newly started member may advance log time before it has heard from a peer."""

HEARING_S_MAX: Final = 3.0
"""Members report their clocks twice a second. The rest of the timeout is left for the command."""


class Done[R](At[R], frozen=True):
    """The result of an accepted command, and its log index."""

    is_replay: bool = False
    """True if an earlier request with the same idempotency key produced this result."""


class Backend(Reader):
    """Gives use cases local reads, replicated commands, the time and new ids."""

    def __init__(
        self,
        *,
        node: Node,
        queries: Queries,
        clock: Clock,
        ids: IdSource,
        keyring: Keyring | None = None,
        public_url: str | None = None,
        requires_setup_link: bool = False,
        has_setup_folder: bool = False,
    ) -> None:
        super().__init__(node)
        self.node = node
        self.gathered = BatchedRowReader(node)
        self.queries = queries
        self.views = BarViews(node, queries, lambda: self.clock.monotonic_s())
        self.clock = clock
        self.ids = ids
        self.keyring = keyring or Keyring()
        self.public_url = public_url
        """The origin at which a reverse proxy serves the site, if this member was given one."""
        self.requires_setup_link = requires_setup_link
        self.has_setup_folder = has_setup_folder
        self.admit: Callable[[Command[Any]], Awaitable[None]] | None = None
        """A hook that raises Denied to block a command. `Services` sets it."""
        self.managed = ManagedSettings()
        self.repeating = asyncio.Lock()
        """Held by `until_unchanged` while it repeats a request."""

    def now_ms(self) -> int:
        """Returns Unix time in milliseconds, capped by the other members' clocks. It may jump."""
        return self.node.clocks.vouched_ms(self.clock.now_ms())

    def supports(self, kind: type[Command[Any]]) -> bool:
        """Returns whether all members support the command, as far as this node knows."""
        return HANDLERS[kind].level <= self.node.cluster.cluster_version

    async def propose[R](self, by: Caller | None, command: Command[R]) -> Done[R]:
        """Replicates and applies a command, after filling in any missing id, time and actor.

        Raises Denied if the gate or the domain refuses it; NoLeader, Overloaded, NodeStopped or
        NotYetSupported if nothing was written; or OutcomeUnknown.
        """
        self._check_can_judge(command)
        if self.admit is not None:
            await self.admit(command)
        at_ms = command.at_ms or self.now_ms()
        complete = msgspec.structs.replace(
            command,
            id=command.id or self.ids.new_id(at_ms),
            at_ms=at_ms,
            actor_id=command.actor_id if by is None else by.account_id,
        )
        # An undecodable entry would stop every member at every start, so catch such a bug here.
        # Orders skip this check for speed: they are built from validated fields.
        if not isinstance(complete, PlaceOrder):
            decode_command(encode_command(complete))
        timeout_s = PROPOSE_TIMEOUT_S - await self._confirm_leap(at_ms)
        proposed = await self.node.propose(complete, timeout_s=timeout_s)
        result = proposed.result
        if isinstance(result, Refused):
            raise Denied.from_refused(result, proposed.index)
        return Done(result.answer, proposed.index, result.is_replay)

    def _check_can_judge(self, command: Command[Any]) -> None:
        # A lost row may be this order's idempotency key. Owners can still sign in and export.
        if self.node.has_lost_rows and HANDLERS[type(command)].area != "session":
            raise CannotJudge("this member has lost rows")

    async def _confirm_leap(self, at_ms: int) -> float:
        """If `at_ms` is far ahead of log time, waits for a peer to report its clock. Returns the
        seconds waited. Raises NoLeader if no peer reports, or if `at_ms` is ahead of the peers."""
        waited_s = 0.0
        if at_ms <= self.node.applied_at_ms + LEAP_MS_MAX:
            return waited_s
        while not self.node.clocks.has_heard:
            if waited_s >= HEARING_S_MAX:
                raise NoLeader("no other member was heard in time")
            await asyncio.sleep(self.node.options.tick_s)
            waited_s += self.node.options.tick_s
        if at_ms > self.now_ms() + AHEAD_MS_MAX:
            raise NoLeader("this member's clock was ahead of the others': ask again")
        return waited_s
