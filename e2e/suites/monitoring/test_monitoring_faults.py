"""Each fault fires exactly its alerts, and boards tell it from the others.

Whether a change lands does not depend on it: it compares seconds, and a busy machine makes it fail.
To look at one fault alone: `pytest e2e/suites/monitoring -k LEADER_KILLED`.
"""

from collections.abc import Callable, Iterator

import pytest

from bitebyte.main import database_probe
from bitebyte_e2e.monitoring.monitored_cluster import (
    PANELS,
    MonitoredCluster,
    alerts_of,
    running_monitored_cluster,
)
from bitebyte_e2e.monitoring.monitored_faults import CAUSES
from bitebyte_e2e.monitoring.panel_checks import panel_violations_for
from bitebyte_monitoring.faults import Fault

CALM_S = 2 * database_probe.INTERVAL_S + 1
"""PostgreSQL's counters are sampled less often than this Prometheus's rate window is long. Their
rates are therefore a sawtooth, all of which the calm period must see."""

pytestmark = [pytest.mark.part("monitoring-faults"), pytest.mark.timeout(600)]
"""The first test also waits for the bar to open, each for the alerts of the one before to end."""


@pytest.fixture(scope="module")
def monitored(seed: int, tmp_path_factory: pytest.TempPathFactory) -> Iterator[MonitoredCluster]:
    with running_monitored_cluster(tmp_path_factory.mktemp("monitor"), seed=seed) as monitored:
        monitored.calm_s = CALM_S
        yield monitored


@pytest.fixture(scope="module")
def cause(monitored: MonitoredCluster, seed: int) -> Iterator[Callable[[Fault], None]]:
    """Guests order meanwhile."""
    with monitored.opened(seed=seed) as cause:
        yield cause


@pytest.mark.parametrize("fault", [Fault.ORDERS, *CAUSES])
def test_a_fault_fires_its_alerts_and_moves_its_panels(
    monitored: MonitoredCluster, cause: Callable[[Fault], None], fault: Fault
) -> None:
    if fault is not Fault.ORDERS:  # they have come since the doors are open
        cause(fault)
    fired, promised = monitored.fired(fault), alerts_of(fault)
    wrong = [f"{name} does not fire" for name in promised - fired]
    wrong += [f"{name} fires" for name in fired - promised]
    wrong += [claim for panel in PANELS for claim in panel_violations_for(monitored, panel, fault)]
    assert not wrong, "\n".join([monitored.alert_timeline(fault), *wrong])
