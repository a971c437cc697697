"""The recovery from quorum loss that `bitebyte recover` and `bitebyte machine alone` share."""

from dataclasses import dataclass
from datetime import datetime
from pathlib import Path

import msgspec
import typer

from bitebyte.backup.catch_up import catch_up
from bitebyte.backup.copies import Copy, choose_copy, describe_risks
from bitebyte.backup.errors import BackupError
from bitebyte.backup.formats import lineage_id
from bitebyte.backup.store import BackupStore
from bitebyte.backup.store_survey import survey_store, utc_text
from bitebyte.cli.backup_options import open_store
from bitebyte.repository.database import Database
from bitebyte.repository.errors import RecoveryRefused
from bitebyte.repository.maintenance.recovery import RecoveryReport, inspect, recover
from bitebyte.repository.types import Identity


@dataclass(frozen=True)
class GivenStore:
    """The backup store that the options name, if any."""

    place: str | None
    password_file: Path | None
    home: Path | None = None

    async def open(self) -> BackupStore:
        try:
            return (await open_store(self.place, self.password_file, home=self.home)).store
        except typer.Exit:  # A lost password must not prevent the recovery.
            raise BackupError("its password is not available") from None


@dataclass(frozen=True)
class Offer:
    copies: tuple[Copy, ...]
    newest: Copy
    confirmation: str
    """The member's own code, followed by `+` and the entry promised from the archive, if any."""

    def __str__(self) -> str:
        lines = ["Copies of the data:"]
        for copy in self.copies:
            mark = "  <- chosen" if copy == self.newest else ""
            lines.append(f"  {_in_local_time(copy)}{mark}")
        if self.newest.kind == "archive":
            lines.append("The recovery fetches the missing entries from the backups.")
        if len(self.copies) == 1:
            lines.append("No backups were found. If there are any, name them with --store.")
        return "\n".join([*lines, *describe_risks(self.copies, self.newest)])


async def make_offer(report: RecoveryReport, store: GivenStore) -> Offer:
    """Compares the member with the store, without changing either."""
    cluster_id = report.identity.cluster_id
    volume = Copy(
        kind="volume",
        place=report.identity.name,
        lineage=lineage_id(cluster_id),
        last_term=report.last_term,
        last_index=report.last_index,
        last_change=utc_text(report.log_time_ms),
    )
    archives = await survey_store(store.place, store.open, cluster_id) if store.place else ()
    choice = choose_copy((volume, *archives))
    promise = f"+{choice.archive_index}" if choice.archive_index else ""
    return Offer((volume, *archives), choice.newest or volume, report.confirmation + promise)


async def accept_offer(dsn: str, confirmation: str, store: GivenStore) -> Identity:
    """Catches up from the store and forms the new cluster. Raises RepositoryError."""
    report = await inspect(dsn)
    code, _, promise = confirmation.partition("+")
    if code != report.confirmation or (promise and not promise.isdecimal()):
        raise RecoveryRefused(
            f"the confirmation {confirmation!r} does not match what this database holds now: "
            "read the report again"
        )
    if promise and not store.place:
        raise RecoveryRefused("this confirmation needs the backups: name them with --store")
    if store.place:
        try:
            await _catch_up(dsn, report.identity.cluster_id, store, int(promise or 0))
        except BackupError as error:
            raise RecoveryRefused(
                f"{error}. Fix the store and read the report again, or accept the loss with "
                f"--confirm {(await inspect(dsn)).confirmation}"
            ) from error
    return await recover(dsn, confirmation=(await inspect(dsn)).confirmation)


async def _catch_up(dsn: str, cluster_id: int, store: GivenStore, promised_index: int) -> None:
    database = await Database.open(dsn, as_it_is=True)
    try:
        problem = await catch_up(database, cluster_id, store.open, promised_index=promised_index)
    finally:
        await database.close()
    if problem:
        typer.echo(f"Warning: the backups may hold newer data: {problem}", err=True)


def _in_local_time(copy: Copy) -> Copy:
    if not copy.last_change:
        return copy
    local = datetime.fromisoformat(copy.last_change).astimezone()
    return msgspec.structs.replace(copy, last_change=local.isoformat(" "))
