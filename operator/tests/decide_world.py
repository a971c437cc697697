"""A model of Kubernetes, disks and Raft membership, in which `decide` is model-checked.

It includes what makes operators hard: a lagging StatefulSet controller, pod crashes, leader
changes, two-step membership changes and lost writes. The operator can crash between two writes
or act on a stale observation, as one that has lost its Lease would. The model has no clock: an
event ages the current operation past its deadline.

A `World` is one immutable state. `decide_observations` shows it to the operator, `decide_steps`
applies the operator's steps, and `decide_events` generates all other events. `decide_explore`
visits every reachable state and checks `decide_invariants` and `decide_repair_invariants`.
"""

from collections.abc import Callable
from typing import NamedTuple

from bitebyte_operator.model.status import Operation, StatusRecord

NAME = "bar"
NOW_S = 0.0
AGE_S = 10_000.0
"""This age exceeds every deadline."""
FRESH_ID = "42"
RECOVERED_ID = "43"
NO_SUCH_KIND = "none"
"""PVCs of this StorageClass are never bound."""


class Storage(NamedTuple):
    size_gib: int = 1
    kind: str = "slow"


class DesiredSpec(NamedTuple):
    """One version of the user's spec and requests. Pods with a `Scenario.broken` template never
    run."""

    replicas: int
    template: int = 0
    deleted: bool = False
    policy: str = "Retain"
    paused: bool = False
    hibernated: bool = False
    storage: Storage = Storage()
    fence: tuple[int, ...] = ()
    replace: int = 0
    """The id of the member to replace. The first member at ordinal n has the id 10 n + 11."""
    lead: int | None = None


class Scenario(NamedTuple):
    """A sequence of specs, each of which can be applied at any moment, and a budget of faults."""

    name: str
    specs: tuple[DesiredSpec, ...]
    begins_with: int = 0
    """The number of members in the initial cluster. With 0, the cluster does not exist yet."""
    broken: frozenset[int] = frozenset()
    crashes: int = 0
    moves: int = 0
    """The number of spontaneous leader changes."""
    is_timed: bool = False
    """Whether an operation's deadline can pass at any moment."""
    disks_lost: int = 0
    """The number of disk losses. With `must_converge`, a majority of the disks always survives."""
    disks_found: int = 0
    """The number of times that a lost disk comes back."""
    machines_lost: int = 0
    """The number of machines that fail, with their disks, for longer than the operator waits."""
    machines_back: int = 0
    recovers: bool = False
    """Whether the user may confirm a recovery offer. Otherwise, quorum is never lost
    permanently."""
    outside_changes: int = 0
    """The number of times that a third party scales or deletes the StatefulSet, or deletes a
    pod."""
    wipes: int = 0
    """The number of times that the status is erased."""
    is_stale: bool = True
    """Whether the operator may act on an observation from before the latest event."""
    catches_up: bool = True
    """Whether learners ever catch up."""
    is_blind: bool = False
    """Whether the nodes may be unreachable for the operator."""
    must_converge: bool = True
    """Whether the last spec must be reachable from every state without manual help."""


class Set(NamedTuple):
    """The StatefulSet. `known` is the template that its controller has seen so far."""

    replicas: int
    template: int
    known: int
    is_seen: bool = True
    is_deleting: bool = False
    storage: Storage = Storage()
    cluster: str = FRESH_ID


class Node(NamedTuple):
    """A pod. Its phase is `boot` (not running yet), `up`, `stop` (terminating), or `held`
    (terminating on a dead machine)."""

    serial: int
    template: int
    phase: str = "boot"
    cluster: str = FRESH_ID


class Disk(NamedTuple):
    member: int = 0
    stamp: str | None = None
    serial: int = 0
    storage: Storage = Storage()
    claimed_for: str = FRESH_ID
    cluster: str = FRESH_ID
    """The id of the cluster whose data the disk holds."""
    is_away: bool = False
    is_released: bool = False

    @property
    def is_bound(self) -> bool:
        return self.storage.kind != NO_SUCH_KIND


class Member(NamedTuple):
    """A Raft member. Its state is `voter`, `learner` or `leaving`."""

    id: int
    ordinal: int
    state: str
    wants_vote: bool = False
    replaces: int = 0
    """The id of the member that this one's promotion removes. It is kept until that member has
    left."""


class World(NamedTuple):
    spec_index: int
    """The index of the current spec in the scenario."""
    status: StatusRecord
    set: Set | None
    nodes: tuple[Node | None, ...]
    disks: tuple[Disk | None, ...]
    drawn: tuple[int, ...]
    """The number of member ids generated at each ordinal, so that no id is reused."""
    members: tuple[Member, ...] = ()
    leader: int = 0
    retired: frozenset[int] = frozenset()
    begun: int = 0
    """The number of bootstraps. More than one is a split brain."""
    has_finalizer: bool = False
    is_gone: bool = False
    crashes: int = 0
    moves: int = 0
    disks_lost: int = 0
    disks_found: int = 0
    lost_disk_members: tuple[int, ...] = ()
    """The member whose disk was lost last at each ordinal, or 0."""
    outside_changes: int = 0
    wipes: int = 0
    machines_lost: int = 0
    machines_back: int = 0
    released: tuple[int, ...] = ()
    """The ordinal of each deleted PVC."""
    fenced: tuple[str, ...] = ()
    """The fenced pods, as the nodes read them from the ConfigMap."""
    acknowledged: str = ""
    cluster: str = FRESH_ID
    """The id of the cluster to which `members` belong."""
    term: int = 1
    """The Raft term. It advances only in scenarios with a transfer request, which names a term."""

    def is_up(self, member: Member) -> bool:
        node = self.nodes[member.ordinal]
        return node is not None and node.phase == "up" and self.has_its_disk(member)

    def has_its_disk(self, member: Member) -> bool:
        disk = self.disks[member.ordinal]
        return disk is not None and disk.member == member.id

    def member(self, member_id: int) -> Member | None:
        return next((member for member in self.members if member.id == member_id), None)

    @property
    def voters(self) -> tuple[Member, ...]:
        return tuple(member for member in self.members if member.state != "learner")

    def has_quorum(self) -> bool:
        """Checks for a majority in both the old and the new configuration of a membership
        change."""
        return self._has_majority_of(self.is_up)

    def has_enough_disks(self) -> bool:
        """Returns whether enough disks survive for a quorum to return."""
        return self._has_majority_of(self._keeps_its_disk)

    def _keeps_its_disk(self, member: Member) -> bool:
        disk = self.disks[member.ordinal]
        return self.has_its_disk(member) and not (disk.is_away or disk.is_released)

    def _has_majority_of(self, is_true: Callable[[Member], bool]) -> bool:
        before = tuple(voter for voter in self.voters if not voter.replaces)
        after = tuple(member for member in self.members if member.state == "voter")
        return all(2 * sum(map(is_true, group)) > len(group) for group in (before, after))

    def with_node(self, ordinal: int, node: Node | None) -> World:
        nodes = list(self.nodes)
        nodes[ordinal] = node
        return settled(self._replace(nodes=tuple(nodes)))

    def with_disk(self, ordinal: int, disk: Disk | None) -> World:
        disks = list(self.disks)
        disks[ordinal] = disk
        return self._replace(disks=tuple(disks))

    def with_member(self, member: Member) -> World:
        others = [one for one in self.members if one.id != member.id]
        return settled(self._replace(members=tuple(sorted([*others, member]))))


def settled(world: World) -> World:
    """Clears the leader if it is down, is not a voter or has lost its quorum."""
    leader = world.member(world.leader)
    if leader is not None and leader.state != "learner" and world.is_up(leader):
        return world if world.has_quorum() else world._replace(leader=0)
    return world._replace(leader=0)


def empty(places: int) -> World:
    return World(
        spec_index=0,
        status=StatusRecord(),
        set=None,
        nodes=(None,) * places,
        disks=(None,) * places,
        drawn=(0,) * places,
        lost_disk_members=(0,) * places,
    )


def is_old(operation: Operation) -> bool:
    """Returns whether the operation's deadline has passed."""
    return operation.deadline_s <= NOW_S


def ordinal_of(name: str) -> int:
    return int(name.rpartition("-")[2])
