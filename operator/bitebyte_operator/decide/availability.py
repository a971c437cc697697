"""Computes the Available condition: whether the cluster accepts orders, and the remedy if not."""

from typing import Final

from bitebyte_operator.decide import remedies
from bitebyte_operator.decide.deleted_volumes import pods_with_deleted_claims
from bitebyte_operator.decide.diagnosis import (
    NOT_RUNNING_REASONS,
    WAITING_TEXT_MAX,
    is_expired,
    unready_message,
    why_not_running,
)
from bitebyte_operator.decide.halted_members import halt_degradations, is_halted
from bitebyte_operator.decide.recovery import recovery_offer
from bitebyte_operator.decide.restores import start_over_advice
from bitebyte_operator.decide.situation import Situation, quorum_of
from bitebyte_operator.decide.verdict import ConditionState, Degradation
from bitebyte_operator.model.observed import Member, MembershipUnknown
from bitebyte_operator.model.status import AVAILABLE, INITIALIZED, PROGRESSING, Operation
from bitebyte_operator.model.summaries import shorten

CERTIFICATES_LOAD_S_MAX: Final = 300.0
"""A kubelet takes up to two minutes to update a mounted Secret, and the node then reloads it."""

_WAKING: Final = ConditionState("False", "Waking", "All pods were stopped, and are starting again.")


def availability(
    situation: Situation,
    operation: Operation | None,
    problems: tuple[Degradation, ...],
    *,
    is_initialized: bool,
) -> ConditionState:
    if not is_initialized:
        return ConditionState(
            "False", "NotInitialized", "The cluster has not been initialized yet."
        )
    if (stopped := _stopped_on_request(situation)) is not None:
        return stopped
    if _is_majority_full(situation):
        text = (
            "A majority of the volumes are full. Menus are still served, but orders are rejected."
        )
        messages = [one.message for one in problems if one.reason == "VolumeFull"]
        return ConditionState("False", "VolumeFull", " ".join([text, *messages]))
    is_cut_off = _is_operator_cut_off(situation)
    if is_halted(situation) and not (situation.is_quorum_lost or is_cut_off):
        halts = list(halt_degradations(situation))
        return ConditionState("False", halts[0].reason, "\n".join(one.message for one in halts))
    leader = situation.leader
    if leader is not None:
        healthy = sum(situation.can_write(voter) for voter in situation.voters)
        voters = len(situation.voters)
        text = f"{leader.name} is the leader. Healthy voters: {healthy} of {voters}."
        if healthy < quorum_of(voters) and any(map(situation.unready_reasons, situation.voters)):
            if members_still_waking(situation):
                return _WAKING
            text = f"Too few voters can write: {healthy} of {voters}.{_unready_voters(situation)}"
            return ConditionState("False", "MemberUnhealthy", text)
        return ConditionState("True", "LeaderElected", text)
    planned = _planned_downtime(situation, operation, problems)
    if planned is not None:
        return planned
    if situation.is_quorum_lost:
        voters = len(situation.recorded_voters)
        away = [_describe_absent_voter(name, situation) for name in situation.absent_voters]
        reached, needed = voters - len(away), quorum_of(voters)
        shortfall = (
            f"but quorum requires {needed}"
            if reached < needed
            else "but they have not elected a leader"
        )
        text = (
            f"{reached} of {voters} voters are reachable, {shortfall}. "
            f"Unavailable: {'; '.join(away)}. The operator will not change any member, PVC or "
            "running pod until quorum is restored."
        )
        advice = (
            _deleted_claims_advice(situation) + _recovery_offer_message(situation)
        ) or _lost_volumes_advice(situation)
        first_steps = _scheduling_advice(situation) + _restart_advice(situation)
        return ConditionState("False", "QuorumLost", text + first_steps + advice)
    if is_cut_off and (repair := _access_repair_message(situation)):
        text = f"The operator cannot see the members, which may still be accepting orders. {repair}"
        return ConditionState("Unknown", "Reconnecting", text)
    if is_cut_off:
        return ConditionState(
            "Unknown",
            "NodesUnreachable",
            "The operator cannot see the members, which may still be accepting orders. Their pods "
            "are running, but no leader responds on the admin port (9080). Check the "
            "NetworkPolicy and the network of the operator's own node.",
        )
    text = f"There is no leader; an election is in progress.{_unready_voters(situation)}"
    return ConditionState("False", "NoLeader", text)


def _stopped_on_request(situation: Situation) -> ConditionState | None:
    if situation.is_stopped_by_deletion:
        return ConditionState("False", "Deleting", "The BarCluster was deleted.")
    if situation.is_hibernated:
        wake = remedies.wake(situation.desired)
        return ConditionState(
            "False",
            "Hibernated",
            f"All pods are stopped and all volumes are retained. To wake the cluster: {wake}",
        )
    if situation.is_stopping or (situation.is_scaled_to_zero and situation.desired.spec.hibernated):
        return ConditionState("False", "Stopping", _stopping_message(situation))
    return None


def _stopping_message(situation: Situation) -> str:
    pods = situation.observed.pods
    text = f"Waiting for {', '.join(pod.name for pod in pods) or 'the pods'} to stop."
    if stuck := [pod.name for pod in pods if pod.is_node_down or situation.is_stranded(pod)]:
        text += (
            f" The machine of {', '.join(stuck)} does not respond, so the member may still be "
            "running. Bring the machine back, or power it off and then force-delete the pod."
        )
    return text


def _unready_voters(situation: Situation) -> str:
    return "".join(
        f" {unready_message(pod.name, pod.identity.unready_reasons)}"
        for pod in situation.observed.pods
        if pod.identity is not None and pod.identity.unready_reasons
    )


def _is_operator_cut_off(situation: Situation) -> bool:
    """Returns whether there may be a leader that the operator cannot reach. A member that shares
    the operator's isolated node knows of no leader, which says nothing about the majority."""
    membership, voters = situation.observed.members, situation.recorded_voters
    if not isinstance(membership, MembershipUnknown):
        return False
    pods = [pod for pod in situation.observed.pods if pod.name in voters]
    staying = [pod for pod in pods if not pod.is_deleting and (pod.is_ready or pod.identity)]
    silent = sum(pod.identity is None for pod in staying)
    # A pod that is stopping is silent whatever the state of the network.
    is_stopping = any(pod.is_deleting and pod.identity is None for pod in pods)
    if is_stopping and (not silent or len(staying) < quorum_of(len(voters))):
        return False
    return membership.reason == "Unreachable" or silent >= quorum_of(len(voters))


def _access_repair_message(situation: Situation) -> str:
    """Returns a sentence about the operator's own repair that keeps it from the members, or ""."""
    observed, name = situation.observed, situation.desired.name
    needed = {("NetworkPolicy", name), ("Secret", f"{name}-operator-tls")}
    for ref in observed.objects_that_differ:
        if (ref.kind, ref.name) in needed and not observed.is_tried_again:
            return f"It is restoring {ref.kind} {ref.name}."
    created_s, formed = observed.admin_ca_created_s, situation.status.condition(INITIALIZED)
    if created_s is None or formed is None or created_s <= formed.last_transition_s:
        return ""
    is_new = situation.now_s < created_s + CERTIFICATES_LOAD_S_MAX
    return f"They have not loaded the new CA {name}-admin-ca yet." if is_new else ""


def _is_majority_full(situation: Situation) -> bool:
    voters = situation.recorded_voters
    full = sum(pod.is_full for pod in situation.observed.pods if pod.name in voters)
    return full > 0 and len(voters) - full < quorum_of(len(voters))


def _planned_downtime(
    situation: Situation, operation: Operation | None, problems: tuple[Degradation, ...]
) -> ConditionState | None:
    """Returns the Available condition if the lack of a leader is expected, or else None."""
    if operation is not None and not is_expired(operation, situation):
        is_alone = len(situation.recorded_voters) == 1
        is_failing = any(one.is_obstacle or one.blocks_upgrade or one.member for one in problems)
        is_stranded = any(
            pod.is_node_down or situation.is_stranded(pod) for pod in situation.observed.pods
        )
        if operation.type == "Upgrade" and is_alone and not (is_failing or is_stranded):
            return ConditionState("False", "PlannedDowntime", operation.message)
        if operation.type == "Recover":
            return ConditionState("False", "Recovering", operation.message)
    if _is_waking(situation):
        return _WAKING
    return None


def members_still_waking(situation: Situation) -> tuple[str, ...]:
    """Returns the voters that have not come up yet since all pods were stopped. The first two of
    three elect a leader, which does not make the third unhealthy."""
    if not _is_waking(situation):
        return ()
    were_up = {one.name for one in situation.status.members if one.ready and one.healthy}
    return tuple(
        voter.name
        for voter in situation.voters
        if voter.name not in were_up and _is_starting(voter, situation)
    )


def _is_starting(voter: Member, situation: Situation) -> bool:
    pod = situation.pod_of(voter)
    if pod is None:
        return True
    return not (pod.is_node_down or (pod.is_ready and situation.is_healthy(voter)))


def _is_waking(situation: Situation) -> bool:
    known, since = situation.status.condition(AVAILABLE), situation.status.condition(PROGRESSING)
    is_failing = any(pod.waiting_reason in NOT_RUNNING_REASONS for pod in situation.observed.pods)
    if known is None or since is None or is_failing or situation.recorded_lost:
        return False
    until_s = since.last_transition_s + situation.desired.spec.progress_deadline_seconds
    was_stopped = situation.is_scaled_to_zero or known.reason in ("Stopping", "Hibernated")
    return was_stopped or ("Waking" in (known.reason, since.reason) and situation.now_s < until_s)


def _scheduling_advice(situation: Situation) -> str:
    names = " and ".join(
        pod.name
        for pod in situation.observed.pods
        if pod.name in situation.absent_voters and pod.waiting_reason == "Unschedulable"
    )
    return names and (
        f" To get {names} scheduled, revert any change to the placement or resources, uncordon a "
        "drained node, or add capacity."
    )


def _restart_advice(situation: Situation) -> str:
    """A silent pod that would keep its volume is worth a restart before any recovery."""
    names = " or ".join(
        pod.name
        for pod in situation.observed.pods
        if pod.name in situation.absent_voters
        and pod.identity is None
        and not (pod.is_deleting or pod.waiting_reason == "Unschedulable")
        and not (situation.is_claim_deleting(pod) or situation.is_fenced(pod.name))
    )
    return names and f" If {names} hangs, delete its pod to restart it with its data."


def _deleted_claims_advice(situation: Situation) -> str:
    """A recovery stops every pod, which would delete these volumes."""
    names = " and ".join(pod.name for pod in pods_with_deleted_claims(situation))
    return names and f" Before any recovery, save the data of {names}: see {remedies.DELETED_PVC}."


def _recovery_offer_message(situation: Situation) -> str:
    offer, done = recovery_offer(situation), situation.status.recovery
    if offer is None:
        is_reading = any(one.archives is None for one in situation.survivors)
        return " A recovery is offered once the backup store has been read." if is_reading else ""
    is_stale = situation.desired.requests.recover not in ("", offer.token, done and done.token)
    stale = " The supplied token does not match the current recovery offer." if is_stale else ""
    return (
        " No data is lost if you bring them back. If they are permanently gone: "
        f"{offer.message}{stale} Power off the missing machines first, in case they are only "
        "partitioned and still taking orders. To accept this loss and rebuild the cluster from "
        f"{offer.survivor} ({remedies.RECOVERY}): "
        f"{remedies.acknowledge_recovery(situation.desired, offer.token)}"
    )


def _lost_volumes_advice(situation: Situation) -> str:
    """Returns advice for a cluster that has lost too many volumes to elect a leader again."""
    voters = len(situation.recorded_voters)
    kept = voters - len(situation.recorded_lost)
    if kept >= quorum_of(voters):
        return ""
    if kept or situation.survivors:
        return (
            " If the volumes are permanently gone, an administrator must decide whether to "
            f"recover from the remaining data, which may lose orders. See {remedies.RECOVERY}."
        )
    return (
        " No other member has the data, so automatic repair is not possible. Reattach the old "
        f"volume if it still exists.{start_over_advice(situation)}"
    )


def _describe_absent_voter(name: str, situation: Situation) -> str:
    if name in situation.recorded_lost:
        return f"{name} (it restarted with an empty volume)"
    why = why_not_running(situation.pods.get(name))
    if situation.is_fenced(name):
        why = "it is fenced"
    elif rejection := dict(situation.observed.pod_rejections).get(name):
        why = f"its pod cannot be created: {shorten(rejection, WAITING_TEXT_MAX)}"
    return f"{name} ({why})" if why else name
