"""Lists the objects that a BarCluster owns, except for the randomly generated TLS Secrets."""

import msgspec

from bitebyte_operator.model.cluster import BarCluster
from bitebyte_operator.resources.config_map import build_config_map
from bitebyte_operator.resources.disruption_budget import build_pod_disruption_budget
from bitebyte_operator.resources.ingress import build_ingress
from bitebyte_operator.resources.metadata import with_metadata
from bitebyte_operator.resources.naming import HELM_RELEASE, OPERATOR_APP, Manifest, Naming
from bitebyte_operator.resources.network_policy import build_network_policy
from bitebyte_operator.resources.rbac import build_role, build_role_binding, build_service_account
from bitebyte_operator.resources.services import (
    build_leader_endpoint_slice,
    build_leader_service,
    build_peers_service,
    build_read_service,
)
from bitebyte_operator.resources.stateful_set import build_stateful_set


class OperatorEnvironment(msgspec.Struct, frozen=True, kw_only=True):
    """Facts about the Kubernetes cluster and the operator's installation."""

    operator_namespace: str
    """It holds the Lease, and is allowed to reach the admin API."""

    operator_name: str = OPERATOR_APP
    """The name of the Lease, which all replicas and versions of one installation share."""

    watched_namespaces: tuple[str, ...] = ()
    """Empty means all namespaces, which requires a ClusterRole."""

    api_server_ports: tuple[int, ...] = (443, 6443)
    """The API server's ports before and after Service translation. A NetworkPolicy may see
    either."""

    metrics_from: tuple[Manifest, ...] = ()
    """The NetworkPolicy peers that may read the members' metrics, which reveal sales and stock."""

    is_ipv6: bool = False
    """Whether pods' primary address, used by probes, the operator and the leader Service, is
    IPv6."""

    may_read_nodes: bool = False
    """Whether the operator may read Node objects to find their zones and cordons."""

    @property
    def operator_id(self) -> str:
        return f"{self.operator_namespace}/{self.operator_name}"


def owned_objects(
    cluster: BarCluster, *, cluster_id: str, replicas: int, environment: OperatorEnvironment
) -> tuple[Manifest, ...]:
    """Returns the manifests in the order in which to apply them: a pod's dependencies come
    first."""
    naming = Naming(cluster)
    spec = cluster.spec
    objects = [
        with_metadata(build_service_account(naming), spec.service_account),
        build_role(naming, spec),
        build_role_binding(naming),
        build_config_map(naming, cluster),
        with_metadata(build_peers_service(naming), spec.service),
        with_metadata(build_leader_service(naming), spec.service),
        build_leader_endpoint_slice(naming, is_ipv6=environment.is_ipv6),
        with_metadata(build_read_service(naming), spec.service),
        build_network_policy(
            naming,
            spec,
            operator_namespace=environment.operator_namespace,
            api_server_ports=environment.api_server_ports,
            metrics_from=environment.metrics_from,
        ),
        # The budget grows after a scale-up, and shrinks before a scale-down.
        build_pod_disruption_budget(naming, min(cluster.voters, spec.replicas)),
        build_stateful_set(
            naming, cluster, cluster_id=cluster_id, replicas=replicas, is_ipv6=environment.is_ipv6
        ),
    ]
    if spec.ingress is not None:
        objects.append(build_ingress(naming, spec.ingress))
    return tuple(objects)


def conflict_message(kind: str, existing: Manifest) -> str:
    """Returns the message for an object that has one of our names but another owner."""
    name = existing["metadata"]["name"]
    if "deletionTimestamp" in existing["metadata"]:
        return f"An earlier {kind} {name} is still being deleted."
    return (
        f"{kind} {name} already exists and is not owned by this BarCluster, so the operator will "
        f"not modify it.{_owner_sentence(existing)} Rename or delete it, "
        "or give the BarCluster another name."
    )


def _owner_sentence(existing: Manifest) -> str:
    metadata = existing["metadata"]
    owners = [f"{one['kind']} {one['name']}" for one in metadata.get("ownerReferences", ())]
    if release := metadata.get("annotations", {}).get(HELM_RELEASE):
        owners.append(f"Helm release {release}")
    if application := metadata.get("labels", {}).get("app.kubernetes.io/name"):
        owners.append(f"the application {application}")
    return f" It belongs to {owners[0]}." if owners else ""
