"""Scale-down rules: remove one member at a time, then its pod, and retain its data."""

from bitebyte_operator.decide.safety_checks import (
    is_change_in_flight,
    may_remove,
    obstacle,
    transfer_leadership,
)
from bitebyte_operator.decide.situation import Situation
from bitebyte_operator.decide.verdict import Plan, Refusal, Verdict
from bitebyte_operator.model.observed import UNKNOWN_MEMBER, Member, Pod, StatefulSet
from bitebyte_operator.model.steps import (
    DeletePod,
    RemoveMember,
    SetReplicas,
    StampClaim,
)


def release_the_last_pod(situation: Situation) -> Verdict | None:
    """Marks the PVC of a surplus pod that is no longer a member, then scales the pod away. This
    finishes a removal, so it takes priority over voluntary changes. A pod that has yet to join also
    goes if a voter may need its share of a quota."""
    found = situation.stateful_set
    if found is None or not found.replicas or situation.unknown_members:
        return None
    needs_room = _is_voter_without_pod(situation)
    if found.replicas <= situation.replicas_wanted and not needs_room:
        return None
    ordinal = found.replicas - 1
    name = situation.desired.pod_name(ordinal)
    pod = situation.pods.get(name)
    is_member = situation.member_named(name) is not None or (
        pod is not None and situation.member_of(pod) is not None
    )
    if is_member:
        return _delete_pod_scaled_away(found, situation) if needs_room else None
    return _mark_claim_retired(name, pod, situation) or _scale_down_by_one(name, found)


def _delete_pod_scaled_away(found: StatefulSet, situation: Situation) -> Verdict | None:
    """Frees a surplus pod's share of a quota for a voter. The StatefulSet controller deletes no
    pod while it fails to create another."""
    for pod in situation.observed.pods:
        is_member = situation.member_named(pod.name) or situation.member_of(pod)
        if pod.ordinal >= found.replicas and not (is_member or pod.is_deleting):
            step = DeletePod.for_pod(pod, "a voter has no pod")
            return Verdict(step=step, keeps_operation=True)
    return None


def _is_voter_without_pod(situation: Situation) -> bool:
    overdue = situation.observed.overdue_pods
    return any(one.name in overdue and not situation.is_healthy(one) for one in situation.voters)


def _mark_claim_retired(name: str, pod: Pod | None, situation: Situation) -> Verdict | None:
    retired = _retired_id(name, pod, situation)
    claim = situation.claim_of(name)
    if retired is None or claim is None or claim.is_deleting or claim.retired_member == retired:
        return None
    if retired == UNKNOWN_MEMBER and claim.retired_member is not None:
        return None
    step = StampClaim(claim.name, claim.uid, claim.resource_version, retired)
    message = f"{name} is no longer a member. Marking and retaining its PVC {claim.name}."
    return Verdict(step=step, plan=Plan("ScaleDown", name, message, retired))


def _retired_id(name: str, pod: Pod | None, situation: Situation) -> str | None:
    """Returns the pod's removed member id, or None if the pod was never a member."""
    recorded = situation.recorded_operation
    is_match = recorded is not None and recorded.type == "ScaleDown" and recorded.member == name
    if recorded is not None and is_match and recorded.member_id:
        return recorded.member_id
    if pod is None or pod.identity is None:
        return UNKNOWN_MEMBER
    return pod.identity.member_id if pod.identity.state == "removed" else None


def _scale_down_by_one(name: str, found: StatefulSet) -> Verdict:
    step = SetReplicas(found.replicas - 1, found.uid, found.resource_version)
    return Verdict(
        step=step, plan=Plan("ScaleDown", name, f"Stopping pod {name}, which is not a member.")
    )


def remove_one_member(situation: Situation) -> Verdict | Refusal | None:
    """Removes the member that runs in the pod with the highest ordinal."""
    found = situation.stateful_set
    if found is None or found.replicas <= situation.replicas_wanted:
        return None
    name = situation.desired.pod_name(found.replicas - 1)
    pod = situation.pods.get(name)
    member = (situation.member_of(pod) if pod is not None else None) or situation.member_named(name)
    if member is None or member.state == "learner":
        return None
    if blocker := _removal_blocker(name, member, situation):
        return Refusal(reason="ScaleDownRefused", message=blocker)
    if situation.is_leader(member):
        message = f"Transferring leadership away from {name} before removing it."
        plan = Plan("ScaleDown", name, message, member.id)
        return Verdict(step=transfer_leadership(situation, member), plan=plan)
    return Verdict(
        step=RemoveMember(member.id, member.name),
        plan=Plan(
            "ScaleDown", name, f"Removing {name} (member {member.id}) from the cluster.", member.id
        ),
    )


def _removal_blocker(name: str, member: Member, situation: Situation) -> str:
    found = obstacle(situation, "ScaleDown", target=name)
    if found is not None:
        return f"Scale-down is blocked by {found.reason}: {found.message}"
    if is_change_in_flight(situation):
        return "Scale-down is blocked by another membership change."
    if len(situation.voters) <= situation.replicas_wanted:
        return f"Scale-down is blocked: without {name}, there would be fewer voters than replicas."
    if not may_remove(situation, member):
        return (
            f"{name} cannot be removed safely: too few voters are healthy and caught up. Bring "
            "them back first."
        )
    return ""


def clear_stamps_of_members(situation: Situation) -> Verdict | None:
    """Clears the retired-member annotation from a reused PVC, so that it does not look obsolete."""
    for claim in situation.observed.claims:
        pod = situation.pods.get(situation.desired.pod_name(claim.ordinal))
        member = situation.member_of(pod) if pod is not None and pod.identity else None
        is_in_use = member is not None and member.id != claim.retired_member
        if claim.retired_member is not None and is_in_use and not claim.is_deleting:
            step = StampClaim(claim.name, claim.uid, claim.resource_version, None)
            return Verdict(step=step)
    return None
