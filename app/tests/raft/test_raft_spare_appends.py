"""A leader sends entries at once only to a quorum, and later in batches to the spare members."""

import pytest
from prompt_member import PromptMember, accept, elected_leader, only

from bitebyte.raft import Role
from bitebyte.raft.messages import (
    MsgApp,
    MsgHeartbeat,
    MsgHeartbeatResp,
    MsgProp,
    MsgReadIndex,
    MsgVote,
    MsgVoteResp,
    PeerMessage,
)
from bitebyte.raft.replication import SPARE_ENTRIES_MAX


def leader_with_spare() -> PromptMember:
    """Returns a leader whose no-op was acknowledged first by member 2 and then by member 3."""
    member = elected_leader(defers_spare_appends=True, defers_commit_notices=True)
    member.step(accept(2, 1))
    member.node.tell_followers()
    member.step(accept(3, 1))
    return member


def entries_to(peer_id: int, sent: list[PeerMessage]) -> list[int]:
    return [entry.index for append in only(sent, MsgApp, to=peer_id) for entry in append.entries]


def test_only_a_quorum_is_sent_an_entry_at_once() -> None:
    member = leader_with_spare()
    sent = member.propose(b"a")
    assert entries_to(2, sent) == [2]
    assert entries_to(3, sent) == []
    assert member.node.has_untold
    member.step(accept(2, 2))
    assert member.node.commit_index == 2


def test_spare_member_gets_deferred_entries_in_one_append_when_the_driver_asks() -> None:
    member = leader_with_spare()
    member.propose(b"a")
    member.propose(b"b")
    member.node.tell_followers()
    appends = only(member.work(), MsgApp, to=3)
    assert [len(append.entries) for append in appends] == [2]


def test_deferred_entries_are_sent_once_they_exceed_the_limit() -> None:
    member = leader_with_spare()
    for number in range(SPARE_ENTRIES_MAX):
        assert entries_to(3, member.propose(b"x")) == [], f"before {number}"
    assert entries_to(3, member.propose(b"last")) == list(range(2, SPARE_ENTRIES_MAX + 3))


def test_spare_member_gets_the_entry_that_it_forwarded_at_once() -> None:
    member = leader_with_spare()
    sent = member.step(MsgProp(to=1, sender=3, term=1, proposals=(b"forwarded",)))
    assert entries_to(3, sent) == [2]


@pytest.mark.parametrize(("origin", "first"), [(2, 2), (3, 2), (3, 3)])
def test_forwarding_member_gets_the_commit_index_at_once(origin: int, first: int) -> None:
    member = leader_with_spare()
    member.step(MsgProp(to=1, sender=origin, term=1, proposals=(b"forwarded",)))
    sent = member.step(accept(first, 2))
    assert [(one.to, one.commit) for one in sent] == [(origin, 2)]
    assert entries_to(3, member.propose(b"own")) == []


def test_spare_member_with_a_pending_read_gets_the_commit_index_at_once() -> None:
    member = leader_with_spare()
    member.propose(b"a")
    member.node.tell_followers()
    member.work()
    member.step(accept(2, 2))
    asked = member.step(MsgReadIndex(to=1, sender=3, term=1, request_id=7))
    (heartbeat,) = only(asked, MsgHeartbeat, to=2)
    sent = member.step(MsgHeartbeatResp(to=1, sender=2, term=1, read_seq=heartbeat.read_seq))
    assert [notice.commit for notice in only(sent, MsgApp, to=3)] == [2]


def test_quorum_prefers_the_forwarding_member_among_equal_followers() -> None:
    member = leader_with_spare()
    forwarded = MsgProp(to=1, sender=3, term=1, proposals=(b"forwarded",))
    member.step(forwarded)
    member.node.tell_followers()
    member.work()
    assert [one.to for one in member.step(forwarded)] == [3]


def test_stalled_quorum_member_is_replaced_by_the_spare() -> None:
    member = leader_with_spare()
    member.propose(b"a")
    member.node.tell_followers()
    member.work()
    member.step(accept(3, 2))
    assert member.node.commit_index == 2, "the spare one helps out"
    member.node.tell_followers()
    member.work()
    sent = member.propose(b"b")
    assert entries_to(3, sent) == [3]
    assert entries_to(2, sent) == []


def test_all_followers_get_entries_at_once_unless_spare_appends_are_deferred() -> None:
    member = elected_leader()
    member.step(accept(2, 1))
    member.step(accept(3, 1))
    sent = member.propose(b"a")
    assert entries_to(2, sent) == entries_to(3, sent) == [2]


def test_member_that_rejects_a_pre_vote_from_a_shorter_log_campaigns_itself() -> None:
    member = PromptMember(2, terms=(1, 1), defers_spare_appends=True)
    question = MsgVote(to=2, sender=3, term=2, last_index=1, last_term=1, is_pre=True)
    sent = member.step(question)
    assert [answer.is_rejected for answer in only(sent, MsgVoteResp, to=3)] == [True]
    assert member.node.role is Role.PRE_CANDIDATE
    assert [(m.is_pre, m.last_index) for m in only(sent, MsgVote, to=3)] == [(True, 2)]
