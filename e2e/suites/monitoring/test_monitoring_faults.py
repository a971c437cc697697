"""Each fault fires exactly its own alerts, and the dashboards distinguish it from other faults.

The test depends on timing and fails on a busy machine, so it does not gate changes. To run one
fault: `pytest e2e/suites/monitoring -k LEADER_KILLED`.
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
"""The length of the fault-free period. PostgreSQL's counters are sampled less often than the
rate window, so their rates form a sawtooth, and the period must cover a whole cycle."""

pytestmark = [pytest.mark.part("monitoring-faults"), pytest.mark.timeout(600)]
"""The timeout allows for the cluster's startup and for the previous test's alerts to resolve."""


@pytest.fixture(scope="module")
def monitored(seed: int, tmp_path_factory: pytest.TempPathFactory) -> Iterator[MonitoredCluster]:
    with running_monitored_cluster(tmp_path_factory.mktemp("monitor"), seed=seed) as monitored:
        monitored.calm_s = CALM_S
        yield monitored


@pytest.fixture(scope="module")
def cause(monitored: MonitoredCluster, seed: int) -> Iterator[Callable[[Fault], None]]:
    """Yields a function that injects a fault while guests order."""
    with monitored.opened(seed=seed) as cause:
        yield cause


@pytest.mark.parametrize("fault", [Fault.ORDERS, *CAUSES])
def test_a_fault_fires_its_alerts_and_moves_its_panels(
    monitored: MonitoredCluster, cause: Callable[[Fault], None], fault: Fault
) -> None:
    if fault is not Fault.ORDERS:  # Orders have been arriving since the start.
        cause(fault)
    fired, promised = monitored.fired(fault), alerts_of(fault)
    wrong = [f"{name} does not fire" for name in promised - fired]
    wrong += [f"{name} fires" for name in fired - promised]
    wrong += [claim for panel in PANELS for claim in panel_violations_for(monitored, panel, fault)]
    assert not wrong, "\n".join([monitored.alert_timeline(fault), *wrong])
