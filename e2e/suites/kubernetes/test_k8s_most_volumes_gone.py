"""After two of three volumes are lost, the documented recovery rebuilds the cluster with all the
data on the third, even if its PVC has been deleted too."""

import json
import re
from pathlib import Path

import pytest

from bitebyte_e2e.api.bar import open_bar
from bitebyte_e2e.api.client import Client
from bitebyte_e2e.k8s.bar_cluster import BarCluster
from bitebyte_e2e.k8s.namespace_user import NamespaceUser
from bitebyte_e2e.k8s.operator_install import OperatorInstall, ensure_namespace
from bitebyte_e2e.k8s.session import Kubernetes
from bitebyte_e2e.k8s.steps import step
from bitebyte_e2e.manual.walkthrough import REPOSITORY, commands
from bitebyte_e2e.waiting import wait_until
from bitebyte_operator.decide import remedies

pytestmark = pytest.mark.part("kubernetes-storage", order=4)


NAMESPACE, NAME = "bar", "night-owl"
INSTALL = (
    f"helm install {NAME} charts/bitebyte --namespace {NAMESPACE}"
    " --set image.tag=dev,postgres.image.tag=dev"
)


def test_documented_recovery_rebuilds_the_cluster_from_its_last_volume(
    kubernetes: Kubernetes, operator: OperatorInstall, tmp_path: Path
) -> None:
    del operator
    ensure_namespace(kubernetes.api, NAMESPACE)
    kubernetes.namespaces.add(NAMESPACE)
    (tmp_path / "helm").symlink_to(kubernetes.helm)
    owner = NamespaceUser(kubernetes.api, kubernetes.paths, NAMESPACE, tmp_path)
    cluster = BarCluster(kubernetes.api, NAMESPACE, NAME)
    with step("a bar is open"):
        owner.type(INSTALL)
        before = cluster.wait_ready()
        with Client(cluster.service_url()) as client:
            bar = open_bar(client, slug="survivor")
    with step("two of its volumes are deleted with their pods, at once, and the third PVC too"):
        owner.type(f"kubectl --namespace {NAMESPACE} delete pvc/data-{NAME}-0 --wait=false")
        lost = " ".join(f"pvc/data-{NAME}-{n} pod/{NAME}-{n}" for n in (1, 2))
        owner.type(f"kubectl --namespace {NAMESPACE} delete {lost}")
    said: dict[str, str] = {}
    administrator = {"KUBECONFIG": str(kubernetes.paths.kubeconfig)}
    for page, cue in (
        (remedies.DELETED_PVC, f"save the data of {NAME}-0:"),
        (remedies.RECOVERY, f"rebuild the cluster from {NAME}-0"),
    ):
        wait_until(
            lambda cue=cue: cue in cluster.condition("Available")[2], what=f"advice to {cue}"
        )
        assert page in cluster.condition("Available")[2]
        for command in commands(REPOSITORY / page):
            user = administrator if '"pv/' in command.text else {}
            with step(command.text):
                shown = owner.type(command.text, timeout_s=900, **said, **user)
            if found := re.fullmatch(r"pvc-\S+", shown.strip()):
                said["VOLUME"] = found[0]
            if found := re.search(r"--confirm (\S+)", shown):
                said["CONFIRM"] = found[1]
            if found := re.search(r"new cluster\s+(\d+)", shown):
                said["CLUSTER"] = found[1]
    assert cluster.status["clusterID"] == said["CLUSTER"] != before["clusterID"]
    assert cluster.status["voters"] == 3
    with Client(cluster.service_url()) as client:
        menu = json.dumps(client.expect(200, "GET", f"/bars/{bar.slug}/menu"))
        assert all(product_id in menu for product_id in bar.products.values())
    cluster.close()
    kubernetes.api.delete("Namespace", NAMESPACE)
    kubernetes.namespaces.discard(NAMESPACE)
