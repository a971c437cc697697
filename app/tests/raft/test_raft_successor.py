"""Tests how a leader chooses its successor, at any point in its quorum check interval."""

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
def test_successor_is_the_live_voter_at_every_tick(
    group: Group, dead: int, alive: int, dies_at_tick: int
) -> None:
    group.tick(1, dies_at_tick)
    group.isolate(dead)
    group.tick(1, HEARTBEATS_MISSED_MAX * group[1].node.core.config.heartbeat_ticks)
    for _ in range(3 * ELECTION_TICKS):
        unanswered = group[1].tick()
        assert group[1].node.best_successor() == alive
        group.deliver(unanswered)


def test_successor_with_the_longest_log_is_preferred_over_the_lowest_id(group: Group) -> None:
    assert group[1].node.best_successor() == 2
    group.is_lost = lambda message: message.to == 2 and isinstance(message, MsgApp)
    group.propose(1, b"not for the second")
    assert group[1].node.best_successor() == 3


def test_dead_voter_is_not_chosen_even_if_it_is_the_only_allowed_successor(group: Group) -> None:
    assert group[1].node.best_successor([3]) == 3
    group.isolate(3)
    group.tick(1, 2 * ELECTION_TICKS)
    assert group[1].node.best_successor([3]) == NONE_ID


def test_follower_lets_the_leader_choose_the_successor(group: Group) -> None:
    assert group[2].node.best_successor() == NONE_ID
    group.is_lost = lambda message: message.to == 2 and isinstance(message, MsgApp)
    group.propose(1, b"not for the second")
    group[2].node.ask_leader_to_hand_over()
    group.deliver(group[2].tick())
    assert group[3].node.role is Role.LEADER
