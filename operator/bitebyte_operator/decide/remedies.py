"""Builds the kubectl commands that conditions recommend, ready to be pasted.

`e2e/bitebyte_e2e/k8s/recommended.py` names the test that runs each command. A test checks that
list, and that no other module of the operator mentions kubectl.
"""

from typing import Final

from bitebyte_operator.model import BarCluster
from bitebyte_operator.model.admin_requests import RECOVER, REPLACE

RECOVERY: Final = "docs/operating/kubernetes-recovery.md"
"""The manual page on recovering from quorum loss."""


def describe_pod(bar: BarCluster, pod_name: str) -> str:
    return f"{_kubectl(bar)} describe pod {pod_name}"


def remove_member(bar: BarCluster, member_id: str) -> str:
    """Removes a member. The command runs in a working pod, which kubectl picks."""
    return f"{_kubectl(bar)} exec statefulset/{bar.name} -- bitebyte member remove {member_id}"


def void_entry(bar: BarCluster, index: int) -> str:
    """Voids a log entry. The members reject the command unless it is safe."""
    return f"{_kubectl(bar)} exec statefulset/{bar.name} -- bitebyte log void {index}"


def give_a_new_volume(bar: BarCluster, ordinal: int) -> str:
    """Deletes a PVC and the pod that holds it, so that both are recreated. `--force` is needed if
    the machine is gone. If it is not, the containers still stop and no longer count as a member."""
    objects = f"pvc/{bar.claim_name(ordinal)} pod/{bar.pod_name(ordinal)}"
    return f"{_kubectl(bar)} delete {objects} --force --ignore-not-found"


def copy_to_more_members(bar: BarCluster) -> str:
    """Scales up a cluster whose only volume would not survive the next restart."""
    return f"{_kubectl(bar)} scale barcluster/{bar.name} --replicas=3"


def begin_anew(bar: BarCluster) -> str:
    """Deletes the BarCluster and its PVCs. Recommended only for starting over without the data."""
    selector = f"app.kubernetes.io/name=bitebyte,app.kubernetes.io/instance={bar.name}"
    return (
        f"{_kubectl(bar)} delete barcluster {bar.name}"
        f" && {_kubectl(bar)} delete pvc --selector {selector}"
    )


def replace_member(bar: BarCluster, member_id: str) -> str:
    """Asks the operator to give the member a new volume when it is safe, retaining the old one."""
    return _annotate(bar, f"--overwrite {REPLACE}={member_id}")


def acknowledge_recovery(bar: BarCluster, token: str) -> str:
    """Confirms the recovery offer with this token, accepting its data loss."""
    return _annotate(bar, f"--overwrite {RECOVER}={token}")


def withdraw(bar: BarCluster, order: str) -> str:
    """Cancels a request by removing its annotation, `order`."""
    return _annotate(bar, f"{order}-")


def ask_for_size(bar: BarCluster, size: str) -> str:
    """Sets the size of existing and future volumes. Helm 4 refuses to upgrade after a patch, and a
    Helm command would need the chart's location, so a Helm release gets a sentence instead."""
    if release := bar.helm_release:
        return f"set storage.size={size} in the values of Helm release {release}, and upgrade it."
    return _patch_spec(bar, f'{{"storage":{{"size":"{size}"}}}}')


def wake(bar: BarCluster) -> str:
    return _patch_spec(bar, '{"hibernated":false}')


def _annotate(bar: BarCluster, arguments: str) -> str:
    return f"{_kubectl(bar)} annotate barcluster/{bar.name} {arguments}"


def _patch_spec(bar: BarCluster, spec: str) -> str:
    return f"{_kubectl(bar)} patch barcluster/{bar.name} --type merge --patch '{{\"spec\":{spec}}}'"


def _kubectl(bar: BarCluster) -> str:
    return f"kubectl --namespace {bar.namespace}"
