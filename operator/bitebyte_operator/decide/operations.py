"""Tracks the operation in progress and its deadline (safety rules 9 and 10)."""

from bitebyte_operator.decide.situation import Situation
from bitebyte_operator.decide.verdict import Plan, Verdict
from bitebyte_operator.model.status import Operation


def operation_after(situation: Situation, verdict: Verdict) -> Operation | None:
    """Returns the operation to record in the status before the step is taken."""
    if verdict.keeps_operation:
        return situation.recorded_operation
    return None if verdict.plan is None else _continued_or_new(situation, verdict.plan)


def _continued_or_new(situation: Situation, plan: Plan) -> Operation:
    recorded = situation.recorded_operation
    settings_only = plan.type == "Upgrade" and situation.is_settings_change
    if recorded is None or not _is_same_operation(recorded, plan, situation.desired.generation):
        return Operation(
            type=plan.type,
            member=plan.member,
            member_id=plan.member_id,
            started_s=situation.now_s,
            deadline_s=situation.now_s + situation.desired.spec.progress_deadline_seconds,
            generation=situation.desired.generation,
            message=plan.message,
            evidence=plan.evidence,
            settings_only=settings_only,
        )
    return Operation(
        type=plan.type,
        member=plan.member,
        member_id=plan.member_id or recorded.member_id,
        started_s=recorded.started_s,
        deadline_s=recorded.deadline_s,
        generation=recorded.generation,
        message=plan.message,
        evidence=plan.evidence or recorded.evidence,
        settings_only=settings_only,
    )


def _is_same_operation(recorded: Operation, plan: Plan, generation: int) -> bool:
    return (recorded.type, recorded.member, recorded.generation) == (
        plan.type,
        plan.member,
        generation,
    ) and plan.evidence in ("", recorded.evidence)
