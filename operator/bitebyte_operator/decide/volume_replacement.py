"""Rules that give a pod a new volume and retain the old one (safety rule 5).

The pod restarts with a new member id, and `repair` replaces the old member with it. A dead machine,
a manual replacement and a StorageClass change are therefore all handled as a lost disk.
"""

from bitebyte_operator.decide import remedies
from bitebyte_operator.decide.diagnosis import why_not_running, with_reason
from bitebyte_operator.decide.safety_checks import (
    may_release_volume,
    stop_blocker,
    transfer_leadership,
)
from bitebyte_operator.decide.situation import Situation
from bitebyte_operator.decide.verdict import Plan, Refusal, Verdict, invalid_request
from bitebyte_operator.model.admin_requests import REPLACE
from bitebyte_operator.model.observed import UNKNOWN_MEMBER, Claim, Member, Pod
from bitebyte_operator.model.steps import DeletePod, ReleaseClaim, Step, Wait


def end_pods_of_released_claims(situation: Situation) -> Verdict | Refusal | None:
    """Deletes a pod that holds a released PVC. A healthy voter is stopped only when that is
    safe."""
    refusal: Refusal | None = None
    for pod in situation.observed.pods:
        claim = situation.claim_of(pod.name)
        if claim is None or not claim.is_released:
            continue
        found = _delete_pod(pod, situation)
        if isinstance(found, Verdict):
            return found
        refusal = refusal or found
    return refusal


def _delete_pod(pod: Pod, situation: Situation) -> Verdict | Refusal:
    message = f"Recreating {pod.name} with a new volume."
    voter = situation.healthy_voter(pod.name)
    if pod.is_deleting and not situation.is_stranded(pod):
        return _repair(Wait(message), pod.name, message)
    if voter is not None and not pod.is_deleting:
        blocker = stop_blocker(situation, voter)
        if blocker:
            return Refusal(
                reason="RepairRefused", message=f"{pod.name} cannot be stopped yet: {blocker}"
            )
        if situation.is_leader(voter):
            return _repair(transfer_leadership(situation, voter), pod.name, message)
    step = DeletePod.for_pod(
        pod,
        "its volume is being replaced",
        unless_leader=voter.id if voter is not None else "",
        is_forced=pod.is_deleting or (voter is None and pod.identity is None),
    )
    return _repair(step, pod.name, message)


def replace_as_requested(situation: Situation) -> Verdict | Refusal | None:
    """Starts a requested replacement. If the id is no longer a member's, the request is done."""
    member_id = situation.desired.requests.replace
    if member_id and not member_id.isdecimal():
        problem = f"{REPLACE} must be a memberID from status.members, not a name."
        return invalid_request(situation, REPLACE, problem)
    member = next((one for one in situation.members if one.id == member_id), None)
    claim = situation.claim_of(member.name) if member is not None else None
    if member is None or claim is None or claim.is_released:
        return None
    if situation.is_volume_replaced(member) or situation.is_lost(member):
        return None
    why = "a replacement was requested"
    return _release(claim, situation, why, refusal_reason="OrderRefused", request=REPLACE)


def leave_machines_that_are_gone(situation: Situation) -> Verdict | Refusal | None:
    """Releases a stranded pod's volume after `machineAwaySeconds`, which allows for a reboot."""
    grace_s = situation.desired.spec.repair.machine_away_seconds
    refusal: Refusal | None = None
    for pod in situation.observed.pods:
        claim = situation.claim_of(pod.name)
        if claim is None or not claim.can_be_kept or claim.is_released or not grace_s:
            continue
        if pod.ordinal >= situation.replicas_wanted and situation.member_of(pod) is None:
            continue  # The pod is being scaled away.
        is_due = pod.away_since_s is not None and situation.now_s >= pod.away_since_s + grace_s
        is_exempt = situation.is_fenced(pod.name) or situation.healthy_voter(pod.name)
        if is_due and situation.is_stranded(pod) and not is_exempt:
            found = _release(claim, situation, "its node is gone", refusal_reason="RepairRefused")
            if isinstance(found, Verdict):
                return found
            refusal = refusal or found
    return refusal


def drop_unwanted_empty_claims(situation: Situation) -> Verdict | None:
    """Deletes an unbound PVC of an outdated StorageClass, so that reverting a broken class
    works."""
    for claim in (*situation.claims_of_another_class, *_claims_of_earlier_templates(situation)):
        if not claim.volume_name and claim.owner_uid is not None:
            return Verdict(step=release(claim, None), keeps_operation=True)
    return None


def _claims_of_earlier_templates(situation: Situation) -> list[Claim]:
    """Returns the PVCs whose class may be outdated although the spec names none to compare it with.
    Restored and lost PVCs are left out, because they may still get their data back."""
    found, cluster = situation.stateful_set, situation.desired
    if found is None or cluster.spec.storage.storage_class_name is not None:
        return []
    return [
        claim
        for claim in situation.claims_in_use
        if claim.storage_class is not None
        and claim.created_s < found.created_s
        and claim.owner_uid == cluster.uid
        and not claim.is_lost
    ]


def remake_pods_without_a_claim(situation: Situation) -> Verdict | None:
    """Recreates an unschedulable pod whose PVC is gone, which can happen because an unscheduled pod
    does not protect its PVC. The pod is not running, so this is safe without a leader."""
    for pod in situation.observed.pods:
        if pod.waiting_reason != "Unschedulable" or pod.is_deleting or pod.identity is not None:
            continue
        if situation.claim_of(pod.name) is None and situation.healthy_voter(pod.name) is None:
            step = DeletePod.for_pod(pod, "its PVC is gone")
            return Verdict(step=step, keeps_operation=True)
    return None


def await_pods_on_new_volumes(situation: Situation) -> Verdict | None:
    """Blocks other changes until a pod on a new volume has reported its member id."""
    member = next(iter(_voters_awaiting_new_volume(situation)), None)
    if member is None:
        return None
    why = why_not_running(situation.pods.get(member.name))
    message = with_reason(
        f"Waiting for {member.name} to respond on its new volume",
        "it is fenced" if situation.is_fenced(member.name) else why,
    )
    return _repair(Wait(message), member.name, message)


def move_to_the_storage_class(situation: Situation) -> Verdict | Refusal | None:
    """Migrates members one at a time, the leader last, so that leadership moves only once."""
    leading = situation.claim_of(situation.leader.name) if situation.leader is not None else None
    claim = min(situation.claims_of_another_class, key=lambda one: one == leading, default=None)
    if claim is None:
        return _held_migration(situation)
    name = situation.desired.pod_name(claim.ordinal)
    if situation.healthy_voter(name) is None:
        message = f"StorageClass migration is blocked while {name} is unhealthy."
        return Refusal(reason="StorageChangeRefused", message=message)
    why = f"the StorageClass changed to {situation.desired.spec.storage.storage_class_name}"
    return _release(claim, situation, why, refusal_reason="StorageChangeRefused")


def _held_migration(situation: Situation) -> Refusal | None:
    """Reports a StorageClass change that waits for a missing object, such as the class itself."""
    if not any(map(situation.needs_another_class, situation.claims_in_use)):
        return None
    missing = (one.reference for one in situation.observed.missing_references)
    names = ", ".join(str(one) for one in missing if one.holds == "StatefulSet")
    message = f"StorageClass migration is waiting for {names}."
    return Refusal(reason="StorageChangeRefused", message=message)


def release(claim: Claim, member_id: str | None) -> ReleaseClaim:
    """Returns the step that releases a PVC. `claim.can_be_kept` must be true."""
    retired = member_id or UNKNOWN_MEMBER
    return ReleaseClaim(claim.name, claim.uid, claim.resource_version, claim.volume, retired)


def _release(
    claim: Claim, situation: Situation, why: str, *, refusal_reason: str, request: str = ""
) -> Verdict | Refusal:
    name = situation.desired.pod_name(claim.ordinal)
    blocker = _release_blocker(name, claim, situation)
    if blocker:
        message = f"{name} gets no new volume yet: {blocker}"
        return Refusal(reason=refusal_reason, message=message, request=request)
    kept = f" The old volume, {claim.volume_name}, is retained." if claim.volume_name else ""
    message = f"Moving {name} to a new volume because {why}.{kept}"
    voter, member = situation.healthy_voter(name), situation.member_named(name)
    if voter is not None and situation.is_leader(voter):
        return _repair(transfer_leadership(situation, voter), name, message)
    return _repair(release(claim, member.id if member is not None else None), name, message)


def _release_blocker(name: str, claim: Claim, situation: Situation) -> str:
    cluster, voter = situation.desired, situation.healthy_voter(name)
    if voter is not None and (blocker := stop_blocker(situation, voter)):
        return blocker
    if situation.observed.is_storage_class_missing and not _keeps_old_class(situation):
        return f"StorageClass {cluster.spec.storage.storage_class_name} does not exist."
    if not situation.is_stateful_set_seen or situation.has_other_claim_template:
        return "the StatefulSet does not match the spec yet."
    if not may_release_volume(situation, name):
        return "too few of the other voters are healthy and caught up. Bring them back first."
    copying = [one for one in situation.successors.values() if one.is_healthy]
    starting = [
        one for one in _voters_awaiting_new_volume(situation) if not _is_blocked(one, situation)
    ]
    other = next((one.name for one in (*copying, *starting) if one.name != name), None)
    if other is not None:
        return f"the replacement of {other} must finish first."
    return "" if claim.can_be_kept else _retention_blocker(claim, situation)


def _keeps_old_class(situation: Situation) -> bool:
    """Returns whether a new PVC gets the previous StorageClass, because the StatefulSet is held."""
    found, wanted = situation.stateful_set, situation.desired.spec.storage.storage_class_name
    template = found.claim_template if found is not None else None
    return (
        situation.observed.is_stateful_set_held and template is not None and template[1] != wanted
    )


def _retention_blocker(claim: Claim, situation: Situation) -> str:
    """Explains why the volume cannot be retained. Suggests deleting it only for a known cause."""
    delete = remedies.recreate_volume(situation.desired, claim.ordinal)
    if claim.volume_lookup == "forbidden":
        return (
            "the operator lacks permission to retain the old volume (chart value "
            f"rbac.keepVolumes). To proceed without retaining it: {delete}"
        )
    if claim.volume_lookup == "missing":
        return (
            f"its volume, {claim.volume_name}, no longer exists or belongs to another PVC, so "
            f"there is nothing to retain. To proceed: {delete}"
        )
    return "the operator has not inspected its volume yet."


def _voters_awaiting_new_volume(situation: Situation) -> list[Member]:
    """Returns the voters whose PVC has been replaced and whose pod has not responded since."""
    return [
        voter
        for voter in situation.voters
        if situation.is_volume_replaced(voter)
        and not situation.is_lost(voter)
        and (situation.ordinal_of(voter) or 0) < situation.replicas_wanted
    ]


def _is_blocked(member: Member, situation: Situation) -> bool:
    pod = situation.pods.get(member.name)
    return situation.is_fenced(member.name) or (pod is not None and situation.is_stranded(pod))


def _repair(step: Step, name: str, message: str) -> Verdict:
    return Verdict(step=step, plan=Plan("Repair", name, message))
