"""Messages during an outage or a replacement are accurate and recommend nothing destructive."""

import pytest
from cluster_scene import Scene
from decide_builders import (
    NO_LEADER,
    barcluster,
    claim,
    decided,
    in_progress,
    message,
    observation,
    pod,
    pods,
    previous_status,
    settled,
    voter,
)
from msgspec.structs import replace
from test_kubectl_bar import ALIVE, cluster_state_with

from bitebyte_kubectl.advice import ADVICE
from bitebyte_kubectl.explain import explanation
from bitebyte_kubectl.status_tables import format_status
from bitebyte_operator.model.admin_requests import AdminRequests
from bitebyte_operator.model.status import Recovery
from bitebyte_operator.model.steps import ReleaseClaim
from bitebyte_operator.resources.naming import KEPT_FOR


@pytest.mark.parametrize("is_released", [False, True])
async def test_a_replacement_sees_the_volume_of_a_member_without_a_pod(
    scene: Scene, is_released: bool
) -> None:
    """A released PVC briefly outlives its pod."""

    labels = {KEPT_FOR: "night-owl"} if is_released else {}
    scene.server.put(
        {
            "apiVersion": "v1",
            "kind": "PersistentVolume",
            "metadata": {"name": "pv-2", "namespace": "", "labels": labels},
            "spec": {
                "claimRef": {"uid": "claim-uid-2"},
                "persistentVolumeReclaimPolicy": "Retain",
            },
        }
    )
    ordered = replace(barcluster(), requests=AdminRequests(replace="102"))
    claims = [claim(0), claim(1), claim(2, volume_name="pv-2", is_deleting=is_released)]
    seen = observation(
        pods(2), [voter(0), voter(1), voter(2, healthy=False)], claims=claims, replicas=3
    )
    found = decided(ordered, await scene.observer.volumes.inspect(ordered, seen))
    reported = " ".join(one.message for one in found.status.conditions)
    assert "permission" not in reported
    assert "--force" not in reported
    assert "inspected" not in reported
    assert isinstance(found.step, ReleaseClaim) is not is_released


def test_with_two_empty_volumes_no_repair_is_promised() -> None:
    empty = [pod(n, ready=False, answers=True, id=f"90{n}", state="outsider") for n in (1, 2)]
    survivor = pod(0, ready=False, answers=True)
    survivor = replace(survivor, identity=replace(survivor.identity, last_term=4, last_index=900))
    repair = in_progress("Repair", "night-owl-1", message="night-owl-1 is catching up.")
    found = settled(
        observed=observation([survivor, *empty], NO_LEADER),
        status=previous_status(operation=repair),
    )
    assert message(found, "Progressing") == "Repairing is suspended until quorum is restored."
    shown = replace(cluster_state_with(), status=found.status)
    explained, screen = explanation(shown, ALIVE, None), format_status(shown, ALIVE)
    assert "is NOT accepting orders" in explained
    assert "night-owl-1 (it restarted with an empty volume)" in explained
    assert "kubectl bar recover owl" in explained
    assert ADVICE["Repairing"].outlook not in explained
    assert "1 of 3 voters are reachable, but quorum requires 2.\n" in screen
    assert "Unavailable: night-owl-1, night-owl-2.\n" in screen
    assert "annotate" not in screen
    assert "kubectl bar explain owl" in screen
    assert "catching up" not in explained + screen


ALL_DELETED = [claim(n, is_deleting=True) for n in range(3)]


def test_only_one_deleted_volume_is_offered_for_replacement():
    text = message(decided(barcluster(), observation(claims=ALL_DELETED)), "Degraded")
    assert text.count("has been deleted") == 3
    assert text.count("--force") == 1


@pytest.mark.parametrize(
    ("first", "is_healthy"),
    [([], True), ([pod(0, deleting=True)], True), ([pod(0, id="900", state="outsider")], False)],
    ids=["gone", "stopping", "empty"],
)
def test_next_deleted_volume_waits_for_the_previous_replacement(first, is_healthy):
    members = [voter(0, healthy=is_healthy), voter(1), voter(2)]
    seen = observation([*first, pod(1), pod(2)], members, leader=1, claims=ALL_DELETED)
    text = message(decided(barcluster(), seen), "Degraded")
    assert text.count("Keep the pod running") == 2
    assert "--force" not in text


def test_lost_quorum_does_not_hide_that_the_last_pvc_is_deleted():
    empty = [pod(n, ready=False, answers=True, id=f"90{n}", state="outsider") for n in (1, 2)]
    claims = [claim(0, is_deleting=True), claim(1), claim(2)]
    seen = observation([pod(0, ready=False, answers=True), *empty], NO_LEADER, claims=claims)
    found = settled(observed=seen)
    assert "The PVC of night-owl-0 has been deleted" in message(found, "Degraded")
    assert "deleted-pvc.md" in message(found, "Available")
    assert "kubernetes-recovery.md" not in message(found, "Degraded")


def test_recovery_names_a_pod_that_cannot_start():
    recovery = Recovery(
        token="12ab",
        survivor="night-owl-0",
        member_id="100",
        previous_cluster_id="1",
        started_s=0,
        is_fenced=True,
    )
    status = previous_status(operation=in_progress("Recover", "night-owl-0"))
    seen = observation([pod(n, ready=False, waiting="ErrImagePull") for n in range(3)], NO_LEADER)
    found = decided(barcluster(), seen, replace(status, recovery=recovery))
    explained = explanation(replace(cluster_state_with(), status=found.status), ALIVE, None)
    assert "night-owl-0 cannot start: its image cannot be pulled" in explained
    assert "fix or revert the spec" in explained
