"""Converts a model state into the operator's observation, and calls `decide` on it."""

from collections.abc import Iterator

import msgspec
from decide_builders import condition
from decide_world import AGE_S, FRESH_ID, NAME, NOW_S, RECOVERED_ID, Disk, Node, Scenario, World

from bitebyte_operator.decide import decide
from bitebyte_operator.model.admin_requests import AdminRequests
from bitebyte_operator.model.cluster import (
    BarCluster,
    BarClusterSpec,
    PostgresSpec,
    StorageSpec,
    UpdateSpec,
)
from bitebyte_operator.model.decision import Decision
from bitebyte_operator.model.observed import (
    Claim,
    ConfirmedMembers,
    Identity,
    MembershipUnknown,
    ObjectRef,
    Observed,
    Pod,
    StatefulSet,
    Volume,
)
from bitebyte_operator.model.observed import Member as SeenMember
from bitebyte_operator.model.quantities import GIB


def desired(world: World, scenario: Scenario) -> BarCluster:
    spec = scenario.specs[world.spec_index]
    return BarCluster(
        name=NAME,
        namespace="bars",
        uid="bar",
        resource_version="1",
        generation=world.spec_index + 1,
        spec=BarClusterSpec(
            image=f"bar:{spec.template}",
            postgres=PostgresSpec(image="database"),
            storage=StorageSpec(
                size=f"{spec.storage.size_gib}Gi", storage_class_name=spec.storage.kind
            ),
            hibernated=spec.hibernated,
            replicas=spec.replicas,
            paused=spec.paused,
            deletion_policy="Delete" if spec.policy == "Delete" else "Retain",
            update=UpdateSpec(min_ready_seconds=0),
        ),
        deletion_requested_s=1.0 if spec.deleted else None,
        has_finalizer=world.has_finalizer,
        requests=AdminRequests(
            replace=str(spec.replace or ""),
            fence=",".join(f"{NAME}-{n}" for n in spec.fence),
            transfer="" if spec.lead is None else f"{NAME}-{spec.lead}@1",
            recover=world.acknowledged,
        ),
    )


def observe(world: World, scenario: Scenario) -> Observed:
    spec = scenario.specs[world.spec_index]
    differ = world.set is None or (world.set.template, world.set.storage) != (
        spec.template,
        spec.storage,
    )
    differ |= world.fenced != tuple(fence.name for fence in world.status.fences)
    has_id = world.status.cluster_id is not None
    return Observed(
        stateful_set=_seen_set(world),
        pods=tuple(
            _seen_pod(n, node, world, scenario)
            for n, node in enumerate(world.nodes)
            if node is not None
        ),
        claims=tuple(
            _seen_claim(n, disk, world) for n, disk in enumerate(world.disks) if disk is not None
        ),
        members=_seen_members(world),
        objects_that_differ=(ObjectRef("StatefulSet", NAME),) if differ and has_id else (),
    )


def _seen_set(world: World) -> StatefulSet | None:
    found = world.set
    if found is None:
        return None
    return StatefulSet(
        uid="set",
        resource_version=str(found),
        generation=2,
        observed_generation=2 if found.is_seen else 1,
        replicas=found.replicas,
        current_revision="",
        update_revision=f"t{found.known}",
        cluster_id=found.cluster,
        claim_template=(found.storage.size_gib * GIB, found.storage.kind),
        is_deleting=found.is_deleting,
    )


def pod_version(node: Node) -> str:
    return f"{node.serial}-{node.phase}"


def is_quorum_lost_for_good(world: World, scenario: Scenario) -> bool:
    """Returns whether no leader can ever be elected again."""
    return scenario.recovers and not world.leader and not world.has_enough_disks()


def is_unscheduled(node: Node, disk: Disk | None) -> bool:
    return node.phase == "boot" and (disk is None or disk.is_away or not disk.is_bound)


def claim_version(disk: Disk) -> str:
    return str((disk.serial, disk.stamp, disk.storage, disk.claimed_for, disk.is_released))


def _seen_pod(n: int, node: Node, world: World, scenario: Scenario) -> Pod:
    is_up, disk = node.phase == "up", world.disks[n]
    waiting = "ImagePullBackOff" if node.template in scenario.broken else ""
    has_no_place = is_unscheduled(node, disk)
    is_elsewhere = has_no_place and disk is not None and disk.is_away
    return Pod(
        name=f"{NAME}-{n}",
        uid=str(node.serial),
        resource_version=pod_version(node),
        ordinal=n,
        revision=f"t{node.template}",
        is_ready=is_up and not is_quorum_lost_for_good(world, scenario),
        ready_since_s=0.0 if is_up else None,
        away_since_s=None if is_up else NOW_S - AGE_S,
        waiting_reason="Unschedulable" if has_no_place else waiting,
        waiting_message="volume node affinity conflict" if is_elsewhere else "",
        is_deleting=node.phase in ("stop", "held"),
        gone_by_s=NOW_S - AGE_S if node.phase == "held" else None,
        identity=_identity(n, world) if is_up else None,
    )


def _identity(n: int, world: World) -> Identity:
    disk = world.disks[n]
    assert disk is not None, "a node that is up has a disk"
    member = world.member(disk.member)
    state = member.state if member is not None else "outsider"
    return Identity(
        cluster_id=disk.cluster,
        last_term=1,
        last_index=n + 1,
        member_id=str(disk.member),
        name=f"{NAME}-{n}",
        peer_address=f"{NAME}-{n}:7080",
        state="removed" if disk.member in world.retired else state,
        version="1",
    )


def _seen_claim(n: int, disk: Disk, world: World) -> Claim:
    volume = Volume(name="volume", resource_version="1", is_kept=disk.is_released)
    return Claim(
        name=f"data-{NAME}-{n}",
        uid=f"disk{n}.{disk.serial}",
        resource_version=claim_version(disk),
        ordinal=n,
        cluster_id=disk.claimed_for,
        is_deleting=disk.is_released,
        storage_class=disk.storage.kind,
        requested_bytes=disk.storage.size_gib * GIB,
        capacity_bytes=disk.storage.size_gib * GIB * disk.is_bound,
        volume_name=volume.name if disk.is_bound else "",
        volume=volume if disk.is_bound else None,
        owner_uid="bar",
        retired_member=disk.stamp,
    )


def _seen_members(world: World) -> ConfirmedMembers | MembershipUnknown:
    if world.leader == 0:
        is_anybody_up = any(node is not None and node.phase == "up" for node in world.nodes)
        return MembershipUnknown(reason="NoLeader" if is_anybody_up else "NoPods")
    seen = [
        SeenMember(
            id=str(member.id),
            name=f"{NAME}-{member.ordinal}",
            state=member.state,
            is_healthy=world.is_up(member),
            lag=0 if world.is_up(member) else None,
            wants_vote=member.wants_vote,
            replaces=str(member.replaces) if member.replaces else "",
        )
        for member in world.members
    ]
    return ConfirmedMembers(
        cluster_id=world.cluster, leader_id=str(world.leader), term=world.term, members=tuple(seen)
    )


def partial_observations(world: World, scenario: Scenario) -> Iterator[tuple[str, Observed]]:
    """Yields the partial observations of an operator that cannot reach some or all of the nodes."""
    seen = observe(world, scenario)
    silent = tuple(msgspec.structs.replace(pod, identity=None) for pod in seen.pods)
    unreachable = MembershipUnknown(reason="Unreachable")
    yield "blind", msgspec.structs.replace(seen, pods=silent, members=unreachable)
    yield "no leader answers", msgspec.structs.replace(seen, members=unreachable)
    yield "only the leader answers", msgspec.structs.replace(seen, pods=silent)


def decision_in(world: World, scenario: Scenario, seen: Observed | None = None) -> Decision:
    status = world.status
    if is_quorum_lost_for_good(world, scenario):
        since_long = condition("Available", "False", "NoLeader")
        since_long = msgspec.structs.replace(since_long, last_transition_s=NOW_S - AGE_S)
        status = msgspec.structs.replace(status, conditions=(*status.conditions, since_long))
    return decide(
        desired(world, scenario),
        observe(world, scenario) if seen is None else seen,
        status,
        NOW_S,
        RECOVERED_ID if world.acknowledged else FRESH_ID,
    )
