"""How a leader hands leadership over (thesis §3.10), asked to or because it should not lead.

It stops taking proposals, brings the transferee's log up to its own and tells it to campaign at
once. The vote requests of that campaign are marked, so that nobody refuses them for the sake of a
leader that is still heard. If nothing comes of it within an election timeout, the leader goes on.

Two leaders hand over of their own accord. One that is no voter any more, once that has taken
effect: it neither counts itself nor may it stay. And one whose own log write makes no progress:
its followers could commit without it for a while, but it can neither vote nor follow, and a disk
that hangs must not take the cluster along (hashicorp/raft #503, #612). Both step down if nobody
takes over in time. While the others' disks hang as well, as they do when all share one, nobody
would lead better, and the leader waits much longer.
"""

from collections.abc import Collection
from typing import Final

from bitebyte.raft.core import Core
from bitebyte.raft.errors import TransferRefused
from bitebyte.raft.messages import MsgTimeoutNow
from bitebyte.raft.progress import Progress
from bitebyte.raft.types import NONE_ID

SHARED_STALL_FACTOR: Final = 10
"""After so many times `disk_stall_ticks` a leader steps down although nobody is ahead of its disk:
they may only lack entries that it cannot read any more."""

HEARTBEATS_MISSED_MAX: Final = 2
"""A peer that is silent for longer may be dead. The answer to one heartbeat may be on its way."""


def start_transfer(core: Core, transferee: int) -> None:
    """A leader begins to hand over to `transferee`, instead of to anyone else. To the same one
    again changes nothing. Raises TransferRefused, with the reason, if that member cannot lead."""
    if transferee == core.id:
        raise TransferRefused("it is the leader already")
    if transferee not in core.quorum.voters:
        raise TransferRefused(f"{transferee} is not a voter")
    if core.progress[transferee].has_lost_log:
        raise TransferRefused(f"{transferee} has lost entries of its log and may not lead")
    if transferee == core.lead_transferee:
        return
    core.lead_transferee = transferee
    core.transfer_elapsed_ticks = 0
    core.is_timeout_now_sent = False


def tick_transfer(core: Core) -> None:
    """Gives up a transfer that takes too long, and begins or ends those that nobody asked for."""
    config = core.config
    if core.is_transferring:
        core.transfer_elapsed_ticks += 1
        if core.transfer_elapsed_ticks >= config.election_ticks:
            _abort(core)
            if not core.is_voter:
                core.become_follower(core.term, NONE_ID)
                return
    _tick_stall(core)


def _tick_stall(core: Core) -> None:
    stall_ticks, candidates = core.config.disk_stall_ticks, _candidates(core)
    awaited_index = min(core.log.stable + 1, core.log.last_index)
    if any(peer.match_index >= awaited_index for peer in candidates):
        core.disk_outrun_ticks += 1
    core.disk_outrun_ticks = min(core.disk_outrun_ticks, core.disk_stall_elapsed_ticks)
    if not candidates:
        return
    if (
        core.disk_outrun_ticks >= 2 * stall_ticks
        or core.disk_stall_elapsed_ticks >= SHARED_STALL_FACTOR * stall_ticks
    ):
        core.become_follower(core.term, NONE_ID)
    elif core.disk_outrun_ticks >= stall_ticks and not core.is_transferring:
        hand_over(core)


def reconsider(core: Core) -> None:
    """The membership has changed: the transferee may be no voter any more, or the leader."""
    if core.is_transferring and core.lead_transferee not in core.quorum.voters:
        _abort(core)
    if not core.is_voter and not core.is_transferring:
        hand_over(core)


def best_successor(core: Core, among: Collection[int] | None = None) -> int:
    """The voter that a leader should hand over to; NONE_ID if none is in touch. `among` limits the
    choice for reasons that the core does not know.

    One that still answers heartbeats comes first, then the longest log, then the lowest id. The
    flags of the quorum check cannot tell the first: right after a check, a peer that died just
    before it looks like any other.
    """
    silent_ticks_max = HEARTBEATS_MISSED_MAX * core.config.heartbeat_ticks
    ranks = [
        (peer.silent_ticks <= silent_ticks_max, peer.match_index, -peer.id)
        for peer in _candidates(core)
        if peer.is_in_touch and (among is None or peer.id in among)
    ]
    return -max(ranks)[2] if ranks else NONE_ID


def hand_over(core: Core) -> None:
    """Hands over to the best successor. Without one, a leader that is no voter steps down."""
    successor = best_successor(core)
    if successor != NONE_ID:
        start_transfer(core, successor)
    elif not core.is_voter:
        core.become_follower(core.term, NONE_ID)


def transfer_as_asked(core: Core, transferee: int) -> None:
    """For a follower's request, which is refused silently. NONE_ID leaves the choice to the leader,
    and does not disturb a transfer under way."""
    if transferee == NONE_ID:
        if not core.is_transferring:
            hand_over(core)
        return
    try:
        start_transfer(core, transferee)
    except TransferRefused:
        return


def flush_transfer(core: Core) -> None:
    """Tells the transferee to campaign as soon as its log is complete, after the appends that tell
    it the commit index, and again after each heartbeat in case that was lost."""
    peer = core.progress[core.lead_transferee]
    if peer.match_index == core.log.last_index and not core.is_timeout_now_sent:
        core.is_timeout_now_sent = True
        core.send(MsgTimeoutNow(to=peer.id, sender=core.id, term=core.term))


def _candidates(core: Core) -> list[Progress]:
    return [peer for peer in core.peers if peer.id in core.quorum.voters and not peer.has_lost_log]


def _abort(core: Core) -> None:
    core.lead_transferee = NONE_ID
    core.is_timeout_now_sent = False
