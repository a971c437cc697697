"""The faults of `make nemesis` follow from the seed, and stay within what BiteByte promises."""

import random
from itertools import combinations

from bitebyte_nemesis.faults import INJECTIONS
from bitebyte_nemesis.schedule import KINDS, choose_victims, draw_episodes

EPISODES = [episode for seed in range(2000) for episode in draw_episodes(seed, KINDS)]


def test_a_seed_says_what_happens_and_another_says_something_else() -> None:
    assert draw_episodes(7, KINDS) == draw_episodes(7, set(KINDS)) != draw_episodes(8, KINDS)


def test_every_kind_happens_and_can_be_made() -> None:
    drawn = {fault.kind for episode in EPISODES for fault in episode.faults}
    assert drawn == KINDS.keys() == INJECTIONS.keys()


def test_all_kinds_meet_but_those_of_one_family_and_the_old_volume() -> None:
    met = {
        frozenset((one.kind, other.kind))
        for episode in EPISODES
        for one, other in combinations(episode.faults, 2)
    }
    assert met == {
        frozenset((one, other))
        for one, other in combinations(KINDS.keys() - {"old-volume"}, 2)
        if KINDS[one].family != KINDS[other].family
    }


def test_with_one_kind_episodes_count_its_faults() -> None:
    for episode in draw_episodes(1, ["power-cut-all"]):
        assert [(f.kind, f.victims) for f in episode.faults] == [("power-cut-all", "all")]


def test_power_comes_back_at_once_only_where_all_cuts_are_of_all_machines() -> None:
    assert {one.faults[0].hold_s for one in draw_episodes(1, ["power-cut-all"])} == {0}
    assert all(fault.hold_s > 0 for episode in EPISODES for fault in episode.faults)


def test_victims_are_who_their_word_says() -> None:
    chance = random.Random(1)
    assert choose_victims("leader", "abcde", "c", chance) == ["c"]
    assert choose_victims("follower", "abcde", "c", chance) != ["c"]
    assert len(choose_victims("minority", "abcd", None, chance)) == 1
    assert len(choose_victims("majority", "abcd", None, chance)) == 3
