"""The leader is paused with SIGSTOP and resumes unaware that it has been replaced."""

import signal
import time

import pytest

from bitebyte_e2e.k8s import faults
from bitebyte_e2e.k8s.bar_cluster import BarCluster
from bitebyte_e2e.k8s.figures import Figures
from bitebyte_e2e.k8s.guests import GuestLoad
from bitebyte_e2e.k8s.steps import step
from bitebyte_e2e.waiting import wait_until

pytestmark = pytest.mark.part("kubernetes-failover", order=4)


def test_resumed_leader_becomes_a_follower_and_no_order_is_lost(
    night_owl: BarCluster, figures: Figures
) -> None:
    guests = GuestLoad(night_owl, "leader-frozen")
    with guests:
        frozen = night_owl.wait_leader()
        frozen_ns = time.monotonic_ns()
        with step(f"{frozen}, which leads, is stopped with SIGSTOP"):
            faults.signal_node_process(night_owl, frozen, signal.SIGSTOP)
        with step("another one leads, and customers order"):
            leader = night_owl.wait_leader(other_than=frozen)
            recovery_s = guests.recovery_s(frozen_ns)
            guests.wait_more()
        with step("the old leader wakes, and follows"):
            faults.signal_node_process(night_owl, frozen, signal.SIGCONT)
            url = night_owl.pod_urls()[frozen]
            wait_until(
                lambda: (
                    (night_owl.view(url) or {}).get("leader_id") is not None
                    and (night_owl.view(url) or {})["node"]["role"] == "follower"
                ),
                what=f"{frozen} follows",
                timeout_s=60,
            )
            assert night_owl.leader() == leader
        guests.wait_more()
    night_owl.wait_ready()
    guests.check_invariants(pods=3)
    figures.record("leader frozen", first_order_s=round(recovery_s, 2))
