from bitebyte_operator.model.cluster import BarCluster
from bitebyte_operator.resources.metadata import build_pod_metadata
from bitebyte_operator.resources.naming import (
    BARCLUSTER_UID,
    CLUSTER_ID,
    KEY_SECRET,
    Manifest,
    Naming,
    build_manifest,
)
from bitebyte_operator.resources.pod import build_pod_spec
from bitebyte_operator.resources.pruning import NO_PRUNE

REVISIONS_KEPT = 10


def build_stateful_set(
    naming: Naming, cluster: BarCluster, *, cluster_id: str, replicas: int, is_ipv6: bool
) -> Manifest:
    """Builds the StatefulSet. `replicas` follows the membership towards `spec.replicas`.

    `OnDelete` lets the operator choose the restart order; going by ordinal could restart the only
    healthy pod. `Parallel` lets all pods start together after an outage, which they must, because
    none becomes ready without a majority.
    """
    metadata = naming.metadata(naming.name, "node")
    metadata["annotations"] = {CLUSTER_ID: cluster_id}
    spec = {
        "replicas": replicas,
        "serviceName": naming.peers,
        "podManagementPolicy": "Parallel",
        "updateStrategy": {"type": "OnDelete"},
        "revisionHistoryLimit": REVISIONS_KEPT,
        "persistentVolumeClaimRetentionPolicy": {
            "whenDeleted": "Retain",
            "whenScaled": "Retain",
        },
        "selector": {"matchLabels": naming.selector},
        "template": {
            "metadata": build_pod_metadata(naming, cluster.spec),
            "spec": build_pod_spec(naming, cluster, cluster_id=cluster_id, is_ipv6=is_ipv6),
        },
        "volumeClaimTemplates": [_claim(naming, cluster, cluster_id)],
    }
    return build_manifest("StatefulSet", metadata, spec=spec)


def _claim(naming: Naming, cluster: BarCluster, cluster_id: str) -> Manifest:
    """Builds the PVC template. PVCs have no owner, so that they outlive pods and, with `Retain`,
    the BarCluster. Their annotations identify the data instead."""
    storage = cluster.spec.storage
    spec: Manifest = {
        "accessModes": ["ReadWriteOnce"],
        "resources": {"requests": {"storage": storage.size}},
    }
    if storage.storage_class_name is not None:
        spec["storageClassName"] = storage.storage_class_name
    annotations = {CLUSTER_ID: cluster_id, BARCLUSTER_UID: cluster.uid, **NO_PRUNE}
    if cluster.has_generated_key:
        annotations[KEY_SECRET] = cluster.key_secret_name
    metadata = {"name": "data", "labels": naming.labels("node"), "annotations": annotations}
    return build_manifest("PersistentVolumeClaim", metadata, spec=spec)
