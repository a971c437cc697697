"""`bitebyte backup`: copies of a bar that outlive all its machines."""

import os
from datetime import UTC, datetime
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

import typer

from bitebyte import __version__
from bitebyte.cli.admin_client import AsJson
from bitebyte.cli.backup_places import (
    BackupId,
    DatabaseDsnFile,
    DataDir,
    PasswordFile,
    Store,
    finishing,
    given_database,
    now_ms,
    open_store,
    scratch_server,
)
from bitebyte.cli.backup_restore import restore
from bitebyte.cli.home_place import Data, data_folder
from bitebyte.cli.outcome import tell_json
from bitebyte.home.backups import read_backups, remember_backups

if TYPE_CHECKING:
    from bitebyte.backup.formats import FoundBackup


def register(app: typer.Typer) -> None:
    """Adds the commands to the program."""
    group = typer.Typer(
        help="Create, verify and restore backups.",
        no_args_is_help=True,
        rich_markup_mode="markdown",
    )
    group.command("create")(create)
    group.command("list")(list_)
    group.command("verify")(verify)
    group.command("restore")(restore)
    app.add_typer(group, name="backup")


def create(
    store: Store = None,
    password_file: PasswordFile = None,
    data: Data = None,
    data_dir: DataDir = None,
    database_dsn_file: DatabaseDsnFile = None,
    with_trial: Annotated[
        bool,
        typer.Option("--verify/--no-verify", help="Verify the backup with a test restore."),
    ] = True,
    as_json: AsJson = False,
) -> None:
    """Back up the bar, even while it is running.

    A home install then keeps backing up to the same location: new orders within seconds, and a full
    backup every night.

    The first backup to a location sets the encryption password. Every later backup and restore
    needs it, and it cannot be recovered.

    Exit codes: 0 done; 1 backup or verification failed; 2 usage error.
    """
    database = given_database(data, data_dir, database_dsn_file)

    async def run() -> None:
        from bitebyte.backup.creation import create_manual_backup
        from bitebyte.backup.verification import verify_backup
        from bitebyte.repository.backup_source import BackupSource

        async with database.running() as dsn:
            place, password = await open_store(
                store, password_file, home=database.home, may_begin=True
            )
            name = await create_manual_backup(
                BackupSource(dsn), place, clock=now_ms, program_version=__version__
            )
            if with_trial:
                await verify_backup(
                    place, name, server_dsn=dsn, now_ms=now_ms(), program_version=__version__
                )
        is_news = database.home is not None and _remember(database.home, place.place, password)
        found = next(one for one in await place.backups() if one.name == name)
        if as_json:
            tell_json({"outcome": "done", **_described(found)})
            return
        typer.echo(f"Backup {name.id}: {_size(found.bytes)}, {_state(found)}.")
        if is_news:
            typer.echo(
                "Backups are now automatic: new orders within seconds, and a full backup every "
                "night. Keep a copy of the password elsewhere: backups cannot be restored "
                "without it."
            )

    finishing(run, as_json=as_json)


def _remember(home: Path, store: str, password: str) -> bool:
    """Whether the bar did not know that place yet."""
    before = read_backups(home)
    return remember_backups(home, store, password, os.environ) != before


def list_(
    store: Store = None,
    password_file: PasswordFile = None,
    data: Data = None,
    as_json: AsJson = False,
) -> None:
    """List backups, oldest first, and show how far the log is archived.

    Exit codes: 0 listed; 1 wrong location or password; 2 usage error.
    """

    async def run() -> None:
        place, _ = await open_store(store, password_file, home=data_folder(data))
        found = await place.backups()
        clusters = sorted({backup.name.cluster_id for backup in found})
        reached = {
            cluster: max((one.last_index for one in await place.segments(cluster)), default=0)
            for cluster in clusters
        }
        if as_json:
            tell_json(
                {
                    "backups": [_described(one) for one in found],
                    "log": [{"cluster_id": str(one), "index": reached[one]} for one in clusters],
                }
            )
            return
        for backup in found:
            name = backup.name
            made_at = f"{datetime.fromtimestamp(name.made_at_s).astimezone():%Y-%m-%d %H:%M}"
            typer.echo(f"{name.id:<30} {made_at}  {_size(backup.bytes):>9}  {_state(backup)}")
        if found:
            typer.echo(f"The log is archived up to entry {reached[found[-1].name.cluster_id]:,}.")
        else:
            typer.echo("There is no backup yet: `bitebyte backup create` makes one.")

    finishing(run, as_json=as_json)


def verify(
    backup: BackupId = None,
    store: Store = None,
    password_file: PasswordFile = None,
    data: Data = None,
    data_dir: DataDir = None,
    database_dsn_file: DatabaseDsnFile = None,
    as_json: AsJson = False,
) -> None:
    """Verify a backup by restoring it into a temporary database.

    Every table is checked against the original. This needs space for a second copy of the data:
    next to a node's database if you give one, otherwise in the temporary folder. Live data is not
    touched.

    Exit codes: 0 verified; 1 verification failed; 2 usage error.
    """

    async def run() -> None:
        from bitebyte.backup.reading import Until
        from bitebyte.backup.restoration import choose_backup
        from bitebyte.backup.verification import verify_backup

        place, _ = await open_store(store, password_file, home=data_folder(data))
        name = await choose_backup(place, backup, Until())
        async with scratch_server(given_database(data, data_dir, database_dsn_file)) as dsn:
            verified = await verify_backup(
                place, name, server_dsn=dsn, now_ms=now_ms(), program_version=__version__
            )
        if as_json:
            tell_json({"outcome": "done", "id": name.id, "log_index": verified.log_index})
            return
        typer.echo(
            f"Backup {name.id} is verified: every restored table matches. The archived log is "
            f"complete up to entry {verified.log_index:,}."
        )

    finishing(run, as_json=as_json)


def _described(backup: "FoundBackup") -> dict[str, Any]:
    name = backup.name
    return {
        "id": name.id,
        "cluster_id": str(name.cluster_id),
        "made_at": datetime.fromtimestamp(name.made_at_s, UTC).isoformat(),
        "index": name.index,
        "bytes": backup.bytes,
        "is_whole": backup.is_whole,
        "is_verified": backup.is_verified,
    }


def _state(backup: "FoundBackup") -> str:
    if not backup.is_whole:
        return "incomplete: interrupted, or still being written"
    return (
        "verified by a test restore"
        if backup.is_verified
        else "not verified: run `bitebyte backup verify`"
    )


def _size(count: int) -> str:
    return f"{count / 1e6:,.1f} MB" if count >= 1e5 else f"{count / 1e3:,.1f} kB"
