"""Builds the commands that the status recommends, ready to be pasted. A change to the spec is a
Helm command for a Helm release, and a kubectl command otherwise.

`e2e/bitebyte_e2e/k8s/recommended.py` names the test that runs each command. A test checks that
list, and that no other module of the operator mentions kubectl.
"""

import json
import shlex
from collections.abc import Mapping
from typing import Final

from bitebyte_operator.model.admin_requests import ALLOW_DOWNTIME, FORCE_IMAGE, RECOVER, REPLACE
from bitebyte_operator.model.cluster import BarCluster

RECOVERY: Final = "docs/operating/kubernetes-recovery.md"
"""The manual page on recovering from quorum loss."""
DELETED_PVC: Final = "docs/operating/deleted-pvc.md"
BACKUPS: Final = "docs/operating/kubernetes-backups.md"
RESTORE: Final = "docs/operating/restore.md"

CHART: Final = "charts/bitebyte"
"""The chart's location in the manual. Helm does not record where a release's chart came from."""

_SHORTHAND_RESTORE_FIELDS: Final = ("restore", "restoreUntil", "restoreLineage")
_RECOVERY_FIELDS: Final = ("store", "secretName", "endpoint", "backup", "until", "lineage")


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
    the machine is gone. If it is not, the containers still stop and no longer count as a member.

    kubectl must not wait: it can mistake the recreated PVC for the old one and never return
    (kubernetes/kubernetes#135562), and running the command again would delete the new volume.
    """
    objects = f"pvc/{cluster.claim_name(ordinal)} pod/{cluster.pod_name(ordinal)}"
    return f"{_kubectl(cluster)} delete {objects} --force --ignore-not-found --wait=false"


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
    if cluster.helm_release:
        return _helm_upgrade(cluster, "--set", "replicas=3")
    return f"{_kubectl(cluster)} scale barcluster/{cluster.name} --replicas=3"


def delete_cluster_and_data(cluster: BarCluster) -> str:
    """Deletes the BarCluster and its PVCs. Recommended only for starting over without the data."""
    selector = f"app.kubernetes.io/name=bitebyte,app.kubernetes.io/instance={cluster.name}"
    return (
        f"{_kubectl(cluster)} delete barcluster {cluster.name}"
        f" && {_kubectl(cluster)} delete pvc --selector {selector}"
    )


def start_over(cluster: BarCluster, recovery: Mapping[str, str] | None = None) -> str:
    """Deletes the cluster and its data, and creates it again. If given, `recovery` becomes
    `spec.bootstrap.recovery` and replaces all earlier restore settings."""
    delete = delete_cluster_and_data(cluster)
    if cluster.helm_release:
        create = _helm_upgrade(cluster, *_recovery_values(cluster, recovery))
        # Nothing is deleted unless the chart is there to create the cluster again.
        return f"helm show chart {CHART} > /dev/null && {delete} && {create}"
    saved, target = f"{cluster.name}.barcluster.json", f"barcluster/{cluster.name}"
    save = f"get {target}"
    if recovery is not None:
        patch = _json_word({"spec": _recovery_patch(cluster, recovery)})
        save = f"patch {target} --dry-run=client --type merge --patch {patch}"
    return (
        f"{_kubectl(cluster)} {save} --output json > {saved} && {delete}"
        f" && {_kubectl(cluster)} create --filename {saved}"
    )


def restore_another_lineage(cluster: BarCluster, source: Mapping[str, str]) -> str:
    """Starts over from a lineage in `source` that the user must fill in. The first command rejects
    the placeholder, so nothing is deleted until they have."""
    recovery = {**source, "lineage": "LINEAGE"}
    if cluster.helm_release:
        change = _helm_upgrade(cluster, *_recovery_values(cluster, recovery))
    else:
        change = _patch_spec(cluster, _recovery_patch(cluster, recovery))
    return f"{change} && {start_over(cluster)}"


def add_backup_store(cluster: BarCluster) -> str:
    """Turns backups on. The user must write `backups.env` and fill in the store's location."""
    store, secret = "s3://BUCKET/FOLDER", f"{cluster.name}-backups"
    create = f"{_kubectl(cluster)} create secret generic {secret} --from-env-file=backups.env"
    return f"{create} && {_set_fields(cluster, 'backup', store=store, secretName=secret)}"


def change_backup_store(cluster: BarCluster) -> str:
    """Sets another store with the same provider, whose location the user must fill in."""
    scheme = cluster.spec.backup.store.partition("://")[0] if cluster.spec.backup else "s3"
    return _set_fields(cluster, "backup", store=f"{scheme}://BUCKET/FOLDER")


def _recovery_patch(cluster: BarCluster, recovery: Mapping[str, str]) -> dict[str, object]:
    """Returns a merge patch for the spec, in which null removes an earlier setting."""
    earlier = (*_RECOVERY_FIELDS, "allowPartial") if cluster.spec.bootstrap.recovery else ()
    patch: dict[str, object] = {"bootstrap": {"recovery": {**dict.fromkeys(earlier), **recovery}}}
    if _has_shorthand_restore(cluster):
        patch["backup"] = dict.fromkeys((*_SHORTHAND_RESTORE_FIELDS, "restoreAllowPartial"))
    return patch


def _recovery_values(cluster: BarCluster, recovery: Mapping[str, str] | None) -> list[str]:
    """Returns Helm's arguments. Helm merges values, so earlier settings must be emptied."""
    if recovery is None:
        return []
    values: dict[str, object] = dict(recovery)
    if cluster.spec.bootstrap.recovery:
        values = {**dict.fromkeys(_RECOVERY_FIELDS, ""), "allowPartial": False, **recovery}
    words = ["--set-json", f"bootstrap.recovery={_json_word(values)}"]
    if _has_shorthand_restore(cluster):
        emptied = "".join(f"backup.{field}=," for field in _SHORTHAND_RESTORE_FIELDS)
        words += ["--set", f"{emptied}backup.restoreAllowPartial=false"]
    return words


def _has_shorthand_restore(cluster: BarCluster) -> bool:
    backup = cluster.spec.backup
    return backup is not None and bool(backup.restore or backup.restore_until)


def replace_member(cluster: BarCluster, member_id: str) -> str:
    """Asks the operator to give the member a new volume when it is safe, retaining the old one."""
    return _annotate(cluster, f"--overwrite {REPLACE}={member_id}")


def acknowledge_recovery(cluster: BarCluster, token: str) -> str:
    """Confirms the recovery offer with this token, accepting its data loss."""
    return _annotate(cluster, f"--overwrite {RECOVER}={token}")


def allow_downtime(cluster: BarCluster) -> str:
    """Consents to stopping all members for the spec's image, and for no other."""
    return _annotate(cluster, f"--overwrite {ALLOW_DOWNTIME}={shlex.quote(cluster.spec.image)}")


def force_image(cluster: BarCluster) -> str:
    """Rolls out the spec's image although its check has not passed."""
    return _annotate(cluster, f"--overwrite {FORCE_IMAGE}={shlex.quote(cluster.spec.image)}")


def cancel_request(cluster: BarCluster, annotation: str) -> str:
    """Cancels a request by removing its annotation, `annotation`."""
    return _annotate(cluster, f"{annotation}-")


def resize_volumes(cluster: BarCluster, size: str) -> str:
    """Sets the size of existing and future volumes."""
    return _set_fields(cluster, "storage", size=size)


def resume(cluster: BarCluster) -> str:
    """Ends a pause."""
    if cluster.helm_release:
        return _helm_upgrade(cluster, "--set", "paused=false")
    return _patch_spec(cluster, {"paused": False})


def wake(cluster: BarCluster) -> str:
    """Ends hibernation. The chart omits the field when it is false, so Helm can only undo its own
    setting. Unlike a patch, the plugin leaves Helm free to set the field later."""
    if not cluster.helm_release:
        return _patch_spec(cluster, {"hibernated": False})
    if cluster.is_hibernated_by_helm:
        return _helm_upgrade(cluster, "--set", "hibernated=false")
    return f"kubectl bar wake {cluster.name} --namespace {cluster.namespace}"


def _set_fields(cluster: BarCluster, section: str, **fields: str) -> str:
    if not cluster.helm_release:
        return _patch_spec(cluster, {section: fields})
    values = ",".join(f"{section}.{name}={value}" for name, value in fields.items())
    return _helm_upgrade(cluster, "--set", values)


def _helm_upgrade(cluster: BarCluster, *arguments: str) -> str:
    """Helm 4 must be told to take back a field that kubectl has changed. Helm 3 always does, and
    has no such flag."""
    force = ("--force-conflicts",) if cluster.is_applied_by_helm else ()
    release = f"{shlex.quote(cluster.helm_release)} {CHART} --namespace {cluster.namespace}"
    return " ".join((f"helm upgrade {release} --reset-then-reuse-values", *force, *arguments))


def _annotate(cluster: BarCluster, arguments: str) -> str:
    return f"{_kubectl(cluster)} annotate barcluster/{cluster.name} {arguments}"


def _patch_spec(cluster: BarCluster, spec: Mapping[str, object]) -> str:
    patch = _json_word({"spec": spec})
    return f"{_kubectl(cluster)} patch barcluster/{cluster.name} --type merge --patch {patch}"


def _json_word(value: object) -> str:
    return shlex.quote(json.dumps(value, separators=(",", ":")))


def _kubectl(cluster: BarCluster) -> str:
    return f"kubectl --namespace {cluster.namespace}"
