"""Rules for fencing a member: its pod keeps its volume and database, but runs no node.

A fence is recorded in the status once it is safe, and copied from there to the nodes' ConfigMap.
"""

from bitebyte_operator.decide.safety_checks import stop_blocker, transfer_leadership
from bitebyte_operator.decide.situation import Situation
from bitebyte_operator.decide.verdict import Refusal, Verdict, invalid_request
from bitebyte_operator.model.admin_requests import FENCE
from bitebyte_operator.model.status import Fence
from bitebyte_operator.model.steps import DeletePod, LatchFences


def lift_fences(situation: Situation) -> Verdict | None:
    """Lifts fences that are no longer requested, even without a leader: that may restore quorum."""
    fences, wanted = situation.status.fences, situation.desired.requests.pods_to_fence
    kept = tuple(fence for fence in fences if fence.name in wanted)
    return None if kept == fences else Verdict(step=LatchFences(kept), keeps_operation=True)


def fence_as_requested(situation: Situation) -> Verdict | Refusal | None:
    """Fences the requested members, as long as the others still form a quorum."""
    for fence in situation.status.fences:
        pod, voter = situation.pods.get(fence.name), situation.healthy_voter(fence.name)
        if pod is None or pod.uid != fence.pod_uid or pod.is_deleting or voter is None:
            continue
        if not situation.is_leader(voter) and not stop_blocker(situation, voter):
            # A new pod sees the ConfigMap change at once; a running pod takes a minute.
            step = DeletePod.for_pod(pod, "it is fenced", unless_leader=voter.id)
            return Verdict(step=step, keeps_operation=True)
    wanted = situation.desired.requests.pods_to_fence
    name = next((one for one in wanted if not situation.is_fenced(one)), None)
    return None if name is None else _fence(name, situation)


def _fence(name: str, situation: Situation) -> Verdict | Refusal:
    voter, pod = situation.healthy_voter(name), situation.pods.get(name)
    if situation.member_named(name) is None:
        names = ", ".join(sorted({member.name for member in situation.members}))
        return invalid_request(situation, FENCE, f"{FENCE} must list member names ({names}).")
    if voter is not None and (blocker := stop_blocker(situation, voter)):
        message = f"{name} is not fenced yet: {blocker}"
        return Refusal(reason="OrderRefused", message=message, request=FENCE)
    if voter is not None and situation.is_leader(voter):
        return Verdict(step=transfer_leadership(situation, voter), keeps_operation=True)
    fence = Fence(name=name, pod_uid=pod.uid if pod is not None else "")
    return Verdict(step=LatchFences((*situation.status.fences, fence)), keeps_operation=True)
