"""`bitebyte backup restore`: restores a backup into an empty folder or database."""

import contextlib
import shutil
import socket
import sys
import tempfile
import time
from collections.abc import AsyncGenerator, Generator
from datetime import UTC, datetime, timedelta
from functools import partial
from pathlib import Path
from typing import Annotated, Final

import msgspec
import typer

from bitebyte.cli.admin_client import AsJson
from bitebyte.cli.backup_options import (
    BackupId,
    DatabaseDsnFile,
    DataDir,
    GivenDatabase,
    LineageId,
    PasswordFile,
    Store,
    given_database,
    open_store,
    own_server,
    run_backup_command,
    store_to_restore,
)
from bitebyte.cli.errors import USAGE, fail
from bitebyte.cli.home_names import NAME_VARIABLE
from bitebyte.cli.home_options import Data
from bitebyte.cli.outcome import print_json
from bitebyte.cli.recover import next_steps
from bitebyte.cli.restore_in_place import PutAside, replacing_bar
from bitebyte.home.backups import continue_backups, switch_backups
from bitebyte.home.certificates import draw_authority, write_authority
from bitebyte.home.container import is_in_container
from bitebyte.home.folder import FolderError, database_dir, read_identity, write_identity
from bitebyte.home.folder import Identity as HomeIdentity
from bitebyte.home.names import machine_name
lazy from bitebyte.backup import restoration
lazy from bitebyte.backup.errors import AmbiguousLineage
lazy from bitebyte.backup.formats import BackupName, lineage_id
lazy from bitebyte.backup.key_archive import read_archived_keys
lazy from bitebyte.backup.name_archive import read_local_name
lazy from bitebyte.backup.reading import RestoreTarget
lazy from bitebyte.backup.restoration import Restored, choose_backups, first_intact
lazy from bitebyte.backup.store import BackupStore
lazy from bitebyte.main.later_access import read_later_access
lazy from bitebyte.main.restore_cleanup import RestoreCleanup, clean_up_restore, describe_lockout
lazy from bitebyte.main.restore_secrets import Rekeying
lazy from bitebyte.repository.database import new_random_id
lazy from bitebyte.repository.types import Identity
lazy from bitebyte.service.kernel.encryption_keys import SealingKeys

_CLOCK_SKEW_MAX: Final = timedelta(minutes=5)
"""A time that is further ahead was probably meant for another time zone."""

UntilText = Annotated[
    str | None,
    typer.Option(
        "--until",
        metavar="TIME",
        description='Point in time to restore to, such as "2026-12-23 21:30" (local time).  '
        "[default: end of the archived log]",
    ),
]
ThroughIndex = Annotated[
    int | None, typer.Option(ge=1, description="Last log index to restore, instead of --until.")
]
Name = Annotated[
    str | None, typer.Option(description="Name of the new member.  [default: this machine's name]")
]
AllowPartial = Annotated[
    bool,
    typer.Option(
        "--allow-partial",
        description="If the archived log has a gap or is damaged, restore what precedes it.",
    ),
]
NoBackups = Annotated[
    bool,
    typer.Option(
        "--no-backups",
        description="Do not back the restored bar up to the store. For test restores.",
    ),
]


def restore(
    backup: BackupId = None,
    store: Store = None,
    password_file: PasswordFile = None,
    until: UntilText = None,
    through_index: ThroughIndex = None,
    data: Data = None,
    data_dir: DataDir = None,
    database_dsn_file: DatabaseDsnFile = None,
    name: Name = None,
    as_json: AsJson = False,
    lineage: LineageId = None,
    allow_partial: AllowPartial = False,
    no_backups: NoBackups = False,
    put_aside: PutAside = False,
) -> None:
    """Restore a backup into an EMPTY folder or database.

    Use `--until` for point-in-time recovery. The restored node is the first member of a new cluster
    and rejects members of the old one. Everyone must sign in again, and access that ended after the
    restore point stays ended. No webhooks, mail, push messages or alerts are sent until an owner
    confirms on the site that this is the real bar.

    A home install has no encryption keys, so secrets are decrypted with the keys in the backup. For
    any other node they stay encrypted, and `bitebyte sealing recover-keys` writes its key file.

    If the store holds several lineages, such as that of a test restore, you are asked to choose. If
    changes are missing from the archive, nothing is restored without `--allow-partial`.

    Exit codes: 0 restored; 1 failed, nothing changed; 2 usage error.
    """
    until_ms = None if until is None else _parse_time_ms(until)
    database = given_database(data, data_dir, database_dsn_file)
    own_name = name or machine_name(socket.gethostname())

    async def run() -> None:
        if database.home is not None:
            check_no_bar(database.home)
        source = store or store_to_restore(database.home)
        place, password = await open_store(source, password_file, home=database.home)
        moment = RestoreTarget(until_ms, through_index)
        chosen = await _choose(place, backup, moment, lineage, may_ask=not as_json)
        new = Identity(new_random_id(), new_random_id(), own_name)
        archived = await read_archived_keys(place)
        rekeying = Rekeying(archived, own=archived if database.home is None else SealingKeys())
        async with empty_database(database) as dsn:
            restore_one = partial(
                restoration.restore,
                place,
                until=moment,
                dsn=dsn,
                new=new,
                allow_partial=allow_partial,
                is_named=backup is not None,
                read_later=read_later_access,
                replaces_unfinished=True,
            )
            restored = await first_intact(chosen, restore_one)
            settled = await clean_up_restore(dsn, rekeying)
            local_name = await read_local_name(place, restored.backup.cluster_id)
        is_shared = False
        if database.home is not None:
            move_in_restored(database.home, new, local_name)
            switch_backups(database.home, is_on=not no_backups)
            is_shared = not no_backups and continue_backups(database.home, place.place, password)
        _tell(restored, settled, new, as_json=as_json, is_home=database.home is not None)
        _tell_of_secrets(rekeying)
        if database.home is not None and not as_json and not is_in_container():
            _tell_of_name(local_name)
            if is_shared and not put_aside:
                typer.echo(_SAME_STORE.format(place=place.place), err=True)

    run_backup_command(replacing_bar(database.home, run) if put_aside else run, as_json=as_json)


async def _choose(
    store: BackupStore,
    backup: str | None,
    until: RestoreTarget,
    lineage: str | None,
    *,
    may_ask: bool,
) -> tuple[BackupName, ...]:
    """Calls `choose_backups`, and prompts at a terminal if the lineage is ambiguous."""
    try:
        return await choose_backups(store, backup, until, lineage)
    except AmbiguousLineage as error:
        if not (may_ask and sys.stdin.isatty()):
            raise
        typer.echo(str(error), err=True)
    lineage = str(typer.prompt("ID of the lineage to restore", err=True)).strip()
    return await choose_backups(store, backup, until, lineage)


@contextlib.asynccontextmanager
async def empty_database(database: GivenDatabase) -> AsyncGenerator[str]:
    """Yields the DSN of the database to restore into."""
    if database.dsn is not None:
        yield database.dsn
        return
    assert database.data_dir is not None, "one of both is there"
    with new_folder(database.data_dir) as making:
        async with own_server(making) as dsn:
            yield dsn


@contextlib.contextmanager
def new_folder(folder: Path) -> Generator[Path]:
    """Yields a temporary folder that is renamed to `folder` on success and deleted on failure."""
    folder = folder.absolute()
    if folder.exists() and (not folder.is_dir() or any(folder.iterdir())):
        fail(f"{folder} is not empty: restore into a new folder", exit_code=USAGE)
    folder.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    making = Path(tempfile.mkdtemp(prefix=f"{folder.name}.new-", dir=folder.parent))
    try:
        making.chmod(0o711)  # As root, the server may run as another user.
        yield making
        making.replace(folder)
    finally:
        shutil.rmtree(making, ignore_errors=True)


def check_no_bar(home: Path) -> None:
    """Exits with a usage error if the folder already holds a bar."""
    if read_identity(home) is not None or database_dir(home).exists():
        remedy = "mount a new volume" if is_in_container() else "choose another folder with --data"
        fail(
            f"this machine already has a bar in {home}. To replace it, stop it and add "
            f"--put-aside. To restore alongside it, {remedy}",
            exit_code=USAGE,
        )


def move_in_restored(home: Path, new: Identity, local_name: str | None = None) -> None:
    """Writes the restored member's identity to the data folder, and a new CA that keeps the bar's
    `.local` name. Raises FolderError."""
    if local_name is not None:
        try:
            write_authority(home, draw_authority(local_name))
        except OSError as error:
            raise FolderError(f"{home}/tls cannot be written: {error.strerror}") from error
    identity = HomeIdentity(
        cluster_id=new.cluster_id, member_id=new.member_id, name=new.name, has_served=True
    )
    write_identity(home, identity)


def _parse_time_ms(text: str) -> int:
    try:
        moment = datetime.fromisoformat(text).astimezone()
    except ValueError:
        fail(
            f'--until: {text!r} is not a valid time: use "2026-12-23 21:30", or '
            '"2026-12-23T21:30:00+01:00" with an offset',
            exit_code=USAGE,
        )
    if moment > (now := datetime.fromtimestamp(time.time(), UTC).astimezone()) + _CLOCK_SKEW_MAX:
        fail(
            f"--until: {text!r} is in the future. Here it is now {now:%F %H:%M %Z}. For another "
            'time zone, add its offset, as in "2026-12-23T21:30+01:00"',
            exit_code=USAGE,
        )
    return int(moment.timestamp() * 1000)


def _tell(
    restored: Restored,
    settled: RestoreCleanup,
    new: Identity,
    *,
    as_json: bool,
    is_home: bool,
) -> None:
    at = datetime.fromtimestamp(restored.time_ms / 1000, UTC)
    ids = {"cluster_id": str(new.cluster_id), "id": str(new.member_id), "name": new.name}
    if as_json:
        print_json(
            {
                "outcome": "done",
                "backup": restored.backup.id,
                "index": restored.index,
                "newest_command_at": at.isoformat(),
                "lineage": lineage_id(restored.backup.cluster_id),
                "lost": None if restored.lost is None else restored.lost.as_json(),
                "skipped": list(restored.skipped),
                **ids,
                "sessions_ended": settled.sessions_ended,
                "lockouts": msgspec.to_builtins(settled.lockouts),
                "unread": list(settled.unread),
            }
        )
        return
    for reason in restored.skipped:
        typer.echo(f"Skipped a damaged backup: {reason}.")
    if restored.lost is not None:
        typer.echo(f"This is a PARTIAL restore: {restored.lost}.")
    local = f"{at.astimezone():%Y-%m-%d %H:%M:%S %Z}"
    moment = f"at {local}" if restored.time_ms else "before it opened"
    typer.echo(
        f"Restored the bar as it was {moment}, from backup {restored.backup.id} and the log up to "
        f"entry {restored.index:,}.\n"
        f"Everyone must sign in again ({settled.sessions_ended:,} sessions were revoked).\n"
        "API keys must be replaced. If you use single sign-on, pass its options again.\n"
        "No webhooks, mail, push messages or alerts are sent until an owner signs in and chooses "
        '"This is the real bar". Do not choose it on a test copy.'
    )
    _tell_of_access(settled)
    if is_home:
        typer.echo(_NEXT_IN_CONTAINER if is_in_container() else _NEXT_AT_HOME)
    else:
        typer.echo(next_steps(ids, options=f"--name {new.name} "))


def _tell_of_access(settled: RestoreCleanup) -> None:
    if settled.lockouts:
        typer.echo("Access that ended after that time has not come back:")
        for lockout in settled.lockouts:
            typer.echo(f"  {describe_lockout(lockout, lockout.email)}")
        typer.echo(_LETTING_IN)
    if settled.unread:
        typer.echo(settled.unread_warning)


def _tell_of_name(local_name: str | None) -> None:
    if local_name is None:
        text = (
            "The backup does not record a .local name, so the bar gets a new one. If your printed "
            f"codes have such a name, start the bar with {NAME_VARIABLE} set to it."
        )
    else:
        text = (
            f"The bar keeps its name {local_name}, so printed codes still work. If the original "
            f"is still running, start this copy with {NAME_VARIABLE}=off, or guests may reach it."
        )
    typer.echo(text, err=True)


def _tell_of_secrets(rekeying: Rekeying) -> None:
    if rekeying.changed:
        typer.echo(
            "Table codes, second factors and other secrets are now stored unencrypted, because a "
            "home install has no encryption keys.",
            err=True,
        )
    if rekeying.kept:
        typer.echo(
            "The bar's secrets are encrypted, so start the node with --sealing-keys-file. If that "
            "file is lost, `bitebyte sealing recover-keys` writes it from the backup.",
            err=True,
        )
    if rekeying.missing_key_ids:
        typer.echo(
            "The backup lacks encryption keys that some secrets need: "
            f"{', '.join(sorted(rekeying.missing_key_ids))}. Start the node with the original "
            "--sealing-keys-file, or reset those secrets (docs/operating/encryption.md).",
            err=True,
        )


_LETTING_IN: Final = (
    "Owners let staff back in on the site. For an account, even your own, start the bar and give "
    "its address to `bitebyte account reset`, `bitebyte account enable` or `bitebyte account "
    "promote`."
)
_NEXT_IN_CONTAINER: Final = (
    "Start the container with the same mounts, and check that the latest orders are there."
)
_SAME_STORE: Final = (
    "Backups continue in {place}. If the original is still running, restore this copy again with "
    "--no-backups, or later restores will have to choose between the two."
)
_NEXT_AT_HOME: Final = (
    "Start it with `bitebyte serve` and check that the latest orders are there. Add other "
    "machines with `bitebyte invite`."
)
