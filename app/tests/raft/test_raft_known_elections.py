"""Election cases from the test suites of other Raft implementations, under their original names.

Each docstring names the source and the expected behaviour. See also
test_raft_known_replication.py and the scenario files.
"""

import pytest
from prompt_member import (
    ELECTION_TICKS,
    HEARTBEAT_TICKS,
    Group,
    PromptMember,
    elected_leader,
    only,
    request_append,
    request_vote,
    three,
)

from bitebyte.raft import ChangeKind, ConfState, HardState, ProposalDropped, Role, SingleChange
from bitebyte.raft.messages import (
    MsgApp,
    MsgAppResp,
    MsgHeartbeat,
    MsgVote,
    MsgVoteResp,
    PeerMessage,
)


def let_lease_run_out(group: Group, *member_ids: int) -> None:
    """Ticks the members through an election timeout, dropping the messages that they send."""
    for member_id in member_ids:
        group[member_id].tick(ELECTION_TICKS)


def leaders(group: Group) -> list[int]:
    return [m.node.id for m in group.members.values() if m.node.role is Role.LEADER]


def test_leader_election_overwrite_newer_logs() -> None:
    """From etcd: a new leader overwrites uncommitted entries even if their term is higher than
    its last entry's. Members 1 and 2 have an entry of term 1. Member 3 was elected by 4 and 5,
    wrote an entry of term 2 and crashed."""
    group = Group(
        *(PromptMember(m, voters=range(1, 6), terms=[1], seed=m) for m in (1, 2)),
        PromptMember(3, voters=range(1, 6), terms=[2], hard_state=HardState(2, 3)),
        *(PromptMember(m, voters=range(1, 6), hard_state=HardState(2, 3), seed=m) for m in (4, 5)),
    )
    group.elect(1)
    assert group[1].node.term == 2, "the term of its pre-election was taken already"
    group.elect(1)
    assert leaders(group) == [1]
    assert group[1].node.term == 3
    assert [member.log_terms for member in group.members.values()] == [[1, 3]] * 5


def test_dueling_pre_candidates() -> None:
    """From etcd: of two pre-candidates that cannot reach each other, one wins, and the other
    does not raise any term when it reconnects."""
    group = three()
    group.is_lost = lambda message: {message.to, message.sender} == {1, 3}
    group.elect(1)
    group.elect(3)
    assert (leaders(group), group[3].node.term) == ([1], 1)
    group.heal()
    group.tick(3, 2 * ELECTION_TICKS)
    group.tick(1, HEARTBEAT_TICKS)
    assert (leaders(group), group[3].node.term, group[3].node.role) == ([1], 1, Role.FOLLOWER)


def test_dueling_candidates() -> None:
    """From etcd: of two candidates in one term, the loser becomes a follower of the winner."""
    group = three()
    for member_id in (1, 3):
        group[member_id].campaign()
        group[member_id].step(MsgVoteResp(to=member_id, sender=2, term=1, is_pre=True))
        assert group[member_id].node.role is Role.CANDIDATE
    group.deliver(group[2].step(request_vote(group[2], sender=1, term=1)))
    group.deliver(group[2].step(request_vote(group[2], sender=3, term=1)))
    assert (leaders(group), group[3].node.role) == ([1], Role.FOLLOWER)


def test_free_stuck_candidate_with_check_quorum() -> None:
    """From etcd: a member whose failed election left it in a higher term than the leader can
    rejoin. The leader learns of that term, and the next election uses a higher one."""
    group = three()
    group.elect(1)
    group.isolate(3)
    let_lease_run_out(group, 3)
    group[3].campaign()
    group[3].step(MsgVoteResp(to=3, sender=2, term=2, is_pre=True))
    assert (group[3].node.role, group[3].node.term) == (Role.CANDIDATE, 2)
    group.heal()
    group.tick(1, HEARTBEAT_TICKS)
    assert group[1].node.term == 2
    assert group[1].node.role is Role.FOLLOWER
    let_lease_run_out(group, 1, 2, 3)
    group.elect(1)
    assert leaders(group) == [1]
    assert {member.node.term for member in group.members.values()} == {3}


def test_pre_vote_with_split_vote() -> None:
    """From etcd: two members that win the pre-vote and then split the vote retry, and one wins."""
    group = three()
    group.elect(1)
    group.isolate(1)
    let_lease_run_out(group, 2, 3)
    for member_id, other in ((2, 3), (3, 2)):
        group[member_id].campaign()
        group[member_id].step(MsgVoteResp(to=member_id, sender=other, term=2, is_pre=True))
    for member_id, other in ((2, 3), (3, 2)):
        sent = group[other].step(request_vote(group[other], sender=member_id, term=2, last=(1, 1)))
        group.deliver(only(sent, MsgVoteResp))
    assert {group[m].node.role for m in (2, 3)} == {Role.CANDIDATE}, "one vote each"
    group.elect(2)
    assert (group[2].node.role, group[2].node.term) == (Role.LEADER, 3)


@pytest.mark.parametrize("size", [3, 5])
def test_leader_partitions(size: int) -> None:
    """From hashicorp: a leader in a minority partition steps down and the majority elects
    another. After healing, all follow the new leader and uncommitted entries are gone."""
    group = Group(*(PromptMember(m, voters=range(1, size + 1), seed=m) for m in range(1, size + 1)))
    group.elect(1)
    group.isolate(1)
    group[1].propose(b"lost")
    group[1].tick(2 * ELECTION_TICKS)
    assert group[1].node.role is not Role.LEADER
    with pytest.raises(ProposalDropped):
        group[1].propose(b"refused")
    rest = range(2, size + 1)
    let_lease_run_out(group, *rest)
    group.elect(2)
    group.propose(2, b"kept")
    group.heal()
    group.tick(2, 2 * HEARTBEAT_TICKS)
    assert leaders(group) == [2]
    assert [member.payloads for member in group.members.values()] == [[b"kept"]] * size


def test_slow_send_vote_and_slow_receive_vote() -> None:
    """From hashicorp: a vote that arrives after its election has ended is ignored."""
    member = PromptMember(1)
    member.campaign()
    member.step(MsgVoteResp(to=1, sender=2, term=1, is_pre=True))
    member.tick(2 * ELECTION_TICKS)
    member.step(MsgVoteResp(to=1, sender=3, term=2, is_pre=True))
    assert (member.node.role, member.node.term) == (Role.CANDIDATE, 2)
    member.step(MsgVoteResp(to=1, sender=2, term=1))
    assert member.node.role is Role.CANDIDATE, "a vote of term 1"
    member.step(request_append(member, sender=3, term=2))
    member.step(MsgVoteResp(to=1, sender=2, term=2))
    assert (member.node.role, member.node.leader_id) == (Role.FOLLOWER, 3)


def test_pre_vote_leader_spam() -> None:
    """From hashicorp: repeated pre-votes from one member do not disrupt a healthy cluster."""
    group = three()
    group.elect(1)
    for _ in range(50):
        group.elect(3)
        group.tick(1)
    assert leaders(group) == [1]
    assert {member.node.term for member in group.members.values()} == {1}


def test_cluster_can_regain_stability_when_non_voter_with_higher_term_joins() -> None:
    """From hashicorp: a learner that returns with a higher term than the cluster's forces an
    election above that term, and then follows the new leader."""
    learner = PromptMember(4, voters=(1, 2, 3), learners=(4,), hard_state=HardState(term=9))
    group = Group(
        *(PromptMember(m, voters=(1, 2, 3), learners=(4,), seed=m) for m in (1, 2, 3)), learner
    )
    group.isolate(4)
    group.elect(1)
    group.heal()
    group.tick(1, HEARTBEAT_TICKS)
    let_lease_run_out(group, 1, 2, 3)
    group.elect(1)
    group.propose(1, b"spritz")
    assert (leaders(group), group[1].node.term) == ([1], 10)
    assert learner.payloads == [b"spritz"]


def test_remove_follower_split_cluster() -> None:
    """From hashicorp: a removal proposed during an even split is not committed, does not let the
    other half elect a leader, and completes after the partition heals."""
    group = Group(*(PromptMember(m, voters=range(1, 5), seed=m) for m in range(1, 5)))
    group.elect(1)
    group.is_lost = lambda message: (message.to in (1, 2)) != (message.sender in (1, 2))
    group.change(1, SingleChange(ChangeKind.REMOVE, 4))
    assert group[1].conf_state == ConfState((1, 2, 3, 4)), "two of four are no majority"
    let_lease_run_out(group, 3, 4)
    group.elect(3)
    assert group[3].node.role is not Role.LEADER, "nor are the other two"
    group.heal()
    group[1].tick(2 * ELECTION_TICKS)
    let_lease_run_out(group, 2)
    group.elect(1)
    group.tick(1, 2 * HEARTBEAT_TICKS)
    assert group[1].conf_state == group[2].conf_state == ConfState((1, 2, 3))


@pytest.mark.parametrize("is_deaf", [True, False])
def test_one_way_isolation(is_deaf: bool) -> None:
    """From openraft: a leader that can only send or only receive is replaced and steps down."""

    def is_lost(message: PeerMessage) -> bool:
        return message.to == 1 if is_deaf else message.sender == 1

    group = three()
    group.elect(1)
    group.is_lost = is_lost
    for _ in range(4 * ELECTION_TICKS):
        for member_id in (1, 2, 3):
            group.tick(member_id)
    others = [m for m in (2, 3) if group[m].node.role is Role.LEADER]
    assert len(others) == 1
    assert group[1].node.role is not Role.LEADER


def test_non_voter_leader_restart() -> None:
    """From openraft: a removed leader that restarts stays a follower and never campaigns."""
    group = three()
    group.elect(1)
    group.change(1, SingleChange(ChangeKind.REMOVE, 1))
    group[1].restart()
    assert only(group[1].tick(5 * ELECTION_TICKS), MsgVote) == []
    assert (group[1].node.role, group[1].conf_state) == (Role.FOLLOWER, ConfState((2, 3)))


def test_leader_transfer_after_snapshot() -> None:
    """From etcd: leadership can be transferred to a member that first needs a snapshot."""
    group = three()
    group.elect(1)
    group.isolate(3)
    group.propose(1, b"spritz")
    group[1].compact(2)
    group.heal()
    group.transfer(1, 3)
    assert group[1].node.lead_transferee == 3
    group.tick(1, 2 * HEARTBEAT_TICKS)
    assert leaders(group) == [3]
    assert group[3].disk.applied_index >= 2


def test_write_when_leader_quits() -> None:
    """From openraft: late acknowledgements do not commit a deposed leader's proposal, and its
    later proposals are forwarded to the new leader."""
    leader = elected_leader()
    leader.propose(b"spritz")
    leader.step(MsgHeartbeat(to=1, sender=2, term=2, commit=1))
    sent = leader.propose(b"negroni")
    assert only(sent, MsgApp) == []
    assert [message.to for message in sent] == [2], "it is the next leader's business now"
    late = leader.step(MsgAppResp(to=1, sender=3, term=1, index=2))
    assert (late, leader.node.commit_index) == ([], 1)
