"""The phases that all runs share: inject faults, heal the cluster, then check liveness."""

import abc
from collections.abc import Callable
from functools import partial
from random import Random

import msgspec

from bitebyte.raft.confchange import is_joint
from bitebyte.raft.quorum import Quorum
from bitebyte.raft.types import ConfState
from bitebyte_simulation.churn import leave_joint, transfer
from bitebyte_simulation.events import event_of
from bitebyte_simulation.faults import begin as begin_fault
from bitebyte_simulation.plan import HERE, Fault, Plan
from bitebyte_simulation.trace import Transition
from bitebyte_simulation.trace_text import TraceText
from bitebyte_simulation.transition_observer import Record
from bitebyte_simulation.verdict import Verdict, Violation
from bitebyte_simulation.world import World

RecordFor = Callable[[Verdict, ConfState], Record]

SETTLE_ELECTIONS_MAX = 40
"""The time that a healed cluster has to converge and take orders, in longest election timeouts."""

POLL_S = 0.05


class RunOutcome(msgspec.Struct, frozen=True, kw_only=True):
    plan: Plan
    violation: Violation | None
    digest: str
    """A hash of every process's state changes, which is equal for identical runs."""
    step_count: int
    simulated_s: float
    elections: int
    crashes: int
    administered: int
    """The number of admin requests that succeeded."""
    snapshots: int
    """The number of snapshots installed, across all members."""
    committed: int
    answered: int
    """The number of operations whose outcome the client learned."""

    @property
    def is_ok(self) -> bool:
        return self.violation is None


class BaseRun(abc.ABC):
    """The base class that runs a plan in a world. Event-triggered faults require `record_for`."""

    world_class = World

    def __init__(
        self, plan: Plan, trace: TraceText | None = None, record_for: RecordFor | None = None
    ) -> None:
        self.plan = plan
        self._ends: dict[int, Callable[[], None]] = {}
        self._waiting: list[tuple[int, Fault]] = []
        self.world = self.world_class(
            plan, trace, record_for=record_for and partial(self._watch_events, record_for)
        )

    @abc.abstractmethod
    def run(self) -> None:
        """Runs all phases, from the first election to the final checks."""

    @abc.abstractmethod
    def _begin_operations(self) -> None:
        """Schedules the plan's operations, relative to the current time."""

    def _count_answered(self) -> int:
        return 0

    def outcome(self) -> RunOutcome:
        world = self.world
        return RunOutcome(
            plan=self.plan,
            violation=world.verdict.violation,
            digest=f"{world.invariants.digest:016x}",
            step_count=world.scheduler.step_count,
            simulated_s=world.scheduler.now_s,
            elections=world.invariants.elections,
            crashes=world.crashes,
            administered=world.administered,
            snapshots=world.snapshots_installed,
            committed=len(world.invariants.committed),
            answered=self._count_answered(),
        )

    def _fault_phase(self) -> None:
        world, plan = self.world, self.plan
        if world.verdict.is_over:
            return
        world.network.options = plan.network
        world.disk_options = plan.disk
        for number, fault in enumerate(plan.faults):
            if fault.after:
                world.loop.call_later(fault.at_s, self._waiting.append, (number, fault))
            else:
                world.loop.call_later(fault.at_s, self._begin_fault, number, fault)
        self._begin_operations()
        world.run(world.scheduler.now_s + plan.fault_s)
        self._waiting = []

    def _watch_events(
        self, record_for: RecordFor, verdict: Verdict, conf_state: ConfState
    ) -> Record:
        record = record_for(verdict, conf_state)

        def watch(transition: Transition) -> None:
            record(transition)
            if self._waiting and (event := event_of(transition)) is not None:
                self._begin_waiting(event, transition.member)

        return watch

    def _begin_waiting(self, event: str, member_id: int) -> None:
        """Schedules the oldest fault waiting for `event` to begin after the current step."""
        for place, (number, fault) in enumerate(self._waiting):
            if fault.after == event:
                del self._waiting[place]
                members = tuple(member_id if one == HERE else one for one in fault.members)
                here = msgspec.structs.replace(fault, members=members)
                self.world.loop.call_soon(self._begin_fault, number, here)
                return

    def _begin_fault(self, number: int, fault: Fault) -> None:
        self.world.note(f"fault begins: {fault}")
        self._ends[number] = begin_fault(self.world, fault)
        self.world.loop.call_later(fault.duration_s, self._end_fault, number)

    def _end_fault(self, number: int) -> None:
        end = self._ends.pop(number, None)
        if end is not None:
            self.world.note(f"fault {number} ends")
            end()

    def _end_faults(self) -> None:
        for number in sorted(self._ends):
            self._end_fault(number)

    def _heal(self) -> None:
        if self.world.verdict.is_over:
            return
        self.world.loop.call_soon(self._heal_now)

    def _heal_now(self) -> None:
        self._end_faults()
        self.world.network.heal()
        for member in self.world.members.values():
            self.world.start(member)

    def _freeze_around_a_quorum(self) -> list[int]:
        """Heals a random quorum and returns its ids. The other members get lasting faults."""
        core, rest = self._draw_core(self.world.random("frozen"))
        self.world.loop.call_soon(self._freeze, core, rest)
        return core

    def _draw_core(self, random: Random) -> tuple[list[int], list[int]]:
        """Splits the members at random into a quorum of every possible configuration, and the rest.

        A member that has lost entries or has not yet received a configuration cannot vote, so it
        does not count towards the quorum, even if its peers consider it a voter.
        """
        members = self.world.members
        voteless = self.world.invariants.forgetful_ids | {
            member.id for member in members.values() if not member.disk.conf_state.voters
        }
        core = sorted(members)
        rest: list[int] = []
        quorums = [Quorum(conf_state) for conf_state in self.world.configurations()]
        for member_id in random.sample(core, len(core)):
            smaller = [other for other in core if other != member_id]
            voting = [other for other in smaller if other not in voteless]
            if all(quorum.is_reached_by(voting) for quorum in quorums):
                core = smaller
                rest.append(member_id)
        return core, sorted(rest)

    def _freeze(self, core: list[int], rest: list[int]) -> None:
        world = self.world
        random = world.random("freeze")
        self._end_faults()
        world.network.heal()
        for member_id in core:
            world.start(world.members[member_id])
        links = [(a, b) for a in rest for b in (*core, *rest) if a != b]
        links += [(b, a) for a in rest for b in core]
        world.network.cut([link for link in links if random.random() < 0.6])
        for member_id in rest:
            if random.random() < 0.3:
                world.crash(world.members[member_id])
                world.members[member_id].is_held_down = True

        leader = world.leader()
        if leader is not None and leader.id in core and rest and random.random() < 0.5:
            transfer(leader, random.choice(rest))  # the transferee may be down or unreachable

        def release() -> None:
            for member_id in rest:
                world.members[member_id].is_held_down = False

        self._ends[-1] = release

    @property
    def _bound_s(self) -> float:
        plan = self.plan
        election_ticks = plan.raft.get("election_ticks", plan.node_options.election_ticks)
        return SETTLE_ELECTIONS_MAX * 2 * election_ticks * plan.tick_s

    def _wait(self, condition: Callable[[], bool], bound_s: float, what: str) -> None:
        world = self.world
        deadline_s = world.scheduler.now_s + bound_s
        while not world.verdict.is_over and not condition():
            if world.scheduler.now_s >= deadline_s:
                world.verdict.report("liveness", f"within {bound_s:g} s did not happen: {what}")
                return
            world.run(world.scheduler.now_s + POLL_S)

    def _is_not_joint(self) -> bool:
        """Returns whether the leader's configuration is not joint. If joint, asks it to leave."""
        leader = self.world.leader()
        if leader is None or leader.life is None:
            return False
        if not is_joint(leader.life.process.raw.conf_state):
            return True
        leave_joint(self.world, leader)
        return False
