"""Shared steps of the repair scenarios: read the status, time the recovery, count the volumes."""

import contextlib
import re
import time
from collections.abc import Generator

from bitebyte_e2e.k8s.bar_cluster import CHANGE_TIMEOUT_S, BarCluster
from bitebyte_e2e.k8s.figures import Figures
from bitebyte_e2e.k8s.guests import GuestLoad
from bitebyte_e2e.k8s.polling import poll_until
from bitebyte_e2e.k8s.steps import report_observation
from bitebyte_e2e.waiting import WaitExpired


def member_ids(cluster: BarCluster) -> dict[str, str]:
    """Maps each pod name to its member id."""
    return {one["name"]: one["memberID"] for one in cluster.status["members"]}


def volume_names(cluster: BarCluster) -> dict[str, str]:
    """Maps each pod name to the name of its PersistentVolume."""
    claims = cluster.api.list("PersistentVolumeClaim", cluster.namespace, cluster.selector)
    return {
        claim["metadata"]["name"].removeprefix("data-"): claim["spec"].get("volumeName", "")
        for claim in claims
    }


def wait_for_suggested_command(cluster: BarCluster, condition: str, holding: str) -> str:
    """Waits until the condition's message suggests a command that contains `holding`, and
    returns it."""

    def found() -> str | None:
        told = cluster.condition(condition)[2]
        match = re.search(rf"kubectl .*{re.escape(holding)}.*", told)
        if match:
            report_observation(told)
        return match[0] if match else None

    try:
        return poll_until(found, what=f"{condition} tells of {holding}")
    except WaitExpired as problem:
        raise WaitExpired(f"{problem}: {cluster.condition(condition)}") from None


def wait_replaced(cluster: BarCluster, *old_ids: str) -> None:
    """Waits until none of these ids is a member and the cluster is ready."""
    poll_until(
        lambda: not set(old_ids) & set(member_ids(cluster).values()),
        what=f"members {old_ids} have left",
        timeout_s=CHANGE_TIMEOUT_S,
    )
    cluster.wait_ready()


@contextlib.contextmanager
def expecting_repair(
    cluster: BarCluster, guests: GuestLoad, figures: Figures, what: str, *, deleted: str = ""
) -> Generator[None]:
    """Wraps a fault, waits for full redundancy and records the recovery time. Fails if a volume
    was deleted, except that of the pod `deleted`, which the fault itself destroys."""
    before = {volume for pod, volume in volume_names(cluster).items() if pod != deleted}
    began_ns = time.monotonic_ns()
    yield
    status = cluster.wait_ready()
    healed_s = (time.monotonic_ns() - began_ns) / 1e9
    assert status["faultTolerance"] == status["voters"] // 2
    guests.wait_more()
    for name in before - set(volume_names(cluster).values()):
        volume = cluster.api.get("PersistentVolume", name)
        assert volume is not None, f"volume {name} was deleted unasked"
        assert volume["spec"]["persistentVolumeReclaimPolicy"] == "Retain"
        assert volume["metadata"]["labels"]["bitebyte.io/kept-for"] == cluster.name
    felt = guests.since(began_ns)
    figures.record(
        what,
        full_redundancy_s=round(healed_s, 1),
        gap_s=round(felt.gap_s, 2),
        failed_requests=felt.failures,
        confirmed=felt.confirmed,
    )
