"""A new cluster gets an encryption key, which lasts as long as its data and is never replaced."""

import base64

import cluster_scene
import pytest
from fake_api_server import Manifest, Refused
from msgspec.structs import replace
from test_operator_controller import BAR, KEY, Scene, run_scene

from bitebyte.service.kernel.encryption_keys import parse_keys
from bitebyte_operator.generated_key import new_key_file
from bitebyte_operator.model import ApplyObjects, ObjectRef

pytestmark = pytest.mark.part("components")


SECRET = ("Secret", "bars", "night-owl-encryption-key")
KEPT = BAR | {"spec": BAR["spec"] | {"deletionPolicy": "Retain"}}


async def create(scene: Scene, cluster: Manifest = KEPT) -> Manifest:
    scene.server.put(cluster)
    await scene.work_until(lambda: scene.server.get("StatefulSet", *KEY))
    return scene.server.get("StatefulSet", *KEY) or {}


async def delete_but_keep_volumes(scene: Scene, claim: Manifest) -> None:
    """Also does the work of the StatefulSet controller and the garbage collector."""
    await scene.controller.stop()
    scene.server.objects = {
        path: one
        for path, one in scene.server.objects.items()
        if one["kind"] == "Secret" and "ownerReferences" not in one["metadata"]
    }
    metadata = claim["metadata"] | {"namespace": "bars", "name": "data-night-owl-0"}
    scene.server.put(claim | {"metadata": metadata})


def mounts_the_key(stateful_set: Manifest) -> bool:
    return SECRET[2] in str(stateful_set["spec"]["template"]["spec"]["volumes"])


def key_file(secret: Manifest | None) -> bytes:
    assert secret is not None
    return base64.b64decode(secret["data"]["sealing-keys"])


def status_of(scene: Scene) -> str:
    return str((scene.server.get("BarCluster", *KEY) or {}).get("status"))


def test_a_recreated_barcluster_finds_the_key_of_its_volumes() -> None:
    async def scene(scene: Scene) -> None:
        first = await create(scene)
        generated = key_file(scene.server.get(*SECRET))
        assert parse_keys(generated).sealing is not None
        assert mounts_the_key(first)
        await delete_but_keep_volumes(scene, first["spec"]["volumeClaimTemplates"][0])
        assert mounts_the_key(await create(scene))
        assert key_file(scene.server.get(*SECRET)) == generated

    run_scene(scene)


def test_no_key_is_generated_for_volumes_whose_key_is_lost() -> None:
    async def scene(scene: Scene) -> None:
        first = await create(scene)
        await delete_but_keep_volumes(scene, first["spec"]["volumeClaimTemplates"][0])
        scene.server.objects = {
            path: one for path, one in scene.server.objects.items() if one["kind"] != "Secret"
        }
        assert mounts_the_key(await create(scene))
        await scene.work_until(lambda: "does not generate another" in status_of(scene))
        assert scene.server.get(*SECRET) is None

    run_scene(scene)


@pytest.mark.parametrize("has_own_keys", [False, True], ids=["released volumes", "own keys"])
def test_no_key_is_generated_for_older_volumes_or_with_user_supplied_keys(
    has_own_keys: bool,
) -> None:
    async def scene(scene: Scene) -> None:
        cluster = KEPT
        if has_own_keys:
            cluster = KEPT | {"spec": KEPT["spec"] | {"sealingSecretName": "own"}}
            data = {"sealing-keys": base64.b64encode(new_key_file().encode()).decode()}
            metadata = {"namespace": "bars", "name": "own"}
            scene.server.put({"kind": "Secret", "metadata": metadata, "data": data})
        else:
            claim = (await create(scene))["spec"]["volumeClaimTemplates"][0]
            del claim["metadata"]["annotations"]["bitebyte.io/key-secret"]
            await delete_but_keep_volumes(scene, claim)
        assert not mounts_the_key(await create(scene, cluster))
        assert SECRET[2] not in status_of(scene)

    run_scene(scene)


def test_no_pod_starts_before_the_key_is_stored() -> None:
    def refuse_secrets(method: str, path: str) -> None:
        if method == "POST" and path.endswith("/secrets"):
            raise Refused(403, "Forbidden", "exceeded quota")

    async def scene(scene: Scene) -> None:
        scene.server.before = refuse_secrets
        scene.server.put(KEPT)
        await scene.work_until(lambda: scene.reconcile_count("error") >= 8)
        assert f"rejected Secret {SECRET[2]}" in status_of(scene)
        assert scene.server.get("StatefulSet", *KEY) is None

    run_scene(scene)


def test_a_deleted_secret_is_recreated_from_a_running_member() -> None:
    async def scene(scene: cluster_scene.Scene) -> None:
        await scene.make_secrets()
        await scene.execute(ApplyObjects((await scene.observe()).observed.objects_that_differ, 2))
        scene.cluster = replace(scene.cluster, has_generated_key=True)
        for ordinal in (0, 1):
            scene.run_pod(ordinal)
        scene.members.nodes["night-owl-1"].generated_keys = in_memory = new_key_file()
        missing = ObjectRef("Secret", SECRET[2])
        assert missing in (await scene.observe()).observed.objects_that_differ
        await scene.execute(ApplyObjects((missing,), 2))
        assert key_file(scene.server.get(*SECRET)).decode() == in_memory

    cluster_scene.run_scene(scene)
