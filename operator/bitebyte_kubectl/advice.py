"""Adds to the operator's explanation of a condition: what happens next, and which command helps.

The explanation already has the cause and its remedy, so most reasons need no entry of their own.
"""

from typing import Final, Literal, NamedTuple

Command = Literal["recover", "report", "void", "unfence", "describe", "logs", "lineages"]

INTRODUCTIONS: Final[dict[Command, str]] = {
    "describe": "If this persists after a change, fix or revert the spec. To see the pods' events:",
    "logs": "If this persists, check the members' logs:",
    "recover": "If they are permanently gone, preview what a recovery would lose (this changes "
    "nothing):",
    "void": "To see the error and whether the entry can be voided (this changes nothing):",
    "unfence": "To unfence it:",
    "lineages": "To find the other cluster by its lineage:",
    "report": "To collect a support bundle:",
}


class Advice(NamedTuple):
    """Advice in complete sentences. Without a remedy or a command, no action is needed."""

    outlook: str
    remedy: str = ""
    command: Command | None = None


HEALTHY_REASONS: Final = frozenset(
    {
        "AllReady",
        "AsWanted",
        "BackupVerified",
        "ClusterFormed",
        "LeaderElected",
        "NotPaused",
        "Settled",
    }
)

_NEEDS_A_FIX: Final = Advice(
    "The operator checks again within a few minutes, and continues once the cause is fixed.",
    "Follow the message above. docs/operating/conditions.md has more on each reason.",
)
_WAITS: Final = Advice(
    "The change will be applied automatically as soon as it is safe.",
    "Fix what is blocking it, or revert the spec.",
)
_CONTINUES: Final = Advice("The operator continues by itself, one step at a time.")
_STARTS: Final = Advice("The members start, elect a leader and catch up.", command="describe")
_STOPPED: Final = Advice("Nothing is repaired, scaled or upgraded until you run the command below.")
_BLOCKED: Final = Advice("The operation resumes once the cause is fixed.", command="describe")
_HALTED: Final = Advice("A halted member stays as it is until you act.", command="void")
_BACKUPS_FAIL: Final = Advice(
    "The members keep retrying. Until they succeed, losing all volumes would lose recent orders.",
    command="logs",
)

ADVICE: Final[dict[str, Advice]] = {
    **dict.fromkeys(("NotYetObserved", "Reconnecting", "BackupNotReported"), _CONTINUES),
    **dict.fromkeys(("Applying", "Upgrading", "Reconfiguring", "Stopping", "Deleting"), _CONTINUES),
    **dict.fromkeys(("ScalingUp", "ScalingDown", "MembersDiffer"), _CONTINUES),
    **dict.fromkeys(("Repairing", "MemberLost"), _CONTINUES),
    **dict.fromkeys(("Bootstrapping", "Creating", "Recovering", "Waking", "PodsNotReady"), _STARTS),
    **dict.fromkeys(("Hibernated", "PausedBySpec"), _STOPPED),
    **dict.fromkeys(("ScaleUpRefused", "ScaleDownRefused"), _WAITS),
    **dict.fromkeys(("UpgradeRefused", "StorageChangeRefused"), _WAITS),
    **dict.fromkeys(("RolloutFailed", "LearnerStuck", "ProgressDeadlineExceeded"), _BLOCKED),
    **dict.fromkeys(("Halted", "MemberHalted"), _HALTED),
    **dict.fromkeys(("BackupStoreUnusable", "BackupFailed", "BackupDamaged"), _BACKUPS_FAIL),
    **dict.fromkeys(("BackupOverdue", "BackupLogBehind"), _BACKUPS_FAIL),
    "AwaitingBackup": Advice("A first backup usually takes less than a minute.", command="logs"),
    "BackupStoreShared": Advice(
        "Both clusters keep making backups. The warning ends five minutes after the other stops.",
        command="lineages",
    ),
    "AwaitingData": _STARTS._replace(remedy="Reattach any missing volumes."),
    "NoLeader": Advice("An election takes a second or two.", command="logs"),
    "NodesUnreachable": _NEEDS_A_FIX._replace(command="logs"),
    "ForeignCluster": _NEEDS_A_FIX._replace(
        remedy="Reattach this cluster's own volumes.", command="report"
    ),
    "QuorumLost": Advice(
        "The cluster resumes automatically once a majority of the voters are back with their "
        "data. Until then no member is repaired or replaced, and one with an empty volume cannot "
        "vote.",
        "Bring their nodes or volumes back to avoid data loss.",
        "recover",
    ),
    "PlannedDowntime": _STARTS._replace(remedy="To upgrade without downtime, use three replicas."),
    "PodCannotStart": Advice("The pod is recreated when the spec changes.", command="describe"),
    "MemberUnhealthy": Advice("A member that comes back catches up by itself.", command="describe"),
    "MemberFenced": Advice("The member stays offline and is not repaired.", command="unfence"),
    "RepairRefused": _WAITS._replace(
        remedy="Fix what is blocking it. Do not delete any other pod or volume in the meantime."
    ),
    "OrderRefused": _WAITS._replace(remedy="Fix what is blocking it, or cancel the request."),
    "AwaitingConsent": Advice(
        "Once you consent, all members stop and then start with the new image.",
        "Take a backup, and run the command above when the bar can close. Or revert the spec.",
    ),
    "VolumeFull": _NEEDS_A_FIX._replace(remedy="Add space. Do not delete any database files."),
    "VolumeCannotGrow": _NEEDS_A_FIX._replace(
        remedy="Enable allowVolumeExpansion on the StorageClass, or follow the message above."
    ),
    "SetupFailed": _NEEDS_A_FIX._replace(
        remedy="Create or correct the Secret, which needs no restart. If its name is misspelt, "
        "correct spec.administratorSecretName (administrator.secretName in the Helm chart)."
    ),
    "ReferenceMissing": _NEEDS_A_FIX._replace(
        remedy="Follow the message above. If the cluster works without the object, list its spec "
        "field in the BarCluster's annotation bitebyte.io/skip-reference-checks."
    ),
}


def advice_for(reason: str, *, can_recover: bool) -> Advice:
    """Returns the advice for any reason, including those of a newer operator."""
    advice = ADVICE.get(reason, _NEEDS_A_FIX)
    if advice.command != "recover" or can_recover:
        return advice
    remedy = f"{advice.remedy} If no member's data is left, restore a backup."
    return advice._replace(remedy=remedy, command="describe")
