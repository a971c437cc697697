"""Tests that the operator shares its objects with admission webhooks and other controllers."""

import contextlib

import pytest
from cluster_scene import ENVIRONMENT, Scene, utc_now
from decide_builders import (
    CLUSTER_ID,
    barcluster,
    claim,
    decided,
    name,
    observation,
    pod,
    previous_status,
    stateful_set,
    voter,
)
from fake_api_server import Manifest, Refused
from msgspec.structs import replace
from test_operator_act import stored
from test_operator_observe import names, settle

from bitebyte_operator.attempts import STUCK_AFTER_ATTEMPTS, STUCK_AFTER_S, Attempts
from bitebyte_operator.kube import KubeError, KubeUnavailable
from bitebyte_operator.model.observed import Pod
from bitebyte_operator.model.quantities import GIB
from bitebyte_operator.model.steps import ApplyObjects, DeletePod, OrphanPods, SetReplicas, Wait
from bitebyte_operator.observe import DRIFT_CHECK_S, Observer
from bitebyte_operator.resources.pod import HOSTNAME
from bitebyte_operator.settled import CONTESTED_AFTER_APPLIES

pytestmark = pytest.mark.part("components", order=2)


def pod_spec(manifest: Manifest) -> Manifest:
    return manifest["spec"]["template"]["spec"]


def force_pull_policy(manifest: Manifest) -> None:
    if manifest["kind"] == "StatefulSet":
        pod_spec(manifest)["containers"][0]["imagePullPolicy"] = "Always"


async def due(scene: Scene) -> set[str]:
    scene.observer.expect_changes()
    return names((await scene.observe()).observed.objects_that_differ)


async def apply_what_is_due(scene: Scene) -> None:
    scene.observer.expect_changes()
    seen = await scene.observe()
    await scene.execute(ApplyObjects(seen.observed.objects_that_differ, 0), seen)


async def test_mutated_object_is_settled_but_an_edit_to_it_is_drift(scene: Scene) -> None:
    scene.server.mutate = force_pull_policy
    await settle(scene, pods=0)
    assert await due(scene) == set()
    pod_spec(stored(scene, "StatefulSet"))["containers"][0]["imagePullPolicy"] = "Never"
    assert await due(scene) == {"StatefulSet night-owl"}
    await apply_what_is_due(scene)
    assert await due(scene) == set()
    scene.set_spec(image="bar:3")
    assert await due(scene) == {"StatefulSet night-owl"}


@pytest.mark.parametrize(
    ("edit", "corrected"), [({}, set[str]()), ({"image": "other:1"}, {"StatefulSet night-owl"})]
)
async def test_apply_under_a_new_webhook_is_a_correction_only_if_it_reverts_a_field(
    scene: Scene, edit: Manifest, corrected: set[str]
) -> None:
    await apply_what_is_due(scene)
    scene.server.mutate = force_pull_policy
    force_pull_policy(stored(scene, "StatefulSet"))
    pod_spec(stored(scene, "StatefulSet"))["containers"][0].update(edit)
    assert await due(scene) == {"StatefulSet night-owl"}
    scene.executor.written.clear()
    await apply_what_is_due(scene)
    assert names(tuple(scene.executor.written)) == corrected
    assert await due(scene) == set()


async def test_restarted_operator_tells_a_mutation_from_an_edit_without_writing(
    scene: Scene,
) -> None:
    scene.server.mutate = force_pull_policy
    await settle(scene, pods=0)
    stored(scene, "PodDisruptionBudget")["spec"]["maxUnavailable"] = 3
    writes = scene.server.writes
    restarted = Observer(scene.kube, ENVIRONMENT, monotonic=lambda: 0.0, utc_now=utc_now)
    async with contextlib.AsyncExitStack() as stack:
        stack.push_async_callback(restarted.close)
        seen = await restarted.observe(scene.cluster, CLUSTER_ID)
    assert names(seen.observed.objects_that_differ) == {"PodDisruptionBudget night-owl"}
    assert scene.server.writes == writes


async def test_operator_backs_off_from_an_object_that_another_controller_changes_back(
    scene: Scene,
) -> None:
    await settle(scene, pods=0)
    scene.server.calls.clear()
    reported: list[bool] = []
    while scene.clock_s < 1.5 * DRIFT_CHECK_S:
        force_pull_policy(stored(scene, "StatefulSet"))
        await apply_what_is_due(scene)
        force_pull_policy(stored(scene, "StatefulSet"))
        found = (await scene.observe()).observed.objects_in_the_way
        reported.append(any("StatefulSet night-owl" in one for one in found))
        scene.clock_s += 8
    assert len(scene.server.writes) == CONTESTED_AFTER_APPLIES + 1
    assert all(reported[CONTESTED_AFTER_APPLIES:])


def failing(scene: Scene, path: str, status: int) -> None:
    def fail(method: str, asked: str) -> None:
        if method != "GET" and asked.endswith(path):
            raise Refused(status, "Failure", "failed calling webhook")

    scene.server.before = fail


async def test_object_behind_a_broken_webhook_does_not_hold_up_the_others(scene: Scene) -> None:
    failing(scene, "services/night-owl-read", 500)
    with pytest.raises(KubeUnavailable, match="failed calling webhook"):
        await apply_what_is_due(scene)
    assert await due(scene) == {"Service night-owl-read"}


async def test_scaling_does_not_apply_a_rejected_template(scene: Scene) -> None:
    await settle(scene, pods=0)
    before = stored(scene, "StatefulSet")
    scene.set_spec(image="bar:refused")
    failing(scene, "statefulsets/night-owl", 422)
    with pytest.raises(KubeError):
        await apply_what_is_due(scene)
    scene.server.before = lambda method, path: None
    metadata = before["metadata"]
    await scene.execute(SetReplicas(3, metadata["uid"], metadata["resourceVersion"]))
    assert stored(scene, "StatefulSet")["spec"] == before["spec"] | {"replicas": 3}


async def test_strict_spread_of_release_5_stays_until_the_pods_restart_anyway(scene: Scene) -> None:
    def spread() -> str:
        (rule,) = pod_spec(stored(scene, "StatefulSet"))["topologySpreadConstraints"]
        return rule["whenUnsatisfiable"]

    scene.set_spec(topologySpreadConstraints=[{"topologyKey": HOSTNAME}])
    await settle(scene, pods=0)
    scene.set_spec(replicas=5)
    assert await due(scene) == set()
    metadata = stored(scene, "StatefulSet")["metadata"]
    await scene.execute(SetReplicas(5, metadata["uid"], metadata["resourceVersion"]))
    assert spread() == "DoNotSchedule"
    scene.set_spec(image="bar:3")
    await apply_what_is_due(scene)
    assert (spread(), await due(scene)) == ("ScheduleAnyway", set())


def test_storage_that_admission_has_changed_is_not_replaced_again() -> None:
    desired = barcluster(storage={"size": "1Gi", "storageClassName": "slow"})
    found = stateful_set(3, claim_template=(2 * GIB, "fast"), created_s=10.0)
    claims = [claim(n, storage_class="fast", volume_name="pv", created_s=11.0) for n in range(3)]
    assert isinstance(decided(desired, observation(found=found, claims=claims)).step, OrphanPods)
    found = replace(found, is_applied=True)
    decision = decided(desired, observation(found=found, claims=claims))
    assert decision.status.condition("Ready").reason == "AllReady"
    claims[1] = replace(claims[1], created_s=9.0)  # From an earlier template.
    decision = decided(desired, observation(found=found, claims=claims))
    assert name(1) in decision.status.condition("Progressing").message


@pytest.mark.parametrize("replicas", [3, 5])
def test_pod_that_is_not_a_member_gives_up_its_quota_to_a_voter(replicas: int) -> None:
    def step_with(count: int, *joining: Pod) -> object:
        pods = [pod(0), pod(2), *joining]
        claims = [claim(0), claim(1, uid="new"), claim(2), claim(3)]
        members = [voter(0), voter(1, healthy=False), voter(2)]
        seen = observation(pods, members, replicas=count, claims=claims)
        seen = replace(seen, overdue_pods=(name(1),))
        return decided(barcluster(replicas), seen, status).step

    status = previous_status()
    status = replace(status, members=tuple(replace(one, claim_uid="old") for one in status.members))
    assert step_with(4, pod(3, state="outsider")) == SetReplicas(3, "set-uid", "70")
    deletion = step_with(3, pod(3, state="outsider"))
    assert isinstance(deletion, DeletePod)
    assert deletion.name == name(3)
    assert isinstance(step_with(3), Wait)


def test_step_is_stuck_only_while_it_stays_due_for_long_and_often() -> None:
    attempts = Attempts()
    for _ in range(STUCK_AFTER_ATTEMPTS - 1):
        attempts.record(("a", "b"), 0)
    assert attempts.stuck(STUCK_AFTER_S) == ()
    attempts.record(("a", "b"), 0)
    assert attempts.stuck(STUCK_AFTER_S - 1) == ()
    attempts.record_outcome("a", "denied")
    stuck = [(one.name, one.error) for one in attempts.stuck(STUCK_AFTER_S)]
    assert stuck == [("b", ""), ("a", "denied")]
    attempts.record((), STUCK_AFTER_S)
    attempts.record(("a",), STUCK_AFTER_S)
    assert attempts.stuck(2 * STUCK_AFTER_S) == ()


@pytest.mark.parametrize(
    ("change", "is_dropped"),
    [
        ({}, True),
        ({"created_s": 10.0}, False),
        ({"volume_name": "pv"}, False),
        ({"owner_uid": "restored"}, False),
        ({"is_lost": True}, False),
    ],
)
def test_return_to_the_default_class_drops_only_an_earlier_empty_claim(change, is_dropped) -> None:
    desired = barcluster()
    empty = claim(2, storage_class="typo", volume_name="", created_s=9.0)
    empty = replace(empty, **{"owner_uid": desired.uid} | change)
    claims = [claim(0, volume_name="pv"), claim(1, volume_name="pv"), empty]
    decision = decided(desired, observation(found=stateful_set(3, created_s=10.0), claims=claims))
    assert (decision.rule == "drop_unwanted_empty_claims") == is_dropped
