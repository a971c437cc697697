"""A real API server with BiteByte's CRDs and admission policies.

Each test file gets its own, so the files can run in any order and in parallel (`--dist loadfile`).
"""

import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest

from bitebyte_cluster.paths import default_paths
from bitebyte_cluster.programs import LEVELS, find_programs
from bitebyte_e2e.apiserver.api_server import (
    ApiError,
    ApiServer,
    CertificateAuthority,
    running_api_server,
)
from bitebyte_e2e.charts.helm import parsed
from bitebyte_e2e.waiting import wait_until

REPOSITORY = Path(__file__).resolve().parents[3]
DEFINITIONS = REPOSITORY / "charts" / "bitebyte-operator" / "files"
CHART = REPOSITORY / "charts" / "bitebyte-operator"
OURS = "/apis/bitebyte.io/v1alpha1/namespaces/default"
RESOURCES = ("barclusters", "barbackups", "barbackupschedules")
KINDS = {
    "ClusterRole": "/apis/rbac.authorization.k8s.io/v1/clusterroles",
    "ClusterRoleBinding": "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings",
    "CustomResourceDefinition": "/apis/apiextensions.k8s.io/v1/customresourcedefinitions",
    "ValidatingAdmissionPolicy": (
        "/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies"
    ),
    "ValidatingAdmissionPolicyBinding": (
        "/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicybindings"
    ),
}


@pytest.fixture(scope="module", autouse=True)
def small_trust_store(tmp_path_factory: pytest.TempPathFactory) -> Iterator[None]:
    """Replaces the system's trust store with one unrelated CA. Loading the system's store costs
    each new client 50 ms, and the crash tests create hundreds of clients."""
    unrelated = CertificateAuthority(tmp_path_factory.mktemp("trust"))
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("SSL_CERT_FILE", str(unrelated.certificate_file))
        yield


@pytest.fixture(scope="session")
def programs() -> dict[str, Path]:
    """The paths of etcd, the API server, kubectl and Helm."""
    return find_programs(default_paths(), (*LEVELS["apiserver"], *LEVELS["helm"]))


@pytest.fixture(scope="module")
def api_server(
    tmp_path_factory: pytest.TempPathFactory, programs: dict[str, Path]
) -> Iterator[ApiServer]:
    """A running API server with the CRDs and admission policies installed."""
    with running_api_server(tmp_path_factory.mktemp("apiserver"), programs) as server:
        for file in sorted(DEFINITIONS.glob("*.yaml")):
            for definition in parsed(file.read_text()):
                path = KINDS[definition["kind"]]
                server.apply(f"{path}/{definition['metadata']['name']}", definition)
        wait_until(
            lambda: _is_served(server),
            what="the API server serves BarClusters",
        )
        _wait_for_policies(server)
        yield server


def _wait_for_policies(server: ApiServer) -> None:
    """Waits for a canary policy. Policies take effect in order after a delay, so the earlier
    ones are then active too."""
    named = {"metadata": {"name": "canary"}}
    rule = {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"]}
    rule |= {"resources": ["configmaps"], "resourceNames": ["canary"]}
    policy = {
        "matchConstraints": {"resourceRules": [rule]},
        "validations": [{"expression": "false"}],
    }
    binding = {"policyName": "canary", "validationActions": ["Deny"]}
    server.call("POST", KINDS["ValidatingAdmissionPolicy"], named | {"spec": policy})
    server.call("POST", KINDS["ValidatingAdmissionPolicyBinding"], named | {"spec": binding})
    path = "/api/v1/namespaces/default/configmaps?dryRun=All"
    wait_until(
        lambda: "denied request" in server.client().post(path, json=named).text,
        what="admission policies are enforced",
    )


def _is_served(server: ApiServer) -> bool:
    try:
        return all(server.find(f"{OURS}/{resource}") is not None for resource in RESOURCES)
    except ApiError as error:
        if error.status != 429:  # The API server returns 429 while a new CRD is starting.
            raise
        return False


@pytest.fixture(scope="module")
def operator_kubeconfig(api_server: ApiServer, programs: dict[str, Path]) -> Path:
    """A kubeconfig with exactly the permissions that the chart grants to the operator."""
    api_server.apply(
        "/api/v1/namespaces/operators",
        {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "operators"}},
    )
    command = [programs["helm"], "template", "bitebyte-operator", CHART, "--namespace", "operators"]
    command += ["--set", "watchNamespaces={default}", "--set", "rbac.readNodes=true"]
    rendered = subprocess.run(command, check=True, capture_output=True, text=True).stdout
    manifests = parsed(rendered)
    for one in manifests:
        if one["kind"] in ("Role", "RoleBinding"):
            metadata = one["metadata"]
            path = f"/apis/rbac.authorization.k8s.io/v1/namespaces/{metadata['namespace']}"
            api_server.apply(f"{path}/{one['kind'].lower()}s/{metadata['name']}", one)
        elif (name := one["metadata"]["name"]).endswith(("-volumes", "-nodes")):
            api_server.apply(f"{KINDS[one['kind']]}/{name}", one)
    (account,) = (manifest for manifest in manifests if manifest["kind"] == "ServiceAccount")
    user = f"system:serviceaccount:operators:{account['metadata']['name']}"
    return api_server.kubeconfig(
        user, ("system:serviceaccounts", "system:serviceaccounts:operators"), "operators"
    )
