"""Repair rules. They take priority over voluntary changes, and also run while degraded."""

from bitebyte_operator.decide.diagnosis import (
    NOT_RUNNING_REASONS,
    unreachable_learner_message,
    why_not_running,
    with_reason,
)
from bitebyte_operator.decide.rejoining import is_retired, restart_to_rejoin
from bitebyte_operator.decide.safety_checks import is_change_in_flight, may_remove, may_replace
from bitebyte_operator.decide.situation import Situation
from bitebyte_operator.decide.upgrade import unsettled_pod
from bitebyte_operator.decide.verdict import Plan, Verdict
from bitebyte_operator.model.observed import Member, Pod
from bitebyte_operator.model.steps import (
    DeletePod,
    RemoveMember,
    ReplaceMember,
    Wait,
    WithdrawLearner,
)


def finish_the_change_of_members(situation: Situation) -> Verdict | None:
    """Blocks other changes while a member is leaving (safety rule 1)."""
    leaving = next((member for member in situation.members if member.state == "leaving"), None)
    if leaving is None:
        return None
    return Verdict(step=Wait(f"{leaving.name} is leaving the cluster"), keeps_operation=True)


def withdraw_unwanted_learners(situation: Situation) -> Verdict | None:
    """Removes a learner that is surplus or has lost its disk. It has no vote, so this is safe."""
    learner = next((one for one in situation.learners if _is_unwanted(one, situation)), None)
    if learner is None:
        return None
    plan = Plan(
        "ScaleDown",
        learner.name,
        f"Removing learner {learner.name} before it becomes a voter.",
        learner.id,
    )
    return Verdict(step=WithdrawLearner(learner.id, learner.name), plan=plan)


def _is_unwanted(learner: Member, situation: Situation) -> bool:
    return _is_surplus(learner, situation) or situation.is_lost(learner)


def _is_surplus(member: Member, situation: Situation) -> bool:
    ordinal = situation.ordinal_of(member)
    return ordinal is not None and ordinal >= situation.replicas_wanted


def replace_lost_members(situation: Situation) -> Verdict | None:
    """Replaces a voter that has lost its disk with the new member that its pod restarted as.

    The confirmed membership shows that the other voters form a quorum. Members are replaced one at
    a time, but an unreachable successor does not block the next replacement.
    """
    for member in situation.lost_members:
        if member.id in situation.successors:
            continue  # The leader removes it when it promotes the successor.
        is_surplus = _is_surplus(member, situation)
        verdict = (_remove_lost if is_surplus else _replace)(member, situation)
        if verdict is not None:
            return verdict
    return None


def _remove_lost(member: Member, situation: Situation) -> Verdict | None:
    if is_change_in_flight(situation) or not may_remove(situation, member):
        return None
    message = f"Removing member {member.id} ({member.name}), which has lost its disk."
    return Verdict(
        step=RemoveMember(member.id, member.name),
        plan=Plan("Repair", member.name, message, member.id),
    )


def _replace(member: Member, situation: Situation) -> Verdict | None:
    is_other_replacement_running = any(
        successor.is_healthy for successor in situation.successors.values()
    )
    if is_other_replacement_running:
        return None
    pod = situation.pods[member.name]
    identity = pod.identity
    assert identity is not None, "a member is lost only if its pod reports another id"
    new_member = situation.member_of(pod)
    has_vote = new_member is not None and new_member.state != "learner"
    is_foreign = identity.cluster_id != situation.status.cluster_id
    if has_vote or is_foreign or pod.is_deleting or not may_replace(situation, member):
        return None
    if is_retired(pod, identity, situation):
        return restart_to_rejoin(pod, identity, situation, "Repair")
    message = (
        f"Adding {pod.name} as member {identity.member_id} to replace lost member {member.id}."
    )
    return Verdict(
        step=ReplaceMember(member.id, identity.member_id, pod.name, identity.peer_address),
        plan=Plan("Repair", pod.name, message, identity.member_id),
    )


def await_the_successor(situation: Situation) -> Verdict | None:
    """Blocks other changes until a lost voter's successor has been promoted."""
    lost = next(
        (member for member in situation.lost_members if member.id in situation.successors), None
    )
    if lost is None:
        return None
    successor = situation.successors[lost.id]
    pod = situation.pod_of(successor)
    message = (
        f"{successor.name} is catching up as member {successor.id} and will then replace lost "
        f"member {lost.id} as a voter."
    )
    if pod is None or pod.identity is None:
        message = with_reason(f"Waiting for {successor.name} to respond", why_not_running(pod))
    elif not situation.is_healthy(successor):
        message = unreachable_learner_message(successor)
    elif situation.is_too_old(successor):
        message = f"{successor.name} needs a newer version to replace lost member {lost.id}."
    plan = Plan("Repair", successor.name, message, successor.id)
    return Verdict(step=Wait(message), plan=plan)


def remake_sick_outdated_pods(situation: Situation) -> Verdict | None:
    """Recreates unhealthy, outdated pods first, so that reverting a bad spec fixes them."""
    for pod in situation.outdated_pods:
        if _is_sick(pod, situation) and _may_recreate(pod, situation):
            member = situation.member_of(pod)
            plan = Plan(
                "Upgrade",
                pod.name,
                f"Recreating {pod.name}, which is unhealthy and has an outdated template.",
                member.id if member is not None else "",
            )
            step = DeletePod.for_pod(
                pod,
                "it is unhealthy and its template is outdated",
                unless_leader=member.id if member is not None else "",
            )
            return Verdict(step=step, plan=plan)
    return None


def _is_sick(pod: Pod, situation: Situation) -> bool:
    """A learner that is too old responds, but a repair would wait for its promotion for ever."""
    member = situation.member_of(pod)
    is_stuck = member is not None and member.state == "learner" and situation.is_too_old(member)
    return is_stuck or situation.is_pod_unhealthy(pod)


def _may_recreate(pod: Pod, situation: Situation) -> bool:
    """Checks that the pod can be recreated. A fenced pod cannot. Neither can a voter that may be
    only briefly unreachable, while the new template has not settled on another pod."""
    if situation.is_fenced(pod.name):
        return False
    member = situation.member_of(pod)
    is_voter = member is not None and member.state != "learner"
    if not is_voter or pod.waiting_reason in NOT_RUNNING_REASONS:
        return True
    return unsettled_pod(situation) is None
