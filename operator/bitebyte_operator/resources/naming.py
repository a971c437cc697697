"""The kinds, names, labels and ports that several Kubernetes objects must agree on."""

from typing import Any, Final

from bitebyte_operator.model.cluster import BarCluster

Manifest = dict[str, Any]
"""A Kubernetes object as a dictionary."""

FIELD_MANAGER: Final = "bitebyte-operator"
"""The server-side apply field manager. Never rename it: it owns existing objects' fields."""

HTTP_PORT: Final = 8080
PEER_PORT: Final = 7080
ADMIN_PORT: Final = 9080
METRICS_PORT: Final = 9180
SERVICE_PORT: Final = 80

APP: Final = "bitebyte"
OPERATOR_APP: Final = "bitebyte-operator"

CLUSTER_ID: Final = "bitebyte.io/cluster-id"
BARCLUSTER_UID: Final = "bitebyte.io/barcluster-uid"
KEY_SECRET: Final = "bitebyte.io/key-secret"
"""The annotation on a PVC whose data needs a generated key. Its value is the Secret's name."""
RETIRED_MEMBER: Final = "bitebyte.io/retired-member"
KEPT_FOR: Final = "bitebyte.io/kept-for"
"""The label on a retained volume whose PVC the operator deleted. Its value is the cluster's
name."""
APPLIED: Final = "bitebyte.io/applied"
"""The annotation with the last applied manifest's digest. It reveals that a field was dropped from
the manifest, which would otherwise look like a field set by another writer."""

PEER_CA: Final = "peer-ca"
PEER_TLS: Final = "peer-tls"
ADMIN_CA: Final = "admin-ca"
ADMIN_TLS: Final = "admin-tls"
OPERATOR_TLS: Final = "operator-tls"
"""The purposes of the TLS Secrets. No pod mounts a CA's."""

HELM_RELEASE: Final = "meta.helm.sh/release-name"

ZONE: Final = "topology.kubernetes.io/zone"
"""A Node label. Since 1.35, Kubernetes copies it to the pods that it schedules there."""

MEMBERS_MAX: Final = 7
"""The CRD's maximum replica count. Certificates include that many pod names from the start."""

KINDS: Final[dict[str, tuple[str, str, str]]] = {
    "BarBackup": ("bitebyte.io", "v1alpha1", "barbackups"),
    "BarBackupSchedule": ("bitebyte.io", "v1alpha1", "barbackupschedules"),
    "BarCluster": ("bitebyte.io", "v1alpha1", "barclusters"),
    "ConfigMap": ("", "v1", "configmaps"),
    "EndpointSlice": ("discovery.k8s.io", "v1", "endpointslices"),
    "Event": ("events.k8s.io", "v1", "events"),
    "HTTPRoute": ("gateway.networking.k8s.io", "v1", "httproutes"),
    "Ingress": ("networking.k8s.io", "v1", "ingresses"),
    "IngressClass": ("networking.k8s.io", "v1", "ingressclasses"),
    "Lease": ("coordination.k8s.io", "v1", "leases"),
    "Namespace": ("", "v1", "namespaces"),
    "NetworkPolicy": ("networking.k8s.io", "v1", "networkpolicies"),
    "Node": ("", "v1", "nodes"),
    "PersistentVolume": ("", "v1", "persistentvolumes"),
    "PersistentVolumeClaim": ("", "v1", "persistentvolumeclaims"),
    "Pod": ("", "v1", "pods"),
    "PodDisruptionBudget": ("policy", "v1", "poddisruptionbudgets"),
    "PriorityClass": ("scheduling.k8s.io", "v1", "priorityclasses"),
    "Role": ("rbac.authorization.k8s.io", "v1", "roles"),
    "RoleBinding": ("rbac.authorization.k8s.io", "v1", "rolebindings"),
    "Secret": ("", "v1", "secrets"),
    "Service": ("", "v1", "services"),
    "ServiceAccount": ("", "v1", "serviceaccounts"),
    "StatefulSet": ("apps", "v1", "statefulsets"),
    "StorageClass": ("storage.k8s.io", "v1", "storageclasses"),
}
"""The group, version and plural of every kind that the operator uses. This avoids the client's
discovery, which would fetch them at every start and cache them in a file."""

CLUSTER_SCOPED_KINDS: Final = frozenset(
    {"IngressClass", "Namespace", "Node", "PersistentVolume", "PriorityClass", "StorageClass"}
)


def build_manifest(kind: str, metadata: Manifest, **body: object) -> Manifest:
    group, version, _ = KINDS[kind]
    api_version = f"{group}/{version}" if group else version
    return {"apiVersion": api_version, "kind": kind, "metadata": metadata, **body}


class Naming:
    """The names and labels of one BarCluster."""

    def __init__(self, cluster: BarCluster) -> None:
        self.name: Final = cluster.name
        self.namespace: Final = cluster.namespace
        self._owner_uid = cluster.uid
        self.peers: Final = f"{self.name}-peers"
        """The headless Service that gives every pod a DNS name."""
        self.leader: Final = f"{self.name}-leader"
        """The leader's Service and its EndpointSlice."""
        self.read: Final = f"{self.name}-read"
        """The Service that selects all ready pods."""
        self.config: Final = f"{self.name}-config"

    def secret(self, purpose: str) -> str:
        return f"{self.name}-{purpose}"

    def pod_dns(self, pod_name: str) -> str:
        """Returns the DNS name by which peers and the operator address the pod."""
        return f"{pod_name}.{self.peers}.{self.namespace}.svc"

    def certificate_names(self, purpose: str) -> tuple[str, ...]:
        """Returns the DNS names of a leaf certificate, for all possible pods. Peers match a
        member's name, which is its pod's, exactly. The operator verifies the pod's DNS name."""
        pods = [f"{self.name}-{ordinal}" for ordinal in range(MEMBERS_MAX)]
        if purpose == PEER_TLS:
            return (*pods, self.pod_dns("*"))
        return tuple(map(self.pod_dns, ("*", *pods))) if purpose == ADMIN_TLS else ()

    @property
    def selector(self) -> dict[str, str]:
        """The labels that select the pods. Never change them: StatefulSet selectors are
        immutable."""
        return {"app.kubernetes.io/name": APP, "app.kubernetes.io/instance": self.name}

    @property
    def selector_text(self) -> str:
        """The selector as a string, for queries and the scale subresource."""
        return ",".join(f"{key}={value}" for key, value in self.selector.items())

    def owns(self, manifest: Manifest) -> bool:
        """Returns whether this BarCluster, not an earlier one with its name, owns the object."""
        owners = manifest["metadata"].get("ownerReferences", ())
        return any(owner.get("controller") and owner["uid"] == self._owner_uid for owner in owners)

    def labels(self, component: str) -> dict[str, str]:
        """Returns the standard labels of an owned object."""
        return {
            **self.selector,
            "app.kubernetes.io/managed-by": FIELD_MANAGER,
            "app.kubernetes.io/component": component,
        }

    def metadata(self, name: str, component: str) -> Manifest:
        """Returns the metadata of an object that is garbage-collected with the BarCluster."""
        return {
            "name": name,
            "namespace": self.namespace,
            "labels": self.labels(component),
            "ownerReferences": [
                {
                    "apiVersion": "bitebyte.io/v1alpha1",
                    "kind": "BarCluster",
                    "name": self.name,
                    "uid": self._owner_uid,
                    "controller": True,
                    "blockOwnerDeletion": True,
                }
            ],
        }
