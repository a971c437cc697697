"""What one look finds, and how little it asks when nothing has changed."""

from small_bar import CLUSTER_ID, SURROUNDINGS, Scene, play

from bitebyte_operator.drift import with_digest
from bitebyte_operator.model import ApplyObjects, ConfirmedMembers, MembershipUnknown, ObjectRef
from bitebyte_operator.observe import DRIFT_CHECK_S
from bitebyte_operator.resources import owned_objects


async def settle(scene: Scene, pods: int = 3) -> None:
    """Objects, pods and members as they are wanted."""
    await scene.make_secrets()
    wanted = owned_objects(
        scene.cluster, cluster_id=CLUSTER_ID, replicas=pods, environment=SURROUNDINGS
    )
    for manifest in wanted:
        await scene.kube.apply(with_digest(manifest))
    for ordinal in range(pods):
        scene.run_pod(ordinal)
    look = await scene.look()
    assert look.observed.objects_that_differ == ()


def names(refs: tuple[ObjectRef, ...]) -> set[str]:
    return {f"{ref.kind} {ref.name}" for ref in refs}


def test_of_a_new_bar_everything_is_missing_and_nobody_can_be_asked() -> None:
    async def scene(scene: Scene) -> None:
        found = (await scene.look()).observed
        assert found.members == MembershipUnknown(reason="NoPods")
        assert found.stateful_set is None
        missing = names(found.objects_that_differ)
        assert {"StatefulSet night-owl", "Secret night-owl-peer-ca"} < missing
        assert "Ingress night-owl" not in missing

    play(scene)


def test_members_are_those_that_the_leader_confirms() -> None:
    async def scene(scene: Scene) -> None:
        await settle(scene)
        look = await scene.look()
        members = look.observed.members
        assert isinstance(members, ConfirmedMembers)
        assert (members.leader_id, len(members.members)) == ("100", 3)
        assert look.leader == look.addresses["night-owl-0"]
        assert [pod.identity and pod.identity.member_id for pod in look.observed.pods] == [
            "100",
            "101",
            "102",
        ]

    play(scene)


def test_at_rest_a_look_asks_for_no_more_than_it_must() -> None:
    async def scene(scene: Scene) -> None:
        await settle(scene)
        await scene.look()
        scene.server.calls.clear()
        scene.members.asked.clear()
        await scene.look()
        kinds = [path.rpartition("/")[2].partition("?")[0] for _, path in scene.server.calls]
        assert sorted(kinds) == ["night-owl", "persistentvolumeclaims", "pods"]
        assert sorted(scene.members.asked) == [
            "GET /identity night-owl-0",
            "GET /identity night-owl-1",
            "GET /identity night-owl-2",
            "GET /members night-owl-0",
        ]

    play(scene)


def test_a_new_leader_is_found() -> None:
    async def scene(scene: Scene) -> None:
        await settle(scene)
        for ordinal in (0, 1):
            scene.members.leader_id = str(101 - ordinal)
            found = (await scene.look()).observed.members
            assert isinstance(found, ConfirmedMembers)
            assert found.leader_id == str(101 - ordinal)
        scene.stop_node(0)
        found = (await scene.look()).observed.members
        assert isinstance(found, ConfirmedMembers)
        assert found.leader_id == "101"

    play(scene)


def test_without_a_majority_nobody_is_believed() -> None:
    async def scene(scene: Scene) -> None:
        await settle(scene)
        scene.stop_node(0)
        scene.stop_node(1)
        look = await scene.look()
        assert look.leader is None
        assert look.observed.members == MembershipUnknown(reason="NoLeader")
        scene.stop_node(2)
        assert (await scene.look()).observed.members == MembershipUnknown(reason="Unreachable")

    play(scene)


def test_a_changed_stateful_set_is_seen_at_once_and_another_object_when_a_watch_tells() -> None:
    async def scene(scene: Scene) -> None:
        await settle(scene)
        for kind, name in (("ConfigMap", "night-owl-config"), ("StatefulSet", "night-owl")):
            found = scene.server.get(kind, "bars", name)
            assert found is not None
            changed = {"data": {"database-dsn": "elsewhere"}}
            if kind == "StatefulSet":
                changed = {"spec": {**found["spec"], "podManagementPolicy": "OrderedReady"}}
            else:
                assert (await scene.look()).observed.objects_that_differ == ()
            scene.server.put(found | changed)
        assert "StatefulSet night-owl" in names((await scene.look()).observed.objects_that_differ)
        await scene.take(ApplyObjects((ObjectRef("StatefulSet", "night-owl"),), 3))
        scene.observer.expect_changes()
        found = (await scene.look()).observed.objects_that_differ
        assert names(found) == {"ConfigMap night-owl-config"}

    play(scene)


def test_what_no_watch_tells_of_is_found_after_a_while() -> None:
    async def scene(scene: Scene) -> None:
        await settle(scene)
        del scene.server.objects["api/v1/namespaces/bars/secrets/night-owl-peer-tls"]
        assert (await scene.look()).observed.objects_that_differ == ()
        scene.clock_s += DRIFT_CHECK_S
        found = (await scene.look()).observed.objects_that_differ
        assert names(found) == {"Secret night-owl-peer-tls"}

    play(scene)


def test_what_a_watch_tells_in_the_middle_of_a_comparison_is_not_forgotten() -> None:
    async def scene(scene: Scene) -> None:
        def delete_what_was_read(method: str, path: str) -> None:
            config = "api/v1/namespaces/bars/configmaps/night-owl-config"
            if path.endswith("peer-tls") and scene.server.objects.pop(config, None):
                scene.observer.expect_changes()

        await settle(scene)
        scene.server.before = delete_what_was_read
        scene.observer.expect_changes()
        await scene.look()
        found = (await scene.look()).observed.objects_that_differ
        assert names(found) == {"ConfigMap night-owl-config"}

    play(scene)


def test_a_new_certificate_of_the_operator_is_taken_up() -> None:
    """Also when the authority is another one: whoever does not answer makes it look."""

    async def scene(scene: Scene) -> None:
        await settle(scene, pods=1)
        for name in ("admin-ca", "admin-tls", "operator-tls"):
            del scene.server.objects[f"api/v1/namespaces/bars/secrets/night-owl-{name}"]
        await scene.make_secrets()
        scene.stop_node(0)
        scene.run_pod(0)
        assert (await scene.look()).observed.members == MembershipUnknown(reason="Unreachable")
        assert isinstance((await scene.look()).observed.members, ConfirmedMembers)

    play(scene)


def test_a_secret_in_the_way_is_told_and_when_it_has_gone_that_is_seen_soon() -> None:
    """No watch tells of Secrets. And who comes with another's certificate is not called."""

    async def scene(scene: Scene) -> None:
        await settle(scene, pods=1)
        scene.clock_s += DRIFT_CHECK_S
        for name in ("night-owl-operator-tls", "night-owl-admin-tls"):
            found = scene.server.get("Secret", "bars", name)
            assert found is not None
            del found["metadata"]["ownerReferences"]
            found["metadata"]["resourceVersion"] += "0"
        look = await scene.look()
        (told,) = look.observed.objects_in_the_way
        assert told.startswith("Secret night-owl-admin-tls already exists and is not owned")
        assert look.observed.members == MembershipUnknown(reason="Unreachable")
        for name in ("operator-tls", "admin-tls"):
            del scene.server.objects[f"api/v1/namespaces/bars/secrets/night-owl-{name}"]
        scene.clock_s += 15
        found = (await scene.look()).observed
        assert found.objects_in_the_way == ()
        assert names(found.objects_that_differ) == {
            "Secret night-owl-operator-tls",
            "Secret night-owl-admin-tls",
        }

    play(scene)


def test_somebody_elses_object_is_in_the_way_and_does_not_differ() -> None:
    async def scene(scene: Scene) -> None:
        theirs = {"namespace": "bars", "name": "night-owl-config"}
        scene.server.put({"kind": "ConfigMap", "metadata": theirs, "data": {"mine": "yes"}})
        found = (await scene.look()).observed
        assert "ConfigMap night-owl-config" not in names(found.objects_that_differ)
        (told,) = found.objects_in_the_way
        assert told.startswith("ConfigMap night-owl-config already exists and is not owned")

    play(scene)
