"""A new cluster gets an encryption key, which lasts as long as its data and is never replaced."""

import base64

import pytest
from cluster_scene import Scene
from controller_scene import BAR, KEY, ControllerScene
from fake_api_server import Manifest, Refused
from msgspec.structs import replace

from bitebyte.service.kernel.encryption_keys import parse_keys
from bitebyte_operator.generated_key import new_key_file
from bitebyte_operator.model.observed import ObjectRef
from bitebyte_operator.model.steps import ApplyObjects

pytestmark = pytest.mark.part("components")


SECRET = ("Secret", "bars", "night-owl-encryption-key")
KEPT = BAR | {"spec": BAR["spec"] | {"deletionPolicy": "Retain"}}


async def create(scene: ControllerScene, cluster: Manifest = KEPT) -> Manifest:
    scene.server.put(cluster)
    await scene.work_until(lambda: scene.server.get("StatefulSet", *KEY))
    return scene.server.get("StatefulSet", *KEY) or {}


async def delete_but_keep_volumes(scene: ControllerScene, claim: Manifest) -> None:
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


def status_of(scene: ControllerScene) -> str:
    return str((scene.server.get("BarCluster", *KEY) or {}).get("status"))


async def test_a_recreated_barcluster_finds_the_key_of_its_volumes(
    operator: ControllerScene,
) -> None:
    first = await create(operator)
    generated = key_file(operator.server.get(*SECRET))
    assert parse_keys(generated).sealing is not None
    assert mounts_the_key(first)
    await delete_but_keep_volumes(operator, first["spec"]["volumeClaimTemplates"][0])
    assert mounts_the_key(await create(operator))
    assert key_file(operator.server.get(*SECRET)) == generated


async def test_no_key_is_generated_for_volumes_whose_key_is_lost(operator: ControllerScene) -> None:
    first = await create(operator)
    await delete_but_keep_volumes(operator, first["spec"]["volumeClaimTemplates"][0])
    operator.server.objects = {
        path: one for path, one in operator.server.objects.items() if one["kind"] != "Secret"
    }
    assert mounts_the_key(await create(operator))
    await operator.work_until(lambda: "does not generate another" in status_of(operator))
    assert operator.server.get(*SECRET) is None


@pytest.mark.parametrize("has_own_keys", [False, True], ids=["released volumes", "own keys"])
async def test_no_key_is_generated_for_older_volumes_or_with_user_supplied_keys(
    operator: ControllerScene, has_own_keys: bool
) -> None:
    cluster = KEPT
    if has_own_keys:
        cluster = KEPT | {"spec": KEPT["spec"] | {"sealingSecretName": "own"}}
        data = {"sealing-keys": base64.b64encode(new_key_file().encode()).decode()}
        metadata = {"namespace": "bars", "name": "own"}
        operator.server.put({"kind": "Secret", "metadata": metadata, "data": data})
    else:
        claim = (await create(operator))["spec"]["volumeClaimTemplates"][0]
        del claim["metadata"]["annotations"]["bitebyte.io/key-secret"]
        await delete_but_keep_volumes(operator, claim)
    assert not mounts_the_key(await create(operator, cluster))
    assert SECRET[2] not in status_of(operator)


async def test_no_pod_starts_before_the_key_is_stored(operator: ControllerScene) -> None:
    def refuse_secrets(method: str, path: str) -> None:
        if method == "POST" and path.endswith("/secrets"):
            raise Refused(403, "Forbidden", "exceeded quota")

    operator.server.before = refuse_secrets
    operator.server.put(KEPT)
    await operator.work_until(lambda: operator.reconcile_count("error") >= 8)
    assert f"rejected Secret {SECRET[2]}" in status_of(operator)
    assert operator.server.get("StatefulSet", *KEY) is None


async def test_a_deleted_secret_is_recreated_from_a_running_member(
    scene: Scene,
) -> None:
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
