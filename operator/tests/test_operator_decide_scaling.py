"""Tests scaling: pods are created before learners are added, members are removed before their
pods, and PVCs are kept."""

import msgspec
import pytest
from decide_builders import (
    NOW_S,
    UNREACHABLE,
    barcluster,
    claim,
    decided,
    in_progress,
    learner,
    member_id,
    message,
    name,
    observation,
    pod,
    pods,
    previous_status,
    reasons,
    voter,
    voters,
)

from bitebyte_operator.model.steps import (
    AddLearner,
    DeletePod,
    RemoveMember,
    SetReplicas,
    StampClaim,
    TransferLeader,
    Wait,
    WithdrawLearner,
)

GROWING = previous_status(voters=1)


def test_scale_up_creates_all_pods_at_once() -> None:
    decision = decided(barcluster(3), observation(pods(1), voters(1)), GROWING)
    assert decision.step == SetReplicas(3, "set-uid", "70")
    assert decision.status.operation is not None
    assert decision.status.operation.type == "ScaleUp"


def test_learners_are_added_only_when_all_joining_pods_respond() -> None:
    joining = [pod(0), pod(1, state="outsider"), pod(2, ready=False)]
    decision = decided(barcluster(3), observation(joining, voters(1)), GROWING)
    assert isinstance(decision.step, Wait)
    assert decision.status.operation is not None
    assert decision.status.operation.member == name(2)


def test_learners_are_added_one_at_a_time_with_their_reported_ids() -> None:
    joining = [pod(0), pod(1, state="outsider"), pod(2, id="555", state="outsider")]
    step = decided(barcluster(3), observation(joining, voters(1)), GROWING).step
    assert step == AddLearner(member_id(1), name(1), "night-owl-1.peers:7080")
    step = decided(barcluster(3), observation(joining, [voter(0), learner(1)]), GROWING).step
    assert step == AddLearner("555", name(2), "night-owl-2.peers:7080")


def test_operator_waits_while_learners_await_promotion() -> None:
    joining = [pod(0), pod(1, state="learner"), pod(2, state="learner")]
    seen = observation(joining, [voter(0), learner(1), learner(2)])
    assert isinstance(decided(barcluster(3), seen, GROWING).step, Wait)


@pytest.mark.parametrize("is_reached", [True, False])
@pytest.mark.parametrize("lost", [[], [voter(2, healthy=False)]], ids=["scale-up", "repair"])
def test_status_tells_an_unreachable_learner_from_one_that_is_catching_up(lost, is_reached):
    new = msgspec.structs.replace(
        learner(2, id="555"), is_healthy=is_reached, replaces=member_id(2) if lost else ""
    )
    seen = observation([*pods(2), pod(2, id="555", state="learner")], [*voters(2), *lost, new])
    decision = decided(barcluster(3), seen)
    assert reasons(decision)["Progressing"] == ("True", "Repairing" if lost else "ScalingUp")
    assert ("leader to reach night-owl-2" in message(decision, "Progressing")) is not is_reached


def test_learner_not_marked_for_promotion_is_added_again() -> None:
    seen = observation(pods(3), [voter(0), voter(1), learner(2, wants_vote=False)])
    step = decided(barcluster(3), seen).step
    assert isinstance(step, AddLearner)
    assert step.member_id == member_id(2)


def test_reverted_scale_up_withdraws_the_learner() -> None:
    seen = observation(pods(3), [voter(0), voter(1, state="learner"), learner(2)])
    assert decided(barcluster(1), seen, GROWING).step == WithdrawLearner(member_id(1), name(1))


def test_pod_that_never_joined_is_removed_without_marking_its_pvc() -> None:
    seen = observation([pod(0), pod(1, state="outsider"), pod(2, state="outsider")], voters(1))
    assert decided(barcluster(1), seen, GROWING).step == SetReplicas(2, "set-uid", "70")


def test_stuck_learner_is_reported_and_not_rolled_back() -> None:
    late = previous_status(voters=1, operation=in_progress("ScaleUp", name(1), since_s=NOW_S - 601))
    seen = observation(pods(2), [voter(0), learner(1)], replicas=3)
    decision = decided(
        barcluster(3), observation(pods(3), [voter(0), learner(1), learner(2)]), late
    )
    assert isinstance(decision.step, Wait)
    assert reasons(decision)["Degraded"] == ("True", "LearnerStuck")
    assert reasons(decision)["Progressing"] == ("False", "ProgressDeadlineExceeded")
    assert "revert the spec" in message(decision, "Degraded")
    assert isinstance(decided(barcluster(3), seen, late).step, Wait)


def test_overdue_scale_up_completes_once_the_learner_catches_up() -> None:
    late = previous_status(voters=1, operation=in_progress("ScaleUp", name(1), since_s=NOW_S - 601))
    decision = decided(barcluster(3), observation(pods(3), voters(3)), late)
    assert reasons(decision)["Degraded"] == ("False", "AsWanted")
    assert decision.status.operation is None


def test_spec_change_resets_the_deadline() -> None:
    late = previous_status(voters=1, operation=in_progress("ScaleUp", name(1), since_s=NOW_S - 601))
    seen = observation(pods(3), [voter(0), learner(1), learner(2)])
    decision = decided(barcluster(3, generation=8), seen, late)
    assert decision.status.operation is not None
    assert decision.status.operation.deadline_s == NOW_S + 600
    assert reasons(decision)["Degraded"] == ("False", "AsWanted")


def test_pod_of_a_removed_member_is_restarted_once_to_rejoin() -> None:
    seen = observation([pod(0), pod(1), pod(2, state="removed")], voters(2))
    decision = decided(barcluster(3), seen)
    assert isinstance(decision.step, DeletePod)
    assert decision.step.name == name(2)
    assert decided(barcluster(3), seen, decision.status).step == decision.step, (
        "the step must repeat"
    )
    again = msgspec.structs.replace(pod(2, state="removed"), uid="another")
    seen = observation([pod(0), pod(1), again], voters(2))
    assert isinstance(decided(barcluster(3), seen, decision.status).step, Wait)


def test_scaled_away_pod_of_a_joining_member_is_restored() -> None:
    status = previous_status(voters=1, operation=in_progress("ScaleUp", name(1)))
    step = decided(barcluster(3), observation(pods(1), UNREACHABLE), status).step
    assert step == SetReplicas(2, "set-uid", "70")


def test_retired_member_id_is_never_added_again() -> None:
    claims = [claim(0), claim(1), claim(2, retired_member=member_id(2))]
    seen = observation([pod(0), pod(1), pod(2, state="outsider")], voters(2), claims=claims)
    assert isinstance(decided(barcluster(3), seen).step, DeletePod)


def test_scale_down_removes_the_highest_ordinal_first() -> None:
    decision = decided(barcluster(3), observation(pods(5), voters(5)), previous_status(voters=5))
    assert decision.step == RemoveMember(member_id(4), name(4))
    assert decision.status.operation is not None
    assert decision.status.operation.member_id == member_id(4)


def test_scale_down_removes_the_member_id_that_the_pod_reports() -> None:
    seen = observation([pod(0), pod(1), pod(2, id="555")], [voter(0), voter(1), voter(2, id="555")])
    assert decided(barcluster(1), seen).step == RemoveMember("555", name(2))


def test_leader_transfers_to_a_remaining_voter_before_its_removal() -> None:
    seen = observation(pods(5), [voter(0, lag=9), *(voter(n) for n in range(1, 5))], leader=4)
    assert decided(barcluster(3), seen).step == TransferLeader(member_id(4), member_id(1), name(1))


def test_no_step_is_taken_while_a_member_is_leaving() -> None:
    seen = observation(pods(5), [*voters(4), voter(4, state="leaving")])
    assert isinstance(decided(barcluster(3), seen).step, Wait)


def test_removed_members_pvc_is_marked_retired_before_its_pod_is_stopped() -> None:
    status = previous_status(operation=in_progress("ScaleDown", name(2), member_id=member_id(2)))
    step = decided(barcluster(1), observation(pods(3), voters(2)), status).step
    assert step == StampClaim("data-night-owl-2", "claim-uid-2", "82", member_id(2))
    stamped = [claim(0), claim(1), claim(2, retired_member=member_id(2))]
    step = decided(barcluster(1), observation(pods(3), voters(2), claims=stamped), status).step
    assert step == SetReplicas(2, "set-uid", "70")


def test_pvc_is_marked_with_the_removed_id_even_if_its_pod_reports_a_new_one() -> None:
    status = previous_status(operation=in_progress("ScaleDown", name(2), member_id=member_id(2)))
    seen = observation([pod(0), pod(1), pod(2, id="999", state="outsider")], voters(2))
    step = decided(barcluster(1), seen, status).step
    assert isinstance(step, StampClaim)
    assert step.retired_member == member_id(2)


def test_pvc_is_marked_unknown_if_the_removed_id_was_not_recorded() -> None:
    seen = observation([pod(0), pod(1), pod(2, ready=False)], voters(2))
    step = decided(barcluster(1), seen).step
    assert isinstance(step, StampClaim)
    assert step.retired_member == "unknown"


def test_two_voters_become_one_only_when_both_are_healthy() -> None:
    assert decided(barcluster(1), observation(pods(2), voters(2))).step == RemoveMember(
        member_id(1), name(1)
    )
    unhealthy = observation([pod(0), pod(1, ready=False)], [voter(0), voter(1, healthy=False)])
    assert isinstance(decided(barcluster(1), unhealthy).step, Wait)


def test_scale_down_is_refused_with_one_of_three_unhealthy() -> None:
    for unhealthy in (1, 2):
        seen = observation(pods(3), [voter(n, healthy=n != unhealthy) for n in range(3)])
        decision = decided(barcluster(1), seen)
        assert isinstance(decision.step, Wait)
        assert reasons(decision)["Progressing"] == ("False", "ScaleDownRefused")


def test_scale_down_from_five_proceeds_if_only_the_departing_member_is_unhealthy() -> None:
    seen = observation(pods(5), [voter(n, healthy=n != 4) for n in range(5)])
    assert decided(barcluster(3), seen).step == RemoveMember(member_id(4), name(4))
    seen = observation(pods(5), [voter(n, healthy=n != 1) for n in range(5)])
    assert isinstance(decided(barcluster(3), seen).step, Wait)


def test_removal_waits_for_the_remaining_voters_to_catch_up() -> None:
    seen = observation(pods(3), [voter(0), voter(1, lag=50_000), voter(2)])
    assert isinstance(decided(barcluster(1), seen).step, Wait)


def test_scale_up_is_refused_while_a_voter_is_unhealthy() -> None:
    seen = observation(pods(3), [voter(0), voter(1, healthy=False), voter(2)])
    decision = decided(barcluster(5), seen)
    assert isinstance(decision.step, Wait)
    assert reasons(decision)["Progressing"] == ("False", "ScaleUpRefused")
    assert "cannot reach night-owl-1" in message(decision, "Progressing")


def test_retired_mark_is_cleared_when_a_member_reuses_the_pvc() -> None:
    claims = [claim(0), claim(1), claim(2, retired_member="50")]
    step = decided(barcluster(3), observation(claims=claims)).step
    assert step == StampClaim("data-night-owl-2", "claim-uid-2", "82", None)


def test_manual_scale_down_of_the_stateful_set_is_reverted() -> None:
    assert decided(barcluster(3), observation(pods(1), voters(3))).step == SetReplicas(
        3, "set-uid", "70"
    )
    without_leader = observation(pods(1), UNREACHABLE)
    assert decided(barcluster(3), without_leader).step == SetReplicas(3, "set-uid", "70")


def test_manual_scale_up_of_the_stateful_set_is_reverted() -> None:
    seen = observation([*pods(3), pod(3, state="outsider")], voters(3))
    assert decided(barcluster(3), seen).step == SetReplicas(3, "set-uid", "70")


def test_pod_with_another_clusters_database_is_not_added() -> None:
    seen = observation([pod(0), pod(1), pod(2, cluster_id="13", state="outsider")], voters(2))
    decision = decided(barcluster(3), seen)
    assert isinstance(decision.step, Wait)
    assert "belongs to cluster 13" in message(decision, "Progressing")


def test_a_surplus_voter_stays_while_a_wanted_pod_cannot_join() -> None:
    seen_pods = [pod(0), pod(1, state="outsider", cluster_id="13"), pod(2), pod(3)]
    decision = decided(barcluster(3), observation(seen_pods, [voter(0), voter(2), voter(3)]))
    assert isinstance(decision.step, Wait)
    assert "ForeignDatabase" in message(decision, "Progressing")


def test_a_silent_voter_is_not_removed_because_another_claims_to_replace_it() -> None:
    successor = msgspec.structs.replace(voter(2), replaces=member_id(1))
    seen = observation([pod(0), pod(2)], [voter(0), voter(1, healthy=False), successor], replicas=3)
    assert isinstance(decided(barcluster(1), seen).step, Wait)
