"""Tests the step executor: each step applies only to the state for which it was decided."""

import contextlib
from collections.abc import Awaitable, Callable

import msgspec
import pytest
from cluster_scene import Scene
from decide_builders import CLUSTER_ID, FRESH_ID, previous_status, reasons
from fake_api_server import Refused
from test_operator_observe import settle

from bitebyte_e2e.apiserver.fake_nodes import FakeNode
from bitebyte_operator.act import StepDropped
from bitebyte_operator.decide import decide
from bitebyte_operator.kube import KubeConflict, KubeRefused
from bitebyte_operator.model.observed import ConfirmedMembers, ObjectRef
from bitebyte_operator.model.steps import (
    AddFinalizer,
    ApplyObjects,
    DeletePod,
    OrderBootstrap,
    RemoveFinalizer,
    RemoveMember,
    ReplaceMember,
    SetReplicas,
    StampClaim,
    TransferLeader,
    Wait,
    WithdrawLearner,
)
from bitebyte_operator.observe import DRIFT_CHECK_S
from bitebyte_operator.resources.naming import Manifest

pytestmark = pytest.mark.part("components", order=2)


async def expect_race(step: Awaitable[None]) -> str:
    with pytest.raises((KubeConflict, StepDropped)) as caught:
        await step
    return str(caught.value)


def stored(scene: Scene, kind: str, name: str = "night-owl") -> Manifest:
    found = scene.server.get(kind, "bars", name)
    assert found is not None
    return found


async def test_objects_are_applied_in_dependency_order(scene: Scene) -> None:
    observation = await scene.observe()
    await scene.execute(ApplyObjects(observation.observed.objects_that_differ, 1), observation)
    made = [path.split("/")[-2] for method, path in scene.server.writes if method == "PATCH"]
    assert made.index("secrets") < made.index("roles") < made.index("statefulsets")
    assert (await scene.observe()).observed.objects_that_differ == ()
    assert stored(scene, "StatefulSet")["spec"]["replicas"] == 1


async def test_ingress_is_deleted_when_removed_from_the_spec(scene: Scene) -> None:
    scene.set_spec(ingress={"host": "bar.example.com"})
    await settle(scene, pods=0)
    stored(scene, "Ingress")
    scene.set_spec()
    observation = await scene.observe()
    assert observation.observed.objects_that_differ == (ObjectRef("Ingress", "night-owl"),)
    await scene.execute(ApplyObjects(observation.observed.objects_that_differ, 0), observation)
    assert scene.server.get("Ingress", "bars", "night-owl") is None


async def test_rejected_object_is_reported_and_not_retried_at_once(scene: Scene) -> None:
    await settle(scene, pods=0)

    def refuse(method: str, path: str) -> None:
        if method == "PATCH" and path.endswith("statefulsets/night-owl"):
            raise Refused(422, "Invalid", "spec: Forbidden: updates to fields")

    scene.server.before = refuse
    scene.set_spec(storage={"size": "9Gi"})
    observation = await scene.observe()
    with pytest.raises(KubeRefused):
        await scene.execute(ApplyObjects(observation.observed.objects_that_differ, 0), observation)
    found = (await scene.observe()).observed
    assert found.objects_that_differ == ()
    assert found.objects_in_the_way == (
        "The API server rejected StatefulSet night-owl: spec: Forbidden: updates to fields",
    )
    scene.set_spec()
    assert (await scene.observe()).observed.objects_in_the_way == ()


REFUSABLE = (
    ("Service", "services/night-owl-read", "night-owl-read"),
    ("Secret", "secrets", "night-owl-peer-ca"),  # created with POST
    ("StatefulSet", "statefulsets/night-owl", "night-owl"),
)


@pytest.mark.parametrize(("kind", "path", "name"), REFUSABLE, ids=[one[0] for one in REFUSABLE])
async def test_rejected_object_is_retried_periodically_until_accepted(
    scene: Scene, kind: str, path: str, name: str
) -> None:
    """A quota, permission or admission policy can be fixed without a spec change."""

    scene.server.before = refusing(path)
    await apply_objects_for(scene, 3 * DRIFT_CHECK_S)
    (reported, *_) = (await scene.observe()).observed.objects_in_the_way
    assert reported.startswith(f"The API server rejected {kind} {name}: ")
    tries = [asked for _, asked in scene.server.writes if asked.endswith(path)]
    assert len(tries) <= 3 * (5 if kind == "Secret" else 1), "there are five Secrets"
    scene.server.before = lambda method, path: None
    await apply_objects_for(scene, DRIFT_CHECK_S + 15)
    stored(scene, kind, name)
    assert (await scene.observe()).observed.objects_in_the_way == ()


def refusing(path: str) -> Callable[[str, str], None]:
    def refuse(method: str, asked: str) -> None:
        if method != "GET" and asked.endswith(path):
            raise Refused(403, "Forbidden", "exceeded quota")

    return refuse


async def apply_objects_for(scene: Scene, for_s: float) -> None:
    """Simulates a controller that only applies objects, for `for_s` seconds of fake time."""
    until_s = scene.clock_s + for_s
    while scene.clock_s < until_s:
        observation = await scene.observe()
        if observation.observed.objects_that_differ:
            with contextlib.suppress(KubeRefused):
                await scene.execute(
                    ApplyObjects(observation.observed.objects_that_differ, 0), observation
                )
        scene.clock_s += 5


async def test_rejection_stays_reported_during_a_retry(scene: Scene) -> None:
    """Otherwise the status would flap."""

    scene.server.before = refusing("services/night-owl-read")
    await apply_objects_for(scene, 10)
    reported = (await scene.observe()).observed.objects_in_the_way
    assert len(reported) == 1
    scene.clock_s += DRIFT_CHECK_S
    again = (await scene.observe()).observed
    assert again.objects_that_differ == (ObjectRef("Service", "night-owl-read"),)
    assert again.objects_in_the_way == reported


async def test_rejection_outlasts_a_spec_change_until_an_apply_succeeds(scene: Scene) -> None:
    scene.server.before = refusing("poddisruptionbudgets/night-owl")
    await apply_objects_for(scene, 10)
    (reported,) = (await scene.observe()).observed.objects_in_the_way
    scene.set_spec(replicas=5)
    changed = (await scene.observe()).observed
    assert changed.objects_in_the_way == (reported,)
    assert not changed.is_tried_again, "Progressing must describe the new spec"
    scene.server.before = lambda method, path: None
    await apply_objects_for(scene, 5)
    stored(scene, "PodDisruptionBudget")
    assert (await scene.observe()).observed.objects_in_the_way == ()


async def test_rejected_stateful_set_does_not_make_the_status_flap(scene: Scene) -> None:
    await settle(scene)
    found = stored(scene, "StatefulSet")
    found["status"] = {"observedGeneration": found["metadata"]["generation"]}
    scene.server.before = refusing("statefulsets/night-owl")
    scene.set_spec(image="bar:refused")
    status, phases = previous_status(), list[str]()
    while scene.clock_s < 3 * DRIFT_CHECK_S:
        observation = await scene.observe()
        decision = decide(scene.cluster, observation.observed, status, scene.clock_s, FRESH_ID)
        if decision.status != status:
            phases.append(reasons(decision)["Progressing"][1])
        status = decision.status
        with contextlib.suppress(KubeRefused):
            await scene.execute(decision.step, observation)
        scene.clock_s += 15
    assert phases == ["Applying", "Settled"]
    tries = [path for _, path in scene.server.writes if path.endswith("statefulsets/night-owl")]
    assert len(tries) == 1 + 3, "one write succeeds"


async def test_recreated_barcluster_does_not_inherit_rejections(scene: Scene) -> None:
    scene.server.before = refusing("services/night-owl-read")
    await apply_objects_for(scene, 10)
    assert (await scene.observe()).observed.objects_in_the_way
    scene.server.objects.clear()
    scene.cluster = msgspec.structs.replace(scene.cluster, uid="another")
    found = (await scene.observe()).observed
    assert found.objects_in_the_way == ()
    assert ObjectRef("Service", "night-owl-read") in found.objects_that_differ


async def test_set_replicas_changes_only_replicas_and_fails_on_a_stale_version(
    scene: Scene,
) -> None:
    await settle(scene, pods=1)
    before = stored(scene, "StatefulSet")
    uid, version = before["metadata"]["uid"], before["metadata"]["resourceVersion"]
    await scene.execute(SetReplicas(3, uid, version))
    after = stored(scene, "StatefulSet")
    assert after["spec"] == before["spec"] | {"replicas": 3}
    assert (await scene.observe()).observed.objects_that_differ == ()
    await expect_race(scene.execute(SetReplicas(1, uid, version)))
    assert stored(scene, "StatefulSet")["spec"]["replicas"] == 3


async def test_pod_is_deleted_only_if_uid_and_version_match(scene: Scene) -> None:
    await settle(scene, pods=1)
    metadata = stored(scene, "Pod", "night-owl-0")["metadata"]
    uid, version = metadata["uid"], metadata["resourceVersion"]
    await expect_race(scene.execute(DeletePod("night-owl-0", "another", version, "old")))
    await expect_race(scene.execute(DeletePod("night-owl-0", uid, "1", "old")))
    observation = await scene.observe()
    await scene.execute(DeletePod("night-owl-0", uid, version, "old"), observation)
    assert scene.server.get("Pod", "bars", "night-owl-0") is None
    await scene.execute(
        DeletePod("night-owl-0", uid, version, "old"), observation
    )  # deleting again is harmless


async def test_pod_is_not_deleted_if_it_has_become_the_leader(scene: Scene) -> None:
    await settle(scene)
    metadata = stored(scene, "Pod", "night-owl-1")["metadata"]
    observation = await scene.observe()
    step = DeletePod(
        "night-owl-1", metadata["uid"], metadata["resourceVersion"], "old", unless_leader="101"
    )
    scene.members.leader_id = "101"
    await expect_race(scene.execute(step, observation))
    stored(scene, "Pod", "night-owl-1")
    scene.members.leader_id = "100"
    await scene.execute(step, observation)
    assert scene.server.get("Pod", "bars", "night-owl-1") is None


async def test_finalizer_steps_preserve_other_finalizers(scene: Scene) -> None:
    scene.put_barcluster("example.com/theirs")
    observation = await scene.observe()
    await scene.execute(AddFinalizer(""), observation)
    found = stored(scene, "BarCluster")["metadata"]
    assert found["finalizers"] == ["example.com/theirs", "bitebyte.io/operator"]
    await expect_race(
        scene.execute(RemoveFinalizer(""), observation)
    )  # the resourceVersion is stale
    scene.put_barcluster(*found["finalizers"])
    await scene.execute(RemoveFinalizer(""), observation)
    assert stored(scene, "BarCluster")["metadata"]["finalizers"] == ["example.com/theirs"]


async def test_retired_member_annotation_is_set_and_cleared_on_a_pvc(scene: Scene) -> None:
    name = "data-night-owl-2"
    claim = {"kind": "PersistentVolumeClaim", "metadata": {"namespace": "bars", "name": name}}
    observation = await scene.observe()
    metadata = scene.server.put(claim)["metadata"]
    for member in ("102", None):
        uid, version = metadata["uid"], metadata["resourceVersion"]
        await scene.execute(StampClaim(name, uid, version, member), observation)
        metadata = stored(scene, "PersistentVolumeClaim", name)["metadata"]
        assert metadata["annotations"].get("bitebyte.io/retired-member") == member


async def test_membership_changes_are_sent_to_the_leader(scene: Scene) -> None:
    await settle(scene)
    observation = await scene.observe()
    await scene.execute(TransferLeader("100", "101", "night-owl-1"), observation)
    assert scene.members.leader_id == "101"
    await scene.execute(RemoveMember("102", "night-owl-2"))
    assert scene.members.removed == {"102"}
    assert scene.members.calls[-1] == "DELETE /admin/v1/members/102 night-owl-1"


async def test_learner_is_not_withdrawn_after_its_promotion(scene: Scene) -> None:
    await settle(scene)
    scene.members.is_promoting = False
    scene.members.states["102"] = "learner"
    observation = await scene.observe()
    scene.members.states["102"] = "voter"
    reported = await expect_race(scene.execute(WithdrawLearner("102", "night-owl-2"), observation))
    assert reported == "night-owl-2 is already a voter"
    scene.members.states["102"] = "learner"
    await scene.execute(WithdrawLearner("102", "night-owl-2"), observation)
    assert scene.members.removed == {"102"}


async def test_replace_member_is_idempotent_and_removes_the_lost_member(scene: Scene) -> None:
    await scene.make_secrets()
    for ordinal in range(3):
        scene.run_pod(ordinal)
    scene.members.lead("night-owl-0")
    scene.members.is_promoting = False
    scene.members.lose_disk("night-owl-2")
    new = FakeNode("night-owl-2", CLUSTER_ID, "night-owl-2.peers:7080", "999", is_up=True)
    scene.members.nodes[new.name] = new
    step = ReplaceMember("102", new.member_id, new.name, new.peer_address)
    for _ in range(2):
        await scene.execute(step)
        members = (await scene.observe()).observed.members
        assert isinstance(members, ConfirmedMembers)
        assert {member.id: member.replaces for member in members.members} == {
            "100": None,
            "101": None,
            "102": None,
            new.member_id: "102",
        }
    scene.members.is_promoting = True
    scene.members.settle()
    assert scene.members.removed == {"102"}


async def test_membership_is_not_changed_after_the_lease_is_lost(scene: Scene) -> None:
    """The Lease can be lost while the step rechecks the member with the leader."""

    class LeaseLost(Exception):
        pass

    def refuse() -> None:
        raise LeaseLost

    is_lost = False
    scene.kube.before_write = lambda: refuse() if is_lost else None
    await settle(scene)
    scene.members.is_promoting = False
    scene.members.states["102"] = "learner"
    observation = await scene.observe()
    is_lost = True
    with pytest.raises(LeaseLost):
        await scene.execute(WithdrawLearner("102", "night-owl-2"), observation)
    assert scene.members.removed == set()


async def test_bootstrap_step_is_idempotent(scene: Scene) -> None:
    await scene.make_secrets()
    scene.run_pod(0, state="outsider")
    step = OrderBootstrap("night-owl-0", "4242", "100")
    observation = await scene.observe()
    await scene.execute(step, observation)
    await scene.execute(step, observation)
    scene.members.states["101"] = "voter"
    await scene.execute(step, observation)  # the cluster has grown since
    assert scene.members.bootstraps == ["100"]


async def test_membership_step_is_dropped_without_a_leader(scene: Scene) -> None:
    observation = await scene.observe()
    reported = await expect_race(scene.execute(RemoveMember("102", "night-owl-2"), observation))
    assert reported == "no leader is reachable"
    await scene.execute(Wait("nothing"), observation)
    assert scene.server.writes == []
