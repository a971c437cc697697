"""A home install's backup settings, saved in files that only their owner can read.

<data>/backups.json      the location and its credentials
<data>/backup-password   the password that encrypts the backups
<data>/backups-off       exists while the owner wants no backups
"""

import os
import shlex
from collections.abc import Mapping
from pathlib import Path
from typing import Final

import msgspec

from bitebyte.home.atomic_files import PRIVATE, replace_durably
from bitebyte.home.container import VOLUME, find_mount_problem, is_in_container
from bitebyte.home.default_store import (
    BACKUPS_VOLUME,
    default_stores,
    is_default_store,
    new_default_store,
)
from bitebyte.home.folder import FolderError, default_folder, read_json

STORE_VARIABLE: Final = "BITEBYTE_BACKUP_STORE"

KEYS_BEGIN: Final = ("AWS_", "GOOGLE_", "AZURE_")
"""The prefixes of environment variables that hold object storage credentials."""


class BackupPlace(msgspec.Struct, frozen=True, kw_only=True):
    """The contents of `backups.json`."""

    store: str
    variables: dict[str, str] = {}


def remember_backups(
    folder: Path, store: str, password: str, environment: Mapping[str, str]
) -> BackupPlace:
    """Turns backups on, and saves the location, the password and the credentials in `environment`.
    Raises FolderError."""
    variables = {name: text for name, text in environment.items() if name.startswith(KEYS_BEGIN)}
    if "://" not in store:  # the bar may be started from any working directory
        store = str(Path(store).expanduser().absolute())
    place = BackupPlace(store=store, variables=variables)
    try:
        replace_durably(password_file_of(folder), f"{password}\n".encode(), mode=PRIVATE)
        replace_durably(folder / "backups.json", msgspec.json.encode(place), mode=PRIVATE)
    except OSError as error:
        raise FolderError(f"{folder}/backups.json cannot be written: {error.strerror}") from error
    switch_backups(folder, is_on=True)
    return place


def continue_backups(folder: Path, store: str, password: str) -> bool:
    """Saves the settings of a bar that was restored from `store`, a location or a downloaded file.
    Returns whether it shares that store with its original: a default store belongs to one data
    folder, so a copy elsewhere gets its own. Raises FolderError."""
    source, known = Path(store).expanduser().absolute(), read_backups(folder)
    is_foreign = is_default_store(store) and source.resolve() not in map(
        Path.resolve, default_stores(folder)
    )
    if not (is_foreign or source.is_file()):
        remember_backups(folder, store, password, os.environ)
        return True
    if known is None or is_default_store(known.store):
        remember_backups(folder, str(new_default_store(folder)), password, {})
    return False


def switch_backups(folder: Path, *, is_on: bool) -> None:
    """Turns backups on or off, and keeps their settings. Raises FolderError."""
    path = folder / "backups-off"
    try:
        if not is_on:
            replace_durably(path, b"", mode=PRIVATE)
        elif path.exists():
            path.unlink()
    except OSError as error:
        raise FolderError(f"{path} cannot be changed: {error.strerror}") from error


def are_backups_off(folder: Path) -> bool:
    return os.path.exists(folder / "backups-off")


def password_file_of(folder: Path) -> Path:
    return folder / "backup-password"


def read_backups(folder: Path) -> BackupPlace | None:
    """Returns the saved backup settings, or None if backups are off. Raises FolderError."""
    return None if are_backups_off(folder) else read_json(folder / "backups.json", BackupPlace)


def data_option(folder: Path) -> str:
    """Returns what a command needs appended to act on this data folder."""
    is_implied = folder == (VOLUME if is_in_container() else default_folder())
    return "" if is_implied else f" --data {shlex.quote(str(folder))}"


def store_command(folder: Path, store: str = "FOLDER") -> str:
    """Returns the command that makes `store` the bar's backup location."""
    return f"bitebyte backup create --store {store}{data_option(folder)}"


def s3_command(folder: Path) -> str:
    """Returns the same for S3, in a shell that has the credentials."""
    command = store_command(folder, "s3://BUCKET/FOLDER")
    if not is_in_container():
        return command
    variables = "-e AWS_ACCESS_KEY_ID -e AWS_SECRET_ACCESS_KEY -e AWS_REGION -e AWS_ENDPOINT_URL"
    return f"docker exec {variables} bitebyte {command}"


def how_to_leave_the_disk(folder: Path) -> str:
    """Returns a sentence with the step that moves the backups to another disk or to S3."""
    if is_in_container() and (problem := find_mount_problem(BACKUPS_VOLUME)):
        return f"Correct this, and start the container again: {problem}"
    if is_in_container():
        return (
            f"Start the container with a folder on another disk as `-v FOLDER:{BACKUPS_VOLUME}`, "
            f"or set the AWS variables and run `{s3_command(folder)}`"
        )
    return f"Run `{store_command(folder)}` with a folder on another disk, or s3://BUCKET/FOLDER"


def backup_options(folder: Path, place: BackupPlace | None) -> dict[str, object]:
    """Returns the node's backup options, and exports the storage credentials to `os.environ`."""
    if place is None or (is_default_store(place.store) and os.environ.get(STORE_VARIABLE)):
        return {}
    os.environ.update(place.variables)
    return {"backup_store": place.store, "backup_password_file": password_file_of(folder)}
