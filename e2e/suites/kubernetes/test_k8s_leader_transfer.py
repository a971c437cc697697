"""Transfers leadership with the command line while customers order."""

import os
import time

import pytest

from bitebyte_cluster.commands import run
from bitebyte_e2e.k8s.bar_cluster import BarCluster
from bitebyte_e2e.k8s.figures import Figures, check_time, percentile
from bitebyte_e2e.k8s.guests import GuestLoad
from bitebyte_e2e.k8s.session import Kubernetes
from bitebyte_e2e.k8s.steps import step

pytestmark = pytest.mark.part("kubernetes-failover", order=2)


HAND_OVERS = int(os.environ.get("BITEBYTE_K8S_HAND_OVERS") or 9)
GAP_S_MAX = 0.3


def test_repeated_leadership_transfers_fail_no_request(
    kubernetes: Kubernetes, night_owl: BarCluster, figures: Figures
) -> None:
    kubectl = (kubernetes.paths.bin / "kubectl", f"--kubeconfig={kubernetes.paths.kubeconfig}")
    guests = GuestLoad(night_owl, "hand-over")
    gaps_s: list[float] = []
    failures = 0
    with guests:
        for _ in range(HAND_OVERS):
            leader = night_owl.wait_leader()
            typed_at, successor = (pod for pod in sorted(night_owl.pods()) if pod != leader)
            began_ns = time.monotonic_ns()
            with step(f"{leader} leads; in {typed_at} somebody types that {successor} shall"):
                command = ("exec", typed_at, "--", "bitebyte", "member", "transfer", successor)
                run(*kubectl, "-n", night_owl.namespace, *command)
                assert night_owl.wait_leader(other_than=leader) == successor
                guests.wait_more()
            felt = guests.since(began_ns)
            gaps_s.append(felt.gap_s)
            failures += felt.failures
    guests.check_invariants(pods=3)
    figures.record(
        "leadership handed over",
        times=HAND_OVERS,
        gap_p50_s=round(percentile(gaps_s, 50), 3),
        gap_max_s=round(max(gaps_s), 3),
        failed_requests=failures,
    )
    assert failures == 0
    check_time("longest time without an answer", max(gaps_s), GAP_S_MAX)
