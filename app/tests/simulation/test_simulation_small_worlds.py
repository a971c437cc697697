"""Tests the `small` and `core` worlds, their event-triggered faults and their coverage."""

import os
import subprocess
import sys

import pytest

from bitebyte_simulation.plan_generation import RunOptions, expand
from bitebyte_simulation.run import run_plan, run_seed
from bitebyte_simulation.run_coverage import PAIR_TRANSITIONS_MAX, CoverageTracker, pairs_in
from bitebyte_simulation.scenario_file import read_scenario
from bitebyte_simulation.trace import Committed, Compacted, Stopped
from bitebyte_simulation.trace_text import TraceText

pytestmark = pytest.mark.part("components", order=2)


_PRINT_DIGESTS = """
from bitebyte_simulation.plan_generation import RunOptions
from bitebyte_simulation.run import run_seed
print([run_seed(seed, RunOptions(world="mixed")).digest for seed in range(6)])
"""

LAGGING = """
run seed=1 mode=safety world=core voter_count=3 fault_s=4
bounds KEPT_ENTRIES_MAX=0
at 0 fault partition members=3 duration_s=3
at 2 client 0 order member=1
"""


@pytest.mark.part("search", cases=["long"], order=4)
@pytest.mark.parametrize("seeds", [range(15), range(15, 60)], ids=["short", "long"])
def test_core_and_small_worlds_violate_no_invariant(seeds: range) -> None:
    outcomes = [run_seed(seed, RunOptions(world="mixed")) for seed in seeds]
    assert [(one.plan.seed, one.violation) for one in outcomes if not one.is_ok] == []
    assert {one.plan.world for one in outcomes} == {"core", "small"}
    assert sum(one.snapshots for one in outcomes) > len(outcomes)


@pytest.mark.parametrize(
    ("world", "seed"),
    [("small", 3473), ("core", 3319), ("core", 7986)],
    ids=[
        "acknowledged-with-the-write-that-replaces-it",
        "commit-told-by-a-snapshot-that-waited",
        "handed-to-another-and-back-within-a-tick",
    ],
)
def test_rare_but_correct_behaviour_is_not_reported_as_a_violation(world, seed) -> None:
    assert run_seed(seed, RunOptions(world=world)).violation is None


def test_small_world_seed_gives_the_same_run_under_any_hash_seed() -> None:
    command = [sys.executable, "-c", _PRINT_DIGESTS]
    other = subprocess.check_output(command, env={**os.environ, "PYTHONHASHSEED": "1"}, text=True)
    assert other == f"{[run_seed(seed, RunOptions(world='mixed')).digest for seed in range(6)]}\n"


def test_event_triggered_fault_hits_the_member_at_the_time_of_the_event() -> None:
    trace = TraceText()
    scenario = LAGGING + "at 0 fault crash members=here duration_s=0.1 after=snapshot_accepted"
    assert run_plan(read_scenario(scenario), trace).is_ok
    arrived = next(line for line in trace.lines if "-> 3: MsgSnap" in line)
    (died,) = (line for line in trace.lines if line.endswith(" dies"))
    assert died.endswith("member 3 dies")
    assert died.split()[0] == arrived.split()[0]  # the first field is the time


def test_event_triggered_fault_does_not_begin_without_its_event() -> None:
    scenario = LAGGING + "at 0 fault crash members=here after=change_appended"
    assert run_plan(read_scenario(scenario)).crashes == 0


@pytest.mark.parametrize(
    ("between", "member", "pairs"),
    [
        (PAIR_TRANSITIONS_MAX - 1, 1, {("compaction", "crash")}),
        (PAIR_TRANSITIONS_MAX, 1, set()),
        (0, 2, set()),
    ],
)
def test_events_form_a_pair_only_if_close_together_on_one_member(between, member, pairs) -> None:
    transitions = [
        *(Committed(member=one, index=1) for one in (1, 2)),
        Compacted(member=1, through_index=1),
        *[Committed(member=1, index=2)] * between,
        Stopped(member=member),
    ]
    assert pairs_in(transitions) == pairs


def test_coverage_tracks_reached_lines_without_changing_the_run() -> None:
    reach = CoverageTracker()
    assert any(file.endswith("node/apply/applier.py") for file in reach.lines)
    (file,) = (file for file in reach.lines if file.endswith("raft/snapshots.py"))
    reach.run(read_scenario("run seed=1 mode=safety world=core voter_count=3 fault_s=1"))
    without_snapshot = set(reach.missed[file])
    reach.run(read_scenario(LAGGING))
    assert reach.missed[file] < without_snapshot < reach.lines[file]
    assert reach.pair_runs["snapshot_accepted", "snapshot_installed"] == 1
    plan = expand(0, RunOptions(world="core"))
    assert reach.run(plan).digest == run_plan(plan).digest
