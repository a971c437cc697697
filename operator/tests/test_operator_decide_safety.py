"""Tests when the operator must make no changes (no leader, a pause, unknown members), and what
deleting a BarCluster may destroy."""

import pytest
from decide_builders import (
    NO_LEADER,
    NOW_S,
    UNREACHABLE,
    barcluster,
    claim,
    decided,
    in_progress,
    message,
    name,
    observation,
    pod,
    pods,
    previous_status,
    reasons,
    stateful_set,
    stopped,
    voter,
    voters,
)

from bitebyte_operator.model.status import INITIALIZED, StatusRecord
from bitebyte_operator.model.steps import (
    AddFinalizer,
    ApplyObjects,
    DeleteClaim,
    DeletePod,
    DeleteStatefulSet,
    RemoveFinalizer,
    Wait,
)


def test_no_step_is_taken_without_a_quorum() -> None:
    seen = observation([pod(0), pod(1, ready=False), pod(2, ready=False)], NO_LEADER)
    for replicas in (1, 3, 5):
        decision = decided(barcluster(replicas), seen)
        assert isinstance(decision.step, Wait)
        assert reasons(decision)["Available"] == ("False", "QuorumLost")
        assert reasons(decision)["Degraded"] == ("True", "QuorumLost")
    text = message(decided(barcluster(), seen), "Available")
    assert text.startswith("1 of 3 voters are reachable, but quorum requires 2.")
    assert "Unavailable: night-owl-1; night-owl-2." in text


def test_running_outdated_pods_are_not_restarted_without_a_quorum() -> None:
    seen = observation([pod(0, new=False, ready=False, answers=True), *pods(3)[1:]], NO_LEADER)
    assert isinstance(decided(barcluster(), seen).step, Wait)


def test_outdated_pods_that_cannot_run_are_recreated_without_a_quorum() -> None:
    for waiting in ("ImagePullBackOff", "Unschedulable", "CrashLoopBackOff"):
        dead = [pod(n, new=False, ready=False, waiting=waiting) for n in range(3)]
        step = decided(barcluster(), observation(dead, NO_LEADER)).step
        assert isinstance(step, DeletePod)
        assert step.name == name(0)


def test_election_is_not_reported_as_lost_quorum() -> None:
    decision = decided(barcluster(), observation(pods(3), NO_LEADER))
    assert reasons(decision)["Available"] == ("False", "NoLeader")
    assert isinstance(decision.step, Wait)


def test_unreachable_members_make_availability_unknown() -> None:
    seen = observation([pod(n, answers=False) for n in range(3)], UNREACHABLE)
    decision = decided(barcluster(), seen)
    assert reasons(decision)["Available"] == ("Unknown", "NodesUnreachable")
    assert isinstance(decision.step, Wait)


def test_drifted_service_is_restored_without_a_quorum() -> None:
    seen = observation(pods(3), NO_LEADER, differ=[("Service", "night-owl-peers")])
    assert isinstance(decided(barcluster(), seen).step, ApplyObjects)


def test_a_deleted_stateful_set_comes_back_with_a_pod_for_every_member() -> None:
    full = observation(differ=[("StatefulSet", "night-owl")])
    seen = stopped(*full.claims, differ=full.objects_that_differ)
    step = decided(barcluster(1), seen).step
    assert isinstance(step, ApplyObjects)
    assert step.replicas == 3


def test_membership_of_another_cluster_is_ignored_and_reported() -> None:
    decision = decided(barcluster(1), observation(cluster_id="13"))
    assert isinstance(decision.step, Wait)
    assert reasons(decision)["Degraded"] == ("True", "ForeignCluster")


def test_paused_cluster_gets_status_updates_but_no_changes() -> None:
    seen = observation(pods(3, new=False), differ=[("Service", "night-owl-read")])
    decision = decided(barcluster(5, paused=True), seen)
    assert isinstance(decision.step, Wait)
    assert reasons(decision)["Paused"] == ("True", "PausedBySpec")
    assert reasons(decision)["Progressing"] == ("False", "Paused")
    assert reasons(decision)["Available"] == ("True", "LeaderElected")
    assert decision.status.ready_replicas == 3


def test_a_paused_bar_cluster_can_be_deleted() -> None:
    wanted = barcluster(paused=True, deleted=True, finalizer=True)
    assert decided(wanted).step == RemoveFinalizer("55")


def test_pause_preserves_the_current_operation() -> None:
    operation = in_progress("Upgrade", name(2))
    decision = decided(
        barcluster(paused=True),
        observation(pods(3, new=False)),
        previous_status(operation=operation),
    )
    assert decision.status.operation == operation


def test_finalizer_is_present_only_under_the_delete_policy() -> None:
    """Otherwise a namespace that also contains the operator could never be deleted."""
    assert isinstance(decided(barcluster(finalizer=False)).step, Wait)
    assert decided(barcluster(finalizer=True)).step == RemoveFinalizer("55")
    assert isinstance(decided(barcluster(finalizer=True, deletionPolicy="Delete")).step, Wait)
    assert decided(barcluster(finalizer=False, deletionPolicy="Delete")).step == AddFinalizer("55")


def test_deletion_keeps_the_pvcs_by_default() -> None:
    assert decided(barcluster(deleted=True, finalizer=True)).step == RemoveFinalizer("55")


def test_delete_policy_stops_the_pods_before_deleting_data() -> None:
    wanted = barcluster(deleted=True, deletionPolicy="Delete")
    decision = decided(wanted)
    assert decision.step == DeleteStatefulSet("set-uid", "70")
    stopping = observation(found=stateful_set(3, is_deleting=True))
    assert isinstance(decided(wanted, stopping, decision.status).step, Wait)


def test_members_that_stop_for_a_deletion_are_not_an_outage() -> None:
    wanted, going = (
        barcluster(deleted=True, deletionPolicy="Delete"),
        stateful_set(3, is_deleting=True),
    )
    leaving = [pod(ordinal, ready=False, deleting=True) for ordinal in range(3)]
    status = decided(wanted).status
    for seen in (observation(leaving, NO_LEADER, found=going), stopped(claim(0))):
        decision = decided(wanted, seen, status)
        assert reasons(decision)["Ready"] == ("False", "Deleting")
        assert reasons(decision)["Degraded"] == ("False", "AsWanted")
        assert [event for event in decision.events if event.type == "Warning"] == []
        status = decision.status


def test_pvcs_are_observed_twice_ten_seconds_apart_before_deletion() -> None:
    wanted = barcluster(deleted=True, deletionPolicy="Delete")
    seen = stopped(claim(0), claim(1))
    first = decided(wanted, seen)
    assert isinstance(first.step, Wait)
    soon = decided(wanted, seen, first.status, NOW_S + 9)
    assert isinstance(soon.step, Wait)
    later = decided(wanted, seen, first.status, NOW_S + 10)
    assert later.step == DeleteClaim("data-night-owl-0", "claim-uid-0", "80")
    next_one = decided(wanted, stopped(claim(1)), later.status, NOW_S + 11)
    assert next_one.step == DeleteClaim("data-night-owl-1", "claim-uid-1", "81")


def test_newly_observed_pvc_restarts_the_deletion_delay() -> None:
    wanted = barcluster(deleted=True, deletionPolicy="Delete")
    first = decided(wanted, stopped(claim(0)))
    other = stopped(claim(0, uid="another"))
    assert isinstance(decided(wanted, other, first.status, NOW_S + 60).step, Wait)


def test_claims_of_other_clusters_are_never_deleted() -> None:
    wanted = barcluster(deleted=True, deletionPolicy="Delete")
    for foreign in (claim(0, cluster_id="13"), claim(0, cluster_id=None)):
        assert decided(wanted, stopped(foreign)).step == RemoveFinalizer("55")


def test_finalizer_is_removed_once_the_pvcs_are_gone() -> None:
    wanted = barcluster(deleted=True, deletionPolicy="Delete")
    assert isinstance(decided(wanted, stopped(claim(0, is_deleting=True))).step, Wait)
    assert decided(wanted, stopped()).step == RemoveFinalizer("55")
    assert isinstance(decided(barcluster(deleted=True), stopped()).step, Wait)


def test_uninitialized_cluster_can_be_deleted() -> None:
    for policy in ("Retain", "Delete"):
        wanted = barcluster(deleted=True, finalizer=True, deletionPolicy=policy)
        assert decided(wanted, stopped(), StatusRecord()).step == RemoveFinalizer("55")


@pytest.mark.parametrize("replicas", [1, 3, 5])
def test_unknown_member_is_reported_and_blocks_changes(replicas: int) -> None:
    stranger = [*voters(3), voter(0, id="900")]
    strange = [
        *stranger[:3],
        type(stranger[3])(id="900", name="guest", state="voter", is_healthy=True),
    ]
    decision = decided(barcluster(replicas), observation(pods(3, new=False), strange))
    assert isinstance(decision.step, Wait)
    assert reasons(decision)["Degraded"] == ("True", "UnknownMember")
    command = "kubectl --namespace bars exec statefulset/night-owl -- bitebyte member remove 900"
    assert command in message(decision, "Degraded")


def test_objects_with_another_owner_are_reported() -> None:
    decision = decided(
        barcluster(5), observation(in_the_way=["Service night-owl-read belongs to Helm."])
    )
    assert isinstance(decision.step, Wait)
    assert reasons(decision)["Degraded"] == ("True", "ObjectsInTheWay")


def test_pvc_of_another_cluster_is_reported_before_scaling_onto_it() -> None:
    claims = [*(claim(n) for n in range(3)), claim(3, cluster_id="13")]
    decision = decided(barcluster(5), observation(claims=claims))
    assert isinstance(decision.step, Wait)
    assert "data-night-owl-3 contains data from cluster 13" in message(decision, "Degraded")


def test_initialized_stays_true_after_all_pods_are_lost() -> None:
    decision = decided(barcluster(), observation([], NO_LEADER, replicas=3))
    assert reasons(decision)[INITIALIZED] == ("True", "ClusterFormed")
