"""Handles a pod with a removed member's database. Ids are never reused (safety rule 7)."""

from bitebyte_operator.decide.situation import Situation
from bitebyte_operator.decide.verdict import Plan, Verdict
from bitebyte_operator.model.observed import Identity, Pod
from bitebyte_operator.model.status import OperationType
from bitebyte_operator.model.steps import DeletePod, Wait


def is_retired(pod: Pod, identity: Identity, situation: Situation) -> bool:
    """Returns whether the pod needs a new member id before it can join."""
    if situation.member_of(pod) is not None:
        return False
    stamps = {claim.retired_member for claim in situation.observed.claims}
    return identity.state == "removed" or identity.member_id in stamps


def restart_to_rejoin(
    pod: Pod, identity: Identity, situation: Situation, operation: OperationType
) -> Verdict:
    """Restarts the pod. On startup, a removed node sets its database aside and picks a new id."""
    recorded = situation.recorded_operation
    is_being_processed = recorded is not None and (recorded.type, recorded.member) == (
        operation,
        pod.name,
    )
    restarted = recorded.evidence if recorded is not None and is_being_processed else ""
    message = (
        f"{pod.name} is rejoining as a new member because member {identity.member_id} was removed."
    )
    if restarted not in ("", pod.uid):
        # Restart only once: if the pod still has the old id, further restarts would not help.
        plan = Plan(operation, pod.name, message, evidence=restarted)
        return Verdict(step=Wait(message), plan=plan)
    step = DeletePod.for_pod(pod, "it was removed and is rejoining")
    plan = Plan(operation, pod.name, message, evidence=pod.uid)
    return Verdict(step=step, plan=plan)
