"""Every command that a condition recommends, to be pasted as it is.

Each is typed by a test, where it is recommended: `e2e/bitebyte_e2e/k8s/recommended.py`
says by which. It is the only place of the operator that names kubectl, and a test sees to both.
"""

from typing import Final

from bitebyte_operator.model import BarCluster
from bitebyte_operator.model.orders import RECOVER, REPLACE

RECOVERY: Final = "docs/operating/kubernetes-recovery.md"
"""Where it says what a person has to decide, and then to type."""


def describe_pod(bar: BarCluster, pod_name: str) -> str:
    """Tells why a pod does not run."""
    return f"{_kubectl(bar)} describe pod {pod_name}"


def remove_member(bar: BarCluster, member_id: str) -> str:
    """Typed in a pod that works: kubectl picks one."""
    return f"{_kubectl(bar)} exec statefulset/{bar.name} -- bitebyte member remove {member_id}"


def void_entry(bar: BarCluster, index: int) -> str:
    """The members refuse it unless it is safe."""
    return f"{_kubectl(bar)} exec statefulset/{bar.name} -- bitebyte log void {index}"


def give_a_new_volume(bar: BarCluster, ordinal: int) -> str:
    """The claim with its pod, which would hold it otherwise; both are made anew. By force, since
    nobody else ends a pod whose machine is gone; where it is not, its containers end all the
    same, and nobody takes them for a member any more."""
    objects = f"pvc/{bar.claim_name(ordinal)} pod/{bar.pod_name(ordinal)}"
    return f"{_kubectl(bar)} delete {objects} --force --ignore-not-found"


def copy_to_more_members(bar: BarCluster) -> str:
    """For a bar whose only volume will not outlive the next restart."""
    return f"{_kubectl(bar)} scale barcluster/{bar.name} --replicas=3"


def begin_anew(bar: BarCluster) -> str:
    """For a bar that has no data, or lost all of it."""
    selector = f"app.kubernetes.io/instance={bar.name}"
    return (
        f"{_kubectl(bar)} delete barcluster {bar.name}"
        f" && {_kubectl(bar)} delete pvc --selector {selector}"
    )


def replace_member(bar: BarCluster, member_id: str) -> str:
    """Has the operator give it a new volume, when that is safe, and keep the old one."""
    return _annotate(bar, f"--overwrite {REPLACE}={member_id}")


def acknowledge_recovery(bar: BarCluster, token: str) -> str:
    """Accepts the loss that the offer with that token names."""
    return _annotate(bar, f"--overwrite {RECOVER}={token}")


def withdraw(bar: BarCluster, order: str) -> str:
    """Takes the order with that annotation back."""
    return _annotate(bar, f"{order}-")


def ask_for_size(bar: BarCluster, size: str) -> str:
    """For the volumes that there are, and for new ones."""
    return _patch_spec(bar, f'{{"storage":{{"size":"{size}"}}}}')


def wake(bar: BarCluster) -> str:
    """Ends a hibernation."""
    return _patch_spec(bar, '{"hibernated":false}')


def _annotate(bar: BarCluster, arguments: str) -> str:
    return f"{_kubectl(bar)} annotate barcluster/{bar.name} {arguments}"


def _patch_spec(bar: BarCluster, spec: str) -> str:
    return f"{_kubectl(bar)} patch barcluster/{bar.name} --type merge --patch '{{\"spec\":{spec}}}'"


def _kubectl(bar: BarCluster) -> str:
    return f"kubectl --namespace {bar.namespace}"
