"""A cluster that Prometheus scrapes while faults are injected one at a time."""

import contextlib
import time
from collections.abc import Callable, Generator
from pathlib import Path
from typing import Final

from bitebyte_e2e.manual.runbook_shell import RunbookShell, backup_options
from bitebyte_e2e.monitoring.fault_record import FaultRecord, observe_for
from bitebyte_e2e.monitoring.monitored_faults import (
    CAUSES,
    FaultContext,
    following,
    open_monitored_bar,
    ordering,
)
from bitebyte_e2e.monitoring.panel_checks import shows_fault
from bitebyte_e2e.monitoring.prometheus import RATE_WINDOW_S, Prometheus, Target, running_prometheus
from bitebyte_e2e.nodes.cluster import Cluster, running_cluster
from bitebyte_e2e.waiting import pause, wait_until
from bitebyte_monitoring.alerts import ALERTS, GROUPS
from bitebyte_monitoring.boards import BOARDS
from bitebyte_monitoring.expressions import NODES
from bitebyte_monitoring.faults import Fault
from bitebyte_monitoring.rules import rules_document

HASTENED_BY: Final = 12.0
"""Alert durations are divided by this factor, so that five minutes become 25 seconds."""

THINK_S_MAX: Final = 0.4
"""This gives about ten orders a second, enough for every query to return data. At full speed,
the orders alone would make the WAL rate vary more than a fault may."""

ORDERS_MIN: Final = 20
"""The number of orders to confirm before checking panels. A busy machine takes seconds for them."""

PANELS: Final = [panel for board in BOARDS if board.job == NODES for panel in board.panels]
"""The panels of the node dashboards."""

BACKED_UP: Final = "max(bitebyte_backup_last_verified_timestamp_seconds)"
OLDEST_COUNT: Final = "min(bitebyte_pg_last_collection_timestamp_seconds)"


class MonitoredCluster(FaultRecord):
    """A cluster, with the record of its faults and alerts."""

    def __init__(self, cluster: Cluster, prometheus: Prometheus) -> None:
        super().__init__(prometheus)
        self.cluster = cluster
        self.scene: FaultContext | None = None
        """Set once the bar has been opened."""

    @contextlib.contextmanager
    def opened(self, *, seed: int) -> Generator[Callable[[Fault], None]]:
        """Opens a bar and runs an order workload. Yields a function that injects, records and
        ends a fault."""
        # Deriving the backup key and the first backup can starve a node, which then responds 503.
        self._wait_beyond(BACKED_UP, 0, what="the leader has a verified backup")
        self.scene = scene = FaultContext(self.cluster, open_monitored_bar(self.cluster))
        self._wait_seen()
        pause(RATE_WINDOW_S + 2)  # Rates still include the bar's setup.
        before = observe_for(self.calm_s)
        with ordering(scene, seed=seed, think_s_max=THINK_S_MAX) as guests, following(scene):
            wait_until(
                lambda: guests.history.summary()["confirmed"] >= ORDERS_MIN,
                what="guests order",
            )
            self.wait_counted()
            self.record(Fault.ORDERS, before, time.time(), lambda: self._is_seen(Fault.ORDERS))

            def cause(fault: Fault) -> None:
                # The baseline is valid only once Prometheus scrapes all nodes.
                self._wait_seen()
                self.inject(fault, CAUSES[fault](scene), is_seen=lambda: self._is_seen(fault))

            yield cause

    def _is_seen(self, fault: Fault) -> bool:
        """Returns whether every alert and panel that declares this fault has shown it."""
        return alerts_of(fault) <= self.fired(fault) and all(
            shows_fault(self, panel, fault) for panel in PANELS if fault in panel.moved_by
        )

    def _wait_seen(self) -> None:
        wait_until(self.prometheus.are_targets_up, what="all nodes are seen")

    def wait_counted(self) -> None:
        """Waits until Prometheus has fresh stock metrics from all nodes, which collect them
        every few seconds."""
        self._wait_beyond(OLDEST_COUNT, time.time(), what="all nodes have counted their stock")

    def _wait_beyond(self, query: str, bound: float, *, what: str) -> None:
        def is_beyond() -> bool:
            now_s = time.time()
            found = self.prometheus.query_range(query, start_s=now_s, end_s=now_s)
            return any(series.values[-1] > bound for series in found)

        wait_until(is_beyond, what=what)


def alerts_of(fault: Fault) -> set[str]:
    """Returns the names of the alerts that must fire on this fault."""
    return {alert.name for alert in ALERTS if fault in alert.fires_on}


def targets_of(cluster: Cluster) -> list[Target]:
    labels = {"barcluster": "night-owl"}  # Without a namespace, no operator is expected.
    return [
        Target(f"127.0.0.1:{spec.metrics_port}", "bitebyte", spec.name, labels)
        for spec in cluster.specs
    ]


@contextlib.contextmanager
def running_monitored_cluster(folder: Path, *, seed: int) -> Generator[MonitoredCluster]:
    """Runs three nodes and a Prometheus with all alert rules, whose durations are shortened."""
    rules = rules_document(GROUPS, hastened_by=HASTENED_BY)
    options = backup_options(folder / "cluster")
    with (
        running_cluster(folder / "cluster", seed=seed, arguments=options) as cluster,
        running_prometheus(folder / "prometheus", targets_of(cluster), rules) as prometheus,
    ):
        RunbookShell(cluster, "node-2").type('bitebyte backup create --data-dir "$MEMBER_DATA"')
        yield MonitoredCluster(cluster, prometheus)
