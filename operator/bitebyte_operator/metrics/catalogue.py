"""Defines all operator metrics. Their names are stable, because dashboards and alerts use them."""

import dataclasses
import enum
from typing import Any, Final

import msgspec
from prometheus_client import Counter, Gauge, Histogram

from bitebyte_operator.model.status import CONDITION_TYPES
from bitebyte_operator.model.steps import Step, Wait

RECONCILE_BUCKETS_S: Final = (0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 2.5, 5.0, 10.0, 30.0, 60.0)
CALL_BUCKETS_S: Final = (0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 2.5, 5.0)
"""The last bucket is the request timeout."""
CONVERGENCE_BUCKETS_S: Final = (5.0, 15.0, 30.0, 60.0, 120.0, 300.0, 600.0, 1800.0, 3600.0)
"""The 300 s bucket matches the service level objective."""

VERBS: Final = ("get", "list", "create", "update", "patch", "delete")
CALL_OUTCOMES: Final = ("ok", "not_found", "conflict", "refused", "forbidden", "unavailable")
PHASES: Final = (
    "Creating",
    "ScalingUp",
    "ScalingDown",
    "Upgrading",
    "Repairing",
    "Recovering",
    "Stopping",
    "Waking",
    "Deleting",
    "Applying",
    "ScaleUpRefused",
    "ScaleDownRefused",
    "UpgradeRefused",
    "DowngradeRefused",
    "ReleaseCheckFailed",
    "AwaitingConsent",
    "RepairRefused",
    "StorageChangeRefused",
    "OrderRefused",
    "ProgressDeadlineExceeded",
    "Settled",
    "Paused",
    "Hibernated",
)
"""The reasons of the Progressing condition."""


class Outcome(enum.StrEnum):
    SUCCESS = "success"
    CONFLICT = "conflict"
    ERROR = "error"
    BUG = "bug"


class Kind(enum.StrEnum):
    """A Prometheus metric type."""

    COUNTER = "counter"
    GAUGE = "gauge"
    HISTOGRAM = "histogram"


class Label(msgspec.Struct, frozen=True):
    """A label and its possible values. The two labels that identify a BarCluster list none."""

    name: str
    values: tuple[str, ...] = ()


BARCLUSTER: Final = (Label("resource_namespace"), Label("resource_name"))
"""The names are prefixed because Prometheus sets `namespace` to the operator's own namespace."""


@dataclasses.dataclass(frozen=True)
class Metric[Collector: Counter | Gauge | Histogram]:
    """One catalogue entry. A histogram's series add `_bucket`, `_sum` or `_count` to `name`."""

    collector: type[Collector]
    name: str
    help: str
    labels: tuple[Label, ...] = ()
    buckets: tuple[float, ...] = ()

    def __post_init__(self) -> None:
        assert self.name.endswith("_total") == (self.kind is Kind.COUNTER), self.name
        assert self.name.endswith("_seconds") or self.kind is not Kind.HISTOGRAM, self.name
        CATALOGUE.append(self)

    @property
    def kind(self) -> Kind:
        return Kind(self.collector.__name__.lower())

    @property
    def label_names(self) -> tuple[str, ...]:
        return tuple(label.name for label in self.labels)

    @property
    def is_per_cluster(self) -> bool:
        """Whether the metric has separate series for each BarCluster."""
        return self.labels[: len(BARCLUSTER)] == BARCLUSTER


CATALOGUE: Final[list[Metric[Any]]] = []
"""Every metric, in the order of definition."""


# Operator-wide metrics ---------------------------------------------------------------------------

IS_LEADER: Final = Metric(
    Gauge,
    "bitebyte_operator_is_leader",
    "1 for the active operator, which holds the Lease; 0 for a standby.",
)
RECONCILE_DURATION: Final = Metric(
    Histogram,
    "bitebyte_operator_reconcile_duration_seconds",
    "Duration of one BarCluster reconciliation: observe, decide, update the status and take one "
    "step.",
    buckets=RECONCILE_BUCKETS_S,
)
CONVERGENCE_DURATION: Final = Metric(
    Histogram,
    "bitebyte_operator_convergence_duration_seconds",
    "Time for a BarCluster to reach its desired state after creation, a spec change or the loss "
    "of a pod. Recorded when it gets there.",
    buckets=CONVERGENCE_BUCKETS_S,
)
STEPS: Final = Metric(
    Counter,
    "bitebyte_operator_steps_total",
    "Reconciliation steps taken, by type.",
    (Label("step", tuple(step.__name__ for step in Step.__subclasses__() if step is not Wait)),),
)
API_REQUESTS: Final = Metric(
    Counter,
    "bitebyte_operator_api_requests_total",
    "Kubernetes API requests, excluding watches. `conflict`: concurrent update. `refused`: "
    "rejected by a schema, an immutable field or an admission policy. `forbidden`: denied by "
    "RBAC. `unavailable`: timeout or server error.",
    (Label("verb", VERBS), Label("outcome", CALL_OUTCOMES)),
)
API_REQUEST_DURATION: Final = Metric(
    Histogram,
    "bitebyte_operator_api_request_duration_seconds",
    "Duration of Kubernetes API requests, excluding watches.",
    (Label("verb", VERBS),),
    buckets=CALL_BUCKETS_S,
)
WATCH_EVENTS: Final = Metric(
    Counter,
    "bitebyte_operator_watch_events_total",
    "Watch events received for BarClusters and the objects they own.",
    (Label("kind", ("barcluster", "owned")),),
)
WATCH_LAST_EVENT: Final = Metric(
    Gauge,
    "bitebyte_operator_watch_last_event_timestamp_seconds",
    "Time of the last watch event. An old value is normal when nothing changes; use "
    "`bitebyte_operator_watch_lag_seconds` to detect a stalled watch.",
)
SKIPPED_NAMESPACES: Final = Metric(
    Gauge,
    "bitebyte_operator_skipped_namespaces",
    "Namespaces in `watchNamespaces` that the active operator skips, because they are deleted or "
    "lack its Role. It logs their names as `operator.namespace_skipped`.",
)

# Per-BarCluster metrics --------------------------------------------------------------------------

RECONCILES: Final = Metric(
    Counter,
    "bitebyte_operator_reconciles_total",
    "Reconciliations of the BarCluster. `conflict`: a harmless concurrent update. `error`: a "
    "request to the API server or a member failed. `bug`: an unexpected exception; the log has "
    "the traceback.",
    (*BARCLUSTER, Label("outcome", tuple(Outcome))),
)
RECONCILE_START: Final = Metric(
    Gauge,
    "bitebyte_operator_reconcile_start_timestamp_seconds",
    "Start time of the reconciliation in progress; absent when there is none. Use it to detect a "
    "stuck reconciliation.",
    BARCLUSTER,
)
LAST_SUCCESS: Final = Metric(
    Gauge,
    "bitebyte_operator_last_success_timestamp_seconds",
    "Time of the last successful reconciliation or, before the first, when the operator started "
    "managing the BarCluster.",
    BARCLUSTER,
)
WATCH_LAG: Final = Metric(
    Gauge,
    "bitebyte_operator_watch_lag_seconds",
    "Age of a spec change that the operator has read but no watch has delivered. More than a "
    "minute means the watch has stalled and changes are detected late.",
    BARCLUSTER,
)
GENERATION_LAG: Final = Metric(
    Gauge,
    "bitebyte_barcluster_generation_lag",
    "Spec generations not yet reflected in the status.",
    BARCLUSTER,
)
CONDITION: Final = Metric(
    Gauge,
    "bitebyte_barcluster_condition",
    "Status of each condition: 1 is True, 0 is False, -1 is Unknown.",
    (*BARCLUSTER, Label("condition", CONDITION_TYPES)),
)
PHASE: Final = Metric(
    Gauge,
    "bitebyte_barcluster_phase",
    "1 for the current phase, 0 for the others. The phase is the reason of the Progressing "
    "condition.",
    (*BARCLUSTER, Label("phase", PHASES)),
)
MEMBERS: Final = Metric(
    Gauge,
    "bitebyte_barcluster_members",
    "Member counts. `desired`: spec.replicas. `pods`: existing pods. `ready`: ready pods. "
    "`current`: pods on the latest template. `voters`, `learners`: as last confirmed by the "
    "leader.",
    (*BARCLUSTER, Label("state", ("desired", "pods", "ready", "current", "voters", "learners"))),
)
UPGRADE_IN_PROGRESS: Final = Metric(
    Gauge,
    "bitebyte_barcluster_upgrade_in_progress",
    "1 while a pod template change is being rolled out.",
    BARCLUSTER,
)
FAULT_TOLERANCE: Final = Metric(
    Gauge,
    "bitebyte_barcluster_fault_tolerance",
    "Number of voters that can fail without stopping orders. NaN while the operator cannot "
    "reach the members.",
    BARCLUSTER,
)
IS_COPY: Final = Metric(
    Gauge,
    "bitebyte_barcluster_is_copy",
    "1 for a test copy: a cluster annotated bitebyte.io/test-copy=true, without an Ingress or "
    "backups.",
    BARCLUSTER,
)
DELETION_REQUESTED: Final = Metric(
    Gauge,
    "bitebyte_barcluster_deletion_timestamp_seconds",
    "Time at which deletion was requested; present only during deletion.",
    BARCLUSTER,
)
