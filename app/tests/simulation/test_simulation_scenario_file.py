"""Tests the scenario format, which is the editable text form of a plan."""

import pytest

from bitebyte_simulation.plan import LEADER, Fault, NetworkOptions, Operation, Plan
from bitebyte_simulation.plan_generation import RunOptions, expand
from bitebyte_simulation.scenario_file import ScenarioUnreadable, read_scenario, write_scenario

PLAN = Plan(
    seed=17,
    mode="safety",
    voter_count=3,
    raft={"election_ticks": 6},
    network=NetworkOptions(loss=0.1),
    faults=(Fault(at_s=0.25, kind="partition", members=(LEADER, 3), duration_s=1.2),),
    operations=(Operation(at_s=0.2, client=0, kind="order", target=1, member=2),),
)
TEXT = """\
# exactly once: key c0-1 placed an order twice
run seed=17 mode=safety voter_count=3
raft election_ticks=6
network loss=0.1
at 0.2 client 0 order target=1 member=2
at 0.25 fault partition members=leader,3 duration_s=1.2
"""


def test_scenario_lists_operations_and_faults_in_time_order() -> None:
    assert write_scenario(PLAN, ["exactly once: key c0-1 placed an order twice"]) == TEXT
    assert read_scenario(TEXT) == PLAN


@pytest.mark.parametrize(("world", "seed_count"), [("wide", 200), ("mixed", 30)])
def test_generated_plans_survive_a_scenario_round_trip(world: str, seed_count: int) -> None:
    for seed in range(seed_count):
        plan = expand(seed, RunOptions(world=world))
        assert read_scenario(write_scenario(plan)) == plan


@pytest.mark.parametrize(
    ("line", "complaint"),
    [
        ("at 0.1 fault earthquake", "line 7: 'earthquake' is none of crash, "),
        ("at 0.1 client 0 dance", "line 7: 'dance' is none of order, "),
        ("at soon fault crash", "line 7: Expected `float`, got `str` - at `$.at_s`"),
        ("at 0.1 fault crash members=one", "line 7: Expected `int`, got `str`"),
        ("at 0.1 fault crash who=1", "line 7: 'who' is none of at_s, kind, members, "),
        ("at 0.1 fault crash after=lunch", "line 7: 'lunch' is none of crash, start, "),
        ("run world=flat", "line 7: 'flat' is none of wide, small, core"),
        ("network loss", "line 7: expected name=value, found 'loss'"),
        ("crash 1", "line 7: expected run, raft, "),
    ],
)
def test_invalid_scenario_line_is_reported_with_its_number(line: str, complaint: str) -> None:
    with pytest.raises(ScenarioUnreadable) as error:
        read_scenario(TEXT + line)
    assert str(error.value).startswith(complaint)


def test_scenario_without_a_run_line_is_refused() -> None:
    with pytest.raises(ScenarioUnreadable, match="missing required field `seed`"):
        read_scenario("raft election_ticks=6")
