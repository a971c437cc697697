"""Deletes a namespace that holds both a cluster and its operator, as the guide installs them. No
finalizer may block the deletion, because no operator remains to remove it."""

import time

from bitebyte_cluster.commands import run
from bitebyte_e2e.k8s.bar_cluster import BarCluster
from bitebyte_e2e.k8s.figures import Figures
from bitebyte_e2e.k8s.operator_install import IMAGE, RELEASE, OperatorInstall, ensure_namespace
from bitebyte_e2e.k8s.session import REPOSITORY, Kubernetes
from bitebyte_e2e.k8s.steps import step
from bitebyte_e2e.waiting import wait_until

NAMESPACE = "all-in-one"


def test_deleting_a_namespace_with_a_cluster_and_its_operator_completes(
    kubernetes: Kubernetes, operator: OperatorInstall, figures: Figures
) -> None:
    api = kubernetes.api
    with step("the operator of all namespaces is away"):
        operator.scale(0)
    with step("a namespace gets an operator of its own"):
        ensure_namespace(api, NAMESPACE)
        kubernetes.namespaces.add(NAMESPACE)
        install_operator(kubernetes)
    cluster = BarCluster(api, NAMESPACE, "night-owl")
    with step("it makes a bar there"):
        cluster.apply(replicas=1)
        cluster.wait_ready()
        cluster.close()
    with step("the namespace is deleted, and goes with all that was in it"):
        began_s = time.monotonic()
        api.delete("Namespace", NAMESPACE)
        wait_until(
            lambda: api.get("Namespace", NAMESPACE) is None,
            what="the namespace is gone",
            timeout_s=300,
        )
    kubernetes.namespaces.discard(NAMESPACE)
    took_s = time.monotonic() - began_s
    figures.record("namespace deleted with its operator", gone_after_s=round(took_s, 1))


def install_operator(kubernetes: Kubernetes) -> None:
    """Installs an operator for this namespace only. The cluster-scoped objects already exist."""
    repository, tag = IMAGE.rsplit(":", 1)
    values = ["crds.create=false", "admissionPolicy.create=false", "replicas=1"]
    values += [f"image.repository={repository}", f"image.tag={tag}"]
    run(
        *(kubernetes.helm, "install", RELEASE, REPOSITORY / "charts" / "bitebyte-operator"),
        *("--namespace", NAMESPACE, "--set", ",".join(values)),
        env={"KUBECONFIG": str(kubernetes.paths.kubeconfig)},
    )
