"""When two operators watch a cluster, one owns it until it stops responding."""

from cluster_scene import Scene, utc_now
from controller_scene import BAR, KEY
from decide_builders import NOW_S, barcluster, decided, previous_status, reasons
from msgspec.structs import replace

from bitebyte_operator.backups.runner import BackupRunner
from bitebyte_operator.decide.operator_conflict import EXPIRES_AFTER_S, challenge_condition
from bitebyte_operator.events import EventPoster
from bitebyte_operator.ownership import CHALLENGE_EVERY_S, OWNER, TAKE_OVER_S, Ownership
from bitebyte_operator.parsing import read_cluster
from bitebyte_operator.resources.naming import Manifest
from bitebyte_operator.resources.owned import OperatorEnvironment, owned_objects
from bitebyte_operator.status import read_status, status_patch


class Operator:
    def __init__(self, scene: Scene, namespace: str) -> None:
        self._scene = scene
        self.operator_environment = OperatorEnvironment(operator_namespace=namespace)
        self.events = EventPoster(scene.kube, instance=namespace, now_s=lambda: NOW_S)
        self._ownership = Ownership(
            scene.kube,
            self.events,
            self.operator_environment,
            now_s=lambda: NOW_S + scene.clock_s,
            monotonic=lambda: scene.clock_s,
        )

    async def owns(self) -> bool:
        return await self._ownership.claim(stored(self._scene)) is not None


def stored(scene: Scene) -> Manifest:
    found = scene.server.get("BarCluster", *KEY)
    assert found is not None
    return found


def test_owner_answers_a_challenge_and_clears_the_conflict_once_challenges_stop() -> None:
    before = previous_status()
    asked = challenge_condition(barcluster(), "a/first", "b/second", NOW_S)
    found = decided(status=replace(before, conditions=(*before.conditions, asked)))
    assert reasons(found)["OperatorConflict"] == ("True", "SecondOperator")
    assert reasons(found)["Ready"] == ("True", "AllReady")
    later = decided(status=found.status, now_s=NOW_S + EXPIRES_AFTER_S)
    assert "OperatorConflict" not in reasons(later)


async def test_a_second_operator_takes_over_only_from_a_silent_owner(scene: Scene) -> None:
    scene.server.put(BAR)
    first, second = Operator(scene, "a"), Operator(scene, "b")
    assert await first.owns()
    assert not await second.owns()
    assert not await second.owns()
    answered = decided(status=read_status(stored(scene))).status
    await scene.kube.apply_status(status_patch(read_cluster(stored(scene)), answered))

    scene.clock_s += CHALLENGE_EVERY_S
    assert not await second.owns()
    assert not await second.owns()
    scene.clock_s += TAKE_OVER_S
    assert await second.owns()
    assert read_status(stored(scene)).condition("OperatorConflict") is None
    assert not await first.owns()


async def test_the_operator_of_an_older_release_keeps_its_cluster_and_its_backups(
    scene: Scene,
) -> None:
    cluster = read_cluster(scene.server.put(BAR))
    upgraded, other = Operator(scene, "a"), Operator(scene, "b")
    for one in owned_objects(
        cluster, cluster_id="1", replicas=1, environment=upgraded.operator_environment
    ):
        scene.server.put(one)
    assert not await other.owns()

    scene.server.calls.clear()
    backups = BackupRunner(scene.kube, other.events, utc_now, other.operator_environment)
    metadata = {"namespace": "bars", "name": "now", "creationTimestamp": "2026-01-01T00:00:00Z"}
    backup = {"kind": "BarBackup", "metadata": metadata, "spec": {"cluster": "night-owl"}}
    await backups.reconcile_backup(scene.server.put(backup))
    assert scene.server.writes == []

    assert await upgraded.owns()
    assert stored(scene)["metadata"]["annotations"] == {OWNER: "a/bitebyte-operator"}
