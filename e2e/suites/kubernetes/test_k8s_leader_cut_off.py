"""The leader's machine is partitioned from either its peers or the control plane."""

import time

import pytest

from bitebyte_cluster.network import CONTROL_PLANE
from bitebyte_e2e.k8s import faults
from bitebyte_e2e.k8s.bar_cluster import BarCluster
from bitebyte_e2e.k8s.figures import Figures
from bitebyte_e2e.k8s.guests import GuestLoad
from bitebyte_e2e.k8s.session import Kubernetes
from bitebyte_e2e.k8s.steps import step
from bitebyte_e2e.waiting import wait_until

pytestmark = pytest.mark.part("kubernetes-failover", order=6)


def test_service_moves_to_a_new_leader_when_the_old_one_loses_its_peers(
    kubernetes: Kubernetes, night_owl: BarCluster, figures: Figures
) -> None:
    """The old leader still reaches the API server, so it could wrongly keep the Service."""
    guests = GuestLoad(night_owl, "cut-from-peers")
    with guests:
        old = night_owl.wait_leader()
        node = night_owl.node_of(old)
        address = night_owl.pods()[old]["status"]["podIP"]
        cut_ns = time.monotonic_ns()
        with step(f"{node}, where {old} leads, loses its peers but not the API server"):
            faults.cut_between(kubernetes.machines, node, night_owl)
        with step("the Service moves to another leader, and customers order"):
            recovery_s = guests.recovery_s(cut_ns)
            wait_until(
                lambda: night_owl.slice_address() not in {None, address},
                what="the Service leads elsewhere",
                timeout_s=30,
            )
            guests.wait_more()
            assert night_owl.slice_address() != address
        with step("the cut is healed"):
            kubernetes.machines.heal(node)
            night_owl.wait_ready()
        guests.wait_more()
    guests.check_invariants(pods=3)
    figures.record("leader cut off from its peers", first_order_s=round(recovery_s, 2))


def test_leader_keeps_serving_when_it_cannot_reach_the_api_server(
    kubernetes: Kubernetes, night_owl: BarCluster, figures: Figures
) -> None:
    guests = GuestLoad(night_owl, "cut-from-api")
    with guests:
        leader = night_owl.wait_leader()
        node = night_owl.node_of(leader)
        began_ns = time.monotonic_ns()
        with step(f"{node}, where {leader} leads, loses the control plane for 10 s"):
            # Drop only traffic to the API server, since customers' requests use this machine too.
            rule = ("-s", kubernetes.paths.network.pods, "-p", "tcp", "--dport", "6443")
            kubernetes.machines.iptables(node, "-t", "raw", "-I", "PREROUTING", *rule, "-j", "DROP")
            guests.workload.run_for(10)
        felt = guests.since(began_ns)
        assert night_owl.leader() == leader
        kubernetes.machines.heal(node)
        guests.wait_more()
    night_owl.wait_ready()
    guests.check_invariants(pods=3)
    figures.record(
        "leader cut off from the API server",
        gap_s=round(felt.gap_s, 3),
        failed_requests=felt.failures,
    )
    assert felt.failures == 0
    assert CONTROL_PLANE in kubernetes.machines.names
