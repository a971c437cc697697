from pathlib import Path
from typing import Any

import msgspec
import pytest
import yaml

from bitebyte_operator.model.cluster import BarCluster, BarClusterSpec
from bitebyte_operator.resources.owned import OperatorEnvironment, owned_objects

pytestmark = pytest.mark.part("product")

RULES = Path(__file__).resolve().parents[3] / "charts/bitebyte-operator/templates/_rules.tpl"

KEEPING = {"get", "list", "watch", "create", "patch"}
"""The verbs needed to compare, watch and apply an object. Server-side apply also needs `create`."""

MORE = {"Ingress": {"delete"}, "StatefulSet": {"delete"}, "EndpointSlice": {"update"}}
"""Additional verbs: the operator deletes an Ingress that is no longer wanted, deletes the
StatefulSet before its claims, and must hold every permission that it grants to members."""
RESOURCE = {
    "ServiceAccount": ("", "serviceaccounts"),
    "Role": ("rbac.authorization.k8s.io", "roles"),
    "RoleBinding": ("rbac.authorization.k8s.io", "rolebindings"),
    "ConfigMap": ("", "configmaps"),
    "Service": ("", "services"),
    "EndpointSlice": ("discovery.k8s.io", "endpointslices"),
    "NetworkPolicy": ("networking.k8s.io", "networkpolicies"),
    "PodDisruptionBudget": ("policy", "poddisruptionbudgets"),
    "StatefulSet": ("apps", "statefulsets"),
    "Ingress": ("networking.k8s.io", "ingresses"),
}

Rights = dict[tuple[str, str], set[str]]


def rules() -> list[dict[str, Any]]:
    """Parses the file's only template definition, which has no placeholders."""
    body = RULES.read_text().partition('{{- define "bitebyte-operator.rules" -}}')[2]
    return yaml.safe_load(body.replace("{{- end -}}", ""))


def rights() -> Rights:
    found: Rights = {}
    for rule in rules():
        assert set(rule) == {"apiGroups", "resources", "verbs"}
        for group in rule["apiGroups"]:
            for resource in rule["resources"]:
                assert (group, resource) not in found, f"{resource} is there twice"
                found[group, resource] = set(rule["verbs"])
    return found


def a_cluster() -> BarCluster:
    spec = {
        "image": "app:1",
        "postgres": {"image": "pg:1"},
        "storage": {"size": "1Gi"},
        "ingress": {"host": "bar.example.com"},
    }
    return BarCluster(
        name="bar",
        namespace="default",
        uid="1",
        resource_version="1",
        generation=1,
        spec=msgspec.convert(spec, BarClusterSpec),
    )


def owned_kinds() -> set[str]:
    environment = OperatorEnvironment(operator_namespace="bar")
    objects = owned_objects(a_cluster(), cluster_id="1", replicas=1, environment=environment)
    return {"Ingress", *(manifest["kind"] for manifest in objects)}


def test_operator_has_exactly_the_verbs_needed_for_every_owned_kind() -> None:
    for kind in owned_kinds():
        assert rights()[RESOURCE[kind]] == KEEPING | MORE.get(kind, set()), kind


def test_rules_have_no_wildcards_and_allow_no_privilege_escalation() -> None:
    text = yaml.safe_dump(rules())
    assert "*" not in text
    for verb in ("escalate", "bind", "impersonate", "deletecollection"):
        assert all(verb not in verbs for verbs in rights().values()), verb
    assert not [resource for _, resource in rights() if resource.startswith("pods/")]


def test_operator_holds_every_permission_that_it_grants_to_members() -> None:
    """The operator lacks `escalate`, so the API server would otherwise refuse the members' Role."""
    surroundings = OperatorEnvironment(operator_namespace="default")
    objects = owned_objects(a_cluster(), cluster_id="1", replicas=3, environment=surroundings)
    [role] = [item for item in objects if item["kind"] == "Role"]
    for rule in role["rules"]:
        assert rule["resourceNames"] == ["bar-leader"]
        for group in rule["apiGroups"]:
            for resource in rule["resources"]:
                assert rights()[group, resource] >= set(rule["verbs"])


def test_operator_cannot_list_or_watch_secrets() -> None:
    assert rights()["", "secrets"] == {"get", "create", "patch"}


def test_operator_can_only_list_and_create_events() -> None:
    assert rights()["events.k8s.io", "events"] == {"list", "create"}


def test_operator_cannot_edit_pods_or_create_or_delete_clusters() -> None:
    assert rights()["", "pods"] == {"list", "watch", "delete"}
    assert rights()["", "persistentvolumeclaims"] == {"list", "patch", "delete"}
    assert not rights()["bitebyte.io", "barclusters"] & {"create", "update", "delete"}


def test_operator_has_no_permissions_on_other_resources() -> None:
    kept = {RESOURCE[kind] for kind in owned_kinds()}
    assert set(rights()) - kept == {
        ("bitebyte.io", "barclusters"),
        ("bitebyte.io", "barclusters/status"),
        ("bitebyte.io", "barclusters/finalizers"),
        ("bitebyte.io", "barbackups"),
        ("bitebyte.io", "barbackups/status"),
        ("bitebyte.io", "barbackupschedules"),
        ("bitebyte.io", "barbackupschedules/status"),
        ("gateway.networking.k8s.io", "httproutes"),
        ("", "pods"),
        ("", "persistentvolumeclaims"),
        ("", "secrets"),
        ("events.k8s.io", "events"),
    }
