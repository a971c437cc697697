"""Builds the BarCluster's new status from an observation and the chosen step."""

import re
from typing import Final

import msgspec

from bitebyte_operator.decide.backup_health import last_verified_backup_s
from bitebyte_operator.decide.capacity import real_volume_size
from bitebyte_operator.decide.conditions import (
    MESSAGE_LENGTH_MAX,
    conditions_after,
    problems_during,
)
from bitebyte_operator.decide.image_change import checked_release, command_level, database_level
from bitebyte_operator.decide.own_backup import own_backup
from bitebyte_operator.decide.placement import domain_tolerance, fault_tolerance, placement_warning
from bitebyte_operator.decide.recovery import recovery_offer
from bitebyte_operator.decide.recovery_window import last_log_gap, recovery_window
from bitebyte_operator.decide.restores import initial_data, restore_record, restore_skipped
from bitebyte_operator.decide.situation import LAG_ENTRIES_MAX, Situation
from bitebyte_operator.decide.verdict import Refusal
from bitebyte_operator.model.observed import Member
from bitebyte_operator.model.releases import Images
from bitebyte_operator.model.status import (
    LAG_UNKNOWN,
    Bootstrap,
    Explanation,
    LeaderRecord,
    MemberRecord,
    Operation,
    Problem,
    StatusRecord,
)
from bitebyte_operator.model.steps import (
    LatchBootstrap,
    LatchClusterId,
    LatchFences,
    LatchImages,
    LatchRecovery,
    Step,
)
from bitebyte_operator.model.summaries import summary_of
from bitebyte_operator.resources.naming import Naming

PROBLEMS_MAX: Final = 32
"""The CRD's limit."""


def status_after(
    situation: Situation, step: Step, operation: Operation | None, refusal: Refusal | None
) -> StatusRecord:
    """Returns the complete status, including any value that the step latches."""
    old, found = situation.status, situation.stateful_set
    bootstrap = old.bootstrap
    if isinstance(step, LatchBootstrap):
        bootstrap = Bootstrap(member_id=step.member_id)
    members = _members(situation)
    if isinstance(step, LatchRecovery):
        recovery = step.recovery
        members = (
            MemberRecord(name=recovery.survivor, member_id=recovery.member_id, role="Voter"),
        )
    is_new_id = isinstance(step, LatchClusterId | LatchRecovery)
    problems = problems_during(situation, operation)
    explained = conditions_after(situation, operation, refusal, problems)
    conditions = tuple(
        msgspec.structs.replace(condition, message=summary_of(condition.message))
        for condition in explained
    )
    is_lost = any(condition.reason == "QuorumLost" for condition in conditions)
    is_refused = any(condition.reason == "OrderRefused" for condition in conditions)
    # A retry keeps the previous Progressing condition.
    is_retry = situation.observed.is_tried_again
    request = old.refused_request if refusal is None or is_retry else refusal.request
    return StatusRecord(
        observed_generation=situation.desired.generation,
        conditions=conditions,
        explanations=tuple(
            Explanation(type=full.type, message=full.message)
            for full, short in zip(explained, conditions, strict=True)
            if full != short
        ),
        problems=tuple(
            Problem(reason=one.reason, pod=one.member, message=one.message[:MESSAGE_LENGTH_MAX])
            for one in problems[:PROBLEMS_MAX]
        ),
        cluster_id=step.cluster_id if is_new_id else old.cluster_id,
        bootstrap=bootstrap,
        initial_data=initial_data(situation),
        restore=restore_record(situation),
        restore_skipped=restore_skipped(situation),
        key_secret_name=_key_secret_name(situation, step),
        replicas=len(situation.observed.pods),
        ready_replicas=sum(pod.is_ready for pod in situation.observed.pods),
        voters=sum(member.role != "Learner" for member in members),
        learners=sum(member.role == "Learner" for member in members),
        selector=Naming(situation.desired).selector_text,
        leader=_leader(situation),
        version=version_range({member.version for member in members if member.version}),
        command_level=command_level(situation) or None,
        accepted_images=step.images
        if isinstance(step, LatchImages)
        else situation.observed.release_check.held_images or situation.desired.spec.images,
        rolled_out_images=_rolled_out_images(situation, operation),
        checked_release=checked_release(situation),
        fault_tolerance=fault_tolerance(situation),
        machine_fault_tolerance=domain_tolerance(situation, lambda pod: pod.node),
        zone_fault_tolerance=domain_tolerance(situation, lambda pod: pod.zone),
        placement_warning=placement_warning(situation),
        last_verified_backup_s=last_verified_backup_s(situation),
        recovery_window=None if is_new_id else recovery_window(situation),
        last_log_gap=None if is_new_id else last_log_gap(situation),
        own_backup=own_backup(situation),
        volume_size=real_volume_size(situation),
        unchecked_references=tuple(map(str, situation.observed.unchecked_references)),
        members=members,
        operation=operation,
        refused_request=request if is_refused else "",
        absent_voters=tuple(situation.absent_voters) if is_lost else (),
        fences=step.fences if isinstance(step, LatchFences) else old.fences,
        recovery_offer=recovery_offer(situation) if is_lost else None,
        recovery=step.recovery if isinstance(step, LatchRecovery) else old.recovery,
        current_revision=found.current_revision if found else "",
        update_revision=found.update_revision if found else "",
    )


def _rolled_out_images(situation: Situation, operation: Operation | None) -> Images | None:
    in_use = {
        Images(node=pod.image, postgres=pod.postgres_image) for pod in situation.observed.pods
    }
    is_upgrading = operation is not None and operation.type == "Upgrade"
    if is_upgrading or len(in_use) != 1:
        return situation.status.rolled_out_images
    return in_use.pop()


def _key_secret_name(situation: Situation, step: Step) -> str:
    """A new cluster without keys of its own gets a generated key. The PVCs record that too, because
    they outlive the status. A cluster from before generated keys never gets one."""
    desired, found = situation.desired, situation.stateful_set
    own_id = step.cluster_id if isinstance(step, LatchClusterId) else situation.status.cluster_id
    existing = [
        one for one in (found, *situation.observed.claims) if one and one.cluster_id == own_id
    ]
    is_new = isinstance(step, LatchClusterId) and not existing
    if any(one.has_generated_key for one in existing) or (
        is_new and desired.spec.sealing_secret_name is None
    ):
        return desired.key_secret_name
    return situation.status.key_secret_name


def _leader(situation: Situation) -> LeaderRecord | None:
    leader, membership = situation.leader, situation.confirmed
    if leader is None or membership is None:
        return None
    return LeaderRecord(name=leader.name, member_id=leader.id, term=membership.term)


def _members(situation: Situation) -> tuple[MemberRecord, ...]:
    """Returns the member records. Without a leader, updates the previous ones from the pods."""
    if situation.confirmed is None:
        return tuple(
            _member_without_leader(member, situation) for member in situation.status.members
        )
    return tuple(
        _member(member, situation) for member in sorted(situation.members, key=lambda one: one.name)
    )


def _member(member: Member, situation: Situation) -> MemberRecord:
    pod = situation.pod_of(member)
    role = "Leader" if situation.is_leader(member) else member.state.capitalize()
    return MemberRecord(
        name=member.name,
        member_id=member.id,
        role=role,
        ready=pod is not None and pod.is_ready,
        healthy=situation.is_healthy(member),
        lag=_shown_lag(0 if situation.is_leader(member) else member.lag),
        version=member.version or "",
        node=pod.node if pod is not None else "",
        zone=pod.zone if pod is not None else "",
        fenced=situation.is_fenced(member.name) and not situation.is_healthy(member),
        claim_uid=situation.claim_uid_of(member),
        level=database_level(situation, member.id),
    )


def _member_without_leader(one: MemberRecord, situation: Situation) -> MemberRecord:
    pod = situation.pods.get(one.name)
    return msgspec.structs.replace(
        one,
        role="Voter" if one.role == "Leader" else one.role,
        ready=pod is not None and pod.is_ready,
        healthy=False,
        lag=LAG_UNKNOWN,
        fenced=one.fenced and situation.is_fenced(one.name),
        level=database_level(situation, one.member_id),
        node=pod.node if pod is not None else "",
        zone=pod.zone if pod is not None else "",
    )


def _shown_lag(lag: int | None) -> int:
    """Returns 0 for a member that has caught up, or else the lag's order of magnitude."""
    if lag is None:
        return LAG_UNKNOWN
    return 0 if lag <= LAG_ENTRIES_MAX else 10 ** (len(str(lag)) - 1)


def version_range(versions: set[str]) -> str:
    """Returns the oldest and newest versions. Three would exceed the CRD's length limit for
    status.version, and the API server would reject the whole status."""
    ordered = sorted(versions, key=_version_order)
    del ordered[1:-1]
    return ", ".join(ordered)


def _version_order(version: str) -> tuple[list[int], str]:
    """As text, 0.10 would come before 0.9."""
    return [int(number) for number in re.findall(r"[0-9]{1,20}", version)], version
