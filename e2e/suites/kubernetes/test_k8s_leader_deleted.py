"""When the leader's pod is deleted gracefully, it transfers leadership first."""

import time

import pytest

from bitebyte_e2e.k8s.bar_cluster import BarCluster
from bitebyte_e2e.k8s.figures import Figures, check_time
from bitebyte_e2e.k8s.guests import GuestLoad
from bitebyte_e2e.k8s.steps import step
from bitebyte_e2e.waiting import wait_until

pytestmark = pytest.mark.part("kubernetes-failover", order=3)


GAP_S_MAX = 0.3


def test_graceful_deletion_of_the_leader_pod_fails_no_request(
    night_owl: BarCluster, figures: Figures
) -> None:
    guests = GuestLoad(night_owl, "leader-deleted")
    with guests:
        leader = night_owl.wait_leader()
        before = night_owl.uids()[leader]
        began_ns = time.monotonic_ns()
        with step(f"{leader}, which leads, is deleted with its grace period"):
            night_owl.api.delete("Pod", leader, night_owl.namespace)
            night_owl.wait_leader(other_than=leader)
        with step("a new pod takes its place"):
            wait_until(
                lambda: night_owl.uids().get(leader) not in {None, before},
                what=f"a new {leader}",
                timeout_s=90,
            )
            night_owl.wait_ready()
        felt = guests.since(began_ns)
        guests.wait_more()
    guests.check_invariants(pods=3)
    figures.record(
        "leader's pod deleted", gap_s=round(felt.gap_s, 3), failed_requests=felt.failures
    )
    assert felt.failures == 0
    check_time("longest time without an answer", felt.gap_s, GAP_S_MAX)
