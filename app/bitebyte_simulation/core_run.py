"""Runs a plan in the `core` world, where operations are fire-and-forget proposals and reads."""

from itertools import count

from bitebyte.raft.types import NONE_ID
from bitebyte_simulation.base_run import BaseRun, RecordFor
from bitebyte_simulation.churn import ask
from bitebyte_simulation.core_world import CoreWorld
from bitebyte_simulation.plan import Operation, Plan
from bitebyte_simulation.trace_text import TraceText
from bitebyte_simulation.world import Member


class CoreRun(BaseRun):
    """A run with no setup phase, so faults can already hit the first election."""

    world_class = CoreWorld

    def __init__(
        self, plan: Plan, trace: TraceText | None = None, record_for: RecordFor | None = None
    ) -> None:
        super().__init__(plan, trace, record_for)
        self._numbers = count(1)

    def run(self) -> None:
        self._fault_phase()
        if self.plan.mode == "liveness" and not self.world.verdict.is_over:
            self._commit_among(self._freeze_around_a_quorum())
        self._heal()
        self._wait(self._is_not_joint, self._bound_s, "no configuration stays joint")
        self._commit_among(sorted(self.world.members))
        self._wait(self._has_converged, self._bound_s, "all members are equal after all faults")

    def _begin_operations(self) -> None:
        for operation in self.plan.operations:
            self.world.loop.call_later(operation.at_s, self._operate, operation)

    def _operate(self, operation: Operation) -> None:
        member = self.world.members.get(operation.member) or self.world.members[1]
        if operation.kind.startswith("read"):
            request_id = next(self._numbers)
            ask(member, lambda raw: raw.read_index(request_id))
        else:
            self._propose(member, operation.quantity)

    def _propose(self, member: Member, entry_count: int) -> None:
        proposals = [str(next(self._numbers)).encode() for _ in range(entry_count)]
        ask(member, lambda raw: raw.propose(proposals))

    def _commit_among(self, member_ids: list[int]) -> None:
        committed = self.world.invariants.committed
        known_count = len(committed)

        def has_committed() -> bool:
            if len(committed) > known_count:
                return True
            for member_id in member_ids:
                self._propose(self.world.members[member_id], 1)
            return False

        self._wait(has_committed, self._bound_s, f"one of {member_ids} commits an entry")

    def _has_converged(self) -> bool:
        lives = [member.life for member in self.world.participants()]
        raws = [life.process.raw for life in lives if life is not None]
        leaders = {raw.leader_id for raw in raws}
        indexes = {index for raw in raws for index in (raw.last_index, raw.applied_index)}
        return (
            len(raws) == len(lives) and len(leaders) == len(indexes) == 1 and NONE_ID not in leaders
        )
