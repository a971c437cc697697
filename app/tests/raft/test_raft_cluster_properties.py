"""Clusters under random faults keep the safety properties of the paper's Figure 3, and recover.

A failing seed appears in the test's id and message. `seeded_cluster` lists the checks.
"""

import pytest
from seeded_cluster import SeededCluster

MOVES = 6000


def run(seed: int, size: int) -> SeededCluster:
    cluster = SeededCluster(seed, size)
    try:
        for _ in range(MOVES):
            cluster.move()
        cluster.recover()
    except AssertionError as error:
        error.add_note(f"seed {seed}, {size} members, options {cluster.options}")
        raise
    return cluster


@pytest.mark.part("components", order=1)
@pytest.mark.parametrize("seed", range(8, 80))
def test_three_members_stay_safe_and_recover(seed: int) -> None:
    run(seed, size=3)


@pytest.mark.part("components", order=1)
@pytest.mark.parametrize("seed", range(1000, 1020))
def test_five_members_stay_safe_and_recover(seed: int) -> None:
    run(seed, size=5)


def test_first_seeds_stay_safe_and_exercise_elections_commits_reads_and_fetches() -> None:
    clusters = [run(seed, size=3) for seed in range(8)]
    assert sum(cluster.judge.terms_led for cluster in clusters) > 8, "leaders change"
    assert sum(len(cluster.judge.committed) for cluster in clusters) > 100, "entries commit"
    assert sum(cluster.judge.reads_judged for cluster in clusters) > 50, "reads are answered"
    assert sum(cluster.counts["fetched"] for cluster in clusters) > 10, "slow peers need the disk"


def test_same_seed_gives_the_same_trace() -> None:
    first, again, other = (run(seed, size=3).trace.digest() for seed in (7, 7, 8))
    assert first == again != other
