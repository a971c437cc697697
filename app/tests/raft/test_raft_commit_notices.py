"""A leader sends its commit index to followers in as few messages as possible."""

from prompt_member import (
    PromptMember,
    accept,
    elected_leader,
    only,
)

from bitebyte.raft.messages import (
    MsgApp,
    MsgAppResp,
    MsgProp,
)


def test_commit_notice_is_deferred_until_the_driver_asks_if_no_follower_waits() -> None:
    member = elected_leader(defers_commit_notices=True)
    member.step(accept(2, 1))
    member.step(accept(3, 1))
    member.node.tell_followers()
    member.work()
    member.propose(b"own")
    assert only(member.step(accept(2, 2)), MsgApp, to=2) == []
    assert member.node.commit_index == 2
    assert member.node.has_untold
    member.node.tell_followers()
    notices = only(member.work(), MsgApp, to=2)
    assert [(m.commit, m.is_notice) for m in notices] == [(2, True)]


def test_commit_notice_is_sent_at_once_to_a_follower_that_forwarded_the_proposal() -> None:
    member = elected_leader(defers_commit_notices=True)
    member.step(accept(2, 1))
    member.step(MsgProp(to=1, sender=2, term=1, proposals=(b"forwarded",)))
    notices = only(member.step(accept(2, 2)), MsgApp, to=2)
    assert [(m.commit, m.is_notice) for m in notices] == [(2, True)]


def test_follower_does_not_respond_to_a_commit_notice() -> None:
    node = PromptMember(2, terms=(1, 1)).node
    notice = MsgApp(to=2, sender=1, term=1, prev_index=2, prev_term=1, commit=2, is_notice=True)
    node.step(notice)
    assert node.commit_index == 2
    ready = node.ready()
    assert not [m for m in ready.messages if isinstance(m, MsgAppResp)]
