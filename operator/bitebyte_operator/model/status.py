"""A BarCluster's `.status`, which both informs users and stores the operator's progress.

`decide` takes the old status and returns the new one. It has no other memory, so another operator
can take over at any time.
"""

from typing import Final, Literal

import msgspec

from bitebyte_operator.model.releases import Images, Release

ConditionStatus = Literal["True", "False", "Unknown"]

LAG_UNKNOWN: Final = -1

INITIALIZED: Final = "Initialized"
AVAILABLE: Final = "Available"
READY: Final = "Ready"
PROGRESSING: Final = "Progressing"
DEGRADED: Final = "Degraded"
PAUSED: Final = "Paused"
CONDITION_TYPES: Final = (INITIALIZED, AVAILABLE, READY, PROGRESSING, DEGRADED, PAUSED)
STALLED: Final = "Stalled"
"""This condition is present only while it is true. kstatus reports it as Failed."""
BACKED_UP: Final = "BackedUp"
"""This condition is present only if the spec has a backup store."""
OPERATOR_CONFLICT: Final = "OperatorConflict"
"""This condition is present only while a second operator watches the cluster."""


class Condition(msgspec.Struct, frozen=True, kw_only=True, rename="camel"):
    """A `metav1.Condition`."""

    type: str
    status: ConditionStatus
    reason: str
    message: str
    observed_generation: int
    last_transition_s: float = msgspec.field(name="lastTransitionTime")
    """The time at which `status` last changed."""


class Explanation(msgspec.Struct, frozen=True, kw_only=True):
    """The full text for a condition whose own message is only a summary."""

    type: str
    message: str


class Problem(msgspec.Struct, frozen=True, kw_only=True):
    """One cause of the Degraded condition, whose own reason names only the first."""

    reason: str
    pod: str = ""
    message: str


class Bootstrap(msgspec.Struct, frozen=True, kw_only=True):
    """The only member that is allowed to bootstrap the cluster."""

    member_id: str = msgspec.field(name="memberID")


class RestoreRecord(msgspec.Struct, frozen=True, kw_only=True, rename="camel"):
    """The backup that the cluster was restored from."""

    store: str
    lineage: str
    backup: str
    last_index: int
    last_change: str
    warning: str = ""

    def __str__(self) -> str:
        at = f" ({self.last_change})" if self.last_change else ""
        return f"backup {self.backup} from {self.store}, up to entry {self.last_index}{at}"


class OwnBackup(msgspec.Struct, frozen=True, kw_only=True, rename="camel", omit_defaults=True):
    """The location of the cluster's own backups, in the form of `spec.bootstrap.recovery`."""

    store: str
    secret_name: str
    endpoint: str = ""
    lineage: str


OperationType = Literal["Create", "ScaleUp", "ScaleDown", "Upgrade", "Repair", "Recover", "Delete"]


class Operation(msgspec.Struct, frozen=True, kw_only=True, rename="camel"):
    """The operation in progress, which is recorded before its first step is taken.

    The deadline is reset when the operation moves on to another member or the spec changes.
    """

    type: OperationType
    member: str
    """The name of the pod being worked on, or empty if there is no single one."""
    member_id: str = msgspec.field(name="memberID", default="")
    started_s: float = msgspec.field(name="startedAt")
    deadline_s: float = msgspec.field(name="deadline")
    generation: int
    """The generation of the spec that the operation implements."""
    message: str
    evidence: str = ""
    """The uids seen at the start, which must be seen again before anything is deleted."""
    settings_only: bool = False
    """Whether an Upgrade keeps the members' images."""


class ArchivePeriod(msgspec.Struct, frozen=True, kw_only=True):
    """A period of the cluster's lineage in `store`: its recovery window, or a gap before that."""

    store: str
    first_s: float = msgspec.field(name="firstTime")
    last_s: float = msgspec.field(name="lastTime")


class LeaderRecord(msgspec.Struct, frozen=True, kw_only=True):
    """The leader according to the latest confirmed membership."""

    name: str
    member_id: str = msgspec.field(name="memberID")
    term: int


class MemberRecord(msgspec.Struct, frozen=True, kw_only=True):
    """A member as shown to users."""

    name: str
    member_id: str = msgspec.field(name="memberID")
    role: str
    """`Leader`, `Voter`, `Learner` or `Leaving`."""
    ready: bool = False
    healthy: bool = False
    lag: int = LAG_UNKNOWN
    """The lag in log entries. It is rounded so that normal load leaves it at 0."""
    version: str = ""
    node: str = ""
    zone: str = ""
    fenced: bool = False
    """Whether the member is fenced and its node has stopped."""
    claim_uid: str = msgspec.field(name="claimUID", default="")
    """The uid of the PVC with the member's data, as opposed to a later PVC with the same name."""
    level: int = 0
    """The highest command level of any release that has opened its database, or 0 if unknown."""


class Fence(msgspec.Struct, frozen=True, kw_only=True):
    """A pod whose node must not run."""

    name: str
    pod_uid: str = msgspec.field(name="podUID")
    """The uid of the pod that was running before the fence and must be restarted."""


class Survivor(msgspec.Struct, frozen=True, kw_only=True, rename="camel"):
    """A member that still responds after quorum loss, and the position of its log."""

    name: str
    member_id: str = msgspec.field(name="memberID")
    last_term: int
    last_index: int
    commit_index: int
    applied_at: str


class CopyRecord(msgspec.Struct, frozen=True, kw_only=True, rename="camel", omit_defaults=True):
    """A copy of the data as shown to users. One with a `problem` has no known position."""

    kind: str
    place: str
    lineage: str = ""
    last_term: int = 0
    last_index: int = 0
    last_change: str = ""
    problem: str = ""
    chosen: bool = False


class RecoveryOffer(msgspec.Struct, frozen=True, kw_only=True):
    """A proposed recovery, which an administrator can confirm with its token."""

    token: str
    survivor: str
    """The name of the survivor with the most up-to-date log."""
    message: str
    survivors: tuple[Survivor, ...]
    copies: tuple[CopyRecord, ...] = ()


class Recovery(msgspec.Struct, frozen=True, kw_only=True, rename="camel"):
    """The last confirmed recovery. It is kept because an old cluster's volume may still return."""

    token: str
    survivor: str
    member_id: str = msgspec.field(name="memberID")
    previous_cluster_id: str = msgspec.field(name="previousClusterID")
    started_s: float = msgspec.field(name="startedAt")
    away: tuple[str, ...] = ()
    """The names of the members that were unreachable at the time."""
    is_fenced: bool = msgspec.field(name="fenced", default=False)
    """Whether all of the old cluster's pods are gone, so that the new cluster can start."""
    archive_index: int = 0
    """The entry up to which the survivor must catch up from the backup store, or 0."""


class StatusRecord(msgspec.Struct, frozen=True, kw_only=True, rename="camel"):
    """The whole `.status`. The defaults describe a BarCluster that has not been reconciled yet."""

    observed_generation: int = 0
    conditions: tuple[Condition, ...] = ()
    explanations: tuple[Explanation, ...] = ()
    problems: tuple[Problem, ...] = ()
    cluster_id: str | None = msgspec.field(name="clusterID", default=None)
    """Set once, and changed only by a recovery."""
    bootstrap: Bootstrap | None = None
    """Set once, and never changed."""
    initial_data: str = ""
    """The restore settings at the bootstrap, or `empty`. An old stored status lacks them."""
    restore: RestoreRecord | None = None
    restore_skipped: str = ""
    """Why the restore settings in the spec had no effect."""
    key_secret_name: str = ""
    """The Secret with the generated encryption key, if the cluster has one. Never unset."""
    replicas: int = 0
    ready_replicas: int = 0
    voters: int = 0
    learners: int = 0
    selector: str = ""
    leader: LeaderRecord | None = None
    version: str = ""
    command_level: int | None = None
    """As last confirmed by a leader."""
    accepted_images: Images | None = None
    """The images that the members may run. The spec's follow once their check has passed."""
    rolled_out_images: Images | None = None
    """The images that all members last ran, outside an upgrade."""
    checked_release: Release | None = None
    fault_tolerance: int = 0
    """The number of voters that can fail now without losing quorum."""
    machine_fault_tolerance: int | None = None
    zone_fault_tolerance: int | None = None
    placement_warning: str = ""
    last_verified_backup_s: float | None = msgspec.field(
        name="lastVerifiedBackupTime", default=None
    )
    recovery_window: ArchivePeriod | None = None
    last_log_gap: ArchivePeriod | None = None
    own_backup: OwnBackup | None = None
    volume_size: str = ""
    """The real size of the smallest volume, down to which `spec.storage.size` may be lowered."""
    unchecked_references: tuple[str, ...] = ()
    """The objects in the spec that the operator has no permission to read."""
    members: tuple[MemberRecord, ...] = ()
    operation: Operation | None = None
    refused_request: str = ""
    """The annotation or field that the reason OrderRefused is about."""
    absent_voters: tuple[str, ...] = ()
    """The voters that are down or have lost their data, while quorum is lost."""
    fences: tuple[Fence, ...] = ()
    recovery_offer: RecoveryOffer | None = None
    recovery: Recovery | None = None
    current_revision: str = ""
    update_revision: str = ""

    def condition(self, condition_type: str) -> Condition | None:
        return next(
            (condition for condition in self.conditions if condition.type == condition_type), None
        )

    def explanation(self, condition_type: str) -> str:
        """Returns the condition's cause, details and steps, or "" if it is not set. A status that
        release 7 or earlier stored has all of them in the condition."""
        texts = (*self.explanations, *self.conditions)
        return next((text.message for text in texts if text.type == condition_type), "")

    def has_problem(self, reason: str) -> bool:
        return any(one.reason == reason for one in self.problems)

    @property
    def is_initialized(self) -> bool:
        """Whether the cluster has been bootstrapped. This never becomes false again."""
        condition = self.condition(INITIALIZED)
        return condition is not None and condition.status == "True"

    @property
    def are_members_unreachable(self) -> bool:
        """Whether the operator cannot see the members, so that the leader and the fault tolerance
        are unknown."""
        condition = self.condition(AVAILABLE)
        return condition is not None and condition.reason in ("NodesUnreachable", "Reconnecting")
