"""Turns on backups when a home install starts, unless its owner has decided otherwise."""

import asyncio
import os
from pathlib import Path
from typing import Annotated

import typer

from bitebyte.home import systemd
from bitebyte.home.backups import (
    STORE_VARIABLE,
    are_backups_off,
    data_option,
    password_file_of,
    read_backups,
    remember_backups,
    switch_backups,
)
from bitebyte.home.certificates import read_authority, renew_certificates
from bitebyte.home.container import find_mount_problem, is_in_container
from bitebyte.home.default_store import (
    default_stores,
    derive_password,
    describe_stores,
    has_backup,
    is_default_store,
    keep_spare_password,
    new_default_store,
    preferred_root,
    usable_root,
)
from bitebyte.home.folder import FolderError, Identity
lazy from bitebyte.backup.errors import BackupError
lazy from bitebyte.backup.formats import HEADER_PATH, lineage_id
lazy from bitebyte.backup.store import BackupStore

WantsBackups = Annotated[
    bool | None,
    typer.Option(
        "--backups/--no-backups",
        description="Turn backups on or off, for later starts too.  [default: on]",
        show_default=False,
    ),
]


def prepare_backups(folder: Path, identity: Identity, is_wanted: bool | None = None) -> None:
    """Gives the locked data folder a default store if it needs one. A store that cannot be created
    does not stop the bar, whose node reports it as unreachable. Raises FolderError."""
    if is_wanted is not None:
        switch_backups(folder, is_on=is_wanted)
    known = read_backups(folder)
    is_chosen = known is not None and not is_default_store(known.store)
    if is_chosen or are_backups_off(folder) or os.environ.get(STORE_VARIABLE):
        return
    password = _saved_password(folder)
    if known is None or not password or _is_another_bars(Path(known.store), identity):
        store, password = new_default_store(folder), _generate_password(folder, identity)
        remember_backups(folder, str(store), password, {})
        _announce(folder, store, password)
    else:
        # The root moves with the data folder, and when a container gains or loses its mount.
        store = usable_root(folder) / Path(known.store).name
        if str(store) != known.store:
            remember_backups(folder, str(store), password, {})
            typer.echo(f"Backups now go to {store}, with the same password.")
            _explain_fallback(folder)
    _create_if_missing(folder, store, password)
    _mention_other_stores(folder, store)


def _saved_password(folder: Path) -> str:
    try:
        return password_file_of(folder).read_text(encoding="utf-8").rstrip("\r\n")
    except FileNotFoundError:
        return ""
    except (OSError, UnicodeDecodeError) as error:
        raise FolderError(f"{password_file_of(folder)} cannot be read: {error}") from error


def _generate_password(folder: Path, identity: Identity) -> str:
    renew_certificates(folder, identity.name)
    try:
        return derive_password(read_authority(folder).key)
    except OSError as error:
        raise FolderError(f"the certificates in {folder}/tls: {error}") from error


def _is_another_bars(store: Path, identity: Identity) -> bool:
    """Returns whether the settings were left by a bar that a new or joining member replaces."""
    if identity.has_served:
        return False
    return identity.member_id is None or (
        has_backup(store) and not (store / lineage_id(identity.cluster_id)).is_dir()
    )


def _announce(folder: Path, store: Path, password: str) -> None:
    typer.echo(f"Backups are on, in {store}.")
    _explain_fallback(folder)
    if not systemd.is_asked():  # A service has no console, only the system's log.
        typer.echo(f"\n  Backup password: {password}\n")
    typer.echo(
        "Keep a copy of the password away from this machine: a restore needs it. Later starts do "
        f"not show it, but it is in {password_file_of(folder)}."
    )


def _explain_fallback(folder: Path) -> None:
    root = preferred_root(folder)
    if usable_root(folder) != root:
        problem = find_mount_problem(root) if is_in_container() else None
        typer.echo(
            f"That is inside the data folder, because {problem or f'{root} is not writable'}."
        )


def _mention_other_stores(folder: Path, own: Path) -> None:
    """Repeats this at every start, because a bar that has lost its data starts as a new one."""
    if others := [store for store in default_stores(folder) if store != own and has_backup(store)]:
        typer.echo(
            f"Earlier backups from this machine are kept until you delete them:\n"
            f"{describe_stores(others)}\nTo bring one back, stop this bar and run "
            f"`bitebyte backup restore --put-aside --store FOLDER{data_option(folder)}`."
        )


def _create_if_missing(folder: Path, store: Path, password: str) -> None:
    try:
        if not (store / HEADER_PATH).exists():
            asyncio.run(BackupStore.open(str(store), password, may_begin=True))
        keep_spare_password(str(store), folder, password)
    except (BackupError, OSError) as error:
        typer.echo(f"bitebyte: backups could not be set up: {error}", err=True)
