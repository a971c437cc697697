"""Builds the kubectl commands that conditions recommend, ready to be pasted.

`e2e/bitebyte_e2e/k8s/recommended.py` names the test that runs each command. A test checks that
list, and that no other module of the operator mentions kubectl.
"""

from typing import Final

from bitebyte_operator.model import BarCluster
from bitebyte_operator.model.admin_requests import RECOVER, REPLACE

RECOVERY: Final = "docs/operating/kubernetes-recovery.md"
"""The manual page on recovering from quorum loss."""
DELETED_PVC: Final = "docs/operating/deleted-pvc.md"
RESTORE: Final = "docs/operating/restore.md"


def describe_pod(cluster: BarCluster, pod_name: str) -> str:
    return f"{_kubectl(cluster)} describe pod {pod_name}"


def remove_member(cluster: BarCluster, member_id: str) -> str:
    """Removes a member. The command runs in a working pod, which kubectl picks."""
    return (
        f"{_kubectl(cluster)} exec statefulset/{cluster.name} -- bitebyte member remove {member_id}"
    )


def void_entry(cluster: BarCluster, index: int) -> str:
    """Voids a log entry. The members reject the command unless it is safe."""
    return f"{_kubectl(cluster)} exec statefulset/{cluster.name} -- bitebyte log void {index}"


def recreate_volume(cluster: BarCluster, ordinal: int) -> str:
    """Deletes a PVC and the pod that holds it, so that both are recreated. `--force` is needed if
    the machine is gone. If it is not, the containers still stop and no longer count as a member."""
    objects = f"pvc/{cluster.claim_name(ordinal)} pod/{cluster.pod_name(ordinal)}"
    return f"{_kubectl(cluster)} delete {objects} --force --ignore-not-found"


def recreate_object(cluster: BarCluster, kind: str, name: str) -> str:
    """Deletes an owned object that holds no data, so that the operator recreates it."""
    return f"{_kubectl(cluster)} delete {kind} {name}"


def restart_members(cluster: BarCluster) -> str:
    """Changes the pod template, so that the operator restarts the members one at a time."""
    return f"{_kubectl(cluster)} rollout restart statefulset/{cluster.name}"


def retry_pod_creation(cluster: BarCluster) -> str:
    """Ends the StatefulSet controller's backoff, as any change to the object does."""
    annotation = "bitebyte.io/retry=$(date +%s) --overwrite"
    return f"{_kubectl(cluster)} annotate statefulset/{cluster.name} {annotation}"


def scale_up(cluster: BarCluster) -> str:
    """Scales up a cluster whose only volume would not survive the next restart."""
    command = f"{_kubectl(cluster)} scale barcluster/{cluster.name} --replicas=3"
    return _helm_first(cluster, "replicas", "3", otherwise=command)


def delete_cluster_and_data(cluster: BarCluster) -> str:
    """Deletes the BarCluster and its PVCs. Recommended only for starting over without the data."""
    selector = f"app.kubernetes.io/name=bitebyte,app.kubernetes.io/instance={cluster.name}"
    return (
        f"{_kubectl(cluster)} delete barcluster {cluster.name}"
        f" && {_kubectl(cluster)} delete pvc --selector {selector}"
    )


def replace_member(cluster: BarCluster, member_id: str) -> str:
    """Asks the operator to give the member a new volume when it is safe, retaining the old one."""
    return _annotate(cluster, f"--overwrite {REPLACE}={member_id}")


def acknowledge_recovery(cluster: BarCluster, token: str) -> str:
    """Confirms the recovery offer with this token, accepting its data loss."""
    return _annotate(cluster, f"--overwrite {RECOVER}={token}")


def cancel_request(cluster: BarCluster, annotation: str) -> str:
    """Cancels a request by removing its annotation, `annotation`."""
    return _annotate(cluster, f"{annotation}-")


def resize_volumes(cluster: BarCluster, size: str) -> str:
    """Sets the size of existing and future volumes. Helm 4 refuses to upgrade after a patch, and a
    Helm command would need the chart's location, so a Helm release gets a sentence instead."""
    if release := cluster.helm_release:
        return f"set storage.size={size} in the values of Helm release {release}, and upgrade it."
    return _patch_spec(cluster, f'{{"storage":{{"size":"{size}"}}}}')


def wake(cluster: BarCluster) -> str:
    """Ends hibernation. Unlike a patch, the plugin leaves Helm free to set the field later."""
    if cluster.helm_release:
        command = f"kubectl bar wake {cluster.name} --namespace {cluster.namespace}"
        return _helm_first(cluster, "hibernated", "false", otherwise=command)
    return _patch_spec(cluster, '{"hibernated":false}')


def _helm_first(cluster: BarCluster, field: str, value: str, *, otherwise: str) -> str:
    """Returns the advice for a field that Helm manages only if the release's values set it."""
    if not cluster.helm_release:
        return otherwise
    return (
        f"if the values of Helm release {cluster.helm_release} set {field}, change it to {value} "
        f"and upgrade the release. Otherwise: {otherwise}"
    )


def _annotate(cluster: BarCluster, arguments: str) -> str:
    return f"{_kubectl(cluster)} annotate barcluster/{cluster.name} {arguments}"


def _patch_spec(cluster: BarCluster, spec: str) -> str:
    return (
        f"{_kubectl(cluster)} patch barcluster/{cluster.name} --type merge "
        f"--patch '{{\"spec\":{spec}}}'"
    )


def _kubectl(cluster: BarCluster) -> str:
    return f"kubectl --namespace {cluster.namespace}"
