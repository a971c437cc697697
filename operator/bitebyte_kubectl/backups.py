"""The `backup` and `restore` commands. All functions can raise Failure."""

import contextlib
import re
from typing import Final

import msgspec

from bitebyte_kubectl.cluster import (
    BARBACKUPS,
    BARCLUSTERS,
    ClusterState,
    parse_cluster_state,
    pods_of,
    refresh,
)
from bitebyte_kubectl.kubectl import CallFailed, Failure
from bitebyte_kubectl.submission import Pending, Progress, follow, progress_of
from bitebyte_operator.decide.diagnosis import why_not_running
from bitebyte_operator.model.admin_requests import TEST_COPY
from bitebyte_operator.model.status import AVAILABLE
from bitebyte_operator.model.summaries import split_sentences
from bitebyte_operator.parsing import condition_of
from bitebyte_operator.resources.naming import Manifest, build_manifest

NOT_INHERITED: Final = frozenset(
    {"ingress", "oidc", "backup", "certificates", "paused", "hibernated", "deletionPolicy"}
)
"""Spec fields that a restored copy omits, so it cannot take over the host, backup store or CAs.
Single sign-on would send its users back to the original's host."""
RESTORE_WARNING: Final = (
    "the restored cluster sends no webhooks, mail, push messages or alerts until an owner signs in "
    'and chooses "This is the real bar". Do not choose it on a test copy.'
)
BACKUP_ID: Final = r"newest|\d{8}T\d{6}Z-\d+"


def back_up(cluster_state: ClusterState, timeout_s: float) -> str:
    """Creates a BarBackup and waits until it has been verified."""
    _store_of(cluster_state)
    metadata = {"generateName": f"{cluster_state.name}-"}
    wanted = build_manifest("BarBackup", metadata, spec={"cluster": cluster_state.name})
    name = cluster_state.kubectl.create(wanted)["metadata"]["name"]

    def poll() -> Progress:
        status = _backup(cluster_state, name).get("status", {})
        failed, complete = condition_of(status, "Failed"), condition_of(status, "Complete")
        if failed.get("status") == "True":
            raise Failure(f"BarBackup {name} has failed: {failed['message']}")
        if complete.get("status") == "True":
            return Progress(f"BarBackup {name} is complete: {status['backupID']}", is_done=True)
        return Progress(complete.get("message", ""))

    see = cluster_state.kubectl.line("describe", "barbackup", name)
    return follow(cluster_state, poll, timeout_s, f"The backup continues in the background: {see}")


def restored_manifest(
    source: ClusterState,
    name: str,
    backup: str,
    until: str | None,
    *,
    lineage: str | None = None,
    allow_partial: bool = False,
) -> Manifest:
    """Builds a copy of `source` that restores `backup`: a BarBackup name, an id or `newest`."""
    recovery = _store_of(source) | {"backup": backup}
    if backup == "newest" and not lineage:
        recovery = _own_backup(source) | {"backup": backup}
    if not re.fullmatch(BACKUP_ID, backup):
        status = _backup(source, backup).get("status", {})
        if condition_of(status, "Complete").get("status") != "True":
            raise Failure(f"BarBackup {backup} is not complete.")
        recovery |= {"backup": status["backupID"], "store": status["store"]}
        until = until or status["madeAt"]
    if until:
        recovery["until"] = until
    if lineage:
        recovery["lineage"] = lineage
    if allow_partial:
        recovery["allowPartial"] = True
    spec = {key: one for key, one in source.manifest["spec"].items() if key not in NOT_INHERITED}
    if "mail" in spec:  # Without an Ingress, the CRD requires the site's URL.
        spec["mail"] = {"siteUrl": source.cluster.spec.ingress_url} | spec["mail"]
    metadata = {
        "name": name,
        "namespace": source.cluster.namespace,
        "annotations": {TEST_COPY: "true"},
    }
    return build_manifest("BarCluster", metadata, spec=spec | {"bootstrap": {"recovery": recovery}})


def restore(source: ClusterState, manifest: Manifest, timeout_s: float) -> str:
    """Creates the restored cluster and waits until it accepts orders or keeps failing."""
    kubectl, name = source.kubectl, manifest["metadata"]["name"]
    if kubectl.get(BARCLUSTERS, name) is not None:
        raise Failure(
            f"cluster {name} already exists. A restore creates a new cluster, so choose another "
            "name."
        )
    claims = (one["metadata"]["name"] for one in kubectl.list("persistentvolumeclaims"))
    if any(re.fullmatch(rf"data-{re.escape(name)}-\d+", claim) for claim in claims):
        raise Failure(
            f"volumes from an earlier cluster named {name} still exist and would be used instead "
            "of the backup. Choose another name."
        )
    created = parse_cluster_state(kubectl, kubectl.create(manifest))

    def poll() -> Progress:
        current = refresh(created)
        if not current.is_true(AVAILABLE):
            _raise_if_crash_looping(current)
            return progress_of(current)
        text = f"{name} is restored and accepting orders. It has no Ingress and no backups yet."
        return Progress(text, is_done=True)

    see = kubectl.line("bar", "explain", name)
    return follow(source, poll, timeout_s, f"The restore continues in the background: {see}")


def _raise_if_crash_looping(copy: ClusterState) -> None:
    """Raises Pending. The status reports even a single crash, after which the retry may succeed, so
    this reads the pods."""
    with contextlib.suppress(CallFailed):  # A restore needs no permission to list pods.
        for pod in pods_of(copy):
            if pod.waiting_reason == "CrashLoopBackOff":
                edit = copy.kubectl.line("edit", "barcluster", copy.name)
                cause = split_sentences(f"{pod.name} keeps failing: {why_not_running(pod)}.")
                lines = "\n".join(" ".join(sentence).rstrip() for sentence in cause)
                raise Pending(
                    f"{lines}\nTo correct the spec: {edit}\nThe pod is restarted automatically"
                )


def _store_of(cluster_state: ClusterState) -> Manifest:
    found = cluster_state.manifest["spec"].get("backup")
    if found is None:
        raise Failure(
            f"{cluster_state.name} has no backup store. Set backup.store and backup.secretName "
            "(see docs/operating/backup.md)."
        )
    return {key: found[key] for key in ("store", "secretName", "endpoint") if key in found}


def _own_backup(source: ClusterState) -> Manifest:
    """Names the cluster's own lineage, because its store may also hold other clusters'."""
    status, store = source.status, _store_of(source)
    if status.own_backup is not None:
        return msgspec.to_builtins(status.own_backup)
    if status.cluster_id is None:
        return store
    if status.has_problem("BackupStoreTaken"):
        raise Failure(
            f"{source.name} has no backup. To restore another cluster's from {store['store']}, "
            "name it with --lineage."
        )
    # The operator has not seen a backup yet.
    return store | {"lineage": f"{int(status.cluster_id):016x}"}


def lineage_warning(source: ClusterState, manifest: Manifest) -> str:
    """Returns a warning if the copy may not come from the current lineage of `source`, or ""."""
    own, cluster_id = source.status.own_backup, source.status.cluster_id
    recovery = manifest["spec"]["bootstrap"]["recovery"]
    if recovery["backup"] == "newest" and "lineage" not in recovery:
        return (
            f"{source.name} has no lineage yet, so the data in {recovery['store']} may be another "
            "cluster's. To choose a lineage, use --lineage."
        )
    if own is None or cluster_id is None or int(own.lineage, 16) == int(cluster_id):
        return ""
    if recovery.get("lineage") != own.lineage:
        return ""
    return (
        f"{source.name} has no verified backup since its recovery, so later changes are left out."
    )


def _backup(cluster_state: ClusterState, name: str) -> Manifest:
    found = cluster_state.kubectl.get(BARBACKUPS, name)
    if found is None or found["spec"]["cluster"] != cluster_state.name:
        raise Failure(
            f"{cluster_state.name} has no BarBackup {name}: "
            f"{cluster_state.kubectl.line('get', 'barbackups')}"
        )
    return found
