"""All pods meet the restricted Pod Security Standard, and members have minimal permissions."""

import json
from ipaddress import ip_network

import pytest

from bitebyte_cluster.commands import ClusterError, run
from bitebyte_e2e.k8s.api import ApiError
from bitebyte_e2e.k8s.bar_cluster import BarCluster
from bitebyte_e2e.k8s.figures import Figures
from bitebyte_e2e.k8s.operator_install import NAMESPACE, OperatorInstall
from bitebyte_e2e.k8s.session import Kubernetes
from bitebyte_e2e.k8s.steps import report_observation, step

pytestmark = pytest.mark.part("kubernetes-smoke", order=5)


def test_pods_are_restricted_and_members_may_access_only_their_endpoint_slice(
    kubernetes: Kubernetes, night_owl: BarCluster, operator: OperatorInstall, figures: Figures
) -> None:
    with step("both namespaces enforce Pod Security restricted, and the pods run in them"):
        for namespace in (night_owl.namespace, NAMESPACE):
            found = kubernetes.api.get("Namespace", namespace)
            assert found is not None
            labels = found["metadata"]["labels"]
            assert labels["pod-security.kubernetes.io/enforce"] == "restricted"
        assert len(night_owl.pods()) == 3
        assert len(operator.pods()) == 2
    with step(
        "the root file system is read-only, nothing is root, and no token is where no need is"
    ):
        for pod in [*night_owl.pods().values(), *operator.pods().values()]:
            for container in pod["spec"].get("initContainers", []) + pod["spec"]["containers"]:
                security = container["securityContext"]
                assert security["readOnlyRootFilesystem"] is True, container["name"]
                assert security["capabilities"]["drop"] == ["ALL"]
                assert security["allowPrivilegeEscalation"] is False
                if container["name"] == "postgres":
                    paths = {mount["mountPath"] for mount in container["volumeMounts"]}
                    assert "/var/run/secrets/kubernetes.io/serviceaccount" not in paths
    user = f"system:serviceaccount:{night_owl.namespace}:{night_owl.name}"
    with step(f"{user} may do nothing but look at and move its own leader slice"):
        leader = f"endpointslices.discovery.k8s.io/{night_owl.name}-leader"
        allowed = [("get", leader), ("update", leader), ("patch", leader)]
        refused = [
            ("list", "endpointslices.discovery.k8s.io"),
            ("update", "endpointslices.discovery.k8s.io/other"),
            ("create", "endpointslices.discovery.k8s.io"),
            ("delete", leader),
            ("get", "secrets"),
            ("get", "pods"),
            ("get", "barclusters.bitebyte.io"),
            ("create", "pods/exec"),
        ]
        for expected, questions in ((True, allowed), (False, refused)):
            for verb, what in questions:
                assert may(kubernetes, user, night_owl.namespace, verb, what) is expected, (
                    f"{user} {verb} {what}"
                )
    with step("it cannot send customers to somebody else's address"):
        said = refusal_of_foreign_address(kubernetes, user, night_owl)
        report_observation(f"refused: {said}")
        assert "a member may publish" in said, "it was not the admission policy that refused"
    figures.record("pod security", containers_checked=3 * 2 + 2)


def may(kubernetes: Kubernetes, user: str, namespace: str, verb: str, what: str) -> bool:
    """Returns whether the API server authorizes the user for this action."""
    kubectl = (kubernetes.paths.bin / "kubectl", f"--kubeconfig={kubernetes.paths.kubeconfig}")
    try:
        said = run(*kubectl, "-n", namespace, "auth", "can-i", verb, what, "--as", user)
    except ClusterError:
        return False
    return said.strip().startswith("yes")


def refusal_of_foreign_address(kubernetes: Kubernetes, user: str, cluster: BarCluster) -> str:
    """Tries to redirect the leader Service as the members' service account, without a pod's
    identity. Returns the error."""
    kubectl = (kubernetes.paths.bin / "kubectl", f"--kubeconfig={kubernetes.paths.kubeconfig}")
    nobodys = ip_network(kubernetes.paths.network.pods_of("node9"))
    body = json.dumps({"endpoints": [{"addresses": [str(nobodys[one])]} for one in (8, 9)]})
    patch = ("patch", "endpointslice", f"{cluster.name}-leader", "--type=merge", "-p", body)
    try:
        run(*kubectl, "-n", cluster.namespace, *patch, "--as", user)
    except ClusterError as problem:
        return str(problem)[-300:]
    raise ApiError(200, "the API server let it through")
