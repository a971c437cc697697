"""Reads this machine's disk, memory, clock and ports. `checks` interprets the readings."""

import contextlib
import ctypes
import errno
import os
import socket
import statistics
import subprocess
import tempfile
import time
from pathlib import Path
from typing import Final

import psutil

from bitebyte.disk_sync import sync_file
from bitebyte.doctor.readings import Database, Volume
from bitebyte.repository.errors import EmbeddedPostgresError
from bitebyte.repository.postgres.launch import find_launch
from bitebyte.repository.postgres.permissions import account_name, find_access_problem
from bitebyte.repository.postgres.settings import MAJOR_VERSION

BLOCK_BYTES: Final = 8192
"""The block size of PostgreSQL's WAL."""
FLUSHES: Final = 15
FLUSHES_S_MAX: Final = 2.0
"""The time limit for measuring flushes, which is enough to recognise a very slow disk."""

_WSLINFO_TIMEOUT_S: Final = 5.0

_TIME_ERROR: Final = 5
"""The result of adjtimex(2) for an unsynchronised clock."""


def read_volume(folder: Path) -> Volume:
    """Measures the volume that holds or would hold `folder`, using a temporary file."""
    there = _nearest(folder)
    room = os.statvfs(there)
    flush_s, write_error, write_errno = None, None, None
    try:
        flush_s = _measure_flush_s(there)
    except OSError as error:
        write_error, write_errno = error.strerror, error.errno
    return Volume(
        folder=str(folder),
        is_there=there == folder,
        size_bytes=room.f_blocks * room.f_frsize,
        free_bytes=room.f_bavail * room.f_frsize,
        files_max=room.f_files,
        free_files=room.f_favail,
        file_system=file_system_of(there.resolve()),
        flush_s=flush_s,
        write_error=write_error,
        owner=account_name(there.stat().st_uid),
        write_errno=write_errno,
    )


def _nearest(folder: Path) -> Path:
    """Returns the folder or its nearest existing ancestor. Inaccessible paths count as missing."""
    return next(one for one in (folder, *folder.parents) if os.path.isdir(one))


def _measure_flush_s(folder: Path) -> float:
    """Returns the median time to overwrite and fsync one block, as PostgreSQL does for its WAL."""
    with tempfile.TemporaryFile(dir=folder, buffering=0) as file:
        took_s: list[float] = []
        until_s = time.monotonic() + FLUSHES_S_MAX
        while len(took_s) <= FLUSHES and time.monotonic() < until_s:
            file.seek(0)
            began_s = time.monotonic()
            file.write(os.urandom(BLOCK_BYTES))
            sync_file(file.fileno())
            took_s.append(time.monotonic() - began_s)
        return statistics.median(took_s[1:] or took_s)  # the first write allocates the block


def file_system_of(path: Path) -> str | None:
    """Returns the type of the innermost, most recent mount that contains `path`, if known."""
    found: dict[int, str] = {}
    with contextlib.suppress(OSError):
        for mount in psutil.disk_partitions(all=True):
            if path.is_relative_to(mount.mountpoint):
                found[len(Path(mount.mountpoint).parts)] = mount.fstype
    return found[max(found)] if found else None


def read_database(data_dir: Path) -> Database:
    """Checks whether PostgreSQL can run on this machine and with this data directory."""
    launch_error, given_to, found_version = None, None, None
    try:
        owner = find_launch(_nearest(data_dir)).owner
        given_to = (
            account_name(owner[0]) if owner is not None and owner[0] != os.geteuid() else None
        )
    except EmbeddedPostgresError as error:
        launch_error = str(error)
    with contextlib.suppress(OSError):  # no database yet, or another user owns it
        found_version = (data_dir / "postgres" / "PG_VERSION").read_text().strip()
    access = find_access_problem(data_dir / "postgres")
    return Database(launch_error, given_to, found_version, MAJOR_VERSION, access)


def read_memory() -> tuple[int, int] | None:
    """Returns the total and available memory in bytes, capped by any container limit."""
    try:
        memory = psutil.virtual_memory()
    except OSError:
        return None
    whole, free = memory.total, memory.available
    try:
        limit = int(Path("/sys/fs/cgroup/memory.max").read_text())
        taken = int(Path("/sys/fs/cgroup/memory.current").read_text())
    except OSError, ValueError:
        return whole, free  # not in a container, or no memory limit
    return min(whole, limit), min(free, limit - taken)


def is_clock_kept() -> bool | None:
    """Returns whether the clock is synchronised, or None if the system does not report it."""
    try:
        said = ctypes.CDLL(None).adjtimex(ctypes.create_string_buffer(512))  # all zeros: read-only
    except AttributeError, OSError:
        return None
    return None if said < 0 else said != _TIME_ERROR


def read_wsl_networking() -> str | None:
    """Returns the networking mode of WSL 2, or None on other systems."""
    # Docker Desktop's containers share the kernel of WSL 2, but not this variable.
    if "microsoft-standard" not in os.uname().release or "WSL_DISTRO_NAME" not in os.environ:
        return None
    try:
        return subprocess.check_output(
            ["wslinfo", "--networking-mode"],
            stderr=subprocess.DEVNULL,
            text=True,
            timeout=_WSLINFO_TIMEOUT_S,
        ).strip()
    except OSError, subprocess.SubprocessError:
        return "nat"  # the default; older versions have no wslinfo


def try_port(host: str, port: int) -> int | None:
    """Listens on the address briefly. Returns the errno if that fails."""
    family = socket.AF_INET6 if ":" in host else socket.AF_INET
    try:
        socket.create_server((host, port), family=family).close()
    except OSError as error:
        return error.errno or errno.EINVAL
    return None
