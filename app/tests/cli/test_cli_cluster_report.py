"""Choosing among the status reports of several nodes: the newest term, and then the leader."""

import msgspec
import pytest

from bitebyte.cli.status import StatusPoll, verdict
from bitebyte.doctor.cluster_report import (
    ClusterReport,
    MemberReport,
    NotAClusterReport,
    SelfReport,
    StateReport,
    best_report,
    parse_report,
)

Indexes = tuple[int | None, int | None]
"""A member's commit_index and applied_index."""


def report(
    *,
    term: int,
    leader: str | None,
    roles: str,
    indexes: tuple[Indexes, Indexes, Indexes],
    healthy: str = "123",
    cluster_id: str = "7",
    by: str = "1",
) -> ClusterReport:
    """Builds a report on three members. `roles` has one letter per member: l, f, c or u."""
    words = {"l": "leader", "f": "follower", "c": "candidate", "u": "unknown"}
    return ClusterReport(
        cluster_id=cluster_id,
        term=term,
        leader_id=leader,
        node=SelfReport(id=by),
        state=StateReport(index=1),
        members=tuple(
            MemberReport(
                id=str(number),
                name=f"node-{number}",
                role=words[role],
                is_voter=True,
                commit_index=commit,
                applied_index=applied,
                is_healthy=str(number) in healthy,
            )
            for number, role, (commit, applied) in zip((1, 2, 3), roles, indexes, strict=True)
        ),
    )


NOTHING: Indexes = (None, None)


def best(reports: list[ClusterReport]) -> ClusterReport:
    return best_report(reports, unreachable_count=0)


def test_the_leaders_report_is_preferred_to_a_followers() -> None:
    leader = report(term=4, leader="1", roles="lff", indexes=((20, 20), (18, 15), (19, 17)))
    follower = report(term=4, leader="1", roles="uuf", indexes=(NOTHING, NOTHING, (19, 17)), by="3")
    view = best([follower, leader])
    assert (view.leader_name, view.term) == ("node-1", 4)
    assert [member.applied_index for member in view.members] == [20, 15, 17]
    assert [member.role for member in view.members] == ["leader", "follower", "follower"]
    assert view.ordering.outage is None


def test_a_member_is_too_old_if_any_node_says_so() -> None:
    old = report(term=5, leader="1", roles="lff", indexes=(NOTHING, NOTHING, NOTHING))
    first = msgspec.structs.replace(old.members[0], is_too_old=True)
    new = msgspec.structs.replace(old, term=4, members=(first, *old.members[1:]))
    assert best([new, old]).ordering.too_old == ("node-1",)


def test_best_report_ignores_a_leader_from_an_older_term() -> None:
    cut_off = report(term=4, leader="1", roles="lff", indexes=((20, 20), (20, 20), (20, 20)))
    newer = report(term=5, leader="2", roles="flf", indexes=(NOTHING, (22, 22), (22, 21)))
    view = best([cut_off, newer])
    assert (view.leader_name, view.term) == ("node-2", 5)
    assert [member.role for member in view.members] == ["follower", "leader", "follower"]


def test_without_a_leader_the_cluster_cannot_serve() -> None:
    view = best([report(term=6, leader=None, roles="cfu", indexes=((9, 9), NOTHING, NOTHING))])
    assert view.leader_name is None
    assert view.ordering.outage == "no_leader"


@pytest.mark.parametrize(("healthy", "serves"), [("123", True), ("12", True), ("1", False)])
def test_cluster_needs_a_majority_of_healthy_voters_to_serve(healthy: str, serves: bool) -> None:
    view = best(
        [
            report(
                term=2,
                leader="1",
                roles="lff",
                indexes=((5, 5), (5, 5), (5, 5)),
                healthy=healthy,
            )
        ]
    )
    assert (view.ordering.outage is None) is serves


def test_reports_from_different_clusters_are_detected() -> None:
    one = report(term=1, leader="1", roles="lff", indexes=(NOTHING, NOTHING, NOTHING))
    other = report(
        term=1, leader="1", roles="lff", indexes=(NOTHING, NOTHING, NOTHING), cluster_id="8"
    )
    assert StatusPoll({"a": one, "b": one}, {}).can_serve
    assert "different clusters (a: 7, b: 8)" in verdict(StatusPoll({"a": one, "b": other}, {}))


def test_parse_report_reads_a_response_and_ignores_unknown_fields() -> None:
    parsed = parse_report(
        {
            "cluster_id": "7",
            "term": 3,
            "leader_id": "1",
            "members": [
                {
                    "id": "1",
                    "name": "node-1",
                    "role": "leader",
                    "voter": True,
                    "commit_index": 4,
                    "applied_index": 4,
                    "lag": 0,
                    "version": "0.1.0",
                    "healthy": True,
                    "zone": "new",
                }
            ],
            "state": {"index": 4, "hash": "ab"},
        }
    )
    [member] = parsed.members
    assert (member.is_voter, member.is_healthy, member.applied_index) == (True, True, 4)


@pytest.mark.parametrize("body", [None, "text", [], {}, {"cluster_id": 7}])
def test_parse_report_rejects_a_body_that_is_not_a_cluster_report(body: object) -> None:
    with pytest.raises(NotAClusterReport):
        parse_report(body)
