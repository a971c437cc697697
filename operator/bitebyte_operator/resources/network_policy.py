"""The NetworkPolicy, which denies all traffic to and from the pods that it does not list."""

from typing import Final
from urllib.parse import urlsplit

from bitebyte_operator.model.cluster import BarClusterSpec
from bitebyte_operator.resources.naming import (
    ADMIN_PORT,
    HTTP_PORT,
    METRICS_PORT,
    OPERATOR_APP,
    PEER_PORT,
    Manifest,
    Naming,
    build_manifest,
)

DNS_PORT: Final = 53
OPENSHIFT_DNS_PORT: Final = 5353
"""On OpenShift, policies see the DNS pods' port rather than the DNS Service's port."""
ANY_STORAGE: Final = "https://"
"""Stands in for the endpoint of a cloud provider's storage, which uses the default HTTPS port."""


def build_network_policy(
    naming: Naming,
    wanted: BarClusterSpec,
    *,
    operator_namespace: str,
    api_server_ports: tuple[int, ...],
    metrics_from: tuple[Manifest, ...],
) -> Manifest:
    """Builds the policy for both directions.

    Ingress: peers, the admin API from the operator, metrics from the monitoring, and HTTP from
    anywhere or the configured namespaces. Egress: peers, DNS, the API server (for the leader's
    EndpointSlice), the ports of the trace collector, backup storage, OpenID Connect issuer and mail
    server. Users can add to both.
    """
    policy = wanted.network_policy
    external_urls: list[str] = []
    if wanted.tracing is not None:
        external_urls.append(wanted.tracing.otlp_endpoint)
    if wanted.backup is not None:
        external_urls.append(wanted.backup.endpoint or ANY_STORAGE)
    if wanted.bootstrap.recovery is not None:
        external_urls.append(wanted.bootstrap.recovery.endpoint or ANY_STORAGE)
    if wanted.oidc is not None:
        external_urls.append(wanted.oidc.issuer)
    dns_ports = (DNS_PORT, OPENSHIFT_DNS_PORT) if wanted.open_shift else (DNS_PORT,)
    ports = policy.egress_ports
    if wanted.mail is not None and wanted.mail.port not in ports:
        ports = (*ports, wanted.mail.port)
    own_pods = {"podSelector": {"matchLabels": naming.selector}}
    in_operator_namespace = {
        "namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": operator_namespace}}
    }
    operator = {
        **in_operator_namespace,
        "podSelector": {"matchLabels": {"app.kubernetes.io/name": OPERATOR_APP}},
    }
    # The peers were written for the operator's policy, where no namespace means the operator's.
    scrapers = [
        in_operator_namespace | peer if "podSelector" in peer else peer for peer in metrics_from
    ]
    # A rule without peers would admit everyone.
    metrics = [{"from": scrapers, "ports": [_tcp(METRICS_PORT)]}] if scrapers else []
    http: Manifest = {"ports": [_tcp(HTTP_PORT)]}
    if policy.http_from:
        http["from"] = [{"namespaceSelector": {"matchLabels": dict(policy.http_from)}}]
    spec = {
        "podSelector": {"matchLabels": naming.selector},
        "policyTypes": ["Ingress", "Egress"],
        "ingress": [
            {"from": [own_pods], "ports": [_tcp(PEER_PORT)]},
            {"from": [operator], "ports": [_tcp(ADMIN_PORT)]},
            *metrics,
            http,
            *policy.ingress,
        ],
        "egress": [
            {"to": [own_pods], "ports": [_tcp(PEER_PORT)]},
            *({"ports": [{"protocol": "UDP", "port": port}, _tcp(port)]} for port in dns_ports),
            # The API server is not a pod and its address is unknown, so match by port only.
            {"ports": [_tcp(port) for port in api_server_ports]},
            *({"ports": [_tcp(_port_of(url))]} for url in external_urls),
            *({"ports": [_tcp(port)]} for port in ports),
            *policy.egress,
        ],
    }
    return build_manifest("NetworkPolicy", naming.metadata(naming.name, "node"), spec=spec)


def admitted_operator_namespace(policy: Manifest) -> str | None:
    """Returns the namespace of the operator that wrote the policy."""
    for rule in policy.get("spec", {}).get("ingress", ()):
        for peer in rule.get("from", ()):
            if OPERATOR_APP in peer.get("podSelector", {}).get("matchLabels", {}).values():
                labels = peer.get("namespaceSelector", {}).get("matchLabels", {})
                return labels.get("kubernetes.io/metadata.name")
    return None


def _port_of(endpoint: str) -> int:
    """Returns the URL's port. The CRD guarantees that an explicit port is valid."""
    url = urlsplit(endpoint)
    return url.port or (443 if url.scheme == "https" else 80)


def _tcp(port: int) -> Manifest:
    return {"protocol": "TCP", "port": port}
