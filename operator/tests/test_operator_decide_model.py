"""Model-checks `decide`: no reachable state violates a safety rule, and the user's spec can
still be reached from each of them.

See `decide_world` for the model and its faults, and `test_operator_decide_deep` for larger
scenarios.
"""

import pytest
from decide_events import progress
from decide_explore import begin, explore
from decide_observations import decision_in
from decide_scenarios import SHALLOW
from decide_steps import act
from decide_world import DesiredSpec, Scenario

pytestmark = pytest.mark.part("operator-model")


@pytest.mark.part("product", cases=["replace the leader"], order=9)
@pytest.mark.parametrize("scenario", SHALLOW, ids=lambda scenario: scenario.name)
def test_invariants_hold_in_every_reachable_state(scenario: Scenario) -> None:
    found = explore(scenario)
    assert not found.broken, "\n".join([found.broken, *found.path])
    assert found.goals or not scenario.must_converge


def test_exploration_visits_many_states() -> None:
    """An exploration that visited nothing would pass the other tests."""
    assert sum(explore(scenario).worlds for scenario in SHALLOW[:4]) > 500


def test_fault_free_creation_of_three_members_takes_the_expected_steps() -> None:
    scenario = Scenario("create", (DesiredSpec(3, policy="Delete"),))
    world, steps = begin(scenario), []
    while (decision := decision_in(world, scenario)).rule != "rest":
        after = act(decision, world, world, scenario)
        if after.status != world.status or after != world:
            steps.append(type(decision.step).__name__)
        moved = next(progress(after, scenario), None)
        assert after != world or moved is not None, "the operator makes no progress"
        world = after if after != world or moved is None else moved[1]
    assert [step for step in steps if step != "Wait"] == [
        "LatchClusterId",
        "AddFinalizer",
        "ApplyObjects",
        "LatchBootstrap",
        "OrderBootstrap",
        "SetReplicas",
        "AddLearner",
        "AddLearner",
    ]
