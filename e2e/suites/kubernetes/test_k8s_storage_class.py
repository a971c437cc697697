"""A running cluster whose volumes cannot be expanded migrates to larger ones of another class."""

import pytest

from bitebyte_e2e.k8s.figures import Figures
from bitebyte_e2e.k8s.guests import GuestLoad
from bitebyte_e2e.k8s.repairs import (
    expecting_repair,
    member_ids,
    wait_for_suggested_command,
    wait_replaced,
)
from bitebyte_e2e.k8s.session import Kubernetes, NewCluster
from bitebyte_e2e.k8s.steps import step

pytestmark = pytest.mark.part("kubernetes-storage", order=2)


def test_members_migrate_to_a_new_storage_class_and_old_volumes_are_retained(
    kubernetes: Kubernetes, new_cluster: NewCluster, figures: Figures
) -> None:
    api, cluster = kubernetes.api, new_cluster("moves")
    api.delete("StorageClass", "faster")
    cluster.apply()
    cluster.wait_ready()
    guests, ids, uids = GuestLoad(cluster, "storage-class"), member_ids(cluster), cluster.uids()
    with guests:
        with step("neither a size that cannot be, nor a class that is not there, stops a pod"):
            cluster.patch(storage={"size": "2Gi"})
            cluster.wait_condition("Degraded", "True", reason="VolumeCannotGrow", timeout_s=120)
            wait_for_suggested_command(cluster, "Degraded", "bitebyte.io/replace")
            cluster.patch(storage={"storageClassName": "faster"})
            cluster.wait_condition(
                "Progressing", "False", reason="StorageChangeRefused", timeout_s=120
            )
        assert cluster.uids() == uids
        with (
            step("the class is there"),
            expecting_repair(cluster, guests, figures, "another storage class"),
        ):
            api.create(api.get("StorageClass", "local") | {"metadata": {"name": "faster"}})
            wait_replaced(cluster, *ids.values())
    claims = api.list("PersistentVolumeClaim", cluster.namespace)
    found = [(one["spec"]["storageClassName"], one["status"]["capacity"]) for one in claims]
    assert found == [("faster", {"storage": "2Gi"})] * 3
    guests.check_invariants(pods=3)
