"""A member whose disk has forgotten what it had acknowledged, and how the group goes on with it.

It happens when a disk is rolled back, swapped, or lies about fsync. etcd's answer is a crash at
every start (etcd-io/raft PR #25, etcd #10166). Here the member notices, tells, and goes on as a
copy.

How it notices: it is told an index that its log has reached before. A log that is shorter has lost
something, and from then on, durably, the member never votes and never campaigns.

- A heartbeat carries what the leader counts on (`match_index`: acknowledged in this term). Within a
  term nobody but the disk takes that back.
- Heartbeats, requests for votes and their answers carry what the sender knows the receiver to have
  applied (`held_index`). That was committed and durable there, so no term, crash or snapshot takes
  it back, and it does not matter how old the knowledge is. It is looked at before the message
  counts: no vote counts between a witness and whom it knows to be behind.

Why its later acknowledgements may count for commitment: what has to hold is that whoever wins an
election holds every committed entry (Leader Completeness, paper §5.4.3). Take an entry that a
quorum A has acknowledged, and a quorum V that has voted. Two quorums share a member, and since this
member is never in V, they share another one: it holds the entry and has compared its log when it
voted. That is so even for entries that this member has acknowledged and lost, so the leader's
commit index stays as it is; and what it acknowledges anew is on its disk as on any other. What
cannot be undone is a vote that it gave before it was told. That is why such a member has to be
replaced under a new identity, though it need not be in a hurry.

Where too few are left to elect, because several disks were put back: such a member says whether it
would have voted (`consent_term`), and a candidate wins if every voter grants or consents. Its log
is then as up-to-date as any, so it holds every committed entry that some voter still has. Nobody
else wins that term, for a candidate has voted for itself and neither grants nor consents.
"""

from bitebyte.raft.core import Core
from bitebyte.raft.messages import MsgAppResp, MsgHeartbeat, MsgHeartbeatResp
from bitebyte.raft.progress import Progress
from bitebyte.raft.types import NONE_ID, Role


def note_held(core: Core, member_id: int, index: int) -> None:
    """This member becomes a witness of how far another one has come."""
    is_other = member_id != core.id and core.is_member(member_id)
    if is_other and index > core.held_indexes.get(member_id, 0):
        core.held_indexes[member_id] = index


def hear_witness(core: Core, held_index: int) -> None:
    """A member in any role compares its log with what it is known to have held."""
    if held_index > core.log.last_index:
        core.has_lost_log = True
        if core.role is not Role.FOLLOWER:
            core.become_follower(core.term, NONE_ID)


def is_unanimous(core: Core) -> bool:
    """Whether every voter has granted in this campaign, or has lost its log and consents."""
    return all(core.votes.get(one) or one in core.consents for one in core.quorum.voters)


def notice_loss(core: Core, message: MsgHeartbeat) -> None:
    """A follower compares its log with what its leader counts on."""
    if max(message.commit, message.match_index, message.held_index) > core.log.last_index:
        core.has_lost_log = True


def note_loss(peer: Progress, message: MsgAppResp | MsgHeartbeatResp, last_index: int) -> None:
    """A leader hears from a member whose log once lost entries. Where it ends before what that
    member has acknowledged, replication begins anew behind `last_index`. Nothing else ever lowers
    a match_index."""
    if not message.has_lost_log:
        return
    peer.has_lost_log = True
    if last_index < peer.match_index:
        peer.match_index = 0
        peer.become_probe(last_index + 1)
