"""Scales a cluster up and down under load."""

import time

import pytest

from bitebyte_e2e.k8s.figures import Figures
from bitebyte_e2e.k8s.guests import GuestLoad
from bitebyte_e2e.k8s.session import NewCluster
from bitebyte_e2e.k8s.steps import step

pytestmark = pytest.mark.part("kubernetes-operations", order=5)


SIZES = (1, 3, 5, 3)
"""`test_k8s_scale_down_leader.py` covers the step from three members to one."""


def test_scaling_under_load_loses_nothing(new_cluster: NewCluster, figures: Figures) -> None:
    cluster = new_cluster("growing")
    with step(f"a cluster of {SIZES[0]} is Ready"):
        cluster.apply(replicas=SIZES[0])
        cluster.wait_ready()
    guests = GuestLoad(cluster, "scale")
    with guests:
        for size in SIZES[1:]:
            began_ns = time.monotonic_ns()
            with step(f"the spec says {size}; the cluster becomes Ready with {size} voters"):
                cluster.patch(replicas=size)
                cluster.wait_ready()
            felt = guests.since(began_ns)
            figures.record(
                f"scale to {size}",
                took_s=round((time.monotonic_ns() - began_ns) / 1e9, 1),
                gap_s=round(felt.gap_s, 3),
                failed_requests=felt.failures,
                confirmed=felt.confirmed,
            )
            guests.wait_more()
    guests.check_invariants(pods=SIZES[-1])
    assert guests.history.unknown == []
    cluster.delete()
