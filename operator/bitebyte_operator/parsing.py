"""Parses Kubernetes objects into the types in `model`. Pure."""

import math
from collections.abc import Iterable
from typing import Any, Final

import msgspec

from bitebyte_operator.crashes import read_crash
from bitebyte_operator.model.admin_requests import AdminRequests
from bitebyte_operator.model.cluster import BarCluster, BarClusterSpec
from bitebyte_operator.model.observed import Claim, Pod, StatefulSet
from bitebyte_operator.model.quantities import to_bytes
from bitebyte_operator.resources.naming import (
    BARCLUSTER_UID,
    CLUSTER_ID,
    FIELD_MANAGER,
    HELM_RELEASE,
    KEY_SECRET,
    RETIRED_MEMBER,
    ZONE,
    Manifest,
)
from bitebyte_operator.status import read_status
from bitebyte_operator.timestamps import to_seconds

FINALIZER: Final = "bitebyte.io/operator"
"""Set only on BarClusters, never on pods or PVCs. Removing it manually skips the cleanup."""

_POD_NAME: Final = "statefulset.kubernetes.io/pod-name"
_NORMAL_WAITING: Final = frozenset({"PodInitializing", "ContainerCreating"})


class UnreadableBarCluster(Exception):
    """The spec cannot be parsed, because the installed CRD does not match this operator."""


def read_cluster(manifest: Manifest) -> BarCluster:
    """Parses a BarCluster. Raises UnreadableBarCluster or UnreadableStatus."""
    metadata = manifest["metadata"]
    try:
        spec = msgspec.convert(manifest.get("spec", {}), BarClusterSpec)
    except msgspec.ValidationError as error:
        raise UnreadableBarCluster(
            f"spec: {error}. Install the BarCluster CRD that matches this operator version."
        ) from error
    status = read_status(manifest)
    by_helm = [entry for entry in metadata.get("managedFields", ()) if entry["manager"] == "helm"]
    return BarCluster(
        name=metadata["name"],
        namespace=metadata["namespace"],
        uid=metadata["uid"],
        resource_version=metadata["resourceVersion"],
        generation=metadata["generation"],
        spec=spec,
        deletion_requested_s=_time_of(manifest, "deletionTimestamp"),
        has_finalizer=FINALIZER in metadata.get("finalizers", ()),
        requests=msgspec.convert(_annotations(manifest), AdminRequests),
        fenced_pods=tuple(fence.name for fence in status.fences),
        recovery=status.recovery,
        has_generated_key=bool(status.key_secret_name),
        is_initialized=status.is_initialized,
        voters=status.voters,
        accepted_images=status.accepted_images,
        helm_release=_annotations(manifest).get(HELM_RELEASE, ""),
        is_applied_by_helm=any(entry.get("operation") == "Apply" for entry in by_helm),
        is_hibernated_by_helm=spec.hibernated
        and any("f:hibernated" in entry.get("fieldsV1", {}).get("f:spec", {}) for entry in by_helm),
    )


def read_stateful_set(manifest: Manifest) -> StatefulSet:
    metadata, status = manifest["metadata"], manifest.get("status", {})
    templates = manifest["spec"].get("volumeClaimTemplates", ())
    return StatefulSet(
        uid=metadata["uid"],
        resource_version=metadata["resourceVersion"],
        generation=metadata["generation"],
        observed_generation=status.get("observedGeneration", 0),
        replicas=manifest["spec"]["replicas"],
        current_revision=status.get("currentRevision", ""),
        update_revision=status.get("updateRevision", ""),
        cluster_id=_annotations(manifest).get(CLUSTER_ID),
        is_deleting="deletionTimestamp" in metadata,
        claim_template=next((_requested_storage(one) for one in templates), None),
        has_generated_key=any(KEY_SECRET in _annotations(one) for one in templates),
        is_scaled_by_others=_has_lost_replicas(metadata.get("managedFields", ())),
        added_pod_fields=_added_pod_fields(metadata.get("managedFields", ())),
        created_s=_time_of(manifest, "creationTimestamp") or math.inf,
    )


def _time_of(manifest: Manifest, field: str) -> float | None:
    text = manifest["metadata"].get(field)
    return to_seconds(text) if text else None


def _added_pod_fields(managers: list[Manifest]) -> tuple[str, ...]:
    paths: set[str] = set()
    for one in managers:
        if one.get("manager") != FIELD_MANAGER:
            template = one.get("fieldsV1", {}).get("f:spec", {}).get("f:template", {})
            paths.update(_field_paths(template.get("f:spec", {})))
    return tuple(sorted(paths))


def _field_paths(fields: Manifest) -> list[str]:
    """Flattens a FieldsV1 set, in which `k:` starts a list item's keys and `.` marks an object that
    the manager has created."""
    paths: list[str] = []
    for key, inner in fields.items():
        kind, _, name = key.partition(":")
        if kind == "k":
            name = "/".join(map(str, msgspec.json.decode(name).values()))
        is_leaf = not inner or "." in inner
        paths += [name] if is_leaf else [f"{name}.{rest}" for rest in _field_paths(inner)]
    return paths


def _has_lost_replicas(managers: list[Manifest]) -> bool:
    """Returns whether the operator no longer owns `spec.replicas`. Scaling to zero leaves the field
    without any owner."""
    own = [one for one in managers if one.get("manager") == FIELD_MANAGER]
    return bool(own) and not any(
        "f:replicas" in one.get("fieldsV1", {}).get("f:spec", {}) for one in own
    )


def read_pod(manifest: Manifest, cluster: BarCluster) -> Pod | None:
    """Parses a pod. Returns None if it is not from this cluster's StatefulSet, despite its
    labels."""
    metadata, status = manifest["metadata"], manifest.get("status", {})
    ordinal = cluster.ordinal_of(metadata["name"])
    owner = controller_of(manifest)
    is_ours = owner is not None and (owner["kind"], owner["name"]) == ("StatefulSet", cluster.name)
    # Pods have no owner while the StatefulSet is being recreated.
    is_orphan = owner is None and metadata.get("labels", {}).get(_POD_NAME) == metadata["name"]
    if ordinal is None or not (is_ours or is_orphan):
        return None
    ready = condition_of(status, "Ready")
    is_ready = ready.get("status") == "True"
    changed = ready.get("lastTransitionTime") or metadata.get("creationTimestamp")
    away_since_s = to_seconds(changed) if changed and not is_ready else None
    reason, message, waiting = first_wait(status)
    states = {one["name"]: one.get("state", {}) for one in status.get("containerStatuses", ())}
    containers = containers_of(manifest)
    node = containers.get("node", {})
    variables = {one["name"]: one.get("value", "") for one in node.get("env", ())}
    return Pod(
        name=metadata["name"],
        uid=metadata["uid"],
        resource_version=metadata["resourceVersion"],
        ordinal=ordinal,
        revision=metadata.get("labels", {}).get("controller-revision-hash", ""),
        ip=status.get("podIP", "") if "running" in states.get("node", {}) else "",
        is_ready=is_ready,
        ready_since_s=to_seconds(ready["lastTransitionTime"]) if is_ready else None,
        away_since_s=away_since_s,
        waiting_reason=reason,
        waiting_message=message,
        waiting_image=waiting.get("image", ""),
        waiting_container=waiting.get("name", ""),
        crash=read_crash(manifest, away_since_s),
        node=manifest.get("spec", {}).get("nodeName", ""),
        # The node controller changes only Ready, whereas a kubelet updates both conditions.
        is_node_down=ready.get("status") == "False"
        and ready.get("reason") != "ReadinessGatesNotReady"
        and condition_of(status, "ContainersReady").get("status") == "True",
        zone=metadata.get("labels", {}).get(ZONE, ""),
        is_deleting="deletionTimestamp" in metadata,
        gone_by_s=_time_of(manifest, "deletionTimestamp"),
        image=node.get("image", ""),
        postgres_image=containers.get("postgres", {}).get("image", ""),
        backup_store=variables.get("BITEBYTE_BACKUP_STORE", ""),
    )


def read_pods(manifests: Iterable[Manifest], cluster: BarCluster) -> tuple[Pod, ...]:
    """Returns the cluster's own pods, sorted by ordinal."""
    pods = filter(None, (read_pod(manifest, cluster) for manifest in manifests))
    return tuple(sorted(pods, key=lambda pod: pod.ordinal))


def containers_of(pod: Manifest) -> dict[str, Manifest]:
    """Returns the containers and init containers of a pod or pod template, by name."""
    spec = pod.get("spec", {})
    return {
        one["name"]: one for one in (*spec.get("initContainers", ()), *spec.get("containers", ()))
    }


def read_claim(manifest: Manifest, cluster: BarCluster) -> Claim | None:
    """Parses a PVC. Returns None if it was not created from this cluster's template."""
    metadata = manifest["metadata"]
    ordinal = cluster.ordinal_of(metadata["name"].removeprefix("data-"))
    if ordinal is None or not metadata["name"].startswith("data-"):
        return None
    annotations, status = _annotations(manifest), manifest.get("status", {})
    requested_bytes, storage_class = _requested_storage(manifest)
    failed = condition_of(status, "ControllerResizeError") or condition_of(
        status, "NodeResizeError"
    )
    is_volume_gone = status.get("phase") == "Lost"
    return Claim(
        name=metadata["name"],
        uid=metadata["uid"],
        resource_version=metadata["resourceVersion"],
        ordinal=ordinal,
        cluster_id=annotations.get(CLUSTER_ID),
        owner_uid=annotations.get(BARCLUSTER_UID),
        retired_member=annotations.get(RETIRED_MEMBER),
        has_generated_key=KEY_SECRET in annotations,
        is_deleting="deletionTimestamp" in metadata,
        storage_class=storage_class,
        requested_bytes=requested_bytes,
        capacity_bytes=to_bytes(status.get("capacity", {}).get("storage")),
        growth_refusal=f"its PVC reports {failed['type']}" if failed else "",
        volume_name="" if is_volume_gone else manifest.get("spec", {}).get("volumeName", ""),
        is_lost=is_volume_gone,
        created_s=_time_of(manifest, "creationTimestamp") or 0.0,
    )


def _requested_storage(claim: Manifest) -> tuple[int, str | None]:
    spec = claim.get("spec", {})
    size = spec.get("resources", {}).get("requests", {}).get("storage")
    return to_bytes(size), spec.get("storageClassName")


def controller_of(manifest: Manifest) -> Manifest | None:
    """Returns the owner reference of the object's controller, if any."""
    owners = manifest["metadata"].get("ownerReferences", ())
    return next((owner for owner in owners if owner.get("controller")), None)


def first_wait(status: Manifest) -> tuple[str, str, Manifest]:
    """Returns the reason and message of the first abnormal wait of the pod or a container, and that
    container's status."""
    states = (*status.get("initContainerStatuses", ()), *status.get("containerStatuses", ()))
    for state in states:
        waiting = state.get("state", {}).get("waiting")
        if waiting and waiting.get("reason", "") not in _NORMAL_WAITING:
            return waiting.get("reason", ""), waiting.get("message", ""), state
    scheduled = condition_of(status, "PodScheduled")
    if scheduled.get("status") == "False" and scheduled.get("reason") == "Unschedulable":
        return "Unschedulable", scheduled.get("message", ""), {}
    return "", "", {}


def condition_of(status: Manifest, condition_type: str) -> Manifest:
    conditions = status.get("conditions", ())
    return next((condition for condition in conditions if condition["type"] == condition_type), {})


def _annotations(manifest: Manifest) -> dict[str, Any]:
    return manifest["metadata"].get("annotations") or {}
