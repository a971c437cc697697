"""A member whose disk lost acknowledged entries keeps replicating, but never votes or leads."""

from prompt_member import (
    ELECTION_TICKS,
    HEARTBEAT_TICKS,
    Group,
    elected_leader,
    only,
    request_vote,
    three,
)

from bitebyte.raft import ProgressState, Role
from bitebyte.raft.messages import (
    MsgAppResp,
    MsgHeartbeat,
    MsgHeartbeatResp,
    MsgTimeoutNow,
    MsgVoteResp,
)


def group_with_loss() -> Group:
    """Returns a group in which member 3 acknowledged four entries and restarted with two."""
    group = three()
    group.elect(1)
    for payload in (b"a", b"b", b"c"):
        group.propose(1, payload)
    member = group[3]
    assert member.node.last_index == 4
    member.disk.applied_index = 1
    member.disk.lose_from(3)
    member.restart()
    return group


def test_heartbeat_with_a_match_index_beyond_the_log_reveals_lost_entries() -> None:
    group = group_with_loss()
    assert not group[3].node.has_lost_log
    (answer,) = group[3].step(
        MsgHeartbeat(to=3, sender=1, term=1, commit=1, read_seq=5, match_index=4)
    )
    assert answer == MsgHeartbeatResp(
        to=1, sender=3, term=1, read_seq=5, has_lost_log=True, last_index=2
    )
    assert group[3].disk.hard_state.has_lost_log, "before anybody is told"
    assert group[3].node.commit_index <= 2


def test_intact_log_is_not_reported_as_lost() -> None:
    group = three()
    group.elect(1)
    group.propose(1, b"a")
    group.tick(1, 4 * HEARTBEAT_TICKS)
    assert not any(group[i].node.has_lost_log for i in (1, 2, 3))


def test_leader_refills_a_lost_log_without_lowering_its_commit_index() -> None:
    group = group_with_loss()
    committed = group[1].node.commit_index
    group.tick(1, HEARTBEAT_TICKS)
    assert group[1].node.commit_index == committed == 4
    view = group[1].node.progress()[3]
    assert (view.has_lost_log, view.match_index) == (True, 4)
    assert view.state is ProgressState.REPLICATE
    assert group[3].log_terms == group[1].log_terms
    group.propose(1, b"d")
    assert group[3].payloads[-1] == b"d"


def test_member_with_a_lost_log_never_votes_or_campaigns_even_after_a_restart() -> None:
    group = group_with_loss()
    group.tick(1, HEARTBEAT_TICKS)
    for _ in range(2):
        member = group[3]
        assert not member.node.is_promotable
        member.tick(3 * ELECTION_TICKS)
        member.campaign()
        member.step(MsgTimeoutNow(to=3, sender=1, term=member.node.term))
        assert member.node.role is Role.FOLLOWER
        term = member.node.term + 1
        answers = only(
            member.step(request_vote(member, sender=2, term=term, last=(9, term))), MsgVoteResp
        )
        assert [answer.is_rejected for answer in answers] == [True]
        member.restart()
        assert member.node.has_lost_log


def test_new_acknowledgements_from_a_member_with_a_lost_log_count_for_commit() -> None:
    """This is safe because the member never votes, so every election quorum overlaps every
    commit quorum in a member that has the entry."""
    group = group_with_loss()
    group.tick(1, HEARTBEAT_TICKS)
    group.isolate(2)
    group.propose(1, b"with the copy")
    assert group[1].node.commit_index == 5


def test_only_the_lost_log_flag_lowers_a_peers_match_index() -> None:
    member = elected_leader()
    member.propose(b"a")
    member.step(MsgAppResp(to=1, sender=2, term=1, index=2))
    late = MsgAppResp(to=1, sender=2, term=1, index=2, is_rejected=True, hint_index=0, hint_term=0)
    member.step(late)
    assert member.node.progress()[2].match_index == 2
    member.step(MsgHeartbeatResp(to=1, sender=2, term=1, has_lost_log=True, last_index=1))
    view = member.node.progress()[2]
    assert (view.match_index, view.next_index, view.has_lost_log) == (0, 2, True)
    assert member.node.commit_index == 2


def test_rejection_with_the_lost_log_flag_resets_the_match_index() -> None:
    member = elected_leader()
    member.propose(b"a")
    member.step(MsgAppResp(to=1, sender=2, term=1, index=2))
    member.step(
        MsgAppResp(
            to=1,
            sender=2,
            term=1,
            index=2,
            is_rejected=True,
            hint_index=1,
            hint_term=1,
            has_lost_log=True,
        )
    )
    assert member.node.progress()[2].match_index == 0


def test_stalled_leader_does_not_transfer_to_a_member_with_a_lost_log() -> None:
    group = group_with_loss()
    group.tick(1, HEARTBEAT_TICKS)
    assert group[1].node.progress()[3].has_lost_log
    group[1].node.core.disk_stall_elapsed_ticks = 10**6
    group[1].node.tick()
    assert group[1].node.lead_transferee != 3
