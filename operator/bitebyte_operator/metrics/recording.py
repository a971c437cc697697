"""Records the operator's metrics and renders them for Prometheus, in one event loop."""

import itertools
import math
from typing import Any, Final

import prometheus_client
from prometheus_client import (
    CollectorRegistry,
    Counter,
    Gauge,
    Histogram,
    PlatformCollector,
    ProcessCollector,
)
from prometheus_client.exposition import choose_encoder

from bitebyte_operator.metrics import catalogue
from bitebyte_operator.metrics.catalogue import BARCLUSTER, CATALOGUE, Metric, Outcome
from bitebyte_operator.model.cluster import BarCluster, Key
from bitebyte_operator.model.observed import Observed
from bitebyte_operator.model.status import CONDITION_TYPES, PROGRESSING, READY, StatusRecord

_VALUE_OF_CONDITION: Final = {"True": 1, "False": 0}
UNKNOWN: Final = -1


class Metrics:
    """Holds the values of the catalogue's metrics. Operator-wide series exist from startup, and a
    BarCluster's series from `begin` until `forget`."""

    def __init__(self) -> None:
        # Otherwise every counter would get an extra `_created` series.
        prometheus_client.disable_created_metrics()
        self._registry = CollectorRegistry()
        self._collectors: dict[str, Any] = {metric.name: self._make(metric) for metric in CATALOGUE}
        ProcessCollector(registry=self._registry)
        PlatformCollector(registry=self._registry)

    def exposition(self, accept: str = "") -> tuple[bytes, str]:
        """Returns the body and content type, in OpenMetrics format if the client accepts it."""
        encode, content_type = choose_encoder(accept)
        return encode(self._registry), content_type

    def series[C: Counter | Gauge | Histogram](self, metric: Metric[C], *labels: str) -> C:
        """Returns the metric's series with these label values, and creates it if needed."""
        collector = self._collectors[metric.name]
        return collector.labels(*labels) if labels else collector

    # Operator-wide metrics ------------------------------------------------------------------------

    def count_call(self, verb: str, outcome: str, duration_s: float) -> None:
        """Records one API server request."""
        self.series(catalogue.API_REQUESTS, verb, outcome).inc()
        self.series(catalogue.API_REQUEST_DURATION, verb).observe(duration_s)

    def count_event(self, kind: str, now_s: float) -> None:
        self.series(catalogue.WATCH_EVENTS, kind).inc()
        self.series(catalogue.WATCH_LAST_EVENT).set(now_s)

    # Per-BarCluster metrics -----------------------------------------------------------------------

    def begin(self, key: Key) -> None:
        """Initialises the series of a newly managed BarCluster."""
        for outcome in Outcome:
            self.series(catalogue.RECONCILES, *key, outcome)
        # Set now, so that the staleness alert also fires if no reconciliation ever succeeds.
        self.series(catalogue.LAST_SUCCESS, *key).set_to_current_time()

    def begin_reconcile(self, key: Key, now_s: float) -> None:
        """Records the start of a reconciliation. The caller must also call `end_reconcile`."""
        self.series(catalogue.RECONCILE_START, *key).set(now_s)

    def end_reconcile(self, key: Key, outcome: Outcome, duration_s: float) -> None:
        self._collectors[catalogue.RECONCILE_START.name].remove(*key)
        self.series(catalogue.RECONCILES, *key, outcome).inc()
        self.series(catalogue.RECONCILE_DURATION).observe(duration_s)

    def record_read(self, cluster: BarCluster, before: StatusRecord, *, watch_lag_s: float) -> None:
        """Records the state that was read at the start of a reconciliation."""
        key = cluster.key
        lag = cluster.generation - before.observed_generation
        self.series(catalogue.GENERATION_LAG, *key).set(lag)
        self.series(catalogue.WATCH_LAG, *key).set(watch_lag_s)
        self.series(catalogue.IS_COPY, *key).set(cluster.is_test_copy)
        self._record_conditions(key, before)
        if cluster.deletion_requested_s is not None:
            requested = self.series(catalogue.DELETION_REQUESTED, *key)
            requested.set(cluster.deletion_requested_s)

    def record(
        self, cluster: BarCluster, observed: Observed, status: StatusRecord, now_s: float
    ) -> None:
        """Records the state after a successful reconciliation."""
        key = cluster.key
        newest = observed.stateful_set.update_revision if observed.stateful_set else ""
        current = sum(pod.revision == newest for pod in observed.pods)
        members = {
            "desired": cluster.spec.replicas,
            "pods": status.replicas,
            "ready": status.ready_replicas,
            "current": current,
            "voters": status.voters,
            "learners": status.learners,
        }
        for state, count in members.items():
            self.series(catalogue.MEMBERS, *key, state).set(count)
        self._record_conditions(key, status)
        progressing = status.condition(PROGRESSING)
        phase_now = progressing.reason if progressing is not None else ""
        for phase in catalogue.PHASES:
            self.series(catalogue.PHASE, *key, phase).set(phase == phase_now)
        is_upgrading = current < len(observed.pods) or phase_now == "Upgrading"
        self.series(catalogue.UPGRADE_IN_PROGRESS, *key).set(is_upgrading)
        tolerance = math.nan if status.are_members_unreachable else status.fault_tolerance
        self.series(catalogue.FAULT_TOLERANCE, *key).set(tolerance)
        self.series(catalogue.GENERATION_LAG, *key).set(0)
        self.series(catalogue.LAST_SUCCESS, *key).set(now_s)

    def record_change(self, before: StatusRecord, after: StatusRecord, now_s: float) -> None:
        """Records the convergence time if a status update has made the cluster ready."""
        previous, current = before.condition(READY), after.condition(READY)
        if previous and current and previous.status != "True" and current.status == "True":
            duration_s = max(0.0, now_s - previous.last_transition_s)
            self.series(catalogue.CONVERGENCE_DURATION).observe(duration_s)

    def _record_conditions(self, key: Key, status: StatusRecord) -> None:
        for condition in filter(None, map(status.condition, CONDITION_TYPES)):
            value = _VALUE_OF_CONDITION.get(condition.status, UNKNOWN)
            self.series(catalogue.CONDITION, *key, condition.type).set(value)

    def forget(self, key: Key) -> None:
        """Removes all series of a deleted BarCluster."""
        labels = dict(zip((label.name for label in BARCLUSTER), key, strict=True))
        for metric in CATALOGUE:
            if metric.is_per_cluster:
                self._collectors[metric.name].remove_by_labels(labels)

    def _make(self, metric: Metric[Any]) -> Counter | Gauge | Histogram:
        buckets = {"buckets": metric.buckets} if metric.buckets else {}
        collector = metric.collector(
            metric.name, metric.help, metric.label_names, registry=self._registry, **buckets
        )
        if metric.labels and not metric.is_per_cluster:
            for values in itertools.product(*(label.values for label in metric.labels)):
                collector.labels(*values)
        return collector
