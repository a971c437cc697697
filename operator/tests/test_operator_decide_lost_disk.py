"""A member whose disk is gone: who takes its place, and when nobody does."""

import msgspec
import pytest
from decide_looks import (
    NO_LEADER,
    NOW_S,
    bar,
    claim,
    decided,
    learner,
    look,
    member_id,
    message,
    name,
    pod,
    reasons,
    remembered,
    settled,
    under_way,
    voter,
)

from bitebyte_operator.decide import remedies
from bitebyte_operator.model import (
    DeletePod,
    Member,
    Observed,
    Pod,
    RemoveMember,
    ReplaceMember,
    SetReplicas,
    TransferLeader,
    Wait,
    WithdrawLearner,
)

LOST = [pod(0), pod(1), pod(2, id="999", ready=False, answers=True, state="outsider")]
"""NAME-2 has come back with an empty disk, as a new member that waits."""
VOTERS = [voter(0), voter(1), voter(2, healthy=False)]


def successor(of: str = member_id(2), *, id: str = "999", ordinal: int = 2) -> Member:
    return msgspec.structs.replace(learner(ordinal, id=id), replaces=of)


def test_the_new_member_takes_the_place_of_the_lost_one() -> None:
    decision = decided(bar(), look(LOST, VOTERS))
    assert decision.step == ReplaceMember(member_id(2), "999", name(2), f"{name(2)}.peers:7080")
    assert reasons(decision)["Degraded"] == ("True", "MemberLost")
    assert reasons(decision)["Progressing"] == ("True", "Repairing")
    assert reasons(decision)["Available"] == ("True", "LeaderElected")


def test_it_is_asked_for_once_and_then_waited_for() -> None:
    seen = look(LOST, [*VOTERS, successor()])
    for desired in (bar(), bar(5)):
        decision = settled(desired, seen)
        assert isinstance(decision.step, Wait)
        assert reasons(decision)["Progressing"] == ("True", "Repairing")
    assert not settled(bar(), seen).events


def test_a_successor_that_is_silent_is_waited_for_with_the_reason() -> None:
    pods = [pod(0), pod(1), pod(2, ready=False, waiting="CrashLoopBackOff")]
    decision = decided(bar(), look(pods, [*VOTERS, successor()]))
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
def test_nobody_takes_the_place_of_a_member_that_is_merely_away(away: Pod | None) -> None:
    pods = [pod(0), pod(1), *([away] if away is not None else [])]
    decision = decided(bar(), look(pods, VOTERS, replicas=3))
    assert isinstance(decision.step, Wait)
    assert reasons(decision)["Degraded"] == ("True", "MemberUnhealthy")


def test_nothing_is_replaced_without_a_leader_or_in_a_pause() -> None:
    assert isinstance(decided(bar(), look(LOST, NO_LEADER)).step, Wait)
    paused = decided(bar(paused=True), look(LOST, VOTERS))
    assert isinstance(paused.step, Wait)
    assert "once spec.paused is false" in message(paused, "Degraded")


def test_one_after_the_other_but_a_stuck_one_holds_up_nobody() -> None:
    pods = [pod(0), pod(1), pod(2), *(pod(n, id=f"99{n}", state="outsider") for n in (3, 4))]
    members = [voter(0), voter(1), voter(2), voter(3, healthy=False), voter(4, healthy=False)]
    first = decided(bar(5), look(pods, members)).step
    assert isinstance(first, ReplaceMember)
    assert first.name == name(3)
    under_way = successor(member_id(3), id="993", ordinal=3)
    assert isinstance(decided(bar(5), look(pods, [*members, under_way])).step, Wait)
    stuck = msgspec.structs.replace(under_way, is_healthy=False)
    second = decided(bar(5), look(pods, [*members, stuck])).step
    assert isinstance(second, ReplaceMember)
    assert second.name == name(4)


def test_a_disk_lost_again_before_its_turn_came_begins_anew() -> None:
    pods = [pod(0), pod(1), pod(2, id="1000", state="outsider")]
    assert decided(bar(), look(pods, [*VOTERS, successor()])).step == WithdrawLearner(
        "999", name(2)
    )


def test_a_disk_that_is_found_again_has_its_member_back() -> None:
    """The successor that was begun with has no vote yet, and goes."""
    members = [voter(0), voter(1), voter(2), successor()]
    seen = look([pod(0), pod(1), pod(2)], members)
    assert decided(bar(), seen).step == WithdrawLearner("999", name(2))


def test_a_lost_member_that_is_not_wanted_any_more_leaves() -> None:
    decision = decided(bar(1), look(LOST, VOTERS))
    assert decision.step == RemoveMember(member_id(2), name(2))


def test_a_leader_that_answers_has_its_disk_whatever_its_pod_seemed_to_say() -> None:
    """The two are asked one after the other, and a leader is never removed as it is."""
    decision = decided(bar(1), look(LOST, [voter(0), voter(1), voter(2)], leader=2))
    assert isinstance(decision.step, TransferLeader)
    assert decision.step.from_id == member_id(2)


def test_a_database_of_a_removed_member_joins_anew_first() -> None:
    pods = [pod(0), pod(1), pod(2, id="999", state="removed")]
    step = decided(bar(), look(pods, VOTERS)).step
    assert isinstance(step, DeletePod)
    assert step.name == name(2)
    recorded = remembered(operation=under_way("Repair", name(2), evidence="an earlier pod"))
    assert isinstance(decided(bar(), look(pods, VOTERS), recorded).step, Wait)


def test_a_volume_with_data_of_another_cluster_is_named() -> None:
    pods = [pod(0), pod(1), pod(2, id="999", state="voter", cluster_id="13")]
    decision = decided(bar(), look(pods, VOTERS))
    assert isinstance(decision.step, Wait)
    assert "belongs to cluster 13" in message(decision, "Degraded")
    assert remedies.recreate_volume(bar(), 2) in message(decision, "Degraded")


def waits_to_be_added(ordinal: int) -> Pod:
    return pod(ordinal, id=f"99{ordinal}", ready=False, answers=True, state="outsider")


def test_most_volumes_gone_is_for_a_person_to_decide() -> None:
    pods = [pod(0, ready=False, answers=True), waits_to_be_added(1), waits_to_be_added(2)]
    decision = decided(bar(), look(pods, NO_LEADER))
    assert isinstance(decision.step, Wait)
    assert reasons(decision)["Available"] == ("False", "QuorumLost")
    told = message(decision, "Available")
    assert told.startswith("1 of 3 voters are reachable, but quorum requires 2.")
    assert f"{name(1)} (it restarted with an empty volume)" in told
    assert remedies.RECOVERY in told


def test_voters_that_are_away_with_their_volumes_are_waited_for() -> None:
    pods = [pod(0, ready=False, answers=True), pod(1, ready=False), waits_to_be_added(2)]
    told = message(decided(bar(), look(pods, NO_LEADER)), "Available")
    assert told.startswith("1 of 3")
    assert remedies.RECOVERY not in told


def test_a_bar_of_one_that_lost_its_volume_is_told_plainly_that_nothing_heals_it() -> None:
    seen = look([waits_to_be_added(0)], NO_LEADER)
    decision = decided(bar(1), seen, remembered(voters=1))
    assert isinstance(decision.step, Wait)
    assert reasons(decision)["Available"] == ("False", "QuorumLost")
    assert "automatic repair is not possible" in message(decision, "Available")
    assert remedies.delete_cluster_and_data(bar()) in message(decision, "Available")


def test_a_successor_that_is_not_in_the_record_yet_is_not_lost() -> None:
    """It got its vote, and the operator died before it was written down."""
    pods = [pod(0), pod(1), pod(2, id="999", state="voter")]
    decision = decided(bar(), look(pods, NO_LEADER))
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
def test_a_volume_on_a_dead_machine_is_told_with_what_to_type(stranded: Pod) -> None:
    decision = decided(bar(), look([pod(0), pod(1), stranded], VOTERS))
    assert isinstance(decision.step, Wait)
    assert remedies.recreate_volume(bar(), 2) in message(decision, "Degraded")


def test_a_pod_that_is_merely_restarting_costs_nobody_a_volume() -> None:
    restarting = msgspec.structs.replace(pod(2, ready=False, deleting=True), gone_by_s=NOW_S + 50)
    decision = decided(bar(), look([pod(0), pod(1), restarting], VOTERS))
    assert remedies.describe_pod(bar(), name(2)) in message(decision, "Degraded")
    assert "delete" not in message(decision, "Degraded")


def test_the_only_copy_is_not_restarted_away_and_may_be_copied() -> None:
    """Its claim is deleted, and Kubernetes waits for the pod to end."""
    claims = [claim(0, is_deleting=True)]
    outdated = look([pod(0, new=False)], [voter(0)], claims=claims)
    decision = decided(bar(1), outdated, remembered(voters=1))
    assert isinstance(decision.step, Wait)
    assert reasons(decision)["Degraded"] == ("True", "VolumeDeleted")
    assert reasons(decision)["Progressing"] == ("False", "UpgradeRefused")
    assert remedies.scale_up(bar()) in message(decision, "Degraded")
    assert isinstance(decided(bar(3), outdated, remembered(voters=1)).step, SetReplicas)
    silent = look([pod(0, new=False, ready=False)], NO_LEADER, claims=claims)
    assert isinstance(decided(bar(1), silent, remembered(voters=1)).step, Wait)


def test_a_deleted_volume_is_told_before_its_pod_stops() -> None:
    claims = [claim(0), claim(1, is_deleting=True), claim(2)]
    decision = decided(bar(), look(claims=claims))
    assert isinstance(decision.step, Wait)
    assert remedies.recreate_volume(bar(), 1) in message(decision, "Degraded")


def test_repair_comes_before_an_upgrade_and_before_more_members() -> None:
    def outdated(seen: Observed) -> Observed:
        pods = [msgspec.structs.replace(one, revision="old") for one in seen.pods]
        return msgspec.structs.replace(seen, pods=tuple(pods))

    assert isinstance(decided(bar(5), outdated(look(LOST, VOTERS))).step, ReplaceMember)
    upgrading = remembered(operation=under_way("Upgrade", name(2), since_s=NOW_S - 5))
    assert isinstance(decided(bar(), look(LOST, VOTERS), upgrading).step, ReplaceMember)
