"""Applies the operator's steps to the model, as the API server and the nodes would."""

import msgspec
from decide_observations import claim_version, pod_version
from decide_world import Member, Scenario, Set, World, ordinal_of, settled

from bitebyte_operator.model.decision import Decision
from bitebyte_operator.model.status import (
    DEGRADED,
    INITIALIZED,
    Condition,
    MemberRecord,
    StatusRecord,
)
from bitebyte_operator.model.steps import (
    AddFinalizer,
    AddLearner,
    AdoptClaim,
    ApplyObjects,
    DeleteClaim,
    DeletePod,
    DeleteStatefulSet,
    GrowClaim,
    OrderBootstrap,
    OrphanPods,
    ReleaseClaim,
    RemoveFinalizer,
    RemoveMember,
    ReplaceMember,
    SetReplicas,
    StampClaim,
    TransferLeader,
    WithdrawLearner,
)


def canonical_status(status: StatusRecord) -> StatusRecord:
    """Keeps only the status fields that `decide` reads. The others would multiply equivalent
    states."""
    conditions: list[Condition] = []
    for condition_type in (INITIALIZED, DEGRADED):
        found = status.condition(condition_type)
        assert found is not None, "every condition is always there"
        is_failed = any(one.reason == "RolloutFailed" for one in status.problems)
        conditions.append(
            msgspec.structs.replace(
                found,
                last_transition_s=0.0,
                reason="",
                message="",
                observed_generation=found.observed_generation if is_failed else 0,
            )
        )
    members = [
        MemberRecord(
            name=member.name,
            member_id=member.member_id,
            role="Learner" if member.role == "Learner" else "Voter",
            ready=False,
            healthy=False,
            lag=0,
            version="",
            node="",
            claim_uid=member.claim_uid,
        )
        for member in status.members
    ]
    operation = status.operation
    return StatusRecord(
        conditions=tuple(conditions),
        problems=tuple(
            msgspec.structs.replace(one, message="failed")
            for one in status.problems
            if one.reason == "RolloutFailed"
        ),
        cluster_id=status.cluster_id,
        bootstrap=status.bootstrap,
        members=tuple(members),
        fences=status.fences,
        recovery=status.recovery,
        operation=None if operation is None else msgspec.structs.replace(operation, message=""),
    )


def write_status(decision: Decision, seen: World, world: World) -> World | None:
    """Returns the state after the status write, or None if the BarCluster changed since it was
    read."""
    wanted = canonical_status(decision.status)
    if wanted == seen.status:
        return world
    return world._replace(status=wanted) if _is_unchanged(world, seen) else None


def _is_unchanged(world: World, seen: World) -> bool:
    """Returns whether the BarCluster still has the resourceVersion that was read."""
    return (
        world.acknowledged,
        world.spec_index,
        world.status,
        world.has_finalizer,
        world.is_gone,
    ) == (
        seen.acknowledged,
        seen.spec_index,
        seen.status,
        seen.has_finalizer,
        seen.is_gone,
    )


def act(decision: Decision, seen: World, world: World, scenario: Scenario) -> World:
    """Returns the state after the API server or the nodes have handled the step."""
    step, written = decision.step, write_status(decision, seen, world)
    if written is None:
        return world
    match step:
        case AddFinalizer() | RemoveFinalizer():
            if not _is_unchanged(world, seen):
                return world
            is_held = isinstance(step, AddFinalizer)
            is_gone = scenario.specs[world.spec_index].deleted and not is_held
            return written._replace(has_finalizer=is_held, is_gone=is_gone)
        case ApplyObjects() | SetReplicas() | DeleteStatefulSet() | OrphanPods():
            return _act_on_stateful_set(step, seen, written, scenario)
        case DeletePod():
            return _delete_pod(step, written)
        case StampClaim() | DeleteClaim() | ReleaseClaim() | GrowClaim() | AdoptClaim():
            return _act_on_claim(step, written)
        case OrderBootstrap():
            return _bootstrap(step, written)
        case ReplaceMember():
            return _replace(step, written)
        case AddLearner() | WithdrawLearner() | RemoveMember() | TransferLeader():
            after = _act_on_membership(step, written)
            is_counted = scenario.specs[world.spec_index].lead is not None
            return after._replace(term=2) if is_counted and after.leader != world.leader else after
        case _:
            return written


def _act_on_stateful_set(
    step: ApplyObjects | SetReplicas | DeleteStatefulSet | OrphanPods,
    seen: World,
    world: World,
    scenario: Scenario,
) -> World:
    found = world.set
    if isinstance(step, ApplyObjects):
        template = scenario.specs[seen.spec_index].template
        replicas = step.replicas if found is None else found.replicas
        known = template if found is None else found.known
        storage, cluster = scenario.specs[seen.spec_index].storage, seen.status.cluster_id
        world = world._replace(fenced=tuple(fence.name for fence in seen.status.fences))
        if found is not None and (found.storage, found.cluster) != (storage, cluster):
            return world  # the PVC template is immutable
        made = Set(replicas, template, known, is_seen=False, storage=storage, cluster=cluster)
        return world._replace(set=made)
    if found is None or str(found) != step.resource_version:
        return world
    if isinstance(step, OrphanPods):
        return world._replace(set=None)
    if isinstance(step, DeleteStatefulSet):
        return world._replace(set=found._replace(is_deleting=True))
    return world._replace(set=found._replace(replicas=step.replicas, is_seen=False))


def _delete_pod(step: DeletePod, world: World) -> World:
    n = ordinal_of(step.name)
    node = world.nodes[n]
    if node is None or (str(node.serial), pod_version(node)) != (step.uid, step.resource_version):
        return world
    if step.unless_leader and step.unless_leader == str(world.leader):
        return world
    if step.is_forced:
        return world.with_node(n, None)
    return world if node.phase == "held" else world.with_node(n, node._replace(phase="stop"))


def _act_on_claim(
    step: StampClaim | DeleteClaim | ReleaseClaim | GrowClaim | AdoptClaim, world: World
) -> World:
    n = ordinal_of(step.name)
    disk = world.disks[n]
    if disk is None or claim_version(disk) != step.resource_version:
        return world
    if isinstance(step, ReleaseClaim):
        return world.with_disk(n, disk._replace(is_released=True))
    if isinstance(step, GrowClaim):
        storage = disk.storage._replace(size_gib=int(step.size.removesuffix("Gi")))
        return world.with_disk(n, disk._replace(storage=storage))
    if isinstance(step, AdoptClaim):
        return world.with_disk(n, disk._replace(claimed_for=step.cluster_id))
    if isinstance(step, DeleteClaim):
        return world.with_disk(n, None)
    return world.with_disk(n, disk._replace(stamp=step.retired_member))


def _bootstrap(step: OrderBootstrap, world: World) -> World:
    n = ordinal_of(step.pod)
    node, disk, member_id = world.nodes[n], world.disks[n], int(step.member_id)
    if node is None or node.phase != "up" or disk is None or disk.member != member_id:
        return world
    if world.member(member_id) is not None:
        return world  # it has already bootstrapped or joined
    first = Member(member_id, n, "voter")
    return settled(world._replace(members=(first,), leader=member_id, begun=world.begun + 1))


def _act_on_membership(
    step: AddLearner | WithdrawLearner | RemoveMember | TransferLeader, world: World
) -> World:
    """Applies a membership change. The leader enforces its own rules, whatever the operator
    asks."""
    if world.leader == 0:
        return world
    if isinstance(step, TransferLeader):
        to = world.member(int(step.to_id))
        is_possible = to is not None and to.state == "voter" and world.is_up(to)
        is_true = str(world.leader) == step.from_id
        return world._replace(leader=int(step.to_id)) if is_possible and is_true else world
    member_id = int(step.member_id)
    member = world.member(member_id)
    if isinstance(step, AddLearner):
        return _add_learner(member_id, member, ordinal_of(step.name), world)
    is_changing = any(one.state == "leaving" for one in world.members)
    if member is None or is_changing:
        return world
    if member.state == "learner":
        others = tuple(one for one in world.members if one.id != member_id)
        return world._replace(members=others, retired=world.retired | {member_id})
    if isinstance(step, WithdrawLearner):
        return world  # it has been promoted, which the operator's recheck would notice
    others = [voter for voter in world.voters if voter.id != member_id]
    if 2 * sum(world.is_up(other) for other in others) <= len(others):
        return world
    if world.leader == member_id:
        world = world._replace(leader=min(other.id for other in others if world.is_up(other)))
    return world.with_member(member._replace(state="leaving", wants_vote=False))


def _replace(step: ReplaceMember, world: World) -> World:
    """Applies a replacement as the leader would. Repeating it changes nothing."""
    old, member_id = world.member(int(step.old_id)), int(step.member_id)
    ordinal, member = ordinal_of(step.name), world.member(member_id)
    if world.leader == 0 or old is None or any(one.state == "leaving" for one in world.members):
        return world
    if member is not None:
        is_learner = member.state == "learner"
        spec = member._replace(wants_vote=True, replaces=old.id)
        return world.with_member(spec) if is_learner else world
    is_taken = any(one.ordinal == ordinal and one.id != old.id for one in world.members)
    if member_id in world.retired or is_taken:
        return world
    new = Member(member_id, ordinal, "learner", wants_vote=True, replaces=old.id)
    return world.with_member(new)


def _add_learner(member_id: int, member: Member | None, ordinal: int, world: World) -> World:
    if member is not None:
        is_learner = member.state == "learner"
        return world.with_member(member._replace(wants_vote=True)) if is_learner else world
    if member_id in world.retired or any(one.ordinal == ordinal for one in world.members):
        return world
    return world.with_member(Member(member_id, ordinal, "learner", wants_vote=True))
