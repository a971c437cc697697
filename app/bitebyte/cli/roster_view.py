"""Fetches the cluster's members from the admin API, looks them up and renders them as a table."""

from collections.abc import Sequence

import msgspec
from rich.console import Group, RenderableType
from rich.text import Text

from bitebyte.cli.admin_client import AdminClient, Refused, parse_answer
from bitebyte.cli.fitted_table import FittedTable
from bitebyte.doctor.ordering import OrderingStatus
from bitebyte.node.members.outage import blocking_entry
from bitebyte.transport.peer_levels import is_too_old

MEMBERS_PATH = "/admin/v1/members"

HEADINGS = (
    *("member", "id", "state", "role", "health", "lag", "applied"),
    *("flushed", "log", "sending", "version", "peer address"),
)
NUMBERS = frozenset(("lag", "applied", "flushed", "log"))


class MemberRow(msgspec.Struct, frozen=True):
    """A member as the responding node sees it. Values that the node does not know are None."""

    id: str
    name: str
    state: str
    role: str
    peer_address: str | None = None
    match_index: int | None = None
    commit_index: int | None = None
    applied_index: int | None = None
    flushed_index: int | None = None
    lag: int | None = None
    progress: str | None = None
    wants_vote: bool = False
    replaces: str | None = None
    healthy: bool = False
    version: str | None = None
    level: int | None = None
    halted_at: int | None = None
    diverged: bool = False


class Roster(msgspec.Struct, frozen=True):
    """The cluster's membership as one node reports it. Every release's response must decode, so
    that a member that is too old is recognised."""

    cluster_id: str
    cluster_version: int
    term: int
    answered_by: str
    commit_index: int
    members: tuple[MemberRow, ...]
    leader_id: str | None = None
    read_only: bool = False

    def member(self, member_id: str) -> MemberRow | None:
        """Returns the member with this id, or None. A node outside the cluster does not count."""
        found = next((member for member in self.members if member.id == member_id), None)
        return None if found is None or found.state == "outsider" else found

    def find(self, reference: str, *, besides: str | None = None) -> MemberRow:
        """Finds a member by name or id, ignoring the id `besides`. Raises Refused, listing the
        candidates, unless exactly one matches."""
        named = [
            member
            for member in self.members
            if member.state != "outsider" and reference in (member.name, member.id)
            if member.id != besides
        ]
        if len(named) == 1:
            return named[0]
        if named:
            ids = ", ".join(member.id for member in named)
            raise Refused(
                "ambiguous", f"several members are called {reference}: give an id ({ids})"
            )
        names = ", ".join(f"{member.name} ({member.id})" for member in self.members)
        raise Refused(
            "member_not_found", f"no member is called {reference}; the members are {names}"
        )

    def is_up(self, member: MemberRow) -> bool:
        """The responding node is always up, although it reports as unhealthy without a leader."""
        return member.healthy or member.id == self.answered_by

    @property
    def ordering(self) -> OrderingStatus:
        voters = [one for one in self.members if one.state in ("voter", "leaving")]
        return OrderingStatus(
            voters_up=tuple(one.name for one in voters if self.is_up(one)),
            voters_down=tuple(one.name for one in voters if not self.is_up(one)),
            has_leader=self.leader_id is not None,
            is_read_only=self.read_only,
            halted_at=blocking_entry([one.halted_at for one in voters if self.is_up(one)]),
            too_old=tuple(one.name for one in self.members if is_too_old(one.level)),
            diverged=tuple(one.name for one in self.members if one.diverged),
        )

    @property
    def rank(self) -> tuple[bool, int, bool]:
        """Ranks responses, highest best: from a member, then by term, then from the leader."""
        is_member = self.member(self.answered_by) is not None
        return is_member, self.term, self.answered_by == self.leader_id


def parse_roster(body: object) -> Roster:
    """Raises Refused."""
    return parse_answer(body, Roster)


def best_answer(client: AdminClient) -> object:
    """Returns the roster body from the best-informed node, which the client then tries first.
    Raises Refused."""
    answers = client.ask_all(MEMBERS_PATH)
    if not answers:
        # No node responded at once. Retry, to get either a response or the reason for the failure.
        return client.request("GET", MEMBERS_PATH).body
    rosters = {url: parse_roster(answer.body) for url, answer in answers.items()}
    clusters = {roster.cluster_id for roster in rosters.values()}
    if len(clusters) > 1:
        raise Refused(
            "different_clusters",
            f"the addresses belong to different clusters: {', '.join(sorted(clusters))}",
        )
    best = max(rosters, key=lambda url: rosters[url].rank)
    client.begin_with(best)
    return answers[best].body


def best_roster(client: AdminClient) -> Roster:
    return parse_roster(best_answer(client))


def roster_table(roster: Roster) -> RenderableType:
    """Renders one row per member, with a note if the roster did not come from the leader."""
    table = FittedTable(
        f"cluster {roster.cluster_id}, term {roster.term}, level {roster.cluster_version}",
        HEADINGS,
        [_cells(member, roster) for member in roster.members],
        right=NUMBERS,
    )
    ordering = roster.ordering
    has_advice = ordering.too_old or ordering.diverged
    source = f"{ordering.next_step()}." if has_advice else source_text(roster)
    return Group(table, Text(source)) if source else table


def source_text(roster: Roster) -> str:
    """Explains why values are missing and which node to query. Empty if the leader responded."""
    if roster.answered_by == roster.leader_id:
        return ""
    told_by = next(
        (member.name for member in roster.members if member.id == roster.answered_by),
        roster.answered_by,
    )
    leader = next((member for member in roster.members if member.id == roster.leader_id), None)
    if leader is None:
        return (
            f"Reported by {told_by}, which knows no leader. Only a leader knows the values marked "
            "?."
        )
    return (
        f"Reported by {told_by}. Only the leader, {leader.name}, knows the values marked ?: add "
        f"the admin address of {leader.name} with --admin."
    )


def state_text(member: MemberRow, members: Sequence[MemberRow]) -> str:
    """Returns the member's state, with any pending promotion or replacement."""
    if member.state != "learner" or not member.wants_vote:
        return member.state
    if member.replaces is None:
        return "learner, promoting"
    old = next((one.name for one in members if one.id == member.replaces), member.replaces)
    return f"learner, replacing {old}"


def _cells(member: MemberRow, roster: Roster) -> tuple[str | Text, ...]:
    health = Text("healthy", style="green") if roster.is_up(member) else Text("lost", style="red")
    if is_too_old(member.level):
        health = Text("too old", style="red")
    elif member.halted_at is not None:
        health = Text("halted", style="red")
    elif member.diverged and roster.is_up(member):
        health = Text("diverged", style="red")
    return (
        member.name,
        member.id,
        state_text(member, roster.members),
        Text(member.role, style="bold" if member.role == "leader" else ""),
        health,
        number(member.lag),
        number(member.applied_index),
        number(member.flushed_index),
        number(member.match_index),
        member.progress or ("" if member.role == "leader" else "?"),
        member.version or "?",
        member.peer_address or "?",
    )


def number(value: int | None) -> str:
    return "?" if value is None else f"{value:,}"
