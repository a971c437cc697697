"""Rotates both CAs under load, with real kubelets delivering the Secrets."""

import time

import pytest

from bitebyte_e2e.k8s.bar_cluster import BarCluster
from bitebyte_e2e.k8s.figures import Figures
from bitebyte_e2e.k8s.guests import GuestLoad
from bitebyte_e2e.k8s.polling import poll_until
from bitebyte_e2e.k8s.steps import step
from bitebyte_operator.rotation.rotator import ROTATE, ROTATED

pytestmark = pytest.mark.part("kubernetes-operations", order=1)


def test_ca_rotation_restarts_no_pod_and_fails_no_request(
    night_owl: BarCluster, figures: Figures
) -> None:
    api, namespace = night_owl.api, night_owl.namespace
    old, pods = trusted(night_owl), night_owl.uids()
    guests = GuestLoad(night_owl, "certificates")
    with guests, step("a rotation is ordered, and its three steps reach every pod"):
        began_ns = time.monotonic_ns()
        order = {"metadata": {"annotations": {ROTATE: str(began_ns)}}}
        api.patch("BarCluster", night_owl.name, namespace, order)
        poll_until(
            lambda: night_owl.get()["metadata"]["annotations"].get(ROTATED) == str(began_ns),
            what="the rotation is done",
            timeout_s=900,
        )
        took_s, felt = (time.monotonic_ns() - began_ns) / 1e9, guests.since(began_ns)
    assert night_owl.uids() == pods
    assert not old & trusted(night_owl)
    with step("a new pod is accepted by those that ran all the time"):
        pod = min(pods.keys() - {night_owl.wait_leader()})
        api.delete("Pod", pod, namespace)
        poll_until(
            lambda: night_owl.uids().get(pod) not in (None, pods[pod]),
            what="a new pod",
            timeout_s=300,
        )
        night_owl.wait_ready()
    guests.check_invariants(pods=3)
    figures.record(
        "rotation of certificates",
        took_s=round(took_s, 1),
        gap_s=round(felt.gap_s, 3),
        failed_requests=felt.failures,
    )
    assert felt.failures == 0


def trusted(bar: BarCluster) -> set[str]:
    found = (
        bar.api.get("Secret", f"{bar.name}-{one}-tls", bar.namespace) for one in ("peer", "admin")
    )
    return {one["data"]["ca.crt"] for one in found if one is not None}
