"""The core's options. Durations are in ticks, because the core has no clock."""

import msgspec


class RaftConfig(msgspec.Struct, frozen=True, kw_only=True):
    """A member's immutable options, validated when the `RawNode` is created."""

    id: int
    election_ticks: int = 12
    """The minimum number of ticks without a leader before a follower campaigns. The randomized
    timeout is in [election_ticks, 2 * election_ticks). `NodeOptions` has a node's values."""

    heartbeat_ticks: int = 2
    """The heartbeat interval. It may be at most a third of election_ticks, so that two lost
    heartbeats do not cause an election."""

    size_per_message_bytes_max: int = 1024 * 1024
    """The maximum payload of one MsgApp. A larger entry is sent in a message of its own."""

    inflight_messages_max: int = 8
    """The limit on unacknowledged MsgApps per follower. Deep pipelines defeat batching."""

    inflight_bytes_max: int = 8 * 1024 * 1024
    """The limit on unacknowledged payload per follower. The last message may exceed it."""

    apply_size_bytes_max: int = 4 * 1024 * 1024
    """The maximum payload of one batch passed to the state machine."""

    log_cache_bytes_max: int = 4 * 1024 * 1024
    """The payload of applied entries to cache for lagging followers. Older ones come from disk."""

    pending_reads_max: int = 4096
    """The limit on unconfirmed read requests. Further ones are dropped, and the driver retries."""

    unapplied_bytes_max: int = 32 * 1024 * 1024
    """The limit on unapplied payload. Above it a leader drops proposals and a follower ignores new
    entries, so that a slow state machine cannot exhaust memory."""

    defers_spare_appends: bool = False
    """Whether to send entries at once only to the fastest quorum. Other members get them in larger
    messages when the driver calls `tell_followers`, or at once if a client waits there. So that
    this does not prolong elections, a member that rejects a pre-vote because its own log is newer
    campaigns itself."""

    defers_commit_notices: bool = False
    """Whether to skip messages that only carry a commit index that no client on the follower is
    known to wait for. The index is sent with the next append or by `tell_followers`. At low load,
    these messages are a third of the total."""

    disk_stall_ticks: int = 12
    """A leader transfers leadership if its log write is still stalled this many ticks after another
    voter finished the same write, and steps down after twice as many. A member whose write has
    stalled for this long does not campaign."""
