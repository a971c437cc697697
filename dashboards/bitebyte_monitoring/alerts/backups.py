"""Copies that outlive all machines: missed when it is too late, unless somebody is told."""

from typing import Final

from bitebyte_monitoring.expressions import CLUSTER, NODES
from bitebyte_monitoring.rules import Alert, Group, Severity

_OWN: Final = f'job="{NODES}"'

BACKUPS_GROUP: Final = Group(
    "bitebyte-backups",
    (
        Alert(
            name="BackupMissing",
            severity=Severity.TICKET,
            expr=f"time() - max by ({CLUSTER})"
            f" (bitebyte_backup_last_verified_timestamp_seconds{{{_OWN}}}) > 36 * 3600",
            wait="2h",
            summary="No verified backup in the last 36 hours",
            description="The latest verified backup is {{ $value | humanizeDuration }} old. "
            "Later changes may still be recoverable from the log archive.",
            board="bitebyte-postgresql",
        ),
        Alert(
            name="BackupLogBehind",
            severity=Severity.TICKET,
            expr=f"time() - max by ({CLUSTER})"
            f" (bitebyte_backup_log_archived_timestamp_seconds{{{_OWN}}}) > 300",
            wait="5m",
            summary="Log archiving is behind: new orders are not being backed up",
            description="The log was last archived {{ $value | humanizeDuration }} ago. "
            "Orders placed since then would be lost if every machine failed.",
            board="bitebyte-postgresql",
        ),
    ),
)
