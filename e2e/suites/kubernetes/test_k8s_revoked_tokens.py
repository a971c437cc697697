"""Guests can order after a failover in which no member may write the leader's EndpointSlice."""

from pathlib import Path

import pytest

from bitebyte_e2e.k8s.bar_cluster import BarCluster
from bitebyte_e2e.k8s.guests import GuestLoad
from bitebyte_e2e.k8s.namespace_user import NamespaceUser
from bitebyte_e2e.k8s.session import Kubernetes
from bitebyte_e2e.k8s.steps import step
from bitebyte_e2e.waiting import wait_until
from bitebyte_operator.decide import remedies
from bitebyte_operator.parsing import read_cluster

pytestmark = pytest.mark.part("kubernetes-operations", order=19)


def test_operator_publishes_a_leader_whose_token_was_revoked(
    kubernetes: Kubernetes, night_owl: BarCluster, tmp_path: Path
) -> None:
    owner = NamespaceUser(kubernetes.api, kubernetes.paths, night_owl.namespace, tmp_path)
    guests = GuestLoad(night_owl, "revoked-tokens")
    with guests:
        leader = night_owl.wait_leader()
        with step("the ServiceAccount is deleted, and then the leader's pod"):
            owner.type(f"kubectl -n {night_owl.namespace} delete serviceaccount {night_owl.name}")
            logs = f"kubectl -n {night_owl.namespace} logs {leader} -c node"
            wait_until(lambda: "answered 401" in owner.type(logs), what="the token is rejected")
            night_owl.api.delete("Pod", leader, night_owl.namespace)
        with step("guests order through the Service, and the cause is reported"):
            *_, message = night_owl.wait_condition("Degraded", "True", reason="RouteBroken")
            assert (
                f"//{night_owl.slice_address()}:" in night_owl.pod_urls()[night_owl.wait_leader()]
            )
            guests.wait_more()
        with step("the recommended command ends the problem"):
            command = remedies.restart_members(read_cluster(night_owl.get()))
            assert command in message
            owner.type(command)
            night_owl.wait_ready()
    guests.check_invariants(pods=3)
