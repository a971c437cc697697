"""Records the node's event-driven metrics. Gauges are read at scrape time instead."""

import contextlib
import time
from collections import deque
from collections.abc import Generator, Sequence
from typing import Final

from bitebyte.domain.commands import HANDLERS, AnyCommand
from bitebyte.domain.kernel.results import Accepted, Result
from bitebyte.node.types import (
    Halted,
    NodeStopped,
    NoLeader,
    NotYetSupported,
    Outcome,
    Overloaded,
    Proposed,
    TooFarBehind,
    VolumeFull,
)
from bitebyte.raft.messages import StorageAppend
from bitebyte.raft.types import NONE_ID, Entry, Role, SoftState
from bitebyte.telemetry.catalogue.peers import PeerMetrics
from bitebyte.telemetry.catalogue.raft import PROPOSAL_STAGES, RaftMetrics
from bitebyte.telemetry.catalogue.runtime import RuntimeMetrics
from bitebyte.telemetry.registry import Registry

BATCHES_REMEMBERED_MAX: Final = 1024
"""Far more batches than can be appended but not yet applied. Older timestamps are not needed."""

ROUND_TRIP_S_MAX: Final = 1.0
"""A heartbeat with no response after this long is considered lost."""

_ERROR_OUTCOMES: Final[dict[type[BaseException], str]] = {
    NoLeader: "no_leader",
    Halted: "stopped",
    Overloaded: "overloaded",
    VolumeFull: "volume_full",
    NotYetSupported: "unsupported",
    NodeStopped: "stopped",
}

_READ_OUTCOMES: Final[dict[type[BaseException], str]] = {
    NoLeader: "no_leader",
    Halted: "behind",
    TooFarBehind: "behind",
    VolumeFull: "behind",
    NodeStopped: "stopped",
}


def _outcome_of(ended: Outcome | BaseException) -> str:
    if isinstance(ended, Proposed):
        return "accepted" if isinstance(ended.result, Accepted) else "refused"
    return _ERROR_OUTCOMES.get(type(ended), "unknown")


class ProposalTimes:
    """The times at which a proposal reached each stage, all on the same clock."""

    __slots__ = ("applied_s", "committed_s", "durable_s", "handed_on_s", "logged_s", "proposed_s")

    def __init__(self, proposed_s: float) -> None:
        self.proposed_s = self.handed_on_s = self.logged_s = self.durable_s = proposed_s
        self.committed_s = self.applied_s = proposed_s


class _Marks:
    """Records when log indexes reached a stage, with one timestamp per batch."""

    def __init__(self) -> None:
        self._marks = deque[tuple[int, float]](maxlen=BATCHES_REMEMBERED_MAX)

    def reach(self, entries: Sequence[Entry], at_s: float) -> None:
        """Records a batch, discarding the marks of any uncommitted entries that it replaces."""
        marks, first = self._marks, entries[0].index
        while marks and marks[-1][0] >= first:
            marks.pop()
        marks.append((entries[-1].index, at_s))

    def reached_s(self, index: int, not_before_s: float) -> float:
        """Returns when `index` was reached, but at least `not_before_s`. Query indexes in order."""
        marks = self._marks
        while marks and marks[0][0] < index:
            marks.popleft()
        return max(marks[0][1], not_before_s) if marks else not_before_s


class NodeMeter:
    """Records one node's Raft and peer metrics, on its event loop."""

    def __init__(
        self,
        metrics: RaftMetrics | None = None,
        peers: PeerMetrics | None = None,
        runtime: RuntimeMetrics | None = None,
    ) -> None:
        """Omitted metrics are recorded in a private registry that is never exported."""
        self.now_s = time.perf_counter
        self.metrics = metrics or RaftMetrics(Registry())
        self.peers = peers or PeerMetrics(Registry())
        self._runtime = runtime
        self._stages = tuple(map(self.metrics.proposal_stage_duration.at, PROPOSAL_STAGES))
        self._logged, self._durable, self._committed = _Marks(), _Marks(), _Marks()
        self._last_tick_s: float | None = None
        self._role = Role.FOLLOWER
        self._campaign_began_s = 0.0
        self._last_leader_id = NONE_ID
        self._leaderless_since_s: float | None = self.now_s()
        self._heartbeats: dict[int, float] = {}

    # Proposal stages ------------------------------------------------------------------------

    def note_logged(self, append: StorageAppend) -> None:
        """Records that entries were passed to the log writer."""
        if append.entries:
            self._logged.reach(append.entries, self.now_s())

    def note_durable(self, appends: Sequence[StorageAppend]) -> None:
        for append in appends:
            if append.entries:
                self._durable.reach(append.entries, self.now_s())

    def note_written(self, appends: Sequence[StorageAppend], began_s: float) -> None:
        """Records the duration and size of one log transaction."""
        self.metrics.append_duration.observe(self.now_s() - began_s)
        entries = sum(len(append.entries) for append in appends)
        if entries:
            self.metrics.append_entries.observe(entries)

    def note_committed(self, entries: Sequence[Entry]) -> None:
        self._committed.reach(entries, self.now_s())

    def note_applied(self, times: ProposalTimes, index: int) -> None:
        """Fills in the stage times of a local proposal whose entry has just been applied."""
        times.logged_s = self._logged.reached_s(index, times.handed_on_s)
        times.durable_s = self._durable.reached_s(index, times.logged_s)
        times.committed_s = self._committed.reached_s(index, times.durable_s)
        times.applied_s = self.now_s()

    def note_answer(self, command: AnyCommand, times: ProposalTimes, result: Result) -> None:
        """Records a proposal's outcome and stage durations when its caller resumes."""
        outcome = "accepted" if isinstance(result, Accepted) else "refused"
        self.metrics.proposals.at(HANDLERS[type(command)].area, outcome).inc()
        answered_s = self.now_s()
        reached_s = (
            times.handed_on_s,
            times.logged_s,
            times.durable_s,
            times.committed_s,
            times.applied_s,
            answered_s,
        )
        before_s = times.proposed_s
        for stage, at_s in zip(self._stages, reached_s, strict=True):
            stage.observe(at_s - before_s)
            before_s = at_s
        self.metrics.proposal_duration.observe(answered_s - times.proposed_s)

    def note_no_answer(self, kind: type[AnyCommand], error: BaseException, count: int = 1) -> None:
        """Counts proposals that failed or were cancelled without a result."""
        self.metrics.proposals.at(HANDLERS[kind].area, _outcome_of(error)).inc(count)

    def note_pump(self, entries: int, began_s: float) -> None:
        """Records the size and duration of one batch of applied entries."""
        self.metrics.applied_entries.inc(entries)
        self.metrics.apply_duration.observe(self.now_s() - began_s)

    def note_snapshot(self, direction: str, size_bytes: int, *, is_failed: bool) -> None:
        """Counts a snapshot transfer that completed or failed."""
        self.metrics.snapshots.at(direction, "failed" if is_failed else "completed").inc()
        self.metrics.snapshot_bytes.at(direction).inc(size_bytes)

    @contextlib.contextmanager
    def reading(self) -> Generator[None]:
        """Measures a linearizable read, up to the point where the state may be read."""
        began_s = self.now_s()
        try:
            yield
        except BaseException as error:
            self.metrics.reads.at(_READ_OUTCOMES.get(type(error), "left")).inc()
            raise
        self.metrics.reads.at("confirmed").inc()
        self.metrics.read_duration.observe(self.now_s() - began_s)

    # Leadership and heartbeats --------------------------------------------------------------

    def note_tick(self, tick_s: float) -> None:
        """Records how late a tick is, given the nominal interval `tick_s`."""
        now_s = self.now_s()
        if self._last_tick_s is not None:
            delay_s = max(0.0, now_s - self._last_tick_s - tick_s)
            self.metrics.tick_delay.observe(delay_s)
            if self._runtime is not None:
                self._runtime.loop_delay.observe(delay_s)
        self._last_tick_s = now_s

    def note_role(self, state: SoftState) -> None:
        """Updates the election metrics after a change of role or leader."""
        now_s = self.now_s()
        self.count_leaderless_time()
        if state.leader_id == NONE_ID:
            self._leaderless_since_s = self._leaderless_since_s or now_s
        else:
            self._leaderless_since_s = None
            if state.leader_id != self._last_leader_id:
                self._last_leader_id = state.leader_id
                self.metrics.leader_changes.inc()
        campaigned = self._role in (Role.PRE_CANDIDATE, Role.CANDIDATE)
        campaigns = state.role in (Role.PRE_CANDIDATE, Role.CANDIDATE)
        if campaigns and not campaigned:
            self._campaign_began_s = now_s
        elif campaigned and not campaigns:
            outcome = "won" if state.role == Role.LEADER else "lost"
            self.metrics.elections.at(outcome).inc()
            self.metrics.election_duration.observe(now_s - self._campaign_began_s)
        self._role = state.role

    def count_leaderless_time(self) -> None:
        """Adds the time spent without a leader since the previous call."""
        if self._leaderless_since_s is not None:
            now_s = self.now_s()
            self.metrics.leaderless_seconds.inc(now_s - self._leaderless_since_s)
            self._leaderless_since_s = now_s

    def note_heartbeat(self, peer_id: int) -> None:
        """Records when a heartbeat is sent, to measure its round trip."""
        now_s = self.now_s()
        sent_s = self._heartbeats.get(peer_id)
        # The next response belongs to the oldest outstanding heartbeat, unless that was lost.
        if sent_s is None or now_s - sent_s > ROUND_TRIP_S_MAX:
            self._heartbeats[peer_id] = now_s

    def note_heartbeat_answer(self, peer_id: int, name: str) -> None:
        """Records the round-trip time when a heartbeat response arrives."""
        sent_s = self._heartbeats.pop(peer_id, None)
        if sent_s is not None:
            self.peers.round_trip.at(name).observe(self.now_s() - sent_s)
