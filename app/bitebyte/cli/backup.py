"""`bitebyte backup`: creates, verifies and deletes backups."""

import os
from pathlib import Path
from typing import Annotated

import typer

from bitebyte import __version__
from bitebyte.cli.admin_client import AsJson
from bitebyte.cli.backup_list import described, list_, size_text, state_text
from bitebyte.cli.backup_options import (
    BackupId,
    DatabaseDsnFile,
    DataDir,
    GeneratedKeysFile,
    KeysFile,
    LineageId,
    PasswordFile,
    Store,
    given_database,
    now_ms,
    open_store,
    run_backup_command,
    scratch_server,
)
from bitebyte.cli.backup_restore import restore
from bitebyte.cli.errors import USAGE, fail
from bitebyte.cli.home_names import backed_up_name
from bitebyte.cli.home_options import Data, data_folder
from bitebyte.cli.outcome import print_json
from bitebyte.home.backups import password_file_of, read_backups, remember_backups
from bitebyte.home.default_store import is_default_store, is_on_disk_of
lazy from bitebyte.backup import retention
lazy from bitebyte.backup.creation import create_backup
lazy from bitebyte.backup.errors import BackupBehind, BackupError
lazy from bitebyte.backup.formats import BackupName, lineage_id
lazy from bitebyte.backup.inspection import read_lineages, summarize
lazy from bitebyte.backup.key_archive import archive_keys
lazy from bitebyte.backup.lineages import current
lazy from bitebyte.backup.name_archive import archive_local_name, read_local_name
lazy from bitebyte.backup.ownership import claim_store
lazy from bitebyte.backup.reading import RestoreTarget
lazy from bitebyte.backup.restoration import choose_backups, find_lineage
lazy from bitebyte.backup.sharing import allow_sharing
lazy from bitebyte.backup.store import BackupStore
lazy from bitebyte.backup.verification import verify_backup
lazy from bitebyte.repository.maintenance.backup_source import BackupSource
lazy from bitebyte.service.kernel.encryption_keys import BadKeys, SealingKeys, merge_keys
lazy from bitebyte.service.kernel.keyring import read_key_file

FLUSH_WAIT_S_MAX = 30.0
"""A running member flushes within two seconds. The rest covers elections and a slow disk."""


def create(
    store: Store = None,
    password_file: PasswordFile = None,
    data: Data = None,
    data_dir: DataDir = None,
    database_dsn_file: DatabaseDsnFile = None,
    with_trial: Annotated[
        bool,
        typer.Option("--verify/--no-verify", description="Verify the backup with a test restore."),
    ] = True,
    as_json: AsJson = False,
    sealing_keys_file: KeysFile = None,
    generated_keys_file: GeneratedKeysFile = None,
    share_store: Annotated[
        bool,
        typer.Option(
            "--share-store",
            description="Back up to a location that holds another cluster's backups, now"
            " and from now on. "
            "Every restore from it must then choose a lineage.",
        ),
    ] = False,
) -> None:
    """Back up the bar, even while it is running.

    A home install then keeps backing up to the same location: new orders within seconds, and a full
    backup every night.

    The first backup to a location sets the encryption password. A home install keeps its generated
    one unless you give another. Every later backup and restore needs it, and it cannot be
    recovered.

    Exit codes: 0 done; 1 failed, or the backup may lack confirmed orders; 2 usage error.
    """
    database = given_database(data, data_dir, database_dsn_file)

    async def run() -> None:
        keys = SealingKeys()
        for option, file in (
            ("--sealing-keys-file", sealing_keys_file),
            ("--generated-keys-file", generated_keys_file),
        ):
            try:
                keys = merge_keys(keys, await read_key_file(file))
            except (OSError, BadKeys) as error:
                fail(f"{option}: {file}: {error}", exit_code=USAGE)
        async with database.running() as dsn:
            source = BackupSource(dsn)
            identity = await source.member_identity()
            place, password = await open_store(
                store, password_file, home=database.home, may_begin=True
            )
            if not share_store:
                await claim_store(source, place)
            await archive_keys(place, keys)
            last_index = await source.wait_for_flush(timeout_s=FLUSH_WAIT_S_MAX)
            name = await create_backup(source, place, now_ms=now_ms(), program_version=__version__)
            if share_store:
                await allow_sharing(place, identity.cluster_id)
            # The running bar knows better: this shell may lack the service's BITEBYTE_LOCAL_NAME.
            if database.home is not None and await read_local_name(place, name.cluster_id) is None:
                await archive_local_name(place, name.cluster_id, backed_up_name(database.home))
            if with_trial:
                await verify_backup(
                    place, name, server_dsn=dsn, now_ms=now_ms(), program_version=__version__
                )
        is_news = database.home is not None and _remember(database.home, place.place, password)
        if name.index < last_index:
            # The backup stays, because this may be the last member, and it may never start again.
            raise BackupBehind(
                f"backup {name.id} may lack confirmed orders: it ends at entry {name.index}, and "
                f"this member's log at {last_index}. The member is stopped, halted or without a "
                "leader. Back up again when `bitebyte status` shows it as healthy"
            )
        found = next(one for one in await place.backups() if one.name == name)
        if as_json:
            print_json({"outcome": "done", **described(found)})
            return
        typer.echo(f"Backup {name.id}: {size_text(found.bytes)}, {state_text(found)}.")
        if is_news and database.home is not None:
            _tell_of_new_store(database.home, place.place)

    run_backup_command(run, as_json=as_json)


def _tell_of_new_store(home: Path, store: str) -> None:
    typer.echo(
        f"Backups are now automatic in {store}: new orders within seconds, and a full backup every "
        f"night. Keep a copy of {password_file_of(home)} elsewhere: a restore needs that password."
    )
    if is_on_disk_of(store, home):
        typer.echo(f"{store} is on the data's own disk, and would be lost with it.", err=True)


def _remember(home: Path, store: str, password: str) -> bool:
    """Saves a home install's backup settings. Returns whether they changed."""
    before = read_backups(home)
    if before is not None and before.store == store and is_default_store(store):
        return False  # It needs no credentials, and saving this shell's would restart the node.
    return remember_backups(home, store, password, os.environ) != before


def verify(
    backup: BackupId = None,
    store: Store = None,
    password_file: PasswordFile = None,
    data: Data = None,
    data_dir: DataDir = None,
    database_dsn_file: DatabaseDsnFile = None,
    as_json: AsJson = False,
    lineage: LineageId = None,
) -> None:
    """Verify a backup by restoring it into a temporary database.

    Every table is checked against the original, and the log after the backup for gaps and damage.
    By default the newest backup of each lineage is verified. This needs space for a second copy of
    the data: next to a node's database if you give one, otherwise in the temporary folder. Live
    data is not touched.

    Exit codes: 0 verified; 1 verification failed; 2 usage error.
    """

    async def run() -> None:
        place, _ = await open_store(store, password_file, home=data_folder(data))
        names = await _to_verify(place, backup, lineage)
        done: list[dict[str, object]] = []
        async with scratch_server(given_database(data, data_dir, database_dsn_file)) as dsn:
            for name in names:
                if len(names) > 1 and not as_json:
                    typer.echo(f"Lineage {lineage_id(name.cluster_id)}:")
                verified = await verify_backup(
                    place, name, server_dsn=dsn, now_ms=now_ms(), program_version=__version__
                )
                done.append({"id": name.id, "log_index": verified.log_index})
                if not as_json:
                    typer.echo(
                        f"Backup {name.id} is verified: every restored table matches. The "
                        f"archived log is complete up to entry {verified.log_index:,}."
                    )
        if as_json:
            print_json({"outcome": "done", **done[-1], "verified": done})

    run_backup_command(run, as_json=as_json)


async def _to_verify(
    store: BackupStore, backup: str | None, lineage: str | None
) -> list[BackupName]:
    """Returns the backups to verify, oldest first. Raises BackupError."""
    if backup is None and lineage is None:
        backed_up = [one for one in await read_lineages(store) if one.finished]
        if backed_up:
            return sorted(one.finished[-1].name for one in current(backed_up))
    return [(await choose_backups(store, backup, RestoreTarget(), lineage))[0]]


def delete_lineage(
    lineage: Annotated[
        str,
        typer.Argument(metavar="ID", description="Lineage, as shown by `bitebyte backup list`."),
    ],
    store: Store = None,
    password_file: PasswordFile = None,
    data: Data = None,
    is_sure: Annotated[
        bool, typer.Option("--yes", description="Do not ask for confirmation.")
    ] = False,
) -> None:
    """Delete all backups and the log of one lineage, such as that of a test restore.

    Stop the bar that writes to it first. The last lineage with a backup cannot be deleted.

    Exit codes: 0 deleted; 1 refused or not confirmed; 2 usage error.
    """

    async def run() -> None:
        place, _ = await open_store(store, password_file, home=data_folder(data))
        lineages = await read_lineages(place)
        found = await find_lineage(place, lineages, lineage)
        if not any(one.whole for one in lineages if one is not found):
            raise BackupError(f"{place.place} would have no backup left, so nothing was deleted")
        typer.echo(f"Lineage {await summarize(place, found)}")
        if not is_sure:
            typer.confirm("Delete it permanently?", abort=True)
        await retention.delete_lineage(place, found)
        typer.echo(f"Deleted lineage {found.id}.")

    run_backup_command(run, as_json=False)


SUBCOMMANDS = {
    "create": create,
    "list": list_,
    "verify": verify,
    "restore": restore,
    "delete-lineage": delete_lineage,
}
