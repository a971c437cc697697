"""The scale-up rule: create pods and add them as learners, which the leader then promotes."""

from bitebyte_operator.decide.diagnosis import (
    foreign_database_message,
    unreachable_learner_message,
    why_not_running,
    with_reason,
)
from bitebyte_operator.decide.rejoining import is_retired, restart_to_rejoin
from bitebyte_operator.decide.safety_checks import obstacle
from bitebyte_operator.decide.situation import Situation
from bitebyte_operator.decide.verdict import Plan, Refusal, Verdict
from bitebyte_operator.model.observed import Pod
from bitebyte_operator.model.steps import AddLearner, SetReplicas, Wait


def add_members(situation: Situation) -> Verdict | Refusal | None:
    """Takes the next step towards making every desired pod a voter.

    Learners are added only once all joining pods respond. This shortens the time with an even
    number of voters, which tolerates no more failures than one voter fewer.
    """
    found = situation.stateful_set
    if found is None:
        return None
    if found.replicas < situation.replicas_wanted:
        return _scale_up_pods(situation, found.uid, found.resource_version)
    joining = [name for name in _wanted_names(situation) if _needs_to_join(name, situation)]
    for name in joining:
        verdict = _wait_for_identity(name, situation)
        if verdict is not None:
            return verdict
    for name in joining:
        verdict = _add_learner(situation.pods[name], situation)
        if verdict is not None:
            return verdict
    if not joining:
        return None
    message = f"{joining[0]} is a learner and will be promoted to voter once it has caught up."
    member = situation.member_of(situation.pods[joining[0]])
    if member is not None and not situation.is_healthy(member):
        message = unreachable_learner_message(member)
    plan = Plan("ScaleUp", joining[0], message, member.id if member is not None else "")
    return Verdict(step=Wait(message), plan=plan)


def _wanted_names(situation: Situation) -> list[str]:
    return [situation.desired.pod_name(ordinal) for ordinal in range(situation.replicas_wanted)]


def _needs_to_join(name: str, situation: Situation) -> bool:
    """Returns whether the pod is neither a voter nor the replacement for a lost voter."""
    pod = situation.pods.get(name)
    member = situation.member_of(pod) if pod is not None else None
    same_name = (one for one in situation.members if one.name == name)
    return all(one is None or one.state == "learner" for one in (member, *same_name))


def _scale_up_pods(situation: Situation, uid: str, resource_version: str) -> Verdict | Refusal:
    found = obstacle(situation, "ScaleUp")
    if found is not None:
        return _refusal(found.reason, found.message)
    wanted = situation.replicas_wanted
    plan = Plan("ScaleUp", "", f"Scaling the StatefulSet to {wanted} pods.")
    return Verdict(step=SetReplicas(wanted, uid, resource_version), plan=plan)


def _wait_for_identity(name: str, situation: Situation) -> Verdict | Refusal | None:
    pod = situation.pods.get(name)
    if pod is None or pod.is_deleting or pod.identity is None:
        message = with_reason(f"Waiting for {name} to respond", why_not_running(pod))
        return Verdict(step=Wait(message), plan=Plan("ScaleUp", name, message))
    if pod.identity.cluster_id != situation.status.cluster_id:
        found = foreign_database_message(situation, name, pod.identity.cluster_id)
        return _refusal("ForeignDatabase", found)
    if is_retired(pod, pod.identity, situation):
        return restart_to_rejoin(pod, pod.identity, situation, "ScaleUp")
    return None


def _add_learner(pod: Pod, situation: Situation) -> Verdict | Refusal | None:
    member, identity = situation.member_of(pod), pod.identity
    assert identity is not None, "all joining pods have responded"
    if member is not None and member.wants_vote:
        return None
    found = obstacle(situation, "ScaleUp")
    if found is not None:
        return _refusal(found.reason, found.message)
    return Verdict(
        step=AddLearner(identity.member_id, pod.name, identity.peer_address),
        plan=Plan("ScaleUp", pod.name, f"Adding {pod.name} as a learner.", identity.member_id),
    )


def _refusal(reason: str, message: str) -> Refusal:
    return Refusal(reason="ScaleUpRefused", message=f"Scale-up is blocked by {reason}: {message}")
