import msgspec
import pytest
from decide_builders import (
    NO_LEADER,
    NOW_S,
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
    previous_status,
    reasons,
    settled,
    voter,
)

from bitebyte_operator.decide import remedies
from bitebyte_operator.model.observed import Member, Observed, Pod
from bitebyte_operator.model.steps import (
    DeletePod,
    RemoveMember,
    ReplaceMember,
    SetReplicas,
    TransferLeader,
    Wait,
    WithdrawLearner,
)

LOST = [pod(0), pod(1), pod(2, id="999", ready=False, answers=True, state="outsider")]
"""Pod 2 has restarted with an empty disk and a new member id, and is waiting to be added."""
VOTERS = [voter(0), voter(1), voter(2, healthy=False)]


def successor(of: str = member_id(2), *, id: str = "999", ordinal: int = 2) -> Member:
    return msgspec.structs.replace(learner(ordinal, id=id), replaces=of)


def test_member_that_lost_its_disk_is_replaced_by_the_new_member_in_its_pod() -> None:
    decision = decided(barcluster(), observation(LOST, VOTERS))
    assert decision.step == ReplaceMember(member_id(2), "999", name(2), f"{name(2)}.peers:7080")
    assert reasons(decision)["Degraded"] == ("True", "MemberLost")
    assert reasons(decision)["Progressing"] == ("True", "Repairing")
    assert reasons(decision)["Available"] == ("True", "LeaderElected")


def test_replacement_is_requested_once_and_then_awaited() -> None:
    seen = observation(LOST, [*VOTERS, successor()])
    for desired in (barcluster(), barcluster(5)):
        decision = settled(desired, seen)
        assert isinstance(decision.step, Wait)
        assert reasons(decision)["Progressing"] == ("True", "Repairing")
    assert not settled(barcluster(), seen).events


def test_unresponsive_successor_is_awaited_with_the_reason() -> None:
    pods = [pod(0), pod(1), pod(2, ready=False, waiting="CrashLoopBackOff")]
    decision = decided(barcluster(), observation(pods, [*VOTERS, successor()]))
    assert isinstance(decision.step, Wait)
    assert message(decision, "Progressing") == (
        f"Waiting for {name(2)} to respond: its container is waiting (CrashLoopBackOff)."
    )


@pytest.mark.parametrize(
    "away",
    [
        pod(2, ready=False),
        pod(2, ready=False, waiting="Unschedulable"),
        pod(2, ready=False, waiting="ContainerCreating"),
        pod(2, ready=False, answers=True),
        None,
    ],
    ids=["silent", "without a machine", "its volume comes slowly", "itself again", "not there"],
)
def test_member_that_is_only_unavailable_is_not_replaced(away: Pod | None) -> None:
    pods = [pod(0), pod(1), *([away] if away is not None else [])]
    decision = decided(barcluster(), observation(pods, VOTERS, replicas=3))
    assert isinstance(decision.step, Wait)
    assert reasons(decision)["Degraded"] == ("True", "MemberUnhealthy")


def test_no_member_is_replaced_without_a_leader_or_while_paused() -> None:
    assert isinstance(decided(barcluster(), observation(LOST, NO_LEADER)).step, Wait)
    paused = decided(barcluster(paused=True), observation(LOST, VOTERS))
    assert isinstance(paused.step, Wait)
    assert "once spec.paused is false" in message(paused, "Degraded")


def test_replacements_run_one_at_a_time_unless_one_is_stuck() -> None:
    pods = [pod(0), pod(1), pod(2), *(pod(n, id=f"99{n}", state="outsider") for n in (3, 4))]
    members = [voter(0), voter(1), voter(2), voter(3, healthy=False), voter(4, healthy=False)]
    first = decided(barcluster(5), observation(pods, members)).step
    assert isinstance(first, ReplaceMember)
    assert first.name == name(3)
    in_progress = successor(member_id(3), id="993", ordinal=3)
    assert isinstance(decided(barcluster(5), observation(pods, [*members, in_progress])).step, Wait)
    stuck = msgspec.structs.replace(in_progress, is_healthy=False)
    second = decided(barcluster(5), observation(pods, [*members, stuck])).step
    assert isinstance(second, ReplaceMember)
    assert second.name == name(4)


def test_successor_that_loses_its_disk_too_is_withdrawn() -> None:
    pods = [pod(0), pod(1), pod(2, id="1000", state="outsider")]
    assert decided(barcluster(), observation(pods, [*VOTERS, successor()])).step == WithdrawLearner(
        "999", name(2)
    )


def test_successor_is_withdrawn_when_the_lost_disk_returns() -> None:
    """The successor has no vote yet, so removing it is safe."""
    members = [voter(0), voter(1), voter(2), successor()]
    seen = observation([pod(0), pod(1), pod(2)], members)
    assert decided(barcluster(), seen).step == WithdrawLearner("999", name(2))


def test_lost_surplus_member_is_removed_instead_of_replaced() -> None:
    decision = decided(barcluster(1), observation(LOST, VOTERS))
    assert decision.step == RemoveMember(member_id(2), name(2))


def test_responding_leader_is_not_treated_as_lost() -> None:
    """The pod and the leader are queried at different times, and a leader must hand over first."""
    decision = decided(barcluster(1), observation(LOST, [voter(0), voter(1), voter(2)], leader=2))
    assert isinstance(decision.step, TransferLeader)
    assert decision.step.from_id == member_id(2)


def test_pod_with_a_removed_members_database_is_restarted_before_it_joins() -> None:
    pods = [pod(0), pod(1), pod(2, id="999", state="removed")]
    step = decided(barcluster(), observation(pods, VOTERS)).step
    assert isinstance(step, DeletePod)
    assert step.name == name(2)
    recorded = previous_status(operation=in_progress("Repair", name(2), evidence="an earlier pod"))
    assert isinstance(decided(barcluster(), observation(pods, VOTERS), recorded).step, Wait)


def test_volume_with_another_clusters_data_is_reported() -> None:
    pods = [pod(0), pod(1), pod(2, id="999", state="voter", cluster_id="13")]
    decision = decided(barcluster(), observation(pods, VOTERS))
    assert isinstance(decision.step, Wait)
    assert "belongs to cluster 13" in message(decision, "Degraded")
    assert remedies.recreate_volume(barcluster(), 2) in message(decision, "Degraded")


def empty_pod(ordinal: int) -> Pod:
    return pod(ordinal, id=f"99{ordinal}", ready=False, answers=True, state="outsider")


def test_losing_most_volumes_requires_manual_recovery() -> None:
    pods = [pod(0, ready=False, answers=True), empty_pod(1), empty_pod(2)]
    decision = decided(barcluster(), observation(pods, NO_LEADER))
    assert isinstance(decision.step, Wait)
    assert reasons(decision)["Available"] == ("False", "QuorumLost")
    reported = message(decision, "Available")
    assert reported.startswith("1 of 3 voters are reachable, but quorum requires 2.")
    assert f"{name(1)} (it restarted with an empty volume)" in reported
    assert remedies.RECOVERY in reported


def test_recovery_is_not_suggested_while_absent_voters_may_have_their_volumes() -> None:
    pods = [pod(0, ready=False, answers=True), pod(1, ready=False), empty_pod(2)]
    reported = message(decided(barcluster(), observation(pods, NO_LEADER)), "Available")
    assert reported.startswith("1 of 3")
    assert remedies.RECOVERY not in reported


def test_single_member_that_lost_its_volume_is_reported_as_unrepairable() -> None:
    seen = observation([empty_pod(0)], NO_LEADER)
    decision = decided(barcluster(1), seen, previous_status(voters=1))
    assert isinstance(decision.step, Wait)
    assert reasons(decision)["Available"] == ("False", "QuorumLost")
    assert "automatic repair is not possible" in message(decision, "Available")
    assert remedies.delete_cluster_and_data(barcluster()) in message(decision, "Available")


def test_promoted_successor_missing_from_the_status_does_not_count_as_lost() -> None:
    """The operator crashed after the promotion and before it updated the status."""
    pods = [pod(0), pod(1), pod(2, id="999", state="voter")]
    decision = decided(barcluster(), observation(pods, NO_LEADER))
    assert reasons(decision)["Available"] == ("False", "NoLeader")


@pytest.mark.parametrize(
    "stranded",
    [
        msgspec.structs.replace(pod(2, ready=False, deleting=True), gone_by_s=NOW_S - 1),
        msgspec.structs.replace(
            pod(2, ready=False, waiting="Unschedulable"),
            waiting_message="0/4 nodes are available: 3 node(s) didn't match PersistentVolume's"
            " node affinity.",
        ),
    ],
    ids=["its machine does not answer", "its machine is gone"],
)
def test_volume_on_a_dead_machine_is_reported_with_the_remedy(stranded: Pod) -> None:
    decision = decided(barcluster(), observation([pod(0), pod(1), stranded], VOTERS))
    assert isinstance(decision.step, Wait)
    assert remedies.recreate_volume(barcluster(), 2) in message(decision, "Degraded")


def test_restarting_pod_gets_no_advice_to_delete_its_volume() -> None:
    restarting = msgspec.structs.replace(pod(2, ready=False, deleting=True), gone_by_s=NOW_S + 50)
    decision = decided(barcluster(), observation([pod(0), pod(1), restarting], VOTERS))
    assert remedies.describe_pod(barcluster(), name(2)) in message(decision, "Degraded")
    assert "delete" not in message(decision, "Degraded")


def test_only_member_with_a_deleted_pvc_is_not_restarted_but_can_scale_up() -> None:
    """Kubernetes deletes the PVC as soon as the pod stops."""
    claims = [claim(0, is_deleting=True)]
    outdated = observation([pod(0, new=False)], [voter(0)], claims=claims)
    decision = decided(barcluster(1), outdated, previous_status(voters=1))
    assert isinstance(decision.step, Wait)
    assert reasons(decision)["Degraded"] == ("True", "VolumeDeleted")
    assert reasons(decision)["Progressing"] == ("False", "UpgradeRefused")
    assert remedies.scale_up(barcluster()) in message(decision, "Degraded")
    assert isinstance(decided(barcluster(3), outdated, previous_status(voters=1)).step, SetReplicas)
    silent = observation([pod(0, new=False, ready=False)], NO_LEADER, claims=claims)
    assert isinstance(decided(barcluster(1), silent, previous_status(voters=1)).step, Wait)


def test_deleted_pvc_is_reported_before_its_pod_stops() -> None:
    claims = [claim(0), claim(1, is_deleting=True), claim(2)]
    decision = decided(barcluster(), observation(claims=claims))
    assert isinstance(decision.step, Wait)
    assert remedies.recreate_volume(barcluster(), 1) in message(decision, "Degraded")


def test_repair_takes_priority_over_upgrade_and_scale_up() -> None:
    def outdated(seen: Observed) -> Observed:
        pods = [msgspec.structs.replace(one, revision="old") for one in seen.pods]
        return msgspec.structs.replace(seen, pods=tuple(pods))

    assert isinstance(
        decided(barcluster(5), outdated(observation(LOST, VOTERS))).step, ReplaceMember
    )
    upgrading = previous_status(operation=in_progress("Upgrade", name(2), since_s=NOW_S - 5))
    assert isinstance(
        decided(barcluster(), observation(LOST, VOTERS), upgrading).step, ReplaceMember
    )
