"""The actual state of a cluster, as read from Kubernetes and the nodes without a cache."""

import math
from typing import Final, Literal

import msgspec

from bitebyte_operator.model.copies import Copy
from bitebyte_operator.model.object_version import ObjectVersion
from bitebyte_operator.model.releases import ReleaseCheck

UNKNOWN_MEMBER: Final = "unknown"
"""The retired-member annotation of a PVC or volume whose member id is unknown."""


class ObjectRef(msgspec.Struct, frozen=True, order=True):
    """The kind and name of an owned object."""

    kind: str
    name: str


class Drift(msgspec.Struct, frozen=True):
    """A change to an owned object that the operator did not make."""

    ref: ObjectRef
    change: Literal["deleted", "edited", "scaled"]


class StuckStep(msgspec.Struct, frozen=True):
    """A step that the operator has kept taking without effect."""

    name: str
    error: str = ""
    """The error of the last attempt, or empty if the request succeeded."""


class Route(msgspec.Struct, frozen=True, kw_only=True):
    """An Ingress or HTTPRoute that leads to a BarCluster."""

    kind: str
    cluster: tuple[str, str]
    """The namespace and name of the BarCluster."""
    names: tuple[str, ...]
    """The names that only one cluster can use, such as `host bar.example.com`."""
    created_s: float = math.inf
    """Infinite for a route that does not exist yet, or has yet to be granted a new host."""
    is_attached: bool = True
    """False for an HTTPRoute without a Gateway."""


UNLABELLED_POD: Final = "a pod with that name lacks the cluster's labels"
"""The one reason in `Observed.pod_rejections` that does not come from the API server."""
QUOTA_REJECTION: Final = "quota: "
"""The API server's words in a rejection by a ResourceQuota."""


class Collision(msgspec.Struct, frozen=True, kw_only=True):
    """A name that this cluster wants and another cluster's route uses."""

    name: str
    other: Route
    is_withheld: bool
    """Whether this cluster's Ingress must not have the name."""
    is_in_use: bool
    """Whether this cluster's route already serves the name."""


HeldKind = Literal["StatefulSet", "Ingress"]


class Reference(msgspec.Struct, frozen=True, kw_only=True):
    """An object that the spec names and the user provides."""

    field: str
    kind: str
    name: str
    keys: tuple[str, ...] = ()
    """The keys that the Secret or ConfigMap must have."""
    holds: HeldKind | None = None
    """The owned object that is not updated while this one is missing."""
    is_selector: bool = False
    """Whether `name` is a label selector, which at least one object must match."""
    is_issued: bool = False
    """Whether cert-manager provides the object instead."""

    def __str__(self) -> str:
        return f"{self.kind} {'labelled ' if self.is_selector else ''}{self.name} ({self.field})"


class MissingReference(msgspec.Struct, frozen=True):
    reference: Reference
    absent_keys: tuple[str, ...] = ()
    """Empty if the object itself does not exist."""


class StatefulSet(msgspec.Struct, frozen=True, kw_only=True):
    uid: str
    resource_version: str
    generation: int
    observed_generation: int
    """The revisions below are current only once this has reached `generation`."""
    replicas: int
    """The desired count, `.spec.replicas`."""
    current_revision: str
    update_revision: str
    """The revision of the current pod template."""
    cluster_id: str | None = None
    """The `bitebyte.io/cluster-id` annotation."""
    is_deleting: bool = False
    claim_template: tuple[int, str | None] | None = None
    """The size in bytes and the StorageClass that a new PVC requests."""
    has_generated_key: bool = False
    """Whether the PVC template has the `bitebyte.io/key-secret` annotation."""
    is_scaled_by_others: bool = False
    """Whether another writer, such as `kubectl scale`, set the replica count."""
    added_pod_fields: tuple[str, ...] = ()
    """The paths in the template's pod spec that other writers have set."""
    is_applied: bool = False
    """Whether it was applied from the current spec, whatever admission has changed in it."""
    created_s: float = math.inf


class VolumeUsage(msgspec.Struct, frozen=True, kw_only=True):
    """The usage of the file system that holds a node's database, as measured by the node."""

    size_bytes: int
    free_bytes: int
    is_full: bool
    """Whether the node has stopped accepting writes."""


class Halt(msgspec.Struct, frozen=True, kw_only=True):
    """The log entry at which a node has halted."""

    index: int
    stage: str
    """The stage that failed: `apply` or `flush`."""
    command: str


class BackupHealth(msgspec.Struct, frozen=True, kw_only=True):
    """The backup status of the whole cluster, as one node knows it."""

    made_at_ms: int | None = None
    """The time of the newest verified backup."""
    is_late: bool = False
    log_behind_since_ms: int | None = None
    problem: str | None = None
    """`unreachable`, `store_taken`, `damaged` or `failed`."""


class WindowReport(msgspec.Struct, frozen=True, kw_only=True):
    """The first and last time to which the cluster's lineage can be restored."""

    first_s: int
    last_s: int
    gap_from_s: int = 0
    gap_to_s: int = 0
    """The newest earlier period that the log lacks. Both are 0 if there is none."""


class EncryptionHealth(msgspec.Struct, frozen=True, kw_only=True):
    """A node's ability to decrypt the secrets in its database."""

    file_problem: str = ""
    """Why the key file cannot be used."""
    missing_key_ids: tuple[str, ...] | None = None
    """None until the node has checked its database."""


class OidcProblem(msgspec.Struct, frozen=True, kw_only=True):
    """Why a node's check of the single sign-on provider fails."""

    code: str
    detail: str


class RestoreReport(msgspec.Struct, frozen=True, kw_only=True):
    """The backup that a cluster's first member restored."""

    store: str
    lineage: str
    backup: str
    last_index: int
    last_change: str
    warning: str = ""


class Identity(msgspec.Struct, frozen=True, kw_only=True):
    """A node's response to `GET /admin/v1/identity`.

    Only the fields that every release sends are required. The operator is upgraded before the
    members, and would take a member whose response it rejects for one that is down.
    """

    cluster_id: str
    member_id: str = msgspec.field(name="id")
    name: str
    peer_address: str | None
    state: str
    """The node's view of its role: `voter`, `learner`, `leaving`, `outsider` or `removed`."""
    version: str
    last_term: int = 0
    last_index: int = 0
    """The end of the durable log."""
    commit_index: int = 0
    applied_at_ms: int = 0
    volume: VolumeUsage | None = None
    halt: Halt | None = None
    setup_problem: str = ""
    """Why the administrator's Secret cannot be used. Only the leader's value is current."""
    settings_problem: str = ""
    """Why the managed settings cannot be applied."""
    oidc_problem: OidcProblem | None = None
    backups: BackupHealth | None = None
    store_shared_with: tuple[str, ...] = ()
    """The lineages of other running clusters in the backup store."""
    recovery_window: WindowReport | None = None
    encryption: EncryptionHealth | None = None
    unready_reasons: tuple[str, ...] = ()
    """The response to `/readyz`, which is requested only while the pod is not ready."""
    restore: RestoreReport | None = None
    archives: tuple[Copy, ...] | None = ()
    """The lineages in the node's backup store, or None while the node is still reading it. They are
    requested only without a leader."""
    known_members: tuple[Member, ...] = ()
    """The node's unconfirmed view, which is requested only if the status has no members."""

    @property
    def has_data(self) -> bool:
        return self.state in ("voter", "leaving", "learner") and self.last_index > 0


class Crash(msgspec.Struct, frozen=True, kw_only=True):
    """The last failure of a container."""

    container: str
    is_out_of_memory: bool = False
    memory_limit: str = ""
    message: str = ""
    """The process's own explanation, as one line."""


class Pod(ObjectVersion, frozen=True, kw_only=True):
    ordinal: int
    revision: str
    """The `controller-revision-hash` label."""
    ip: str = ""
    """Empty unless the node container is running."""
    is_ready: bool
    ready_since_s: float | None = None
    """When the pod became ready, or None if it is not ready."""
    away_since_s: float | None = None
    """When the pod stopped being ready, or None if it is ready."""
    waiting_reason: str = ""
    """`Unschedulable`, a container's waiting reason such as `CrashLoopBackOff`, or empty."""
    waiting_message: str = ""
    waiting_image: str = ""
    """The image of the waiting container, which may be PostgreSQL's."""
    waiting_container: str = ""
    crash: Crash | None = None
    """Set while the pod is not ready after a crash whose cause is known."""
    node: str = ""
    is_node_down: bool = False
    """Whether Kubernetes has marked the pod as not ready because its node is NotReady."""
    zone: str = ""
    is_node_cordoned: bool | None = None
    """Whether its node is cordoned or about to be drained, or None if that is unknown."""
    is_deleting: bool = False
    gone_by_s: float | None = None
    """The end of a deleted pod's grace period. A pod outlasts it only if its machine is down."""
    image: str = ""
    """The image of the `node` container."""
    postgres_image: str = ""
    backup_store: str = ""
    """The store that this pod backs up to. It differs from the spec's until a rollout is done."""
    identity: Identity | None = None
    """None if the node is not running or did not respond."""

    @property
    def usage(self) -> VolumeUsage | None:
        return self.identity.volume if self.identity is not None else None

    @property
    def halt(self) -> Halt | None:
        return self.identity.halt if self.identity is not None else None

    @property
    def is_full(self) -> bool:
        return self.usage is not None and self.usage.is_full


class Volume(msgspec.Struct, frozen=True, kw_only=True):
    """The PersistentVolume that a PVC is bound to."""

    name: str
    resource_version: str
    is_kept: bool
    """Whether the operator has labelled the volume and set it to outlive its PVC."""


VolumeLookup = Literal["skipped", "found", "forbidden", "missing"]
"""`skipped` means that no lookup was needed; `missing`, deleted or bound to another PVC."""


class Claim(ObjectVersion, frozen=True, kw_only=True):
    """A PersistentVolumeClaim (PVC) from the StatefulSet's template, with or without a pod."""

    ordinal: int
    cluster_id: str | None = None
    """The `bitebyte.io/cluster-id` annotation, set by the PVC template."""
    owner_uid: str | None = None
    """The `bitebyte.io/barcluster-uid` annotation: the BarCluster that the PVC was created for."""
    retired_member: str | None = None
    """The `bitebyte.io/retired-member` annotation."""
    has_generated_key: bool = False
    """Whether it has the `bitebyte.io/key-secret` annotation."""
    is_deleting: bool = False
    storage_class: str | None = None
    requested_bytes: int = 0
    capacity_bytes: int = 0
    """The provisioned size, or 0 while the PVC is unbound."""
    growth_refusal: str = ""
    """The reason why the API server or the storage driver rejected an expansion."""
    may_ask_to_grow: bool = True
    """False during the backoff after a rejected expansion."""
    volume_name: str = ""
    """Empty while the PVC is unbound."""
    is_lost: bool = False
    """Whether the PVC is unbound because its PersistentVolume is gone."""
    volume: Volume | None = None
    """Set only if `volume_lookup` is `found`."""
    volume_lookup: VolumeLookup = "skipped"
    created_s: float = 0.0

    @property
    def can_be_kept(self) -> bool:
        """Whether deleting the PVC is known to destroy no data, because its volume can be retained
        or it has none. If this is false, `volume_lookup` gives the reason."""
        return self.volume is not None or not self.volume_name

    @property
    def is_released(self) -> bool:
        """Whether the operator has retained the volume and deleted the PVC, which its pod holds."""
        return self.is_deleting and self.volume is not None and self.volume.is_kept

    def is_of_another_class(self, wanted: str | None) -> bool:
        """Returns whether the PVC's StorageClass differs from `wanted`. None accepts any class."""
        return wanted is not None and self.storage_class != wanted


class Member(msgspec.Struct, frozen=True, kw_only=True):
    """One member of the confirmed membership."""

    id: str
    name: str
    state: str
    """`voter`, `learner` or `leaving`. Outsiders are not members."""
    is_healthy: bool = msgspec.field(name="healthy")
    """Whether the leader can reach the member."""
    lag: int | None = None
    version: str | None = None
    wants_vote: bool = False
    replaces: str | None = None
    """The id of the member that is removed when this one is promoted."""
    level: int | None = None
    """The highest command level that its version supports, or None if it has not reported one."""


class ConfirmedMembers(msgspec.Struct, frozen=True, kw_only=True):
    """The leader's response to `GET /admin/v1/members?confirmed=true`, without outsiders."""

    cluster_id: str
    leader_id: str
    term: int
    members: tuple[Member, ...]
    level: int = 0
    """The cluster's command level, which never goes down."""


class MembershipUnknown(msgspec.Struct, frozen=True, kw_only=True):
    """The membership could not be confirmed.

    `reason` is `NoLeader` if a node responded but no leader confirmed it, `Unreachable` if no node
    responded or the leader that they name did not, or `NoPods` if no node is running.
    """

    reason: str


class StaleEndpoint(msgspec.Struct, frozen=True):
    """The leader Service's EndpointSlice, when it lacks the confirmed leader's address."""

    leader_ip: str
    uid: str
    resource_version: str


class Observed(msgspec.Struct, frozen=True, kw_only=True):
    """All the observed state that `decide` can use."""

    stateful_set: StatefulSet | None
    pods: tuple[Pod, ...]
    """Sorted by ordinal, excluding pods that have another owner."""
    claims: tuple[Claim, ...]
    """Sorted by ordinal."""
    members: ConfirmedMembers | MembershipUnknown
    objects_that_differ: tuple[ObjectRef, ...] = ()
    """The owned objects that are missing or have drifted, ignoring the StatefulSet's replica count.
    It is empty until the cluster has an id."""
    drift: tuple[Drift, ...] = ()
    """Those of them that differ because of an outside change, rather than a new spec."""
    is_tried_again: bool = False
    """Whether one of those objects was already rejected with the current spec."""
    objects_in_the_way: tuple[str, ...] = ()
    """Messages about name conflicts with foreign objects, and changes the API server rejected."""
    collision: Collision | None = None
    route_faults: tuple[str, ...] = ()
    """Messages about a Gateway, Ingress or Service that does not lead guests to the members."""
    stale_endpoint: StaleEndpoint | None = None
    is_ingress_withheld: bool = False
    """Whether the Ingress must not be written, because its names are or may be taken."""
    admin_ca_created_s: float | None = None
    """When the CA of the operator's client certificate was created."""
    is_storage_class_missing: bool = False
    """Whether the target of a StorageClass migration does not exist."""
    missing_references: tuple[MissingReference, ...] = ()
    unchecked_references: tuple[Reference, ...] = ()
    overdue_pods: tuple[str, ...] = ()
    """The pods that the StatefulSet controller has failed to create for a while."""
    pod_rejections: tuple[tuple[str, str], ...] = ()
    """The name of each pod that Kubernetes cannot create, and the reason."""
    stuck_steps: tuple[StuckStep, ...] = ()
    """In the order in which to retry them."""
    release_check: ReleaseCheck = ReleaseCheck()

    @property
    def is_stateful_set_held(self) -> bool:
        """Whether the StatefulSet keeps its templates, because the spec's would not work."""
        return self.stateful_set is not None and (
            self.release_check.held_images is not None
            or any(one.reference.holds == "StatefulSet" for one in self.missing_references)
        )
