"""What people read during an outage or a replacement is true, and destroys nothing."""

import pytest
from decide_looks import (
    NO_LEADER,
    bar,
    claim,
    decided,
    look,
    message,
    pod,
    pods,
    remembered,
    settled,
    under_way,
    voter,
)
from msgspec.structs import replace
from small_bar import Scene, play
from test_kubectl_bar import ALIVE, bar_with

from bitebyte_kubectl.advice import ADVICE
from bitebyte_kubectl.explain import explanation
from bitebyte_kubectl.status_tables import format_status
from bitebyte_operator.model import ReleaseClaim
from bitebyte_operator.model.admin_requests import AdminRequests
from bitebyte_operator.resources.naming import KEPT_FOR


@pytest.mark.parametrize("is_released", [False, True])
def test_a_replacement_sees_the_volume_of_a_member_without_a_pod(is_released: bool) -> None:
    """A released claim outlives its pod for a moment."""

    async def scene(scene: Scene) -> None:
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
        ordered = replace(bar(), orders=AdminRequests(replace="102"))
        claims = [claim(0), claim(1), claim(2, volume_name="pv-2", is_deleting=is_released)]
        seen = look(
            pods(2), [voter(0), voter(1), voter(2, healthy=False)], claims=claims, replicas=3
        )
        found = decided(ordered, await scene.observer.volumes.inspect(ordered, seen))
        told = " ".join(one.message for one in found.status.conditions)
        assert "permission" not in told
        assert "--force" not in told
        assert "inspected" not in told
        assert isinstance(found.step, ReleaseClaim) is not is_released

    play(scene)


def test_with_two_empty_volumes_no_repair_is_promised() -> None:
    empty = [pod(n, ready=False, answers=True, id=f"90{n}", state="outsider") for n in (1, 2)]
    repair = under_way("Repair", "night-owl-1", message="night-owl-1 is catching up.")
    found = settled(
        observed=look([pod(0, ready=False, answers=True), *empty], NO_LEADER),
        status=remembered(operation=repair),
    )
    assert message(found, "Progressing") == "Repairing is suspended until quorum is restored."
    shown = replace(bar_with(), status=found.status)
    explained, screen = explanation(shown, ALIVE, None), format_status(shown, ALIVE)
    assert "is NOT accepting orders" in explained
    assert "night-owl-1 (it restarted with an empty volume)" in explained
    assert "kubectl bar recover owl" in explained
    assert ADVICE["Repairing"].outlook not in explained
    assert "1 of 3 voters are reachable, but quorum requires 2.\n" in screen
    assert "kubectl bar explain owl" in screen
    assert "catching up" not in explained + screen
