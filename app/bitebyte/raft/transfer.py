"""Leadership transfer (thesis §3.10), on request or when the leader is unfit to lead.

The leader stops accepting proposals, brings the transferee's log up to date and tells it to
campaign at once. Those vote requests are marked as forced, so that voters do not ignore them in
favour of the active leader. If the transfer takes longer than an election timeout, the leader
resumes.

A leader starts a transfer itself in two cases, and steps down if no member takes over in time. The
first is that it is no longer a voter. The second is that its log write has stalled: followers could
commit without it for a while, but it can neither vote nor follow, and one hung disk must not stop
the cluster (hashicorp/raft #503, #612). If the other disks are stalled too, as on shared storage,
no member would do better, so the leader waits much longer.
"""

from collections.abc import Collection
from typing import Final

from bitebyte.raft.core import Core
from bitebyte.raft.errors import TransferRefused
from bitebyte.raft.messages import MsgTimeoutNow
from bitebyte.raft.progress import Progress
from bitebyte.raft.types import NONE_ID

SHARED_STALL_FACTOR: Final = 5
"""After this multiple of `disk_stall_ticks`, a stalled leader steps down even if no peer is ahead
of its disk. The peers may only be missing entries that it can no longer read."""

HEARTBEATS_MISSED_MAX: Final = 2
"""A peer that misses more heartbeats may be dead. One response may still be in flight."""


def start_transfer(core: Core, transferee: int) -> None:
    """Starts a transfer to `transferee`, replacing any transfer to another member. Repeating the
    call has no effect. Raises TransferRefused, with the reason, if that member cannot lead."""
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
    """Aborts a transfer that has timed out, and hands over or steps down if the disk is stalled."""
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
    """Aborts or starts a transfer if a membership change demoted the transferee or the leader."""
    if core.is_transferring and core.lead_transferee not in core.quorum.voters:
        _abort(core)
    if not core.is_voter and not core.is_transferring:
        hand_over(core)


def best_successor(core: Core, among: Collection[int] | None = None) -> int:
    """Returns the best voter to transfer leadership to, limited to `among`, or NONE_ID.

    It prefers a peer that still responds to heartbeats, then the longest log, then the lowest id.
    The quorum check's flags cannot show the first, because right after a check, a peer that died
    just before it looks like any other.
    """
    silent_ticks_max = HEARTBEATS_MISSED_MAX * core.config.heartbeat_ticks
    ranks = [
        (peer.silent_ticks <= silent_ticks_max, peer.match_index, -peer.id)
        for peer in _candidates(core)
        if peer.is_in_touch and (among is None or peer.id in among)
    ]
    return -max(ranks)[2] if ranks else NONE_ID


def hand_over(core: Core) -> None:
    """Starts a transfer to the best successor. If there is none, a non-voting leader steps down."""
    successor = best_successor(core)
    if successor != NONE_ID:
        start_transfer(core, successor)
    elif not core.is_voter:
        core.become_follower(core.term, NONE_ID)


def transfer_as_asked(core: Core, transferee: int) -> None:
    """Handles a follower's transfer request, ignoring it if it is invalid. NONE_ID lets the leader
    choose the successor, and does not interrupt a transfer in progress."""
    if transferee == NONE_ID:
        if not core.is_transferring:
            hand_over(core)
        return
    try:
        start_transfer(core, transferee)
    except TransferRefused:
        return


def flush_transfer(core: Core) -> None:
    """Sends MsgTimeoutNow once the transferee's log is complete, after the appends that carry the
    commit index. It is resent after each heartbeat in case it was lost."""
    peer = core.progress[core.lead_transferee]
    if peer.match_index == core.log.last_index and not core.is_timeout_now_sent:
        core.is_timeout_now_sent = True
        core.send(MsgTimeoutNow(to=peer.id, sender=core.id, term=core.term))


def _candidates(core: Core) -> list[Progress]:
    return [peer for peer in core.peers if peer.id in core.quorum.voters and not peer.has_lost_log]


def _abort(core: Core) -> None:
    core.lead_transferee = NONE_ID
    core.is_timeout_now_sent = False
