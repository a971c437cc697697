"""Replication, storage and read cases from the test suites of other Raft implementations, under
their original names.

Each docstring names the source and the expected behaviour. See also test_raft_known_elections.py
and the scenario files.
"""

from random import Random

import pytest
from prompt_member import (
    ELECTION_TICKS,
    HEARTBEAT_TICKS,
    Group,
    PromptMember,
    elected_leader,
    only,
    request_append,
    three,
)

from bitebyte.raft import (
    ConfState,
    Entry,
    HardState,
    ProgressState,
    ProposalDropped,
    ReadState,
    Role,
)
from bitebyte.raft.messages import (
    MsgApp,
    MsgAppResp,
    MsgHeartbeat,
    MsgHeartbeatResp,
    PeerMessage,
    SnapshotStatus,
    StorageApplyResp,
)


def test_leader_msg_app_self_ack_after_term_change() -> None:
    """From etcd: a leader's own write that finishes after it was deposed makes the entry
    durable, but does not commit it."""
    leader = elected_leader()
    leader.node.propose([b"spritz"])
    ready = leader.node.ready()
    assert ready.append is not None
    leader.disk.submit(ready.append)
    leader.node.step(request_append(leader, sender=2, term=2, prev=(1, 1)))
    for response in leader.disk.finish_write():
        leader.node.step(response)
    assert (leader.node.role, leader.node.commit_index) == (Role.FOLLOWER, 1)
    assert leader.node.core.log.stable == 2
    leader.work()
    leader.step(
        request_append(leader, sender=2, term=2, prev=(1, 1), entries=(Entry(2, 2, b"negroni"),))
    )
    assert [entry.data for entry in leader.disk.entries] == [b"", b"negroni"]


@pytest.mark.parametrize("seed", range(5))
def test_log_replication_with_reordered_messages(seed: int) -> None:
    """From etcd: all logs converge although messages are reordered and duplicated."""
    random = Random(seed)
    group = three(size_per_message_bytes_max=2)
    group.elect(1)
    flying: list[PeerMessage] = []
    for number in range(30):
        flying += group[1].propose(b"%d" % number)
        for _ in range(random.randrange(4)):
            message = flying[random.randrange(len(flying))]
            if random.random() < 0.7:
                flying.remove(message)
            flying += group[message.to].step(message)
            if not flying:
                break
    random.shuffle(flying)
    group.deliver(flying)
    group.tick(1, 4 * HEARTBEAT_TICKS)
    expected = [b"%d" % number for number in range(30)]
    assert [member.payloads for member in group.members.values()] == [expected] * 3


@pytest.mark.parametrize(
    ("leader_terms", "follower_terms", "rejections_expected"),
    [
        ([1, 3, 3, 3, 5, 5, 5], [1, 1, 1, 1, 2, 2, 2], 1),
        ([1, 1, 1, 1, 1, 1, 4], [1, 1, 1, 1, 1, 1, 3], 1),
        ([1, 2, 3, 4, 5, 6, 7], [1], 1),
        ([1, 1, 1, 2, 2, 2, 5], [1, 1, 1, 1, 1, 1, 3, 3, 3], 2),
    ],
)
def test_fast_log_rejection(
    leader_terms: list[int], follower_terms: list[int], rejections_expected: int
) -> None:
    """From etcd: term hints in rejections find the point where two logs diverge in few steps."""
    leader = PromptMember(1, voters=(1, 2), terms=leader_terms, hard_state=HardState(term=7))
    follower = PromptMember(2, voters=(1, 2), terms=follower_terms, hard_state=HardState(term=7))
    group = Group(leader, follower)
    rejections: list[PeerMessage] = []
    group.is_lost = lambda message: (
        isinstance(message, MsgAppResp) and message.is_rejected and bool(rejections.append(message))
    )
    group.elect(1)
    assert follower.log_terms == [*leader_terms, 8]
    assert len(rejections) == rejections_expected


def test_commit_pagination_after_restart() -> None:
    """From etcd: after a restart, committed entries are applied in bounded pages without gaps."""
    member = PromptMember(1, voters=(1,), apply_size_bytes_max=100)
    member.disk.entries = [Entry(1, index, b"x" * 40) for index in range(1, 11)]
    member.disk.hard_state = HardState(term=1, commit=10)
    member.restart()
    pages: list[int] = []
    while member.node.has_ready():
        ready = member.node.ready()
        if ready.apply is not None:
            pages.append(len(ready.apply.entries))
            member.applied.extend(ready.apply.entries)
        index = member.applied[-1].index
        member.node.step(StorageApplyResp(to=1, sender=1, index=index))
    assert [entry.index for entry in member.applied] == list(range(1, 11))
    assert pages == [2] * 5


def propose_until_dropped(leader: PromptMember) -> int:
    """Returns how many 100-byte proposals the leader accepts. Fails if it accepts 1,000."""
    for taken in range(1000):
        try:
            leader.propose(b"x" * 100)
        except ProposalDropped:
            return taken
    raise AssertionError("the log grows without a bound")


def test_bounded_log_growth_with_partition() -> None:
    """From etcd: a leader that cannot commit eventually refuses proposals."""
    group = three(unapplied_bytes_max=1000)
    group.elect(1)
    group.isolate(1)
    taken = propose_until_dropped(group[1])
    assert taken == 11, "as many as fit, and the one that showed that no more do"
    group.heal()
    group.tick(1, 2 * HEARTBEAT_TICKS)
    assert len(group[2].payloads) == taken
    group.propose(1, b"there is room again")


def test_read_only_duplicate_request() -> None:
    """From etcd: two reads with the same request id each need their own confirmation."""
    leader = elected_leader()
    leader.read(7)
    leader.read(7)
    leader.step(MsgHeartbeatResp(to=1, sender=2, term=1, read_seq=1))
    assert leader.reads == [ReadState(7, 1)]
    leader.step(MsgHeartbeatResp(to=1, sender=2, term=1, read_seq=2))
    assert leader.reads == [ReadState(7, 1)] * 2


def test_raft_frees_read_only_memory() -> None:
    """From etcd: a read's memory is freed when it is confirmed or leadership is lost."""
    leader = elected_leader(pending_reads_max=4)
    for number in range(1, 100):
        leader.read(number)
        leader.step(MsgHeartbeatResp(to=1, sender=3, term=1, read_seq=number))
    assert len(leader.reads) == 99, "the bound of 4 would have been reached"
    for number in range(200, 204):
        leader.read(number)
    leader.step(MsgHeartbeat(to=1, sender=2, term=2, commit=1))
    reads = leader.node.core.reads
    assert (reads.is_round_open, reads.has_queued) == (False, False)


def test_hung_follower_blocks_nobody() -> None:
    """From openraft: an unresponsive follower gets a bounded number of appends and blocks no
    commit."""
    group = three(inflight_messages_max=3)
    group.elect(1)
    sent_to_3: list[PeerMessage] = []
    group.is_lost = lambda message: message.to == 3 and (sent_to_3.append(message) or True)
    for number in range(50):
        group.propose(1, b"%d" % number)
    assert group[2].node.commit_index == group[1].node.commit_index == 51
    appends = [m for m in sent_to_3 if isinstance(m, MsgApp) and m.entries]
    assert len(appends) == 3


def test_building_a_snapshot_blocks_neither_append_nor_apply() -> None:
    """From openraft: entries are appended and applied while a snapshot is built and sent."""
    group = three()
    group.elect(1)
    group.isolate(3)
    group.propose(1, b"spritz")
    group[1].compact(2)
    leader = group[1]
    leader.step(MsgHeartbeatResp(to=1, sender=3, term=1))
    leader.tick(HEARTBEAT_TICKS)
    leader.step(MsgAppResp(to=1, sender=3, term=1, index=2, is_rejected=True, hint_index=1))
    assert leader.node.progress()[3].state is ProgressState.SNAPSHOT
    for number in range(10):
        group.propose(1, b"%d" % number)
    assert leader.payloads[-1] == group[2].payloads[-1] == b"9"


def test_lost_snapshot_trigger() -> None:
    """From openraft: a snapshot whose result is never reported is abandoned if the peer is
    silent, and is requested again when the peer responds."""
    leader = elected_leader()
    leader.propose(b"spritz")
    leader.step(MsgAppResp(to=1, sender=2, term=1, index=2))
    leader.compact(2)
    leader.step(MsgAppResp(to=1, sender=3, term=1, index=2, is_rejected=True))
    leader.tick(HEARTBEAT_TICKS)
    leader.step(MsgHeartbeatResp(to=1, sender=3, term=1))
    assert len(leader.snapshot_requests) == 1
    for _ in range(3 * ELECTION_TICKS):
        leader.tick()
        leader.step(MsgHeartbeatResp(to=1, sender=2, term=1))
    assert leader.node.progress()[3].state is ProgressState.PROBE
    leader.step(MsgHeartbeatResp(to=1, sender=3, term=1))
    leader.tick(HEARTBEAT_TICKS)
    leader.step(MsgHeartbeatResp(to=1, sender=3, term=1))
    assert len(leader.snapshot_requests) == 2
    leader.step(SnapshotStatus(to=1, sender=1, peer_id=3, index=2))
    leader.step(MsgAppResp(to=1, sender=3, term=1, index=2))
    assert leader.node.progress()[3].state is ProgressState.REPLICATE


def test_replication_of_one_voter_to_an_isolated_learner() -> None:
    """From openraft: a single voter commits even while its learner is partitioned."""
    group = Group(
        PromptMember(1, voters=(1,), learners=(2,)), PromptMember(2, voters=(1,), learners=(2,))
    )
    group.elect(1)
    group.isolate(2)
    for _ in range(3 * ELECTION_TICKS):
        group.tick(1)
    group.propose(1, b"spritz")
    assert (group[1].node.role, group[1].payloads) == (Role.LEADER, [b"spritz"])
    group.heal()
    group.tick(1, 3 * HEARTBEAT_TICKS)
    assert group[2].payloads == [b"spritz"]
    assert group[2].conf_state == ConfState((1,), (2,))


def test_restore_committed_logs() -> None:
    """From hashicorp: a restarted member applies entries up to its stored commit index, even
    without a leader."""
    member = PromptMember(1, terms=[1, 1, 1], hard_state=HardState(term=1, commit=2))
    member.work()
    assert (member.node.applied_index, member.node.leader_id) == (2, 0)


def test_raw_node_overwrite_entries() -> None:
    """From raft-rs: a later leader's entries replace those still being written, both on disk and
    in memory."""
    member = PromptMember(3)
    writes = [
        request_append(member, sender=1, term=1, entries=(Entry(1, 1, b"a"), Entry(1, 2, b"b"))),
        request_append(member, sender=2, term=2, entries=(Entry(2, 1, b"c"),)),
    ]
    for message in writes:
        member.node.step(message)
        ready = member.node.ready()
        assert ready.append is not None
        member.disk.submit(ready.append)
    while member.disk.pending:
        for response in member.disk.finish_write():
            if response.to == 3:
                member.node.step(response)
    assert [entry.data for entry in member.disk.entries] == [b"c"]
    assert (member.node.last_index, member.node.core.log.stable) == (1, 1)
    assert only(member.work(), MsgAppResp) == []
