"""Tests what an observation finds, and how few requests it makes when nothing has changed."""

from cluster_scene import CLUSTER_ID, ENVIRONMENT, Scene

from bitebyte_operator.drift import with_digest
from bitebyte_operator.model.observed import ConfirmedMembers, MembershipUnknown, ObjectRef
from bitebyte_operator.model.steps import ApplyObjects
from bitebyte_operator.observe import DRIFT_CHECK_S
from bitebyte_operator.resources.owned import owned_objects


async def settle(scene: Scene, pods: int = 3) -> None:
    """Creates all objects, pods and members as the spec requires."""
    await scene.make_secrets()
    wanted = owned_objects(
        scene.cluster, cluster_id=CLUSTER_ID, replicas=pods, environment=ENVIRONMENT
    )
    for manifest in wanted:
        await scene.kube.apply(with_digest(manifest))
    for ordinal in range(pods):
        scene.run_pod(ordinal)
    observation = await scene.observe()
    assert observation.observed.objects_that_differ == ()


def names(refs: tuple[ObjectRef, ...]) -> set[str]:
    return {f"{ref.kind} {ref.name}" for ref in refs}


async def test_new_cluster_has_all_objects_missing_and_no_membership(scene: Scene) -> None:
    found = (await scene.observe()).observed
    assert found.members == MembershipUnknown(reason="NoPods")
    assert found.stateful_set is None
    missing = names(found.objects_that_differ)
    assert {"StatefulSet night-owl", "Secret night-owl-peer-ca"} < missing
    assert "Ingress night-owl" not in missing


async def test_observation_has_the_membership_confirmed_by_the_leader(scene: Scene) -> None:
    await settle(scene)
    observation = await scene.observe()
    members = observation.observed.members
    assert isinstance(members, ConfirmedMembers)
    assert (members.leader_id, len(members.members)) == ("100", 3)
    assert observation.leader == observation.addresses["night-owl-0"]
    assert [pod.identity and pod.identity.member_id for pod in observation.observed.pods] == [
        "100",
        "101",
        "102",
    ]


async def test_observing_an_idle_cluster_makes_only_the_minimal_requests(scene: Scene) -> None:
    await settle(scene)
    await scene.observe()
    scene.server.calls.clear()
    scene.members.asked.clear()
    await scene.observe()
    kinds = [path.rpartition("/")[2].partition("?")[0] for _, path in scene.server.calls]
    assert sorted(kinds) == ["night-owl", "persistentvolumeclaims", "pods"]
    assert sorted(scene.members.asked) == [
        "GET /identity night-owl-0",
        "GET /identity night-owl-1",
        "GET /identity night-owl-2",
        "GET /members night-owl-0",
    ]


async def test_a_new_leader_is_found(scene: Scene) -> None:
    await settle(scene)
    for ordinal in (0, 1):
        scene.members.leader_id = str(101 - ordinal)
        found = (await scene.observe()).observed.members
        assert isinstance(found, ConfirmedMembers)
        assert found.leader_id == str(101 - ordinal)
    scene.stop_node(0)
    found = (await scene.observe()).observed.members
    assert isinstance(found, ConfirmedMembers)
    assert found.leader_id == "101"


async def test_membership_is_unknown_without_a_majority(scene: Scene) -> None:
    await settle(scene)
    scene.stop_node(0)
    scene.stop_node(1)
    observation = await scene.observe()
    assert observation.leader is None
    assert observation.observed.members == MembershipUnknown(reason="NoLeader")
    scene.stop_node(2)
    assert (await scene.observe()).observed.members == MembershipUnknown(reason="Unreachable")


async def test_stateful_set_drift_is_seen_at_once_and_other_drift_after_a_watch_event(
    scene: Scene,
) -> None:
    await settle(scene)
    for kind, name in (("ConfigMap", "night-owl-config"), ("StatefulSet", "night-owl")):
        found = scene.server.get(kind, "bars", name)
        assert found is not None
        changed = {"data": {"database-dsn": "elsewhere"}}
        if kind == "StatefulSet":
            changed = {"spec": {**found["spec"], "podManagementPolicy": "OrderedReady"}}
        else:
            assert (await scene.observe()).observed.objects_that_differ == ()
        scene.server.put(found | changed)
    assert "StatefulSet night-owl" in names((await scene.observe()).observed.objects_that_differ)
    await scene.execute(ApplyObjects((ObjectRef("StatefulSet", "night-owl"),), 3))
    scene.observer.expect_changes()
    found = (await scene.observe()).observed.objects_that_differ
    assert names(found) == {"ConfigMap night-owl-config"}


async def test_drift_without_a_watch_event_is_found_by_the_periodic_check(scene: Scene) -> None:
    await settle(scene)
    del scene.server.objects["api/v1/namespaces/bars/secrets/night-owl-peer-tls"]
    assert (await scene.observe()).observed.objects_that_differ == ()
    scene.clock_s += DRIFT_CHECK_S
    found = (await scene.observe()).observed.objects_that_differ
    assert names(found) == {"Secret night-owl-peer-tls"}


async def test_watch_event_during_a_drift_check_triggers_another_check(scene: Scene) -> None:
    def delete_what_was_read(method: str, path: str) -> None:
        config = "api/v1/namespaces/bars/configmaps/night-owl-config"
        if path.endswith("peer-tls") and scene.server.objects.pop(config, None):
            scene.observer.expect_changes()

    await settle(scene)
    scene.server.before = delete_what_was_read
    scene.observer.expect_changes()
    await scene.observe()
    found = (await scene.observe()).observed.objects_that_differ
    assert names(found) == {"ConfigMap night-owl-config"}


async def test_observer_reloads_a_replaced_operator_certificate(scene: Scene) -> None:
    """This works even with a new CA, because an unreachable node triggers the reload."""

    await settle(scene, pods=1)
    for name in ("admin-ca", "admin-tls", "operator-tls"):
        del scene.server.objects[f"api/v1/namespaces/bars/secrets/night-owl-{name}"]
    await scene.make_secrets()
    scene.stop_node(0)
    scene.run_pod(0)
    assert (await scene.observe()).observed.members == MembershipUnknown(reason="Unreachable")
    assert isinstance((await scene.observe()).observed.members, ConfirmedMembers)


async def test_conflicting_secret_is_reported_and_its_removal_is_noticed_soon(scene: Scene) -> None:
    """Secrets are not watched. The operator also must not use a certificate that it does not
    own."""

    await settle(scene, pods=1)
    scene.clock_s += DRIFT_CHECK_S
    for name in ("night-owl-operator-tls", "night-owl-admin-tls"):
        found = scene.server.get("Secret", "bars", name)
        assert found is not None
        del found["metadata"]["ownerReferences"]
        found["metadata"]["resourceVersion"] += "0"
    observation = await scene.observe()
    (reported,) = observation.observed.objects_in_the_way
    assert reported.startswith("Secret night-owl-admin-tls already exists and is not owned")
    assert observation.observed.members == MembershipUnknown(reason="Unreachable")
    for name in ("operator-tls", "admin-tls"):
        del scene.server.objects[f"api/v1/namespaces/bars/secrets/night-owl-{name}"]
    scene.clock_s += 15
    found = (await scene.observe()).observed
    assert found.objects_in_the_way == ()
    assert names(found.objects_that_differ) == {
        "Secret night-owl-operator-tls",
        "Secret night-owl-admin-tls",
    }


async def test_object_with_another_owner_is_a_conflict_and_not_drift(scene: Scene) -> None:
    theirs = {"namespace": "bars", "name": "night-owl-config"}
    scene.server.put({"kind": "ConfigMap", "metadata": theirs, "data": {"mine": "yes"}})
    found = (await scene.observe()).observed
    assert "ConfigMap night-owl-config" not in names(found.objects_that_differ)
    (reported,) = found.objects_in_the_way
    assert reported.startswith("ConfigMap night-owl-config already exists and is not owned")
