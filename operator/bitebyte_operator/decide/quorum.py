"""The rule that blocks changes while no leader confirms the membership (safety rule 2)."""

from bitebyte_operator.decide.diagnosis import NOT_RUNNING_REASONS
from bitebyte_operator.decide.situation import Situation
from bitebyte_operator.decide.verdict import Plan, Verdict
from bitebyte_operator.model.observed import Pod
from bitebyte_operator.model.steps import DeletePod, Wait


def touch_nothing_without_a_leader(situation: Situation) -> Verdict | None:
    """Blocks changes to members, PVCs and any pod that may be voting.

    The one exception is an outdated pod that is not running. It is recreated with the same PVC,
    because a corrected spec could not take effect otherwise.
    """
    if situation.confirmed is not None:
        return None
    for pod in situation.outdated_pods:
        if _is_not_running(pod, situation):
            step = DeletePod.for_pod(pod, "it is not running and its template is outdated")
            plan = Plan(
                "Upgrade",
                pod.name,
                f"Recreating {pod.name}, which is not running and has an outdated template.",
            )
            return Verdict(step=step, plan=plan)
    return Verdict(step=Wait("no leader has confirmed the membership"), keeps_operation=True)


def _is_not_running(pod: Pod, situation: Situation) -> bool:
    if pod.is_ready or pod.identity is not None or situation.is_claim_deleting(pod):
        return False
    is_only_voter = len(situation.recorded_voters) == 1
    return is_only_voter or pod.waiting_reason in NOT_RUNNING_REASONS
