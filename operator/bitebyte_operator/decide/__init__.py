"""The operator's pure decision logic: chooses the next step and status from one observation.

Start with `rules`, which lists the rules in priority order and the safety rules by number. Every
rule reads a `Situation`. `diagnosis` finds what is wrong, and `conditions` reports it to users.
"""

from typing import Final

import msgspec

from bitebyte_operator.decide.adoption import adopt_members
from bitebyte_operator.decide.corrections import drift_undone_by
from bitebyte_operator.decide.diagnosis import is_expired
from bitebyte_operator.decide.events import events_between
from bitebyte_operator.decide.image_change import Stage, assess_image
from bitebyte_operator.decide.operations import operation_after
from bitebyte_operator.decide.situation import Situation
from bitebyte_operator.decide.status import status_after
from bitebyte_operator.decide.stuck_steps import choose, describe_step
from bitebyte_operator.decide.verdict import Refusal, Verdict
from bitebyte_operator.model.cluster import BarCluster
from bitebyte_operator.model.decision import Decision
from bitebyte_operator.model.observed import Observed
from bitebyte_operator.model.status import Operation, StatusRecord
from bitebyte_operator.model.steps import Wait

REQUEUE_AFTER_STEP_S: Final = 1.0
REQUEUE_IN_PROGRESS_S: Final = 2.0
REQUEUE_IDLE_S: Final = 15.0
"""The requeue delay when idle, and after a missed deadline, whose cause may still go away."""


def decide(
    desired: BarCluster,
    observed: Observed,
    status: StatusRecord,
    now_s: float,
    fresh_cluster_id: str,
) -> Decision:
    """Returns the next step towards `desired`, and the status to write before taking it.

    The function is deterministic and returns a decision for every input. `fresh_cluster_id`, a
    random decimal id, is used only if the cluster needs a new id.
    """
    situation = Situation(desired, observed, status, now_s, fresh_cluster_id)
    if (adopted := adopt_members(situation)) is not None:
        situation = Situation(desired, observed, adopted, now_s, fresh_cluster_id)
    rule, verdict, refusal, pending_steps = choose(situation)
    if observed.stuck_steps:  # Report only those that are still needed.
        stuck = tuple(one for one in observed.stuck_steps if one.name in pending_steps)
        observed = msgspec.structs.replace(observed, stuck_steps=stuck)
        situation = Situation(desired, observed, situation.status, now_s, fresh_cluster_id)
    operation = operation_after(situation, verdict)
    after = status_after(situation, verdict.step, operation, refusal)
    return Decision(
        step=verdict.step,
        status=after,
        requeue_after_s=_requeue_after_s(situation, verdict, operation, refusal),
        rule=rule,
        events=events_between(status, after),
        drift=drift_undone_by(verdict.step, situation),
        pending_steps=pending_steps,
    )


def _requeue_after_s(
    situation: Situation, verdict: Verdict, operation: Operation | None, refusal: Refusal | None
) -> float:
    is_checking = assess_image(situation).stage is Stage.CHECKING  # No watch reports the answer.
    is_asleep = situation.is_hibernated and isinstance(verdict.step, Wait) and not is_checking
    is_exempt = situation.desired.spec.paused or is_asleep
    if is_exempt or is_expired(operation, situation):
        return REQUEUE_IDLE_S
    if any(one.name == describe_step(verdict.step) for one in situation.observed.stuck_steps):
        return REQUEUE_IDLE_S if operation is None else REQUEUE_IN_PROGRESS_S
    if not isinstance(verdict.step, Wait):
        return REQUEUE_AFTER_STEP_S
    is_in_progress = operation is not None or refusal is not None or verdict.keeps_operation
    return REQUEUE_IN_PROGRESS_S if is_in_progress or is_checking else REQUEUE_IDLE_S
