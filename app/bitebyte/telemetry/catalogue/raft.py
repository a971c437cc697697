"""Raft metrics: leadership, log indexes, proposal latency, storage and state agreement."""

from typing import Final

from bitebyte.telemetry.definitions import LATENESS_BUCKETS_S, STEP_BUCKETS_S, Label, Scope
from bitebyte.telemetry.registry import Registry

ENTRIES_BUCKETS: Final = (1.0, 2.0, 5.0, 10.0, 25.0, 50.0, 100.0, 250.0, 1000.0)
ELECTION_BUCKETS_S: Final = (0.01, 0.05, 0.1, 0.25, 0.5, 1.0, 2.5, 5.0, 10.0, 30.0)

MEMBERS_MAX: Final = 16
"""Twice the largest sensible cluster size, to allow for members being replaced."""

PEER: Final = Label("peer", values_max=MEMBERS_MAX)
"""The other member's name."""

ROLES: Final = ("leader", "follower", "pre_candidate", "candidate")
PROPOSAL_KINDS: Final = (
    "order",
    "order_transition",
    "stock",
    "menu",
    "account",
    "session",
    "alert",
    "staff",
    "tab",
    "table",
    "webhook",
    "cluster",
)
PROPOSAL_OUTCOMES: Final = (
    "accepted",
    "refused",
    "no_leader",
    "overloaded",
    "volume_full",
    "unsupported",
    "stopped",
    "unknown",
)
PROPOSAL_STAGES: Final = ("queue", "forward", "append", "commit", "apply", "respond")


class RaftMetrics:
    def __init__(self, registry: Registry) -> None:
        registry.begin("Consensus")
        self.has_leader = registry.gauge(
            "bitebyte_raft_has_leader", "1 while this member knows the leader, which may be itself."
        )
        self.is_leader = registry.gauge(
            "bitebyte_raft_is_leader",
            "1 while this member is the leader. Each term has at most one.",
        )
        self.role = registry.gauge(
            "bitebyte_raft_role",
            "1 for the role that this member has, 0 for the others.",
            Label("role", ROLES),
        )
        self.term = registry.gauge("bitebyte_raft_term", "This member's current term.")
        self.leader_contact_age = registry.gauge(
            "bitebyte_raft_leader_contact_age_seconds",
            "Time since last contact with the leader or, on the leader, with a quorum. Absent "
            "without a leader.",
        )
        self._define_positions(registry)
        self._define_elections(registry)
        self._define_proposals(registry)
        self._define_storage(registry)
        self._define_reads_and_snapshots(registry)
        self._define_agreement(registry)

    def _define_positions(self, registry: Registry) -> None:
        self.first_log_index = registry.gauge(
            "bitebyte_raft_first_log_index", "First index retained in this member's log."
        )
        self.last_log_index = registry.gauge(
            "bitebyte_raft_last_log_index",
            "Last index in this member's log. Decreases when a new leader overwrites uncommitted "
            "entries.",
        )
        self.commit_index = registry.gauge(
            "bitebyte_raft_commit_index", "Highest index that this member knows is committed."
        )
        self.applied_index = registry.gauge(
            "bitebyte_raft_applied_index", "Highest index applied to the in-memory state."
        )
        self.flushed_index = registry.gauge(
            "bitebyte_raft_flushed_index", "Highest index flushed to the state in PostgreSQL."
        )
        self.members = registry.gauge(
            "bitebyte_raft_members",
            "Members of the cluster as of the applied index.",
            Label("type", ("voter", "learner")),
            scope=Scope.REPLICATED,
        )
        self.quorum_members = registry.gauge(
            "bitebyte_raft_quorum_members",
            "Quorum size: voters needed to confirm an order.",
            scope=Scope.REPLICATED,
        )

    def _define_elections(self, registry: Registry) -> None:
        self.leader_changes = registry.counter(
            "bitebyte_raft_leader_changes_total", "Leader changes seen by this member."
        )
        self.leaderless_seconds = registry.counter(
            "bitebyte_raft_leaderless_seconds_total", "Time without a known leader."
        )
        self.elections = registry.counters(
            "bitebyte_raft_elections_total",
            "Completed elections in which this member was a candidate, by outcome.",
            Label("outcome", ("won", "lost")),
        )
        self.election_duration = registry.histogram(
            "bitebyte_raft_election_duration_seconds",
            "Duration of elections in which this member was a candidate.",
            buckets=ELECTION_BUCKETS_S,
        )
        self.leadership_transfers = registry.counters(
            "bitebyte_raft_leadership_transfers_total",
            "Leadership transfers requested on this member.",
            Label("outcome", ("moved", "refused", "no_leader", "unknown")),
        )
        self.tick_delay = registry.histogram(
            "bitebyte_raft_tick_delay_seconds",
            "Delay of the Raft tick, which is due every 100 ms.",
            buckets=LATENESS_BUCKETS_S,
        )

    def _define_proposals(self, registry: Registry) -> None:
        self.proposals = registry.counters(
            "bitebyte_raft_proposals_total",
            "Commands proposed on this member, counted once each, by outcome. `refused` is a "
            "business rule rejection, not a failure; `unknown` may have been applied.",
            Label("kind", PROPOSAL_KINDS),
            Label("outcome", PROPOSAL_OUTCOMES),
        )
        self.proposals_pending = registry.gauge(
            "bitebyte_raft_proposals_pending",
            "Proposals on this member that are awaiting an outcome.",
        )
        self.proposal_duration = registry.histogram(
            "bitebyte_raft_proposal_duration_seconds",
            "Latency from proposal to response, for applied commands.",
            buckets=STEP_BUCKETS_S,
            has_exemplars=True,
        )
        self.proposal_stage_duration = registry.histograms(
            "bitebyte_raft_proposal_stage_duration_seconds",
            "Proposal latency by stage; the stages sum to the total. `queue`: until the final "
            "submission to Raft, including lost attempts. `forward`: until it reaches this "
            "member's log via the leader. `append`: until durable locally. `commit`: until known "
            "durable on a quorum. `apply`: until applied. `respond`: until the caller resumes.",
            Label("stage", PROPOSAL_STAGES),
            buckets=STEP_BUCKETS_S,
        )

    def _define_storage(self, registry: Registry) -> None:
        self.append_duration = registry.histogram(
            "bitebyte_raft_append_duration_seconds",
            "Duration of a log write to PostgreSQL, including fsync.",
            buckets=STEP_BUCKETS_S,
        )
        self.append_entries = registry.histogram(
            "bitebyte_raft_append_entries",
            "Entries per log write.",
            buckets=ENTRIES_BUCKETS,
        )
        self.applied_entries = registry.counter(
            "bitebyte_raft_applied_entries_total",
            "Entries applied since startup, including those replayed after a restart.",
        )
        self.apply_duration = registry.histogram(
            "bitebyte_raft_apply_duration_seconds",
            "Time to apply one batch of committed entries, which blocks the event loop.",
            buckets=STEP_BUCKETS_S,
        )
        self.flush_duration = registry.histogram(
            "bitebyte_raft_flush_duration_seconds",
            "Duration of a state flush to PostgreSQL.",
            buckets=STEP_BUCKETS_S,
        )
        self.unflushed_rows = registry.gauge(
            "bitebyte_raft_unflushed_rows",
            "Rows awaiting the next flush. Applying pauses at 20000.",
        )
        self.rows_in_memory = registry.gauge(
            "bitebyte_raft_rows_in_memory", "State rows cached in memory."
        )
        self.row_loads = registry.counter(
            "bitebyte_raft_row_loads_total",
            "PostgreSQL reads caused by cache misses. Applying waits for them.",
        )
        self.compactions = registry.counter(
            "bitebyte_raft_log_compactions_total", "Log compactions."
        )

    def _define_reads_and_snapshots(self, registry: Registry) -> None:
        self.reads = registry.counters(
            "bitebyte_raft_reads_total",
            "Linearizable reads on this member, each confirming the leader with a quorum. "
            "`left`: the caller stopped waiting.",
            Label("outcome", ("confirmed", "no_leader", "behind", "stopped", "left")),
        )
        self.read_duration = registry.histogram(
            "bitebyte_raft_read_duration_seconds",
            "Wait before a confirmed linearizable read can proceed.",
            buckets=STEP_BUCKETS_S,
        )
        self.snapshots = registry.counters(
            "bitebyte_raft_snapshots_total",
            "Snapshots sent to or received from peers.",
            Label("direction", ("sent", "received")),
            Label("outcome", ("completed", "failed")),
        )
        self.snapshot_bytes = registry.counters(
            "bitebyte_raft_snapshot_bytes_total",
            "Snapshot bytes transferred.",
            Label("direction", ("sent", "received")),
        )
        self.snapshots_in_progress = registry.gauge(
            "bitebyte_raft_snapshots_in_progress",
            "Snapshot transfers in progress or queued.",
            Label("direction", ("sent", "received")),
        )

    def _define_agreement(self, registry: Registry) -> None:
        self.state_checksum = registry.gauge(
            "bitebyte_raft_state_checksum",
            "First 52 bits of the hash over everything applied up to state_checksum_index: equal on"
            " all members that show the same index.",
        )
        self.state_checksum_index = registry.gauge(
            "bitebyte_raft_state_checksum_index",
            "Index of the state checksum: the highest applied multiple of 256.",
        )
        self.state_comparisons = registry.counters(
            "bitebyte_raft_state_comparisons_total",
            "State hash comparisons with peers at the same index, about two per second per peer.",
            Label("result", ("equal", "different")),
        )
        self.halted_index = registry.gauge(
            "bitebyte_raft_halted_index",
            "Index of the log entry that this member cannot apply or flush. Must be 0.",
        )
        self.state_diverged = registry.gauge(
            "bitebyte_raft_state_diverged",
            "1 while this member's state differs from the peer's. Must be 0.",
            PEER,
        )
