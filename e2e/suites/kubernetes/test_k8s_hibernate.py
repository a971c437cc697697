"""Hibernates a cluster under load and wakes it again."""

from pathlib import Path

import pytest

from bitebyte_e2e.k8s.bar_cluster import BarCluster
from bitebyte_e2e.k8s.figures import Figures
from bitebyte_e2e.k8s.guests import GuestLoad
from bitebyte_e2e.k8s.namespace_user import NamespaceUser
from bitebyte_e2e.k8s.polling import poll_until
from bitebyte_e2e.k8s.repairs import expecting_repair, member_ids, wait_for_suggested_command
from bitebyte_e2e.k8s.session import Kubernetes
from bitebyte_e2e.k8s.steps import step

pytestmark = pytest.mark.part("kubernetes-operations", order=14)


def test_hibernated_cluster_wakes_with_every_order(
    kubernetes: Kubernetes, night_owl: BarCluster, figures: Figures, tmp_path: Path
) -> None:
    owner = NamespaceUser(kubernetes.api, kubernetes.paths, night_owl.namespace, tmp_path)
    guests, ids = GuestLoad(night_owl, "hibernate"), member_ids(night_owl)
    with guests:
        with step("all pods stop"):
            night_owl.patch(hibernated=True)
            poll_until(lambda: not night_owl.pods(), what="no pod is left", timeout_s=180)
        assert night_owl.condition("Degraded")[0] == "False"
        with expecting_repair(night_owl, guests, figures, "waking"):
            owner.type(wait_for_suggested_command(night_owl, "Available", "hibernated"))
    assert member_ids(night_owl) == ids
    guests.check_invariants(pods=3)
