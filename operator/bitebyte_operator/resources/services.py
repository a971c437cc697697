"""The three Services of a BarCluster, and the leader Service's EndpointSlice."""

from bitebyte_operator.resources.naming import (
    ADMIN_PORT,
    FIELD_MANAGER,
    HTTP_PORT,
    PEER_PORT,
    SERVICE_PORT,
    Manifest,
    Naming,
    build_manifest,
)


def build_peers_service(naming: Naming) -> Manifest:
    """Gives every pod a DNS name, even before it is ready: a member must be reachable to become
    ready, and the operator also queries unready pods."""
    return _service(
        naming.metadata(naming.peers, "node"),
        clusterIP="None",
        publishNotReadyAddresses=True,
        selector=naming.selector,
        ports=[_port("peers", PEER_PORT, "peers"), _port("admin", ADMIN_PORT, "admin")],
    )


def build_leader_service(naming: Naming) -> Manifest:
    """Builds a Service without a selector, because the leader writes its EndpointSlice."""
    return _service(naming.metadata(naming.leader, "leader"), ports=[_http_port(HTTP_PORT)])


def build_leader_endpoint_slice(naming: Naming, *, is_ipv6: bool) -> Manifest:
    """Omits `endpoints`. The leader writes its own address there, even if the operator is down."""
    metadata = naming.metadata(naming.leader, "leader")
    metadata["labels"] |= {
        "kubernetes.io/service-name": naming.leader,
        # Kubernetes' own controllers ignore a slice that names another manager.
        "endpointslice.kubernetes.io/managed-by": f"{FIELD_MANAGER}.bitebyte.io",
    }
    ports = [{"name": "http", "port": HTTP_PORT, "protocol": "TCP", "appProtocol": "http"}]
    return build_manifest(
        "EndpointSlice", metadata, addressType="IPv6" if is_ipv6 else "IPv4", ports=ports
    )


def build_read_service(naming: Naming) -> Manifest:
    """Selects all ready pods. Each serves every request, forwarding to the leader as needed."""
    metadata = naming.metadata(naming.read, "read")
    return _service(metadata, selector=naming.selector, ports=[_http_port("http")])


def _service(metadata: Manifest, **spec: object) -> Manifest:
    return build_manifest("Service", metadata, spec={"type": "ClusterIP", **spec})


def _http_port(target: str | int) -> Manifest:
    return _port("http", SERVICE_PORT, target) | {"appProtocol": "http"}


def _port(name: str, port: int, target: str | int) -> Manifest:
    return {"name": name, "port": port, "targetPort": target, "protocol": "TCP"}
