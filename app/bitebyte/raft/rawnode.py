"""The package's public entry point: one member of a Raft group, without any I/O."""

from collections.abc import Collection, Mapping, Sequence

from bitebyte.raft import candidate, dispatch, follower, leader, lost_log, replication, transfer
from bitebyte.raft.confchange import encode_change
from bitebyte.raft.config import RaftConfig
from bitebyte.raft.core import Core, RandomSource
from bitebyte.raft.errors import ConfigError, ProposalDropped
from bitebyte.raft.log import RaftLog
from bitebyte.raft.messages import (
    LocalMessage,
    PeerMessage,
    StorageAppend,
    StorageAppendResp,
    StorageApply,
)
from bitebyte.raft.ready import Ready
from bitebyte.raft.types import (
    NONE_ID,
    ConfChange,
    ConfState,
    Entry,
    EntryKind,
    HardState,
    ProgressView,
    Role,
    SoftState,
    TermRun,
)


class RawNode:
    """Takes messages, ticks and requests, and returns work as a `Ready`. The package docstring
    describes the driver's contract. Not thread-safe."""

    def __init__(
        self,
        config: RaftConfig,
        *,
        hard_state: HardState,
        conf_state: ConfState,
        term_runs: Sequence[TermRun],
        first_index: int,
        last_index: int,
        entries: Sequence[Entry],
        applied_index: int,
        random: RandomSource,
    ) -> None:
        """Starts a member from its stored state. An empty log has first_index 1 and last_index 0.

        `entries` are those after `applied_index`, up to `last_index`. `term_runs` cover the stored
        log and, if it is compacted, the entry before it. `conf_state` is as of `applied_index`, and
        empty for a joining member. `hard_state.commit` is a hint, clamped to [applied_index,
        last_index]. Raises ConfigError if the options or the stored state are inconsistent.
        """
        _check_config(config)
        log = RaftLog(
            term_runs=term_runs,
            first_index=first_index,
            last_index=last_index,
            entries=entries,
            applied_index=applied_index,
            commit_index=hard_state.commit,
        )
        if log.last_term > hard_state.term:
            raise ConfigError(
                f"the log has term {log.last_term}, above the stored term {hard_state.term}"
            )
        self.core = Core(
            config, hard_state=hard_state, conf_state=conf_state, log=log, random=random
        )
        """Exposed for tests and tracing. Treat it as read-only."""
        self._offered_hard_state = hard_state
        self._offered_soft_state = self._soft_state()

    # Inputs.

    def tick(self) -> None:
        """Advances time by one tick. Call it at a fixed interval, skipping any missed ticks."""
        dispatch.tick(self.core)
        self.core.check_invariants()

    def step(self, message: PeerMessage | LocalMessage) -> None:
        """Handles a message from a peer or from local storage. Late, duplicate and misaddressed
        messages are harmless. Raises ConfChangeUnreadable if the log has a membership change in an
        unknown format; the member must then stop."""
        dispatch.step(self.core, message)
        self.core.check_invariants()

    def campaign(self) -> None:
        """Starts an election now. Does nothing on a leader or a non-voter, while a committed
        membership change is unapplied, or while the local disk is stalled."""
        candidate.campaign(self.core)
        self.core.check_invariants()

    def propose(self, proposals: Sequence[bytes]) -> None:
        """Appends the proposals or forwards them to the leader. They may still be lost, so watch
        the applied entries. Raises ProposalDropped if they were definitely not appended."""
        assert all(proposals), "an empty proposal would look like a no-op"
        if not proposals:
            return
        core = self.core
        match core.role:
            case Role.LEADER:
                leader.propose_as_leader(core, tuple(proposals))
            case Role.FOLLOWER:
                follower.propose_as_follower(core, tuple(proposals))
            case Role.PRE_CANDIDATE | Role.CANDIDATE:
                raise ProposalDropped("an election is under way")
        core.check_invariants()

    def propose_conf_change(self, change: ConfChange) -> None:
        """Proposes a membership change, which takes effect on each member when applied there.

        Raises ProposalDropped like `propose`, or ConfChangeRefused, naming the rule, if the change
        is not allowed now. A leader that cannot accept a forwarded change appends it as void.
        """
        assert not change.is_void, "a void change is the answer to a proposal, not one"
        core = self.core
        match core.role:
            case Role.LEADER:
                leader.propose_change_as_leader(core, change)
            case Role.FOLLOWER:
                data = encode_change(change)
                follower.propose_as_follower(core, (data,), kind=EntryKind.CONF_CHANGE)
            case Role.PRE_CANDIDATE | Role.CANDIDATE:
                raise ProposalDropped("an election is under way")
        core.check_invariants()

    def transfer_leader(self, transferee: int) -> None:
        """Transfers leadership to `transferee`, or asks the leader to. The leader drops proposals
        meanwhile, and resumes after an election timeout if the transfer has not completed.

        Raises TransferRefused if the transfer definitely did not start. A leader refuses a
        forwarded request silently.
        """
        core = self.core
        if core.role is Role.LEADER:
            transfer.start_transfer(core, transferee)
        else:
            follower.transfer_as_follower(core, transferee)
        core.check_invariants()

    def ask_leader_to_hand_over(self) -> None:
        """Asks the leader to transfer leadership to its `best_successor`. Call it on a follower.
        Raises TransferRefused if no leader is known."""
        follower.transfer_as_follower(self.core, NONE_ID)
        self.core.check_invariants()

    def forget_leader(self) -> None:
        """Makes a follower forget its leader, so that it can vote at once. Use it when the driver
        knows that the leader is gone. The next message from the leader undoes this."""
        if self.core.role is Role.FOLLOWER:
            self.core.leader_id = NONE_ID

    def note_held(self, member_id: int, index: int) -> None:
        """Records that a member has applied `index`, as reported by itself or by a witness. This
        must be certain, because that member never votes again if its log is shorter. Lower indexes,
        non-members and this member's own id are ignored."""
        lost_log.note_held(self.core, member_id, index)

    def read_index(self, request_id: int) -> bool:
        """Requests a read index for a linearizable read. The result arrives as a ReadState or not
        at all, so retry with a *new* id after a timeout. Ids must never repeat, even across
        restarts. Returns False if no leader is known or too many reads are pending."""
        if self.core.role is Role.LEADER:
            return leader.read_as_leader(self.core, request_id)
        return follower.read_as_follower(self.core, request_id)

    def tell_followers(self) -> None:
        """Sends followers the deferred entries and commit index with the next Ready. Call it
        regularly, and sooner if `has_untold` is true and a commit is overdue."""
        self.core.is_notice_due = True

    @property
    def has_untold(self) -> bool:
        """Whether any follower has deferred entries or a deferred commit index to receive."""
        return replication.has_untold(self.core)

    def compact(self, through_index: int) -> None:
        """Discards entries up to `through_index`; a peer that needs them gets a snapshot instead.
        They must be applied, and the resulting state must be durable. An index that is already
        compacted is ignored. Delete the stored entries only after this call."""
        self.core.log.compact(through_index)
        self.core.check_invariants()

    # Output.

    def has_ready(self) -> bool:
        """Whether `ready` would return any work."""
        core = self.core
        if core.role is Role.LEADER:
            leader.flush(core)
        return bool(
            core.messages
            or core.read_states
            or core.fetches
            or core.snapshot_requests
            or self._has_append()
            or self.has_appliable
            or self._soft_state() != self._offered_soft_state
        )

    def ready(self) -> Ready:
        """Returns all pending work, which may be none. The caller must carry it out in full, and
        confirms it only through the responses that it carries. There is no more work until the next
        input, unless `has_appliable` is true."""
        core = self.core
        if core.role is Role.LEADER:
            leader.flush(core)
        append = self._take_append()
        apply = None
        if self.has_appliable:
            apply = StorageApply(core.log.start_apply(core.config.apply_size_bytes_max))
        soft_state = self._soft_state()
        ready = Ready(
            soft_state=soft_state if soft_state != self._offered_soft_state else None,
            read_states=tuple(core.read_states),
            messages=tuple(core.messages),
            append=append,
            apply=apply,
            fetches=tuple(core.fetches),
            snapshots=tuple(core.snapshot_requests),
        )
        self._offered_soft_state = soft_state
        core.read_states.clear()
        core.messages.clear()
        core.fetches.clear()
        core.snapshot_requests.clear()
        core.check_invariants()
        return ready

    @property
    def has_appliable(self) -> bool:
        """Whether `ready` would return a batch of entries to apply. This is false while a snapshot
        is waiting for the state machine to go idle."""
        core = self.core
        return core.waiting_snapshot is None and core.log.has_appliable(
            core.config.apply_size_bytes_max
        )

    # Status.

    @property
    def id(self) -> int:
        return self.core.id

    @property
    def term(self) -> int:
        return self.core.term

    @property
    def role(self) -> Role:
        return self.core.role

    @property
    def leader_id(self) -> int:
        """The leader of this term, or NONE_ID while none is known."""
        return self.core.leader_id

    @property
    def commit_index(self) -> int:
        return self.core.log.committed

    @property
    def last_index(self) -> int:
        return self.core.log.last_index

    @property
    def last_durable(self) -> tuple[int, int]:
        """The term and index of the last entry on disk. The term is 0 during a snapshot install."""
        log = self.core.log
        return log.term(log.stable), log.stable

    @property
    def applied_index(self) -> int:
        """The last index reported by a StorageApplyResp."""
        return self.core.log.applied

    @property
    def first_index(self) -> int:
        """The first index of the stored log. All earlier entries are compacted."""
        return self.core.log.first_index

    @property
    def conf_state(self) -> ConfState:
        """The current configuration, as of the applied index."""
        return self.core.conf_state

    @property
    def pending_conf_index(self) -> int:
        """The index of the last unapplied membership change, or 0 if there is none."""
        return self.core.log.pending_conf_index

    @property
    def is_promotable(self) -> bool:
        """Whether this member may ever lead: it is a voter and has not lost its log."""
        return self.core.is_promotable

    @property
    def has_lost_log(self) -> bool:
        """Whether this member's disk has ever lost acknowledged entries. The member continues as a
        non-voting replica, and must be replaced under a new id."""
        return self.core.has_lost_log

    @property
    def held_indexes(self) -> Mapping[int, int]:
        """The highest index passed to `note_held` for each peer in the current configuration."""
        return self.core.held_indexes

    @property
    def lead_transferee(self) -> int:
        """The target of the leadership transfer in progress, or NONE_ID."""
        return self.core.lead_transferee

    @property
    def leader_contact_age_ticks(self) -> int:
        """Ticks since the leader was heard; on a leader, since a quorum was last found active."""
        return self.core.leader_contact_age_ticks

    @property
    def is_disk_stalled(self) -> bool:
        """Whether a local log write has been in flight for at least `disk_stall_ticks`."""
        return self.core.is_disk_stalled

    def best_successor(self, among: Collection[int] | None = None) -> int:
        """Returns the best voter to transfer leadership to, limited to `among` if given. Returns
        NONE_ID if this member is not the leader or no such voter is reachable."""
        if self.core.role is not Role.LEADER:
            return NONE_ID
        return transfer.best_successor(self.core, among)

    def progress(self) -> Mapping[int, ProgressView]:
        """Returns the leader's view of every member, including itself. Empty on a non-leader."""
        core = self.core
        learners = core.conf_state.learners
        return {
            member_id: peer.view(is_learner=member_id in learners)
            for member_id, peer in core.progress.items()
            if member_id in core.quorum.voters or member_id in learners
        }

    # Internals.

    def _soft_state(self) -> SoftState:
        return SoftState(leader_id=self.core.leader_id, role=self.core.role)

    def _has_append(self) -> bool:
        """Returns whether there is an append to issue. Appends wait for a snapshot install."""
        core = self.core
        return not core.log.is_install_in_flight and bool(
            core.responses or core.log.has_unoffered() or self._must_write_hard_state()
        )

    def _must_write_hard_state(self) -> bool:
        """Returns whether the hard state must be written. The commit index is only a hint for the
        next start, so it triggers a write only if it covers a membership change (see `membership`).
        """
        core, offered = self.core, self._offered_hard_state
        return (
            core.term != offered.term
            or core.vote != offered.vote
            or core.has_lost_log != offered.has_lost_log
            or (bool(core.log.conf_changes) and core.log.committed_conf_index > offered.commit)
        )

    def _take_append(self) -> StorageAppend | None:
        """Returns the next write, with the responses that depend on it. If there is nothing to
        write, the responses wait for the writes in flight, or are sent at once if there are none.
        """
        core, log = self.core, self.core.log
        if log.is_install_in_flight:
            return None
        responses: tuple[PeerMessage | StorageAppendResp, ...] = tuple(core.responses)
        core.responses.clear()
        must_write_hard_state = self._must_write_hard_state()
        if not log.has_unoffered() and not must_write_hard_state:
            if log.is_write_in_flight:
                return StorageAppend((), None, responses) if responses else None
            for response in responses:
                assert not isinstance(response, StorageAppendResp)
                core.send(response)
            return None
        # The commit index is only a hint and not worth an extra row in every write, so it is stored
        # only when the hard state is written anyway.
        hard_state = None
        snapshot = log.snapshot
        if snapshot is not None or must_write_hard_state:
            hard_state = HardState(core.term, core.vote, log.committed, core.has_lost_log)
            self._offered_hard_state = hard_state
        entries = log.start_write()
        done = StorageAppendResp(
            to=core.id,
            sender=core.id,
            term=core.term,
            index=log.last_index,
            entry_term=log.last_term,
            sequence=log.write_sequence,
        )
        return StorageAppend(entries, hard_state, (*responses, done), snapshot)


def _check_config(config: RaftConfig) -> None:
    """Raises ConfigError, naming the option, if one is out of range."""
    if config.id == NONE_ID:
        raise ConfigError("id must not be zero")
    for option in (
        "heartbeat_ticks",
        "size_per_message_bytes_max",
        "inflight_messages_max",
        "inflight_bytes_max",
        "apply_size_bytes_max",
        "log_cache_bytes_max",
        "pending_reads_max",
        "unapplied_bytes_max",
        "disk_stall_ticks",
    ):
        if getattr(config, option) < 1:
            raise ConfigError(f"{option} must be at least 1")
    if config.election_ticks < 3 * config.heartbeat_ticks:
        raise ConfigError("election_ticks must be at least three times heartbeat_ticks")
