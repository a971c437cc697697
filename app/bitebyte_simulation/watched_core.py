"""Checks the core's reaction to each message and tick as it happens.

This covers rules that leave no evidence in logs or on disks, because breaking them costs time
rather than safety.
"""

from bitebyte.raft.core import Core
from bitebyte.raft.messages import (
    LocalMessage,
    MsgAppResp,
    MsgHeartbeatResp,
    MsgTransferLeader,
    MsgVote,
    MsgVoteResp,
    PeerMessage,
    StorageAppend,
)
from bitebyte.raft.rawnode import RawNode
from bitebyte.raft.ready import Ready
from bitebyte.raft.types import NONE_ID, Role
from bitebyte_simulation.invariants import Invariants, Process
from bitebyte_simulation.transition_observer import TracedRawNode

SILENT_ELECTIONS_MAX = 3
"""The number of minimum election timeouts within which a leader without a quorum must step down. It
checks once per timeout, and may have checked just before it lost contact."""


class WatchedRawNode(RawNode):
    """A `RawNode` whose output is checked against the invariants."""

    process: Process
    invariants: Invariants

    def ready(self) -> Ready:
        self.invariants.look(self.process)
        ready = super().ready()
        if ready.apply is not None:
            self.invariants.check_apply(self.process, ready.apply.entries)
        if ready.append is not None:
            self._check_saved(ready.append)
        for read in ready.read_states:
            self.invariants.check_read(self.process, read)
        assert self.has_appliable or not self.has_ready(), (
            "pending work was left until the next input"
        )
        return ready

    def _check_saved(self, append: StorageAppend) -> None:
        """Checks that the next write saves the commit index of a committed membership change.

        Otherwise the member could campaign with the old configuration after a crash.
        """
        process, log = self.process, self.core.log
        if append.hard_state is not None:
            process.saved_commit = append.hard_state.commit
        known = max((i for i in log.conf_changes if i <= log.committed), default=0)
        if known > process.saved_commit:
            self.invariants.report(
                "a committed change of membership is not forgotten (etcd #7280)",
                f"member {self.id} writes on and does not save that {known} is committed",
            )

    def read_index(self, request_id: int) -> bool:
        self.invariants.note_read(self.process, request_id)
        return super().read_index(request_id)

    def step(self, message: PeerMessage | LocalMessage) -> None:
        core = self.core
        kind = type(message)
        if isinstance(message, MsgVote):
            self._step_request(message)
            return
        if kind is MsgAppResp or kind is MsgHeartbeatResp or kind is MsgVoteResp:
            if message.term < core.term:
                self._step_stale_response(message)
                return
            if isinstance(message, MsgVoteResp):
                self._step_vote(message)
                return
            if core.role is Role.LEADER:
                self.process.heard_at[message.sender] = self.process.tick_count
                if isinstance(message, MsgHeartbeatResp):
                    self._step_confirmation(message)
                    return
        super().step(message)
        if kind is MsgTransferLeader:
            self._note_transfer()

    def transfer_leader(self, transferee: int) -> None:
        super().transfer_leader(transferee)
        self._note_transfer()

    def _note_transfer(self) -> None:
        """Records when a transfer starts. Between ticks, the target can change and change back."""
        process, transfer = self.process, (self.core.term, self.core.lead_transferee)
        if transfer != process.transfer:
            process.transfer, process.transfer_since = transfer, process.tick_count

    def _step_confirmation(self, answer: MsgHeartbeatResp) -> None:
        """Checks that a heartbeat response confirms no read round later than the one it names."""
        peer = self.core.progress.get(answer.sender)
        known = 0 if peer is None else peer.read_seq_acked
        super().step(answer)
        if peer is not None and peer.read_seq_acked > max(known, answer.read_seq):
            self.invariants.report(
                "late answers confirm no later read (etcd #20418)",
                f"member {self.id} takes {answer} for round {peer.read_seq_acked}",
            )

    def _step_vote(self, answer: MsgVoteResp) -> None:
        """Checks that the commit index in a vote response is adopted only if the logs match."""
        log = self.core.log
        known = log.committed
        super().step(answer)
        if log.committed > known and not log.has(answer.commit, answer.commit_term):
            self.invariants.report(
                "a commit index counts where logs agree (figure 2)",
                f"member {self.id} commits {log.committed} by {answer}",
            )

    def _step_stale_response(self, answer: PeerMessage | LocalMessage) -> None:
        """Checks that a response from an earlier term is ignored.

        It may still advance the commit index, which is valid in any term. If that commits a
        configuration change, the campaign ends.
        """
        before, committed = self._counted(answer.sender), self.core.log.committed
        super().step(answer)
        if isinstance(answer, MsgVoteResp) and (answer.consent_term or self.core.has_lost_log):
            return  # consents and witness reports do not depend on the sender's term
        if self._counted(answer.sender) != before and self.core.log.committed == committed:
            self.invariants.report(
                "answers of an earlier term count for nothing (§5.1)",
                f"member {self.id} in term {self.core.term} counts {answer}",
            )

    def _counted(self, member_id: int) -> tuple[object, ...]:
        """Returns the state that a response from `member_id` could affect."""
        core = self.core
        peer = core.progress.get(member_id)
        known = None if peer is None else (peer.match_index, peer.read_seq_acked)
        return known, core.votes.get(member_id), core.role, core.term

    def _step_request(self, request: MsgVote) -> None:
        """Checks the response to a vote request against an independently computed decision."""
        core, term = self.core, self.core.term
        is_due = _is_vote_due(core, request)
        is_led = (
            core.leader_id != NONE_ID and core.election_elapsed_ticks < core.config.election_ticks
        )
        sent_count, waiting = len(core.messages), core.responses[-1:]
        super().step(request)
        given = core.messages[sent_count:]
        if core.responses and core.responses[-1:] != waiting:
            given.append(core.responses[-1])
        answers = [answer for answer in given if type(answer) is MsgVoteResp]
        if is_led and request.term > term and not request.is_forced:
            if answers or core.term > term:
                self.invariants.report(
                    "who hears a leader votes for nobody else (thesis §4.2.3)",
                    f"member {self.id} in term {term} listens to {request}",
                )
        elif request.term >= term and answers and answers[0].is_rejected is is_due:
            self.invariants.report(
                "a vote goes to the first whose log is at least as up-to-date (§5.2, §5.4.1)",
                f"member {self.id} in term {term} answers {request} by {answers[0]}",
            )

    def tick(self) -> None:
        super().tick()
        core, process = self.core, self.process
        process.tick_count += 1
        if core.role is not Role.LEADER:
            return
        now = process.tick_count
        office = (core.term, core.conf_state)
        if office != process.office:
            process.office, process.office_since = office, now
        self._note_transfer()
        if core.is_disk_stalled:
            # A leader whose disk is stalled retries at once, possibly with the same transferee.
            process.transfer_since = now
        elif core.is_transferring and now - process.transfer_since > core.config.election_ticks:
            self.invariants.report(
                "a transfer ends within an election timeout (thesis §3.10)",
                f"member {self.id} still waits for {core.lead_transferee}",
            )
        patience_ticks = SILENT_ELECTIONS_MAX * core.config.election_ticks
        if now - process.office_since > patience_ticks:
            heard = [i for i, at in process.heard_at.items() if now - at <= patience_ticks]
            self.invariants.check_backing(process, [*heard, self.id])


def _is_vote_due(core: Core, request: MsgVote) -> bool:
    conf_state, log = core.conf_state, core.log
    members = (*conf_state.voters, *conf_state.voters_outgoing, *conf_state.learners)
    is_free = core.vote == request.sender or (core.vote == NONE_ID and core.leader_id == NONE_ID)
    return (
        (request.term > core.term or is_free)
        and (request.last_term, request.last_index) >= (log.last_term, log.last_index)
        and core.id in members
        and not core.has_lost_log
        and request.held_index <= log.last_index
    )


class ValidatedRawNode(TracedRawNode, WatchedRawNode):
    """A `WatchedRawNode` that also records every transition."""
