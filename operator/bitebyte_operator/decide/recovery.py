"""The majority is gone for good: a new cluster begins with the best survivor. Rule 14.

It may lose confirmed orders, so it is offered, and done only when a person acknowledges that very
offer. The new cluster has a new id, for which the old members are strangers; and it begins only
when no pod of the old one is left.
"""

import hashlib
from typing import Final

import msgspec

from bitebyte_operator.decide.new_volume import release
from bitebyte_operator.decide.situation import Situation
from bitebyte_operator.decide.verdict import Plan, Verdict
from bitebyte_operator.model import (
    AdoptClaim,
    DeletePod,
    DeleteStatefulSet,
    LatchRecovery,
    Recovery,
    RecoveryOffer,
    Step,
    Survivor,
    Wait,
)

TOKEN_LENGTH: Final = 12
"""It is no secret: it only has to differ from that of another offer."""


def recovery_offer(situation: Situation) -> RecoveryOffer | None:
    """What could be saved now. Its token changes with every survivor that comes, goes or learns
    something. None while a fence holds: lifting it may be enough."""
    if not situation.is_quorum_lost or situation.status.fences or situation.is_hibernated:
        return None
    survivors = _survivors(situation)
    if not survivors:
        return None
    best = max(survivors, key=lambda one: (one.last_term, one.last_index))  # Raft paper, §5.4.1
    logs = [(one.member_id, one.last_term, one.last_index) for one in survivors]
    token = hashlib.sha256(repr((situation.status.cluster_id, logs)).encode()).hexdigest()
    until = f", including everything confirmed up to {best.applied_at}" if best.applied_at else ""
    others = sorted(set(situation.recorded_voters) - {one.name for one in survivors})
    message = (
        f"{best.name} has the log up to entry {best.last_index}{until}. Anything that "
        f"{' and '.join(others)} confirmed after that entry would be lost."
    )
    return RecoveryOffer(
        token=token[:TOKEN_LENGTH], survivor=best.name, message=message, survivors=survivors
    )


def _survivors(situation: Situation) -> tuple[Survivor, ...]:
    return tuple(
        Survivor(
            name=pod.name,
            member_id=identity.member_id,
            last_term=identity.last_term,
            last_index=identity.last_index,
            commit_index=identity.commit_index,
            applied_at=identity.applied_at,
        )
        for pod in situation.observed.pods
        if (identity := pod.identity) is not None
        and identity.cluster_id == situation.status.cluster_id
        and identity.state in ("voter", "leaving")
        and identity.last_index
        and not situation.loses_its_volume(pod)
    )


def recover_as_acknowledged(situation: Situation) -> Verdict | None:
    """The point of no return."""
    token, previous_id = situation.desired.orders.recover, situation.status.cluster_id
    offer = recovery_offer(situation) if token else None
    if offer is None or offer.token != token or previous_id is None:
        return None
    answering = {pod.name for pod in situation.observed.pods if pod.identity is not None}
    recovery = Recovery(
        token=token,
        survivor=offer.survivor,
        member_id=next(one.member_id for one in offer.survivors if one.name == offer.survivor),
        previous_cluster_id=previous_id,
        started_s=situation.now_s,
        away=tuple(sorted({one.name for one in situation.status.members} - answering)),
    )
    message = (
        f"Rebuilding the cluster with the new ID {situation.fresh_cluster_id}. {offer.message}"
    )
    return _recovering(LatchRecovery(situation.fresh_cluster_id, recovery), recovery, message)


def fence_the_old_cluster(situation: Situation) -> Verdict | None:
    """Its pods go, and with them their right to write the leader's address. The volumes of those
    that are away are kept as they are: they may hold the orders that were lost."""
    recovery, cluster_id = situation.status.recovery, situation.status.cluster_id
    if recovery is None or recovery.is_fenced or cluster_id is None:
        return None
    step = _end_pods(recovery, situation) or _sort_claims(recovery, cluster_id, situation)
    if step is not None:
        return _recovering(step, recovery, "Stopping the members of the old cluster.")
    step = LatchRecovery(cluster_id, msgspec.structs.replace(recovery, is_fenced=True))
    return _recovering(step, recovery, f"Bootstrapping the new cluster on {recovery.survivor}.")


def _end_pods(recovery: Recovery, situation: Situation) -> Step | None:
    found, pods = situation.stateful_set, situation.observed.pods
    if found is not None and not found.is_deleting:
        return DeleteStatefulSet(found.uid, found.resource_version)
    for pod in pods:
        is_forced = pod.name in recovery.away or situation.is_stranded(pod)
        if is_forced or not pod.is_deleting:
            why = "its cluster is being rebuilt"
            return DeletePod(pod.name, pod.uid, pod.resource_version, why, is_forced=is_forced)
    return Wait("pods are stopping") if pods or found is not None else None


def _sort_claims(recovery: Recovery, cluster_id: str, situation: Situation) -> Step | None:
    for claim in situation.observed.claims:
        if claim.is_deleting or claim.cluster_id not in (None, recovery.previous_cluster_id):
            continue
        if situation.desired.pod_name(claim.ordinal) in recovery.away and claim.can_be_kept:
            return release(claim, None)
        return AdoptClaim(claim.name, claim.uid, claim.resource_version, cluster_id)
    return None


def _recovering(step: Step, recovery: Recovery, message: str) -> Verdict:
    return Verdict(step=step, plan=Plan(type="Recover", member=recovery.survivor, message=message))
