"""Durable file operations for a store in a folder. They avoid hard links, which FAT lacks.

obstore's folder client never calls fsync, so it only lists and deletes. These functions block.
"""

import errno
import secrets
from pathlib import Path

from bitebyte.backup.errors import BackupDamaged
from bitebyte.disk_sync import sync_file, sync_folder


def write_file(path: Path, content: bytes) -> None:
    """Replaces the file atomically and durably. Raises OSError."""
    make_folder(path.parent)
    # Use a unique name, since several machines may write the same object to a network share.
    partial = path.with_name(f".partial-{secrets.token_hex(8)}")
    try:
        with partial.open("wb") as file:
            file.write(content)
            file.flush()
            sync_file(file.fileno())
        partial.replace(path)
    finally:
        partial.unlink(missing_ok=True)
    sync_folder(path.parent)


def read_file(path: Path) -> bytes | None:
    """Returns None for a missing file. Raises BackupDamaged for a bad sector, or else OSError."""
    try:
        return path.read_bytes()
    except FileNotFoundError:
        return None
    except OSError as error:
        if error.errno == errno.EIO:
            raise BackupDamaged(f"{path} cannot be read: {error.strerror}") from None
        raise


def make_folder(folder: Path) -> None:
    """Durably creates the folder and its parents. Raises OSError."""
    if not folder.is_dir():
        make_folder(folder.parent)
        folder.mkdir(exist_ok=True)
        sync_folder(folder.parent)
