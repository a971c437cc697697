"""One step at a time, and each only on what it was decided for."""

import contextlib
from collections.abc import Awaitable, Callable

import msgspec
import pytest
from decide_looks import CLUSTER_ID, FRESH_ID, reasons, remembered
from small_api_server import Refused
from small_bar import Scene, play
from test_operator_observe import settle

from bitebyte_e2e.apiserver.fake_nodes import FakeNode
from bitebyte_operator.act import StepDropped, is_race
from bitebyte_operator.decide import decide
from bitebyte_operator.kube import KubeConflict, KubeRefused
from bitebyte_operator.model import (
    AddFinalizer,
    ApplyObjects,
    ConfirmedMembers,
    DeletePod,
    ObjectRef,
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
from bitebyte_operator.resources import Manifest

pytestmark = pytest.mark.part("components", order=2)


async def refused_as_a_race(step: Awaitable[None]) -> str:
    with pytest.raises((KubeConflict, StepDropped)) as caught:
        await step
    assert is_race(caught.value)
    return str(caught.value)


def there(scene: Scene, kind: str, name: str = "night-owl") -> Manifest:
    found = scene.server.get(kind, "bars", name)
    assert found is not None
    return found


def test_objects_are_applied_in_the_order_in_which_they_need_each_other() -> None:
    async def scene(scene: Scene) -> None:
        look = await scene.look()
        await scene.take(ApplyObjects(look.observed.objects_that_differ, 1), look)
        made = [path.split("/")[-2] for method, path in scene.server.writes if method == "PATCH"]
        assert made.index("secrets") < made.index("roles") < made.index("statefulsets")
        assert (await scene.look()).observed.objects_that_differ == ()
        assert there(scene, "StatefulSet")["spec"]["replicas"] == 1

    play(scene)


def test_an_ingress_that_is_no_longer_wanted_goes() -> None:
    async def scene(scene: Scene) -> None:
        scene.want(ingress={"host": "bar.example.com"})
        await settle(scene, pods=0)
        there(scene, "Ingress")
        scene.want()
        look = await scene.look()
        assert look.observed.objects_that_differ == (ObjectRef("Ingress", "night-owl"),)
        await scene.take(ApplyObjects(look.observed.objects_that_differ, 0), look)
        assert scene.server.get("Ingress", "bars", "night-owl") is None

    play(scene)


def test_what_the_api_server_refuses_is_told_and_not_tried_again_until_the_spec_changes() -> None:
    async def scene(scene: Scene) -> None:
        await settle(scene, pods=0)

        def refuse(method: str, path: str) -> None:
            if method == "PATCH" and path.endswith("statefulsets/night-owl"):
                raise Refused(422, "Invalid", "spec: Forbidden: updates to fields")

        scene.server.before = refuse
        scene.want(storage={"size": "9Gi"})
        look = await scene.look()
        with pytest.raises(KubeRefused):
            await scene.take(ApplyObjects(look.observed.objects_that_differ, 0), look)
        found = (await scene.look()).observed
        assert found.objects_that_differ == ()
        assert found.objects_in_the_way == (
            "The API server rejected StatefulSet night-owl: spec: Forbidden: updates to fields",
        )
        scene.want()
        assert (await scene.look()).observed.objects_in_the_way == ()

    play(scene)


REFUSABLE = (
    ("Service", "services/night-owl-read", "night-owl-read"),
    ("Secret", "secrets", "night-owl-peer-ca"),  # made by POST
    ("StatefulSet", "statefulsets/night-owl", "night-owl"),
)


@pytest.mark.parametrize(("kind", "path", "name"), REFUSABLE, ids=[one[0] for one in REFUSABLE])
def test_what_was_refused_is_tried_again_now_and_then_until_it_is_taken(
    kind: str, path: str, name: str
) -> None:
    """A quota, a right or an admission policy is mended without a change of the spec."""

    async def scene(scene: Scene) -> None:
        scene.server.before = refusing(path)
        await work(scene, 3 * DRIFT_CHECK_S)
        (told, *_) = (await scene.look()).observed.objects_in_the_way
        assert told.startswith(f"The API server rejected {kind} {name}: ")
        tries = [asked for _, asked in scene.server.writes if asked.endswith(path)]
        assert len(tries) <= 3 * (5 if kind == "Secret" else 1), "there are five Secrets"
        scene.server.before = lambda method, path: None
        await work(scene, DRIFT_CHECK_S + 15)
        there(scene, kind, name)
        assert (await scene.look()).observed.objects_in_the_way == ()

    play(scene)


def refusing(path: str) -> Callable[[str, str], None]:
    def refuse(method: str, asked: str) -> None:
        if method != "GET" and asked.endswith(path):
            raise Refused(403, "Forbidden", "exceeded quota")

    return refuse


async def work(scene: Scene, for_s: float) -> None:
    """As the controller does, with nothing else to do."""
    until_s = scene.clock_s + for_s
    while scene.clock_s < until_s:
        look = await scene.look()
        if look.observed.objects_that_differ:
            with contextlib.suppress(KubeRefused):
                await scene.take(ApplyObjects(look.observed.objects_that_differ, 0), look)
        scene.clock_s += 5


def test_what_is_refused_stays_told_while_it_is_tried_again() -> None:
    """So the status does not change to and fro."""

    async def scene(scene: Scene) -> None:
        scene.server.before = refusing("services/night-owl-read")
        await work(scene, 10)
        told = (await scene.look()).observed.objects_in_the_way
        assert len(told) == 1
        scene.clock_s += DRIFT_CHECK_S
        again = (await scene.look()).observed
        assert again.objects_that_differ == (ObjectRef("Service", "night-owl-read"),)
        assert again.objects_in_the_way == told

    play(scene)


def test_a_refused_stateful_set_does_not_change_the_status_to_and_fro() -> None:
    async def scene(scene: Scene) -> None:
        await settle(scene)
        found = there(scene, "StatefulSet")
        found["status"] = {"observedGeneration": found["metadata"]["generation"]}
        scene.server.before = refusing("statefulsets/night-owl")
        scene.want(image="bar:refused")
        status, phases = remembered(), list[str]()
        while scene.clock_s < 3 * DRIFT_CHECK_S:
            look = await scene.look()
            decision = decide(scene.cluster, look.observed, status, scene.clock_s, FRESH_ID)
            if decision.status != status:
                phases.append(reasons(decision)["Progressing"][1])
            status = decision.status
            with contextlib.suppress(KubeRefused):
                await scene.take(decision.step, look)
            scene.clock_s += 15
        assert phases == ["Applying", "Settled"]
        tries = [path for _, path in scene.server.writes if path.endswith("statefulsets/night-owl")]
        assert len(tries) == 1 + 3, "one that was taken"

    play(scene)


def test_another_bar_of_the_same_name_begins_without_what_the_first_was_refused() -> None:
    async def scene(scene: Scene) -> None:
        scene.server.before = refusing("services/night-owl-read")
        await work(scene, 10)
        assert (await scene.look()).observed.objects_in_the_way
        scene.server.objects.clear()
        scene.cluster = msgspec.structs.replace(scene.cluster, uid="another")
        found = (await scene.look()).observed
        assert found.objects_in_the_way == ()
        assert ObjectRef("Service", "night-owl-read") in found.objects_that_differ

    play(scene)


def test_a_changed_count_of_pods_changes_nothing_else_and_only_what_was_seen() -> None:
    async def scene(scene: Scene) -> None:
        await settle(scene, pods=1)
        before = there(scene, "StatefulSet")
        uid, version = before["metadata"]["uid"], before["metadata"]["resourceVersion"]
        await scene.take(SetReplicas(3, uid, version))
        after = there(scene, "StatefulSet")
        assert after["spec"] == before["spec"] | {"replicas": 3}
        assert (await scene.look()).observed.objects_that_differ == ()
        await refused_as_a_race(scene.take(SetReplicas(1, uid, version)))
        assert there(scene, "StatefulSet")["spec"]["replicas"] == 3

    play(scene)


def test_a_pod_is_deleted_only_as_the_one_that_was_seen() -> None:
    async def scene(scene: Scene) -> None:
        await settle(scene, pods=1)
        metadata = there(scene, "Pod", "night-owl-0")["metadata"]
        uid, version = metadata["uid"], metadata["resourceVersion"]
        await refused_as_a_race(scene.take(DeletePod("night-owl-0", "another", version, "old")))
        await refused_as_a_race(scene.take(DeletePod("night-owl-0", uid, "1", "old")))
        look = await scene.look()
        await scene.take(DeletePod("night-owl-0", uid, version, "old"), look)
        assert scene.server.get("Pod", "bars", "night-owl-0") is None
        await scene.take(DeletePod("night-owl-0", uid, version, "old"), look)  # gone is gone

    play(scene)


def test_a_pod_that_leads_by_now_stays() -> None:
    async def scene(scene: Scene) -> None:
        await settle(scene)
        metadata = there(scene, "Pod", "night-owl-1")["metadata"]
        look = await scene.look()
        step = DeletePod(
            "night-owl-1", metadata["uid"], metadata["resourceVersion"], "old", unless_leader="101"
        )
        scene.members.leader_id = "101"
        await refused_as_a_race(scene.take(step, look))
        there(scene, "Pod", "night-owl-1")
        scene.members.leader_id = "100"
        await scene.take(step, look)
        assert scene.server.get("Pod", "bars", "night-owl-1") is None

    play(scene)


def test_the_finalizers_of_others_stay() -> None:
    async def scene(scene: Scene) -> None:
        scene.put_bar("example.com/theirs")
        look = await scene.look()
        await scene.take(AddFinalizer(""), look)
        found = there(scene, "BarCluster")["metadata"]
        assert found["finalizers"] == ["example.com/theirs", "bitebyte.io/operator"]
        await refused_as_a_race(scene.take(RemoveFinalizer(""), look))  # it has changed since
        scene.put_bar(*found["finalizers"])
        await scene.take(RemoveFinalizer(""), look)
        assert there(scene, "BarCluster")["metadata"]["finalizers"] == ["example.com/theirs"]

    play(scene)


def test_a_claim_is_stamped_and_cleared() -> None:
    async def scene(scene: Scene) -> None:
        name = "data-night-owl-2"
        claim = {"kind": "PersistentVolumeClaim", "metadata": {"namespace": "bars", "name": name}}
        look = await scene.look()
        metadata = scene.server.put(claim)["metadata"]
        for member in ("102", None):
            uid, version = metadata["uid"], metadata["resourceVersion"]
            await scene.take(StampClaim(name, uid, version, member), look)
            metadata = there(scene, "PersistentVolumeClaim", name)["metadata"]
            assert metadata["annotations"].get("bitebyte.io/retired-member") == member

    play(scene)


def test_changes_of_members_go_to_the_leader() -> None:
    async def scene(scene: Scene) -> None:
        await settle(scene)
        look = await scene.look()
        await scene.take(TransferLeader("100", "101", "night-owl-1"), look)
        assert scene.members.leader_id == "101"
        await scene.take(RemoveMember("102", "night-owl-2"))
        assert scene.members.removed == {"102"}
        assert scene.members.calls[-1] == "DELETE /admin/v1/members/102 night-owl-1"

    play(scene)


def test_a_learner_that_votes_by_now_is_not_withdrawn() -> None:
    async def scene(scene: Scene) -> None:
        await settle(scene)
        scene.members.is_promoting = False
        scene.members.states["102"] = "learner"
        look = await scene.look()
        scene.members.states["102"] = "voter"
        told = await refused_as_a_race(scene.take(WithdrawLearner("102", "night-owl-2"), look))
        assert told == "night-owl-2 is already a voter"
        scene.members.states["102"] = "learner"
        await scene.take(WithdrawLearner("102", "night-owl-2"), look)
        assert scene.members.removed == {"102"}

    play(scene)


def test_a_new_member_takes_the_place_of_a_lost_one() -> None:
    async def scene(scene: Scene) -> None:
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
            await scene.take(step)
            members = (await scene.look()).observed.members
            assert isinstance(members, ConfirmedMembers)
            assert {member.id: member.replaces for member in members.members} == {
                "100": "",
                "101": "",
                "102": "",
                new.member_id: "102",
            }
        scene.members.is_promoting = True
        scene.members.settle()
        assert scene.members.removed == {"102"}

    play(scene)


def test_members_are_asked_and_not_changed_without_the_lease() -> None:
    """It may be lost while the leader is asked whether a member still is what it was."""

    class LeaseLost(Exception):
        pass

    def refuse() -> None:
        raise LeaseLost

    async def scene(scene: Scene) -> None:
        scene.kube.before_write = lambda: refuse() if is_lost else None
        await settle(scene)
        scene.members.is_promoting = False
        scene.members.states["102"] = "learner"
        look = await scene.look()
        nonlocal is_lost
        is_lost = True
        with pytest.raises(LeaseLost):
            await scene.take(WithdrawLearner("102", "night-owl-2"), look)
        assert scene.members.removed == set()

    is_lost = False
    play(scene)


def test_a_cluster_is_told_to_begin_and_may_be_told_again() -> None:
    async def scene(scene: Scene) -> None:
        await scene.make_secrets()
        scene.run_pod(0, state="outsider")
        step = OrderBootstrap("night-owl-0", "4242", "100")
        look = await scene.look()
        await scene.take(step, look)
        await scene.take(step, look)
        scene.members.states["101"] = "voter"
        await scene.take(step, look)  # it has grown meanwhile
        assert scene.members.bootstraps == ["100"]

    play(scene)


def test_without_a_leader_no_member_is_touched() -> None:
    async def scene(scene: Scene) -> None:
        look = await scene.look()
        told = await refused_as_a_race(scene.take(RemoveMember("102", "night-owl-2"), look))
        assert told == "no leader is reachable"
        await scene.take(Wait("nothing"), look)
        assert scene.server.writes == []

    play(scene)
