"""The invariants of volume replacement, fencing and recovery from a lost quorum."""

from decide_world import FRESH_ID, Scenario, World, ordinal_of

from bitebyte_operator.model.decision import Decision
from bitebyte_operator.model.steps import (
    AdoptClaim,
    DeletePod,
    GrowClaim,
    LatchFences,
    LatchRecovery,
    OrphanPods,
    ReleaseClaim,
    SetReplicas,
    Step,
)


def broken_by_repair(decision: Decision, world: World, scenario: Scenario) -> str | None:
    """Returns the invariant that the step violates, "" for none, or None if it is not a repair."""
    step, spec, recovery = decision.step, scenario.specs[world.spec_index], world.status.recovery
    if recovery is not None and not recovery.is_fenced:
        return _broken_by_fencing_off(step, world)
    if decision.rule == "rest" and any(
        world.disks[one.ordinal] is None for one in world.voters if one.ordinal < spec.replicas
    ):
        return "it rests in the middle of a repair"
    match step:
        case LatchRecovery():
            return _broken_by_recovery(step, world)
        case ReleaseClaim():
            return _broken_by_release(ordinal_of(step.name), world, scenario)
        case LatchFences() if len(step.fences) > len(world.status.fences):
            return _broken_by_stopping(ordinal_of(step.fences[-1].name), world)
        case SetReplicas(replicas=0) if spec.hibernated:
            is_doomed = any(disk is not None and disk.is_released for disk in world.disks)
            return "a claim goes by a hibernation" if is_doomed else ""
        case DeletePod(is_forced=True):
            disk = world.disks[ordinal_of(step.name)]
            if disk is not None and not disk.is_released:
                return "a pod is forced out whose volume will be used again"
            return _broken_by_stopping(ordinal_of(step.name), world)
        case _:
            return "" if isinstance(step, LatchFences | GrowClaim | OrphanPods) else None


def _broken_by_stopping(ordinal: int, world: World) -> str:
    """Checks that the member with this ordinal may stop at any moment from now on."""
    if not world.leader:
        return "2: a member is stopped without a leader"
    if not any(voter.ordinal == ordinal and world.is_up(voter) for voter in world.voters):
        return ""
    going = {ordinal, *(ordinal_of(fence.name) for fence in world.status.fences)}
    going |= {n for n, disk in enumerate(world.disks) if disk is not None and disk.is_released}
    staying = [one for one in world.voters if world.is_up(one) and one.ordinal not in going]
    if 2 * len(staying) <= len(world.voters):
        return "3: a voter is stopped that the quorum needs"
    if world.member(world.leader).ordinal == ordinal:
        return "the leader is stopped without handing over"
    return ""


def _broken_by_release(ordinal: int, world: World, scenario: Scenario) -> str:
    disk, spec = world.disks[ordinal], scenario.specs[world.spec_index]
    if not disk.is_bound:
        return ""
    is_ordered = disk.member == spec.replace != 0
    if not (disk.is_away or is_ordered or disk.storage.kind != spec.storage.kind):
        return "5: a volume is given up without a reason"
    if any(one.replaces and one.ordinal != ordinal and world.is_up(one) for one in world.members):
        return "1: a volume is given up while another member is replaced"
    return _broken_by_stopping(ordinal, world)


def _broken_by_recovery(step: LatchRecovery, world: World) -> str:
    if step.recovery.token != world.acknowledged:
        return "14: a recovery that nobody has acknowledged"
    if world.leader:
        return "14: a cluster is given up that has a leader"
    up = [one.ordinal for one in world.members if world.is_up(one)]
    best = max(
        n for n in up if not world.disks[n].is_released
    )  # the model gives higher ordinals longer logs
    return "" if ordinal_of(step.recovery.survivor) == best else "14: a better survivor is ignored"


def _broken_by_fencing_off(step: Step, world: World) -> str:
    survivor = world.status.recovery.survivor
    if isinstance(step, ReleaseClaim) and ordinal_of(step.name) == ordinal_of(survivor):
        return "14: the survivor loses its volume"
    is_old_one_left = any(node is not None and node.cluster == FRESH_ID for node in world.nodes)
    if isinstance(step, LatchRecovery | AdoptClaim) and is_old_one_left:
        return "14: the new cluster begins beside the old one"
    return ""


def is_repaired(world: World, scenario: Scenario) -> bool:
    """Returns whether the volumes match the last spec and its requests have been carried out."""
    spec = scenario.specs[-1]
    return (
        all(
            disk is not None
            and (disk.storage, disk.claimed_for) == (spec.storage, world.cluster)
            and not disk.is_released
            for disk in world.disks[: spec.replicas]
        )
        and world.member(spec.replace) is None
        and (spec.lead is None or world.term > 1 or world.member(world.leader).ordinal == spec.lead)
    )
