"""Two clusters, two operators and a deleted CRD, under the permissions of the operator's chart."""

from pathlib import Path

from test_apiserver_operator import BARCLUSTERS, change, condition, create, delete

from bitebyte_e2e.apiserver.api_server import ApiServer
from bitebyte_e2e.apiserver.operator_process import running_operator
from bitebyte_e2e.k8s.polling import poll_until
from bitebyte_operator.ownership import OWNER

INGRESSES = "/apis/networking.k8s.io/v1/namespaces/default/ingresses"
LEASE_READS = 'bitebyte_operator_api_requests_total{outcome="ok",verb="get"}'
CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
CRD = f"{CRDS}/barclusters.bitebyte.io"


def host_of(api_server: ApiServer, name: str) -> str:
    found = api_server.find(f"{INGRESSES}/{name}")
    return found["spec"]["rules"][0]["host"] if found else ""


def test_second_cluster_cannot_take_a_host_and_second_operator_cannot_take_a_cluster(
    api_server: ApiServer, operator_kubeconfig: Path, tmp_path: Path
) -> None:
    with running_operator(operator_kubeconfig, tmp_path / "first.log"):
        for name in ("older", "newer"):
            create(api_server, name, ingress={"host": f"{name}.example.com"})
            poll_until(lambda name=name: host_of(api_server, name), what="an Ingress")
        change(api_server, "older", ingress={"host": "newer.example.com"})
        poll_until(
            lambda: (
                "BarCluster default/newer" in condition(api_server, "older", "Ready")["message"]
            ),
            what="the edited cluster names the owner",
        )
        assert host_of(api_server, "older") == "older.example.com"

        delete(api_server, "newer")
        api_server.call("DELETE", f"{INGRESSES}/newer")  # There is no garbage collector here.
        change(api_server, "older", ingress={"host": "free.example.com"})
        poll_until(lambda: host_of(api_server, "older") == "free.example.com", what="a new host")

        # The chart's Role allows only one Lease, so the second operator runs as an administrator.
        admin = api_server.kubeconfig("admin", ("system:masters",))
        with running_operator(admin, tmp_path / "second.log", namespace="default"):
            poll_until(
                lambda: (
                    condition(api_server, "older", "OperatorConflict").get("reason")
                    == "SecondOperator"
                ),
                what="the owner answers",
            )
            told = condition(api_server, "older", "OperatorConflict")["message"]
            assert "operators/bitebyte-operator manages" in told
            assert "default/bitebyte-operator also watches" in told
            owner = api_server.call("GET", f"{BARCLUSTERS}/older")["metadata"]["annotations"][OWNER]
            assert owner == "operators/bitebyte-operator"
            policy = "/apis/networking.k8s.io/v1/namespaces/default/networkpolicies/older"
            assert api_server.call("GET", policy)["metadata"]["generation"] == 1
        delete(api_server, "older")


def test_an_operator_exits_when_the_crd_is_deleted_and_its_successor_waits_for_it(
    api_server: ApiServer, operator_kubeconfig: Path, tmp_path: Path
) -> None:
    crd = api_server.call("GET", CRD)
    with running_operator(operator_kubeconfig, tmp_path / "first.log") as first:
        create(api_server, "before")
        poll_until(lambda: condition(api_server, "before", "Ready"), what="a status")
        with running_operator(operator_kubeconfig, tmp_path / "standby.log") as standby:
            poll_until(lambda: standby.metric(LEASE_READS), what="the standby has found the CRD")
            api_server.call("DELETE", CRD)
            for operator in (first, standby):
                assert poll_until(operator.process.poll, what="the operator exits") == 1

    with running_operator(operator_kubeconfig, tmp_path / "second.log") as second:
        poll_until(lambda: "waits_for_crd" in second.log_file.read_text(), what="it waits")
        assert not second.is_leading
        api_server.call("POST", CRDS, crd | {"metadata": {"name": crd["metadata"]["name"]}})
        second.wait_until_leading()
        create(api_server, "after")
        poll_until(lambda: condition(api_server, "after", "Ready"), what="a status")
        delete(api_server, "after")
