from decide_builders import (
    NO_LEADER,
    NOW_S,
    barcluster,
    decided,
    member_id,
    message,
    name,
    observation,
    pod,
    pods,
    previous_status,
    reasons,
    settled,
    stateful_set,
    voter,
    voters,
)

from bitebyte_operator.model.status import CONDITION_TYPES
from bitebyte_operator.model.steps import ApplyObjects, Wait


def test_idle_cluster_gets_no_status_change_or_event() -> None:
    first = decided()
    for later_s in (0, 60, 86_400):
        later = decided(barcluster(), observation(), first.status, NOW_S + later_s)
        assert later.status == first.status
        assert not later.events
        assert isinstance(later.step, Wait)
        assert later.requeue_after_s == 15


def test_normal_lag_does_not_change_the_status() -> None:
    first = decided(
        barcluster(), observation(pods(3), [voter(0), voter(1, lag=3), voter(2, lag=700)])
    )
    second = decided(
        barcluster(), observation(pods(3), [voter(0), voter(1, lag=250), voter(2)]), first.status
    )
    assert first.status == second.status


def test_large_lag_is_reported_as_an_order_of_magnitude() -> None:
    status = decided(
        barcluster(), observation(pods(3), [voter(0), voter(1, lag=54_321), voter(2)])
    ).status
    assert [member.lag for member in status.members] == [0, 10_000, 0]


def test_ready_cluster_has_all_conditions_healthy() -> None:
    assert reasons(decided()) == {
        "Initialized": ("True", "ClusterFormed"),
        "Available": ("True", "LeaderElected"),
        "Ready": ("True", "AllReady"),
        "Progressing": ("False", "Settled"),
        "Degraded": ("False", "AsWanted"),
        "Paused": ("False", "NotPaused"),
    }
    assert message(decided(), "Available") == "night-owl-0 is the leader. Healthy voters: 3 of 3."


def test_status_has_the_fields_for_the_printer_columns() -> None:
    status = decided().status
    assert status.observed_generation == 7
    assert (status.replicas, status.ready_replicas, status.voters, status.learners) == (3, 3, 3, 0)
    assert status.leader is not None
    assert (status.leader.name, status.leader.member_id, status.leader.term) == (
        name(0),
        member_id(0),
        5,
    )
    assert status.fault_tolerance == 1
    assert status.version == "1.0.0"
    assert status.selector == (
        "app.kubernetes.io/name=bitebyte,app.kubernetes.io/instance=night-owl"
    )
    assert [(member.name, member.role, member.node) for member in status.members] == [
        (name(0), "Leader", "machine-0"),
        (name(1), "Voter", "machine-1"),
        (name(2), "Voter", "machine-2"),
    ]


def test_fault_tolerance_excludes_unhealthy_voters() -> None:
    seen = observation(pods(5), [voter(n, healthy=n != 4) for n in range(5)])
    assert decided(barcluster(5), seen).status.fault_tolerance == 1


def test_status_keeps_the_last_known_voters_without_a_leader() -> None:
    status = decided(barcluster(), observation([pod(0)], NO_LEADER, replicas=3)).status
    assert status.leader is None
    assert [(member.name, member.role, member.healthy) for member in status.members] == [
        (name(n), "Voter", False) for n in range(3)
    ]
    assert (status.voters, status.fault_tolerance) == (3, 0)


def test_last_transition_time_changes_only_with_the_conditions_status() -> None:
    first = settled()
    lost = decided(
        barcluster(), observation([pod(0)], NO_LEADER, replicas=3), first.status, NOW_S + 50
    )
    still = decided(
        barcluster(), observation([pod(1)], NO_LEADER, replicas=3), lost.status, NOW_S + 90
    )
    for decision, since_s in ((first, 1.0), (lost, NOW_S + 50), (still, NOW_S + 50)):
        available = decision.status.condition("Available")
        assert available is not None
        assert available.last_transition_s in (since_s, NOW_S)


def test_every_condition_has_the_observed_generation() -> None:
    conditions = decided(barcluster(generation=9)).status.conditions
    assert [condition.type for condition in conditions] == list(CONDITION_TYPES)
    assert {condition.observed_generation for condition in conditions} == {9}


def test_quorum_loss_and_return_each_emit_events_once() -> None:
    first = settled()
    lost = decided(barcluster(), observation([pod(0)], NO_LEADER, replicas=3), first.status)
    assert [(event.type, event.reason) for event in lost.events] == [
        ("Warning", "QuorumLost"),
    ]
    again = decided(barcluster(), observation([pod(0)], NO_LEADER, replicas=3), lost.status)
    assert not again.events
    back = decided(barcluster(), observation(), lost.status)
    assert [event.reason for event in back.events] == ["Available", "Recovered"]


def test_leader_change_emits_an_event() -> None:
    first = settled()
    moved = decided(barcluster(), observation(leader=1), first.status)
    assert [event.message for event in moved.events] == [
        "Leadership moved from night-owl-0 to night-owl-1."
    ]


def test_operation_emits_events_at_start_and_completion() -> None:
    first = decided(
        barcluster(3),
        observation(pods(1), voters(1)),
        settled(barcluster(1), observation(pods(1), voters(1)), previous_status(voters=1)).status,
    )
    assert [event.reason for event in first.events] == ["ScalingUp"]
    done = decided(barcluster(3), observation(), first.status)
    assert [event.reason for event in done.events] == ["ScaledUp"]


def test_refusal_emits_one_event() -> None:
    unhealthy = observation(pods(3), [voter(0), voter(1, healthy=False), voter(2)])
    before = settled(barcluster(3), unhealthy)
    refused = decided(barcluster(5), unhealthy, before.status)
    assert [(event.type, event.reason) for event in refused.events] == [
        ("Warning", "ScaleUpRefused")
    ]
    assert not decided(barcluster(5), unhealthy, refused.status).events


def test_status_is_unchanged_while_a_rejected_object_is_retried() -> None:
    refused = ["The API server refuses StatefulSet night-owl: exceeded quota"]
    differ = [("StatefulSet", "night-owl")]
    for wanted, reason in ((barcluster(3), "Settled"), (barcluster(5), "ScaleUpRefused")):
        left_alone = settled(wanted, observation(in_the_way=refused))
        assert reasons(left_alone)["Progressing"] == ("False", reason)
        seen = observation(in_the_way=refused, differ=differ, tried_again=True)
        again = decided(wanted, seen, left_alone.status)
        assert isinstance(again.step, ApplyObjects)
        assert again.status == left_alone.status


def test_unready_pod_makes_the_ready_condition_false() -> None:
    seen = observation([pod(0), pod(1), pod(2, ready=False, answers=True)])
    decision = settled(barcluster(), seen)
    assert reasons(decision)["Ready"] == ("False", "PodsNotReady")
    assert message(decision, "Ready") == "Not ready: night-owl-2."


def test_new_spec_is_not_ready_until_the_stateful_set_controller_has_seen_it() -> None:
    applied = observation(differ=[("StatefulSet", "night-owl")])
    unseen = observation(found=stateful_set(3, generation=4))
    for seen in (applied, unseen):
        decision = decided(barcluster(generation=8), seen)
        assert reasons(decision)["Ready"] == ("False", "Applying")
        assert reasons(decision)["Progressing"] == ("True", "Applying")
    drifted = observation(differ=[("Service", "night-owl-read")])
    assert reasons(decided(barcluster(), drifted))["Ready"] == ("True", "AllReady")


def test_outdated_pods_are_not_ready_while_another_step_delays_the_rollout() -> None:
    seen = observation(pods(3, new=False), differ=[("Service", "night-owl-read")])
    decision = decided(barcluster(), seen)
    assert decision.rule == "keep_objects_as_wanted"
    assert reasons(decision)["Ready"] == ("False", "Upgrading")
