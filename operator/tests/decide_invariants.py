"""The invariants of every state and every decision. They are checked against the model's true
state, not against what `decide` has observed."""

from decide_repair_invariants import broken_by_repair, is_repaired
from decide_world import NAME, Scenario, World, is_old, ordinal_of

from bitebyte_operator.model.decision import Decision
from bitebyte_operator.model.steps import (
    AddFinalizer,
    AddLearner,
    ApplyObjects,
    DeleteClaim,
    DeletePod,
    DeleteStatefulSet,
    LatchBootstrap,
    LatchClusterId,
    OrderBootstrap,
    RemoveFinalizer,
    RemoveMember,
    ReplaceMember,
    SetReplicas,
    StampClaim,
    TransferLeader,
    Wait,
    WithdrawLearner,
)

SAFE_WITHOUT_LEADER = (
    AddFinalizer,
    RemoveFinalizer,
    ApplyObjects,
    LatchClusterId,
    LatchBootstrap,
    OrderBootstrap,
    Wait,
)
"""These steps affect no member, running pod or PVC."""


def broken_in_world(world: World, scenario: Scenario) -> str:
    """Returns the invariant that this state violates, or ""."""
    if world.begun > 1:
        return "6: a cluster has begun twice"
    if sum(one.state == "leaving" for one in world.members) > 1:
        return "1: two members are leaving at once"
    if world.retired & {one.id for one in world.members}:
        return "7: an id came back"
    spec = scenario.specs[world.spec_index]
    has_slept = any(one.hibernated for one in scenario.specs)
    is_given_up = world.status.recovery is not None and world.cluster != world.status.cluster_id
    for member in () if is_given_up else world.members:
        is_released = member.ordinal in world.released
        if world.disks[member.ordinal] is None and not (spec.deleted or is_released):
            return "5: a member has lost its claim"
        if (
            world.set is not None
            and member.ordinal >= world.set.replicas
            and not (
                _has_only_surplus_learners(world)
                or world.outside_changes
                or (has_slept and not world.set.replicas)
            )
        ):
            return "a member has no place in the StatefulSet"
    broken = [n for n in world.nodes if n is not None and n.template in scenario.broken]
    if len(broken) > 1 and not world.outside_changes and len(world.voters) > 1:
        return "the rollout went on after its first failure"
    for member in world.members:
        disk = world.disks[member.ordinal]
        if disk is not None and disk.stamp == str(member.id):
            return "the claim of a member is stamped as retired"
    return ""


def _has_only_surplus_learners(world: World) -> bool:
    """Allows a learner that was added on a stale observation. The next reconciliation removes
    it."""
    found = world.set
    return all(
        member.state == "learner"
        for member in world.members
        if found is not None and member.ordinal >= found.replicas
    )


def broken_by_decision(decision: Decision, world: World, scenario: Scenario) -> str:  # noqa: C901  not split yet
    """Returns the invariant that the step violates in the state in which it was decided, or ""."""
    step, spec = decision.step, scenario.specs[world.spec_index]
    if spec.deleted:
        return _broken_by_deletion(decision, world, scenario)
    if spec.paused and not isinstance(step, Wait):
        return "a pause is broken"
    if (of_repair := broken_by_repair(decision, world, scenario)) is not None:
        return of_repair
    if isinstance(step, DeleteClaim | DeleteStatefulSet):
        return "12: something is destroyed that nobody asked to destroy"
    if isinstance(step, RemoveFinalizer) and spec.policy == "Delete":
        return "what is to be destroyed would stay"
    if world.leader == 0 and world.begun and not isinstance(step, SAFE_WITHOUT_LEADER):
        return _broken_without_leader(decision, world)
    if isinstance(step, SetReplicas) and world.set is not None:
        return _broken_by_replicas(step, world)
    if isinstance(step, DeletePod):
        return _broken_by_restart(step, world, scenario)
    if isinstance(step, ReplaceMember):
        return _broken_by_replacement(step, world, scenario)
    if isinstance(step, RemoveMember | WithdrawLearner | AddLearner | TransferLeader):
        return _broken_by_change(step, world, scenario)
    if isinstance(step, StampClaim) and step.retired_member is not None:
        ordinal = int(step.name.rpartition("-")[2])
        if any(member.ordinal == ordinal for member in world.members):
            return "the claim of a member is stamped as retired"
    return ""


def _broken_without_leader(decision: Decision, world: World) -> str:
    step = decision.step
    if isinstance(step, SetReplicas) and world.set is not None:
        return "" if step.replicas > world.set.replicas else "2: a pod less without a leader"
    if isinstance(step, DeletePod):
        node = world.nodes[ordinal_of(step.name)]
        return "" if node is not None and node.phase == "boot" else "2: a vote is taken blindly"
    return "2: members are changed without a leader"


def _broken_by_deletion(decision: Decision, world: World, scenario: Scenario) -> str:
    step, policy = decision.step, scenario.specs[world.spec_index].policy
    if isinstance(step, DeleteClaim):
        if policy != "Delete":
            return "12: data is destroyed against the policy"
        operation = world.status.operation
        if operation is None or not is_old(operation):
            return "5: a claim goes at first sight"
        if any(node is not None for node in world.nodes):
            return "a claim goes while pods run"
    return ""


def _broken_by_replicas(step: SetReplicas, world: World) -> str:
    assert world.set is not None
    if step.replicas >= world.set.replicas:
        is_restored = any(member.ordinal >= world.set.replicas for member in world.members)
        return "" if is_restored or not world.begun else _broken_by_growth(world)
    if any(member.ordinal >= step.replicas for member in world.members):
        return "the pod of a member is taken away"
    if world.set.replicas - step.replicas != 1:
        return "more than one pod is taken away at once"
    disk = world.disks[world.set.replicas - 1]
    if disk is not None and disk.member in world.retired and disk.stamp is None:
        return "the claim of a removed member is not stamped"
    return ""


def _broken_by_growth(world: World) -> str:
    has_unhealthy_voter = any(not world.is_up(voter) for voter in world.voters)
    return "4: it grows while a voter is sick" if has_unhealthy_voter else ""


def _broken_by_restart(step: DeletePod, world: World, scenario: Scenario) -> str:
    ordinal = ordinal_of(step.name)
    node, disk = world.nodes[ordinal], world.disks[ordinal]
    is_as_wanted = node is not None and node.template == scenario.specs[world.spec_index].template
    is_to_go = disk is None or disk.is_released or disk.member in world.retired
    if is_as_wanted and not (is_to_go or step.name in world.fenced):
        return "a pod is restarted that is as it is wanted"
    if not is_to_go and any(
        one.replaces and one.ordinal == ordinal and world.is_up(one) for one in world.members
    ):
        return "who takes the place of a lost member is disturbed"
    member = next((voter for voter in world.voters if voter.ordinal == ordinal), None)
    if member is None or not world.is_up(member):
        return ""
    if len(world.voters) == 1:
        return ""
    up = sum(world.is_up(voter) for voter in world.voters)
    if up < len(world.voters) // 2 + 2:
        return "3: a voter is restarted without one to spare"
    if any(one.state == "leaving" for one in world.members):
        return "1: a voter is restarted while another is leaving"
    if any(one.wants_vote for one in world.members):
        return "1: a voter is restarted while another is to be promoted"
    if world.leader == member.id:
        return "the leader is restarted without handing over"
    if step.unless_leader != str(member.id):
        return "a voter is restarted whoever leads by then"
    return ""


def _broken_by_change(
    step: RemoveMember | WithdrawLearner | AddLearner | TransferLeader,
    world: World,
    scenario: Scenario,
) -> str:
    is_leaving = any(one.state == "leaving" for one in world.members)
    if is_leaving:
        return "1: a change is asked for while another is in flight"
    if isinstance(step, AddLearner):
        if int(step.member_id) in world.retired:
            return "7: a retired id is added"
        return _broken_by_growth(world)
    if isinstance(step, TransferLeader):
        to = world.member(int(step.to_id))
        is_voter = to is not None and to.state == "voter" and world.is_up(to)
        return "" if is_voter else "leadership is given to one that cannot take it"
    member = world.member(int(step.member_id))
    if member is None:
        return "somebody is removed who is no member"
    if isinstance(step, WithdrawLearner):
        return "" if member.state == "learner" else "a voter is withdrawn like a learner"
    return _broken_by_removal(member.id, world, scenario)


def _broken_by_replacement(step: ReplaceMember, world: World, scenario: Scenario) -> str:
    old = world.member(int(step.old_id))
    if old is None or old.state != "voter":
        return "somebody is replaced who does not vote"
    if world.has_its_disk(old):
        return "a member is replaced that is merely away"
    if int(step.member_id) in world.retired:
        return "7: a retired id is added"
    if any(member.state == "leaving" for member in world.members):
        return "1: a change is asked for while another is in flight"
    if any(member.replaces and world.is_up(member) for member in world.members):
        return "1: two members are replaced at once"
    others = [voter for voter in world.voters if voter.id != old.id]
    if 2 * sum(world.is_up(other) for other in others) <= len(world.voters):
        return "3: a member is replaced without a quorum of the others"
    if old.ordinal >= scenario.specs[world.spec_index].replicas:
        return "a member is replaced that nobody wants"
    return ""


def _broken_by_removal(member_id: int, world: World, scenario: Scenario) -> str:
    voters, spec = world.voters, scenario.specs[world.spec_index]
    if any(member.wants_vote for member in world.members):
        return "1: a member is removed while another is to be promoted"
    up = [voter for voter in voters if world.is_up(voter)]
    leaving = world.member(member_id)
    is_lost = leaving is not None and not world.has_its_disk(leaving)
    if len(up) < min(len(voters) // 2 + 2, len(voters)) and not is_lost:
        return "3: a voter is removed without one to spare"
    rest = [voter for voter in voters if voter.id != member_id]
    if 2 * sum(world.is_up(one) for one in rest) <= len(rest):
        return "3: those that remain have no quorum"
    if len(rest) < spec.replicas:
        return "more members are removed than is wanted"
    if world.leader == member_id:
        return "the leader is removed without handing over"
    return ""


def is_goal(world: World, decision: Decision | None, scenario: Scenario) -> bool:
    """Returns whether the cluster matches the last spec and the operator is idle."""
    if world.spec_index + 1 != len(scenario.specs):
        return False
    spec = scenario.specs[-1]
    if spec.deleted:
        has_data = any(disk is not None for disk in world.disks)
        return world.is_gone and (spec.policy == "Retain" or not has_data)
    if spec.hibernated:
        return not any(world.nodes)
    if spec.fence:
        return bool(world.leader) and world.fenced == (f"{NAME}-{spec.fence[0]}",)
    return (
        decision is not None
        and decision.rule == "rest"
        and decision.status.operation is None
        and len(world.voters) == len(world.members) == spec.replicas
        and all(world.is_up(voter) for voter in world.voters)
        and not any(disk and disk.stamp for disk in world.disks[: spec.replicas])
        and is_repaired(world, scenario)
        and world.set is not None
        and world.set.replicas == spec.replicas
        and all(
            node is not None and node.template == spec.template
            for node in world.nodes[: spec.replicas]
        )
    )
