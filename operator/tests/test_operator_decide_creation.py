import pytest
from decide_builders import (
    CLUSTER_ID,
    FRESH_ID,
    NO_LEADER,
    NOW_S,
    UNREACHABLE,
    barcluster,
    claim,
    decided,
    empty_observation,
    in_progress,
    member_id,
    message,
    name,
    observation,
    pod,
    previous_status,
    reasons,
    stateful_set,
    stopped,
    voter,
)

from bitebyte_operator.model.status import CONDITION_TYPES, INITIALIZED, StatusRecord
from bitebyte_operator.model.steps import (
    AddFinalizer,
    ApplyObjects,
    DeletePod,
    LatchBootstrap,
    LatchClusterId,
    OrderBootstrap,
    SetReplicas,
    Wait,
)

NOT_BOOTSTRAPPED = previous_status(initialized=False, bootstrap=None)
BOOTSTRAP_REQUESTED = previous_status(initialized=False)
FIRST_POD = observation([pod(0, ready=False, answers=True, state="outsider")], UNREACHABLE)


def test_new_cluster_first_records_its_id() -> None:
    decision = decided(barcluster(), empty_observation(), StatusRecord())
    assert decision.step == LatchClusterId(FRESH_ID)
    assert decision.status.cluster_id == FRESH_ID


def test_first_reconciliation_sets_all_conditions_to_unknown() -> None:
    decision = decided(barcluster(), empty_observation(), StatusRecord())
    assert reasons(decision) == dict.fromkeys(CONDITION_TYPES, ("Unknown", "NotYetObserved"))
    assert all(condition.observed_generation == 7 for condition in decision.status.conditions)


def test_finalizer_is_added_before_any_object_is_created() -> None:
    wanted = barcluster(finalizer=False, deletionPolicy="Delete")
    assert decided(wanted, empty_observation(), NOT_BOOTSTRAPPED).step == AddFinalizer("55")


def test_new_stateful_set_has_one_replica_regardless_of_the_spec() -> None:
    seen = observation([], UNREACHABLE, differ=[("Service", name(0)), ("StatefulSet", "night-owl")])
    seen = stopped(differ=seen.objects_that_differ)
    step = decided(barcluster(5), seen, NOT_BOOTSTRAPPED).step
    assert step == ApplyObjects(seen.objects_that_differ, replicas=1)


def test_creation_waits_for_the_stateful_set_controller() -> None:
    seen = observation([], UNREACHABLE, found=stateful_set(1, generation=4))
    assert isinstance(decided(barcluster(), seen, NOT_BOOTSTRAPPED).step, Wait)


def test_creation_waits_for_the_first_pod() -> None:
    seen = observation([pod(0, ready=False)], UNREACHABLE)
    decision = decided(barcluster(), seen, NOT_BOOTSTRAPPED)
    assert isinstance(decision.step, Wait)
    assert decision.status.operation is not None
    assert decision.status.operation.type == "Create"
    assert reasons(decision)["Available"] == ("False", "NotInitialized")
    assert reasons(decision)["Progressing"] == ("True", "Creating")


def test_bootstrap_member_is_recorded_before_the_bootstrap_request() -> None:
    decision = decided(barcluster(), FIRST_POD, NOT_BOOTSTRAPPED)
    assert decision.step == LatchBootstrap(member_id(0))
    assert decision.status.bootstrap is not None
    assert decision.status.bootstrap.member_id == member_id(0)


def test_bootstrap_request_is_repeated_until_membership_is_confirmed() -> None:
    decision = decided(barcluster(), FIRST_POD, BOOTSTRAP_REQUESTED)
    assert decision.step == OrderBootstrap(name(0), CLUSTER_ID, member_id(0))
    assert decided(barcluster(), FIRST_POD, decision.status).step == decision.step


def test_confirmed_membership_sets_initialized_permanently() -> None:
    seen = observation([pod(0)], [voter(0)])
    decision = decided(barcluster(1), seen, BOOTSTRAP_REQUESTED)
    assert reasons(decision)[INITIALIZED] == ("True", "ClusterFormed")
    later = decided(barcluster(1), observation([pod(0, ready=False)], NO_LEADER), decision.status)
    assert reasons(later)[INITIALIZED] == ("True", "ClusterFormed")
    assert isinstance(later.step, Wait)


def test_bootstrap_is_not_repeated_if_the_member_lost_its_disk_before_confirmation() -> None:
    seen = observation([pod(0, id="999", state="outsider")], UNREACHABLE)
    decision = decided(barcluster(), seen, BOOTSTRAP_REQUESTED)
    assert isinstance(decision.step, Wait)
    assert reasons(decision)[INITIALIZED] == ("False", "BootstrapInterrupted")
    assert "delete barcluster night-owl && kubectl --namespace bars delete pvc" in message(
        decision, INITIALIZED
    )


def test_initialized_cluster_is_not_bootstrapped_again_on_an_empty_disk() -> None:
    seen = observation([pod(0, id="999", state="outsider")], NO_LEADER)
    assert isinstance(decided(barcluster(1), seen, previous_status(voters=1)).step, Wait)


def test_erased_status_does_not_cause_a_bootstrap_over_existing_data() -> None:
    fresh = pod(0, id="990", state="outsider")
    for others in ([pod(1, answers=False), pod(2, answers=False)], [pod(1), pod(2)], []):
        seen = observation(
            [fresh, *others], NO_LEADER, claims=[claim(n) for n in range(3)], replicas=3
        )
        decision = decided(barcluster(), seen, NOT_BOOTSTRAPPED)
        assert isinstance(decision.step, Wait)
        assert reasons(decision)[INITIALIZED] == ("False", "AwaitingData")


def test_extra_empty_pods_do_not_block_the_bootstrap() -> None:
    seen = observation([pod(n, state="outsider") for n in range(3)], NO_LEADER)
    assert decided(barcluster(), seen, NOT_BOOTSTRAPPED).step == LatchBootstrap(member_id(0))


def test_first_pod_is_not_bootstrapped_if_it_is_already_a_voter() -> None:
    seen = observation([pod(0, state="voter")], NO_LEADER)
    assert isinstance(decided(barcluster(), seen, NOT_BOOTSTRAPPED).step, Wait)


def test_erased_status_recovers_the_cluster_id_from_the_objects() -> None:
    assert decided(barcluster(), observation(), StatusRecord()).step == LatchClusterId(CLUSTER_ID)


def test_retained_pvcs_of_an_earlier_barcluster_are_adopted() -> None:
    kept = [claim(n, owner_uid="earlier") for n in range(3)]
    seen = stopped(*kept)
    assert decided(barcluster(), seen, StatusRecord()).step == LatchClusterId(CLUSTER_ID)
    seen = observation([], UNREACHABLE, claims=kept, differ=[("StatefulSet", "night-owl")])
    seen = stopped(*kept, differ=seen.objects_that_differ)
    step = decided(barcluster(), seen, NOT_BOOTSTRAPPED).step
    assert isinstance(step, ApplyObjects)
    assert step.replicas == 3


def test_retained_pvc_prevents_a_bootstrap() -> None:
    kept = [claim(0, owner_uid="earlier")]
    seen = observation([pod(0, state="outsider")], NO_LEADER, claims=kept)
    assert isinstance(decided(barcluster(), seen, NOT_BOOTSTRAPPED).step, Wait)


def test_pvcs_of_several_clusters_block_creation_and_are_reported() -> None:
    seen = stopped(claim(0), claim(1, cluster_id="13"))
    decision = decided(
        barcluster(), seen, previous_status(initialized=False, bootstrap=None, cluster_id=None)
    )
    assert isinstance(decision.step, Wait)
    assert "(13 in data-night-owl-1; 4242 in data-night-owl-0)" in message(decision, INITIALIZED)


def test_creation_waits_for_terminating_pvcs() -> None:
    seen = stopped(claim(0, is_deleting=True))
    assert isinstance(decided(barcluster(), seen, StatusRecord()).step, Wait)


def test_corrected_image_recreates_a_first_pod_that_never_started() -> None:
    seen = observation([pod(0, new=False, ready=False, waiting="ImagePullBackOff")], UNREACHABLE)
    step = decided(barcluster(), seen, NOT_BOOTSTRAPPED).step
    assert isinstance(step, DeletePod)
    assert (step.name, step.uid, step.resource_version) == (name(0), "pod-uid-0", "90")


def test_first_pod_that_cannot_start_is_reported_with_its_reason() -> None:
    seen = observation([pod(0, ready=False, waiting="ErrImagePull")], UNREACHABLE)
    decision = decided(barcluster(), seen, NOT_BOOTSTRAPPED)
    assert "image cannot be pulled (ImagePullBackOff: bar:2)" in message(decision, INITIALIZED)
    late = previous_status(
        initialized=False, bootstrap=None, operation=in_progress("Create", since_s=NOW_S - 601)
    )
    decision = decided(barcluster(), seen, late)
    assert reasons(decision)["Degraded"] == ("True", "ProgressDeadlineExceeded")
    assert reasons(decision)["Progressing"] == ("False", "ProgressDeadlineExceeded")
    assert isinstance(decision.step, Wait)


@pytest.mark.parametrize("wanted", [1, 3, 5, 7])
def test_no_second_pod_is_created_before_the_bootstrap(wanted: int) -> None:
    assert not isinstance(
        decided(barcluster(wanted), FIRST_POD, BOOTSTRAP_REQUESTED).step, SetReplicas
    )


def test_database_of_another_cluster_blocks_the_bootstrap() -> None:
    seen = observation([pod(0, cluster_id="13", state="outsider")], UNREACHABLE)
    decision = decided(barcluster(), seen, NOT_BOOTSTRAPPED)
    assert isinstance(decision.step, Wait)
    assert "belongs to cluster 13" in message(decision, INITIALIZED)
