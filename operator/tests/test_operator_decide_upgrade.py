"""Tests rolling upgrades: one pod at a time, the leader last, a stop at the first failure, and a
rollback without manual steps."""

import msgspec
import pytest
from decide_builders import (
    NO_LEADER,
    NOW_S,
    barcluster,
    condition,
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
    stateful_set,
    voter,
    voters,
)

from bitebyte_operator.model.observed import Observed
from bitebyte_operator.model.status import DEGRADED, Problem
from bitebyte_operator.model.steps import DeletePod, RemoveMember, TransferLeader, Wait


def restarted(seen: Observed, replicas: int = 3, **more: object) -> str | None:
    """Returns the name of the pod that the decision restarts, if any."""
    step = decided(barcluster(replicas, **more), seen).step
    return step.name if isinstance(step, DeletePod) else None


def test_follower_is_restarted_with_preconditions_and_a_leader_check() -> None:
    step = decided(barcluster(), observation(pods(3, new=False))).step
    assert step == DeletePod(
        name(2), "pod-uid-2", "92", "its template is outdated", unless_leader=member_id(2)
    )


def test_most_lagging_follower_is_upgraded_first() -> None:
    seen = observation(pods(3, new=False), [voter(0), voter(1, lag=10), voter(2, lag=2)])
    assert restarted(seen) == name(1)


def test_unhealthy_outdated_pod_is_upgraded_first() -> None:
    seen = observation(
        [pod(0, new=False), pod(1, new=False, ready=False), pod(2, new=False)],
        [voter(0), voter(1, healthy=False), voter(2)],
    )
    assert restarted(seen) == name(1)


def test_learners_are_upgraded_before_voters() -> None:
    seen = observation([*pods(4, new=False)], [voter(0), voter(1), voter(2), learner(3)])
    assert restarted(seen, replicas=5) == name(3)


def test_leader_transfers_to_an_upgraded_voter() -> None:
    seen = observation([pod(0, new=False), pod(1), pod(2)], [voter(0), voter(1, lag=7), voter(2)])
    assert decided(barcluster(), seen).step == TransferLeader(member_id(0), member_id(2), name(2))


def test_former_leader_is_restarted_after_the_transfer() -> None:
    seen = observation([pod(0, new=False), pod(1), pod(2)], leader=2)
    assert restarted(seen) == name(0)


@pytest.mark.parametrize(
    "away",
    [
        pod(2, ready=False),
        pod(2, deleting=True),
        pod(2, ready_since_s=NOW_S - 4),
        None,
    ],
    ids=["starting", "stopping", "ready for too short a time", "not there"],
)
def test_rollout_waits_until_the_last_pod_is_ready_for_min_ready_seconds(away: object) -> None:
    seen_pods = [pod(0, new=False), pod(1, new=False), *([away] if away else [])]
    seen = observation(seen_pods, [voter(0), voter(1), voter(2)], replicas=3)  # type: ignore[arg-type]
    decision = decided(barcluster(update={"minReadySeconds": 5}), seen)
    assert isinstance(decision.step, Wait)
    assert decision.status.operation is not None
    assert (decision.status.operation.type, decision.status.operation.member) == (
        "Upgrade",
        name(2),
    )


def test_failed_rollout_names_the_missing_secret() -> None:
    """A typo in `spec.backup` can cause this. The first member stops, and the others keep
    running."""
    failing = pod(2, ready=False, waiting="CreateContainerConfigError")
    failing = msgspec.structs.replace(failing, waiting_message='secret "backups" not found')
    seen = observation(
        [pod(0, new=False), pod(1, new=False), failing],
        [voter(0), voter(1), voter(2, healthy=False)],
    )
    decision = decided(
        barcluster(), seen, previous_status(operation=in_progress("Upgrade", name(2)))
    )
    assert reasons(decision)[DEGRADED] == ("True", "RolloutFailed")
    assert 'CreateContainerConfigError: secret "backups" not found' in message(decision, DEGRADED)


def test_rollout_waits_for_a_slow_postgres_upgrade() -> None:
    """The node does not start during the upgrade, which may last as long as the startup probe
    allows."""
    starting = pod(2, ready=False)
    seen = observation(
        [pod(0, new=False), pod(1, new=False), starting],
        [voter(0), voter(1), voter(2, healthy=False)],
    )
    nine_minutes_ago = in_progress("Upgrade", name(2), since_s=NOW_S - 540)
    decision = decided(barcluster(), seen, previous_status(operation=nine_minutes_ago))
    assert isinstance(decision.step, Wait)
    assert reasons(decision)[DEGRADED] == ("False", "AsWanted")


def test_rollout_waits_until_the_last_member_has_caught_up() -> None:
    seen = observation(
        [pod(0, new=False), pod(1, new=False), pod(2)], [voter(0), voter(1), voter(2, lag=90_000)]
    )
    assert isinstance(decided(barcluster(), seen).step, Wait)


def test_rollout_stops_at_the_first_failing_pod_and_gives_the_remedy() -> None:
    failing = pod(2, ready=False, waiting="ImagePullBackOff")
    seen = observation(
        [pod(0, new=False), pod(1, new=False), failing],
        [voter(0), voter(1), voter(2, healthy=False)],
    )
    status = previous_status(operation=in_progress("Upgrade", name(2)))
    decision = decided(barcluster(), seen, status)
    assert isinstance(decision.step, Wait)
    assert reasons(decision)[DEGRADED] == ("True", "RolloutFailed")
    assert message(decision, DEGRADED) == (
        "night-owl-2 was updated but is not becoming ready: its image cannot be pulled"
        " (ImagePullBackOff: bar:2). The rollout has stopped. If a newer version has migrated its"
        " database, roll forward to that version: an empty database does not help once every member"
        " has run it. Otherwise, fix or revert the spec, and night-owl-2 follows by itself."
    )
    assert reasons(decision)["Available"] == ("True", "LeaderElected")


def test_crash_looping_pod_stays_reported_between_crashes() -> None:
    crashing = pod(2, ready=False, waiting="CrashLoopBackOff")
    members = [voter(0), voter(1), voter(2, healthy=False)]
    others = [pod(0, new=False), pod(1, new=False)]
    status = previous_status(operation=in_progress("Upgrade", name(2)))
    first = decided(barcluster(), observation([*others, crashing], members), status)
    second = decided(
        barcluster(), observation([*others, pod(2, ready=False)], members), first.status
    )
    assert reasons(second)[DEGRADED] == ("True", "RolloutFailed")
    assert message(second, DEGRADED) == message(first, DEGRADED)
    assert not second.events


def test_failed_rollout_message_does_not_grow() -> None:
    """The deadline has passed too, and its sentence must be appended only once."""
    members = [voter(0), voter(1), voter(2, healthy=False)]
    seen = observation([pod(0, new=False), pod(1, new=False), pod(2, ready=False)], members)
    late = previous_status(operation=in_progress("Upgrade", name(2), since_s=NOW_S - 700))
    first = decided(barcluster(), seen, late)
    second = decided(barcluster(), seen, first.status)
    assert "Not finished within 600 s" in message(first, DEGRADED)
    assert second.status == first.status


def test_a_pod_that_never_becomes_ready_fails_at_the_deadline() -> None:
    seen = observation(
        [pod(0, new=False), pod(1, new=False), pod(2, ready=False)],
        [voter(0), voter(1), voter(2, healthy=False)],
    )
    status = previous_status(operation=in_progress("Upgrade", name(2), since_s=NOW_S - 599))
    assert reasons(decided(barcluster(), seen, status))[DEGRADED] == ("False", "AsWanted")
    status = previous_status(operation=in_progress("Upgrade", name(2), since_s=NOW_S - 600))
    decision = decided(barcluster(), seen, status)
    assert reasons(decision)[DEGRADED] == ("True", "RolloutFailed")
    assert isinstance(decision.step, Wait)


def test_rollout_resumes_when_the_failing_pod_becomes_ready() -> None:
    status = previous_status(operation=in_progress("Upgrade", name(2), since_s=NOW_S - 900))
    seen = observation([pod(0, new=False), pod(1, new=False), pod(2)])
    decision = decided(barcluster(), seen, status)
    assert isinstance(decision.step, DeletePod)
    assert decision.step.name == name(1)
    assert reasons(decision)[DEGRADED] == ("False", "AsWanted")


def test_reverted_spec_recreates_the_failed_pod() -> None:
    """The other pods never got the bad template, so they are up to date again."""
    failed = pod(2, new=False, ready=False, waiting="ImagePullBackOff")
    seen = observation([pod(0), pod(1), failed], [voter(0), voter(1), voter(2, healthy=False)])
    assert restarted(seen) == name(2)


def test_briefly_unreachable_voter_is_not_upgraded_to_a_failing_template() -> None:
    failing = pod(4, ready=False, waiting="CrashLoopBackOff")
    seen = observation(
        [*pods(4, new=False), failing],
        [voter(0), voter(1), voter(2), voter(3, healthy=False), voter(4, healthy=False)],
    )
    assert isinstance(decided(barcluster(5), seen).step, Wait)


def test_no_healthy_pod_is_restarted_while_another_member_is_unhealthy() -> None:
    seen = observation(
        [pod(0, new=False), pod(1, new=False), pod(2), *pods(5)[3:]],
        [voter(0), voter(1), voter(2, healthy=False), voter(3), voter(4)],
    )
    assert isinstance(decided(barcluster(5), seen).step, Wait)


def test_single_member_is_restarted_with_planned_downtime() -> None:
    seen = observation(pods(1, new=False), voters(1))
    decision = decided(barcluster(1), seen, previous_status(voters=1))
    assert isinstance(decision.step, DeletePod)
    assert decision.step.unless_leader == ""
    assert "single-member cluster is unavailable during the restart" in message(
        decision, "Progressing"
    )
    assert any("unavailable during the restart" in event.message for event in decision.events)
    away = decided(barcluster(1), observation([], NO_LEADER, replicas=1), decision.status)
    assert reasons(away)["Available"] == ("False", "PlannedDowntime")
    assert isinstance(away.step, Wait)


def test_failed_single_member_is_recreated_when_the_spec_is_reverted() -> None:
    for waiting in ("CrashLoopBackOff", ""):
        seen = observation([pod(0, new=False, ready=False, waiting=waiting)], NO_LEADER)
        step = decided(barcluster(1), seen, previous_status(voters=1)).step
        assert isinstance(step, DeletePod)


def test_only_voter_is_not_restarted_before_a_pending_scale_up() -> None:
    step = decided(
        barcluster(3), observation(pods(1, new=False), voters(1)), previous_status(voters=1)
    ).step
    assert not isinstance(step, DeletePod)


def test_scale_down_from_two_voters_finishes_before_the_upgrade() -> None:
    step = decided(barcluster(1), observation(pods(2, new=False), voters(2))).step
    assert step == RemoveMember(member_id(1), name(1))


def test_voters_are_not_restarted_while_learners_await_promotion() -> None:
    seen = observation([*pods(3, new=False), pod(3), pod(4)], [*voters(3), learner(3), learner(4)])
    assert isinstance(decided(barcluster(5), seen).step, Wait)


def test_rollout_waits_for_the_stateful_set_controller() -> None:
    seen = observation(pods(3, new=False), found=stateful_set(3, generation=4))
    assert isinstance(decided(barcluster(), seen).step, Wait)


def test_upgrade_completes_when_the_last_pod_is_ready() -> None:
    status = previous_status(operation=in_progress("Upgrade", name(0)))
    decision = decided(barcluster(), observation(leader=2), status)
    assert decision.status.operation is None
    assert reasons(decision)["Ready"] == ("True", "AllReady")
    assert [event.reason for event in decision.events if event.reason == "Upgraded"]


def test_failure_of_the_last_pod_fails_the_rollout() -> None:
    status = previous_status(operation=in_progress("Upgrade", name(0)))
    seen = observation(
        [pod(0, ready=False, waiting="CrashLoopBackOff"), pod(1), pod(2)],
        [voter(0, healthy=False), voter(1), voter(2)],
        leader=2,
    )
    assert reasons(decided(barcluster(), seen, status))[DEGRADED] == ("True", "RolloutFailed")


def test_failed_rollout_blocks_scaling_and_further_restarts() -> None:
    failing = pod(2, ready=False, waiting="ImagePullBackOff")
    seen = observation(
        [pod(0, new=False), pod(1, new=False), failing],
        [voter(0), voter(1), voter(2, healthy=False)],
    )
    status = previous_status(operation=in_progress("Upgrade", name(2)))
    for replicas in (1, 3, 5):
        assert isinstance(decided(barcluster(replicas), seen, status).step, Wait)


def test_corrected_spec_clears_the_earlier_rollout_failure() -> None:
    reported = msgspec.structs.replace(
        condition(DEGRADED, "True", "RolloutFailed"), observed_generation=6
    )
    problem = Problem(reason="RolloutFailed", pod=name(2), message="It was updated.")
    status = previous_status(operation=in_progress("Upgrade", name(2)))
    others = [one for one in status.conditions if one.type != DEGRADED]
    status = msgspec.structs.replace(status, conditions=(*others, reported), problems=(problem,))
    starting = [pod(0), pod(1), pod(2, ready=False)]
    seen = observation(starting, [voter(0), voter(1), voter(2, healthy=False)])
    assert reasons(decided(barcluster(), seen, status))[DEGRADED] == ("False", "AsWanted")
