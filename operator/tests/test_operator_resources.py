"""Tests a BarCluster's generated objects against golden files and individual rules."""

import os
from pathlib import Path
from typing import Any

import msgspec
import pytest
import yaml

from bitebyte.api.http.routing import LazyRoute
from bitebyte.api.openapi import build_api
from bitebyte_operator.model.cluster import BarCluster, BarClusterSpec
from bitebyte_operator.resources.ingress import BODY_MIB_MAX
from bitebyte_operator.resources.naming import Manifest, Naming
from bitebyte_operator.resources.owned import OperatorEnvironment, owned_objects
from bitebyte_operator.resources.pod import GRACE_PERIOD_S, SHUTDOWN_DELAY_S
from bitebyte_operator.resources.pruning import NO_PRUNE

GOLDEN = Path(__file__).parent / "golden"
CLUSTER_ID = "4611686018427387904"

SPEC: Manifest = {
    "image": "example.com/bitebyte-app:1",
    "postgres": {"image": "example.com/bitebyte-postgres:1"},
    "storage": {"size": "10Gi"},
}
EVERYTHING: Manifest = {
    **SPEC,
    "replicas": 5,
    "imagePullPolicy": "Always",
    "imagePullSecrets": [{"name": "registry"}],
    "postgres": {
        "image": "example.com/bitebyte-postgres:1",
        "resources": {"limits": {"memory": "4Gi"}},
    },
    "storage": {"size": "10Gi", "storageClassName": "fast"},
    "resources": {"requests": {"cpu": 2}},
    "nodeSelector": {"disk": "fast"},
    "tolerations": [{"key": "bar", "operator": "Exists", "effect": "NoSchedule"}],
    "topologySpreadConstraints": [
        {"topologyKey": "topology.kubernetes.io/zone", "whenUnsatisfiable": "ScheduleAnyway"}
    ],
    "priorityClassName": "important",
    "raft": {"logEntriesKept": 5000},
    "tracing": {"otlpEndpoint": "http://collector.monitoring:4318"},
    "backup": {
        "store": "s3://night-owl/backups",
        "secretName": "backups",
        "endpoint": "http://minio.storage:9000",
    },
    "ingress": {
        "className": "nginx",
        "host": "bar.example.com",
        "tlsSecretName": "bar-tls",
        "annotations": {"nginx.ingress.kubernetes.io/proxy-read-timeout": "60"},
    },
    "networkPolicy": {"httpFrom": {"kubernetes.io/metadata.name": "ingress"}},
}


ENVIRONMENT = OperatorEnvironment(operator_namespace="operators")


def bar_cluster(spec: Manifest) -> BarCluster:
    return BarCluster(
        name="bar",
        namespace="night",
        uid="7d9e-uid",
        resource_version="1",
        generation=1,
        spec=msgspec.convert(spec, BarClusterSpec),
    )


def objects_of(
    spec: Manifest,
    replicas: int = 3,
    operator_environment: OperatorEnvironment = ENVIRONMENT,
) -> dict[str, Manifest]:
    """Returns the manifests by kind and name, as in `Service bar-leader`."""
    made = owned_objects(
        bar_cluster(spec),
        cluster_id=CLUSTER_ID,
        replicas=replicas,
        environment=operator_environment,
    )
    return {f"{one['kind']} {one['metadata']['name']}": one for one in made}


@pytest.fixture
def objects() -> dict[str, Manifest]:
    return objects_of(SPEC)


@pytest.fixture
def pod(objects: dict[str, Manifest]) -> Manifest:
    return objects["StatefulSet bar"]["spec"]["template"]["spec"]


def containers(pod: Manifest) -> list[Manifest]:
    return [*pod["initContainers"], *pod["containers"]]


def values(found: Any, name: str) -> list[Any]:
    """Returns the values of all keys called `name`, at any depth."""
    if isinstance(found, dict):
        own = [found[name]] if name in found else []
        return own + [one for value in found.values() for one in values(value, name)]
    if isinstance(found, list):
        return [one for value in found for one in values(value, name)]
    return []


# All objects


@pytest.mark.parametrize(("folder", "spec"), [("defaults", SPEC), ("everything", EVERYTHING)])
def test_objects_match_the_golden_files(folder: str, spec: Manifest) -> None:
    """`BITEBYTE_GOLDEN=write` regenerates the files. Review their diff before committing."""
    made = {
        f"{key.replace(' ', '-').lower()}.yaml": yaml.safe_dump(one, sort_keys=False, width=100)
        for key, one in objects_of(spec).items()
    }
    if os.environ.get("BITEBYTE_GOLDEN") == "write":
        (GOLDEN / folder).mkdir(parents=True, exist_ok=True)
        for name, text in made.items():
            (GOLDEN / folder / name).write_text(text)

    reviewed = {path.name: path.read_text() for path in (GOLDEN / folder).iterdir()}
    assert made == reviewed


def test_manifests_are_deterministic() -> None:
    assert objects_of(EVERYTHING) == objects_of(EVERYTHING)


def test_only_the_ingress_is_optional() -> None:
    """The observer looks for no other unwanted object to delete."""
    assert set(objects_of(EVERYTHING)) ^ set(objects_of(SPEC)) == {"Ingress bar"}


def test_every_object_has_an_owner_reference_and_standard_labels(
    objects: dict[str, Manifest],
) -> None:
    for key, one in objects.items():
        owner = one["metadata"]["ownerReferences"]
        assert [(o["uid"], o["controller"]) for o in owner] == [("7d9e-uid", True)], key
        labels = one["metadata"]["labels"]
        assert labels["app.kubernetes.io/name"] == "bitebyte", key
        assert labels["app.kubernetes.io/instance"] == "bar", key
        assert labels["app.kubernetes.io/managed-by"] == "bitebyte-operator", key
        assert one["metadata"]["namespace"] == "night", key


# Pods


def test_stateful_set_leaves_pod_restarts_to_the_operator(objects: dict[str, Manifest]) -> None:
    spec = objects["StatefulSet bar"]["spec"]

    assert spec["updateStrategy"] == {"type": "OnDelete"}
    assert spec["podManagementPolicy"] == "Parallel"


def test_volumes_outlive_pods_and_the_stateful_set(objects: dict[str, Manifest]) -> None:
    spec = objects["StatefulSet bar"]["spec"]

    assert set(spec["persistentVolumeClaimRetentionPolicy"].values()) == {"Retain"}
    claim = spec["volumeClaimTemplates"][0]["metadata"]
    assert "ownerReferences" not in claim
    assert claim["annotations"] == {
        **NO_PRUNE,
        "bitebyte.io/cluster-id": CLUSTER_ID,
        "bitebyte.io/barcluster-uid": "7d9e-uid",
    }


def test_stateful_set_replicas_are_independent_of_spec_replicas() -> None:
    """The operator changes the replica count step by step, following the membership."""
    assert objects_of(EVERYTHING, replicas=1)["StatefulSet bar"]["spec"]["replicas"] == 1


def test_scaling_and_pausing_do_not_change_the_pod_template(pod: Manifest) -> None:
    changed = {**SPEC, "replicas": 7, "paused": True, "deletionPolicy": "Delete"}
    changed |= {"update": {"minReadySeconds": 60}, "ingress": {"host": "bar.example.com"}}
    others = objects_of({**changed, "progressDeadlineSeconds": 60}, replicas=7)

    assert others["StatefulSet bar"]["spec"]["template"]["spec"] == pod


def test_pod_template_never_bootstraps_a_cluster(pod: Manifest) -> None:
    environment = {one["name"]: one.get("value") for one in pod["containers"][0]["env"]}

    assert environment["BITEBYTE_JOIN"] == "true"
    assert "BITEBYTE_BOOTSTRAP" not in environment
    assert environment["BITEBYTE_CLUSTER_ID"] == CLUSTER_ID


def test_postgresql_is_a_native_sidecar_that_is_up_before_the_node(pod: Manifest) -> None:
    (postgres,) = pod["initContainers"]

    assert postgres["name"] == "postgres"
    assert postgres["restartPolicy"] == "Always"
    probe = postgres["startupProbe"]
    assert probe["exec"]["command"][0] == "pg_isready"
    patience_s = probe["periodSeconds"] * probe["failureThreshold"]
    assert patience_s >= 600, "the first start with a new major version copies the database"
    assert "ports" not in postgres


def test_every_container_is_restricted(pod: Manifest) -> None:
    """Checks each field of the `restricted` Pod Security Standard."""
    assert pod["securityContext"]["runAsNonRoot"] is True
    assert pod["securityContext"]["seccompProfile"] == {"type": "RuntimeDefault"}
    for container in containers(pod):
        context = container["securityContext"]
        assert context["allowPrivilegeEscalation"] is False
        assert context["capabilities"] == {"drop": ["ALL"]}
        assert context["readOnlyRootFilesystem"] is True
        assert context["runAsUser"] > 10000
    for forbidden in ("hostNetwork", "hostPID", "hostIPC", "hostPath", "privileged", "hostPort"):
        assert not values(pod, forbidden)


def test_the_volume_is_not_chowned_at_every_start(pod: Manifest) -> None:
    assert pod["securityContext"]["fsGroupChangePolicy"] == "OnRootMismatch"


def test_both_containers_run_as_the_same_user_for_peer_authentication(pod: Manifest) -> None:
    users = {container["securityContext"]["runAsUser"] for container in containers(pod)}

    assert users == {pod["securityContext"]["fsGroup"]}


def test_only_the_node_container_mounts_the_service_account_token(
    pod: Manifest, objects: dict[str, Manifest]
) -> None:
    assert pod["automountServiceAccountToken"] is False
    assert objects["ServiceAccount bar"]["automountServiceAccountToken"] is False
    with_token = [
        container["name"]
        for container in containers(pod)
        if any(mount["name"] == "token" for mount in container["volumeMounts"])
    ]
    assert with_token == ["node"]


def test_containers_have_memory_and_storage_limits_but_no_cpu_limit(pod: Manifest) -> None:
    for container in containers(pod):
        resources = container["resources"]
        assert set(resources["requests"]) == {"cpu", "memory", "ephemeral-storage"}
        assert set(resources["limits"]) == {"memory", "ephemeral-storage"}
    assert all("sizeLimit" in value for value in values(pod, "emptyDir"))


def test_user_resources_override_the_defaults_per_key() -> None:
    pod = objects_of(EVERYTHING)["StatefulSet bar"]["spec"]["template"]["spec"]
    postgres, node = containers(pod)

    assert postgres["resources"]["limits"]["memory"] == "4Gi"
    assert postgres["resources"]["requests"]["memory"] == "256Mi"
    assert node["resources"]["requests"]["cpu"] == 2


def test_members_prefer_different_machines_but_can_always_return_to_their_volumes(
    pod: Manifest,
) -> None:
    (spread,) = pod["topologySpreadConstraints"]

    assert spread["topologyKey"] == "kubernetes.io/hostname"
    assert spread["whenUnsatisfiable"] == "ScheduleAnyway"
    assert spread["labelSelector"]["matchLabels"] == Naming(bar_cluster(SPEC)).selector
    assert values(pod["affinity"], "topologyKey") == ["kubernetes.io/hostname"]


def test_empty_topology_spread_constraints_disable_the_default() -> None:
    spec = {**SPEC, "topologySpreadConstraints": []}
    pod = objects_of(spec)["StatefulSet bar"]["spec"]["template"]["spec"]

    assert pod["topologySpreadConstraints"] == []


def test_a_node_has_time_to_hand_over_before_it_is_killed(pod: Manifest) -> None:
    environment = {one["name"]: one.get("value") for one in pod["containers"][0]["env"]}

    assert environment["BITEBYTE_SHUTDOWN_DELAY_S"] == str(SHUTDOWN_DELAY_S)
    assert pod["terminationGracePeriodSeconds"] == GRACE_PERIOD_S
    assert GRACE_PERIOD_S >= SHUTDOWN_DELAY_S + 30


def test_liveness_and_readiness_probes_use_separate_endpoints(pod: Manifest) -> None:
    (node,) = pod["containers"]

    assert node["livenessProbe"]["httpGet"]["path"] == "/livez"
    assert node["readinessProbe"]["httpGet"]["path"] == "/readyz"
    assert node["startupProbe"]["httpGet"]["path"] == "/livez"
    liveness = node["livenessProbe"]
    assert liveness["periodSeconds"] * liveness["failureThreshold"] >= 60


def test_secrets_are_mounted_as_files_and_not_as_variables(pod: Manifest) -> None:
    assert not values(pod, "secretKeyRef")
    assert not values(pod, "envFrom")
    mounted = {one["secret"]["secretName"] for one in pod["volumes"] if "secret" in one}
    assert mounted == {"bar-peer-tls", "bar-admin-tls"}


# Backups, RBAC and networking


BACKUP: Manifest = {"store": "s3://night-owl/backups", "secretName": "backups"}


def test_backup_password_is_a_file_and_other_secret_keys_are_variables() -> None:
    pod = objects_of({**SPEC, "backup": BACKUP})["StatefulSet bar"]["spec"]["template"]["spec"]
    [node] = pod["containers"]
    variables = {one["name"]: one.get("value") for one in node["env"]}
    [mount] = (one for one in node["volumeMounts"] if one["name"] == "backup")
    [volume] = (one for one in pod["volumes"] if one["name"] == "backup")
    [file] = volume["secret"]["items"]

    assert node["envFrom"] == [{"secretRef": {"name": "backups"}}]
    assert variables["password"] == "", "`env` must mask the Secret's password"
    assert variables["BITEBYTE_BACKUP_PASSWORD_FILE"] == f"{mount['mountPath']}/{file['path']}"
    assert (volume["secret"]["secretName"], file["key"]) == ("backups", "password")
    assert "envFrom" not in pod["initContainers"][0], "PostgreSQL must not get the credentials"


def test_backup_variables_are_documented_node_settings() -> None:
    """The configuration reference is generated from the node's code."""
    spec = {**SPEC, "backup": {**BACKUP, "hour": 4, "days": 60, "restore": "newest"}}
    pod = objects_of(spec)["StatefulSet bar"]["spec"]["template"]["spec"]
    variables = {one["name"]: one.get("value", "") for one in pod["containers"][0]["env"]}
    reported = {name: value for name, value in variables.items() if "_BACKUP" in name}
    options = {f"--{name.removeprefix('BITEBYTE_').lower().replace('_', '-')}" for name in reported}

    page = (Path(__file__).parents[2] / "docs" / "reference" / "configuration.md").read_text()
    assert len(reported) == 5
    for name, option in zip(sorted(reported), sorted(options), strict=True):
        assert f"| `{option}`<br>`{name}` |" in page
    assert (reported["BITEBYTE_BACKUP_HOUR"], reported["BITEBYTE_BACKUP_DAYS"]) == ("4", "60")
    assert reported["BITEBYTE_RESTORE_BACKUP"] == "newest"


@pytest.mark.parametrize(
    "spec",
    [
        {
            "backup": {
                **BACKUP,
                "restore": "newest",
                "restoreLineage": "0" * 16,
                "restoreAllowPartial": True,
            }
        },
        {"bootstrap": {"recovery": {**BACKUP, "lineage": "0" * 16, "allowPartial": True}}},
    ],
)
def test_a_restore_can_choose_its_lineage_and_accept_a_gap(spec: Manifest) -> None:
    pod = objects_of({**SPEC, **spec})["StatefulSet bar"]["spec"]["template"]["spec"]
    variables = {one["name"]: one.get("value") for one in pod["containers"][0]["env"]}
    assert variables["BITEBYTE_RESTORE_LINEAGE"] == "0" * 16
    assert variables["BITEBYTE_RESTORE_ALLOW_PARTIAL"] == "true"


@pytest.mark.parametrize(
    ("endpoint", "port", "allows_http"),
    [
        (None, 443, None),
        ("http://minio.storage:9000", 9000, "true"),
        ("https://s3.example.com", 443, "false"),
    ],
)
def test_network_policy_and_variables_let_nodes_reach_the_backup_store(
    endpoint: str | None, port: int, allows_http: str | None
) -> None:
    backup = BACKUP if endpoint is None else {**BACKUP, "endpoint": endpoint}
    operator_environment = OperatorEnvironment(
        operator_namespace="operators", api_server_ports=(6443,)
    )
    made = objects_of({**SPEC, "backup": backup}, operator_environment=operator_environment)
    egress = made["NetworkPolicy bar"]["spec"]["egress"]
    [node] = made["StatefulSet bar"]["spec"]["template"]["spec"]["containers"]
    variables = {one["name"]: one.get("value") for one in node["env"]}

    assert {"ports": [{"protocol": "TCP", "port": port}]} in egress
    assert variables.get("AWS_ENDPOINT_URL") == endpoint
    assert variables.get("AWS_ALLOW_HTTP") == allows_http


def test_pod_role_allows_writing_only_the_leader_endpoint_slice(
    objects: dict[str, Manifest],
) -> None:
    (rule,) = objects["Role bar"]["rules"]

    assert rule["resources"] == ["endpointslices"]
    assert rule["resourceNames"] == ["bar-leader"]
    assert set(rule["verbs"]) == {"get", "update", "patch"}


def test_leader_service_has_no_selector_and_an_empty_endpoint_slice(
    objects: dict[str, Manifest],
) -> None:
    service, slice_ = objects["Service bar-leader"], objects["EndpointSlice bar-leader"]

    assert "selector" not in service["spec"]
    assert slice_["metadata"]["labels"]["kubernetes.io/service-name"] == "bar-leader"
    assert "endpoints" not in slice_
    assert slice_["ports"][0]["name"] == service["spec"]["ports"][0]["name"]


def test_unready_members_have_dns_names(objects: dict[str, Manifest]) -> None:
    spec = objects["Service bar-peers"]["spec"]

    assert spec["publishNotReadyAddresses"] is True
    assert spec["clusterIP"] == "None"
    assert objects["StatefulSet bar"]["spec"]["serviceName"] == "bar-peers"


def test_affinity_adds_to_the_default_spreading(objects: dict[str, Manifest]) -> None:
    preferred = "preferredDuringSchedulingIgnoredDuringExecution"
    required = "requiredDuringSchedulingIgnoredDuringExecution"
    term = {"topologyKey": "rack", "labelSelector": {"matchLabels": {"app": "batch"}}}
    own = {required: [term], preferred: [{"weight": 1, "podAffinityTerm": term}]}
    affinity = {"podAffinity": {required: [term]}, "podAntiAffinity": own}
    default, changed = (
        made["StatefulSet bar"]["spec"]["template"]["spec"]
        for made in (objects, objects_of({**SPEC, "affinity": affinity}))
    )

    both = [*default["affinity"]["podAntiAffinity"][preferred], *own[preferred]]
    assert changed["affinity"] == affinity | {"podAntiAffinity": own | {preferred: both}}
    assert changed["topologySpreadConstraints"] == default["topologySpreadConstraints"]


@pytest.mark.parametrize(
    ("replicas", "voters", "evictions"),
    [(1, 1, 1), (3, 3, 1), (5, 5, 2), (7, 7, 3), (5, 0, 1), (5, 4, 1), (7, 5, 2), (3, 5, 1)],
)
def test_disruption_budget_allows_the_evictions_that_keep_a_quorum_even_while_scaling(
    replicas: int, voters: int, evictions: int
) -> None:
    cluster = msgspec.structs.replace(bar_cluster({**SPEC, "replicas": replicas}), voters=voters)
    made = owned_objects(cluster, cluster_id=CLUSTER_ID, replicas=3, environment=ENVIRONMENT)
    [spec] = (manifest["spec"] for manifest in made if manifest["kind"] == "PodDisruptionBudget")

    assert spec["maxUnavailable"] == evictions
    assert spec["unhealthyPodEvictionPolicy"] == "IfHealthyBudget"


def test_network_policy_denies_unlisted_traffic_in_both_directions(
    objects: dict[str, Manifest],
) -> None:
    spec = objects["NetworkPolicy bar"]["spec"]

    assert spec["policyTypes"] == ["Ingress", "Egress"]
    assert spec["podSelector"]["matchLabels"] == Naming(bar_cluster(SPEC)).selector
    by_port = {rule["ports"][0]["port"]: rule for rule in spec["ingress"]}
    assert set(by_port) == {7080, 9080, 8080}
    assert values(by_port[9080], "kubernetes.io/metadata.name") == ["operators"]
    assert "from" not in by_port[8080]


def test_network_policy_opens_the_metrics_only_to_the_operators_scrapers() -> None:
    elsewhere = {"namespaceSelector": {"matchLabels": {"team": "ops"}}}
    beside_operator = {"podSelector": {"matchLabels": {"app": "agent"}}}
    environment = OperatorEnvironment(
        operator_namespace="operators", metrics_from=(elsewhere, beside_operator)
    )
    spec = objects_of(SPEC, operator_environment=environment)["NetworkPolicy bar"]["spec"]
    [rule] = (rule for rule in spec["ingress"] if rule["ports"][0]["port"] == 9180)
    operators = {"matchLabels": {"kubernetes.io/metadata.name": "operators"}}
    assert rule["from"] == [elsewhere, beside_operator | {"namespaceSelector": operators}]


def test_network_policy_allows_the_configured_api_server_ports() -> None:
    def ports(operator_environment: OperatorEnvironment) -> list[int]:
        spec = objects_of(SPEC, operator_environment=operator_environment)["NetworkPolicy bar"][
            "spec"
        ]
        return [one["port"] for one in spec["egress"][2]["ports"]]

    assert ports(ENVIRONMENT) == [443, 6443]
    elsewhere = OperatorEnvironment(operator_namespace="operators", api_server_ports=(443, 16443))
    assert ports(elsewhere) == [443, 16443]


def test_http_can_be_restricted_to_selected_namespaces() -> None:
    spec = objects_of(EVERYTHING)["NetworkPolicy bar"]["spec"]
    (http,) = [rule for rule in spec["ingress"] if rule["ports"][0]["port"] == 8080]

    assert http["from"] == [
        {"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "ingress"}}}
    ]


@pytest.mark.parametrize(("backend", "service"), [("Leader", "bar-leader"), ("Read", "bar-read")])
def test_ingress_routes_to_the_backend_in_the_spec(backend: str, service: str) -> None:
    spec = {**SPEC, "ingress": {"host": "bar.example.com", "backend": backend}}
    (rule,) = objects_of(spec)["Ingress bar"]["spec"]["rules"]

    assert rule["host"] == "bar.example.com"
    assert rule["http"]["paths"][0]["backend"]["service"]["name"] == service


def test_ingress_annotations_support_event_streams_unless_overridden() -> None:
    spec = {**SPEC, "ingress": {"host": "bar.example.com"}}
    ours = objects_of(spec)["Ingress bar"]["metadata"]["annotations"]
    theirs = objects_of(EVERYTHING)["Ingress bar"]["metadata"]["annotations"]

    assert ours["nginx.ingress.kubernetes.io/proxy-buffering"] == "off"
    assert ours["nginx.ingress.kubernetes.io/proxy-read-timeout"] == "3600"
    assert theirs["nginx.ingress.kubernetes.io/proxy-read-timeout"] == "60"


def test_ingress_body_limit_is_just_above_the_largest_upload() -> None:
    """The margin lets the node, not the proxy, reject a file that is slightly too large."""
    routes = [route for route in build_api(is_lazy=True).routes if isinstance(route, LazyRoute)]
    sizes = [route.build.func.body_bytes_max for route in routes]
    mib = 1024 * 1024

    assert max(sizes) < BODY_MIB_MAX * mib <= max(sizes) + mib
