"""Checks Raft's safety properties after every step of a run.

These are the properties in Figure 3 of the paper and the rules that they depend on: state is
durable before it is acknowledged, a member votes once per term, and terms and indexes never
decrease. All checks are incremental, so a step that changes nothing costs only a comparison.
"""

import asyncio
from bisect import bisect_left
from collections.abc import Collection, Mapping, Sequence

from bitebyte.node.node import Node
from bitebyte.raft.confchange import decode_change
from bitebyte.raft.messages import (
    MsgApp,
    MsgAppResp,
    MsgTimeoutNow,
    MsgVote,
    MsgVoteResp,
    PeerMessage,
    StorageAppend,
)
from bitebyte.raft.rawnode import RawNode
from bitebyte.raft.types import NONE_ID, ConfState, Entry, EntryKind, HardState, ReadState, Role
from bitebyte.repository.types import FlushBatch, SnapshotMeta
from bitebyte.transport.frames import CheckpointReport
from bitebyte_simulation.disk import Disk
from bitebyte_simulation.oracle import Oracle
from bitebyte_simulation.verdict import Verdict

_BYTES_ALL = 2**50


class Process:
    """The state that the invariant checker tracks for one process of a member."""

    def __init__(self, member_id: int, raw: RawNode, disk: Disk) -> None:
        self.member_id = member_id
        self.raw = raw
        self.disk = disk
        self.node: Node | None = None
        self.seen: tuple[int, ...] = ()
        self.term = raw.term
        self.commit_index = disk.applied_index
        self.applied_index = disk.applied_index
        self.core_applied_index = disk.applied_index
        self.stable_index = raw.core.log.stable
        self.led_term = 0
        self.led_last: tuple[int, int] = (0, 0)
        self.tick_count = 0
        self.heard_at: dict[int, int] = {}
        """The tick at which each peer last responded to this process as leader."""
        self.office: tuple[int, ConfState] | None = None
        """The term and configuration in which this process has led since tick `office_since`."""
        self.office_since = 0
        self.transfer: tuple[int, int] = (0, NONE_ID)
        """The term and target of the leadership transfer that began at tick `transfer_since`."""
        self.transfer_since = 0
        self.saved_commit = disk.hard_state.commit
        """The latest commit index submitted to the disk."""
        self.reads: dict[int, int] = {}
        """The cluster-wide commit index at the time of each read request, by request id."""
        self.roster_loads: set[asyncio.Task[None]] = set()
        """The unfinished reads of the roster. A snapshot can start one before another has ended."""


class Invariants:
    """Checks the invariants across all processes and disks of one run."""

    def __init__(self, verdict: Verdict, oracle: Oracle, disks: Mapping[int, Disk]) -> None:
        self.committed: list[Entry] = [Entry(term=1, index=1)]
        """The committed log. Index 1 is a placeholder for the bootstrap configuration."""
        self._commit_terms = [1]
        """The term in which each entry was committed, which can be later than its own. A delayed
        vote can still elect a leader for a term in between, and that leader may lack the entry."""
        self.forgetful_ids: set[int] = set()
        """The members whose disks have lost acknowledged entries."""
        self.digest = 0
        """A hash of every observed state change, which is equal for identical runs."""
        self.elections = 0
        self._verdict = verdict
        self._oracle = oracle
        self._disks = disks
        self._leader_of: dict[int, int] = {}
        self._entry_of: dict[tuple[int, int], tuple[Entry, int]] = {}
        self._vote_of: dict[tuple[int, int], int] = {}
        self._last_index_of: dict[tuple[int, int], int] = {}
        """The last index of the stored log, by member and stored term."""
        self._processes: dict[int, Process] = {}

    # Processes -------------------------------------------------------------------------------

    def begin(self, process: Process) -> None:
        self._processes[process.member_id] = process

    def end(self, member_id: int) -> None:
        self._processes.pop(member_id, None)

    def look(self, process: Process) -> bool:
        """Checks a process after a step. Returns whether its state changed."""
        core = process.raw.core
        log = core.log
        node = process.node
        applied = node.applied_index if node is not None else process.applied_index
        self._check_core(process)
        seen = (core.term, core.role, log.committed, log.last_index, log.last_term, applied)
        if seen == process.seen:
            return False
        process.seen = seen
        self._mix(process.member_id, *seen)
        if core.term < process.term:
            self.report("monotonic term", f"{_name(process)} fell to term {core.term}")
        process.term = core.term
        if log.committed != process.commit_index:
            self._check_commit(process)
        if core.role is Role.LEADER:
            self._check_leader(process)
        if applied != process.applied_index:
            self._check_applied(process, applied)
        return True

    def _check_core(self, process: Process) -> None:
        """Checks the core's view of its disk and its configuration against the actual ones."""
        core = process.raw.core
        log = core.log
        if log.stable != process.stable_index:
            process.stable_index = log.stable
            if not log.is_installing and not process.disk.has(log.stable, log.term(log.stable)):
                self.report(
                    "stable is durable",
                    f"{_name(process)} takes entry {log.stable} of term {log.term(log.stable)}"
                    " for durable",
                )
        if process.disk.first_index > log.first_index and not log.is_installing:
            self.report(
                "the stored log begins where the core believes",
                f"{_name(process)} has it from {process.disk.first_index}, not {log.first_index}",
            )
        if log.applied != process.core_applied_index:
            process.core_applied_index = log.applied
            expected = self._oracle.conf_states[log.applied]
            if core.conf_state != expected:
                self.report(
                    "the configuration is that of the log",
                    f"{_name(process)} acts by {core.conf_state} at {log.applied}, the log says"
                    f" {expected}",
                )

    def _check_leader(self, process: Process) -> None:
        core = process.raw.core
        log = core.log
        if process.led_term != core.term:
            known = self._leader_of.setdefault(core.term, process.member_id)
            if known != process.member_id:
                self.report(
                    "Election Safety", f"{known} and {process.member_id} lead term {core.term}"
                )
            self.elections += 1
            voters = (*core.conf_state.voters, *core.conf_state.voters_outgoing)
            if process.member_id not in voters:
                self.report("who leads is a voter", f"{_name(process)} is none of {voters}")
            process.led_term = core.term
            process.led_last = (0, 0)
            earlier = bisect_left(self._commit_terms, core.term)
            if earlier:
                self._check_holds(process, self.committed[earlier - 1])
        last_index, last_term = process.led_last
        if last_index and (log.last_index < last_index or log.term(last_index) != last_term):
            self.report(
                "Leader Append-Only",
                f"{_name(process)} changed its log at {last_index} while leading {core.term}",
            )
        process.led_last = (log.last_index, log.last_term)

    def _check_holds(self, leader: Process, entry: Entry) -> None:
        log = leader.raw.core.log
        if entry.index >= log.first_index - 1 and not log.has(entry.index, entry.term):
            self.report(
                "Leader Completeness",
                f"{_name(leader)} leads term {leader.raw.term} without entry {entry.index}"
                f" of term {entry.term}, which is committed",
            )

    def _check_commit(self, process: Process) -> None:
        core = process.raw.core
        log = core.log
        first = process.commit_index + 1
        if log.committed < process.commit_index:
            self.report("monotonic commit", f"{_name(process)} fell to {log.committed}")
            return
        first = max(first, log.window_first)
        process.commit_index = log.committed
        if first > log.committed:
            return
        entries = log.slice(first, _BYTES_ALL)[: log.committed + 1 - first]
        committed = self.committed
        known_count = len(committed)
        for entry in entries:
            if entry.index <= len(committed):
                if committed[entry.index - 1] != entry:
                    self.report(
                        "committed entries never change",
                        f"{_name(process)} has {_brief(entry)} where"
                        f" {_brief(committed[entry.index - 1])} was committed",
                    )
                    return
            elif entry.index == len(committed) + 1:
                committed.append(entry)
                self._commit_terms.append(entries[-1].term)
                self._oracle.apply(entry)
                self._check_promotion(entry)
            else:
                self.report("Log Matching", f"{_name(process)} skips to {_brief(entry)}")
                return
        if len(committed) > known_count:
            self._check_first_commit(process, entries[-1])

    def _check_promotion(self, entry: Entry) -> None:
        """Checks that a voter added by the roster has the state, or elections could stall."""
        if entry.kind != EntryKind.CONF_CHANGE or not decode_change(entry.data).context:
            return
        before, after = self._oracle.conf_states[-2:]
        for member_id in sorted({*after.voters} - {*before.voters}):
            if not self._disks[member_id].conf_state.voters:
                self.report(
                    "a learner has caught up before it votes (etcd #15107)",
                    f"{member_id} is empty and becomes a voter at {entry.index}",
                )

    def _check_first_commit(self, process: Process, entry: Entry) -> None:
        """Checks that a newly committed entry is durable on a quorum and held by later leaders."""
        holders = [
            member_id
            for member_id, disk in self._disks.items()
            if disk.has(entry.index, entry.term)
        ]
        if not _is_quorum(process.raw.conf_state, holders):
            self.report(
                "committed is durable",
                f"{_name(process)} committed {_brief(entry)}, which is on {holders} only",
            )
        for other in self._processes.values():
            if other.raw.role is Role.LEADER and other.raw.term > entry.term:
                self._check_holds(other, entry)

    def _check_applied(self, process: Process, applied: int) -> None:
        node = process.node
        assert node is not None
        if applied < process.applied_index:
            self.report("monotonic applied", f"{_name(process)} fell to {applied}")
            return
        process.applied_index = applied
        if applied > len(self.committed):
            self.report(
                "State Machine Safety", f"{_name(process)} applied {applied}, not yet committed"
            )
            return
        if node.progress.hash_at(applied) != self._oracle.hashes[applied].hex():
            self.report(
                "State Machine Safety",
                f"the state of {_name(process)} at {applied} is not that of the log",
            )

    def check_roster(self, process: Process) -> None:
        """Checks that a member's roster is the one at its applied index, unless it is being read.

        The next command repairs a stale roster, so a check at the end of the run would miss it.
        """
        node = process.node
        if node is None or self._verdict.is_over:
            return
        load = node.keeper._load  # pyright: ignore[reportPrivateUsage]
        if load is not None:
            process.roster_loads.add(load)
        if process.roster_loads:
            process.roster_loads = {one for one in process.roster_loads if not one.done()}
        if not process.roster_loads and node.cluster != self._oracle.rosters[node.applied_index]:
            self.report(
                "the roster is that of the log",
                f"{_name(process)} has a stale roster at {node.applied_index}",
            )

    def check_backing(self, leader: Process, heard: Collection[int]) -> None:
        """Checks that `heard`, the members that a leader heard from recently, is a quorum."""
        if not _is_quorum(leader.raw.conf_state, heard):
            self.report(
                "a leader without a quorum gives up (thesis §6.2)",
                f"{_name(leader)} leads term {leader.raw.term} and hears {sorted(heard)} only",
            )

    def note_read(self, process: Process, request_id: int) -> None:
        """Records the cluster-wide commit index when a read index is requested."""
        process.reads[request_id] = len(self.committed)

    def check_read(self, process: Process, read: ReadState) -> None:
        """Checks that a read index covers everything committed before it was requested."""
        committed = process.reads.pop(read.request_id, 0)
        if read.index < committed:
            self.report(
                "a read sees what was committed when it was asked (thesis §6.4)",
                f"{_name(process)} may read at {read.index}, and {committed} was committed",
            )

    # Output of a process ---------------------------------------------------------------------

    def check_apply(self, process: Process, entries: Sequence[Entry]) -> None:
        """Checks that the entries passed to the state machine are the committed ones."""
        for entry in entries:
            if entry.index > len(self.committed) or self.committed[entry.index - 1] != entry:
                self.report(
                    "State Machine Safety",
                    f"{_name(process)} applies {_brief(entry)}, which is not what is committed",
                )
                return

    def check_sent(self, process: Process, message: PeerMessage) -> None:
        """Checks that an outgoing vote or acknowledgement is backed by the sender's disk."""
        kind = type(message)
        if kind is MsgApp:
            return
        disk = process.disk
        stored = disk.hard_state
        if isinstance(message, MsgVoteResp):
            if message.is_pre or message.is_rejected:
                return
            is_kept = (stored.term, stored.vote) == (message.term, message.to)
            if not is_kept and stored.term <= message.term:
                self.report("votes are durable", f"{_name(process)}: {message}")
        elif isinstance(message, MsgAppResp):
            # One transaction may contain both an append and a later term's append that replaces it.
            was_replaced = stored.term > message.term and message.index <= self._last_index_of.get(
                (process.member_id, message.term), 0
            )
            is_held = disk.last_index >= message.index or was_replaced
            if not message.is_rejected and (not is_held or stored.term < message.term):
                self.report("acknowledged is durable", f"{_name(process)}: {message}")
        elif isinstance(message, MsgTimeoutNow):
            self._check_transferee(process, message)
        elif isinstance(message, MsgVote) and not message.is_pre and stored.term < message.term:
            self.report("votes are durable", f"{_name(process)} asks before: {message}")

    def _check_transferee(self, leader: Process, message: MsgTimeoutNow) -> None:
        log = leader.raw.core.log
        has_all = self._disks[message.to].has(log.last_index, log.last_term)
        if not has_all and message.to not in self.forgetful_ids:
            self.report(
                "who is to take over has the whole log (thesis §3.10)",
                f"{_name(leader)} tells {message.to}, which lacks entry {log.last_index}",
            )

    def check_digests(self, member_id: int, report: CheckpointReport) -> None:
        """Checks the digests that a member reports for a checkpoint against the oracle's."""
        if report.digests is not None and report.digests != self._oracle.digests.get(report.index):
            self.report("rows are those of the log", f"{member_id} says otherwise: {report}")

    # Disks -----------------------------------------------------------------------------------

    def before_log_write(self, member_id: int, disk: Disk, append: StorageAppend) -> None:
        """Checks an append just before it becomes durable."""
        hard_state = append.hard_state
        if hard_state is not None:
            self._check_hard_state(member_id, disk, hard_state)
        if append.entries:
            self._check_written(member_id, disk, append.entries)
        term = (hard_state or disk.hard_state).term
        last_index = append.entries[-1].index if append.entries else disk.last_index
        self._last_index_of[member_id, term] = last_index

    def _check_hard_state(self, member_id: int, disk: Disk, hard_state: HardState) -> None:
        term, vote = hard_state.term, hard_state.vote
        if hard_state.has_lost_log and member_id not in self.forgetful_ids:
            self.report("no false alarm", f"{member_id} says that its disk has forgotten entries")
        if term < disk.hard_state.term:
            self.report("monotonic term", f"the disk of {member_id} falls to term {term}")
        if vote != NONE_ID:
            known = self._vote_of.setdefault((member_id, term), vote)
            if known != vote:
                self.report(
                    "one vote a term", f"{member_id} votes for {known} and {vote} in term {term}"
                )

    def _check_written(self, member_id: int, disk: Disk, entries: Sequence[Entry]) -> None:
        first = entries[0].index
        before = disk.entry(first - 1)
        previous_term = before.term if before is not None else disk.boundary_term
        for entry in entries:
            known = self._entry_of.get((entry.index, entry.term))
            if known is None:
                self._entry_of[entry.index, entry.term] = (entry, previous_term)
            elif known[0] != entry or known[1] != previous_term:
                self.report(
                    "Log Matching", f"{member_id} writes {_brief(entry)} after {previous_term}"
                )
            previous_term = entry.term
            if entry.index <= len(self.committed) and self.committed[entry.index - 1] != entry:
                held = disk.entry(entry.index)
                if held == self.committed[entry.index - 1]:
                    self.report(
                        "committed entries never change",
                        f"{member_id} overwrites the committed {_brief(held)}",
                    )
        for index in range(entries[-1].index + 1, min(disk.last_index, len(self.committed)) + 1):
            if disk.entry(index) == self.committed[index - 1]:
                self.report(
                    "committed entries never change",
                    f"{member_id} cuts off the committed entry {index}",
                )

    def before_install(
        self, member_id: int, disk: Disk, meta: SnapshotMeta, hard_state: HardState
    ) -> None:
        """Checks a snapshot just before it replaces a member's log and state."""
        self._check_hard_state(member_id, disk, hard_state)
        if meta.index < disk.applied_index:
            self.report("monotonic applied", f"{member_id} goes back to snapshot {meta.index}")
        if meta.index > len(self.committed):
            self.report("State Machine Safety", f"a snapshot holds {meta.index}, not committed")
            return
        if (
            meta.term != self.committed[meta.index - 1].term
            or meta.state_hash != self._oracle.hashes[meta.index]
            or meta.conf_state != self._oracle.conf_states[meta.index]
        ):
            self.report("State Machine Safety", f"snapshot {meta} is not of the log")
        for index in range(meta.index + 1, min(disk.last_index, len(self.committed)) + 1):
            if disk.entry(index) == self.committed[index - 1]:
                self.report(
                    "committed entries never change",
                    f"a snapshot cuts off the committed entry {index} at {member_id}",
                )

    def before_flush(self, member_id: int, disk: Disk, batch: FlushBatch) -> None:
        """Checks a state flush just before it becomes durable."""
        index = batch.applied_index
        if index < disk.applied_index:
            self.report("monotonic applied", f"{member_id} flushes {index} over a newer state")
        if len(batch.applied) != index - disk.applied_index:
            self.report("events are those of the log", f"{member_id} leaves some out at {index}")
        events = self._oracle.events
        for kept in batch.applied:
            if kept.index < len(events) and kept.events != events[kept.index]:
                self.report("events are those of the log", f"{member_id} at {kept.index}")
        if index <= len(self.committed):
            conf_state = batch.conf_state or disk.conf_state
            if conf_state != self._oracle.conf_states[index]:
                self.report(
                    "the configuration is that of the log",
                    f"{member_id} keeps {conf_state} at {index}, the log says"
                    f" {self._oracle.conf_states[index]}",
                )
        if index > len(self.committed) or batch.state_hash != self._oracle.hashes[index]:
            self.report(
                "State Machine Safety", f"what {member_id} flushes at {index} is not of the log"
            )

    # Internals -------------------------------------------------------------------------------

    def report(self, invariant: str, message: str) -> None:
        self._verdict.report(invariant, message)

    def _mix(self, *numbers: int) -> None:
        digest = self.digest ^ self._verdict.step_count
        for number in numbers:
            digest = (digest * 0x100000001B3 ^ number) & 0xFFFFFFFFFFFFFFFF
        self.digest = digest


def _is_quorum(conf_state: ConfState, members: Collection[int]) -> bool:
    """Checks for a quorum independently of the core, so that a counting bug there is caught."""
    halves = (conf_state.voters, conf_state.voters_outgoing)
    return all(2 * len({*half} & {*members}) > len(half) for half in halves if half)


def describe(process: Process) -> str:
    """Summarises a process's state for the trace."""
    term, role, committed, last_index, last_term, applied = process.seen
    return (
        f"{Role(role).name.lower()} of term {term}, log to {last_index}:{last_term},"
        f" committed {committed}, applied {applied}"
    )


def _name(process: Process) -> str:
    return f"member {process.member_id}"


def _brief(entry: Entry | None) -> str:
    return "nothing" if entry is None else f"entry {entry.index} of term {entry.term}"
