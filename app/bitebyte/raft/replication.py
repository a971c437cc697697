"""Replicates the leader's log to its peers with appends, heartbeats and reads from storage."""

from bitebyte.raft.core import Core
from bitebyte.raft.messages import MsgApp, MsgHeartbeat, StorageFetch, StorageFetchResp
from bitebyte.raft.progress import Progress
from bitebyte.raft.snapshots import request_snapshot
from bitebyte.raft.types import Entry, ProgressState

FETCH_ENTRIES_MAX = 8192
"""The maximum number of entries per storage fetch, which bounds it even if entries are tiny."""

SPARE_ENTRIES_MAX = 256
"""This many deferred entries are sent to a spare member without further delay. At about 100 KB,
they outweigh the fixed cost of a message, an fsync and a response."""


def replicate(core: Core, peer: Progress) -> None:
    """Sends the peer the entries that it lacks, as far as its state and flow control allow."""
    log = core.log
    if peer.is_paused or peer.fetch_low or peer.state is ProgressState.SNAPSHOT:
        return
    if peer.next_index < log.first_index:
        request_snapshot(core, peer)
        return
    bytes_max = core.config.size_per_message_bytes_max
    if peer.state is ProgressState.PROBE:
        in_memory = peer.next_index >= log.window_first
        send_append(core, peer, log.slice(peer.next_index, bytes_max) if in_memory else ())
        return
    if _may_wait(core, peer):
        return
    while peer.next_index <= log.last_index and not peer.inflights.is_full:
        if peer.next_index < log.window_first:
            _fetch(core, peer)
            return
        send_append(core, peer, log.slice(peer.next_index, bytes_max))
    if needs_commit_update(core, peer) and (
        core.is_notice_due or not core.config.defers_commit_notices or _is_awaited(peer)
    ):
        send_append(core, peer, (), is_notice=True)


def choose_prompt(core: Core) -> frozenset[int]:
    """Returns the quorum, including the leader, that is sent entries at once.

    Peers with the highest match index come first. Ties go to peers with a waiting client, which get
    entries at once anyway, then to the previous choice, for stability. A chosen peer that stalls is
    replaced after the next commit notice, when the others catch up and overtake it.
    """
    chosen = [core.id]
    for peer in sorted(
        core.peers,
        key=lambda peer: (-peer.match_index, not _is_awaited(peer), peer.id not in core.prompt_ids),
    ):
        if core.quorum.is_reached_by(chosen):
            break
        if peer.id in core.quorum.voters:
            chosen.append(peer.id)
    return frozenset(chosen)


def is_spare(core: Core, peer: Progress) -> bool:
    """Returns whether the peer is outside the fast quorum, so that its entries may be deferred."""
    return core.config.defers_spare_appends and peer.id not in core.prompt_ids


def has_untold(core: Core) -> bool:
    """Returns whether any follower has deferred entries or a deferred commit index to receive."""
    return any(
        peer.state is ProgressState.REPLICATE
        and (
            needs_commit_update(core, peer) or (is_spare(core, peer) and _lacks_entries(core, peer))
        )
        for peer in core.peers
    )


def needs_commit_update(core: Core, peer: Progress) -> bool:
    """Returns whether the peer needs a newer commit index and flow control allows sending it."""
    return (
        peer.commit_sent < min(core.log.committed, peer.next_index - 1)
        and not peer.inflights.is_full
    )


def send_append(
    core: Core, peer: Progress, entries: tuple[Entry, ...], *, is_notice: bool = False
) -> None:
    """Sends one MsgApp that starts at the peer's next_index."""
    log = core.log
    prev_index = peer.next_index - 1
    core.send(
        MsgApp(
            to=peer.id,
            sender=core.id,
            term=core.term,
            prev_index=prev_index,
            prev_term=log.term(prev_index),
            entries=entries,
            commit=log.committed,
            is_notice=is_notice,
        )
    )
    peer.commit_sent = max(peer.commit_sent, min(log.committed, prev_index + len(entries)))
    if not is_notice:
        payload_bytes = log.payload_bytes(peer.next_index, entries) if entries else 0
        peer.note_sent(len(entries), payload_bytes)


def send_empty(core: Core, peer: Progress) -> None:
    """Sends an empty append to detect lost ones, unless the peer needs a snapshot instead."""
    if peer.next_index >= core.log.first_index:
        send_append(core, peer, ())


def send_heartbeat(core: Core, peer: Progress) -> None:
    """Sends a heartbeat. It has no consistency check, so `commit` is capped at the match index."""
    core.send(
        MsgHeartbeat(
            to=peer.id,
            sender=core.id,
            term=core.term,
            commit=min(peer.match_index, core.log.committed),
            read_seq=core.reads.seq,
            match_index=peer.match_index,
            held_index=core.held_indexes.get(peer.id, 0),
        )
    )


def prepare_recovery(core: Core, peer: Progress) -> None:
    """Sends an empty append with the heartbeat if the peer is behind the commit index.

    Unlike a heartbeat, an append has a consistency check, so it can carry the full commit index. It
    also detects lost entries one round trip sooner (the weakness in etcd-io/raft #138). A peer that
    has lost its log always gets one, because it ignores the commit index in heartbeats.
    """
    peer.is_append_sent = False
    if (
        peer.state is ProgressState.REPLICATE
        and peer.is_recently_active
        and not peer.is_paused
        and peer.fetch_low == 0
        and (peer.match_index < core.log.committed or peer.has_lost_log)
    ):
        send_empty(core, peer)


def handle_fetched(core: Core, answer: StorageFetchResp) -> None:
    """Sends entries fetched from storage to the peer, if it still needs them."""
    peer = core.progress.get(answer.peer_id)
    if peer is None or peer.fetch_low == 0 or peer.fetch_low != answer.low:
        return
    peer.fetch_low = 0
    if peer.state is not ProgressState.REPLICATE or peer.next_index != answer.low:
        return
    if answer.low < core.log.first_index:
        return  # Compacted during the fetch.
    if not _is_own_log(core, answer.low, answer.entries):
        # The entries could not be read. Retry after the peer's next response rather than at once.
        peer.is_paused = True
        return
    if not peer.inflights.is_full:
        send_append(core, peer, answer.entries)


def _is_awaited(peer: Progress) -> bool:
    """Returns whether a client on the peer waits for entries or a commit index not yet sent."""
    return min(peer.commit_sent, peer.next_index - 1) < peer.prompt_through


def _may_wait(core: Core, peer: Progress) -> bool:
    """Returns whether the peer's entries may be deferred until the next commit notice."""
    return (
        is_spare(core, peer)
        and not core.is_notice_due
        and not core.is_transferring
        and not _is_awaited(peer)
        and core.log.last_index - peer.next_index < SPARE_ENTRIES_MAX
    )


def _lacks_entries(core: Core, peer: Progress) -> bool:
    return (
        peer.next_index <= core.log.last_index
        and not peer.inflights.is_full
        and not peer.is_paused
        and not peer.fetch_low
    )


def _fetch(core: Core, peer: Progress) -> None:
    low = peer.next_index
    peer.fetch_low = low
    core.fetches.append(
        StorageFetch(
            peer_id=peer.id,
            low=low,
            high=min(core.log.window_first, low + FETCH_ENTRIES_MAX),
            bytes_max=core.config.size_per_message_bytes_max,
        )
    )


def _is_own_log(core: Core, low: int, entries: tuple[Entry, ...]) -> bool:
    """Returns whether `entries` is non-empty and matches this log from `low` on."""
    log = core.log
    return (
        bool(entries)
        and entries[-1].index <= log.last_index
        and all(
            entry.index == index and entry.term == log.term(index)
            for index, entry in enumerate(entries, low)
        )
    )
