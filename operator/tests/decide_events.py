"""The model's events besides the operator's steps: normal progress, faults and user actions."""

from collections.abc import Iterator

import msgspec
from decide_observations import decision_in, is_unscheduled
from decide_world import AGE_S, NAME, Disk, Member, Node, Scenario, Set, World, is_old, settled

from bitebyte_operator.model.status import StatusRecord


def progress(world: World, scenario: Scenario) -> Iterator[tuple[str, World]]:
    """Yields the fault-free actions of Kubernetes and the members."""
    found = world.set
    if found is not None and not found.is_seen:
        seen = found._replace(is_seen=True, known=found.template)
        yield "the StatefulSet is seen", world._replace(set=seen)
    elif found is not None:
        yield from _controller(found, world)
    for n, node in enumerate(world.nodes):
        disk, is_fenced = world.disks[n], f"{NAME}-{n}" in world.fenced
        has_no_place = node is None or is_unscheduled(node, disk)
        if has_no_place:
            if disk is not None and disk.is_released:
                released = tuple(sorted((*world.released, n)))
                yield f"claim {n} has gone", world._replace(released=released).with_disk(n, None)
        elif node.phase == "stop":
            yield f"pod {n} has stopped", world.with_node(n, None)
        elif node.phase == "up" and is_fenced:
            yield f"node {n} sees its fence", world.with_node(n, node._replace(phase="boot"))
        elif node.phase == "boot" and node.template not in scenario.broken and not is_fenced:
            yield f"node {n} comes up", _boot(n, node, world)
    yield from _raft(world, scenario)


def _controller(found: Set, world: World) -> Iterator[tuple[str, World]]:
    missing = [
        n
        for n in range(found.replicas)
        if world.nodes[n] is None and not (world.disks[n] and world.disks[n].is_released)
    ]
    if missing and not found.is_deleting:
        for n in missing:
            world = _create(n, found, world)
        yield "pods are made", world
        return
    surplus = [
        n
        for n, node in enumerate(world.nodes)
        if node is not None and node.phase != "held" and (n >= found.replicas or found.is_deleting)
    ]
    if surplus:
        for n in surplus:
            world = world.with_node(n, None)
        yield "pods are stopped", world
    elif found.is_deleting:
        yield "the StatefulSet is gone", world._replace(set=None)


def _create(n: int, found: Set, world: World) -> World:
    """Creates a pod. Serial numbers are reused, which keeps the state space finite."""
    serials = {node.serial for node in world.nodes if node is not None}
    serial = next(one for one in range(2 * len(world.nodes)) if one not in serials)
    if any(fence.pod_uid == str(serial) for fence in world.status.fences):
        serial += 2 * len(world.nodes)
    world = world.with_node(n, Node(serial, found.template, cluster=found.cluster))
    new = Disk(serial=world.released.count(n), storage=found.storage, claimed_for=found.cluster)
    return world if world.disks[n] is not None else world.with_disk(n, new)


def _boot(n: int, node: Node, world: World) -> World:
    """Starts a node. It picks a new member id if its database is empty or its member was
    removed."""
    disk = world.disks[n]
    assert disk is not None, "a pod is created with its disk"
    if disk.cluster != node.cluster:
        is_survivor = str(disk.member) == world.status.recovery.member_id
        disk = disk._replace(cluster=node.cluster, member=disk.member + 100 if is_survivor else 0)
        world = world.with_disk(n, disk)
        if is_survivor:
            members, retired = (Member(disk.member, n, "voter"),), frozenset[int]()
            world = world._replace(cluster=node.cluster, members=members, retired=retired)
    if disk.member == 0 or disk.member in world.retired:
        drawn = list(world.drawn)
        drawn[n] += 1
        member_id = 10 * (n + 1) + drawn[n]
        world = world._replace(drawn=tuple(drawn)).with_disk(n, disk._replace(member=member_id))
    return world.with_node(n, node._replace(phase="up"))


def _raft(world: World, scenario: Scenario) -> Iterator[tuple[str, World]]:
    if world.leader == 0:
        if world.members and world.has_quorum():
            for one in world.members:
                if one.state == "voter" and world.is_up(one):
                    yield f"{one.id} is elected", world._replace(leader=one.id)
        return
    leaving = next((member for member in world.members if member.state == "leaving"), None)
    if leaving is not None:
        others = tuple(
            member._replace(replaces=0) if member.replaces == leaving.id else member
            for member in world.members
            if member.id != leaving.id
        )
        after = world._replace(members=others, retired=world.retired | {leaving.id})
        yield f"{leaving.id} has left", settled(after)
        return
    for one in world.members:
        is_ready = one.state == "learner" and one.wants_vote and world.is_up(one)
        if is_ready and scenario.catches_up:
            yield f"{one.id} is given its vote", _promoted(one, world)


def _promoted(learner: Member, world: World) -> World:
    """Promotes the learner, and starts removing the member that it replaces in the same change."""
    old = world.member(learner.replaces)
    if old is None:
        return world.with_member(learner._replace(state="voter", wants_vote=False, replaces=0))
    others = [member for member in world.members if member.id not in (learner.id, old.id)]
    new = learner._replace(state="voter", wants_vote=False)
    members = (*others, new, old._replace(state="leaving"))
    return settled(world._replace(members=tuple(sorted(members))))


def faults(world: World, scenario: Scenario) -> Iterator[tuple[str, World]]:  # noqa: C901  not split yet
    """Yields the faults that the scenario still allows."""
    yield from _machine_faults(world, scenario)
    for n, node in enumerate(world.nodes):
        if node is None or node.phase != "up":
            continue
        if world.crashes < scenario.crashes:
            after = world._replace(crashes=world.crashes + 1)
            yield f"node {n} crashes", after.with_node(n, node._replace(phase="boot"))
        if world.disks_lost < scenario.disks_lost:
            kept = _member_on(n, world) if scenario.disks_found else 0
            after = _with_lost_disk(n, kept, world).with_disk(
                n, world.disks[n]._replace(member=0, stamp=None)
            )
            after = after._replace(disks_lost=world.disks_lost + 1)
            if after.has_enough_disks() or not scenario.must_converge:
                yield f"disk {n} is lost", after.with_node(n, node._replace(phase="boot"))
        if world.lost_disk_members[n] and world.disks_found < scenario.disks_found:
            after = _with_lost_disk(n, 0, world).with_disk(n, Disk(world.lost_disk_members[n]))
            after = after._replace(disks_found=world.disks_found + 1)
            yield f"disk {n} is back", after.with_node(n, node._replace(phase="boot"))
        if world.outside_changes < scenario.outside_changes:
            after = world._replace(outside_changes=world.outside_changes + 1)
            yield f"somebody deletes pod {n}", after.with_node(n, node._replace(phase="stop"))
    if world.wipes < scenario.wipes and world.status.conditions:
        yield "the status is emptied", world._replace(status=StatusRecord(), wipes=world.wipes + 1)
    if world.set is not None and world.outside_changes < scenario.outside_changes:
        after = world._replace(outside_changes=world.outside_changes + 1)
        for replicas in {0, 1, len(world.nodes)} - {world.set.replicas}:
            scaled = world.set._replace(replicas=replicas, is_seen=False)
            yield f"somebody scales to {replicas}", after._replace(set=scaled)
        yield (
            "somebody deletes the StatefulSet",
            after._replace(set=world.set._replace(is_deleting=True)),
        )
    if world.leader and world.moves < scenario.moves:
        for member in world.members:
            if member.state == "voter" and world.is_up(member) and member.id != world.leader:
                yield (
                    f"{member.id} leads now",
                    world._replace(leader=member.id, moves=world.moves + 1),
                )


def _machine_faults(world: World, scenario: Scenario) -> Iterator[tuple[str, World]]:
    for n, (node, disk) in enumerate(zip(world.nodes, world.disks, strict=True)):
        if node is None or disk is None:
            continue
        may_go = world.machines_lost < scenario.machines_lost and not world.acknowledged
        if node.phase == "up" and may_go:
            after = world._replace(machines_lost=world.machines_lost + 1)
            after = after.with_disk(n, disk._replace(is_away=True))
            if after.has_enough_disks() or scenario.recovers:
                yield f"machine {n} is dead", after.with_node(n, node._replace(phase="held"))
                yield f"machine {n} is deleted", after.with_node(n, node._replace(phase="boot"))
        if disk.is_away and world.machines_back < scenario.machines_back:
            after = world._replace(machines_back=world.machines_back + 1)
            after = after.with_disk(n, disk._replace(is_away=False))
            is_kept = node.phase == "boot" and not disk.is_released
            yield f"machine {n} is back", after.with_node(n, node if is_kept else None)


def _member_on(n: int, world: World) -> int:
    disk = world.disks[n]
    return 0 if disk is None else disk.member


def _with_lost_disk(n: int, member_id: int, world: World) -> World:
    """Records whose disk was lost. Callers pass 0 if disks never return, to keep the model
    small."""
    attic = list(world.lost_disk_members)
    attic[n] = member_id
    return world._replace(lost_disk_members=tuple(attic))


def owner(world: World, scenario: Scenario) -> Iterator[tuple[str, World]]:
    """Yields the user's next spec change or recovery confirmation, and the passing of a
    deadline."""
    if world.spec_index + 1 < len(scenario.specs):
        before, after = scenario.specs[world.spec_index : world.spec_index + 2]
        # The cluster's chart adds the finalizer together with the Delete policy.
        is_held = world.has_finalizer or before.policy != after.policy == "Delete"
        yield (
            f"spec {world.spec_index + 1}",
            world._replace(
                spec_index=world.spec_index + 1,
                has_finalizer=is_held,
                is_gone=after.deleted and not is_held,
            ),
        )
    if scenario.recovers and world.status.recovery is None and not world.leader:
        offer = decision_in(world, scenario).status.recovery_offer
        if offer is not None:
            yield "the offer is acknowledged", world._replace(acknowledged=offer.token)
    operation = world.status.operation
    if scenario.is_timed and operation is not None and not is_old(operation):
        old = msgspec.structs.replace(
            operation,
            started_s=operation.started_s - AGE_S,
            deadline_s=operation.deadline_s - AGE_S,
        )
        status = msgspec.structs.replace(world.status, operation=old)
        yield "time passes", world._replace(status=status)
