"""Each election and snapshot is exported once, as a separate trace."""

from types import SimpleNamespace
from typing import Any, cast

from bitebyte.node.tracing.members import MemberTraces
from bitebyte.raft.messages import SnapshotRequest, SnapshotStatus, StorageAppend
from bitebyte.raft.ready import Ready
from bitebyte.raft.types import ConfState, Role, Snapshot, SoftState
from bitebyte.telemetry.tracing import Sampler, Span, Tracer


class RecordedTraces:
    """A member's tracer, with the spans that it has exported."""

    def __init__(self) -> None:
        self.spans: list[Span] = []
        tracer = Tracer(Sampler("always_off"), self.spans.append)
        raw = cast("Any", SimpleNamespace(term=7))
        self.traces = MemberTraces(tracer, raw, name_of=lambda member_id: f"node-{member_id}")

    def roles(self, *roles: Role) -> list[str]:
        for role in roles:
            self.traces.note_ready(Ready(soft_state=SoftState(0, role)))
        return [span.name for span in self.spans]


def test_election_winner_exports_an_election_span() -> None:
    recorded = RecordedTraces()
    assert recorded.roles(Role.PRE_CANDIDATE, Role.CANDIDATE, Role.LEADER) == ["raft.election"]
    assert recorded.spans[0].attributes == {"bitebyte.raft.term": 7}


def test_election_loser_exports_no_span() -> None:
    assert RecordedTraces().roles(Role.PRE_CANDIDATE, Role.CANDIDATE, Role.FOLLOWER) == []


def test_snapshot_sender_and_receiver_each_export_a_span() -> None:
    recorded = RecordedTraces()
    recorded.traces.note_ready(Ready(snapshots=(SnapshotRequest(peer_id=2, index_min=5),)))
    recorded.traces.note_step(SnapshotStatus(to=1, sender=1, peer_id=2, index=9, is_failed=True))
    append = StorageAppend((), None, (), Snapshot(9, 1, ConfState(voters=(1, 2))))
    recorded.traces.note_ready(Ready(append=append))
    recorded.traces.note_durable([StorageAppend((), None, ())])
    assert [span.name for span in recorded.spans] == ["raft.send_snapshot"]
    assert recorded.spans[0].error_type == "not_taken"
    recorded.traces.note_durable([append])
    assert [span.name for span in recorded.spans[1:]] == ["raft.install_snapshot"]
