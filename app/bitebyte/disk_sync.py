"""Makes writes survive a power cut. These functions block, and raise OSError."""

import errno
import fcntl
import os
from pathlib import Path
from typing import Final

_UNSUPPORTED: Final = frozenset({errno.EINVAL, errno.ENOTSUP, errno.ENOTTY})


def sync_file(descriptor: int) -> None:
    """Flushes the file to permanent storage. On macOS, fsync(2) leaves the data in the drive's
    cache, so this uses F_FULLFSYNC unless the file system lacks it, as network shares do."""
    if (full_sync := getattr(fcntl, "F_FULLFSYNC", None)) is not None:
        try:
            fcntl.fcntl(descriptor, full_sync)
        except OSError as error:
            if error.errno not in _UNSUPPORTED:
                raise
        else:
            return
    os.fsync(descriptor)  # noqa: TID251  the only caller


def sync_folder(folder: Path) -> None:
    """Flushes the folder's entries, such as the result of a rename."""
    descriptor = os.open(folder, os.O_RDONLY)
    try:
        sync_file(descriptor)
    except OSError as error:
        # Some network file systems cannot sync a folder; their server commits the rename.
        if error.errno not in _UNSUPPORTED:
            raise
    finally:
        os.close(descriptor)
