"""The real StatefulSet controller and kubelet fail to start a cluster, and the status says why."""

import pytest

from bitebyte_e2e.k8s.session import Kubernetes, NewCluster
from bitebyte_e2e.k8s.steps import step

pytestmark = pytest.mark.part("kubernetes-operations", order=17)


def test_status_reports_an_exceeded_quota_and_a_missing_image(
    kubernetes: Kubernetes, new_cluster: NewCluster
) -> None:
    cluster, api = new_cluster("owl"), kubernetes.api
    image = "localhost/bitebyte-postgres:no-such-tag"
    metadata = {"name": "small", "namespace": cluster.namespace}
    spec = {"hard": {"pods": "0"}}
    api.apply({"apiVersion": "v1", "kind": "ResourceQuota", "metadata": metadata, "spec": spec})
    with step("the quota is named"):
        cluster.apply(replicas=1, postgres={"image": image})
        found = cluster.wait_condition("Degraded", "True", reason="PodRejected", timeout_s=120)
        assert "quota: small" in found[2]
    with step("the image is named"):
        api.delete("ResourceQuota", "small", cluster.namespace)
        found = cluster.wait_condition("Degraded", "True", reason="PodCannotStart", timeout_s=180)
        assert image in found[2]
    cluster.delete()
