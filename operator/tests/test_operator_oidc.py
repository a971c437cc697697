"""Tests how `spec.oidc` reaches the pods and the network policy."""

import re
from pathlib import Path

import pytest
from decide_builders import barcluster, decided, message, observation, pod, reasons
from msgspec.structs import replace
from test_operator_managed_settings import objects

from bitebyte.config import load_node_config
from bitebyte_operator.model.observed import OidcProblem
from bitebyte_operator.resources.naming import Manifest
from bitebyte_operator.resources.references import references_of

OIDC = {"issuer": "https://id.example.com/realms/staff", "clientId": "bar", "secretName": "sso"}


def spec_with(**oidc: str) -> Manifest:
    return {"oidc": OIDC | oidc, "ingress": {"host": "bar.example.com"}}


def pod_of(spec: Manifest) -> Manifest:
    return objects(spec)["StatefulSet"]["spec"]["template"]["spec"]


def variables(spec: Manifest) -> dict[str, str]:
    [node] = pod_of(spec)["containers"]
    return {variable["name"]: variable.get("value", "") for variable in node["env"]}


def test_the_node_reads_the_checked_key_from_a_mount_that_the_kubelet_updates() -> None:
    spec = spec_with(key="clientSecret")
    pod = pod_of(spec)
    [mount] = [mount for mount in pod["containers"][0]["volumeMounts"] if mount["name"] == "oidc"]
    [secret] = [volume["secret"] for volume in pod["volumes"] if volume["name"] == "oidc"]
    [item] = secret["items"]
    [reference] = references_of(barcluster(**spec))

    assert "subPath" not in mount
    file = variables(spec)["BITEBYTE_OIDC_CLIENT_SECRET_FILE"]
    assert file == f"{mount['mountPath']}/{item['path']}"
    assert (secret["secretName"], item["key"]) == ("sso", "clientSecret")
    assert (reference.name, reference.keys) == ("sso", ("clientSecret",))
    assert secret["optional"], "a deleted Secret would keep members from starting"
    assert reference.holds == "StatefulSet", "a mistyped name would reach the pods"


def test_the_public_url_is_the_ingress_host_unless_it_is_given() -> None:
    assert variables(spec_with())["BITEBYTE_PUBLIC_URL"] == "https://bar.example.com"
    other = "https://bar.example.org:8443"
    assert variables(spec_with(siteUrl=other))["BITEBYTE_PUBLIC_URL"] == other


def test_an_ingress_alone_leaves_the_pod_template_unchanged() -> None:
    assert pod_of({"ingress": {"host": "bar.example.com"}}) == pod_of({})


def test_the_kubelet_expands_nothing_in_the_providers_name() -> None:
    found = variables(spec_with(displayName="$(BITEBYTE_NAME)"))
    assert found["BITEBYTE_OIDC_NAME"] == "$$(BITEBYTE_NAME)"


@pytest.mark.parametrize(
    ("issuer", "port"), [("https://id.example.com", 443), ("https://id.auth.svc:8443/bar/", 8443)]
)
def test_the_network_policy_opens_the_issuers_port(issuer: str, port: int) -> None:
    before, after = (
        objects(spec)["NetworkPolicy"]["spec"]["egress"] for spec in ({}, spec_with(issuer=issuer))
    )
    added = [rule for rule in after if rule not in before]
    assert added == [{"ports": [{"protocol": "TCP", "port": port}]}]


def test_the_node_accepts_the_variables(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    for name, value in variables(spec_with(displayName="Staff ID")).items():
        if re.search("OIDC|PUBLIC_URL|PROXIES", name):
            monkeypatch.setenv(name, value)
    config = load_node_config(name="bar-0", cluster_id=1, join=True, data_dir=tmp_path)
    assert (config.oidc_issuer, config.oidc_client_id) == (OIDC["issuer"], OIDC["clientId"])
    assert (config.oidc_name, config.public_url) == ("Staff ID", "https://bar.example.com")


@pytest.mark.parametrize(
    ("code", "reason", "setting"),
    [
        ("oidc_secret_refused", "OidcMisconfigured", "the key client-secret of Secret sso"),
        ("oidc_misconfigured", "OidcMisconfigured", "spec.oidc.issuer"),
        ("oidc_unreachable", "OidcUnreachable", "spec.oidc.issuer"),
    ],
)
def test_failing_check_degrades_an_available_cluster(code: str, reason: str, setting: str) -> None:
    failing = pod(1)
    assert failing.identity is not None
    identity = replace(failing.identity, oidc_problem=OidcProblem(code=code, detail="The cause."))
    observed = observation([pod(0), replace(failing, identity=identity), pod(2)])
    cluster = barcluster(**spec_with())
    decision = decided(cluster, observed)
    assert reasons(decision)["Ready"] == ("False", reason)
    assert reasons(decision)["Available"][0] == "True"
    assert f"fails on {failing.name}. The cause. Check" in message(decision, "Degraded")
    assert setting in message(decision, "Degraded")
    corrected = decided(cluster, observation([pod(0), pod(1), pod(2)]), decision.status)
    assert reasons(corrected)["Ready"] == ("True", "AllReady")
    assert reasons(decided(barcluster(), observed))["Ready"] == ("True", "AllReady")
