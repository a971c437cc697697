"""The names, labels and ports that several Kubernetes objects must agree on."""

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

HELM_RELEASE: Final = "meta.helm.sh/release-name"

ZONE: Final = "topology.kubernetes.io/zone"
"""A Node label. Since 1.35, Kubernetes copies it to the pods that it schedules there."""

MEMBERS_MAX: Final = 7
"""The CRD's maximum replica count. Certificates include that many pod names from the start."""


class Naming:
    """The names and labels of one BarCluster."""

    def __init__(self, cluster: BarCluster) -> None:
        self.name: Final = cluster.name
        self.namespace: Final = cluster.namespace
        self._owner_uid = cluster.uid

    @property
    def peers(self) -> str:
        """The name of the headless Service that gives every pod a DNS name."""
        return f"{self.name}-peers"

    @property
    def leader(self) -> str:
        """The name of the leader's Service and its EndpointSlice."""
        return f"{self.name}-leader"

    @property
    def read(self) -> str:
        """The name of the Service that selects all ready pods."""
        return f"{self.name}-read"

    @property
    def config(self) -> str:
        return f"{self.name}-config"

    def pod_dns(self, pod_name: str) -> str:
        """Returns the DNS name by which peers and the operator address the pod."""
        return f"{pod_name}.{self.peers}.{self.namespace}.svc"

    @property
    def any_pod_dns(self) -> str:
        """The wildcard DNS name that covers all pods, for certificates."""
        return self.pod_dns("*")

    @property
    def pod_names(self) -> tuple[str, ...]:
        """The names of all possible pods, up to the maximum replica count."""
        return tuple(f"{self.name}-{ordinal}" for ordinal in range(MEMBERS_MAX))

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
