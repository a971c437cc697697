"""Stores what a cluster's first member restored."""

from typing import Final

import msgspec

from bitebyte.repository.availability import reaching_the_database
from bitebyte.repository.database import Database, connect_view

_OWN_CLUSTER: Final = "new_cluster_id = (SELECT cluster_id FROM member_identity)"
_WRITE: Final = (
    f"UPDATE recovery_history SET restore_request = $1, restore_report = $2 WHERE {_OWN_CLUSTER}"
)
_READ: Final = f"SELECT restore_report FROM recovery_history WHERE {_OWN_CLUSTER}"


class RestoreReport(msgspec.Struct, frozen=True, kw_only=True):
    store: str
    lineage: str
    backup: str
    last_index: int
    last_change: str
    warning: str = ""
    """Sentences about newer data that was left behind, or restored instead of the target."""


async def write_restore_report(dsn: str, request: str, report: RestoreReport) -> None:
    """Raises the errors of `Database.open`."""
    database = await Database.open(dsn)
    try:
        with reaching_the_database():
            await database.log_writer.execute(_WRITE, request, msgspec.json.encode(report).decode())
    finally:
        await database.close()


async def read_restore_report(dsn: str) -> RestoreReport | None:
    """Returns None unless this member restored its cluster. Raises DatabaseUnavailable."""
    with reaching_the_database():
        connection = await connect_view(dsn, "bitebyte restore")
        try:
            report = await connection.fetchval(_READ)
        finally:
            await connection.close()
    return None if report is None else msgspec.json.decode(report, type=RestoreReport)
