"""The operator and the members write nothing to the API server while the cluster is idle."""

import os

import pytest

from bitebyte_e2e.k8s.api import Json, owned_by
from bitebyte_e2e.k8s.bar_cluster import BarCluster
from bitebyte_e2e.k8s.figures import Figures
from bitebyte_e2e.k8s.operator_install import USER
from bitebyte_e2e.k8s.session import INGRESS_HOST, Kubernetes
from bitebyte_e2e.k8s.steps import report_observation, step
from bitebyte_e2e.waiting import pause

pytestmark = pytest.mark.part("kubernetes-failover", order=1)


WATCHED_S = float(os.environ.get("BITEBYTE_K8S_IDLE_S") or 45)
"""Three times the operator's longest interval between reconciliations."""
WATCHES_MAX = 5


def test_idle_cluster_causes_no_api_server_writes(
    kubernetes: Kubernetes, night_owl: BarCluster, figures: Figures
) -> None:
    """On a busy machine, missed heartbeats can cause an election, which needs writes. The test
    then discards that observation and starts another."""
    own = f"system:serviceaccount:{night_owl.namespace}:{night_owl.name}"
    for _ in range(WATCHES_MAX):
        night_owl.wait_ready()
        happened, before = pod_versions_and_terms(night_owl), versions(night_owl)
        log = kubernetes.audit()
        with step("the same manifest is applied again"):
            manifest: Json = night_owl.manifest(ingress={"host": INGRESS_HOST})
            night_owl.api.apply(manifest)
        with step(f"for {WATCHED_S:g} s nobody touches anything"):
            pause(WATCHED_S)
        writes, after = log.writes(), versions(night_owl)
        if pod_versions_and_terms(night_owl) == happened:
            break
        report_observation("there was an election, or a pod was not ready for a while")
    else:
        pytest.fail(f"{WATCHES_MAX} times something happened to a cluster that nobody touched")
    by_operator = [str(write) for write in writes if write.user == USER]
    by_members = [str(write) for write in writes if write.user == own]
    figures.record(
        "idle",
        watched_s=WATCHED_S,
        writes_of_operator=len(by_operator),
        writes_of_members=len(by_members),
    )
    assert by_operator == []
    assert by_members == []
    assert after == before


def pod_versions_and_terms(cluster: BarCluster) -> dict[str, tuple[str, int | None]]:
    """Returns each pod's resource version and Raft term. A change in either justifies a write."""
    views = {name: cluster.view(url) for name, url in cluster.pod_urls().items()}
    return {
        name: (pod["metadata"]["resourceVersion"], (views.get(name) or {}).get("term"))
        for name, pod in cluster.pods().items()
    }


def versions(cluster: BarCluster) -> dict[str, str]:
    """Returns the resource versions of the BarCluster and every object that it owns."""
    things = [("BarCluster", cluster.get())]
    things += owned_by(cluster.api, cluster.namespace, cluster.name)
    return {
        f"{kind}/{thing['metadata']['name']}": thing["metadata"]["resourceVersion"]
        for kind, thing in things
    }
