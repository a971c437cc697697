"""Model-checks `decide` on scenarios that are too large for `test_operator_decide_model.py`."""

import pytest
from decide_explore import explore
from decide_scenarios import DEEP
from decide_world import Scenario

pytestmark = pytest.mark.part("search", order=1)


WORLDS_MAX = 400_000
"""About this many states fit in the memory of a small machine."""
TIMEOUT_S = 3600
"""This only catches a hang. The largest scenario takes about ten minutes on an idle core."""


@pytest.mark.timeout(TIMEOUT_S)
@pytest.mark.parametrize("scenario", DEEP, ids=lambda scenario: scenario.name)
def test_invariants_hold_in_every_state_of_a_deep_scenario(scenario: Scenario) -> None:
    found = explore(scenario, worlds_max=WORLDS_MAX)
    assert not found.broken, "\n".join([found.broken, *found.path])
