"""A cluster's objects on IPv6 and OpenShift, created with only the chart's permissions."""

from pathlib import Path

import pytest
from test_apiserver_operator import SPEC

from bitebyte_e2e.apiserver.api_server import ApiError, ApiServer
from bitebyte_e2e.apiserver.operator_process import running_operator
from bitebyte_e2e.charts.helm import Helm, only
from bitebyte_e2e.waiting import wait_until
from bitebyte_operator.kube import path_of

NAMESPACE = "platforms"
MERGE = "application/merge-patch+json"


def path(kind: str, name: str = "") -> str:
    return f"/{path_of(kind, NAMESPACE, name)}"


def test_leader_on_openshift_may_publish_its_ipv6_address(
    api_server: ApiServer, programs: dict[str, Path], tmp_path: Path
) -> None:
    api_server.call("POST", "/api/v1/namespaces", {"metadata": {"name": NAMESPACE}})
    chart = Helm(programs["helm"]).objects(
        "bitebyte-operator", {"openShift": True}, release="bitebyte-operator", namespace=NAMESPACE
    )
    for one in chart:
        if one["kind"] in ("Role", "RoleBinding"):
            api_server.call("POST", path(one["kind"]), one)
    bar = {"apiVersion": "bitebyte.io/v1alpha1", "kind": "BarCluster", "metadata": {"name": "six"}}
    api_server.apply(path("BarCluster", "six"), bar | {"spec": SPEC | {"openShift": True}})
    accounts = f"system:serviceaccount:{NAMESPACE}"
    kubeconfig = api_server.kubeconfig(
        f"{accounts}:{only(chart, 'ServiceAccount')['metadata']['name']}"
    )
    options = {"namespace": NAMESPACE, "watch_namespaces": NAMESPACE, "pod_ip": "2001:db8::1"}
    with running_operator(kubeconfig, tmp_path / "operator.log", **options) as operator:
        wait_until(
            lambda: operator.assert_runs() and api_server.find(path("StatefulSet", "six")),
            what="the bar's objects are there",
        )
        operator.kill()

    member = f"{accounts}:six"
    leader = {"endpoints": [{"addresses": ["2001:db8::2"]}]}
    api_server.call(
        "PATCH", path("EndpointSlice", "six-leader"), leader, user=member, content_type=MERGE
    )
    # OpenShift's admission controller makes this access check on such a write.
    right = {"group": "discovery.k8s.io", "resource": "endpointslices", "subresource": "restricted"}
    for name in ("six-leader", "another"):
        asked = right | {"verb": "create", "namespace": NAMESPACE, "name": name}
        review = {"spec": {"user": member, "resourceAttributes": asked}}
        told = api_server.call("POST", "/apis/authorization.k8s.io/v1/subjectaccessreviews", review)
        assert told["status"]["allowed"] == (name == "six-leader")
    with pytest.raises(ApiError, match="openShift cannot be changed"):
        api_server.apply(path("BarCluster", "six"), bar | {"spec": SPEC})
    api_server.call("DELETE", path("BarCluster", "six"))
