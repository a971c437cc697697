"""A node's response to `GET /api/v1/cluster`, which describes every member."""

from collections.abc import Collection

import msgspec

from bitebyte.doctor.ordering import OrderingStatus
from bitebyte.node.members.outage import blocking_entry


class MemberReport(msgspec.Struct, frozen=True):
    """A member as one node sees it. Values that the node does not know are None."""

    id: str
    name: str
    role: str
    is_voter: bool = msgspec.field(name="voter")
    commit_index: int | None = None
    applied_index: int | None = None
    lag: int | None = None
    version: str | None = None
    is_healthy: bool = msgspec.field(name="healthy", default=False)
    halted_at: int | None = None
    is_too_old: bool = msgspec.field(name="too_old", default=False)
    is_diverged: bool = msgspec.field(name="diverged", default=False)


class StateReport(msgspec.Struct, frozen=True):
    """The responding node's applied index."""

    index: int


class SelfReport(msgspec.Struct, frozen=True):
    """The responding node's own status."""

    id: str
    is_database_refusing: bool = msgspec.field(name="database_refuses", default=False)


class ClusterReport(msgspec.Struct, frozen=True):
    """One node's response to `GET /api/v1/cluster`."""

    cluster_id: str
    term: int
    members: tuple[MemberReport, ...]
    state: StateReport
    leader_id: str | None = None
    node: SelfReport | None = None
    future_log_time: str | None = None
    is_read_only: bool = msgspec.field(name="read_only", default=False)

    @property
    def leader_name(self) -> str | None:
        return next((member.name for member in self.members if member.id == self.leader_id), None)

    def is_from(self, member_id: str | None) -> bool:
        return self.node is not None and self.node.id == member_id

    def is_up(self, member: MemberReport) -> bool:
        """The responding node is always up, although it reports as unhealthy without a leader."""
        return member.is_healthy or self.is_from(member.id)

    @property
    def ordering(self) -> OrderingStatus:
        voters = [member for member in self.members if member.is_voter]
        return OrderingStatus(
            voters_up=tuple(voter.name for voter in voters if self.is_up(voter)),
            voters_down=tuple(voter.name for voter in voters if not self.is_up(voter)),
            has_leader=self.leader_name is not None,
            is_read_only=self.is_read_only,
            halted_at=blocking_entry([voter.halted_at for voter in voters if self.is_up(voter)]),
            too_old=tuple(member.name for member in self.members if member.is_too_old),
            diverged=tuple(member.name for member in self.members if member.is_diverged),
        )


class NotAClusterReport(ValueError):
    """The body is not a response of `GET /api/v1/cluster`."""


def parse_report(body: object) -> ClusterReport:
    """Validates a decoded response, ignoring unknown fields. Raises NotAClusterReport."""
    try:
        return msgspec.convert(body, type=ClusterReport)
    except msgspec.ValidationError as error:
        raise NotAClusterReport(str(error)) from error


def best_report(reports: Collection[ClusterReport], *, unreachable_count: int) -> ClusterReport:
    """Returns the report of the highest term, preferably the leader's, since a partitioned node
    may still name an old leader. The reports must come from one cluster. The others correct it:

    - A member is too old if any node says so, because an old release cannot tell.
    - An unreachable address does not identify its member. But if there are as many as members that
      sent no report, all of those are down, which the report may not know for two more seconds.
    """
    best = max(reports, key=lambda report: (report.term, report.is_from(report.leader_id)))
    too_old = {member.id for report in reports for member in report.members if member.is_too_old}
    heard = {report.node.id for report in reports if report.node is not None}
    silent = {member.id for member in best.members} - heard
    down = silent if heard and unreachable_count >= len(silent) else set[str]()
    members = tuple(
        msgspec.structs.replace(
            member,
            is_healthy=member.is_healthy and member.id not in down,
            is_too_old=member.id in too_old,
        )
        for member in best.members
    )
    return msgspec.structs.replace(best, members=members)
