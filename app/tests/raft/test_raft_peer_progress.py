"""Members track each other's progress, and so can detect a member whose disk was rolled back."""

import copy

import pytest
from memory_disk import MemoryDisk
from prompt_member import ELECTION_TICKS, HEARTBEAT_TICKS, Group, PromptMember, three

from bitebyte.raft import ChangeKind, Role, SingleChange
from bitebyte.raft.messages import MsgVoteResp


def exchange_reports(group: Group) -> None:
    """Tells every member each other member's applied index, as drivers do twice a second."""
    for witness in group.members.values():
        for member_id, member in group.members.items():
            witness.node.note_held(member_id, member.node.applied_index)


def confirm(group: Group, leader_id: int, payload: bytes) -> None:
    group.propose(leader_id, payload)
    assert group[leader_id].payloads[-1] == payload


def put_back(member: PromptMember, disk: MemoryDisk) -> None:
    member.disk = disk
    member.restart()


def lose_leader(group: Group) -> None:
    for member in group.members.values():
        member.node.forget_leader()


def group_with_old_volume(*, is_witnessed: bool = True) -> Group:
    """Returns a group in which members 1 and 2 committed an order without member 3. Member 1 is
    then partitioned, and member 2's disk is rolled back to before member 3 last saw it."""
    group = three()
    group.elect(1)
    old = copy.deepcopy(group[2].disk)
    confirm(group, 1, b"seen")
    if is_witnessed:
        exchange_reports(group)
    group.isolate(3)
    confirm(group, 1, b"order")
    group.isolate(1)
    put_back(group[2], old)
    lose_leader(group)
    return group


def test_without_a_witness_an_old_volume_elects_a_leader_that_lacks_an_order() -> None:
    group = group_with_old_volume(is_witnessed=False)
    group.elect(3)
    assert group[3].node.role is Role.LEADER
    assert b"order" not in group[3].payloads


@pytest.mark.parametrize("first_id", [2, 3])
def test_witness_detects_a_rolled_back_member_whichever_of_them_campaigns(first_id: int) -> None:
    group = group_with_old_volume()
    group.elect(first_id)
    assert group[2].disk.hard_state.has_lost_log
    for member_id in (2, 3):
        group.tick(member_id, 4 * ELECTION_TICKS)
        assert group[member_id].node.term == 1

    group[1].restart()
    group.heal()
    group.elect(1)
    group.tick(1, 2 * HEARTBEAT_TICKS)
    assert [group[one].payloads[-1] for one in (1, 2, 3)] == [b"order"] * 3


def test_candidate_steps_down_when_a_vote_reveals_that_it_lost_entries() -> None:
    member = PromptMember(1, terms=[1, 1])
    member.campaign()
    member.step(MsgVoteResp(to=1, sender=2, term=2, is_pre=True))
    member.step(MsgVoteResp(to=1, sender=2, term=2, held_index=3))
    assert (member.node.role, member.node.has_lost_log) == (Role.FOLLOWER, True)


def test_new_leader_tells_a_rolled_back_member_of_its_loss_and_catches_it_up() -> None:
    group = three()
    group.elect(1)
    old = copy.deepcopy(group[2].disk)
    confirm(group, 1, b"seen")
    exchange_reports(group)
    group.isolate(2)
    group.transfer(1, 3)
    put_back(group[2], old)
    group.heal()
    group.tick(3, 2 * HEARTBEAT_TICKS)
    assert group[2].node.has_lost_log
    assert group[2].log_terms == group[3].log_terms


def test_log_truncated_by_a_new_leader_is_not_reported_as_lost() -> None:
    group = three()
    group.elect(1)
    confirm(group, 1, b"a")
    group.isolate(1)
    group.propose(1, b"b", b"c", b"d")
    exchange_reports(group)
    lose_leader(group)
    group.elect(2)
    group[1].restart()
    group.heal()
    group.tick(2, 4 * HEARTBEAT_TICKS)
    assert group[1].log_terms == [1, 1, 2]
    assert not group[1].node.has_lost_log


def test_held_indexes_keep_only_the_highest_index_of_each_current_peer() -> None:
    group = three()
    group.elect(1)
    node = group[1].node
    for member_id, index in ((1, 1), (2, 1), (2, 0), (3, 1), (4, 1)):
        node.note_held(member_id, index)
    assert node.held_indexes == {2: 1, 3: 1}
    group.change(1, SingleChange(ChangeKind.REMOVE, 3))
    assert node.held_indexes == {2: 1}


def group_with_one_sound_voter(size: int) -> Group:
    """Returns a group in which all disks except member 1's are rolled back to an earlier term."""
    ids = range(1, size + 1)
    group = Group(*(PromptMember(one, voters=ids, seed=one) for one in ids))
    group.elect(2)
    old = {one: copy.deepcopy(group[one].disk) for one in ids[1:]}
    group.transfer(2, 1)
    confirm(group, 1, b"order")
    group[1].restart()
    exchange_reports(group)
    for one, disk in old.items():
        put_back(group[one], disk)
    return group


@pytest.mark.parametrize("size", [2, 3, 5])
def test_newest_log_wins_by_unanimous_consent_when_too_few_members_may_vote(size: int) -> None:
    group = group_with_one_sound_voter(size)
    group.elect(1)
    confirm(group, 1, b"next")
    for member_id in range(2, size + 1):
        stored = group[member_id].disk.hard_state
        assert (stored.has_lost_log, stored.vote) == (True, 0)
        assert group[member_id].log_terms == group[1].log_terms


@pytest.mark.parametrize("size", [3, 5])
def test_consents_elect_no_leader_while_one_voter_is_unreachable(size: int) -> None:
    group = group_with_one_sound_voter(size)
    group.isolate(size)
    group.tick(1, 4 * ELECTION_TICKS)
    assert (group[1].node.role, group[1].node.term) == (Role.PRE_CANDIDATE, 2)


def test_member_does_not_consent_to_a_candidate_with_an_older_log() -> None:
    group = Group(PromptMember(1, voters=(1, 2), terms=[1]), PromptMember(2, terms=[1, 1]))
    group[1].node.note_held(2, 3)
    group.elect(1)
    assert group[2].node.has_lost_log
    assert group[1].node.role is Role.FOLLOWER


@pytest.mark.parametrize(("is_pre", "consent_term"), [(True, 2), (False, 1)])
def test_consent_for_another_term_or_election_phase_is_not_counted(
    is_pre: bool, consent_term: int
) -> None:
    def consent(*, is_pre: bool, consent_term: int) -> MsgVoteResp:
        return MsgVoteResp(
            to=1, sender=2, term=1, is_pre=is_pre, is_rejected=True, consent_term=consent_term
        )

    member = PromptMember(1, voters=(1, 2), terms=[1])
    member.campaign()
    member.step(consent(is_pre=True, consent_term=2))
    member.step(consent(is_pre=is_pre, consent_term=consent_term))
    assert member.node.role is Role.CANDIDATE
    member.step(consent(is_pre=False, consent_term=2))
    assert member.node.role is Role.LEADER
