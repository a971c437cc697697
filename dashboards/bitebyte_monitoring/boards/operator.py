from typing import Final

from bitebyte_monitoring.expressions import OPERATORS, of_operators, quantile, rate
from bitebyte_monitoring.faults import Fault
from bitebyte_monitoring.panels import Board, Drawing, Panel, Query, Row, Unit, orange, red

_BAR: Final = "resource_namespace, resource_name"
_NAME: Final = "{{resource_namespace}}/{{resource_name}}"


def _of_bars(metric: str, **labels: str) -> str:
    chosen = {"resource_namespace": "~$namespace", "resource_name": "~$barcluster"}
    return of_operators(metric, **chosen, **labels)


ACTING: Final = Panel(
    title="Active operator",
    question="Which operator replica is active?",
    bad="Without one, clusters keep serving but are not repaired, scaled or upgraded.",
    queries=(Query(f"{of_operators('bitebyte_operator_is_leader')} == 1", "{{instance}}"),),
    moved_by=(Fault.OPERATOR_STOPPED,),
    unmoved_by=(Fault.SPEC_CHANGED,),
    drawing=Drawing.NAME,
    states=((1, "active", "green"),),
    nothing="none",
    nothing_color="red",
    runbook="OperatorDown",
)
MEMBERS: Final = Panel(
    title="Ready and desired members",
    question="Are all members ready?",
    bad="If `ready` stays below `desired` for more than a few minutes, the operator is blocked.",
    queries=(
        Query(
            f"max by ({_BAR}, state) ("
            f"{_of_bars('bitebyte_barcluster_members', state='~desired|ready')})",
            f"{_NAME} {{{{state}}}}",
        ),
    ),
    moved_by=(Fault.SPEC_CHANGED,),
    runbook="BarClusterUnsettled",
)
TOLERANCE: Final = Panel(
    title="Fault tolerance",
    question="How many more members can fail?",
    bad="At 0, the next failure stops orders.",
    queries=(Query(f"min by ({_BAR}) ({_of_bars('bitebyte_barcluster_fault_tolerance')})", _NAME),),
    moved_by=(Fault.SPEC_CHANGED,),
    runbook="BarClusterUnsettled",
)
PHASES: Final = Panel(
    title="Cluster phase",
    question="Which operation is in progress?",
    bad="If one does not finish, `kubectl describe barcluster` shows what it is waiting for.",
    queries=(
        Query(
            f"max by ({_BAR}, phase) ({_of_bars('bitebyte_barcluster_phase')} == 1)",
            f"{_NAME} {{{{phase}}}}",
        ),
    ),
    moved_by=(Fault.SPEC_CHANGED,),
    drawing=Drawing.STATES,
    states=((1, "active", "blue"),),
    runbook="BarClusterUnsettled",
    width=16,
)
PASSES: Final = Panel(
    title="Reconciliations by outcome",
    question="Are reconciliations succeeding?",
    bad="`error` means the API server or a member rejected a request. For `bug`, look for a "
    "traceback in the logs.",
    queries=(
        Query(
            f"sum by (outcome) ({rate(_of_bars('bitebyte_operator_reconciles_total'))})",
            "{{outcome}}",
        ),
    ),
    moved_by=(Fault.SPEC_CHANGED,),
    unit=Unit.PER_SECOND,
    drawing=Drawing.STACKED,
    runbook="OperatorStuck",
)
SINCE_SUCCESS: Final = Panel(
    title="Time since last reconciliation",
    question="When did a reconciliation last succeed?",
    bad="This should stay below a minute. The line ends when no operator is active, for "
    "example during an API server outage.",
    queries=(
        Query(
            f"time() - max by ({_BAR}) ("
            f"{_of_bars('bitebyte_operator_last_success_timestamp_seconds')})",
            _NAME,
        ),
    ),
    moved_by=(Fault.OPERATOR_STOPPED,),
    unit=Unit.SECONDS,
    thresholds=(orange(60), red(600)),
    runbook="OperatorStuck",
)
PASS_TIME: Final = Panel(
    title="Reconciliation duration (p99)",
    question="How long does a reconciliation take?",
    bad="Several seconds means the API server or a member is slow to respond.",
    queries=(
        Query(quantile(0.99, of_operators("bitebyte_operator_reconcile_duration_seconds_bucket"))),
    ),
    moved_by=(),
    unmoved_by=(Fault.SPEC_CHANGED,),
    unit=Unit.SECONDS,
    scale=10,
    runbook="OperatorStuck",
)
CALLS: Final = Panel(
    title="Kubernetes API requests",
    question="Are API requests succeeding?",
    bad="`forbidden` means the Role lacks a permission. `unavailable` means the API server "
    "is unhealthy.",
    queries=(
        Query(
            f"sum by (outcome) ({rate(of_operators('bitebyte_operator_api_requests_total'))})",
            "{{outcome}}",
        ),
    ),
    moved_by=(Fault.API_SERVER_GONE,),
    unit=Unit.PER_SECOND,
    drawing=Drawing.STACKED,
    runbook="OperatorStuck",
)
STEPS: Final = Panel(
    title="Operator actions",
    question="What is the operator changing?",
    bad="If the same step keeps repeating, something else is reverting it.",
    queries=(
        Query(
            f"sum by (step) ({rate(of_operators('bitebyte_operator_steps_total'))}) > 0",
            "{{step}}",
        ),
    ),
    moved_by=(Fault.SPEC_CHANGED,),
    unit=Unit.PER_SECOND,
    nothing="idle",
    runbook="BarClusterUnsettled",
)

OPERATOR: Final = Board(
    uid="bitebyte-operator",
    title="BiteByte / Operator",
    question="Does every cluster match its spec, and what is the operator doing?",
    job=OPERATORS,
    rows=(
        Row("Cluster health", (MEMBERS, TOLERANCE, ACTING, PHASES)),
        Row("Reconciliation", (PASSES, SINCE_SUCCESS, PASS_TIME)),
        Row("Activity", (STEPS, CALLS)),
    ),
)
