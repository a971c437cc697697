"""Finds and reads the BarCluster that a command applies to."""

from typing import Final

import msgspec

from bitebyte_kubectl.kubectl import CallFailed, Failure, Kubectl
from bitebyte_operator.decide.backup_health import backups_off_message
from bitebyte_operator.decide.recovery_window import log_gap_message
from bitebyte_operator.model.cluster import BarCluster
from bitebyte_operator.model.observed import Pod
from bitebyte_operator.model.status import MemberRecord, StatusRecord
from bitebyte_operator.parsing import UnreadableBarCluster, read_cluster, read_pods
from bitebyte_operator.resources.naming import Manifest, Naming
from bitebyte_operator.status import UnreadableStatus, read_status
from bitebyte_operator.timestamps import to_text

BARCLUSTERS: Final = "barclusters.bitebyte.io"
BARBACKUPS: Final = "barbackups.bitebyte.io"
NAMES_SHOWN_MAX: Final = 10
"""Keeps error messages short in a namespace with many clusters."""


class ClusterState(msgspec.Struct, frozen=True):
    """A BarCluster as it was read at one moment."""

    kubectl: Kubectl
    """A client for the BarCluster's namespace."""
    manifest: Manifest
    cluster: BarCluster
    status: StatusRecord
    is_namespace_terminating: bool = False
    """Known only if the user may read the Namespace."""

    @property
    def name(self) -> str:
        return self.cluster.name

    @property
    def is_observed(self) -> bool:
        """Whether the status reflects the current spec."""
        return self.status.observed_generation == self.cluster.generation

    @property
    def last_verified_backup(self) -> str:
        """The time of the newest verified backup, for display."""
        at_s = self.status.last_verified_backup_s
        return "none known" if at_s is None else to_text(at_s)

    @property
    def recovery_window(self) -> str:
        """The first and last time that can be restored, for display."""
        window = self.status.recovery_window
        if window is None:
            return "none known"
        return f"{to_text(window.first_s)} to {to_text(window.last_s)}"

    @property
    def is_losing_data(self) -> bool:
        """Whether the BarCluster is being deleted and the operator will delete its PVCs."""
        cluster = self.cluster
        is_held = cluster.deletion_requested_s is not None and cluster.has_finalizer
        return is_held and cluster.spec.deletion_policy == "Delete"

    @property
    def deletion_notice(self) -> str:
        """Describes a pending deletion, or returns "". It does not rely on the status, which stays
        healthy while no operator is running."""
        if self.is_namespace_terminating:
            return f"{self.name} is being deleted with its namespace, and so are its PVCs."
        if self.cluster.deletion_requested_s is None:
            return ""
        if self.is_losing_data:
            return f"{self.name} is being deleted, with all of its data."
        return f"{self.name} is being deleted. Its volumes are retained."

    @property
    def backup_warning(self) -> str:
        """A warning if backups were turned off or the archived log has a gap, or else ""."""
        if self.cluster.spec.backup is None and self.status.own_backup is not None:
            return f"Warning: {backups_off_message(self.status.own_backup)}"
        gap = self.status.last_log_gap
        return "" if gap is None else f"Warning: {log_gap_message(gap)}"

    def command(self, name: str, *arguments: str) -> str:
        """Formats one of the plugin's commands for this cluster, for the user to paste."""
        return self.kubectl.line("bar", name, self.name, *arguments)

    def is_true(self, condition_type: str) -> bool:
        """Returns whether the condition is true for the current spec."""
        found = self.status.condition(condition_type)
        return self.is_observed and found is not None and found.status == "True"

    def member(self, name_or_id: str) -> MemberRecord:
        """Finds a member by pod name or member id. Raises Failure."""
        found = [one for one in self.status.members if name_or_id in (one.name, one.member_id)]
        if not found:
            names = ", ".join(one.name for one in self.status.members) or "none yet"
            raise Failure(f"{name_or_id} is not a member of {self.name}. Members: {names}.")
        # During a replacement, the learner has the same name as the voter that it replaces.
        return min(found, key=lambda one: one.role == "Learner")


def parse_cluster_state(kubectl: Kubectl, manifest: Manifest) -> ClusterState:
    """Parses a BarCluster manifest. Raises Failure."""
    try:
        cluster, status = read_cluster(manifest), read_status(manifest)
    except (UnreadableBarCluster, UnreadableStatus) as error:
        raise Failure(f"install the plugin version that matches the operator: {error}") from None
    return ClusterState(kubectl.within(cluster.namespace), manifest, cluster, status)


def with_namespace_state(cluster_state: ClusterState) -> ClusterState:
    """Finds out whether the BarCluster's namespace is being deleted. Kubernetes deletes the pods
    first, and marks the BarCluster only once they are gone."""
    try:
        namespace = cluster_state.kubectl.get("namespaces", cluster_state.cluster.namespace)
    except CallFailed:  # Inspecting a cluster needs no permission to read its Namespace.
        return cluster_state
    is_terminating = namespace is not None and "deletionTimestamp" in namespace["metadata"]
    return msgspec.structs.replace(cluster_state, is_namespace_terminating=is_terminating)


def find_cluster(kubectl: Kubectl, name: str | None) -> ClusterState:
    """Returns the named BarCluster, or the only one if `name` is None. Raises Failure."""
    if name is not None and (manifest := kubectl.get(BARCLUSTERS, name)) is not None:
        return parse_cluster_state(kubectl, manifest)
    found = kubectl.list(BARCLUSTERS)
    if name is None and len(found) == 1:
        return parse_cluster_state(kubectl, found[0])
    where = f"namespace {kubectl.namespace}" if kubectl.namespace else "the current namespace"
    if not found:
        raise Failure(
            f"there is no BarCluster in {where}. Use --namespace to select another namespace."
        )
    names = ", ".join(one["metadata"]["name"] for one in found[:NAMES_SHOWN_MAX])
    more = f" and {len(found) - NAMES_SHOWN_MAX} more" if len(found) > NAMES_SHOWN_MAX else ""
    problem = "there are several BarClusters" if name is None else f"there is no BarCluster {name}"
    raise Failure(f"{problem} in {where}. Specify one of: {names}{more}.")


def refresh(cluster_state: ClusterState) -> ClusterState:
    """Rereads the BarCluster. Raises Failure if it has been deleted or recreated."""
    manifest = cluster_state.kubectl.get(BARCLUSTERS, cluster_state.name)
    if manifest is None or manifest["metadata"]["uid"] != cluster_state.cluster.uid:
        raise Failure(f"{cluster_state.name} has been deleted.")
    return parse_cluster_state(cluster_state.kubectl, manifest)


def pods_of(cluster_state: ClusterState) -> tuple[Pod, ...]:
    """Lists the cluster's current pods, independently of its status. Raises CallFailed."""
    found = cluster_state.kubectl.list("pods", Naming(cluster_state.cluster).selector_text)
    return read_pods(found, cluster_state.cluster)
