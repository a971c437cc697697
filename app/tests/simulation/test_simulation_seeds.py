"""Simulator seeds violate no invariant, are reproducible, and detect planted bugs."""

import functools
import os
import subprocess
import sys
from collections.abc import Callable

import pytest

from bitebyte.domain.orders import placement as ordering
from bitebyte.node.types import NodeOptions
from bitebyte.raft.log import RaftLog
from bitebyte_simulation.plan_generation import RunOptions, expand
from bitebyte_simulation.run import run_seed
from bitebyte_simulation.world import World

DETERMINISM_SEEDS = range(6)
_PRINT_DIGESTS = """
from bitebyte_simulation.run import run_seed
print([run_seed(seed).digest for seed in range(6)])
"""

unmodified_run = functools.cache(run_seed)
"""Caches runs for the tests that plant no bug."""

Plant = Callable[[pytest.MonkeyPatch], None]


@pytest.mark.part("components", order=2)
def test_seed_gives_the_same_run_under_any_hash_seed() -> None:
    outputs = {
        subprocess.run(
            [sys.executable, "-c", _PRINT_DIGESTS],
            env={**os.environ, "PYTHONHASHSEED": hash_seed},
            check=True,
            capture_output=True,
            text=True,
        ).stdout
        for hash_seed in ("1", "2")
    }
    assert outputs == {f"{[unmodified_run(seed).digest for seed in DETERMINISM_SEEDS]}\n"}


@pytest.mark.part("components")
def test_seeds_pass_and_exercise_faults_elections_and_crashes() -> None:
    outcomes = [unmodified_run(seed) for seed in range(10)]
    assert [outcome.violation for outcome in outcomes] == [None] * 10
    assert all(outcome.step_count >= 2_000 for outcome in outcomes)
    assert all(len(outcome.plan.faults) >= 2 for outcome in outcomes)
    assert all(outcome.answered > 20 for outcome in outcomes)
    assert sum(outcome.elections for outcome in outcomes) > 15
    assert sum(outcome.crashes for outcome in outcomes) > 10
    assert {outcome.plan.mode for outcome in outcomes} == {"safety", "liveness"}


def test_some_seeds_run_nodes_on_their_default_settings() -> None:
    world = World(expand(4, RunOptions()))
    world.run(until_s=0.01)
    life = world.members[1].life
    world.close()
    assert life.node.options == NodeOptions()
    assert life.process.raw.core.config == NodeOptions().raft_config(1)
    assert world.plan.bounds == {}


def _vote_for_short_logs(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(RaftLog, "is_up_to_date", lambda *_: True)


def _forget_idempotency_keys(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(ordering, "apply_once", lambda view, command, run, _: run(view, command))


@pytest.mark.parametrize(
    ("plant", "invariants"),
    [
        (
            _vote_for_short_logs,
            {"a vote goes to the first whose log is at least as up-to-date (§5.2, §5.4.1)"},
        ),
        (_forget_idempotency_keys, {"exactly once", "linearizable history"}),
    ],
)
def test_simulator_detects_a_planted_bug(
    plant: Plant, invariants: set[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    plant(monkeypatch)
    found = next((o.violation for o in map(run_seed, range(60)) if o.violation is not None), None)
    assert found is not None
    assert found.invariant in invariants
