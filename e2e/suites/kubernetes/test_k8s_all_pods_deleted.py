"""Confirmed orders survive the deletion of all pods at once."""

import time
from pathlib import Path

import pytest

from bitebyte_cluster.machines import container_pids
from bitebyte_e2e.k8s.bar_cluster import BarCluster
from bitebyte_e2e.k8s.figures import Figures
from bitebyte_e2e.k8s.guests import GuestLoad
from bitebyte_e2e.k8s.steps import step
from bitebyte_e2e.waiting import wait_until

pytestmark = pytest.mark.part("kubernetes-failover", order=8)


def test_orders_survive_the_deletion_of_every_pod(night_owl: BarCluster, figures: Figures) -> None:
    guests = GuestLoad(night_owl, "all-pods-deleted")
    with guests:
        before = night_owl.uids()
        old = [night_owl.container_id(pod, "node") for pod in before]
        with step("every pod is deleted without grace"):
            deleted_ns = time.monotonic_ns()
            for pod in before:
                night_owl.api.delete("Pod", pod, night_owl.namespace, grace_s=0)
        with step("the old members end, which still serve for a moment, and customers order again"):
            wait_until(
                lambda: not any(map(container_pids, old)), what="they are gone", timeout_s=120
            )
            recovery_s = guests.recovery_s(deleted_ns)
        with step("the cluster is Ready with three new pods"):
            night_owl.wait_ready()
            assert not set(before.values()) & set(night_owl.uids().values())
        with step("no database was used by an old pod and a new one at the same time"):
            for pod in night_owl.pods():
                assert has_lock_file(night_owl, pod), f"{pod}: another server has removed it"
        guests.wait_more()
    guests.check_invariants(pods=3)
    figures.record("all pods deleted", first_order_s=round(recovery_s, 1))


def has_lock_file(cluster: BarCluster, pod: str) -> bool:
    """Returns whether postmaster.pid exists. An exiting server deletes that file even if another
    server wrote it."""
    pid = container_pids(cluster.container_id(pod, "postgres"))[0]
    return Path(f"/proc/{pid}/root/var/lib/bitebyte/postgres/postmaster.pid").exists()
