"""The data folder of a home install.

<data>/bitebyte.lock   locked while the bar is running
<data>/identity.json   the cluster id and this machine's member id and name
<data>/running.json    the listen addresses, written at each start
<data>/node-1/         the node's data directory, with its PostgreSQL
<data>/former/1/       an earlier data folder, moved aside by a join or a restore
<data>/tls/            see `certificates`

Every earlier format of these files stays readable, so that the folder of any release still opens.
"""

import contextlib
import fcntl
import os
import secrets
from collections.abc import Generator
from pathlib import Path
from typing import Final

import msgspec

from bitebyte.home.atomic_files import replace_durably

FORMAT: Final = "bitebyte-home"
FORMAT_VERSION: Final = 2
"""Version 1 had no member name and supported only a single machine."""
_BAR_FILES: Final = ("node-1", "tls", "identity.json")


class FolderError(Exception):
    """The data folder cannot be used. The message is shown to the user."""


class HasLeft(FolderError):
    """The machine was removed from its bar."""


class Identity(msgspec.Struct, frozen=True, forbid_unknown_fields=True, kw_only=True):
    """The contents of `identity.json`."""

    format: str = FORMAT
    format_version: int = FORMAT_VERSION
    cluster_id: int
    member_id: int | None
    """None during a join, until the node has generated its id."""
    name: str = "node-1"
    has_served: bool = False
    """Whether the member has ever been ready. If its database is lost after that, it must never
    start with an empty one under the same id."""
    has_left: bool = False
    """Whether the member was removed from its bar. Its id is never reused."""


class Running(msgspec.Struct, frozen=True, kw_only=True):
    """The contents of `running.json`, which tells other commands where to find the node."""

    admin_url: str
    address: str
    """The address at which other machines reach this one."""
    peer_port: int
    site_url: str
    """The site's URL as seen from this machine."""


@contextlib.contextmanager
def lock_folder(folder: Path) -> Generator[None]:
    """Locks the data folder, creating it if needed. The kernel releases the lock when the process
    ends, even after a crash. Raises FolderError."""
    try:
        folder.mkdir(parents=True, exist_ok=True, mode=0o700)
        lock = (folder / "bitebyte.lock").open("a+", encoding="ascii")
    except OSError as error:
        raise FolderError(
            f"{folder} cannot be used: {error.strerror}. Choose another folder with --data"
        ) from error
    with lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            raise FolderError(f"a bar is already running on {folder}") from None
        yield


def read_or_create_identity(folder: Path, name: str = "node-1") -> Identity:
    """Returns the folder's identity, first creating and saving one called `name` if it has none.

    Raises FolderError if the folder is unusable, the database is missing, a database has no
    identity file, or the machine was removed from its bar.
    """
    path, has_database = folder / "identity.json", (database_dir(folder) / "postgres").exists()
    identity = read_identity(folder)
    if identity is None:
        if has_database:
            raise FolderError(
                f"{folder} holds a database, but {path.name} is missing, so its bar is unknown. "
                "Restore the file, or choose another folder with --data"
            )
        drawn = Identity(cluster_id=draw_id(), member_id=draw_id(), name=name)
        write_identity(folder, drawn)
        return drawn
    if identity.has_left:
        raise HasLeft(
            "this machine was removed from its bar. To rejoin, run `bitebyte invite` on one of "
            "the bar's machines, then run the printed command here"
        )
    if identity.has_served and not has_database:
        raise FolderError(
            f"this bar's database is missing from {folder}. Restore the folder, or choose another "
            "one with --data to start over without the data"
        )
    return identity


def draw_id() -> int:
    """Returns a random cluster or member id, which is positive and fits a signed 64-bit column."""
    return 1 + secrets.randbelow(2**63 - 1)


def read_identity(folder: Path) -> Identity | None:
    """Reads `identity.json`, in any release's format so that old folders keep opening. Returns None
    if it is absent. Raises FolderError."""
    path = folder / "identity.json"
    if (identity := read_json(path, Identity)) is None:
        return None
    if identity.format != FORMAT or not 1 <= identity.format_version <= FORMAT_VERSION:
        raise FolderError(
            f"{path} is {identity.format} version {identity.format_version}, and this program knows"
            f" {FORMAT} version {FORMAT_VERSION}"
        )
    return msgspec.structs.replace(identity, format_version=FORMAT_VERSION)


def write_identity(folder: Path, identity: Identity) -> None:
    """Replaces `identity.json` atomically and durably. Raises FolderError."""
    write_json(folder / "identity.json", identity)


def read_running(folder: Path) -> Running:
    """Returns the addresses that the node listened on at its last start. Raises FolderError."""
    if (running := read_json(folder / "running.json", Running)) is None:
        raise FolderError(f"no bar found in {folder}; choose another folder with --data")
    return running


def write_running(folder: Path, running: Running) -> None:
    """Replaces `running.json`. Raises FolderError."""
    write_json(folder / "running.json", running)


def check_room(folder: Path) -> None:
    """Raises FolderError if the folder holds a bar, which only `--put-aside` may displace."""
    identity = read_identity(folder)
    if identity is not None and identity.has_served and not identity.has_left:
        raise FolderError(
            f"this machine already has a bar in {folder}. To join anyway, use --put-aside, which "
            f"moves that bar to {folder / 'former'}"
        )


def move_in(folder: Path, identity: Identity) -> None:
    """Prepares the folder for joining a bar. Any existing bar is moved to a subfolder of `former`,
    which `bitebyte serve` can still open. Raises FolderError."""
    if database_dir(folder).exists():
        put_bar_aside(folder)
    write_identity(folder, identity)


def put_bar_aside(folder: Path) -> Path | None:
    """Moves the bar, if there is one, to a new subfolder of `former`, which it returns. Raises
    FolderError."""
    if not any((folder / name).exists() for name in _BAR_FILES):
        return None
    former = folder / "former"
    try:
        former.mkdir(exist_ok=True)
        numbers = (int(path.name) for path in former.iterdir() if path.name.isdecimal())
        aside = former / str(1 + max(numbers, default=0))
        aside.mkdir()
        _move_bar(folder, aside)
    except OSError as error:
        raise FolderError(f"{former} cannot be written: {error.strerror}") from error
    return aside


def bring_back(folder: Path, aside: Path) -> None:
    """Undoes `put_bar_aside`. Raises FolderError."""
    try:
        _move_bar(aside, folder)
        aside.rmdir()
    except OSError as error:
        raise FolderError(f"the bar cannot be moved back from {aside}: {error.strerror}") from error


def _move_bar(source: Path, target: Path) -> None:
    for name in _BAR_FILES:
        if (source / name).exists():
            (source / name).rename(target / name)


def default_folder() -> Path:
    """Returns the data folder of an install outside a container that names none."""
    home = os.environ.get("XDG_DATA_HOME") or "~/.local/share"
    return (Path(home) / "bitebyte").expanduser().resolve()


def database_dir(folder: Path) -> Path:
    return folder / "node-1"


def read_json[Content](path: Path, kind: type[Content]) -> Content | None:
    """Returns None if the file does not exist. Raises FolderError."""
    try:
        return msgspec.json.decode(path.read_bytes(), type=kind)
    except FileNotFoundError:
        return None
    except (OSError, msgspec.DecodeError) as error:
        raise FolderError(f"{path} cannot be read: {error}") from error


def write_json(path: Path, content: msgspec.Struct) -> None:
    """Replaces the file atomically and durably. Raises FolderError."""
    encoded = msgspec.json.format(msgspec.json.encode(content), indent=2) + b"\n"
    try:
        replace_durably(path, encoded)
    except OSError as error:
        raise FolderError(f"{path} cannot be written: {error.strerror}") from error
