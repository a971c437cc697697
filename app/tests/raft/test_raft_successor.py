"""Whom a leader hands over to, whoever asks and whenever in its quorum check's period."""

import pytest
from prompt_member import ELECTION_TICKS, Group, three

from bitebyte.raft.messages import MsgApp
from bitebyte.raft.transfer import HEARTBEATS_MISSED_MAX
from bitebyte.raft.types import NONE_ID, Role


@pytest.fixture
def group() -> Group:
    group = three()
    group.elect(1)
    return group


@pytest.mark.parametrize("dies_at_tick", range(ELECTION_TICKS))
@pytest.mark.parametrize(("dead", "alive"), [(2, 3), (3, 2)])
def test_the_living_voter_is_chosen_at_every_tick(
    group: Group, dead: int, alive: int, dies_at_tick: int
) -> None:
    group.tick(1, dies_at_tick)
    group.isolate(dead)
    group.tick(1, HEARTBEATS_MISSED_MAX * group[1].node.core.config.heartbeat_ticks)
    for _ in range(3 * ELECTION_TICKS):
        unanswered = group[1].tick()
        assert group[1].node.best_successor() == alive
        group.deliver(unanswered)


def test_the_longest_log_comes_before_the_lowest_id(group: Group) -> None:
    assert group[1].node.best_successor() == 2
    group.is_lost = lambda message: message.to == 2 and isinstance(message, MsgApp)
    group.propose(1, b"not for the second")
    assert group[1].node.best_successor() == 3


def test_a_limited_choice_never_falls_on_a_dead_voter(group: Group) -> None:
    assert group[1].node.best_successor([3]) == 3
    group.isolate(3)
    group.tick(1, 2 * ELECTION_TICKS)
    assert group[1].node.best_successor([3]) == NONE_ID


def test_a_follower_leaves_the_choice_to_its_leader(group: Group) -> None:
    assert group[2].node.best_successor() == NONE_ID
    group.is_lost = lambda message: message.to == 2 and isinstance(message, MsgApp)
    group.propose(1, b"not for the second")
    group[2].node.ask_leader_to_hand_over()
    group.deliver(group[2].tick())
    assert group[3].node.role is Role.LEADER
