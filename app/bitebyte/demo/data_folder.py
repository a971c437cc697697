"""Manages the demo's data folder: its lock, `cluster.json` and log rotation.

<data>/demo.lock        held while a demo runs
<data>/cluster.json     cluster and member ids (cluster_file.py)
<data>/demo-site/       the site with the demo's logins (site_copy.py)
<data>/history-clock    exists until the sales history is loaded (history_clock.py)
<data>/node-N/          the node's PostgreSQL data
<data>/node-N/node.log  the node's output
"""

import contextlib
import fcntl
import os
import secrets
import shutil
from collections.abc import Generator
from pathlib import Path

from bitebyte.demo import cluster_file
from bitebyte.demo.cluster_file import ClusterFile
from bitebyte.demo.errors import DataFolderBroken, DataFolderInUse
from bitebyte.home.atomic_files import replace_durably

LOG_BYTES_MAX = 10 * 1024 * 1024
"""A log larger than this is rotated at the next poll."""
LOGS_KEPT_MAX = 5
"""The number of rotated logs to keep, which limits a node's logs to about 60 MiB."""


@contextlib.contextmanager
def hold(data_dir: Path) -> Generator[None]:
    """Locks the folder for this process, creating it if necessary.

    The kernel releases the lock however the process ends. Raises DataFolderInUse or
    DataFolderBroken.
    """
    lock_path = data_dir / "demo.lock"
    try:
        data_dir.mkdir(parents=True, exist_ok=True)
        lock_file = lock_path.open("a+", encoding="ascii")
    except OSError as error:
        raise DataFolderBroken(
            f"the data folder {data_dir} cannot be used: {error.strerror}. "
            f"Choose another one with --data"
        ) from error
    with lock_file:
        try:
            fcntl.flock(lock_file, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            lock_file.seek(0)
            holder = lock_file.read(20).strip() or "unknown"
            raise DataFolderInUse(
                f"another demo (process {holder}) is running on {data_dir}. Stop it with "
                f"Ctrl-C in its terminal, or choose another folder with --data"
            ) from None
        lock_file.truncate(0)
        lock_file.write(f"{os.getpid()}\n")
        lock_file.flush()
        yield


def read_or_draw_cluster(data_dir: Path) -> ClusterFile:
    """Reads `cluster.json`, or generates and writes a new one if there is none.

    Raises DataFolderBroken, including when a database exists but the file does not.
    """
    path = data_dir / cluster_file.FILE_NAME
    try:
        content = path.read_bytes()
    except FileNotFoundError:
        orphan = next(data_dir.glob("node-*/postgres"), None)
        if orphan is not None:
            raise DataFolderBroken(
                f"{orphan} holds a database, but {path} is missing, so its cluster is unknown. "
                f"Restore the file, or delete {data_dir} to start over"
            ) from None
        cluster = cluster_file.draw_cluster(secrets.randbits)
        write_cluster(data_dir, cluster)
        return cluster
    except OSError as error:
        raise DataFolderBroken(f"{path} cannot be read: {error.strerror}") from error
    return cluster_file.decode(content)


def write_cluster(data_dir: Path, cluster: ClusterFile) -> None:
    """Replaces `cluster.json` atomically and durably. Raises DataFolderBroken."""
    path = data_dir / cluster_file.FILE_NAME
    try:
        replace_durably(path, cluster_file.encode(cluster))
    except OSError as error:
        raise DataFolderBroken(f"{path} cannot be written: {error.strerror}") from error


def rotate_log(log_path: Path, *, bytes_max: int = LOG_BYTES_MAX) -> bool:
    """Rotates the log to `node.log.1` if it exceeds `bytes_max`, and returns whether it did.

    Copies and truncates instead of renaming, because a running node keeps the file open in append
    mode. Lines written between the two steps are lost. If there is no space for the copy, the log
    is truncated anyway, since the size limit matters more.
    """
    try:
        if log_path.stat().st_size <= bytes_max:
            return False
    except FileNotFoundError:
        return False
    for number in range(LOGS_KEPT_MAX - 1, 0, -1):
        older = log_path.with_name(f"{log_path.name}.{number}")
        if older.exists():
            older.replace(log_path.with_name(f"{log_path.name}.{number + 1}"))
    copy_path = log_path.with_name(f"{log_path.name}.1")
    try:
        shutil.copyfile(log_path, copy_path)
    except OSError:
        copy_path.unlink(missing_ok=True)
    os.truncate(log_path, 0)
    return True


def last_lines(log_path: Path, *, lines_max: int = 12, bytes_max: int = 8_192) -> str:
    """Returns the tail of a log for an error message, or "" if the log does not exist."""
    try:
        with log_path.open("rb") as file:
            file.seek(0, os.SEEK_END)
            file.seek(max(0, file.tell() - bytes_max))
            text = file.read().decode("utf-8", errors="replace")
    except FileNotFoundError:
        return ""
    return "\n".join(text.splitlines()[-lines_max:])
