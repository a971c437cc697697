"""The real StatefulSet controller and kubelet under a quota and with a missing image."""

from pathlib import Path

import pytest

from bitebyte_e2e.k8s.namespace_user import NamespaceUser
from bitebyte_e2e.k8s.polling import poll_until
from bitebyte_e2e.k8s.session import Kubernetes, NewCluster
from bitebyte_e2e.k8s.steps import step
from bitebyte_operator.decide import remedies
from bitebyte_operator.parsing import read_cluster

pytestmark = pytest.mark.part("kubernetes-operations", order=17)


def test_status_reports_an_exceeded_quota_and_a_missing_image(
    kubernetes: Kubernetes, new_cluster: NewCluster, tmp_path: Path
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
        command = remedies.retry_pod_creation(read_cluster(cluster.get()))
        assert command in found[2]
        NamespaceUser(api, kubernetes.paths, cluster.namespace, tmp_path).type(command)
        found = cluster.wait_condition("Degraded", "True", reason="PodCannotStart", timeout_s=180)
        assert image in found[2]
    cluster.delete()


def test_voter_gets_its_share_of_a_quota_back_from_a_joining_pod(
    kubernetes: Kubernetes, new_cluster: NewCluster
) -> None:
    cluster, api = new_cluster("full"), kubernetes.api
    metadata, spec = {"name": "three", "namespace": cluster.namespace}, {"hard": {"pods": "3"}}
    api.apply({"apiVersion": "v1", "kind": "ResourceQuota", "metadata": metadata, "spec": spec})
    cluster.apply()
    cluster.wait_ready()

    def voter_ids() -> set[str]:
        return {one["memberID"] for one in cluster.status["members"] if one["role"] != "Learner"}

    before = voter_ids()
    with step("the quota blocks a scale-up, and a volume is lost"):
        cluster.patch(replicas=5)
        cluster.wait_condition("Degraded", "True", reason="PodRejected", timeout_s=120)
        api.delete("PersistentVolumeClaim", "data-full-1", cluster.namespace)
        api.delete("Pod", "full-1", cluster.namespace)
    with step("the voter is replaced"):
        poll_until(lambda: before - voter_ids(), what="the lost voter is gone", timeout_s=240)
        cluster.patch(replicas=3)
        cluster.wait_ready()
    cluster.delete()
