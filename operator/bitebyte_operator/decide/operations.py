"""Tracks the operation in progress and its deadline (safety rules 9 and 10)."""

import msgspec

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
    new = Operation(
        **msgspec.structs.asdict(plan),
        started_s=situation.now_s,
        deadline_s=situation.now_s + situation.desired.spec.progress_deadline_seconds,
        generation=situation.desired.generation,
        settings_only=plan.type == "Upgrade" and situation.is_settings_change,
    )
    if recorded is None or not _continues(new, recorded):
        return new
    return msgspec.structs.replace(
        recorded,
        member_id=new.member_id or recorded.member_id,
        message=new.message,
        settings_only=new.settings_only,
    )


def _continues(new: Operation, recorded: Operation) -> bool:
    is_same_work = (new.type, new.member) == (recorded.type, recorded.member)
    has_same_evidence = new.evidence in ("", recorded.evidence)
    return is_same_work and has_same_evidence and new.generation == recorded.generation
