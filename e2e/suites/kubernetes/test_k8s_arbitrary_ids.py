"""The operator and the members run under an arbitrary user ID, as on OpenShift."""

from pathlib import Path

from bitebyte_e2e.k8s.guests import GuestLoad
from bitebyte_e2e.k8s.namespace_user import NamespaceUser
from bitebyte_e2e.k8s.openshift_ids import USER_ID, assigned_user_ids
from bitebyte_e2e.k8s.operator_install import NAMESPACE, OperatorInstall
from bitebyte_e2e.k8s.session import Kubernetes, NewCluster
from bitebyte_e2e.k8s.steps import step


def test_cluster_starts_and_restarts_under_the_user_id_of_its_namespace(
    kubernetes: Kubernetes, operator: OperatorInstall, new_cluster: NewCluster, tmp_path: Path
) -> None:
    cluster = new_cluster("shifted")
    owner = NamespaceUser(kubernetes.api, kubernetes.paths, cluster.namespace, tmp_path)
    try:
        with assigned_user_ids(kubernetes, [cluster.namespace, NAMESPACE], tmp_path):
            with step("operator and bar are installed with openShift"):
                operator.install(is_open_shift=True)
                cluster.apply(replicas=3, openShift=True)
                cluster.wait_ready()
            for pod in [*operator.pods().values(), *cluster.pods().values()]:
                assert pod["spec"]["containers"][0]["securityContext"]["runAsUser"] == USER_ID
            inside = f"kubectl -n {cluster.namespace} exec shifted-0 -c postgres -- id -u"
            assert int(owner.type(inside)) == USER_ID
            guests = GuestLoad(cluster, "arbitrary-ids")
            with guests, step("a member starts again on its volume"):
                before = cluster.uids()["shifted-1"]
                owner.type(f"kubectl -n {cluster.namespace} delete pod shifted-1")
                cluster.wait_ready()
                guests.wait_more()
            guests.check_invariants(pods=3)
            assert cluster.uids()["shifted-1"] != before
    finally:
        operator.install()
