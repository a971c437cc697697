"""Chooses and creates the private directory that holds the embedded server's Unix socket."""

import contextlib
import hashlib
import os
import shutil
import socket
import stat
import sys
import tempfile
from pathlib import Path
from typing import Final

from bitebyte.repository.errors import EmbeddedPostgresError
from bitebyte.repository.postgres.launch import Launch

_USUAL_NAME: Final = "postgres-socket"
_SOCKET_NAME: Final = ".s.PGSQL.5432"
_SOCKET_PATH_BYTES_MAX: Final = 107 if sys.platform == "linux" else 103
"""The size of sockaddr_un.sun_path, less its final NUL."""
_PID_FILE_SOCKET_LINE: Final = 4
"""The index of the socket directory's line in postmaster.pid (PostgreSQL's pidfile.h)."""


def prepare_socket_dir(launch: Launch, data_dir: Path) -> Path:
    """Creates and returns the socket directory, owned by the server's user with mode 0700.

    The data directory comes first, because another container on the same volume can reach it. It
    is skipped if its path is too long or its file system cannot hold a socket. The caller must
    hold the directory's lock. Raises EmbeddedPostgresError.
    """
    owner_uid = os.geteuid() if launch.owner is None else launch.owner[0]
    shutil.rmtree(data_dir / _USUAL_NAME, ignore_errors=True)  # stale, and may have another owner
    failures: list[str] = []
    for socket_dir in _candidates(data_dir, owner_uid):
        try:
            _make_private(launch, socket_dir, owner_uid)
            _try_socket_in(socket_dir)
        except OSError as error:
            failures.append(f"{socket_dir}: {error.strerror}")
            shutil.rmtree(socket_dir, ignore_errors=True)
        else:
            return socket_dir
    raise EmbeddedPostgresError(
        f"cannot create the PostgreSQL socket directory ({'; '.join(failures)}): make /tmp writable"
    )


def running_socket_dir(data_dir: Path) -> Path:
    """Returns the socket directory that the running server has recorded, or else the usual one."""
    with contextlib.suppress(OSError, IndexError):
        lines = (data_dir / "postgres" / "postmaster.pid").read_bytes().split(b"\n")
        recorded = Path(os.fsdecode(lines[_PID_FILE_SOCKET_LINE]))
        # Another container may have mounted the data directory at a different path.
        if recorded.is_absolute() and recorded.name != _USUAL_NAME:
            return recorded
    return data_dir.absolute() / _USUAL_NAME


def _candidates(data_dir: Path, owner_uid: int) -> list[Path]:
    name = f"bitebyte-{owner_uid}-{hashlib.sha256(os.fsencode(data_dir)).hexdigest()[:16]}"
    candidates = [data_dir / _USUAL_NAME, Path(tempfile.gettempdir(), name)]
    # A container's temporary directory is on its volume, and with `--read-only` only /dev/shm is
    # left. Containers can share these two, and all use the same data path, so the inode is added.
    unique_name = f"{name}-{data_dir.stat().st_ino}"
    candidates += [Path("/tmp", unique_name), Path("/dev/shm", unique_name)]
    return [
        candidate
        for candidate in candidates
        if len(os.fsencode(candidate / _SOCKET_NAME)) <= _SOCKET_PATH_BYTES_MAX
    ]


def _make_private(launch: Launch, socket_dir: Path, owner_uid: int) -> None:
    try:
        socket_dir.mkdir(mode=0o700)
        launch.hand_over(socket_dir)
    except FileExistsError:
        # Any user could have created this path first in the system's temporary directory.
        found = socket_dir.lstat()
        if not stat.S_ISDIR(found.st_mode) or found.st_uid != owner_uid:
            raise EmbeddedPostgresError(
                f"{socket_dir} belongs to somebody else: remove it, or use a data directory"
                " with a shorter path"
            ) from None
        socket_dir.chmod(0o700)
        # The socket is stale, but PostgreSQL would trust the pid in its lock file.
        for leftover in socket_dir.glob(f"{_SOCKET_NAME}*"):
            leftover.unlink()


def _try_socket_in(socket_dir: Path) -> None:
    """Does what PostgreSQL will do. On virtiofs, which macOS's containers use, chmod fails."""
    path = socket_dir / _SOCKET_NAME
    with socket.socket(socket.AF_UNIX) as probe:
        probe.bind(str(path))
        path.chmod(0o700)
    path.unlink()
