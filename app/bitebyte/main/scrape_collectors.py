"""Updates metrics from in-memory state at scrape time."""

import asyncio
from collections.abc import Mapping
from typing import Final

from bitebyte import __version__
from bitebyte.main.certificates import Certificates
from bitebyte.main.member import OpenMember
from bitebyte.main.tracing import Tracing
from bitebyte.node.types import MemberStatus, NodeStatus
from bitebyte.telemetry.catalogue.raft import ROLES
from bitebyte.telemetry.logs import LogLines
from bitebyte.telemetry.metrics import Metrics
from bitebyte.telemetry.series import Counter
from bitebyte.transport import ReloadingTls

CHECKSUM_STEP_ENTRIES: Final = 256
"""Checksums are reported at multiples of this index, so that members' scrapes are comparable."""

CHECKSUM_BITS: Final = 52
"""The number of bits that a float holds exactly."""


class ScrapeCollector:
    """Collects metrics from the process and from its current member, if any."""

    def __init__(self, metrics: Metrics, lines: LogLines, tracing: Tracing | None) -> None:
        self._metrics = metrics
        self._lines = lines
        self._tracing = tracing
        self._member: OpenMember | None = None
        self._certificates: Mapping[str, ReloadingTls] = {}
        metrics.runtime.build.set(1, __version__)

    def watch_certificates(self, certificates: Certificates) -> None:
        """Reports the expiry of the certificates in use, which may differ from those on disk."""
        self._certificates = certificates.by_name

    def watch(self, member: OpenMember | None) -> None:
        """Sets the member that metrics and log context are taken from."""
        self._member = member
        self._lines.follow(None if member is None else member.node)

    def refresh(self) -> None:
        """Updates the metrics. Does no I/O and takes tens of microseconds."""
        runtime = self._metrics.runtime
        runtime.loop_tasks.set(len(asyncio.all_tasks()))
        for level, count in self._lines.counts.items():
            _tell(runtime.log_messages.at(level), count)
        if self._tracing is not None:
            export = self._tracing.export
            _tell(runtime.spans.at("exported"), export.exported_count)
            _tell(runtime.spans.at("dropped"), export.dropped_count)
            _tell(runtime.spans.at("failed"), export.failed_count)
            runtime.queued_spans.set(export.queued_count)
        for name, tls in self._certificates.items():
            runtime.certificate_expiry.set(tls.expiry_s, name)
        if self._member is None:
            self._read_no_member()
            return
        node = self._member.node
        status = node.status()
        runtime.ready.set(node.is_caught_up)
        runtime.member.replace({(status.name, str(status.member_id), str(status.cluster_id)): 1})
        self._read_raft(self._member, status)
        self._read_state(self._member)
        self._read_backups(self._member)
        # A starting member may know a peer only by its id. A series under that id would never
        # turn healthy, and so raise MemberDown.
        others = [
            peer for peer in status.members if peer.id != status.member_id and peer.peer_address
        ]
        self._read_peers(self._member, status, others)
        requests = self._member.app.requests
        streams = self._member.app.stream_count
        self._metrics.orders.event_streams.set(streams)
        self._metrics.requests.active.set(max(0, requests.active_count - streams))

    def _read_no_member(self) -> None:
        """Reports a process that waits, for example for its database. Missing series, or those of
        an earlier member, would keep the alerts quiet."""
        raft = self._metrics.raft
        self._metrics.runtime.ready.set(0)
        raft.has_leader.set(0)
        raft.is_leader.set(0)
        raft.role.clear()

    def _read_backups(self, member: OpenMember) -> None:
        """Reports 0 until the store has worked, so that one that never works raises an alert."""
        if member.node.keeper.own_backups is not None:
            backups = self._metrics.backups
            for timestamp in (backups.last_verified, backups.log_archived):
                timestamp.set(timestamp.get() or 0)

    def _read_raft(self, member: OpenMember, status: NodeStatus) -> None:
        raft, node = self._metrics.raft, member.node
        node.meter.count_leaderless_time()
        raft.has_leader.set(node.has_leader)
        raft.is_leader.set(node.leading_term > 0)
        raft.role.replace({(role,): role == node.role for role in ROLES})
        raft.term.set(status.term)
        raft.halted_index.set(0 if node.halting.own is None else node.halting.own.index)
        if node.has_leader:
            raft.leader_contact_age.set(status.leader_contact_age_s)
        else:
            raft.leader_contact_age.clear()
        raft.first_log_index.set(status.first_index)
        raft.last_log_index.set(status.last_index)
        raft.commit_index.set(status.commit_index)
        raft.applied_index.set(status.applied_index)
        raft.flushed_index.set(status.flushed_index)
        voters = node.conf_state.voters
        raft.members.set(len(voters), "voter")
        raft.members.set(len(node.conf_state.learners), "learner")
        raft.quorum_members.set(len(voters) // 2 + 1 if voters else 0)

    def _read_state(self, member: OpenMember) -> None:
        raft, node = self._metrics.raft, member.node
        sizes = node.sizes()
        raft.proposals_pending.set(sizes.proposals_open)
        raft.unflushed_rows.set(sizes.unflushed_rows)
        raft.rows_in_memory.set(sizes.rows_in_memory)
        raft.snapshots_in_progress.set(sizes.snapshots_sent, "sent")
        raft.snapshots_in_progress.set(sizes.snapshots_received, "received")
        index = node.applied_index // CHECKSUM_STEP_ENTRIES * CHECKSUM_STEP_ENTRIES
        state_hash = node.progress.hash_at(index)
        if state_hash is None:
            raft.state_checksum.clear()
            raft.state_checksum_index.clear()
        else:
            raft.state_checksum.set(int(state_hash, 16) >> (4 * len(state_hash) - CHECKSUM_BITS))
            raft.state_checksum_index.set(index)

    def _read_peers(
        self, member: OpenMember, status: NodeStatus, others: list[MemberStatus]
    ) -> None:
        peers = self._metrics.peers
        self._metrics.raft.state_diverged.keep({other.name for other in others})
        peers.connected.replace(
            {(other.name,): member.links.is_connected(other.id) for other in others}
        )
        peers.healthy.replace({(other.name,): other.is_healthy for other in others})
        followed = {
            other.name: (other.match_index, other.progress)
            for other in others
            if other.match_index is not None
        }
        peers.match_index.replace({(name,): index for name, (index, _) in followed.items()})
        peers.lag_entries.replace(
            {(name,): max(0, status.last_index - index) for name, (index, _) in followed.items()}
        )
        peers.state.replace(
            {
                (name, state): state == progress
                for name, (_, progress) in followed.items()
                for state in ("probe", "replicate", "snapshot")
            }
        )


def _tell(counter: Counter, total: int) -> None:
    """Advances the counter to a total that is maintained elsewhere."""
    counter.inc(total - counter.value)
