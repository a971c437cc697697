"""A BarCluster's desired state, after the API server has validated it and applied defaults."""

from typing import Any, Literal

import msgspec

from bitebyte_operator.model.admin_requests import AdminRequests
from bitebyte_operator.model.object_version import ObjectVersion
from bitebyte_operator.model.releases import Images
from bitebyte_operator.model.status import Recovery

Key = tuple[str, str]
"""The namespace and name of a BarCluster."""
JsonMap = dict[str, Any]
"""A fragment of a Kubernetes manifest that is passed through unchanged."""


class PostgresSpec(msgspec.Struct, frozen=True, kw_only=True, rename="camel"):
    """The PostgreSQL sidecar of each node."""

    image: str
    resources: JsonMap = {}


class StorageSpec(msgspec.Struct, frozen=True, kw_only=True, rename="camel"):
    """Each pod's PVC. `size` is a Kubernetes quantity, such as `10Gi`."""

    size: str
    storage_class_name: str | None = None
    grow_up_to: str | None = None
    """The size limit for automatic expansion. None disables it."""


class RepairSpec(msgspec.Struct, frozen=True, kw_only=True, rename="camel"):
    machine_away_seconds: int = 600
    """How long to wait before replacing a member on an unavailable machine. 0 means never."""


class UpdateSpec(msgspec.Struct, frozen=True, kw_only=True, rename="camel"):
    """The pace of rolling upgrades."""

    min_ready_seconds: int = 5


class RaftSpec(msgspec.Struct, frozen=True, kw_only=True, rename="camel"):
    log_entries_kept: int = 10_000


class TracingSpec(msgspec.Struct, frozen=True, kw_only=True, rename="camel"):
    """The collector that receives the nodes' traces."""

    otlp_endpoint: str


class BackupSpec(msgspec.Struct, frozen=True, kw_only=True, rename="camel"):
    """The store, schedule and retention of backups."""

    store: str
    secret_name: str
    """The Secret with the backup `password`. Its other keys become environment variables."""
    endpoint: str | None = None
    """The URL of S3-compatible storage other than Amazon S3."""
    hour: int = 5
    days: int = 30
    restore: str | None = None
    """The backup id, or `newest`, that a new cluster starts from. Ignored after bootstrap."""
    restore_until: str | None = None
    """The point-in-time recovery target for `restore`."""
    restore_lineage: str | None = None
    restore_allow_partial: bool = False


class RecoverySpec(msgspec.Struct, frozen=True, kw_only=True, rename="camel"):
    """A backup of any cluster to restore, and a target time. Store fields follow BackupSpec."""

    store: str
    secret_name: str
    endpoint: str | None = None
    backup: str = "newest"
    until: str | None = None
    lineage: str | None = None
    """Required if the store holds several diverging lineages."""
    allow_partial: bool = False
    """Whether to restore up to a gap in the archived log instead of failing."""


class BootstrapSpec(msgspec.Struct, frozen=True, kw_only=True, rename="camel"):
    """The initial data of a new cluster."""

    recovery: RecoverySpec | None = None


class CertificatesSpec(msgspec.Struct, frozen=True, kw_only=True, rename="camel"):
    """The TLS Secrets with user-supplied CAs, which replace the generated ones."""

    peer_authority_secret_name: str
    admin_authority_secret_name: str


class IngressSpec(msgspec.Struct, frozen=True, kw_only=True, rename="camel"):
    host: str
    class_name: str | None = None
    tls_secret_name: str | None = None
    backend: Literal["Leader", "Read"] = "Leader"
    annotations: dict[str, str] = {}


class NetworkPolicySpec(msgspec.Struct, frozen=True, kw_only=True, rename="camel"):
    """Network access. `http_from` limits HTTP to namespaces with these labels; empty allows all."""

    http_from: dict[str, str] = {}
    egress_ports: tuple[int, ...] = (465, 587)
    """Extra TCP ports that members may connect to on any host. The defaults are for email."""
    egress: tuple[JsonMap, ...] = ()
    ingress: tuple[JsonMap, ...] = ()


class MetadataSpec(msgspec.Struct, frozen=True, kw_only=True):
    """The user's own labels and annotations for an object."""

    labels: dict[str, str] = {}
    annotations: dict[str, str] = {}


class CaBundleSpec(msgspec.Struct, frozen=True, kw_only=True, rename="camel"):
    """Private CAs for outbound connections, in either a ConfigMap or a Secret."""

    config_map_name: str | None = None
    secret_name: str | None = None
    key: str = "ca.crt"


class PoliciesSpec(msgspec.Struct, frozen=True, kw_only=True, rename="camel"):
    """The policies for registration and new bars. None leaves one to the site's administrators."""

    registration: str | None = None
    bar_opening: str | None = None


class MailSpec(msgspec.Struct, frozen=True, kw_only=True, rename="camel"):
    """The SMTP server."""

    host: str
    port: int = 587
    security: str = "starttls"
    sender: str
    site_url: str | None = None
    """None means the Ingress's host."""
    secret_name: str | None = None
    """The Secret with `username` and `password`, if the server needs them."""


class OidcSpec(msgspec.Struct, frozen=True, kw_only=True, rename="camel"):
    """The OpenID Connect provider for single sign-on."""

    issuer: str
    client_id: str
    secret_name: str
    key: str = "client-secret"
    """The key of the Secret that holds the client secret."""
    display_name: str | None = None
    site_url: str | None = None
    """None means the Ingress's host."""


class BarClusterSpec(msgspec.Struct, frozen=True, kw_only=True, rename="camel"):
    """A BarCluster's `.spec`. The CRD documents each field."""

    image: str
    postgres: PostgresSpec
    storage: StorageSpec
    replicas: int = 3
    image_pull_policy: str = "IfNotPresent"
    image_pull_secrets: tuple[JsonMap, ...] = ()
    resources: JsonMap = {}
    node_selector: dict[str, str] = {}
    tolerations: tuple[JsonMap, ...] = ()
    affinity: JsonMap = {}
    topology_spread_constraints: tuple[JsonMap, ...] | None = None
    """None spreads the pods across machines."""
    priority_class_name: str | None = None
    pod_labels: dict[str, str] = {}
    pod_annotations: dict[str, str] = {}
    service: MetadataSpec = MetadataSpec()
    service_account: MetadataSpec = MetadataSpec()
    env: tuple[JsonMap, ...] = ()
    ca_bundle: CaBundleSpec | None = None
    update: UpdateSpec = UpdateSpec()
    repair: RepairSpec = RepairSpec()
    raft: RaftSpec = RaftSpec()
    tracing: TracingSpec | None = None
    backup: BackupSpec | None = None
    bootstrap: BootstrapSpec = BootstrapSpec()
    certificates: CertificatesSpec | None = None
    ingress: IngressSpec | None = None
    network_policy: NetworkPolicySpec = NetworkPolicySpec()
    trusted_proxies: int = 1
    rate_limit_percent: int | None = None
    sealing_secret_name: str | None = None
    administrator_secret_name: str | None = None
    policies: PoliciesSpec = PoliciesSpec()
    mail: MailSpec | None = None
    oidc: OidcSpec | None = None
    open_shift: bool = False
    paused: bool = False
    hibernated: bool = False
    deletion_policy: Literal["Retain", "Delete"] = "Retain"
    progress_deadline_seconds: int = 600

    @property
    def restore(self) -> RecoverySpec | None:
        """The requested restore: `bootstrap.recovery`, or else its shorthand in `backup`."""
        own = self.backup
        if self.bootstrap.recovery or own is None or not (own.restore or own.restore_until):
            return self.bootstrap.recovery
        return RecoverySpec(
            store=own.store,
            secret_name=own.secret_name,
            endpoint=own.endpoint,
            backup=own.restore or "newest",
            until=own.restore_until,
            lineage=own.restore_lineage,
            allow_partial=own.restore_allow_partial,
        )

    @property
    def images(self) -> Images:
        return Images(node=self.image, postgres=self.postgres.image)

    @property
    def ingress_url(self) -> str | None:
        return None if self.ingress is None else f"https://{self.ingress.host}"

    @property
    def has_managed_settings(self) -> bool:
        return self.mail is not None or self.policies != PoliciesSpec()


class BarCluster(ObjectVersion, frozen=True, kw_only=True):
    """A BarCluster's metadata and desired state."""

    namespace: str
    generation: int
    spec: BarClusterSpec
    deletion_requested_s: float | None = None
    """The value of `metadata.deletionTimestamp`."""
    has_finalizer: bool = False
    """Whether the object has the operator's finalizer."""
    requests: AdminRequests = AdminRequests()
    fenced_pods: tuple[str, ...] = ()
    """Copied from the status, as is `recovery`, because both affect the generated manifests."""
    recovery: Recovery | None = None
    is_initialized: bool = False
    """Copied from the status, because some referenced objects are needed only for bootstrap."""
    voters: int = 0
    """Copied from the status, because the disruption budget depends on it."""
    has_generated_key: bool = False
    """Whether the status names a key Secret."""
    accepted_images: Images | None = None
    """Copied from the status, because the StatefulSet gets no others."""
    helm_release: str = ""
    """The Helm release that manages the BarCluster, if one does."""
    is_applied_by_helm: bool = False
    """Whether Helm uses server-side apply, which is new in Helm 4."""
    is_hibernated_by_helm: bool = False
    """Whether the release's values, rather than a later command, set `spec.hibernated`."""

    @property
    def key(self) -> Key:
        return self.namespace, self.name

    @property
    def is_test_copy(self) -> bool:
        """A copy that has been given an Ingress or backups is in real use, whatever its mark."""
        return self.requests.test_copy == "true" and not (self.spec.ingress or self.spec.backup)

    @property
    def key_secret_name(self) -> str:
        """The name of the Secret for a generated encryption key."""
        return f"{self.name}-encryption-key"

    def pod_name(self, ordinal: int) -> str:
        return f"{self.name}-{ordinal}"

    def claim_name(self, ordinal: int) -> str:
        return f"data-{self.name}-{ordinal}"

    def ordinal_of(self, pod_name: str) -> int | None:
        """Returns the ordinal in a pod or member name, or None if it is not this cluster's."""
        head, _, digits = pod_name.rpartition("-")
        is_number = digits.isascii() and digits.isdigit() and str(int(digits)) == digits
        return int(digits) if head == self.name and is_number else None
