"""When volumes fill up, the cluster stops writing in time and recommends a command. With
`storage.growUpTo`, the volumes grow automatically."""

from pathlib import Path

import pytest

from bitebyte_e2e.k8s.figures import Figures
from bitebyte_e2e.k8s.guests import GuestLoad
from bitebyte_e2e.k8s.namespace_user import NamespaceUser
from bitebyte_e2e.k8s.repairs import expecting_repair, member_ids, wait_for_suggested_command
from bitebyte_e2e.k8s.session import Kubernetes, NewCluster
from bitebyte_e2e.k8s.sized_volumes import SizedVolumes
from bitebyte_e2e.k8s.steps import step
from bitebyte_e2e.waiting import wait_until

pytestmark = pytest.mark.part("kubernetes-storage", order=8)


MIB = 1024**2


def test_full_volumes_grow_while_the_pods_run(
    kubernetes: Kubernetes, new_cluster: NewCluster, figures: Figures, tmp_path: Path
) -> None:
    cluster = new_cluster("full")
    owner = NamespaceUser(kubernetes.api, kubernetes.paths, cluster.namespace, tmp_path)
    volumes = SizedVolumes(kubernetes, cluster.namespace)

    def sizes() -> set[str]:
        claims = kubernetes.api.list("PersistentVolumeClaim", cluster.namespace)
        return {claim["status"]["capacity"]["storage"] for claim in claims}

    with volumes.offered("600Mi"):
        cluster.apply(storage={"size": "600Mi", "storageClassName": volumes.class_name})
        cluster.wait_ready()
        guests, uids, ids = GuestLoad(cluster, "full-volume"), cluster.uids(), member_ids(cluster)
        with guests:
            with (
                step("all volumes are full"),
                expecting_repair(cluster, guests, figures, "all volumes full"),
            ):
                for node in kubernetes.machines.nodes:
                    volumes.fill(node, leaving_bytes=20 * MIB)
                command = wait_for_suggested_command(cluster, "Available", "size")
                assert cluster.condition("Available")[:2] == ("False", "VolumeFull")
                owner.type(command)
                wait_until(lambda: sizes() == {"1Gi"}, what="all have grown", timeout_s=120)
            cluster.patch(storage={"growUpTo": "1500Mi"})
            with (
                step("the leader's is full again"),
                expecting_repair(
                    cluster, guests, figures, "the leader's volume full, with a policy"
                ),
            ):
                volumes.fill(cluster.node_of(cluster.wait_leader()), leaving_bytes=20 * MIB)
                wait_until(lambda: sizes() == {"1500Mi"}, what="all have grown", timeout_s=120)
        assert (cluster.uids(), member_ids(cluster)) == (uids, ids)
        guests.check_invariants(pods=3)
