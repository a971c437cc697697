"""Atomic, durable replacement of small files."""

import os
from pathlib import Path
from typing import Final

from bitebyte.disk_sync import sync_file, sync_folder

PRIVATE: Final = 0o600


def replace_durably(path: Path, content: bytes, *, mode: int = 0o666) -> None:
    """Replaces the file atomically: after a power cut it holds either the old or the new content.
    The umask applies to `mode`. Raises OSError."""
    new = path.with_name(f"{path.name}.new")
    new.unlink(missing_ok=True)  # a file left by a crash would keep its old mode
    with os.fdopen(os.open(new, os.O_WRONLY | os.O_CREAT | os.O_EXCL, mode), "wb") as file:
        file.write(content)
        file.flush()
        sync_file(file.fileno())
    new.replace(path)
    sync_folder(path.parent)
