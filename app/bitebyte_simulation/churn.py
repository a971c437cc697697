"""Injects arbitrary membership and leadership changes.

Requests go straight to the core of any member, bypassing the node's admin interface (which
`admin_requests` uses), so the core must reject invalid ones. Two limits keep a run meaningful:
the last three voters are never removed, and the id of a removed member is never reused.
"""

from collections.abc import Callable
from random import Random

from bitebyte.node.apply.configuration import ids_of
from bitebyte.raft.confchange import is_joint
from bitebyte.raft.errors import RaftError
from bitebyte.raft.rawnode import RawNode
from bitebyte.raft.types import ChangeKind, ConfChange, ConfState, SingleChange, Transition
from bitebyte_simulation.disk import Disk
from bitebyte_simulation.world import Member, World

VOTERS_MIN = 3
MEMBERS_MAX = 8
"""The maximum number of members over a whole run, including removed ones."""


def is_membership_frozen(world: World) -> bool:
    """Returns whether membership changes must stop because a disk has lost entries.

    That member never votes again, and in a small world almost any further change could produce a
    configuration that needs its vote for a quorum.
    """
    return world.plan.world != "wide" and bool(world.invariants.forgetful_ids)


def change_membership(world: World, member: Member, random: Random) -> None:
    """Proposes a random membership change at `member`, based on that member's configuration."""
    life = member.life
    if life is None:
        return
    conf_state = life.process.raw.conf_state
    if not conf_state.voters or is_membership_frozen(world):
        return
    change = _random_change(world, conf_state, random)
    if change is not None and world.plan.world != "wide":
        change = _without_empty_voters(world, change)
    if change is not None:
        world.note(f"member {member.id} is asked for {change}")
        world.note_asked(change)
        ask(member, lambda raw: raw.propose_conf_change(change))


def dismiss(world: World, member: Member) -> None:
    """Asks `member` to remove itself in a single step, if enough voters would remain."""
    life = member.life
    if life is None or len(life.process.raw.conf_state.voters) <= VOTERS_MIN:
        return
    change = ConfChange(changes=(SingleChange(ChangeKind.REMOVE, member.id),))
    world.note(f"member {member.id} is asked to leave")
    world.note_asked(change)
    ask(member, lambda raw: raw.propose_conf_change(change))


def toggle_voter(world: World, member: Member, random: Random) -> None:
    """Asks the leader to demote `member` if it is a voter, or promote it if it is a learner.

    In a joint configuration, proposes leaving that instead. This fault uses up no member ids, so it
    can repeat indefinitely, and it may leave a single voter.
    """
    leader = world.leader()
    if leader is None:
        return
    transition = random.choice([Transition.AUTO, *Transition])

    def propose(raw: RawNode) -> None:
        conf_state = raw.conf_state
        if is_membership_frozen(world):
            return
        if is_joint(conf_state):
            change = ConfChange()
        elif member.id in conf_state.voters:
            change = ConfChange((SingleChange(ChangeKind.ADD_LEARNER, member.id),), transition)
        elif member.id in conf_state.learners and _is_in_own_configuration(member):
            change = ConfChange((SingleChange(ChangeKind.ADD_VOTER, member.id),), transition)
        else:
            return
        world.note(f"member {leader.id} is asked for {change}")
        world.note_asked(change)
        raw.propose_conf_change(change)

    ask(leader, propose)


def leave_joint(world: World, member: Member) -> None:
    """Asks `member` to leave its joint configuration, if it is in one."""
    life = member.life
    if life is not None and is_joint(life.process.raw.conf_state):
        world.note(f"member {member.id} is asked to leave the joint configuration")
        ask(member, lambda raw: raw.propose_conf_change(ConfChange()))


def transfer(member: Member, transferee: int) -> None:
    ask(member, lambda raw: raw.transfer_leader(transferee))


def forget_leader(member: Member) -> None:
    ask(member, lambda raw: raw.forget_leader())


def campaign(member: Member) -> None:
    ask(member, lambda raw: raw.campaign())


def ask(member: Member, work: Callable[[RawNode], object]) -> None:
    """Calls `work` with the member's core, on the member's loop. Does nothing if it is down."""
    life = member.life
    if life is None or life.driver is None:
        return
    driver, raw = life.driver, life.process.raw

    def do() -> None:
        try:
            work(raw)
        except RaftError:
            return  # the core may reject the request
        driver.schedule_turn()

    life.loop.call_soon(do)


def _random_change(world: World, conf_state: ConfState, random: Random) -> ConfChange | None:
    if is_joint(conf_state) and random.random() < 0.7:
        return ConfChange()
    voters, learners = list(conf_state.voters), list(conf_state.learners)
    may_lose = len(voters) > VOTERS_MIN
    kinds = ["add", "replace"]
    if learners:
        kinds += ["promote", "promote", "drop"]
    if may_lose:
        kinds += ["demote", "remove"]
    kind = random.choice(kinds)
    transition = random.choice(list(Transition))
    parts: list[SingleChange] = []
    match kind:
        case "add" | "replace":
            joiner = new_member(world)
            if joiner is None:
                return None
            is_voter = kind == "replace"
            parts.append(
                SingleChange(ChangeKind.ADD_VOTER if is_voter else ChangeKind.ADD_LEARNER, joiner)
            )
            if is_voter:
                parts.append(SingleChange(ChangeKind.REMOVE, random.choice(voters)))
        case "promote":
            parts.append(SingleChange(ChangeKind.ADD_VOTER, random.choice(learners)))
        case "drop":
            parts.append(SingleChange(ChangeKind.REMOVE, random.choice(learners)))
        case "demote":
            parts.append(SingleChange(ChangeKind.ADD_LEARNER, random.choice(voters)))
        case _:
            parts.append(SingleChange(ChangeKind.REMOVE, random.choice(voters)))
    return ConfChange(changes=tuple(parts), transition=transition)


def _without_empty_voters(world: World, change: ConfChange) -> ConfChange:
    """Turns the addition of a voter that has not caught up into the addition of a learner.

    The core's contract requires this: a small cluster could otherwise have no electable member.
    """
    for part in change.changes:
        if part.kind == ChangeKind.ADD_VOTER and not _is_in_own_configuration(
            world.members[part.member_id]
        ):
            learner = SingleChange(ChangeKind.ADD_LEARNER, part.member_id)
            return ConfChange((learner,), change.transition)
    return change


def _is_in_own_configuration(member: Member) -> bool:
    return member.id in ids_of(member.disk.conf_state)


def new_member(world: World) -> int | None:
    """Starts an empty member, ready to join. Returns its id, or None at `MEMBERS_MAX`."""
    if len(world.members) >= MEMBERS_MAX:
        return None
    member_id = max(world.members) + 1
    world.add_member(member_id, Disk())
    world.start(world.members[member_id])
    return member_id
