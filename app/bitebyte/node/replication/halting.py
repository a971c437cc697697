"""Handles a halt at a failing log entry, and voiding that entry (docs/internals/storage.md)."""

import asyncio
import contextlib
from collections.abc import Callable

import structlog

from bitebyte.domain.cluster.voiding import VoidEntry
from bitebyte.node.apply.applier import Applier
from bitebyte.node.apply.configuration import ids_of
from bitebyte.node.apply.halts import PeerHaltState, applied_elsewhere, check_may_void
from bitebyte.node.apply.void_preview import VoidPreview, preview_void
from bitebyte.node.apply.voids import Voids
from bitebyte.node.members.cluster_state import ClusterState
from bitebyte.node.members.disk_space import is_majority
from bitebyte.node.propose.proposals import Proposals
from bitebyte.node.types import Halted, MembershipRefused, OutcomeUnknown, TooFarBehind
from bitebyte.raft.errors import TransferRefused
from bitebyte.raft.rawnode import RawNode
from bitebyte.raft.types import Role
from bitebyte.transport.frames import HaltReport

log = structlog.get_logger()


class Halting:
    """Tracks which members have halted and carries out voids, on the node's event loop."""

    def __init__(
        self,
        *,
        raw: RawNode,
        applier: Applier,
        voids: Voids,
        keeper: ClusterState,
        proposals: Proposals,
        schedule_turn: Callable[[], None],
    ) -> None:
        self._raw = raw
        self._applier = applier
        self._voids = voids
        self._keeper = keeper
        self._proposals = proposals
        self._schedule_turn = schedule_turn

    @property
    def own(self) -> HaltReport | None:
        """This member's halt, or None if it has not halted."""
        return self._applier.halt

    def others(self) -> list[PeerHaltState]:
        """Returns the halt state and progress of every other member."""
        keeper, conf_state = self._keeper, self._applier.conf_state
        fresh = keeper.reports(conf_state)
        standings = list[PeerHaltState]()
        for member_id in sorted(ids_of(conf_state) - {self._raw.id}):
            last = keeper.last_report_of(member_id)
            standings.append(
                PeerHaltState(
                    member_id,
                    keeper.name_of(member_id) or "",
                    is_reachable=member_id in fresh,
                    halt=None if last is None else last.halt,
                    flushed_index=0 if last is None else last.flushed_index,
                    held_index=keeper.held_indexes.get(member_id, 0),
                )
            )
        return standings

    @property
    def is_left_behind(self) -> bool:
        """Whether this member has halted at an entry that another one has applied."""
        halt = self.own
        return halt is not None and any(one.has_passed(halt) for one in self.others())

    @property
    def is_shared(self) -> bool:
        """Whether a majority, including this member, has the same halt and none got past it."""
        halt = self.own
        if halt is None or self.is_left_behind:
            return False
        sharing = {one.id for one in self.others() if one.is_reachable and one.shares(halt)}
        return is_majority(self._applier.conf_state, sharing | {self._raw.id})

    @property
    def has_all_confirmed(self) -> bool:
        """Whether this member has halted and no member can have confirmed a later entry."""
        halt = self.own
        return (
            halt is not None
            and halt.stage == "apply"
            and halt.index not in self._voids.by_index
            and all(one.is_reachable and one.shares(halt) for one in self.others())
        )

    def refuse_writes(self) -> None:
        """Raises Halted if this member has halted."""
        if (halt := self.own) is not None:
            raise Halted(f"this member has halted at log entry {halt.index}")

    def keep(self) -> None:
        """Runs periodic housekeeping. A halted leader hands over to a member that got past the
        entry, because it would stop accepting entries once too many were unapplied."""
        self._voids.forget_through(self._applier.flushed.index)
        halt = self.own
        if halt is None or self._raw.role != Role.LEADER:
            return
        for one in self.others():
            if one.is_reachable and one.halt is None and one.has_passed(halt):
                with contextlib.suppress(TransferRefused):
                    self._raw.transfer_leader(one.id)
                    return

    async def preview(self) -> VoidPreview:
        """Previews voiding the failed entry. Raises MembershipRefused or DatabaseUnavailable."""
        halt = self.own
        if halt is None:
            raise MembershipRefused("not_halted", "this member has not halted at any entry")
        preview = await preview_void(self._applier, self._voids, halt)
        if self.own is not halt:
            raise MembershipRefused("not_halted", "this member has resumed in the meantime")
        return preview

    async def void(
        self, index: int, *, ignores_unreachable: bool, discards_orders: bool, timeout_s: float
    ) -> VoidPreview:
        """Voids the entry and returns once this member is past it. Raises OutcomeUnknown, or one of
        the errors of `preview` if nothing was changed."""
        stages = {one.halt.stage for one in self.others() if one.halt and one.halt.index == index}
        # Applying an entry proves nothing if it failed in the flush elsewhere.
        passed = self._applier.applied_index if stages == {"apply"} else self._applier.flushed.index
        if stages and passed >= index:
            raise applied_elsewhere(index, self._keeper.name_of(self._raw.id) or "")
        preview = await self.preview()
        halt = preview.halt
        if index != halt.index:
            raise MembershipRefused(
                "not_halted", f"this member has halted at entry {halt.index}, not {index}"
            )
        check_may_void(halt, self.others(), ignores_unreachable=ignores_unreachable)
        if preview.affected and not discards_orders:
            raise MembershipRefused(
                "orders_affected",
                f"voiding entry {index} would undo or change what may have been confirmed: "
                f"{preview.affected_text}. Install a fixed version to keep it, or use "
                "--discard-orders",
            )
        command = self._keeper.commands.new(
            VoidEntry, index=index, term=halt.term, state_hash=preview.state_hash
        )
        # Skip the usual wait for the command level, which a halted cluster cannot raise. Any member
        # that reports a halt supports this command.
        deadline_s = asyncio.get_running_loop().time() + timeout_s
        # Do not await the result: another entry may halt the member before this one is applied.
        self._proposals.add(command, deadline_s=deadline_s).cancel()
        self._schedule_turn()
        log.warning("entry.void_proposed", index=index, affected=len(preview.affected))
        try:
            await self._applier.flushed.wait(index, timeout_s=timeout_s)
        except TooFarBehind:
            raise OutcomeUnknown(f"entry {index} was not voided in time") from None
        return preview
