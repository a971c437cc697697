"""Rules that rebuild a cluster from its newest copy after quorum loss (safety rule 14).

Recovery can lose confirmed orders, so the operator only offers it, and an administrator must
confirm that exact offer. The new cluster gets a new id, which excludes the old members, and starts
only after all old pods are gone.
"""

import hashlib
from typing import Final

import msgspec

from bitebyte_operator.decide.situation import Situation
from bitebyte_operator.decide.verdict import Plan, Verdict
from bitebyte_operator.decide.volume_replacement import release
from bitebyte_operator.model.copies import Copy, choose_copy, describe_risks
from bitebyte_operator.model.observed import Identity
from bitebyte_operator.model.status import CopyRecord, Recovery, RecoveryOffer, Survivor
from bitebyte_operator.model.steps import (
    AdoptClaim,
    DeletePod,
    DeleteStatefulSet,
    LatchRecovery,
    Step,
    Wait,
)
from bitebyte_operator.timestamps import to_text

LINEAGES_MAX: Final = 16
"""Keeps the list within the CRD's limit. A node lists its own lineage first, then the newest."""
RISKS_MAX: Final = 2
"""Leaves room for the command at the end of the Available condition."""
TOKEN_LENGTH: Final = 12
"""The token is not a secret. It only has to distinguish one offer from another."""


def recovery_offer(situation: Situation) -> RecoveryOffer | None:
    """Returns the current offer, whose token changes whenever the data that it keeps does. There
    is none while a member is fenced, because unfencing it may restore quorum, or while the backup
    store is being read."""
    if not situation.is_quorum_lost or situation.status.fences or situation.is_hibernated:
        return None
    volumes = _volumes(situation)
    survivor = choose_copy(volumes).survivor
    if survivor is None:
        return None
    # The survivor does the catching up, so only its own access to the store counts.
    archives = next(one.archives for one in situation.survivors if one.name == survivor.place)
    if archives is None:
        return None
    copies = (*volumes, *archives[:LINEAGES_MAX])
    choice = choose_copy(copies)
    newest = choice.newest or survivor
    logs = [(one.member_id, one.last_term, one.last_index) for one in situation.survivors]
    if choice.archive_index:
        logs.append((newest.place, newest.last_term, newest.last_index))
    token = hashlib.sha256(repr((situation.status.cluster_id, logs)).encode()).hexdigest()
    return RecoveryOffer(
        token=token[:TOKEN_LENGTH],
        survivor=survivor.place,
        message=_offer_message(situation, survivor, newest, archives[:LINEAGES_MAX]),
        survivors=tuple(map(_survivor_record, situation.survivors)),
        copies=tuple(_copy_record(one, is_chosen=one is newest) for one in copies),
    )


def _volumes(situation: Situation) -> list[Copy]:
    """Returns the survivors' volumes, and those that still exist but cannot be read."""
    readable = [
        Copy(
            kind="volume",
            place=one.name,
            lineage=situation.lineage,
            last_term=one.last_term,
            last_index=one.last_index,
            last_change=_applied_at(one),
        )
        for one in situation.survivors
    ]
    return readable + [
        Copy(kind="volume", place=name, problem="its pod does not respond")
        for name in situation.absent_voters
        if name not in situation.recorded_lost and situation.claim_of(name) is not None
    ]


def _offer_message(
    situation: Situation, survivor: Copy, newest: Copy, archives: tuple[Copy, ...]
) -> str:
    holds = f"{survivor.place} has the log up to entry {survivor.last_index}"
    if newest is not survivor:
        holds += f" and catches up from {newest.place} to entry {newest.last_index}"
    if newest.last_change:
        holds += f", including everything confirmed up to {newest.last_change}"
    others = sorted(set(situation.recorded_voters) - {one.name for one in situation.survivors})
    loss = f"Anything that {' and '.join(others)} confirmed after that entry would be lost."
    return " ".join([f"{holds}.", loss, *describe_risks(archives, newest)[:RISKS_MAX]])


def _applied_at(identity: Identity) -> str:
    return to_text(identity.applied_at_ms // 1000) if identity.applied_at_ms else ""


def _survivor_record(identity: Identity) -> Survivor:
    return Survivor(
        name=identity.name,
        member_id=identity.member_id,
        last_term=identity.last_term,
        last_index=identity.last_index,
        commit_index=identity.commit_index,
        applied_at=_applied_at(identity),
    )


def _copy_record(copy: Copy, *, is_chosen: bool) -> CopyRecord:
    record = msgspec.convert(copy, CopyRecord, from_attributes=True)
    return msgspec.structs.replace(record, chosen=is_chosen)


def recover_as_acknowledged(situation: Situation) -> Verdict | None:
    """Starts the recovery if the confirmed token matches the offer. This cannot be undone."""
    token, previous_id = situation.desired.requests.recover, situation.status.cluster_id
    offer = recovery_offer(situation) if token else None
    if offer is None or offer.token != token or previous_id is None:
        return None
    responding = {pod.name for pod in situation.observed.pods if pod.identity is not None}
    chosen = next(one for one in offer.copies if one.chosen)
    recovery = Recovery(
        token=token,
        survivor=offer.survivor,
        member_id=next(one.member_id for one in offer.survivors if one.name == offer.survivor),
        previous_cluster_id=previous_id,
        started_s=situation.now_s,
        away=tuple(sorted({one.name for one in situation.status.members} - responding)),
        archive_index=chosen.last_index if chosen.kind == "archive" else 0,
    )
    message = (
        f"Rebuilding the cluster with the new ID {situation.fresh_cluster_id}. {offer.message}"
    )
    return _recovering(LatchRecovery(situation.fresh_cluster_id, recovery), recovery, message)


def fence_the_old_cluster(situation: Situation) -> Verdict | None:
    """Deletes the old cluster's pods, which revokes their access to the leader's EndpointSlice.
    Unreachable members' volumes are retained unchanged, as they may hold the lost orders."""
    recovery, cluster_id = situation.status.recovery, situation.status.cluster_id
    if recovery is None or recovery.is_fenced or cluster_id is None:
        return None
    step = _delete_pods(recovery, situation) or _adopt_or_release_claims(
        recovery, cluster_id, situation
    )
    if step is not None:
        return _recovering(step, recovery, "Stopping the members of the old cluster.")
    step = LatchRecovery(cluster_id, msgspec.structs.replace(recovery, is_fenced=True))
    return _recovering(step, recovery, f"Bootstrapping the new cluster on {recovery.survivor}.")


def _delete_pods(recovery: Recovery, situation: Situation) -> Step | None:
    found, pods = situation.stateful_set, situation.observed.pods
    if found is not None and not found.is_deleting:
        return DeleteStatefulSet(found.uid, found.resource_version)
    for pod in pods:
        is_forced = pod.name in recovery.away or situation.is_stranded(pod)
        if is_forced or not pod.is_deleting:
            why = "its cluster is being rebuilt"
            return DeletePod.for_pod(pod, why, is_forced=is_forced)
    return Wait("pods are stopping") if pods or found is not None else None


def _adopt_or_release_claims(
    recovery: Recovery, cluster_id: str, situation: Situation
) -> Step | None:
    for claim in situation.observed.claims:
        if claim.is_deleting or claim.cluster_id not in (None, recovery.previous_cluster_id):
            continue
        if situation.desired.pod_name(claim.ordinal) in recovery.away and claim.can_be_kept:
            return release(claim, None)
        return AdoptClaim(claim.name, claim.uid, claim.resource_version, cluster_id)
    return None


def _recovering(step: Step, recovery: Recovery, message: str) -> Verdict:
    return Verdict(step=step, plan=Plan("Recover", recovery.survivor, message))
