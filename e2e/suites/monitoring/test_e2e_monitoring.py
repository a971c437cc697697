"""What an engineer sees of a bar, on real nodes and by a real Prometheus: every query of the boards
has an answer.

That panels move on their fault, and which alerts fire, is in `e2e/suites/monitoring`.
"""

from collections.abc import Iterator

import pytest

from bitebyte_e2e.evening import PANELS, Evening, running_evening
from bitebyte_e2e.moving_panels import answers
from bitebyte_monitoring.alerts import GROUPS
from bitebyte_monitoring.faults import Fault
from bitebyte_monitoring.panels import Panel, Query
from bitebyte_monitoring.rules import Recording

by_title = pytest.mark.parametrize("panel", PANELS, ids=lambda panel: panel.title)

pytestmark = pytest.mark.timeout(600)
"""The first test waits for the whole evening."""


@pytest.fixture(scope="module")
def evening(seed: int, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Evening]:
    """Plays the whole evening once; the tests look back on it."""
    with running_evening(tmp_path_factory.mktemp("evening"), seed=seed) as evening:
        with evening.opened(seed=seed) as cause:
            cause(Fault.LEADER_KILLED)
            cause(Fault.SOLD_OUT)
        yield evening


@by_title
def test_every_query_of_a_panel_has_an_answer(evening: Evening, panel: Panel) -> None:
    for query in panel.queries:
        assert answers(evening, query, evening.whole), query.expr


def test_every_rule_has_an_answer(evening: Evening) -> None:
    """Of those that keep a ratio for the alerts."""
    for group in GROUPS:
        for rule in group.rules:
            if isinstance(rule, Recording):
                assert answers(evening, Query(rule.record), evening.whole), rule.record
