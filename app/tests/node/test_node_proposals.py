"""A caller gets its command's result, a definite failure or an unknown outcome, never a wrong
one."""

import asyncio
from pathlib import Path

import pytest
from node_cluster import Cluster, run_cluster
from prompt_member import PromptMember

from bitebyte.domain.accounts.sessions import EndSession
from bitebyte.domain.cluster.membership import ChangeMembers
from bitebyte.domain.kernel.results import Accepted
from bitebyte.node.envelope import decode_envelope
from bitebyte.node.members.changes import MembershipChanges
from bitebyte.node.meter import NodeMeter
from bitebyte.node.propose.proposals import PROPOSALS_OPEN_MAX, Proposals
from bitebyte.node.types import (
    MembershipRefused,
    NodeStopped,
    NoLeader,
    OutcomeUnknown,
    Overloaded,
    Proposed,
)
from bitebyte.raft.messages import MsgVoteResp
from bitebyte.raft.types import ChangeKind, Entry, SingleChange

COMMAND = EndSession(id="018f0000-0000-7000-8000-000000000001", at_ms=1, token_hash="00")


def proposals() -> Proposals:
    return Proposals(member_id=7, sequence_base=100, meter=NodeMeter())


def test_applied_command_resolves_its_callers_future() -> None:
    async def scenario() -> None:
        p = proposals()
        future = p.add(COMMAND, deadline_s=10)
        envelope, command = decode_envelope(p.next_batch()[0].data)
        assert (envelope.origin, command) == (7, COMMAND)
        p.mark_handed_on(p.next_batch(), term=3)
        p.resolve(envelope.sequence, 12, None)
        assert (await future).index == 12

    asyncio.run(scenario())


def test_command_that_was_never_sent_expires_with_no_leader() -> None:
    async def scenario() -> None:
        p = proposals()
        future = p.add(COMMAND, deadline_s=10)
        p.expire(10)
        with pytest.raises(NoLeader):
            await future
        assert not p.has_queued

    asyncio.run(scenario())


def test_membership_change_that_times_out_reports_what_blocked_it() -> None:
    async def scenario() -> None:
        leader = PromptMember(1)
        leader.campaign()
        for is_pre in (True, False):
            leader.step(MsgVoteResp(to=1, sender=2, term=1, is_pre=is_pre))
        changes = MembershipChanges(member_id=1, sequence_base=100, meter=NodeMeter())
        parts = [SingleChange(ChangeKind.ADD_LEARNER, 9)]
        future = changes.add(parts, ChangeMembers(id="c", at_ms=1), deadline_s=10)
        changes.hand_on(leader.node, ())
        changes.expire(10)
        with pytest.raises(MembershipRefused, match="no entry of its term is committed") as refused:
            await future
        assert refused.value.code == "change_under_way"

        # Without a leader, the error is NoLeader.
        future = changes.add(parts, ChangeMembers(id="d", at_ms=1), deadline_s=20)
        changes.hand_on(PromptMember(2).node, ())
        changes.expire(20)
        with pytest.raises(NoLeader):
            await future

    asyncio.run(scenario())


def test_queued_membership_change_cannot_add_back_a_member_removed_meanwhile() -> None:
    async def scenario() -> None:
        changes = MembershipChanges(member_id=1, sequence_base=100, meter=NodeMeter())
        demotion = [SingleChange(ChangeKind.ADD_LEARNER, 9)]
        future = changes.add(demotion, ChangeMembers(id="c", at_ms=1), deadline_s=10)
        changes.hand_on(PromptMember(1).node, (8, 9))
        with pytest.raises(MembershipRefused) as refused:
            await future
        assert refused.value.code == "member_retired"
        assert not changes.has_queued

    asyncio.run(scenario())


def test_command_that_was_sent_expires_with_an_unknown_outcome() -> None:
    async def scenario() -> None:
        p = proposals()
        future = p.add(COMMAND, deadline_s=10)
        p.mark_handed_on(p.next_batch(), term=3)
        p.expire(10)
        with pytest.raises(OutcomeUnknown):
            await future

    asyncio.run(scenario())


def test_a_command_of_an_earlier_term_is_proposed_again_once_a_later_term_is_applied() -> None:
    async def scenario() -> None:
        p = proposals()
        lost = p.add(COMMAND, deadline_s=10)
        p.mark_handed_on(p.next_batch(), term=3)
        data_at_first = open_envelope_sequences(p)
        assert data_at_first == []
        current = p.add(COMMAND, deadline_s=10)
        p.mark_handed_on(p.next_batch(), term=4)
        p.requeue_lost(applied_term=4)
        # Only the command from term 3 is certainly lost.
        assert open_envelope_sequences(p) == [100]
        p.requeue_lost(applied_term=4)
        assert open_envelope_sequences(p) == [100]
        p.mark_handed_on(p.next_batch(), term=4)
        p.resolve(100, 20, None)
        p.resolve(101, 21, None)
        assert (await lost).index == 20
        assert (await current).index == 21

    asyncio.run(scenario())


def open_envelope_sequences(p: Proposals) -> list[int]:
    return [decode_envelope(one.data)[0].sequence for one in p.next_batch()]


def test_full_proposal_queue_raises_overloaded() -> None:
    async def scenario() -> None:
        p = proposals()
        for _ in range(PROPOSALS_OPEN_MAX):
            p.add(COMMAND, deadline_s=10)
        with pytest.raises(Overloaded):
            p.add(COMMAND, deadline_s=10)

    asyncio.run(scenario())


def test_stop_fails_sent_commands_as_unknown_and_queued_ones_as_stopped() -> None:
    async def scenario() -> None:
        p = proposals()
        handed_on = p.add(COMMAND, deadline_s=10)
        p.mark_handed_on(p.next_batch(), term=1)
        queued = p.add(COMMAND, deadline_s=10)
        p.stop()
        with pytest.raises(OutcomeUnknown):
            await handed_on
        with pytest.raises(NodeStopped):
            await queued
        with pytest.raises(NodeStopped):
            p.add(COMMAND, deadline_s=10)

    asyncio.run(scenario())


def test_only_the_lost_part_of_a_batch_is_proposed_again_after_failover() -> None:
    async def scenario() -> None:
        p = proposals()
        group = asyncio.gather(
            *(p.add(COMMAND, deadline_s=10) for _ in range(3)), return_exceptions=True
        )
        p.mark_handed_on(p.next_batch(), term=3)
        p.resolve(100, 20, None)
        p.requeue_lost(applied_term=4)
        assert open_envelope_sequences(p) == [101, 102]
        p.mark_handed_on(p.next_batch(), term=4)
        p.resolve(102, 23, None)
        p.resolve(101, 24, None)
        assert [one.index for one in await group] == [20, 24, 23]

    asyncio.run(scenario())


def test_each_command_of_a_batch_gets_its_own_outcome() -> None:
    async def scenario() -> None:
        p = proposals()
        group = asyncio.gather(
            *(p.add(COMMAND, deadline_s=10) for _ in range(3)), return_exceptions=True
        )
        p.mark_handed_on(p.next_batch()[:2], term=3)
        p.resolve(100, 20, None)
        p.expire(10)
        assert [type(one) for one in await group] == [Proposed, OutcomeUnknown, NoLeader]

    asyncio.run(scenario())


def test_entry_from_another_member_does_not_resolve_a_local_proposal(tmp_path: Path) -> None:
    async def scenario(cluster: Cluster) -> None:
        loop = cluster.leader._loop
        own_id, sequence = loop.identity.member_id, loop.proposals._next_sequence
        future = loop.proposals.add(COMMAND, deadline_s=float("inf"))
        loop._on_applied(Entry(1, 20, b""), own_id + 1, sequence, Accepted("foreign"))
        loop._on_applied(Entry(1, 21, b""), own_id, sequence, Accepted("own"))
        assert await future == Proposed(21, Accepted("own"))

    run_cluster(tmp_path, 1, scenario)
