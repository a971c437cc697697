"""Options and helpers that the backup commands share: the store, the database and errors."""

import asyncio
import atexit
import contextlib
import os
import shutil
import tempfile
import time
from collections.abc import AsyncGenerator, Awaitable, Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Annotated, Final, NamedTuple
lazy import logging

import typer
lazy import structlog

from bitebyte.cli.errors import USAGE, fail
from bitebyte.cli.home_options import data_folder
from bitebyte.cli.outcome import print_json
from bitebyte.cli.passwords import read_password
from bitebyte.cli.stop_signals import run_cancelling_on_sigterm
from bitebyte.home.backups import STORE_VARIABLE, password_file_of, read_backups
from bitebyte.home.container import find_mount_problem, is_in_container
from bitebyte.home.default_store import (
    default_stores,
    describe_stores,
    has_backup,
    is_default_store,
    spare_password_file,
)
from bitebyte.home.folder import FolderError, database_dir
lazy from bitebyte.backup.backup_file import is_backup_file, unpack_backup
lazy from bitebyte.backup.errors import AmbiguousLineage, BackupError, LogGap, WrongPassword
lazy from bitebyte.backup.store import BackupStore, is_begun, is_folder
lazy from bitebyte.node.types import NodeError
lazy from bitebyte.repository.errors import RepositoryError
lazy from bitebyte.repository.postgres.embedded import EmbeddedPostgres, server_of

PASSWORD_VARIABLE: Final = "BITEBYTE_BACKUP_PASSWORD"

Store = Annotated[
    str | None,
    typer.Option(
        envvar=STORE_VARIABLE,
        description="Backup location: a folder, s3://BUCKET/FOLDER, or a downloaded backup to read."
        "  [default: the home install's]",
    ),
]
PasswordFile = Annotated[
    Path | None,
    typer.Option(
        envvar="BITEBYTE_BACKUP_PASSWORD_FILE",
        description=f"File with the backup password. If omitted, reads {PASSWORD_VARIABLE}"
        " or prompts.",
    ),
]
DataDir = Annotated[
    Path | None,
    typer.Option(
        envvar="BITEBYTE_DATA_DIR", description="Data directory of the node's embedded PostgreSQL."
    ),
]
DatabaseDsnFile = Annotated[
    Path | None,
    typer.Option(
        envvar="BITEBYTE_DATABASE_DSN_FILE",
        description="File with the DSN of the node's database, instead of --data-dir.",
    ),
]
KeysFile = Annotated[
    Path | None,
    typer.Option(
        envvar="BITEBYTE_SEALING_KEYS_FILE",
        description="The node's encryption keys, to include in the backup.",
    ),
]
GeneratedKeysFile = Annotated[
    Path | None,
    typer.Option(
        envvar="BITEBYTE_GENERATED_KEYS_FILE",
        description="The key that the Kubernetes operator generated, to include in the backup.",
    ),
]
BackupId = Annotated[
    str | None,
    typer.Argument(
        metavar="[BACKUP]",
        description="Backup name, as shown by `bitebyte backup list`.  [default: newest]",
    ),
]
LineageId = Annotated[
    str | None,
    typer.Option(
        "--lineage",
        metavar="ID",
        description="Lineage to use if the store holds several, as shown by `bitebyte"
        " backup list`.",
    ),
]


@dataclass(frozen=True)
class GivenDatabase:
    """A node's database, identified by its data directory or its DSN."""

    data_dir: Path | None = None
    dsn: str | None = None
    home: Path | None = None
    """The home install's data folder, if the database was selected that way."""

    @contextlib.asynccontextmanager
    async def running(self) -> AsyncGenerator[str]:
        """Yields the DSN, starting the embedded server if it is not already running."""
        if self.dsn is not None:
            yield self.dsn
            return
        assert self.data_dir is not None, "one of both is there"
        if not (self.data_dir / "postgres" / "PG_VERSION").is_file():
            told = self.home or self.data_dir
            fail(f"there is no bar in {told}: name its folder with --data", exit_code=USAGE)
        async with server_of(self.data_dir) as dsn:
            yield dsn


def given_database(
    data: Path | None, data_dir: Path | None, database_dsn_file: Path | None
) -> GivenDatabase:
    """Returns the database that the options select, by default the home install's. Exits with a
    usage error if more than one option is set."""
    if len([one for one in (data, data_dir, database_dsn_file) if one is not None]) > 1:
        fail("give one of --data, --data-dir and --database-dsn-file", exit_code=USAGE)
    if data_dir is not None:
        return GivenDatabase(data_dir=data_dir)
    if database_dsn_file is not None:
        try:
            return GivenDatabase(dsn=database_dsn_file.read_text(encoding="utf-8").strip())
        except (OSError, UnicodeDecodeError) as error:
            fail(f"--database-dsn-file: {database_dsn_file}: {error}", exit_code=USAGE)
    home = data_folder(data)
    return GivenDatabase(data_dir=database_dir(home), home=home)


@contextlib.asynccontextmanager
async def own_server(data_dir: Path) -> AsyncGenerator[str]:
    """Starts PostgreSQL and yields its DSN. Raises RepositoryError, also if a node is using it."""
    server = await EmbeddedPostgres.start(data_dir)
    try:
        yield server.dsn
    finally:
        await server.stop()


@contextlib.asynccontextmanager
async def scratch_server(database: GivenDatabase) -> AsyncGenerator[str]:
    """Yields the DSN of a server for a test restore: the node's server, or a temporary one if this
    machine has no bar."""
    if database.home is None or database_dir(database.home).exists():
        async with database.running() as dsn:
            yield dsn
        return
    with tempfile.TemporaryDirectory(prefix="bitebyte-") as folder:
        os.chmod(folder, 0o711)  # As root, the server may run as another user.
        async with own_server(Path(folder)) as dsn:
            yield dsn


class ChosenStore(NamedTuple):
    store: BackupStore
    password: str


async def open_store(
    place: str | None,
    password_file: Path | None,
    *,
    home: Path | None = None,
    may_begin: bool = False,
) -> ChosenStore:
    """Opens the store at `place`, by default the home install's. With `may_begin`, a missing store
    is created. It gets the password of the default store that it replaces, or else a prompt asks
    twice."""
    known = None if home is None else read_backups(home)
    if known is not None and place in (None, known.store):
        assert home is not None, "it is where this is known from"
        os.environ.update(known.variables)
        place, password_file = known.store, password_file or password_file_of(home)
    if (place := place or store_to_restore(home)) is None:
        fail(f"no backup location: set --store or {STORE_VARIABLE}", exit_code=USAGE)
    if may_begin and is_in_container() and is_folder(place):
        _check_mount(Path(place.removeprefix("file://")))
    is_new = may_begin and not await is_begun(place)
    readable = place if may_begin else await asyncio.to_thread(_unpacked, place)

    async def open_with(file: Path | None) -> ChosenStore:
        password = read_password(
            file, is_new=is_new, what="Backup password", variable=PASSWORD_VARIABLE
        )
        store = await BackupStore.open(readable, password, may_begin=may_begin)
        store.place = place
        return ChosenStore(store, password)

    if password_file is None and not os.environ.get(PASSWORD_VARIABLE):
        for file in _generated_password_files(place, home):
            with contextlib.suppress(WrongPassword):
                return await open_with(file)
    return await open_with(password_file)


def store_to_restore(home: Path | None) -> str | None:
    """Returns the data folder's only default store with a backup, or None if it has none or uses a
    chosen store. Exits if there are several: after a lost disk, the one in use is the empty one."""
    known = None if home is None else read_backups(home)
    if home is None or (known is not None and not is_default_store(known.store)):
        return None
    stores = [store for store in default_stores(home) if has_backup(store)]
    if len(stores) > 1:
        listing = describe_stores(stores)
        fail(
            f"this machine has several stores. Choose one with --store:\n{listing}", exit_code=USAGE
        )
    return str(stores[0]) if stores else None


def _generated_password_files(place: str, home: Path | None) -> list[Path]:
    files = [spare_password_file(place)] if is_default_store(place) else []
    if home is not None and (known := read_backups(home)) and is_default_store(known.store):
        files.append(password_file_of(home))
    return [file for file in files if os.access(file, os.R_OK)]


def _unpacked(place: str) -> str:
    """Returns `place`, or for a downloaded backup a store that lasts until the command ends."""
    if not is_backup_file(place):
        return place
    folder = tempfile.mkdtemp(prefix="bitebyte-")
    atexit.register(shutil.rmtree, folder, ignore_errors=True)
    unpack_backup(Path(place).expanduser(), Path(folder))
    return folder


def _check_mount(folder: Path) -> None:
    if (problem := find_mount_problem(folder)) is not None:
        raise BackupError(problem)


def now_ms() -> int:
    return time.time_ns() // 1_000_000


def run_backup_command(work: Callable[[], Awaitable[None]], *, as_json: bool) -> None:
    """Runs `work` and turns expected failures into an error message and an exit code."""
    # Hide the node's info-level log lines, which are noise in a command's output.
    quiet = structlog.make_filtering_bound_logger(logging.WARNING)
    # The default traceback prints local variables, which hold the bar's rows and secrets.
    plain = structlog.dev.plain_traceback
    renderer = structlog.dev.ConsoleRenderer(colors=False, exception_formatter=plain)
    processors = [structlog.processors.add_log_level, renderer]
    structlog.configure(processors=processors, wrapper_class=quiet)

    try:
        run_cancelling_on_sigterm(work())
    except (BackupError, RepositoryError, NodeError, FolderError, OSError) as error:
        if as_json:
            told = {"outcome": "refused", "code": type(error).__name__, "detail": str(error)}
            print_json({**told, **(error.details if isinstance(error, BackupError) else {})})
        remedy = ""
        if isinstance(error, AmbiguousLineage):
            remedy = "\nChoose one with --lineage ID."
        elif isinstance(error, LogGap):
            remedy = (
                ".\nIf the bar still runs, take a new backup with `bitebyte backup create`. "
                "Otherwise `bitebyte backup restore --allow-partial` restores everything before "
                "that time."
            )
        fail(f"{error}{remedy}")
