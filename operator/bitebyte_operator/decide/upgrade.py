"""The rolling upgrade rule: one pod at a time, the leader last, stopping at the first failure."""

from bitebyte_operator.decide.diagnosis import why_not_running, with_reason
from bitebyte_operator.decide.encryption import key_problem, stops_rollout
from bitebyte_operator.decide.safety_checks import (
    is_change_in_flight,
    may_restart,
    next_leaders,
    obstacle,
)
from bitebyte_operator.decide.situation import Situation
from bitebyte_operator.decide.verdict import Plan, Refusal, Verdict
from bitebyte_operator.model.observed import Member, Pod
from bitebyte_operator.model.steps import DeletePod, Step, TransferLeader, Wait


def upgrade_one_pod(situation: Situation) -> Verdict | Refusal | None:
    """Waits for the last restarted pod to settle, then restarts the next."""
    recorded = situation.recorded_operation
    is_in_progress = recorded is not None and recorded.type == "Upgrade"
    if situation.is_image_held or not (situation.outdated_pods or is_in_progress):
        return None
    waits_for = unsettled_pod(situation)
    if waits_for is not None:
        awaited = situation.pods.get(waits_for)
        message = with_reason(
            f"Waiting for {waits_for} to become ready with the new template",
            why_not_running(awaited) or (key_problem(awaited, situation) if awaited else ""),
        )
        return Verdict(step=Wait(message), plan=Plan("Upgrade", waits_for, message))
    pod = _next_pod(situation)
    return None if pod is None else _restart(pod, situation)


def unsettled_pod(situation: Situation) -> str | None:
    """Returns the name of the first member pod that is restarting, or has the new template but has
    not yet caught up, been ready for `minReadySeconds` and found its encryption keys."""
    for member in situation.members:
        pod = situation.pod_of(member)
        if pod is None:
            ordinal = situation.ordinal_of(member)
            if ordinal is not None and not situation.is_lost(member):
                return situation.desired.pod_name(ordinal)
        elif pod.is_deleting or not (
            situation.is_outdated(pod) or _is_settled(pod, member, situation)
        ):
            return pod.name
    return None


def _is_settled(pod: Pod, member: Member, situation: Situation) -> bool:
    if stops_rollout(pod, situation):
        return False
    min_ready_s = situation.desired.spec.update.min_ready_seconds
    is_steady = pod.ready_since_s is None or situation.now_s >= pod.ready_since_s + min_ready_s
    return pod.is_ready and is_steady and (member.state == "learner" or situation.is_fit(member))


def _next_pod(situation: Situation) -> Pod | None:
    """Picks the next pod: unready pods, then non-voters, then followers, then the leader. Ties go
    to a pod that lacks an encryption key, then to the one with the most lag."""

    def priority(pod: Pod) -> tuple[bool, bool, bool, bool, int, int]:
        member = situation.member_of(pod)
        return (
            pod.is_ready,
            member is not None and member.state != "learner",
            member is not None and situation.is_leader(member),
            not key_problem(pod, situation),
            -(member.lag or 0) if member is not None else 0,
            -pod.ordinal,
        )

    candidates = [
        pod
        for pod in situation.outdated_pods
        if pod.ordinal < situation.replicas_wanted or situation.member_of(pod) is not None
    ]
    return min(candidates, key=priority, default=None)


def _restart(pod: Pod, situation: Situation) -> Verdict | Refusal | None:
    found = obstacle(situation, "Upgrade", target=pod.name)
    if found is not None:
        return Refusal(
            reason="UpgradeRefused",
            message=f"The rollout is blocked by {found.reason}: {found.message}",
        )
    member = situation.member_of(pod)
    if member is None or member.state == "learner":
        return _delete(pod, member, f"Restarting {pod.name} with the new template.")
    if len(situation.voters) == 1:
        return _restart_only_voter(pod, member, situation)
    if is_change_in_flight(situation):
        return None  # Let the membership change finish first.
    if situation.is_leader(member):
        return _transfer_leadership(pod, member, situation)
    if may_restart(situation, member):
        return _delete(pod, member, f"Restarting {pod.name} with the new template.")
    return _without_enough_voters(pod, situation)


def _restart_only_voter(pod: Pod, member: Member, situation: Situation) -> Verdict | Refusal | None:
    if situation.replicas_wanted > 1:
        return None  # Scale up first, so that the restart causes no downtime.
    if situation.is_claim_deleting(pod):
        message = f"{pod.name} cannot be restarted: the cluster's only volume would be lost."
        return Refusal(reason="UpgradeRefused", message=message)
    return _delete(
        pod,
        member,
        f"Restarting {pod.name} with the new template. A single-member cluster is unavailable "
        "during the restart.",
        is_planned_downtime=True,
    )


def _transfer_leadership(pod: Pod, member: Member, situation: Situation) -> Verdict | Refusal:
    """Transfers leadership to an upgraded voter, so that it moves only once."""
    for voter in next_leaders(situation) if may_restart(situation, member) else ():
        other = situation.pod_of(voter)
        if other is not None and other.is_ready and not situation.is_outdated(other):
            message = f"Transferring leadership away from {pod.name} before restarting it."
            plan = Plan("Upgrade", pod.name, message, member.id)
            return Verdict(step=TransferLeader(member.id, voter.id, voter.name), plan=plan)
    return _without_enough_voters(pod, situation)


def _without_enough_voters(pod: Pod, situation: Situation) -> Verdict | Refusal:
    message = f"{pod.name} will not be restarted until enough of the other voters have caught up."
    if len(situation.voters) != situation.replicas_wanted:
        return Refusal(reason="UpgradeRefused", message=message)
    return Verdict(step=Wait(message), plan=Plan("Upgrade", pod.name, message))


def _delete(
    pod: Pod, member: Member | None, message: str, *, is_planned_downtime: bool = False
) -> Verdict:
    step: Step = DeletePod.for_pod(
        pod,
        "its template is outdated",
        unless_leader=member.id if member is not None and not is_planned_downtime else "",
    )
    plan = Plan("Upgrade", pod.name, message, member.id if member is not None else "")
    return Verdict(step=step, plan=plan)
